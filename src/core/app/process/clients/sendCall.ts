/** Sends a client's command to its server. */
import { data, listed, sentence } from '../../../base/text/localizableText.ts'
import { getLoop } from '../eventLoop.ts'
import type { Call, Command } from '../program.ts'
import { SyncPromise } from '../syncPromise.ts'
import { encode, isRejection, readSettlement, rejectWith, type Settlement } from '../values.ts'

export const TIMED_OUT = rejectWith({ code: 'ETIMEDOUT', message: 'the call timed out' })
export const CRASHED = rejectWith({ code: 'ECONNRESET', message: 'the server crashed' })
export const DISCONNECTED = rejectWith({ code: 'ECONNRESET', message: 'the connection was lost' })
/** No reply, but the news that the driver's own timer has fired. The call stays pending on its connection. */
export const GAVE_UP = rejectWith({ message: 'the driver gave up' })

/** The messages of the drivers' own timeouts, which have no code. */
const DRIVER_TIMEOUT =
  /^(?:Query read timeout|Command timed out|timeout expired|Connection is closed\.)$|^Reached the max retries|due to (?:connection|statement) timeout$/

interface CallOptions
  extends Partial<Pick<Call, 'connection' | 'isRead' | 'mayResend' | 'mayCancel' | 'mayExit'>> {
  /**
   * Runs before the application sees the reply. `isLost` means that the connection is no longer usable. It may return the
   * message of an error that the driver throws instead.
   */
  onReply?(isLost: boolean, reply: Settlement): unknown
  /** Set if the driver has a timeout of its own, which fails with this message. */
  readonly timeoutMessage?: string
  /** Set if the driver reads the arguments no sooner than the next tick. It returns the command as it is by then. */
  readLater?(): Command
  /** Changes a successful reply, as an option of the driver asks. */
  convert?(reply: unknown): unknown
}

/** Returns a promise for the reply. The call only becomes pending here, and the search decides when it arrives. */
export function sendCall(server: number, command: Command, options: CallOptions = {}): SyncPromise {
  const loop = getLoop()
  const { actor, site } = loop
  const {
    connection = '',
    isRead = false,
    mayResend = false,
    mayCancel,
    mayExit,
    onReply,
    timeoutMessage,
    readLater,
    convert,
  } = options
  const write = (current: Command): string => loop.guard(() => encode(current))
  const limits = {
    ...(timeoutMessage && { mayGiveUp: true }),
    ...(mayCancel && { mayCancel }),
    ...(mayExit && { mayExit }),
  }
  let call: Call = {
    kind: 'call',
    actor,
    site,
    server,
    connection,
    command: write(command),
    isRead,
    mayResend,
    ...limits,
  }
  return new SyncPromise((resolve, reject) => {
    const pending = loop.wait(call, (reply) => {
      if (reply === GAVE_UP) {
        pending.operation = { ...call, mayGiveUp: false, isGivenUp: true }
        return reject(new Error(timeoutMessage))
      }
      if (readLater !== undefined && write(readLater()) !== call.command)
        loop.warn(
          'query-values',
          sentence`the values of this query change while it is under way, and pg may not have read them yet; pass a copy`,
        )
      const message = onReply?.(reply === TIMED_OUT || reply === DISCONNECTED, reply)
      if (typeof message === 'string') return reject(new Error(message))
      const value = readSettlement(reply, loop.findPrototype)
      if (isRejection(reply)) reject(value)
      else resolve(convert === undefined ? value : convert(value))
    })
    if (readLater === undefined) return
    loop.ticks.push(
      loop.makeJob(() => {
        call = { ...call, command: write(readLater()) }
        pending.operation = call
      }),
    )
  })
}

/** Whether a reply stands for an injected fault, as opposed to anything that a server or the application produced. */
export function isFaultReply(reply: string): boolean {
  return [TIMED_OUT, CRASHED, DISCONNECTED, GAVE_UP].some((fault) => fault === reply)
}

/** Like `isFaultReply`, for an error that has been decoded. It goes by the error's `code` and message. */
export function isFromFault(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return (
    /^(?:ETIMEDOUT|ECONNRESET)$/.test(String(Reflect.get(error, 'code'))) ||
    DRIVER_TIMEOUT.test(error.message)
  )
}

/** Whether the language or a library may look for this key on any object, so that a miss is no misspelling. */
export function isProbed(key: string | symbol): key is symbol {
  return typeof key === 'symbol' || key === 'then' || key === 'toJSON' || key === '__esModule'
}

/** Wraps an object so that reading a misspelled field stops the check. Undefined could make an invariant true. */
export function makeStrict<Fields extends object>(fields: Fields): Fields {
  return new Proxy(fields, {
    get: (target, key) =>
      key in target || isProbed(key) ? Reflect.get(target, key) : refuseName(key, Object.keys(target)),
  })
}

export function refuseName(name: string, known: readonly string[]): never {
  return getLoop().refuse(sentence`there is no "${data(name)}" here, only ${listed(known)}`)
}
