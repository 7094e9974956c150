/** Runs exhaustive searches and randomized simulations on an answer, for use with the `toHold` matcher. */

import { type Bound, count, type Verdict } from '../../core/base/verdict.ts'
import type { ExploreOptions } from '../../core/run/explore/exploration.ts'
import { explore } from '../../core/run/explore/explore.ts'
import { isUnjudged } from '../../core/run/neverAtRest.ts'
import { Occurrences, occurrencesIn } from '../../core/run/occurrences.ts'
import { type FuzzStrategy, IN_ROUNDS } from '../../core/run/simulate/faultPlan.ts'
import { simulate } from '../../core/run/simulate/simulate.ts'
import type { SimulateOptions, Simulation } from '../../core/run/simulate/simulator.ts'
import { faultsInPlan, faultsInTrace, untriedField } from '../../core/run/untriedFaults.ts'
import { isUntimedClockRead } from '../../core/world/allOutcomes.ts'
import type { Choice } from '../../core/world/choice.ts'
import type { StepRecord } from '../../core/world/draft.ts'
import type { Model } from '../../core/world/model.ts'
import type { World } from '../../core/world/world.ts'
import { SEARCH_LIMITS } from '../../host/sandbox/limits.ts'
import { startWorkClock } from '../../host/sandbox/watchdog.ts'
import { type CheckRun, currentRun, RETEST_FACTOR } from './checkRun.ts'
import { failForBusyTimer, failForMessageLoop, followAll } from './failure/endlessMessages.ts'
import { isLongLivelock, lacksProgress } from './failure/livelock.ts'
import { type RandomFailure, shrinkRandomRun } from './failure/shrinkRandomRun.ts'
import type { DriverResult } from './matchers.ts'
import { byHand, matches, type Pattern, patternText, ScriptedRun } from './script/scriptedRun.ts'

/** The maximum number of states that the second search of a deep check may visit. */
const MAX_DEEP_STATES = 1_000_000
const MAX_STATES_WITH_PICKS = 30_000
/** The factor by which a deep check multiplies the number of random runs. */
const DEEP_RUNS = 40

type SearchOptions = Omit<ExploreOptions, 'from'>

/**
 * Explores every schedule within the fault budgets, starting from the end of a scripted run or from a model's
 * initial state: `expect(exploreFrom(run, { budgets: { crashes: 1 } })).toHold()`.
 *
 * If that search completes without a violation, a deep check runs a second one with every positive budget
 * increased by one, until it completes or reaches its state limit. The second search adds no nodes or
 * requests, and is skipped if no budgets are given.
 */
export function exploreFrom(from: ScriptedRun | Model, options: SearchOptions = {}): DriverResult {
  const start = from instanceof ScriptedRun ? from : byHand(from)
  const first = search(start, options)
  const budgets = withOneMore(options.budgets ?? {})
  const isLarger = Object.keys(budgets).length > 0
  const { deep } = currentRun().request
  if (!deep || !isLarger || first.verdicts.some(({ kind }) => kind !== 'held')) return first
  const second = search(start, { ...options, budgets, maxWorlds: MAX_DEEP_STATES })
  const gaveUp = second.verdicts.some(({ kind }) => kind === 'gaveUp')
  const violated = second.verdicts.some((verdict) => verdict.kind === 'broken')
  if (violated || !gaveUp) return { ...second, verdicts: [...first.verdicts, ...second.verdicts] }
  // An incomplete second search doesn't count against the answer, because the first search passed.
  const unfinished = Math.min(MAX_DEEP_STATES, second.verdicts[0]!.bound.worlds ?? 0)
  return {
    ...first,
    verdicts: first.verdicts.map((verdict) => ({ ...verdict, bound: { ...verdict.bound, unfinished } })),
  }
}

/**
 * Extra budgets for an answer that reads its clock. With these budgets, time advances in ticks, and a timer
 * can't fire before it is due.
 */
export const CLOCK = { ticks: 2, tickMs: 500 }

/** Returns the memory limits under which a search of a learner's answer fits in the sandbox. */
export function searchLimits(): Pick<ExploreOptions, 'maxBytes' | 'maxCachedBytes'> {
  return currentRun().isHosted ? SEARCH_LIMITS : {}
}

/**
 * Picks in an answer's `start` multiply its states. The first options therefore get the check's whole budget, and a
 * second search of all options gets a small one, so that a correct answer doesn't run out of time.
 */
function search(start: ScriptedRun, options: SearchOptions): DriverResult {
  const { hasOpenPicks, ...withFirstPicks } = start.world
  if (!hasOpenPicks || !currentRun().isHosted) return searchFrom(start, start.world, options)
  const first = searchFrom(start, withFirstPicks, options)
  if (first.verdicts.some(({ kind }) => kind !== 'held')) return first
  return searchFrom(start, start.world, { ...options, maxWorlds: MAX_STATES_WITH_PICKS })
}

function searchFrom(start: ScriptedRun, from: World, options: SearchOptions): DriverResult {
  // Fail early, because an ever-growing number of messages would keep the search busy until it times out.
  if (followAll(start.model, start.world)?.grows) failForMessageLoop(start)
  const searchWith = (budgets: NonNullable<ExploreOptions['budgets']>) =>
    explore(start.model, { ...searchLimits(), ...options, budgets, from })
  let { verdicts } = searchWith(options.budgets ?? {})
  if (verdicts.some((verdict) => verdict.kind === 'broken' && isUntimedClockRead(verdict.why)))
    verdicts = searchWith({ ...options.budgets, ...CLOCK }).verdicts
  // A search that has filled its memory has also taken long, which is no more the answer's fault.
  if (currentRun().isAssigned && verdicts.some((one) => one.kind === 'gaveUp' && one.reason === 'memory'))
    startWorkClock()
  return { model: start.model, verdicts: verdicts.map((verdict) => withStart(start, verdict)) }
}

/** Prepends the steps of the scripted run to the verdict's counterexample, if it has one. */
function withStart(start: ScriptedRun, verdict: Verdict<Choice>): Verdict<Choice> {
  return verdict.kind === 'broken' ? { ...verdict, trace: [...start.trace, ...verdict.trace] } : verdict
}

function withOneMore(
  budgets: NonNullable<ExploreOptions['budgets']>,
): NonNullable<ExploreOptions['budgets']> {
  return Object.fromEntries(
    Object.entries(budgets).map(([name, max]) => [name, typeof max === 'number' && max > 0 ? max + 1 : max]),
  )
}

export interface SimulateRunsOptions {
  /** The number of runs. Default: 100. */
  readonly runs: number
  /** Returns the faults, requests and duration of run `n`. The seed is supplied automatically. */
  run(n: number): Omit<SimulateOptions, 'seed'>
  /**
   * Returns the scripted run that simulation `n` starts from. The scripted steps become part of the trace. By
   * default, each simulation starts from the model's initial state.
   */
  from?(n: number): ScriptedRun
  /** The names of the injected faults, such as `loss` and `crashes`, as shown in the reported bound. */
  readonly faults: readonly string[]
  /**
   * How the faults of each run are placed. Default: `swarm`. With `rounds`, allow about ten `partitions` and
   * `pauses`, because each round spends some. See `SimulateOptions.strategy` for its effect on the requests.
   */
  readonly strategy?: FuzzStrategy
  /**
   * An output that at least one run must emit, such as `{ type: 'decide', decision: 'commit' }`. This
   * prevents an answer that does nothing from passing.
   */
  readonly sometimes?: Pattern
  /** Searches for a shorter counterexample. Called only if a random run violated a property. */
  shorter?(): DriverResult
}

/**
 * The number of additional runs to perform after the first violation, in the hope of finding a shorter
 * counterexample.
 */
const EXTRA_RUNS = 12

export function seedOfRun(checkSeed: number, n: number): number {
  return checkSeed * 100_003 + n
}

/**
 * Runs a series of seeded simulations. If any of them violate a property, reports the shortest counterexample
 * found, which is shrunk if it comes from an answer to an exercise.
 */
export function simulateRuns(
  modelOf: (n: number) => Model,
  { runs, run, from, faults, strategy, sometimes, shorter }: SimulateRunsOptions,
  onRun?: (simulation: Simulation) => void,
): DriverResult {
  const checkRun = currentRun()
  const { deep, seed } = checkRun.request
  if (checkRun.isReplay) for (let n = 0; n < runs * RETEST_FACTOR; n++) checkRun.matchStoryModel(modelOf(n))
  const worst = new Map<string, RandomFailure>()
  let wasEmitted = false
  let planned = runs * (deep ? DEEP_RUNS : checkRun.repeats)
  let made = 0
  let [allowed, tried] = [0, 0]
  let occurrences: Occurrences | undefined
  for (let n = 0; n < planned; n++) {
    made++
    const start = from?.(n)
    const options: SimulateOptions = {
      ...(strategy && { strategy }),
      ...run(n),
      ...(start && { from: start.world }),
      seed: seedOfRun(seed, n),
    }
    const simulation = simulate(start?.model ?? modelOf(n), options)
    onRun?.(simulation)
    const { model, verdicts, moments, trace, stopped } = simulation
    occurrences ??= new Occurrences(model)
    occurrences.add(...occurrencesIn(verdicts))
    allowed |= faultsInPlan(options.faults ?? {}, simulation.first)
    tried |= faultsInTrace(simulation.first, trace)
    if (stopped !== null) {
      failForBusyTimer({ model, trace: [...(start?.trace ?? []), ...trace] }, trace)
      failForMessageLoop({ model, trace: [...(start?.trace ?? []), ...trace.slice(0, floodedAt(moments))] })
    }
    if (checkRun.isAssigned)
      checkRun.noteRandomRun({
        model,
        trace: start === undefined ? trace : [...start.trace, ...trace],
        moments: start === undefined ? moments : [...start.moments, ...moments],
      })
    if (sometimes)
      wasEmitted ||= moments.some(({ outputs }) => outputs.some((one) => matches(sometimes, one)))
    for (const found of verdicts) {
      const verdict = start === undefined ? found : withStart(start, found)
      const before = worst.get(verdict.property)?.verdict
      if (before === undefined || isWorse(verdict, before) || isUnjudged(before))
        worst.set(verdict.property, { model, verdict, options, scripted: start?.trace.length ?? 0 })
      if (verdict.kind === 'broken')
        planned = Math.min(planned, n + 1 + (isTooLong({ model, verdict }) ? 0 : EXTRA_RUNS))
    }
  }
  const budgets = strategy === 'rounds' ? [IN_ROUNDS, ...faults] : faults
  const bound: Bound = { driver: 'simulate', runs: made, budgets }
  const all = [...worst.values()]
  const broken = all.filter(({ verdict }) => verdict.kind === 'broken')
  if (sometimes && !wasEmitted && broken.length === 0) failWithoutOutput(checkRun, made, sometimes)
  const first = broken.sort((a, b) => stepsOf(a.verdict) - stepsOf(b.verdict))[0] ?? all[0]
  if (first === undefined) throw new RangeError('simulateRuns needs at least one run and one property')
  // An answer that has run out of fuel can't run again.
  const mayShrink = checkRun.isAssigned && checkRun.fuelStop === null && !isTooLong(first)
  const found = mayShrink ? { ...first, verdict: shrinkRandomRun(first) } : first
  const savedTrace = shortest(found, broken.length > 0 ? shorter?.() : undefined)
  const verdicts = broken.length > 0 ? [savedTrace.verdict] : all.map(({ verdict }) => verdict)
  const ofPass = { ...untriedField(savedTrace.model, allowed, tried), ...occurrences?.field }
  return {
    model: savedTrace.model,
    verdicts: verdicts.map((verdict) => ({ ...verdict, bound, ...(verdict.kind === 'held' && ofPass) })),
  }
}

/** Looking for a shorter livelock is futile, because every attempt has to last until the end of the run. */
function isTooLong({ model, verdict }: Pick<RandomFailure, 'model' | 'verdict'>): boolean {
  if (verdict.kind !== 'broken' || !lacksProgress(model, verdict)) return false
  return isLongLivelock({ model, trace: verdict.trace })
}

/**
 * Returns the number of steps it takes to flood the network. That prefix of the trace is enough to show why
 * the run didn't end.
 */
function floodedAt(steps: readonly StepRecord[]): number {
  let inFlight = 0
  const at = steps.findIndex(({ sent, envelope }) => {
    inFlight += sent.length - (envelope === null ? 0 : 1)
    return inFlight > MANY_IN_FLIGHT
  })
  return at < 0 ? steps.length : at + 1
}

const MANY_IN_FLIGHT = 100

/** Fails the check because no run emitted the required output. Idle nodes would otherwise pass vacuously. */
function failWithoutOutput(checkRun: CheckRun, runs: number, sometimes: Pattern): never {
  return checkRun.fail({
    verdict: 'failed',
    happened: `no node emitted the output ${patternText(sometimes)} in ${count(runs, 'run')}`,
    why: 'nodes that do nothing are safe, but they make no progress',
  })
}

function shortest(found: { model: Model; verdict: Verdict<Choice> }, search: DriverResult | undefined) {
  const other = search?.verdicts
    .filter((verdict) => verdict.kind === 'broken')
    .sort((a, b) => stepsOf(a) - stepsOf(b))[0]
  return search !== undefined && other !== undefined && stepsOf(other) < stepsOf(found.verdict)
    ? { model: search.model, verdict: other }
    : found
}

const RANK = { held: 0, gaveUp: 1, broken: 2 } as const

function isWorse(a: Verdict<Choice>, b: Verdict<Choice>): boolean {
  return (
    RANK[a.kind] > RANK[b.kind] || (a.kind === 'broken' && b.kind === 'broken' && stepsOf(a) < stepsOf(b))
  )
}

function stepsOf(verdict: Verdict<Choice>): number {
  return verdict.kind === 'broken' ? verdict.trace.length : Number.POSITIVE_INFINITY
}
