/** Runs a migration or a check behind the gates and the guard, and then restores the process. */
import { type Activity, setActivity } from '../runtime/activity.ts'
import { runAsChecker } from '../runtime/caller.ts'
import { keepAlive } from '../runtime/realTime.ts'
import { virtualizeTime } from '../runtime/virtualTime.ts'
import { watchRaces } from '../runtime/watchScheduling.ts'
import { installGates } from './installGates.ts'
import { guardSockets } from './socketGuard.ts'

/** The end of the queue of turns. It never rejects. */
let previous: Promise<unknown> = Promise.resolve()

/**
 * Runs the work as the checker, once all earlier turns have ended. Turns must not overlap, because the gates patch the
 * whole process. Even starting a server needs one, since another check's guard would block its connections.
 */
export function takeTurn<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = previous.then(() => keepAlive(runAsChecker(work)))
  previous = result.catch(() => {})
  return result
}

/** Call this inside `takeTurn`. Every patch is undone when the work settles. */
export async function withGates<Result>(activity: Activity, work: () => Promise<Result>): Promise<Result> {
  setActivity(activity)
  try {
    guardSockets(activity)
    installGates(activity)
    // Our servers have no TLS, so these variables could only keep the application from connecting.
    for (const name of ['PGSSLMODE', 'PGSSLNEGOTIATION']) activity.patches.hideVariable(name)
    if (activity.kind === 'check') {
      activity.jobs.watch(activity.patches)
      virtualizeTime(activity)
      watchRaces(activity)
    }
    return await work()
  } finally {
    activity.patches.restore()
    setActivity(null)
  }
}
