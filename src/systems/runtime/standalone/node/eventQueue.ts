/** Gives a program its events in order, without waiting for the answer to one message before sending the next. */
import { MAX_QUEUED_EVENTS } from '../limits.ts'
import type { Message } from '../splitbrain.ts'
import type { Effect, Event, Program, Startup } from './program.ts'
import { type Timer, Timers } from './timers.ts'

/** The number of events that a program may have received and not answered. */
const PIPELINE_DEPTH = 256

export type OutsideEffect = Exclude<Effect, { kind: 'arm' | 'disarm' }>

export interface NodeHost {
  now(): number
  perform(effect: OutsideEffect): void
  /** Asks for a call of `fireTimers`, once the messages that have already arrived are queued. */
  wake(): void
}

export class EventQueue {
  readonly #handle: (event: Event) => void
  readonly #timers: Timers
  readonly #waiting: (Message | Timer)[] = []
  #unanswered = 0
  #isDispatching = false

  constructor(
    program: Program,
    private readonly outside: NodeHost,
  ) {
    this.#timers = new Timers(outside.now, outside.wake)
    this.#handle = program((effects) => this.#handleReplies(effects))
  }

  start(startup: Startup): void {
    this.#give({ kind: 'start', nowMs: this.outside.now(), ...startup })
  }

  /** A message that finds the queue full is lost, as it could be on any network. */
  deliver(message: Message): void {
    if (this.#waiting.length < MAX_QUEUED_EVENTS) this.#waiting.push(message)
    this.#dispatch()
  }

  fireTimers(): void {
    for (const timer of this.#timers.collectDue()) this.#waiting.push(timer)
    this.#dispatch()
  }

  #dispatch(): void {
    if (this.#isDispatching) return
    this.#isDispatching = true
    for (let next = this.#waiting[0]; next !== undefined; next = this.#waiting[0]) {
      // Any unanswered event may cancel a timer, so a timer waits for all of them.
      if (this.#unanswered >= ('timer' in next ? 1 : PIPELINE_DEPTH)) break
      this.#waiting.shift()
      const nowMs = this.outside.now()
      if (!('timer' in next))
        this.#give({ kind: 'receive', nowMs, from: next.from, body: next.body, op: next.op })
      else if (this.#timers.take(next))
        this.#give({ kind: 'timer', nowMs, timer: next.timer, arg: JSON.parse(next.arg) })
    }
    this.#isDispatching = false
  }

  #give(event: Event): void {
    this.#unanswered++
    this.#handle(event)
  }

  #handleReplies(effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.kind === 'arm') this.#timers.arm(effect.timer, effect.arg, effect.delayMs)
      else if (effect.kind === 'disarm') this.#timers.disarm(effect.timer, effect.arg)
      else this.outside.perform(effect)
    }
    this.#unanswered--
    this.#dispatch()
  }
}
