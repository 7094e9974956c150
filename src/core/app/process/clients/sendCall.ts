/** Sends a client's command to its server. */
import { data, listed, sentence } from '../../../base/localizableText.ts'
import { getLoop } from '../eventLoop.ts'
import type { Call, Command } from '../program.ts'
import { SyncPromise } from '../syncPromise.ts'
import { encode, isRejection, readSettlement, rejectWith } from '../values.ts'

export const TIMED_OUT = rejectWith({ code: 'ETIMEDOUT', message: 'the call timed out' })
export const CRASHED = rejectWith({ code: 'ECONNRESET', message: 'the server crashed' })
export const DISCONNECTED = rejectWith({ code: 'ECONNRESET', message: 'the connection was lost' })

interface CallOptions extends Partial<Pick<Call, 'connection' | 'isRead' | 'mayResend'>> {
  /** Runs before the application sees the reply. `isLost` means that the connection is no longer usable. */
  onReply?(isLost: boolean): void
}

/** Returns a promise for the reply. The call only becomes pending here, and the search decides when it arrives. */
export function sendCall(server: number, command: Command, options: CallOptions = {}): SyncPromise {
  const loop = getLoop()
  const { actor, site } = loop
  const { connection = '', isRead = false, mayResend = false, onReply } = options
  const encoded = loop.guard(() => encode(command))
  return new SyncPromise((resolve, reject) =>
    loop.wait(
      { kind: 'call', actor, site, server, connection, command: encoded, isRead, mayResend },
      (reply) => {
        onReply?.(reply === TIMED_OUT || reply === DISCONNECTED)
        const settle = isRejection(reply) ? reject : resolve
        settle(readSettlement(reply, loop.findPrototype))
      },
    ),
  )
}

/** Whether a reply stands for an injected fault, as opposed to anything that a server or the application produced. */
export function isFaultReply(reply: string): boolean {
  return [TIMED_OUT, CRASHED, DISCONNECTED].some((fault) => fault === reply)
}

/** Like `isFaultReply`, for an error that has been decoded. It goes by the error's `code`. */
export function isFromFault(error: unknown): boolean {
  return error instanceof Error && /^(?:ETIMEDOUT|ECONNRESET)$/.test(String(Reflect.get(error, 'code')))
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
