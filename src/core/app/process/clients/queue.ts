/** The client of the simulated queue. */
import { data, sentence } from '../../../base/text/localizableText.ts'
import type { Delivery } from '../../queue/broker.ts'
import { requireOptions, requireValid } from '../../requireOptions.ts'
import { declareServer, refuseMore } from '../declarations.ts'
import { getLoop } from '../eventLoop.ts'
import { formatValue } from '../formatValue.ts'
import { LoopTracker } from '../loop.ts'
import type { Command } from '../program.ts'
import { SyncPromise } from '../syncPromise.ts'
import { readField } from './remote.ts'
import { isFromFault, makeStrict, sendCall } from './sendCall.ts'

type Handler = (body: unknown, delivery: object) => unknown

/** Declares a queue, and returns its client. The promise that `consume` returns never settles. */
export function createQueue(options: object = {}, ...more: unknown[]): object {
  const loop = getLoop()
  refuseMore(more)
  loop.guard(() => requireOptions(options, ['ordered', 'attempts']))
  return declareServer('queue', options, (server) =>
    makeStrict({
      publish(body: unknown, publishOptions: { id?: string } = {}): SyncPromise {
        loop.guard(() => requireOptions(publishOptions, ['id']))
        return sendCall(
          server,
          publishOptions.id === undefined ? ['publish', body] : ['publish', body, publishOptions],
        )
      },
      consume(handler: Handler, ...others: unknown[]): SyncPromise {
        refuseMore(others)
        loop.guard(() => requireValid(typeof handler === 'function', 'handler', 'async (body) => { ... }'))
        return new SyncPromise(() => consume(server, handler))
      },
      get pending(): unknown {
        return readField(server, 'pending')
      },
      get deadLetters(): unknown {
        return readField(server, 'deadLetters')
      },
    }),
  )
}

/** Handles one message after another, forever. It acknowledges each, or sends a nack if the handler throws. */
function consume(server: number, handler: Handler): void {
  const loop = getLoop()
  const { site } = loop
  const messages = new LoopTracker(loop)
  let connection = loop.nameConnection()
  const onReply = (isLost: boolean): void => {
    if (isLost) connection = loop.nameConnection()
  }
  const send = (...command: Command): SyncPromise => {
    loop.site = site
    return sendCall(server, command, { connection, isRead: command[0] === 'receive', onReply })
  }
  const handle = ({ id, body, attempt }: Delivery): void => {
    const giveBack = (error: unknown): SyncPromise => {
      reportWorkerError(error)
      return send('nack', id)
    }
    SyncPromise.try(() => handler(body, { id, attempt }))
      .then(() => send('ack', id), giveBack)
      .then(receive, receive)
  }
  function receive(): void {
    messages.passHead()
    send('receive').then(handle)
  }
  receive()
}

/** Records an error that a worker survives. Unless a fault caused it, it warns, as the worker may never do its job. */
export function reportWorkerError(error: unknown): void {
  const loop = getLoop()
  const text = formatValue(error)
  loop.annotate('throw', text)
  if (!isFromFault(error))
    loop.warn('uncaught', sentence`the worker ${data(loop.actor)} can throw ${data(text)}`)
}
