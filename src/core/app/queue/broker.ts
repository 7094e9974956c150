/** A working copy of a queue for one step, with the rules by which its messages move. */
import { byText, type Json } from '../../base/canonical.ts'
import { sentence } from '../../base/text/localizableText.ts'
import type { Choose } from '../choices.ts'
import { exceedLimit } from '../refusal.ts'
import { requireValid } from '../requireOptions.ts'

export interface Message {
  readonly id: string
  /** The body as JSON text, so that every delivery gets a copy. */
  readonly json: string
  /** The connection that has received the message and not yet acknowledged it. */
  readonly holder: string | null
  readonly failures: number
  readonly redelivered: boolean
}

export interface QueueState {
  readonly pending: readonly Message[]
  readonly deadLetters: readonly Pick<Message, 'id' | 'json'>[]
  /** The connections that are blocked in `receive`. */
  readonly waiting: readonly string[]
  readonly generatedIds: number
}

export interface Policy {
  /**
   * Whether messages are first delivered in the order of their publication. Several consumers still work at the same
   * time, and a failed message may be retried after later ones. The default is false.
   */
  readonly ordered: boolean
  /**
   * The number of nacks that make a message a dead letter, 3 by default. As in BullMQ, a consumer that crashes or
   * stalls doesn't use up an attempt.
   */
  readonly attempts: number
}

export type Delivery = {
  readonly id: string
  readonly body: Json
  /** One more than the number of nacks so far. */
  readonly attempt: number
  readonly redelivered: boolean
}

const MAX_MESSAGES = 100
const MAX_CHARACTERS = 10_000
/** An ordered queue tries every order in which a crashed consumer's messages could return. */
const MAX_LOST = 5

export class Broker {
  readonly waiting: Set<string>
  readonly #pending: Message[]
  #deadLetters: QueueState['deadLetters']
  #generatedIds: number

  constructor(
    state: QueueState,
    private readonly policy: Policy,
    private readonly choose: Choose,
  ) {
    this.waiting = new Set(state.waiting)
    this.#pending = [...state.pending]
    this.#deadLetters = state.deadLetters
    this.#generatedIds = state.generatedIds
  }

  /** Drops a message whose id is pending or among the dead letters. An acknowledged id is forgotten. */
  publish(body: Json, id = `#${++this.#generatedIds}`): string {
    const json = serialize(body)
    requireValid(json !== undefined, 'body', '{ orderId: 7 }')
    if (json.length + id.length > MAX_CHARACTERS)
      exceedLimit(sentence`${MAX_CHARACTERS} characters in a message`)
    const known = [...this.#pending, ...this.#deadLetters]
    if (known.some((message) => message.id === id)) return id
    if (known.length >= MAX_MESSAGES) exceedLimit(sentence`${MAX_MESSAGES} messages in a queue`)
    this.#pending.push({ id, json, holder: null, failures: 0, redelivered: false })
    return id
  }

  /** Hands a message that nobody holds to the connection, or returns null if there is none. */
  deliver(connection: string): Delivery | null {
    const ready = this.#pending.filter(({ holder }) => holder === null)
    const message =
      ready[this.policy.ordered || ready.length < 2 ? 0 : this.choose(ready.length, 'messageOrder')]
    if (message === undefined) return null
    this.waiting.delete(connection)
    this.#pending[this.#pending.indexOf(message)] = { ...message, holder: connection }
    const { id, json, failures, redelivered } = message
    return { id, body: JSON.parse(json), attempt: failures + 1, redelivered }
  }

  /** Returns false, and changes nothing, if the connection no longer holds the message. */
  settle(connection: string, id: string, op: 'ack' | 'nack'): boolean {
    const message = this.#pending.find((other) => other.id === id && other.holder === connection)
    if (message === undefined) return false
    if (op === 'nack' && message.failures + 1 < this.policy.attempts) {
      this.#requeue(message, message.failures + 1, this.#pending.length - 1)
      return true
    }
    this.#pending.splice(this.#pending.indexOf(message), 1)
    if (op === 'nack') this.#deadLetters = [...this.#deadLetters, { id, json: message.json }]
    return true
  }

  /** Takes messages back, in any order, from a consumer that has crashed or stalled. */
  reclaim(isLost: (message: Message) => boolean): void {
    const { ordered } = this.policy
    const lost = this.#pending.filter(isLost)
    if (ordered && lost.length > MAX_LOST)
      exceedLimit(sentence`${MAX_LOST} unacknowledged messages per consumer`)
    while (lost.length > 0) {
      const next = ordered && lost.length > 1 ? this.choose(lost.length, 'messageOrder') : 0
      for (const message of lost.splice(next, 1)) this.#requeue(message, message.failures, 0)
    }
  }

  /** Returns the state in canonical form, in which only an ordered queue remembers the order of its messages. */
  save(): QueueState {
    return {
      pending: this.policy.ordered ? this.#pending : this.#pending.toSorted(compareIds),
      deadLetters: this.#deadLetters.toSorted(compareIds),
      waiting: [...this.waiting].sort(),
      generatedIds: this.#generatedIds,
    }
  }

  /** Some brokers leave a message in its place. BullMQ moves a failed one to the back, and a lost one to the front. */
  #requeue(message: Message, failures: number, otherPlace: number): void {
    const place = this.#pending.indexOf(message)
    const moves = this.policy.ordered && place !== otherPlace && this.choose(2, 'messageOrder') === 1
    this.#pending.splice(place, 1)
    this.#pending.splice(moves ? otherPlace : place, 0, {
      ...message,
      holder: null,
      failures,
      redelivered: true,
    })
  }
}

/** Puts `#9` before `#10`. */
function compareIds(a: Pick<Message, 'id'>, b: Pick<Message, 'id'>): number {
  return a.id.length - b.id.length || byText(a.id, b.id)
}

/** Returns undefined for a value that has no JSON form, such as one with a cycle. */
function serialize(body: Json): string | undefined {
  try {
    return JSON.stringify(body)
  } catch {
    return undefined
  }
}
