/**
 * Decides where the code of one process needs to interleave more finely than at its calls: during a handshake, and
 * between replies that arrive together. Each such place multiplies the states, so we omit those that nothing could notice.
 */
import type { Arrival, Call } from '../process/program.ts'
import type { Draft } from './draft.ts'
import type { Edge, Snapshot } from './snapshots.ts'

/** Returns the index of a handshake that an edge has begun, and that may end in the same move. Otherwise -1. */
export function findPrivateHandshake({ model }: Draft, { to, previousIndexes }: Edge): number {
  // `polling.ts` looks for a process that waits just after the head of its loop.
  if (to.loopHead !== null) return -1
  return to.operations.findIndex(
    (call, i) =>
      call.kind === 'call' &&
      (call.handshake === 'certain' || (call.handshake === 'mayFail' && model.check.faults.timeouts === 0)) &&
      previousIndexes[i]! < 0 &&
      !to.operations.some((other) => other !== call && (!to.isShared || other.actor === call.actor)),
  )
}

/**
 * Tells whether other requests could notice when the code after a handshake runs. They could if it takes a place in the
 * line for a Redis connection, or if it may use memory that any of them changes. A request that only ends uses none.
 */
export function isNoticeable({ model }: Draft, from: Snapshot, { to, previousIndexes }: Edge): boolean {
  if (!from.isShared) return false
  const started = to.operations.filter((_, i) => previousIndexes[i]! < 0)
  if (started.some((one) => one.kind === 'call' && model.app.servers[one.server]!.kind === 'redis'))
    return true
  if (started.length === 0 && to.memory === from.memory && to.actors.length < from.actors.length) return false
  model.noteSharing('handshake')
  return model.observables.has('memory')
}

/**
 * Tells whether replies that arrive together do the same as one after another. That is so if they resume different
 * requests, which leave the memory alone, compare the same things and make the same calls.
 */
export function isSameInTurn(
  draft: Draft,
  from: Snapshot,
  arrivals: readonly Arrival[],
  joint: Edge,
): boolean {
  const actors = new Set(arrivals.map(({ index }) => (from.operations[index] as Call).actor))
  if (actors.size < arrivals.length || joint.to.memory !== from.memory || joint.effects.problem !== null)
    return false
  const edges: Edge[] = []
  let indexes = arrivals.map(({ index }) => index)
  for (const [i, { reply }] of arrivals.entries()) {
    if (indexes[i]! < 0) return false
    const edge = draft.follow(edges.at(-1)?.to ?? from, { kind: 'settle', index: indexes[i]!, reply })
    if (edge.to.memory !== from.memory || edge.effects.problem !== null) return false
    indexes = indexes.map((index) => edge.previousIndexes.indexOf(index))
    edges.push(edge)
  }
  return summarize(edges) === summarize([joint])
}

function summarize(edges: readonly Edge[]): string {
  const comparisons = edges.flatMap(({ effects }) => [...effects.comparisons]).sort()
  const results = edges
    .flatMap(({ effects }) => effects.finished.map(({ actor, result }) => actor + result))
    .sort()
  return JSON.stringify([edges.at(-1)!.to.operations, comparisons, results])
}
