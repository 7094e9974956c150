/** Counts the requests that overlap in a state. Most bugs need only two, so a large search tries those runs first. */
import { isOrphan } from '../../base/app/names.ts'
import type { AppModel } from '../model/appModel.ts'
import { findLoopHead } from '../model/polling.ts'
import type { Process, Snapshot } from '../model/snapshots.ts'
import type { AppState } from '../model/state.ts'
import { isTimer, type Status } from '../model/status.ts'
import { HANDSHAKE_DONE } from '../process/clients/handshake.ts'

/** A search never tries fewer, because a race takes two. */
export const LEAST_OVERLAP = 2

/** Returns the number of requests that have taken a step, and haven't ended. Workers don't count. */
export function countOverlap({ requests }: AppModel, { processes }: AppState): number {
  let count = 0
  for (const process of processes)
    if (hasBegun(process)) for (const actor of process.snapshot.actors) if (requests.includes(actor)) count++
  return count
}

/** Tells whether at most one request, worker or late call is in the middle of its work. A sleep interrupts the work. */
export function isSerial({ requests, workers }: AppModel, { processes, servers }: AppState): boolean {
  const isBusy = (process: Process): boolean =>
    process.snapshot.actors.some((actor) => requests.includes(actor) || workers.includes(actor)) &&
    hasBegun(process) &&
    !process.statuses.every(isTimer) &&
    findLoopHead(process) === null
  const hasOrphan = servers.some(({ connections }) => connections.some(isOrphan))
  return processes.filter(isBusy).length + Number(hasOrphan) <= 1
}

/** Without a clock, every request runs up to its first call at once, and connects, although it could have started later. */
function hasBegun({ snapshot, statuses }: Process): boolean {
  const hasReachedServer = (status: Status): boolean =>
    status !== 'unsent' && status !== HANDSHAKE_DONE && !isTimer(status)
  return snapshot.isShared || statuses.some(hasReachedServer) || hasHadReply(snapshot)
}

function hasHadReply({ origin }: Snapshot): boolean {
  if (origin === null) return false
  const { event, from } = origin
  return (event.kind === 'settle' && event.reply !== HANDSHAKE_DONE) || hasHadReply(from)
}
