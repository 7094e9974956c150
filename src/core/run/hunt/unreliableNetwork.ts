/** Loses, delays and duplicates messages, and keeps old ones to deliver again at awkward moments. */
import type { RandomStream } from '../../base/random.ts'
import type { StepRecord } from '../../world/draft.ts'
import { type LiveCluster, ON_TIME } from './liveCluster.ts'
import { changesDisk } from './plan.ts'
import type { SentMessage } from './recorder.ts'

const LOST: readonly number[] = []

export class UnreliableNetwork {
  /** Messages that were sent earlier. Heartbeats teach nothing, so these come from eventful steps only. */
  readonly #old: SentMessage[] = []
  readonly #rates: { readonly [fault in 'loss' | 'lostReply' | 'copy' | 'delay' | 'keep']: number }
  /** The senders, types and rough sizes of the messages so far. */
  readonly #routine = new Set<string>()

  /** Each run enables its own subset of the faults, because one fault often hides the effect of another. */
  constructor(
    private readonly cluster: LiveCluster,
    private readonly random: RandomStream,
    duplicates: boolean,
  ) {
    this.#rates = {
      loss: random.choose([0, 0, 0, 0.05, 0.2]),
      lostReply: random.choose([0, 0, 0.3]),
      delay: random.choose([0, 0, 0.05, 0.2]),
      copy: duplicates ? random.choose([0, 0, 0.1, 0.3]) : 0,
      keep: duplicates ? random.choose([0, 0.5, 1, 1]) : 0,
    }
    cluster.route = (message, step) => this.#route(message, step)
  }

  /** Delivers up to `most` old messages to a node. They are already on their way, so no partition stops them. */
  replayTo(node: string, most: number): void {
    const old = this.#old.filter(({ envelope }) => envelope.to === node)
    const index = (): number => this.random.integer(0, old.length - 1)
    for (let left = Math.min(old.length, this.random.integer(0, most)); left > 0; left--) {
      const step = this.cluster.deliver(
        old[this.random.chance(0.5) ? index() : Math.max(index(), index(), index())]!,
      )
      if (step?.crashed.length) this.cluster.restart(node)
    }
  }

  #route(message: SentMessage, step: StepRecord | null): readonly number[] {
    const { random } = this
    const rates = this.#rates
    if (!this.cluster.isNode(message.envelope.to)) return random.chance(rates.lostReply) ? LOST : ON_TIME
    if (rates.keep > 0 && this.#isEventful(message, step) && random.chance(rates.keep))
      this.#old.push(message)
    if (random.chance(rates.loss)) return LOST
    if (random.chance(rates.copy)) return [0, this.#delayUs()]
    return random.chance(rates.delay) ? [this.#delayUs()] : ON_TIME
  }

  #isEventful({ envelope }: SentMessage, step: StepRecord | null): boolean {
    if (envelope.op !== null || (step !== null && changesDisk(step))) return true
    // A message whose type and size have been seen before is probably a heartbeat or its reply.
    const shape = `${envelope.from} ${envelope.body.type} ${JSON.stringify(envelope.body).length >> 3}`
    if (this.#routine.has(shape)) return this.random.chance(0.15)
    this.#routine.add(shape)
    return true
  }

  #delayUs(): number {
    return this.random.integer(1, this.random.choose([10, 100, 700]) * 1000)
  }
}
