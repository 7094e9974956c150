/** Adapts a node to the Maelstrom protocol, handling `init`, requests, replies, errors and timers. */
import { canonicalJson, type Json, ValueProblem } from '../../core/base/canonical.ts'
import { ignoreError } from '../../core/base/errors.ts'
import type { Body, DiskImage, Effect, Event, OperationId } from '../../core/node/node.ts'
import type { HandlerError } from '../../core/node/step.ts'
import { bodyText } from '../../core/world/choice.ts'
import type { DiskEffect } from '../../core/world/disk.ts'
import { isDiskEffect } from '../../core/world/disk.ts'
import {
  ERROR,
  errorBody,
  messageLine,
  rawNumberIn,
  readMessage,
  shown,
  type WireBody,
  type WireMessage,
} from './message.ts'
import type { ServedStep } from './servedNode.ts'

/** Executes the node's handlers, either in this process or in another. */
export interface Engine {
  /**
   * Initializes node `self` as a member of the cluster `names`. Rejects with `RangeError` if the protocol
   * doesn't support that cluster.
   */
  prepare(names: readonly string[], self: string): Promise<void>
  start(boot: 'first' | 'restart', disk: DiskImage, atUs: number, seed: number): Promise<ServedStep>
  take(event: Event, atUs: number, seed: number): Promise<ServedStep>
  /** Returns the lines that the node has printed since the last call. */
  printed(): readonly string[]
  /** A promise that rejects if the node fails permanently, even while no request is being processed. */
  readonly failure?: Promise<never>
}

export interface ServerDisk {
  readonly image: DiskImage
  readonly isUsed: boolean
  apply(effect: DiskEffect): void
}

/** One line of a trace: an event, its time and seed, and a hash of the resulting effects. */
export interface TracedEvent {
  readonly atUs: number
  readonly seed: number
  readonly event: Event
  readonly hash: string
  /** The contents of the disk. Present only for start events. */
  readonly disk?: DiskImage
}

/** The server's access to the outside world: the disk, the trace file, the clock and I/O. */
export interface ServerEnvironment {
  /**
   * Opens the node's disk, or returns null if it has none. Afterward, `nowUs` counts from the node's first
   * boot.
   */
  openDisk(self: string): ServerDisk | null
  /** Opens the trace file. Called after `openDisk`. */
  openTrace(self: string, names: readonly string[], isUsed: boolean): void
  trace(traced: TracedEvent): void
  /** Returns the microseconds elapsed since the node's first boot. */
  nowUs(): number
  seed(): number
  send(line: string): void
  log(text: string): void
  /**
   * Schedules a call to `Server.wake` at `atUs`, replacing any previously scheduled call. Passing null
   * cancels the call.
   */
  wakeAt(atUs: number | null): void
}

/**
 * The size limit for each of the two message buffers. One holds messages that arrive before `init`, and the
 * other holds refused messages awaiting redelivery.
 */
const MAX_BUFFERED = 1000
/** The maximum number of timers to fire in a row before processing the next line of input. */
const MAX_TIMERS_PER_WAKE = 10

type Received = Event & { readonly kind: 'receive' }

/** Processes input lines and timer wake-ups one at a time. */
export class Server {
  private names: readonly string[] | null = null
  private self = ''
  private disk: ServerDisk | null = null
  private next: ServedStep['next'] = null
  private readonly early: WireMessage[] = []
  private deferred: Received[] = []
  private unnumbered = 0
  private queue: Promise<void> = Promise.resolve()

  constructor(
    private readonly engine: Engine,
    private readonly environment: ServerEnvironment,
    /** Returns true if refused messages are redelivered later, as the protocol's network model requires. */
    private readonly keepsRefused: () => boolean,
  ) {}

  /**
   * Handles a line of input. Resolves once all its effects are applied, and rejects if the node fails
   * permanently.
   */
  line(text: string): Promise<void> {
    if (text.trim() === '') return this.queue
    const message = readMessage(text, true)
    return this.enqueue(async () => {
      if (typeof message === 'string') this.environment.log(`not a message: ${message}: ${shown(text)}`)
      else await this.message(message)
    })
  }

  /** Fires the timers whose deadlines have passed. */
  wake(): Promise<void> {
    return this.enqueue(async () => {
      // Limit the loop so that a timer that rearms with zero delay cannot starve other events.
      for (let fired = 0; fired < MAX_TIMERS_PER_WAKE; fired++) {
        const { next } = this
        const nowUs = this.environment.nowUs()
        if (next === null || next.dueUs > nowUs) break
        await this.take({ kind: 'timer', timer: next.timer, arg: next.arg })
        // If the handler refused the event, the timer stays armed, as it does in the simulator. Retry after a
        // short delay.
        if (this.next !== null && sameAlarm(this.next, next)) {
          this.environment.wakeAt(this.environment.nowUs() + 10_000)
          return
        }
      }
      this.environment.wakeAt(this.next?.dueUs ?? null)
    })
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    this.queue = this.queue.then(work)
    return this.queue
  }

  private async message(message: WireMessage): Promise<void> {
    if (message.body.type === 'init') return this.init(message)
    if (this.names === null) {
      if (this.early.length < MAX_BUFFERED) this.early.push(message)
      return
    }
    if (message.dest !== this.self) {
      this.environment.log(`not for this node, but for ${shown(message.dest)}: ${shown(message.body)}`)
      return this.answer(message, errorBody(ERROR.nodeNotFound, `this is ${this.self}, not ${message.dest}`))
    }
    await this.deliver(message)
  }

  private async init(message: WireMessage): Promise<void> {
    const { node_id: self, node_ids: names } = message.body
    if (this.names !== null)
      return this.answer(message, errorBody(ERROR.malformedRequest, `this is ${this.self} already`))
    if (typeof self !== 'string' || !isNames(names) || !names.includes(self))
      return this.answer(
        message,
        errorBody(ERROR.malformedRequest, 'init names a "node_id" that is one of its "node_ids"'),
      )
    await this.engine.prepare(names, self)
    this.self = self
    this.names = names
    this.disk = this.environment.openDisk(self)
    const image = this.disk?.image ?? { keys: {}, logs: {} }
    const boot = this.disk?.isUsed === true ? 'restart' : 'first'
    this.environment.openTrace(self, names, boot === 'restart')
    const [atUs, seed] = [this.environment.nowUs(), this.environment.seed()]
    const step = await this.engine.start(boot, image, atUs, seed)
    this.environment.trace({ atUs, seed, event: { kind: 'start', boot }, hash: step.hash, disk: image })
    if (step.threw !== null) throw new CannotStart(step.threw.message)
    this.environment.log(`${self} of ${names.join(' ')}: ${boot === 'first' ? 'first start' : 'restart'}`)
    this.answer(message, { type: 'init_ok' })
    this.apply(step)
    for (const one of this.early.splice(0)) await this.message(one)
  }

  /** Delivers a message to the node. A `topology` message is acknowledged even if the node has no handler. */
  private async deliver(message: WireMessage): Promise<void> {
    const { src, body } = message
    const { msg_id: id, in_reply_to: _, ...rest } = body
    const isClient = !this.names!.includes(src)
    // A request without a `msg_id` is still processed. It is assigned a negative ID, which suppresses the
    // reply.
    const n = typeof id === 'number' ? id : -++this.unnumbered
    const op: OperationId | null = isClient ? { client: src, n } : null
    const large = rawNumberIn(body)
    const plain = large === null ? asCanonical(rest) : null
    if (plain === null) {
      const what =
        large === null ? 'a value that no message can hold' : `a number that no double holds: ${large}`
      this.environment.log(`from ${src}: ${body.type} holds ${what}`)
      return this.answer(message, errorBody(ERROR.malformedRequest, `it holds ${what}`))
    }
    const event: Received = { kind: 'receive', from: src, body: plain, op }
    const step = await this.take(event)
    if (step.refused === null) {
      if (step.threw !== null) this.answer(message, errorBody(ERROR.crash, threwText(step.threw)))
      return this.redeliver()
    }
    if (!step.refused.isKnown) {
      if (body.type === 'topology') this.answer(message, { type: 'topology_ok' })
      else if (isClient)
        this.answer(message, errorBody(ERROR.notSupported, `this node has no handler for "${body.type}"`))
      else this.environment.log(`no handler for "${body.type}" from ${src}`)
    } else if (this.keepsRefused()) {
      this.deferred.push(event)
      if (this.deferred.length > MAX_BUFFERED) this.deferred.shift()
    } else if (isClient)
      this.answer(message, errorBody(ERROR.temporarilyUnavailable, `this node refuses "${body.type}" now`))
  }

  /**
   * Retries the messages that the node refused earlier, since it may accept them now that its state has
   * changed.
   */
  private async redeliver(): Promise<void> {
    for (let taken = this.deferred.length > 0; taken;) {
      taken = false
      for (const event of [...this.deferred]) {
        const step = await this.take(event)
        if (step.refused !== null) continue
        this.deferred.splice(this.deferred.indexOf(event), 1)
        taken = true
      }
    }
  }

  private async take(event: Event): Promise<ServedStep> {
    const [atUs, seed] = [this.environment.nowUs(), this.environment.seed()]
    const step = await this.engine.take(event, atUs, seed)
    for (const text of this.engine.printed()) this.environment.log(text)
    if (step.refused === null) {
      this.environment.trace({ atUs, seed, event, hash: step.hash })
      if (step.threw !== null) this.environment.log(threwText(step.threw))
      this.apply(step)
    }
    return step
  }

  private apply({ effects, next }: ServedStep): void {
    for (const effect of effects) this.effect(effect)
    this.next = next
    this.environment.wakeAt(next?.dueUs ?? null)
  }

  private effect(effect: Effect): void {
    if (effect.kind === 'output') return this.environment.log(`announces ${bodyText(effect.body)}`)
    if (effect.kind === 'log') return this.environment.log(effect.text)
    if (isDiskEffect(effect)) return this.disk?.apply(effect)
    if (effect.kind !== 'send') return
    const { to, body, op } = effect
    if (op !== null && op.n < 0) return
    this.send({ src: this.self, dest: to, body: op === null ? body : { ...body, in_reply_to: op.n } })
  }

  private answer({ src, body }: WireMessage, answer: WireBody): void {
    const id: Json | undefined = body['msg_id']
    if (id === undefined) return
    this.send({
      src: this.self || String(body['node_id'] ?? ''),
      dest: src,
      body: { ...answer, in_reply_to: id },
    })
  }

  private send(message: WireMessage): void {
    this.environment.send(messageLine(message))
  }
}

/** Thrown if the node's `start` handler throws. */
export class CannotStart extends Error {
  override readonly name = 'CannotStart'
}

/** Formats a handler error, adding the handler's name unless the message already includes it. */
function threwText({ handler, message }: HandlerError): string {
  return message.includes(handler) ? message : `${handler}: ${message}`
}

function asCanonical(body: { readonly [field: string]: Json }): Body | null {
  return ignoreError(ValueProblem, () => canonicalJson(body) as Body)
}

function isNames(value: Json | undefined): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && value.every((name) => typeof name === 'string')
}

function sameAlarm(a: NonNullable<ServedStep['next']>, b: typeof a): boolean {
  return a.timer === b.timer && a.dueUs === b.dueUs && JSON.stringify(a.arg) === JSON.stringify(b.arg)
}
