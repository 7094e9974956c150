/** Compares the nodes' logs at several points of a run. */

import type { LogCell, LogsPicture, NodeLog } from '../../base/views/statePicture.ts'
import type { NodePicture } from '../../node/picture.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { clusterViewOf, drawnSlot } from '../clusterView.ts'
import { callDeclaration, type NamedState, PictureProblem, snapshotOf } from './recordedRun.ts'

export function logsPicture(states: readonly NamedState[]): LogsPicture {
  const all = states.map(logsIn)
  if (all.every((logs) => logs.length === 0))
    throw new PictureProblem(`no node of ${states[0]!.model.protocol.name} has a log to compare`)
  const points = all.map((logs, i) => ({ name: states[i]!.name, logs: withFates(logs, all[i + 1] ?? []) }))
  return { shape: 'logs', points }
}

export function logsIn({ model, world }: Omit<NamedState, 'name'>): NodeLog[] {
  return clusterViewOf(model, world).nodes.flatMap(
    ({ name, up, leads, status, log: drawn, logStart }): NodeLog[] => {
      const log = drawn ?? declaredLog(model, world, name)
      if (log === null) return []
      const entries = log.map(
        (entry): LogCell | null =>
          entry && {
            text: entry.text,
            term: entry.term ?? null,
            committed: entry.committed ?? false,
            fate: 'kept',
          },
      )
      return [{ node: name, up, leads, status, start: logStart, entries }]
    },
  )
}

/** A crashed node's log is the one that a restart would find. */
function declaredLog(model: Model, state: World, node: string): NonNullable<NodePicture['log']> | null {
  const { pictures } = model.protocol
  if (pictures?.log === undefined) return null
  const snapshot = snapshotOf(model, { ...state, nodes: { [node]: drawnSlot(model, state, node) } }, node)
  return snapshot.state === null ? null : callDeclaration(`the log of ${node}`, () => pictures.log!(snapshot))
}

/** Marks the entries that are gone from `later`. An entry counts as committed if any node knew it to be. */
export function withFates(logs: readonly NodeLog[], later: readonly NodeLog[]): NodeLog[] {
  return logs.map((log) => {
    const next = later.find(({ node }) => node === log.node)
    const entries = log.entries.map((entry, i): LogCell | null => {
      const index = log.start + i
      if (entry === null || next === undefined || index < next.start) return entry
      // Paxos proposes a chosen value again in a later ballot, so a new term alone doesn't lose it.
      const successor = entryAt(next, index)
      if (successor?.text === entry.text && (successor.term ?? 0) >= (entry.term ?? 0)) return entry
      if (successor?.text === entry.text && successor.term === null) return entry
      const wasCommitted = logs.some((other) => {
        const copy = entryAt(other, index)
        return copy?.committed === true && copy.text === entry.text && copy.term === entry.term
      })
      return { ...entry, fate: wasCommitted ? 'lost' : 'replaced' }
    })
    return { ...log, entries }
  })
}

function entryAt({ start, entries }: NodeLog, index: number): LogCell | null {
  return entries[index - start] ?? null
}
