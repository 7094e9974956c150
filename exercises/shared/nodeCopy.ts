/** Runs a second copy of the learner's node, as a peer that understands the messages of the answer's own design. */
import {
  type answer,
  type Body,
  type Context,
  canonical,
  canonicalText,
  type Environment,
  type Json,
  type Message,
  type NodeDisk,
  type OperationId,
} from 'splitbrain/checks'

export type Node = ReturnType<typeof answer>[string]

export type Handler = (state: unknown, message: Message, ctx: Context) => unknown
type TimerHandler = (state: unknown, ctx: Context, arg: Json) => unknown

export type NodeIdentity = Environment['identity']

export interface Packet {
  readonly from: string
  readonly to: string
  readonly body: Body
  readonly op: OperationId | null
}

interface Timer {
  readonly name: string
  readonly arg: Json
  leftMs: number
}

export interface Surroundings {
  /** Whether to sort the state before each handler, as the simulator does. An answer may rely on that. */
  readonly sortsState?: boolean
  now(): number
  sent(packet: Packet): void
  emitted(output: Body): void
  /** Called when a handler has thrown, before the copy restarts. */
  crashed?(): void
  /** Called with whatever a handler or `start` has thrown. */
  threw?(error: unknown): void
  /** Called with each value that a handler writes to the disk, and each list of keys or records that it reads. */
  transferred?(value: unknown): void
}

/** The answer must not be able to change what it is given. */
const frozen = <T>(value: T): T => canonical(value) as T

/** The copy crashes only between handlers, and only `losePower` costs it a write, so it is the best peer that the answer can be. */
export class NodeCopy {
  readonly logs = new Map<string, readonly Json[]>()
  /** A value is frozen when it is first read, because most are overwritten before that. */
  private readonly keys = new Map<string, { readonly written: unknown; read?: unknown }>()
  /** Reverts the writes since the last sync, oldest first. */
  private unsynced: (() => void)[] = []
  private readonly timers = new Map<string, Timer>()
  private readonly context: Context
  private effects: (() => void)[] = []
  private state: unknown
  private seed: number

  constructor(
    private readonly node: Node,
    { self, peers, config }: NodeIdentity,
    private readonly surroundings: Surroundings,
  ) {
    this.seed = [...self].reduce((hash, letter) => (hash * 7919 + letter.charCodeAt(0) ** 3) % 1_000_003, 1)
    const send = (to: string, body: object, op: OperationId | null = null): void =>
      void this.effects.push(() => surroundings.sent({ from: self, to, body: body as Body, op }))
    const context: Partial<Context> = {
      self,
      peers: frozen(peers),
      config: frozen(config),
      disk: this.disk(),
      send: (to, body) => send(to, body),
      broadcast(body) {
        for (const peer of peers) send(peer, body)
      },
      reply: ({ from, op }, body) => send(from, body, op),
      output: (body) => void this.effects.push(() => surroundings.emitted(body as Body)),
      arm: (name, delayMs, arg = null) => {
        const [min, max] = typeof delayMs === 'number' ? [delayMs, delayMs] : delayMs
        const timer = { name, arg: arg as Json, leftMs: min + this.draw() * (max - min) }
        this.timers.set(canonicalText([name, timer.arg]), timer)
      },
      disarm: (name, arg = null) => void this.timers.delete(canonicalText([name, arg as Json])),
      now: () => surroundings.now(),
      pick: (list) => list[Math.floor(this.draw() * list.length)]!,
      log() {},
      refuse: () => undefined as never,
    }
    this.context = context as Context
    this.start('first')
  }

  start(boot: Context['boot']): void {
    this.timers.clear()
    this.attempt(() => {
      this.state = this.node.start({ ...this.context, boot })
    })
  }

  read(key: string): unknown {
    const stored = this.keys.get(key)
    if (stored === undefined) return null
    stored.read ??= frozen(stored.written)
    return stored.read
  }

  /** Discards the writes since the last sync. Call `start` next. */
  losePower(): void {
    for (const revert of this.unsynced.splice(0).reverse()) revert()
  }

  /** The time until the next timer is due, which is infinite if none is armed. */
  get idleMs(): number {
    return this.timers.values().reduce((least, { leftMs }) => Math.min(least, leftMs), Infinity)
  }

  receive(message: Message): void {
    const handler = this.node.on[message.body.type] as Handler | undefined
    this.handle(() => handler?.(this.state, message, this.context))
  }

  /** Fires the timers that are due within `ms`. Between two calls the copy is paused. */
  advance(ms: number): void {
    for (const timer of this.timers.values()) timer.leftMs -= ms
    // A timer may arm another one without a delay.
    for (let round = 0; round < 3; round++)
      for (const [key, timer] of [...this.timers]) {
        if (timer.leftMs > 0 || this.timers.get(key) !== timer) continue
        this.timers.delete(key)
        const handler = this.node.timers?.[timer.name] as TimerHandler | undefined
        this.handle(() => handler?.(this.state, this.context, timer.arg))
      }
  }

  /** An exception counts as a crash. It is reported when the node under test throws it, with a trace. */
  private handle(handler: () => unknown): void {
    if (this.surroundings.sortsState) this.state = canonical(this.state)
    if (this.attempt(handler)) return
    this.surroundings.crashed?.()
    this.start('restart')
  }

  /** Reports a handler's effects once it has returned, so that no monitor runs inside the sandbox. */
  private attempt(handler: () => unknown): boolean {
    this.effects = []
    try {
      handler()
    } catch (error) {
      this.surroundings.threw?.(error)
      return false
    }
    for (const report of this.effects) report()
    return true
  }

  private draw(): number {
    this.seed = (this.seed * 48_271 + 1) % 2_147_483_647
    return this.seed / 2_147_483_647
  }

  private disk(): NodeDisk {
    const { keys, logs } = this
    const records = (log: string): readonly Json[] => logs.get(log) ?? []
    const store = <T>(map: Map<string, T>, name: string, value: T | undefined): void => {
      const put = (one: T | undefined): void =>
        void (one === undefined ? map.delete(name) : map.set(name, one))
      const before = map.get(name)
      this.unsynced.push(() => put(before))
      put(value)
    }
    const transfer = <T>(value: T): T => {
      this.surroundings.transferred?.(value)
      return value
    }
    return {
      read: <T>(key: string) => this.read(key) as T | null,
      write: (key, value) => store(keys, key, value === null ? undefined : { written: transfer(value) }),
      delete: (key) => store(keys, key, undefined),
      keys: () => transfer([...keys.keys()].sort()),
      logs: () => [...logs.keys()].filter((log) => records(log).length > 0).sort(),
      records: <T>(log: string) => transfer([...records(log)]) as T[],
      torn: () => false,
      append: (log, record) => store(logs, log, [...records(log), frozen(record as Json)]),
      truncate: (log, length) => store(logs, log, records(log).slice(0, length)),
      dropPrefix: (log, count) => store(logs, log, records(log).slice(count)),
      sync: () => {
        this.unsynced = []
      },
    }
  }
}
