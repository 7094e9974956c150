/** Schedules the end of a `connect`: in a fixed order, and as a step if other requests in its process could run meanwhile. */
import { describeCommand } from '../../../core/app/replay/describeCall.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Activity } from '../runtime/activity.ts'
import type { Reply, Server } from '../runtime/call.ts'
import { getCaller } from '../runtime/caller.ts'

/**
 * Call this when a handshake begins, and hold back its outcome until the result resolves. Handshakes then end in the
 * order in which they began, so the calls of a `Promise.all` are listed in the code's order, and not in the order in
 * which the server has accepted their connections. Returns null for code that isn't scheduled.
 */
export function orderHandshake({ jobs }: Activity): Promise<void> | null {
  const { role, process } = getCaller() ?? {}
  return role === 'actor' && process?.state === 'running' ? jobs.waitForTurn() : null
}

/** Returns a promise that follows `connected`, but in a shared process waits for a `receive` move as well. */
export function holdHandshake<Result>(
  connected: Promise<Result>,
  server: Server | undefined,
): Promise<Result> {
  const caller = getCaller()
  if (server === undefined || caller?.role !== 'actor' || !caller.process?.isShared) return connected
  return connected.then((value) => {
    const reply: Reply = { settled: { value }, result: { kind: 'done' } }
    return caller.submit!({
      server,
      session: null,
      described: describeCommand({ kind: 'api', name: server.name }, ['connect']),
      isRead: true,
      earlyReply: reply,
      isDurable: () => false,
      send: async () => reply,
    }) as Promise<Result>
  })
}

/** Call this for a connect that is no step. A pass then says so, if other requests could have run meanwhile. */
export function noteInstantConnect(activity: Activity): void {
  const { role, process } = getCaller() ?? {}
  if (role === 'actor' && process?.isShared && process.state === 'running')
    activity.assume(sentence`no other request runs while a library connects`)
}
