/** The simulated queue, for a check on real servers. */
import { type Command, EPOCH } from '../../../core/app/process/program.ts'
import type { Delivery, QueueState } from '../../../core/app/queue/broker.ts'
import { createQueueServer, type QueueCommand } from '../../../core/app/queue/createQueueServer.ts'
import { describeCommand, quoteValue } from '../../../core/app/replay/describeCall.ts'
import { requireOptions, requireValid } from '../../../core/app/requireOptions.ts'
import type { CallResult } from '../../../core/base/app/race.ts'
import type { Json } from '../../../core/base/canonical.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { rejectCode, submit } from '../runtime/activity.ts'
import type { Call, Choose, Server, Session } from '../runtime/call.ts'
import { getCaller } from '../runtime/caller.ts'
import { readField } from './fakeApi.ts'

type Handler = (body: unknown, delivery: { readonly id: string; readonly attempt: number }) => unknown

export class QueueServer implements Server {
  readonly version = null
  readonly broker: ReturnType<typeof createQueueServer>
  state: QueueState
  private saved: QueueState
  private consumers = 0

  constructor(
    readonly name: string,
    options: object,
  ) {
    requireOptions(options, ['ordered', 'attempts'])
    this.broker = createQueueServer(options)
    this.saved = this.state = this.broker.start(EPOCH)
  }

  async save(): Promise<void> {
    this.saved = this.state
  }

  async reset(): Promise<void> {
    this.state = this.saved
  }

  async fingerprint(): Promise<string> {
    return JSON.stringify(this.broker.view(this.state, EPOCH))
  }

  listRedeliveries(): (() => void)[] {
    return this.broker
      .listActions(this.state, EPOCH)
      .filter(({ isFault }) => isFault)
      .map((action) => () => {
        this.state = this.broker.act(this.state, action, { now: EPOCH, choose: () => 0 }).state
      })
  }

  /** A consumer's messages return to the queue when its session ends. */
  openSession(): Session {
    const id = ++this.consumers
    const release = async (): Promise<boolean> => {
      this.state = this.broker.disconnect(this.state, `${id}`, { now: EPOCH, choose: () => 0 }).state
      return false
    }
    const flags = { isTainted: false, isClosed: false, mayHoldLocks: false }
    return { server: this, id, user: null, ...flags, release, close() {} }
  }

  makeCall(session: Session | null, command: QueueCommand, words: Command): Call {
    const hasMessage = (): boolean => this.state.pending.some(({ holder }) => holder === null)
    return {
      server: this,
      session,
      described: describeCommand({ kind: 'queue', name: this.name }, words),
      isRead: command.op === 'receive',
      isDurable: () => true,
      ...(command.op === 'receive' && { isReady: hasMessage }),
      send: async ({ choose }) => {
        const before = this.state
        const value = this.step(session, command, choose)
        const result = describe(command, value, before, this.state)
        return { settled: { value }, result, hasWritten: result.kind !== 'deduplicated' }
      },
    }
  }

  private step(session: Session | null, command: QueueCommand, choose: Choose): unknown {
    const { state, replies } = this.broker.step(this.state, `${session?.id}`, command, { now: EPOCH, choose })
    this.state = state
    return Reflect.get(replies[0]!, 'ok')
  }
}

/** Returns the client of a queue, whose `publish` and `consume` submit calls. */
export function connectQueue(server: QueueServer): object {
  const read = (name: 'pending' | 'deadLetters'): unknown =>
    readField(server, name, server.broker.view(server.state, EPOCH)[name])
  return {
    publish(body: Json, options: { readonly id?: string } = {}): Promise<unknown> {
      requireOptions(options, ['id'])
      const words: Command = options.id === undefined ? ['publish', body] : ['publish', body, options]
      return submit(server.makeCall(null, { op: 'publish', body: structuredClone(body), ...options }, words))
    },
    consume: (handler: Handler) => consume(server, handler),
    get pending(): unknown {
      return read('pending')
    },
    get deadLetters(): unknown {
      return read('deadLetters')
    },
  }
}

async function consume(server: QueueServer, handler: Handler): Promise<never> {
  const caller = getCaller()
  requireValid(typeof handler === 'function', 'handler', 'async (body) => { ... }')
  if (caller?.role !== 'actor') rejectCode(sentence`only a worker of a check can consume a queue`)
  const session = server.openSession()
  caller.process!.connections.sessions.add(session)
  const send = (command: QueueCommand): Promise<unknown> =>
    submit(server.makeCall(session, command, [command.op]))
  for (;;) {
    const { id, body, attempt } = (await send({ op: 'receive' })) as Delivery
    let op: 'ack' | 'nack' = 'ack'
    try {
      await handler(body, { id, attempt })
    } catch (error) {
      caller.noteError?.(error)
      op = 'nack'
    }
    // If this times out, the message is delivered again.
    await send({ op, id }).catch(() => {})
  }
}

function describe({ op }: QueueCommand, value: unknown, before: QueueState, after: QueueState): CallResult {
  if (op === 'receive') return { kind: 'value', text: quoteValue((value as Delivery).body) }
  if (after.deadLetters.length > before.deadLetters.length) return { kind: 'deadLetter' }
  return {
    kind: op === 'publish' && after.pending.length === before.pending.length ? 'deduplicated' : 'done',
  }
}
