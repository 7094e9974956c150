/** Counts the requests that overlap in a state. Most bugs need only two, so a large search tries those runs first. */
import type { AppModel } from '../model/appModel.ts'
import type { Process } from '../model/snapshots.ts'
import type { AppState } from '../model/state.ts'
import { isTimer } from '../model/status.ts'

/** A search never tries fewer, because a race takes two. */
export const LEAST_OVERLAP = 2

/** Returns the number of requests that have taken a step, and haven't ended. Workers don't count. */
export function countOverlap({ requests }: AppModel, { processes }: AppState): number {
  let count = 0
  for (const process of processes)
    if (hasBegun(process)) for (const actor of process.snapshot.actors) if (requests.includes(actor)) count++
  return count
}

/** Without a clock, every request runs up to its first call at once, although it could as well have started later. */
function hasBegun({ snapshot, statuses }: Process): boolean {
  return snapshot.isShared || snapshot.depth > 1 || statuses.some((one) => one !== 'unsent' && !isTimer(one))
}
