/** Runs the trials of one cell or line at a time, within limits, and keeps their results for the next. */
import { grouped } from '../../../core/base/text/localizableText.ts'
import type { KnownTrials } from '../../../core/draw/records/plot.ts'
import { stopAfter } from '../../../core/scenario/measuredEvent.ts'
import { type Changes, changesOf } from '../../../core/scenario/periods.ts'
import type { Run, Session } from '../../../core/scenario/session.ts'
import {
  commandsIn,
  isShow,
  type PlayedTrial,
  playTrial,
  type Trial,
  type WarningKind,
} from '../../../core/scenario/trial.ts'
import { untimed } from '../../../host/sandbox/watchdog.ts'

/** The limits count kept trials too, so that a cell gives the same result every time. */
export const MAX_TRIALS = 10_000
const MAX_STEPS = 5_000_000
/** The cache holds about this many outputs, requests and states. */
const MAX_WEIGHT = 500_000
const STEPS_PER_POLL = 32

interface Kept extends Omit<PlayedTrial, 'run'> {
  /** Computed once `periods` asks for them. */
  readonly changes?: Changes
}

/** Thrown for a limit or a stop, which no example of a call would help with. */
export class TrialsEnded extends RangeError {}

export interface TrialWarning {
  readonly text: string
  readonly kind: WarningKind
  /** The number of trials that it concerns. */
  readonly count: number
}

export class Trials implements KnownTrials {
  /** The commands of each trial since `begin`. */
  played: string[] = []
  /** The last trial since `begin`. */
  last: Trial | null = null
  /** How far the outermost sweep has come, or null outside any. */
  progress: { runs: number; readonly total: number } | null = null
  readonly #kept = new Map<string, Kept>()
  #weight = 0
  #session: Session | null = null
  #steps = 0
  /** Each warning since `begin`, with the index in `played` of the trial that it follows. */
  #warnings: { readonly text: string; readonly kind: WarningKind; readonly trial: number }[] = []
  readonly #timedOut = new Set<string>()
  #used = new Set<string>()
  #latest: { readonly commands: string; readonly run: Run; readonly kept: Kept } | null = null

  /** Trials use the protocols of `session`, and report to its observer. */
  begin(session: Session): void {
    this.#session = session
    this.#steps = 0
    this.#warnings = []
    this.#used = new Set()
    this.#latest = null
    this.played = []
    this.last = null
    this.progress = null
  }

  /** The warnings since `begin`. */
  get warnings(): TrialWarning[] {
    const byText = Map.groupBy(this.#warnings, ({ text }) => text)
    return [...byText].map(([text, all]) => ({ text, kind: all[0]!.kind, count: all.length }))
  }

  warn(text: string, kind: WarningKind = 'advice'): void {
    this.#warnings.push({ text, kind, trial: this.played.length - 1 })
  }

  /** Withdraws the warnings that the trials from this index of `played` on have timed out. */
  excuseLate(from: number): void {
    const own = this.#warnings.splice(this.#warnings.findLastIndex(({ trial }) => trial < from) + 1)
    this.#warnings.push(...own.filter(({ kind }) => kind !== 'late'))
  }

  hasTimedOut(script: string): boolean {
    return this.#timedOut.has(withoutShows(script))
  }

  stopAfter(script: string, ms: number): string {
    const kept = this.#kept.get(withoutShows(script))
    return kept === undefined ? script : stopAfter(script, kept, ms)
  }

  run(script: string): Trial {
    const commands = withoutShows(script)
    this.poll()
    if (this.played.push(commands) > MAX_TRIALS || this.#steps > MAX_STEPS)
      throw new TrialsEnded(
        `a cell or line runs at most ${grouped(MAX_TRIALS)} trials and ${grouped(MAX_STEPS)} steps; use fewer seeds or shorter runs, or divide the sweep`,
      )
    const { trial, warnings, picture } = this.#kept.get(commands) ?? this.#play(commands).kept
    this.#used.add(commands)
    this.#steps += trial.steps
    for (const [text, kind] of warnings) this.warn(text, kind)
    if (trial.timedOut) this.#timedOut.add(commands)
    // A `show` draws nothing in a trial, but it chooses the picture of the opened run.
    const typed = commandsIn(script)
    this.last = {
      ...trial,
      commands: [...typed, ...(picture === null || typed.some(isShow) ? [] : [picture])].join('\n'),
    }
    return this.last
  }

  /** Returns a trial with the changes of its nodes. The trial counts toward the limits unless it has just run. */
  withChanges(script: string): Required<Kept> {
    const commands = withoutShows(script)
    if (!this.#used.has(commands)) this.run(commands)
    const known = this.#kept.get(commands)
    if (known?.changes !== undefined) return { ...known, changes: known.changes }
    const { run, kept } = this.#latest?.commands === commands ? this.#latest : this.#play(commands)
    const whole = { ...kept, changes: untimed(() => changesOf(run)) }
    this.#keep(commands, whole)
    return whole
  }

  /** Throws if the learner has asked to stop. */
  poll(): void {
    if (!this.#isWanted())
      throw new TrialsEnded('stopped; the finished trials are kept, so running it again resumes')
  }

  #isWanted(): boolean {
    const { runs, total } = this.progress ?? { runs: this.played.length, total: null }
    return this.#session?.onlooker?.seen({ kind: 'trials', runs, total }) !== false
  }

  #play(commands: string): { readonly run: Run; readonly kept: Kept } {
    const session = this.#session!
    // A search stays on this thread, and reports the sweep's progress instead of its own.
    const onlooker = session.onlooker && { maxBytes: session.onlooker.maxBytes, seen: () => this.#isWanted() }
    let steps = 0
    const onStep = (): void => {
      if (++steps % STEPS_PER_POLL === 0) this.poll()
    }
    const { run, ...kept } = untimed(() => playTrial(session, commandsIn(commands), onlooker, onStep))
    // A search that was stopped says that it gave up, which must not become data.
    this.poll()
    this.#keep(commands, kept)
    this.#latest = { commands, run, kept }
    return this.#latest
  }

  /** Makes room only at the expense of earlier cells, because a sweep that evicted its own start would keep nothing. */
  #keep(commands: string, kept: Kept): void {
    if (Object.values(kept.trial.verdicts).includes('gaveUp')) return
    this.#forget(commands)
    for (const old of this.#weight + weightOf(kept) > MAX_WEIGHT ? this.#kept.keys() : [])
      if (!this.#used.has(old)) this.#forget(old)
    if (this.#weight + weightOf(kept) > MAX_WEIGHT) return
    this.#kept.set(commands, kept)
    this.#weight += weightOf(kept)
  }

  #forget(commands: string): void {
    const kept = this.#kept.get(commands)
    if (kept !== undefined) this.#weight -= weightOf(kept)
    this.#kept.delete(commands)
  }
}

function withoutShows(script: string): string {
  return commandsIn(script)
    .filter((command) => !isShow(command))
    .join('\n')
}

function weightOf({ trial, changes }: Kept): number {
  return 20 + trial.outputs.length + trial.requests.length + (changes?.changes.length ?? 0)
}
