/** Queues the messages of a run of turns, and holds back those that the current turn must not deliver. */
import type { RandomStream } from '../../../base/random.ts'
import type { StepRecord } from '../../../world/draft.ts'
import { type LiveCluster, LOST } from '../liveCluster.ts'
import { seemsToWin } from '../plan.ts'
import type { SentMessage } from '../recorder.ts'
import { OldMessages } from './oldMessages.ts'
import type { Rates } from './rates.ts'

const MAX_BACKLOG = 12

export class TurnNetwork {
  readonly old: OldMessages
  /** The messages to nodes that this turn may still deliver. */
  readonly queue: SentMessage[] = []
  /** The messages to clients. */
  readonly replies: SentMessage[] = []
  /** The id of the latest message. */
  lastId = 0
  #held: SentMessage[] = []
  #group: readonly string[] = []
  /** The number of messages that were held before this turn, if they are still to arrive in it. */
  #backlog: number | null = null
  /** The latest step in which each node spoke without being asked. */
  readonly #spokeAt = new Map<string, number>()

  /** Takes over the cluster's messages. */
  constructor(
    private readonly cluster: LiveCluster,
    private readonly random: RandomStream,
  ) {
    this.old = new OldMessages(random)
    cluster.route = (message, step) => {
      this.#accept(message, step)
      return LOST
    }
  }

  /** Starts a turn in which only `group` talks. The `first` messages go ahead of all others. */
  connect(group: readonly string[], first: readonly SentMessage[], rates: Rates): void {
    if (this.random.chance(0.7)) this.hold(this.queue.splice(0))
    this.queue.unshift(...first)
    this.#group = group
    this.#backlog = this.random.chance(rates.backlog) ? this.#held.length : null
  }

  hold(messages: readonly SentMessage[]): void {
    this.#held.push(...messages)
  }

  /** Removes and returns the group's next message. Those from `muted` are held back. */
  next(muted: string | null, rates: Rates): SentMessage | undefined {
    const { random, queue } = this
    if (random.chance(rates.hold / 2)) {
      const at = this.#held.findLastIndex((message) => this.#isInside(message) && random.chance(0.5))
      if (at >= 0) queue.unshift(...this.#held.splice(at, 1))
    }
    for (let message = queue.shift(); message !== undefined; message = queue.shift()) {
      const { from, op } = message.envelope
      const rate = this.old.isRare(message) ? rates.holdRare : rates.hold
      if (!this.#isInside(message) || from === muted || (op === null && random.chance(rate))) {
        this.#held.push(message)
        continue
      }
      if (random.chance(rates.duplicate)) queue.push(message)
      return message
    }
    return undefined
  }

  /** Queues the turn's backlog once newer messages have been held too. Returns whether it did. */
  releaseBacklog(): boolean {
    if (this.#backlog === null || this.#held.length <= this.#backlog) return false
    const earlier = this.#held.slice(0, this.#backlog)
    const backlog = earlier.filter((message) => this.#isInside(message)).slice(-MAX_BACKLOG)
    this.#held = this.#held.filter((message) => !backlog.includes(message))
    this.#backlog = null
    this.queue.push(...backlog)
    return true
  }

  /** Removes and returns the last message that was held on a link, unless its sender has moved on. */
  takeLastWords(from: string, to: string): SentMessage[] {
    const at = this.#held.findLastIndex(({ envelope }) => envelope.from === from && envelope.to === to)
    return at >= 0 && this.#held[at]!.origin.step === this.#spokeAt.get(from) ? this.#held.splice(at, 1) : []
  }

  #isInside({ envelope: { from, to } }: SentMessage): boolean {
    return this.#group.includes(to) && (this.#group.includes(from) || !this.cluster.isNode(from))
  }

  #accept(message: SentMessage, step: StepRecord | null): void {
    const { id, from, to } = message.envelope
    this.lastId = id
    if (!this.cluster.isNode(to)) return void this.replies.push(message)
    this.queue.push(message)
    this.old.keep(message)
    if (step !== null && (step.choice.kind === 'fire' || seemsToWin(step)))
      this.#spokeAt.set(from, message.origin.step)
  }
}
