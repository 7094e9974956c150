/**
 * Decides where the code of one process needs to interleave more finely than at its calls: during a handshake, and
 * between replies that arrive together. Each such place multiplies the states, so we omit those that nothing could notice.
 *
 * Requests can affect each other only through the servers, the process's memory, and the clients that they share. Calls
 * are interleaved anyway. Once any run shares memory, nothing is omitted, and until then only the clients matter.
 */
import type { Arrival, Call, Operation } from '../process/program.ts'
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
 * Tells whether other requests could notice when the code after a handshake runs. They can't if it only sends
 * statements on connections of its own. Anything else may take a place in a line, as on a Redis connection.
 */
export function isNoticeable(draft: Draft, from: Snapshot, { to, previousIndexes, effects }: Edge): boolean {
  if (!from.isShared) return false
  const isStatement = (one: Operation): boolean =>
    one.kind === 'call' && draft.model.app.servers[one.server]!.kind === 'postgres'
  const started = to.operations.filter((_, i) => previousIndexes[i]! < 0)
  return effects.usesSharedPg || !started.every(isStatement) || mayShareMemory(draft)
}

/**
 * Tells whether replies that arrive together do the same as one after another. That is so if they resume different
 * requests, which share no memory, don't compete for a client of `pg`, and make the same calls in the same order.
 */
export function isSameInTurn(
  draft: Draft,
  from: Snapshot,
  arrivals: readonly Arrival[],
  joint: Edge,
): boolean {
  const actors = new Set(arrivals.map(({ index }) => (from.operations[index] as Call).actor))
  if (actors.size < arrivals.length || joint.effects.sharesMemory || joint.effects.problem !== null)
    return false
  const edges: Edge[] = []
  let indexes = arrivals.map(({ index }) => index)
  for (const [i, { reply }] of arrivals.entries()) {
    if (indexes[i]! < 0) return false
    const edge = draft.follow(edges.at(-1)?.to ?? from, { kind: 'settle', index: indexes[i]!, reply })
    if (edge.effects.problem !== null) return false
    indexes = indexes.map((index) => edge.previousIndexes.indexOf(index))
    edges.push(edge)
  }
  return (
    edges.filter(({ effects }) => effects.usesSharedPg).length < 2 &&
    JSON.stringify(edges.at(-1)!.to.operations) === JSON.stringify(joint.to.operations) &&
    !mayShareMemory(draft)
  )
}

/** If this returns false, the search starts again should a later run share memory. */
function mayShareMemory({ model }: Draft): boolean {
  model.noteSharing('omission')
  return model.observables.has('memory')
}
