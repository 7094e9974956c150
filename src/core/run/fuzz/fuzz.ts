/**
 * Fuzzes a model by executing random runs with swarm-testing fault plans, and shrinks each counterexample.
 */

import { grouped } from '../../base/text/localizableText.ts'
import { type Bound, count, type Verdict } from '../../base/verdict.ts'
import { begin } from '../../world/apply.ts'
import type { Choice } from '../../world/choice.ts'
import { hasInputs } from '../../world/inputs.ts'
import type { Model, ModelOptions } from '../../world/model.ts'
import { timingBound } from '../../world/timing.ts'
import type { World } from '../../world/world.ts'
import { judgeOf, NO_THROW } from '../judgeRun.ts'
import { Occurrences } from '../occurrences.ts'
import { IN_ROUNDS } from '../simulate/faultPlan.ts'
import { onePerType, type Route, unhandledRoutes } from '../unhandledMessages.ts'
import { type FaultSet, faultsInPlan, untriedField } from '../untriedFaults.ts'
import {
  type FuzzRun,
  fuzzRuns,
  judgedInRuns,
  type LostRun,
  limitsOf,
  type RunOptions,
  runModel,
} from './fuzzRuns.ts'
import { type ShrinkOptions, shrink } from './shrink.ts'
import { describeLimits } from './swarm.ts'

/** The default number of runs. */
export const DEFAULT_SEEDS = 200

/** The number of runs, their seeds and the faults to inject. */
export interface FuzzOptions extends RunOptions {
  /** The number of runs. Default: 200. */
  readonly seeds?: number
  /** The seed of the first run. Later runs use consecutive seeds. Default: 1. */
  readonly firstSeed?: number
  /**
   * Runs executed elsewhere, in seed order. A null element means that the next run is not ready yet.
   * @internal
   */
  readonly runs?: Iterable<FuzzRun | LostRun | null>
  /** Whether to shrink counterexamples. Default: true. */
  readonly shrink?: boolean
  /** Whether shrinking removes only faults; see `ShrinkOptions`. Default: true if the protocol has inputs. */
  readonly onlyFaults?: boolean
  /**
   * Called after every run, while waiting for a run, and during shrinking. Returning `false` stops the
   * fuzzer: properties not yet violated get `gaveUp`, and the current counterexample is not shrunk further.
   */
  onProgress?(seen: { readonly runs: number; readonly broken: number }): boolean
}

/** The first run that violated a property. */
export interface Finding {
  readonly property: string
  readonly why: string
  readonly seed: number
  /** The name of the situation in which the run started, or null. */
  readonly situation: string | null
  /** The counterexample. It starts at `from` and can be replayed in full on `model`. */
  readonly trace: readonly Choice[]
  /** The length of the counterexample before shrinking. */
  readonly foundSteps: number
  readonly from: World
  /**
   * The model passed to `fuzz`. If the counterexample depends on the run's random delays and disk mode, this
   * is the run's own model instead.
   */
  readonly model: Model
  /** The options in which `model` differs from the model passed to `fuzz`. */
  readonly options: Partial<ModelOptions>
}

/** The result of `fuzz`. */
export interface Fuzzed {
  /** One verdict per property, in the order requested. `NoThrow` is prepended if a handler threw. */
  readonly verdicts: readonly Verdict<Choice>[]
  /** The first counterexample for each violated property. */
  readonly findings: readonly Finding[]
  readonly runs: number
  /**
   * The first run that the workers failed to execute, if any. Later runs are ignored.
   * @internal
   */
  readonly lost: LostRun | null
  /** The messages that no receiver had a handler for, if there were any. */
  readonly unhandled?: readonly Route[]
}

/**
 * Executes many random runs with a wide range of faults and shrinks each counterexample. Use it for protocols
 * whose state space is too large for `explore`.
 *
 * Tries one seed after another until every property is violated or the seeds run out. The result is
 * deterministic. A `held` verdict covers only the runs that were fully checked, and reports their number.
 */
export function fuzz(model: Model, options: FuzzOptions = {}): Fuzzed {
  return new Fuzzer(model, options).run()
}

class Fuzzer {
  private readonly wanted: readonly string[]
  private readonly findings = new Map<string, Finding>()
  /** The number of runs that fully checked each property. */
  private readonly judged = new Map<string, number>()
  private readonly neverAtRest = new Map<string, number>()
  private readonly excused = new Map<string, number>()
  private readonly undecided = new Map<string, string>()
  private readonly situations = new Set<string>()
  private readonly allowed: FaultSet
  private readonly occurrences: Occurrences
  private tried: FaultSet = 0
  private routes: readonly Route[] = []
  private runs = 0
  private lost: LostRun | null = null
  private stopped = false

  constructor(
    private readonly model: Model,
    private readonly options: FuzzOptions,
  ) {
    this.occurrences = new Occurrences(model)
    this.allowed = faultsInPlan(limitsOf(model, options), options.from)
    this.wanted = options.properties ?? judgedInRuns(model)
    for (const name of this.wanted) judgeOf(model, name)
  }

  run(): Fuzzed {
    const {
      seeds = DEFAULT_SEEDS,
      firstSeed = 1,
      runs = fuzzRuns(this.model, this.options, ascending(firstSeed, seeds)),
    } = this.options
    for (const run of this.allViolated() ? [] : runs) {
      if (run !== null && 'why' in run) {
        this.lost = run
        break
      }
      if (run !== null) this.record(run)
      if (!this.goesOn() || this.allViolated()) break
    }
    const names = this.findings.has(NO_THROW) ? [NO_THROW, ...this.wanted] : this.wanted
    const unhandled = unhandledRoutes(this.model, this.routes)
    return {
      verdicts: names.map((name) => this.verdict(name)),
      findings: [...this.findings.values()],
      runs: this.runs,
      lost: this.lost,
      ...(unhandled.length > 0 && { unhandled }),
    }
  }

  private goesOn(): boolean {
    const { onProgress } = this.options
    this.stopped ||= onProgress?.({ runs: this.runs, broken: this.findings.size }) === false
    return !this.stopped
  }

  private record({
    seed,
    situation,
    judged,
    excused,
    neverAtRest = [],
    faults = 0,
    routes = [],
    occurred = [],
    undecided = {},
    broken,
  }: FuzzRun): void {
    this.runs++
    this.tried |= faults
    this.occurrences.add(...occurred)
    this.routes = onePerType(this.model, [...this.routes, ...routes])
    if (situation !== null) this.situations.add(situation)
    for (const name of judged) this.judged.set(name, (this.judged.get(name) ?? 0) + 1)
    for (const name of neverAtRest) this.neverAtRest.set(name, (this.neverAtRest.get(name) ?? 0) + 1)
    for (const name of excused) this.excused.set(name, (this.excused.get(name) ?? 0) + 1)
    for (const [name, why] of Object.entries(undecided))
      if (!this.undecided.has(name)) this.undecided.set(name, `${why} (seed ${seed})`)
    for (const { property, why, trace } of broken) {
      if (this.findings.has(property)) continue
      const found = { property, seed, situation, foundSteps: trace.length }
      this.findings.set(property, { ...found, ...this.minimize(seed, trace, property, why) })
    }
  }

  /**
   * Shrinks the counterexample. Uses the model passed to `fuzz` if the violation reproduces on that model,
   * and the run's own model otherwise.
   */
  private minimize(
    seed: number,
    trace: readonly Choice[],
    property: string,
    why: string,
  ): Pick<Finding, 'trace' | 'why' | 'from' | 'model' | 'options'> {
    const { calmMs } = this.options
    const limits: ShrinkOptions = {
      goesOn: () => this.goesOn(),
      ...(calmMs !== undefined && { calmMs }),
      onlyFaults: this.options.onlyFaults ?? hasInputs(this.model.protocol),
      ...(this.options.shrink === false && { maxReplays: 0 }),
    }
    const from = this.options.from ?? begin(this.model).world
    const shrunk = shrink(this.model, from, trace, property, limits)
    if (shrunk !== null) return { trace: shrunk.trace, why: shrunk.why, from, model: this.model, options: {} }
    const model = runModel(this.model, this.options, seed)
    const first = this.options.from ?? begin(model).world
    const shrunkOnRunModel = shrink(model, first, trace, property, limits)
    const { wire, delayMs, disk } = model.options
    // The keys are not derived from the run's seed, so record them. Otherwise the trace's signatures would
    // not verify.
    const keys = model.signatures.used && { keys: model.options.keys }
    const setup = { from: first, model, options: { wire, seed, delayMs, disk, ...keys } }
    return { ...setup, trace: shrunkOnRunModel?.trace ?? trace, why: shrunkOnRunModel?.why ?? why }
  }

  private allViolated(): boolean {
    // With no properties, the only possible finding is an exception.
    return this.wanted.length === 0
      ? this.findings.has(NO_THROW)
      : this.wanted.every((name) => this.findings.has(name))
  }

  private verdict(property: string): Verdict<Choice> {
    const finding = this.findings.get(property)
    const judged = this.judged.get(property) ?? 0
    const bound = this.bound(finding === undefined ? judged : this.runs)
    if (finding !== undefined)
      return { kind: 'broken', property, why: finding.why, trace: finding.trace, bound }
    if (this.stopped)
      return { kind: 'gaveUp', property, budget: `stopped after ${count(this.runs, 'run')}`, bound }
    const budget = this.lost?.why ?? this.undecided.get(property)
    if (budget !== undefined) return { kind: 'gaveUp', property, budget, bound }
    if (judged > 0) {
      const excused = this.excused.get(property)
      const whole = this.withUnjudged(bound, this.runs - judged)
      return {
        kind: 'held',
        property,
        bound: excused === undefined ? whole : { ...whole, excused },
        ...(this.neverAtRest.get(property) === judged && { neverAtRest: true }),
        ...untriedField(this.model, this.allowed, this.tried),
        ...this.occurrences.field,
      }
    }
    return { kind: 'gaveUp', property, budget: this.whyNotJudged(property), bound }
  }

  private whyNotJudged(property: string): string {
    const judge = this.model.properties.find((p) => p.name === property)?.judge
    if (judge?.kind === 'nonBlocking')
      return 'random runs cannot show that a state is unreachable; use explore'
    if (judge?.kind === 'sometimes') return 'random runs do not check reachability; use explore'
    return `${this.options.maxSteps ?? 2000} steps a run`
  }

  /** Notes in the bound how many runs hit the step limit, because the limit may have hidden a violation. */
  private withUnjudged(bound: Bound, unjudged: number): Bound {
    if (unjudged === 0) return bound
    const steps = grouped(this.options.maxSteps ?? 2000)
    return {
      ...bound,
      budgets: [...bound.budgets, `${count(unjudged, 'more run')} not checked: longer than ${steps} steps`],
    }
  }

  private bound(runs: number): Bound {
    const situations = [...this.situations].map((name) => `also from: ${name}`)
    const strategy = this.options.strategy === 'rounds' ? [IN_ROUNDS] : []
    const hasTraitors = (this.options.from?.traitors ?? []).length > 0
    const limits = limitsOf(this.model, this.options)
    const isTimely = limits.delayMs <= 1 && limits.pauses + limits.driftPpm === 0
    return {
      driver: 'simulate',
      runs,
      ...(isTimely && timingBound(this.model)),
      budgets: [...strategy, ...describeLimits(limits, hasTraitors), ...situations],
    }
  }
}

function* ascending(first: number, count: number): Generator<number> {
  for (let seed = first; seed < first + count; seed++) yield seed
}
