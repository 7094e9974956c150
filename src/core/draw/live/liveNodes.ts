/** Describes each node of a live view, from the picture that the node declares. */
import type { LiveNode, LiveValue, LiveView } from '../../base/views/liveView.ts'
import type { Tone } from '../../base/views/view.ts'
import { type NodeDetails, nodeDetails } from '../../world/clusterDetails.ts'
import { oneWayOf, oneWayText } from '../../world/faults/oneWay.ts'
import type { Model } from '../../world/model.ts'
import { localUs, type NodeSlot, trueSpanUs, type World } from '../../world/world.ts'
import { clusterViewOf, pictureOf, ringOf } from '../clusterView.ts'
import { describeNetwork } from '../networkNotes.ts'
import { observerOf } from '../observed/observedTiles.ts'
import { splitStatus } from './statusGrammar.ts'

/** A node after a step. Its timer depends on the time of viewing, so it is added later. */
export interface NodeState extends Omit<LiveNode, 'timer'> {
  /** The true time at which the node's status expires, or null. */
  readonly expiresUs: number | null
}

/** A step changes at most a few nodes, so the others keep their pictures. */
const pictures = new WeakMap<NodeSlot, { name: string; picture: ReturnType<typeof pictureOf> }>()

export function liveNodes(
  model: Model,
  state: World,
): { readonly nodes: readonly NodeState[] } & Pick<LiveView, 'notes' | 'ring' | 'blockedSide'> {
  const declared = model.cluster.names.map((name) => {
    // An observed node's picture also depends on the steps that led here.
    if (observerOf(model) !== undefined) return pictureOf(model, state, name)
    const slot = state.nodes[name]!
    if (pictures.get(slot)?.name !== name)
      pictures.set(slot, { name, picture: pictureOf(model, state, name) })
    return pictures.get(slot)!.picture
  })
  const cluster = clusterViewOf(model, state, declared)
  const nodes = cluster.nodes.map((node, i): NodeState => {
    const { name, side, log, logStart, up } = node
    const { status = '', term, waits = false, isStopped, expiresMs, inMemory, records = [] } = declared[i]!
    const { clock } = state.nodes[name]!
    const leftUs = expiresMs === undefined ? null : expiresMs * 1000 - localUs(clock, state.timeUs)
    const values = node.values.map(
      ([column, text]): LiveValue => ({
        column,
        text,
        tone: up ? valueTone(text) : 'dim',
        ...(cluster.keys?.includes(column) && { isKey: true }),
      }),
    )
    return {
      name,
      side,
      log,
      logStart,
      records,
      role: model.cluster.roleOf[name] ?? '',
      ...splitStatus(status, term),
      ...(!up && { status: '' }),
      ...(isStopped && { isStopped }),
      mood: moodOf(nodeDetails(state, name), node.leads, waits),
      expiresUs: leftUs === null || !up ? null : state.timeUs + trueSpanUs(clock, leftUs),
      values: up && inMemory ? [...values, volatileValue(inMemory)] : values,
    }
  })
  const ring = ringOf(declared)
  const oneWay = oneWayOf(state.cut)
  if (oneWay === null || nodes.some(({ name }) => !oneWay.from.includes(name) && !oneWay.to.includes(name)))
    return { nodes, notes: cluster.notes, ring, blockedSide: null }
  // The first node is on side 0, as in a two-way partition.
  const blockedSide = oneWay.from.includes(nodes[0]!.name) ? 0 : 1
  return {
    nodes: nodes.map((node) => ({
      ...node,
      side: oneWay.from.includes(node.name) ? blockedSide : 1 - blockedSide,
    })),
    notes: [
      oneWayText(oneWay),
      ...describeNetwork(state),
      ...declared.flatMap(({ problem }) => problem ?? []),
    ],
    ring,
    blockedSide,
  }
}

function volatileValue(text: string): LiveValue {
  return { column: 'in memory', text, tone: 'warn', isVolatile: true }
}

function moodOf({ status, isByzantine }: NodeDetails, leads: boolean, waits: boolean): LiveNode['mood'] {
  if (status !== 'up') return status
  if (isByzantine) return 'byzantine'
  if (leads) return 'leads'
  return waits ? 'waits' : 'plain'
}

/** The tones of the data values that protocols share for an outcome, or for the wait before one. */
const VALUE_TONES: readonly (readonly [RegExp, Tone])[] = [
  [/^(?:commit|doCommit|committed|confirmed|done|serving)$/, 'good'],
  [/^(?:abort|aborted|cancell?ed|compensated|dead)$/, 'fault'],
  [/^(?:prepared|collecting|suspect|frozen|waits)\b/, 'warn'],
]

export function valueTone(text: string): Tone {
  return VALUE_TONES.find(([pattern]) => pattern.test(text))?.[1] ?? 'plain'
}
