/** Simulates an unreliable network with message delays, message loss and partitions. */
import type { RandomStream } from '../../core/base/random.ts'
import type { OneWayPartition } from '../../core/world/faults/oneWay.ts'

/** The maximum deviation of a message's delay from the mean. Jitter causes messages to be reordered. */
const MAX_JITTER_MS = 5
/** The backpressure threshold: with this many messages in flight, reading from the nodes is paused. */
const MAX_IN_FLIGHT = 20_000

export class Transport {
  /** The probability that a message between nodes is dropped. */
  loss = 0
  /** The current network partition. Nodes in different groups cannot communicate. */
  groups: readonly (readonly string[])[] = []
  /** The current one-way partition, which is independent of `groups`. */
  oneWay: OneWayPartition | null = null
  /**
   * The worst delivery lag so far, measured from a message's scheduled time to its actual delivery. A high
   * value indicates a busy machine, which slows down the nodes too.
   */
  lateMs = 0
  private readonly timers = new Set<NodeJS.Timeout>()
  private inFlight = 0

  constructor(
    private readonly rng: RandomStream,
    /** The mean latency of messages between nodes and to services. */
    private readonly latencyMs: number,
    /** Called with false to apply backpressure, and with true to release it. */
    private readonly setReading: (isReading: boolean) => void,
  ) {}

  /** Returns true if a message sent now should be dropped. */
  drops(from: string, to: string): boolean {
    return this.rng.chance(this.loss) || this.isPartitioned(from, to)
  }

  isPartitioned(from: string, to: string): boolean {
    if (this.oneWay?.from.includes(from) && this.oneWay.to.includes(to)) return true
    const groupOf = (name: string) => this.groups.findIndex((group) => group.includes(name))
    return groupOf(from) !== groupOf(to)
  }

  /** Calls `arrive` after a message delay. */
  schedule(arrive: () => void, delayMs = this.delayMs()): void {
    this.inFlight++
    if (this.inFlight === MAX_IN_FLIGHT) this.setReading(false)
    const dueMs = performance.now() + delayMs
    this.wait(delayMs, () => {
      this.lateMs = Math.max(this.lateMs, Math.round(performance.now() - dueMs))
      if (this.inFlight-- === MAX_IN_FLIGHT / 2) this.setReading(true)
      arrive()
    })
  }

  /**
   * Like `schedule`, but with a slightly shorter delay, because many programs make long sequences of service
   * calls.
   */
  scheduleToService(arrive: () => void): void {
    const delayMs = Math.max(0, this.latencyMs - MAX_JITTER_MS)
    if (delayMs === 0) arrive()
    else this.schedule(arrive, delayMs)
  }

  /** Starts a timer and returns a function that cancels it. */
  wait(ms: number, work: () => void): () => void {
    const timer = setTimeout(() => {
      this.timers.delete(timer)
      work()
    }, ms)
    this.timers.add(timer)
    return () => {
      clearTimeout(timer)
      this.timers.delete(timer)
    }
  }

  /** Cancels all timers, so that no more messages are delivered. */
  close(): void {
    for (const timer of this.timers) clearTimeout(timer)
  }

  private delayMs(): number {
    const jitterMs = Math.min(MAX_JITTER_MS, this.latencyMs)
    return this.latencyMs + this.rng.integer(-jitterMs, jitterMs)
  }
}
