/**
 * The schedules that a search has yet to run. Each is a prefix of decisions, after which the run takes the ordinary option.
 * A run adds every alternative that it passes, so each schedule runs exactly once.
 */
import { type Chooser, isFault, type Option } from '../run/choice.ts'

/** A pass must cover at least this many preemptions. */
export const MIN_BOUND = 2

interface Decision {
  readonly earlier: Decision | null
  /** Identifies the options, which must be the same when the prefix runs again. */
  readonly options: string
  readonly index: number
  /** The totals up to and including this decision. */
  readonly preemptions: number
  readonly faults: number
}

/** Null is the schedule with only ordinary decisions. */
export type Prefix = Decision | null

export class Frontier {
  private readonly levels = new Map<number, Prefix[]>([[0, [null]]])

  /** The most preemptions for which no schedule is left, or Infinity. */
  get bound(): number {
    return Math.min(...this.listLevels().map(([, [first]]) => first?.preemptions ?? 0)) - 1
  }

  /** Returns undefined if none is left. */
  take(): Prefix | undefined {
    return this.listLevels()[0]?.[1].shift()
  }

  /** Within the minimum bound, the fewest faults come first, so that a counterexample has none that it doesn't need. */
  add(decision: Decision): void {
    const { preemptions, faults } = decision
    const level = preemptions <= MIN_BOUND ? faults * 10 + preemptions : preemptions * 10_000 + faults
    if (!this.levels.has(level)) this.levels.set(level, [])
    this.levels.get(level)!.push(decision)
  }

  private listLevels(): [number, Prefix[]][] {
    return [...this.levels].filter(([, prefixes]) => prefixes.length > 0).sort(([a], [b]) => a - b)
  }
}

export class PrefixChooser implements Chooser {
  /** The prefixes that branch off after this one. */
  readonly alternatives: Decision[] = []
  private isDifferent = false
  private latest: Prefix = null
  /** The decisions to repeat, the next one last. */
  private readonly planned: Decision[] = []

  constructor(prefix: Prefix) {
    for (let decision = prefix; decision !== null; decision = decision.earlier) this.planned.push(decision)
  }

  get isNew(): boolean {
    return this.planned.length === 0
  }

  /** After the run, tells whether it had other options than the one that found its prefix. */
  get hasDiverged(): boolean {
    return this.isDifferent || !this.isNew
  }

  choose(options: readonly Option[], isForced: boolean): number {
    if (isForced || options.length === 1 || this.isDifferent) return 0
    const text = options.map(({ actor, kind, detail }) => `${actor} ${kind} ${detail}`).join()
    const planned = this.planned.pop()
    if (planned !== undefined) {
      this.isDifferent = planned.options !== text
      this.latest = planned
      return this.isDifferent ? 0 : planned.index
    }
    const { preemptions = 0, faults = 0 } = this.latest ?? {}
    const [first, ...others] = options.map((option, index) => ({
      earlier: this.latest,
      options: text,
      index,
      preemptions: preemptions + Number(option.isPreemption),
      faults: faults + Number(isFault(option)),
    }))
    this.alternatives.push(...others)
    this.latest = first!
    return 0
  }
}
