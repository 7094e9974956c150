/** Transport: delays messages, loses some of them, and keeps groups of nodes apart. */
import type { RandomStream } from '../base/random.ts'

/** The delay of messages differs by at most this much from its mean, so that messages overtake each other. */
const DELAY_DIFFERS_MS = 5
/** With more messages than this in flight, the output of nodes is not read for a while. */
const MAX_UNDER_WAY = 20_000

export class Transport {
  /** The chance that a message between nodes is lost. */
  loss = 0
  /** Nodes of different groups do not hear each other. */
  groups: readonly (readonly string[])[] = []
  /** How much later than planned a message has arrived, at most: a busy machine delays messages and nodes. */
  lateMs = 0
  private readonly timers = new Set<NodeJS.Timeout>()
  private underWay = 0

  constructor(
    private readonly dice: RandomStream,
    /** How long a message between nodes, or to a service, takes on average. */
    private readonly latencyMs: number,
    /** Called with false when too much is in flight, and with true when there is room again. */
    private readonly takeAll: (isTaken: boolean) => void,
  ) {}

  /** True if a message that is sent now is lost. */
  loses(from: string, to: string): boolean {
    return this.dice.chance(this.loss) || this.isCut(from, to)
  }

  isCut(from: string, to: string): boolean {
    const groupOf = (name: string) => this.groups.findIndex((group) => group.includes(name))
    return groupOf(from) !== groupOf(to)
  }

  /** Calls `arrive` after the delay of a message. */
  carry(arrive: () => void, delayMs = this.delayMs()): void {
    this.underWay++
    if (this.underWay === MAX_UNDER_WAY) this.takeAll(false)
    const dueMs = performance.now() + delayMs
    this.wait(delayMs, () => {
      this.lateMs = Math.max(this.lateMs, Math.round(performance.now() - dueMs))
      if (this.underWay-- === MAX_UNDER_WAY / 2) this.takeAll(true)
      arrive()
    })
  }

  /** The way to a service is a little shorter than that to a node: many programs ask a service for one thing after another. */
  carryToService(arrive: () => void): void {
    const awayMs = Math.max(0, this.latencyMs - DELAY_DIFFERS_MS)
    if (awayMs === 0) arrive()
    else this.carry(arrive, awayMs)
  }

  /** Returns a function that cancels it. */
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

  /** Nothing arrives any more. */
  close(): void {
    for (const timer of this.timers) clearTimeout(timer)
  }

  private delayMs(): number {
    const differs = Math.min(DELAY_DIFFERS_MS, this.latencyMs)
    return this.latencyMs + this.dice.integer(-differs, differs)
  }
}
