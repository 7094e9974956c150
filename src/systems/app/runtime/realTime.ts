/** The real clock and timers, which the checker needs while the application has virtual ones. */

export const {
  setTimeout: setRealTimeout,
  clearTimeout: clearRealTimeout,
  setImmediate: setRealImmediate,
} = globalThis
export const readRealClock = Date.now

/** Waits for the event, but for at most `ms`. Returns whether it came. */
export function waitAtMost(ms: number, event?: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setRealTimeout(resolve, ms, false)
    const finish = (): void => {
      clearRealTimeout(timer)
      resolve(true)
    }
    event?.then(finish, finish)
  })
}

/** Keeps Node from exiting until the work settles. Our servers and sockets are unreferenced, so they wouldn't. */
export async function keepAlive<Result>(work: Promise<Result>): Promise<Result> {
  const timer = setRealTimeout(() => timer.refresh(), 60_000)
  try {
    return await work
  } finally {
    clearRealTimeout(timer)
  }
}
