/** Makes the end of a `connect` a step, so that the requests that share a process can run meanwhile. */
import { describeCommand } from '../../../core/app/replay/describeCall.ts'
import { sentence } from '../../../core/base/localizableText.ts'
import type { Activity } from '../runtime/activity.ts'
import type { Reply, Server } from '../runtime/call.ts'
import { getCaller } from '../runtime/caller.ts'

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
