/** Holds the connections and open requests of a lab's clients, and reports replies in a repeatable order. */
import type { Mark } from '../../core/base/views/view.ts'
import { safeLine } from '../../core/draw/wrap.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import type { Cluster, Member } from './host/cluster.ts'
import { LIMIT_MS, poll, within } from './host/poll.ts'
import { LabHistory } from './labHistory.ts'
import { CONNECTION_LOST, type Connection } from './serverKind.ts'

export interface Reply {
  /** A result, or `error CODE`. It is the same in every run, and a released format of recorded histories. */
  readonly text: string
  /** The server's own error message, if any. */
  readonly detail: string
}

interface Request {
  readonly client: string
  readonly member: Member
  readonly reply: Promise<Reply>
  readonly record: (reply: string) => void
  isWaiting: boolean
}

interface Channel {
  readonly client: string
  readonly member: Member
  connection: Connection | null
}

const LOST: Reply = { text: `error ${CONNECTION_LOST}`, detail: '' }
const MAX_REPLY = 2000

export class LabClients {
  readonly history = new LabHistory()
  #channels: Channel[] = []
  #open: Request[] = []

  constructor(
    private readonly cluster: Cluster,
    private readonly isPaused: (name: string) => boolean,
    private readonly report: (client: string, mark: Mark, reply: Reply) => void,
  ) {}

  isWaiting(client: string): boolean {
    return this.#open.some((request) => request.client === client)
  }

  /** Starts a request. `settle` reports its reply. */
  ask(client: string, member: Member, text: string): void {
    const record = this.history.invoke(client, member.kind, text, member.name)
    this.#open.unshift({ client, member, record, reply: this.send(client, member, text), isWaiting: false })
  }

  /** Sends a request that is neither recorded nor reported. */
  async send(client: string, member: Member, text: string): Promise<Reply> {
    if (!member.running?.isAlive) return LOST
    const channel = this.#channel(client, member)
    try {
      channel.connection ??= await this.cluster.connect(member)
      if (channel.connection === null) return LOST
      return { text: safeLine(shorten(await channel.connection.ask(text))), detail: '' }
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      if (typeof code === 'string' && !/^(?:ECONN|EPIPE|connection lost)/.test(code))
        return { text: safeLine(`error ${code}`), detail: safeLine(message) }
      channel.connection?.close()
      channel.connection = null
      return { ...LOST, detail: safeLine(String(message)) }
    }
  }

  /**
   * Waits until every open request has a reply, or its server says that it is waiting for a lock. The newest
   * request comes first, because its reply is what releases the others.
   */
  async settle(): Promise<void> {
    for (let count = -1; count !== this.#open.length;) {
      count = this.#open.length
      for (const request of this.#open) {
        const reply = await this.#replyTo(request)
        if (reply !== null) {
          this.#open = this.#open.filter((other) => other !== request)
          request.record(reply.text)
          this.report(request.client, 'answer', reply)
        } else if (!request.isWaiting) {
          request.isWaiting = true
          this.report(request.client, 'doubt', { text: 'waits', detail: '' })
        }
      }
    }
  }

  pause(client: string, isPaused: boolean): void {
    for (const channel of this.#channels) if (channel.client === client) channel.connection?.pause?.(isPaused)
  }

  /** Closes a client's connections, and waits until its servers have noticed. */
  async crash(client: string): Promise<void> {
    const request = this.#open.find((one) => one.client === client)
    this.#open = this.#open.filter((one) => one !== request)
    request?.record(LOST.text)
    this.history.end(client, 'fail')
    this.history.disconnect(client)
    // A server that is paused, or is blocked on this client's request, doesn't look at the connection.
    for (const { connection, member } of this.#close((channel) => channel.client === client))
      if (request?.member !== member && !this.isPaused(member.name))
        await poll(async () => (await connection?.isGone?.().catch(() => true)) ?? true)
  }

  /** Closes the connections to a server that has crashed, or all connections. */
  disconnect(member?: Member): void {
    for (const { client } of this.#close((channel) => member === undefined || channel.member === member)) {
      const request = this.#open.find((one) => one.client === client)
      if (request === undefined) this.history.end(client, 'fail')
      if (request?.member !== member) this.history.disconnect(client, member?.name)
    }
  }

  #close(test: (channel: Channel) => boolean): readonly Channel[] {
    const closed = this.#channels.filter(test)
    this.#channels = this.#channels.filter((channel) => !test(channel))
    for (const { connection } of closed) connection?.close()
    return closed
  }

  #channel(client: string, member: Member): Channel {
    const known = this.#channels.find((one) => one.client === client && one.member === member)
    const channel = known ?? { client, member, connection: null }
    if (known === undefined) this.#channels.push(channel)
    return channel
  }

  /** Returns the reply, or null if the request is blocked. */
  async #replyTo({ client, member, reply }: Request): Promise<Reply | null> {
    if (!member.running?.isAlive) return LOST
    if (this.isPaused(member.name) || this.isPaused(client)) return null
    for (const end = Date.now() + LIMIT_MS; Date.now() < end;) {
      const result = await within(reply, member.kind.pollMs ?? 10)
      if (result !== null) return result
      const waits = this.#channel(client, member).connection?.waits?.()
      if (
        waits !== undefined &&
        (await within(
          waits.catch(() => false),
          LIMIT_MS,
        ))
      )
        return null
    }
    await this.crash(client)
    throw new ScenarioProblem(
      0,
      `${member.name} didn't reply to ${client} in ${LIMIT_MS / 1000} s, so the connection was closed; if a partition is in the way, heal it first`,
    )
  }
}

function shorten(text: string): string {
  const line = String(text).replace(/\s+/g, ' ').trim() || '(empty)'
  return line.length > MAX_REPLY ? `${line.slice(0, MAX_REPLY)}... (${line.length} characters)` : line
}
