/** Turns operations into requests to the store, and retries them as the simulator's clients do. */
import { randomBytes } from 'node:crypto'
import { GIVE_UP_MS, MAX_OPEN_REQUESTS, RETRY_MS } from '../limits.ts'
import { type JsonText, jsonText } from '../node/jsonText.ts'
import type { Json } from '../splitbrain.ts'
import type { Envelope } from './envelope.ts'
import { type ShardMap, shardOf } from './shardMap.ts'

/** With several groups, `shard` defaults to that of the key. */
export type KeyOperation = { readonly key: string; readonly shard?: number } & (
  | { readonly type: 'get' | 'del' | 'incr' }
  | { readonly type: 'set'; readonly value: string }
  | { readonly type: 'cas'; readonly from: string | null; readonly to: string }
  | {
      readonly type: 'command'
      readonly name: string
      readonly args: readonly string[]
      readonly now: number
    }
)
export type Operation = KeyOperation | { readonly type: 'move'; readonly shard: number; readonly to: number }

/** After `unknown`, a write may have taken effect, and it still may. */
export type Outcome =
  { readonly kind: 'ok'; readonly result: Json | undefined } | { readonly kind: 'unknown' }

/** The pause before asking the next server, so that an election isn't flooded with requests. */
const BACKOFF_MS = 20
const MAX_HINTS = 2

interface Session {
  readonly client: string
  seq: number
  /** The number of the latest attempt. Replies to earlier ones are ignored. */
  attempt: number
}

interface Waiting {
  readonly operation: Operation
  readonly deadlineMs: number
  readonly resolve: (outcome: Outcome) => void
}

interface Open {
  readonly waiting: Waiting
  readonly session: Session
  readonly body: JsonText
  readonly shard: number | null
  /** The server that was last asked without a hint, from which the turn passes on. */
  turn: string
  hints: number
  retryAtMs: number
}

export interface ClientOptions {
  readonly self: string
  readonly servers: readonly string[]
  /** Set if the servers form several groups. */
  readonly shards?: ShardMap | null
  now(): number
  send(request: Envelope<JsonText>): void
}

export class StoreClient {
  /** The server of this group that gave the latest result, or null if a request has found no answer since. */
  answeredBy: string | null = null
  /** Names must be new after a restart, because the last process may have left a write open in any session. */
  readonly #prefix: string
  /** Sessions are reused, because the store remembers each one forever. */
  readonly #idle: Session[] = []
  readonly #open = new Map<string, Open>()
  readonly #waiting: Waiting[] = []
  #sessions = 0
  /** With shards, a request may wait for a move or another group, so one retry says nothing against `answeredBy`. */
  #trustedUntilMs = Number.NEGATIVE_INFINITY
  #ticker: NodeJS.Timeout | null = null

  constructor(private readonly options: ClientOptions) {
    this.#prefix = `${options.self}-${randomBytes(5).toString('hex')}`
  }

  get isIdle(): boolean {
    return this.#open.size === 0
  }

  request(operation: Operation): Promise<Outcome> {
    return new Promise((resolve) => {
      this.#waiting.push({ operation, deadlineMs: this.options.now() + GIVE_UP_MS, resolve })
      this.#ticker ??= setInterval(() => this.#tick(), BACKOFF_MS)
      this.#openNext()
    })
  }

  receive({ from, to, op, body }: Envelope): void {
    const open = this.#open.get(to)
    if (open === undefined || op?.n !== open.session.attempt) return
    if (body.type === 'ok') {
      this.#learn(open, from)
      this.#close(open, { kind: 'ok', result: body['result'] })
    } else if (body.type === 'retry') {
      const hint = this.options.servers.find((name) => name === body['leader'])
      if (hint !== undefined && open.hints < MAX_HINTS) {
        open.hints++
        this.#attempt(open, hint)
      } else {
        open.session.attempt++
        open.retryAtMs = this.options.now() + BACKOFF_MS
      }
    }
  }

  #learn({ shard, waiting: { operation } }: Open, from: string): void {
    const { shards, self, now } = this.options
    if (shards) {
      shards.learn(shard!, from, now(), operation.type === 'move' ? operation.to : undefined)
      if (shards.groupOf(from) !== shards.groupOf(self)) return
      this.#trustedUntilMs = now() + 2 * RETRY_MS
    }
    this.answeredBy = from
  }

  #openNext(): void {
    const waiting = this.#open.size < MAX_OPEN_REQUESTS ? this.#waiting.shift() : undefined
    if (waiting === undefined) return
    const session = this.#idle.pop() ?? { client: `${this.#prefix}-${++this.#sessions}`, seq: 0, attempt: 0 }
    const { client } = session
    const { operation } = waiting
    const { shards, self } = this.options
    const shard = shards ? (operation.shard ?? shardOf((operation as KeyOperation).key)) : null
    const request = { client, seq: ++session.seq, ...operation, ...(shard !== null && { shard }) }
    const body = jsonText(request, 'the request')
    const server = (shards ? shards.routes[shard!]!.server : this.answeredBy) ?? self
    const open: Open = { waiting, session, body, shard, turn: server, hints: 0, retryAtMs: 0 }
    this.#open.set(client, open)
    this.#attempt(open, server)
  }

  #attempt(open: Open, server: string): void {
    const { servers, now, send } = this.options
    const { client } = open.session
    // A single server loses no messages, and it may not deduplicate yet.
    open.retryAtMs = servers.length === 1 ? Number.POSITIVE_INFINITY : now() + RETRY_MS
    send({ from: client, to: server, op: { client, n: ++open.session.attempt }, body: open.body })
  }

  #tick(): void {
    const { servers, now } = this.options
    const nowMs = now()
    while (this.#waiting[0] !== undefined && this.#waiting[0].deadlineMs <= nowMs)
      this.#waiting.shift()!.resolve({ kind: 'unknown' })
    for (const open of [...this.#open.values()]) {
      if (Math.min(open.retryAtMs, open.waiting.deadlineMs) > nowMs) continue
      if (nowMs >= this.#trustedUntilMs) this.answeredBy = null
      this.options.shards?.forget((_, shard) => shard === open.shard)
      if (open.waiting.deadlineMs <= nowMs) this.#close(open, { kind: 'unknown' })
      else {
        open.turn = servers[(servers.indexOf(open.turn) + 1) % servers.length]!
        open.hints = 0
        this.#attempt(open, open.turn)
      }
    }
    if (!this.isIdle) return
    clearInterval(this.#ticker!)
    this.#ticker = null
  }

  #close({ session, waiting }: Open, outcome: Outcome): void {
    this.#open.delete(session.client)
    // An abandoned write may still run, so its session is retired.
    if (outcome.kind === 'ok' || waiting.operation.type === 'get') this.#idle.push(session)
    waiting.resolve(outcome)
    this.#openNext()
  }
}
