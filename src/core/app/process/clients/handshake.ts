/** The wait while a client opens or closes a connection. No server notices it, but other code in the process can run. */
import { getLoop } from '../eventLoop.ts'
import type { Call } from '../program.ts'
import { encode, fulfill, type Settlement } from '../values.ts'

/** The reply to a handshake, which is on its way from the start. */
export const HANDSHAKE_DONE = fulfill({ isHandshakeDone: true })

interface HandshakeOptions {
  /** The client's method, such as `connect`. */
  readonly method: string
  findServer(): number
  readonly kind?: NonNullable<Call['handshake']>
}

/**
 * Calls `finish` in a later turn of the event loop. The top level's handshakes end before the first request, and an
 * invariant's at once. Returns a function that ends the handshake early, and does nothing after it has ended.
 */
export function startHandshake(
  { method, findServer, kind = 'certain' }: HandshakeOptions,
  finish: (hasFailed: boolean) => void,
): () => void {
  const loop = getLoop()
  let hasEnded = false
  const settle = (reply: Settlement): void => {
    if (hasEnded) return
    hasEnded = true
    loop.pending = loop.pending.filter((pending) => pending.settle !== settle)
    finish(reply !== HANDSHAKE_DONE)
  }
  const succeed = (): void => settle(HANDSHAKE_DONE)
  if (loop.role !== 'application') {
    loop.ticks.push(loop.makeJob(succeed))
    return succeed
  }
  const call: Call = {
    kind: 'call',
    actor: loop.actor,
    site: loop.site,
    server: findServer(),
    connection: '',
    command: encode([method]),
    isRead: true,
    mayResend: false,
    handshake: kind,
  }
  const pending = loop.wait(call, settle)
  if (kind !== 'mayFail') pending.skip = succeed
  return succeed
}
