/**
 * The schedules that a search has yet to run. Each is a prefix of decisions, after which the run takes the default
 * option every time. Each option that it passes over becomes another prefix, so no schedule is explored twice. The
 * exception is a forced decision, between two polls, whose other options are never tried.
 */
import { type Chooser, isFault, type Option } from '../run/choice.ts'

/** A pass must cover at least this many preemptions. */
export const MIN_BOUND = 2

/** One choice of a run. Through `earlier`, it also stands for the prefix that ends with it. */
interface Decision {
  readonly earlier: Decision | null
  /** Identifies the options, which must be the same when the prefix runs again. */
  readonly options: string
  /** The option that is taken. */
  readonly index: number
  /** The totals up to and including this decision. */
  readonly preemptions: number
  readonly faults: number
}

/** Null is the empty prefix, whose run takes only defaults. */
export type Prefix = Decision | null

export class Frontier {
  /** Queues of prefixes by priority, which `add` computes. The lowest level runs first. */
  private readonly levels = new Map<number, Prefix[]>([[0, [null]]])

  /** The highest preemption bound whose schedules have all been taken: -1 at first, and Infinity once none is left. */
  get bound(): number {
    return Math.min(...this.listLevels().map(([, [first]]) => first?.preemptions ?? 0)) - 1
  }

  /** Returns undefined if none is left. */
  take(): Prefix | undefined {
    return this.listLevels()[0]?.[1].shift()
  }

  /**
   * Up to `MIN_BOUND` preemptions, prefixes are ordered by faults and then by preemptions, so that a counterexample has
   * no needless fault. All others come later, ordered by preemptions first. The factors only encode that order.
   */
  add(decision: Decision): void {
    const { preemptions, faults } = decision
    const level = preemptions <= MIN_BOUND ? faults * 10 + preemptions : preemptions * 10_000 + faults
    this.levels.getOrInsert(level, [])
    this.levels.get(level)!.push(decision)
  }

  private listLevels(): [number, Prefix[]][] {
    return [...this.levels].filter(([, prefixes]) => prefixes.length > 0).sort(([a], [b]) => a - b)
  }
}

/** Replays a prefix, and then takes the default at every decision while collecting the alternatives. */
export class PrefixChooser implements Chooser {
  /** One new prefix for each option that the run has passed over after the end of its own prefix. */
  readonly alternatives: Decision[] = []
  /** Set once a replayed decision has offered other options than it did originally: the ones that it offers now. */
  private unexpected: string | null = null
  /** The decisions made so far. Those that were forced or had a single option are left out. */
  private latest: Prefix = null
  /** The decisions to repeat, the next one last. */
  private readonly planned: Decision[] = []

  constructor(prefix: Prefix) {
    for (let decision = prefix; decision !== null; decision = decision.earlier) this.planned.push(decision)
  }

  get isNew(): boolean {
    return this.planned.length === 0
  }

  /**
   * After the run, returns null if it has replayed its prefix. Otherwise the run must be discarded, and this returns
   * the options of the first decision that differs: the original ones, and then those of this run.
   */
  get divergence(): [string, string | undefined] | null {
    if (this.unexpected !== null) return [this.latest!.options, this.unexpected]
    return this.isNew ? null : [this.planned.at(-1)!.options, undefined]
  }

  choose(options: readonly Option[], isForced: boolean): number {
    if (isForced || options.length === 1 || this.unexpected !== null) return 0
    const text = options
      .map(({ actor, kind, detail }) => `${actor ?? ''} ${kind} ${detail}`.trim())
      .join(', ')
    const planned = this.planned.pop()
    if (planned !== undefined) {
      this.latest = planned
      if (planned.options === text) return planned.index
      this.unexpected = text
      return 0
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
