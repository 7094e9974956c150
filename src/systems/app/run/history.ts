/** Detects that an actor is polling, by looking for a repeating cycle at the end of its calls and sleeps. */

/** The longest cycle that is detected, in calls and sleeps. */
const MAX_PERIOD = 12
/** After this many equal rounds of a cycle, the actor counts as polling, and the search stops branching on it. */
const POLLING_ROUNDS = 3
/** After this many, the loop is assumed to be endless. */
const IDLE_ROUNDS = 24

const SLEEP = 'sleep'

export class History {
  private readonly entries: string[] = []
  /** `repeats[p]` is the number of consecutive latest entries that each equal the entry `p` places earlier. */
  private readonly repeats: number[] = Array(MAX_PERIOD + 1).fill(0)

  get latest(): string {
    return this.entries.at(-1) ?? ''
  }

  /** Whether its latest calls repeat, with the same replies and no effect. */
  get isPolling(): boolean {
    return this.hasRounds(POLLING_ROUNDS)
  }

  /**
   * Whether the loop can be assumed to repeat forever. `steps` counts its entries since the run last made progress. They
   * must exceed two rounds, so that a whole round has begun after that progress, and has still got the same replies.
   * This is a heuristic, which misjudges a loop that would give up after more than `IDLE_ROUNDS`.
   */
  isIdle(steps: number): boolean {
    return this.hasRounds(IDLE_ROUNDS) && steps > 2 * this.findPeriod(IDLE_ROUNDS)
  }

  get length(): number {
    return this.entries.length
  }

  addSleep(): void {
    this.add(SLEEP)
  }

  /** Masks timestamps and ids, which differ in every round. A write or a failure isn't repeatable, and ends a cycle. */
  addCall(text: string, isRepeatable: boolean): void {
    this.add(text.replace(/[\w.:…-]*\d[\w.:-]{7,}|…\w{4}/g, '#'))
    if (!isRepeatable) this.repeats.fill(0)
  }

  private add(entry: string): void {
    for (let period = 1; period <= MAX_PERIOD; period++)
      this.repeats[period] = this.entries.at(-period) === entry ? this.repeats[period]! + 1 : 0
    this.entries.push(entry)
  }

  private hasRounds(rounds: number): boolean {
    return this.findPeriod(rounds) > 0
  }

  /** Returns the length of the shortest cycle that has just occurred `rounds` times in a row, or -1. */
  private findPeriod(rounds: number): number {
    return this.repeats.findIndex((count, period) => period > 0 && count >= (rounds - 1) * period)
  }
}
