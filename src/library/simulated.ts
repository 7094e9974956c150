/** The public `simulated`, which fills in defaults, validates its options and watches the runs. */
import { randomStream } from '../base/random.ts'
import { type SimulateRunsOptions, simulateRuns } from '../exercise/kit/drivers.ts'
import type { DriverResult } from '../exercise/kit/matchers.ts'
import { crashableNodeOf, type FaultPlan } from '../run/simulate/faultPlan.ts'
import { DEFAULT_UNTIL_MS, type SimulateOptions, type Simulation } from '../run/simulate/simulator.ts'
import type { Model } from '../world/model.ts'
import { faultPlan, placeIn, RUN_OPTIONS, type Strictness } from './options.ts'
import {
  amount,
  callback,
  fields,
  flag,
  inside,
  isRecord,
  listOf,
  record,
  type Shapes,
  text,
} from './shapes.ts'
import { validates, Watch, watches } from './watch.ts'

type RunPlan = Omit<SimulateOptions, 'seed'>

/** The options of `simulated`. Whatever `run(n)` returns overrides the options that all runs share. */
export interface SimulatedOptions
  extends Partial<Omit<SimulateRunsOptions, 'faults'>>,
    Pick<SimulateOptions, 'untilMs' | 'maxSteps' | 'requests'>,
    Strictness {
  /** The faults of every run. If `run` supplies the faults, this may list their names for the reported bound. */
  readonly faults?: FaultPlan | readonly string[]
}

const DEFAULT_RUNS = 100
/** Replaces a model's default delay of exactly 1 ms, with which every run would deliver in the same order. */
const VARIED_DELAY_MS = [1, 20] as const

const runOptions = fields(RUN_OPTIONS)
const faultNames = listOf(text)
const simulatedOptions = fields({
  runs: amount,
  run: callback,
  from: callback,
  faults: Object.assign<Shapes<SimulatedOptions>['faults'], object>(
    (value, place) => (Array.isArray(value) ? faultNames : faultPlan)(value, place),
    { fields: faultPlan.fields },
  ),
  sometimes: record,
  shorter: callback,
  untilMs: amount,
  maxSteps: amount,
  requests: RUN_OPTIONS.requests,
  strict: flag,
} satisfies Shapes<SimulatedOptions>)

/**
 * Runs a series of seeded simulations (100 by default) and reports the shortest counterexample among them:
 * `assertHolds(simulated(model, { faults: { untilMs: 500, crashes: 1 }, strict: true }))`. To vary the runs,
 * pass a function that returns the model of run `n`, or a function `run` that returns its faults and requests.
 */
export function simulated(
  model: Model | ((n: number) => Model),
  options: SimulatedOptions = {},
): DriverResult {
  const factory = typeof model === 'function' ? model : () => model
  const givenModel = validates(options) ? rememberingFirst(factory) : factory
  const modelOf = (n: number): Model =>
    options.run === undefined ? withVariedDelays(givenModel(n)) : givenModel(n)
  if (!validates(options)) return simulateRuns(modelOf, withDefaults(options))
  const from = typeof options?.from === 'function' ? rememberingFirst(options.from) : undefined
  const first = from?.(0).model ?? givenModel(0)
  simulatedOptions(options, placeIn('simulated', first))
  if (Array.isArray(options.faults) && options.faults.length > 0 && options.run === undefined)
    throw new TypeError(
      'simulated: a list of names in "faults" only labels the result and injects nothing. Write a plan, such as faults: { untilMs: 500, crashes: 1 }.',
    )
  const filled = { ...withDefaults(options), ...(from && { from }) }
  if (!watches()) return simulateRuns(modelOf, filled)
  return watchRuns(new Watch('simulated', first, options.strict), modelOf, filled)
}

/** Validation needs the first run's model early, and the user's function must not be called twice for it. */
function rememberingFirst<T>(make: (n: number) => T): (n: number) => T {
  let first: T | undefined
  return (n) => {
    if (n > 0) return make(n)
    first ??= make(0)
    return first
  }
}

function withDefaults(options: SimulatedOptions): SimulateRunsOptions {
  const { runs = DEFAULT_RUNS, run, faults = [], untilMs, maxSteps, requests } = options
  const isPlan = (value: typeof faults): value is FaultPlan => isRecord(value)
  // Published checks may carry stray fields with these names, which have never had an effect.
  const shared: RunPlan =
    run !== undefined && !validates(options)
      ? {}
      : {
          ...(untilMs !== undefined && { untilMs }),
          ...(maxSteps !== undefined && { maxSteps }),
          ...(requests !== undefined && { requests }),
          ...(isPlan(faults) && { faults }),
        }
  return {
    ...options,
    runs,
    run: (n) => ({ ...shared, ...run?.(n) }),
    faults: isPlan(faults)
      ? Object.entries(FAULT_NAMES).flatMap(([field, name]) => (Reflect.get(faults, field) ? [name] : []))
      : faults,
  }
}

const FAULT_NAMES: { readonly [Field in keyof FaultPlan]?: string } = {
  loss: 'loss',
  duplicate: 'duplication',
  crashes: 'crashes',
  crashAfter: 'crashes after given steps',
  crashInside: 'crashes inside handlers',
  partitions: 'partitions',
  pauses: 'pauses',
  driftPpm: 'clock drift',
  lies: 'lies',
}

function withVariedDelays(model: Model): Model {
  const [min, max] = model.options.delayMs
  if (min !== 1 || max !== 1 || model.protocol.rounds !== undefined) return model
  return { ...model, options: { ...model.options, delayMs: VARIED_DELAY_MS } }
}

function watchRuns(watch: Watch, modelOf: (n: number) => Model, options: SimulateRunsOptions): DriverResult {
  const { coverage } = watch
  const { from } = options
  let previous: Simulation | null = null
  const watchedModel = (n: number): Model => {
    const model = modelOf(n)
    watch.use(model)
    return model
  }
  const watched: SimulateRunsOptions = {
    ...options,
    ...(from && {
      from(n) {
        const start = from(n)
        watch.use(start.model)
        coverage.noteStart(start.world, start.trace)
        return start
      },
    }),
    run(n) {
      const plan = options.run(n)
      runOptions(plan, inside(placeIn('simulated', coverage.model), `run(${n})`))
      if (plan.from !== undefined) coverage.noteStart(plan.from)
      coverage.notePlan(plan.requests, plan.untilMs ?? DEFAULT_UNTIL_MS)
      return n % 2 === 1 && previous !== null ? withAimedCrashes(plan, previous, n) : plan
    },
  }
  return watch.run(() => {
    const result = simulateRuns(watchedModel, watched, (simulation) => {
      previous = simulation
      coverage.noteSentIn(simulation.last)
    })
    watch.requireCoverage(result.verdicts)
    return result
  })
}

/**
 * Moves a plan's crashes to just after random handler calls, whose number is estimated from the previous run.
 * A crash at a random time almost always misses a workload that lasts only a few milliseconds.
 */
function withAimedCrashes(plan: RunPlan, { model, first, moments }: Simulation, n: number): RunPlan {
  const { faults } = plan
  if (!faults?.crashes || faults.crashAfter !== undefined) return plan
  const endUs = first.timeUs + faults.untilMs * 1000
  const calls = moments.filter(
    ({ timeUs, choice }) => timeUs < endUs && crashableNodeOf(model, faults, choice) !== null,
  ).length
  if (calls === 0) return plan
  const random = randomStream(n, 'aimed crashes')
  const crashAfter = Array.from({ length: faults.crashes }, () => random.integer(1, calls))
  return { ...plan, faults: { ...faults, crashes: 0, crashAfter } }
}
