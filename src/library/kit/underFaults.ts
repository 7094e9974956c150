/** The random runs of generated checks, which take each workload and each Byzantine node in turn. */

import { hashText, randomStream } from '../../core/base/random.ts'
import type { FaultPlan } from '../../core/run/simulate/faultPlan.ts'
import type { SimulateOptions } from '../../core/run/simulate/simulator.ts'
import { drawInputs } from '../../core/world/inputs.ts'
import { traitorSets } from '../../core/world/lies.ts'
import type { Model, TimedRequest } from '../../core/world/model.ts'
import type { AnyProperty } from '../../core/world/property.ts'
import { startWorkClock } from '../../host/sandbox/watchdog.ts'
import { currentRun } from './checkRun.ts'
import { seedOfRun, simulateRuns } from './drivers.ts'
import { withLiesNamed } from './failure/withLiesNamed.ts'
import type { DriverResult } from './matchers.ts'
import { everyRequestAnswered, judgedAtEnd } from './script/progress.ts'
import { byHand, type ScriptedRun } from './script/scriptedRun.ts'

export const RUN_LIMITS = { untilMs: 5000, maxSteps: 5000 } as const
export const DELAY_MS = [1, 20] as const
/** A deep check multiplies the number of runs, so it starts from at most this many. */
const MAX_DEEP_RUNS = 60
const BATCH_RUNS = 100

/** The requests of a run besides its inputs: at fixed times, or from clients that wait for each reply. */
export interface Load {
  readonly requests?: readonly TimedRequest[]
  readonly clients?: Model['clients']
}

/** The options of `underFaults`. */
export interface RunSeries {
  /** The number of runs. */
  readonly runs: number
  /** The workloads. The first run has the first one, the second run the second, and so on in a cycle. */
  readonly loads?: readonly Load[]
  /** The faults of every run. */
  readonly faults?: FaultPlan
  /** Descriptions of the faults, such as `['crashes', 'lost messages']`, which the verdict lists. */
  readonly names?: readonly string[]
  /**
   * If `faults.traitors` is a number, the runs take turns making each set of that many of these nodes Byzantine.
   * Default: all nodes.
   */
  readonly mayLie?: readonly string[]
  /** Scripts the steps that lead to the state in which each run starts. It has to send the protocol's `inputs` itself. */
  script?(run: ScriptedRun): ScriptedRun
}

/**
 * Makes random runs of five seconds, and judges progress at the end of each. The checks that `new exercise` generates
 * use it. Each run starts by sending the protocol's `inputs`, if it has any.
 */
export function underFaults(model: Model, series: RunSeries): DriverResult {
  const { script, runs, names = [] } = series
  const { request, isAssigned } = currentRun()
  const { seed, deep } = request
  const runOf = (n: number): SeriesRun => seriesRun(model, series, n, seed)
  const result = simulateRuns((n) => runOf(n).model, {
    runs: deep ? Math.min(runs, MAX_DEEP_RUNS) : runs,
    run(n) {
      // A right answer may take many more steps than the solution, so each batch gets a check's whole time limit.
      if (isAssigned && n % BATCH_RUNS === 0) startWorkClock()
      return runOf(n).options
    },
    faults: names,
    ...(script && { from: (n: number) => script(byHand(runOf(n).model)) }),
  })
  return withLiesNamed(result)
}

interface SeriesRun {
  readonly model: Model
  readonly options: SimulateOptions
}

/** Returns run `n` of a series, without playing its script. */
export function seriesRun(base: Model, series: RunSeries, n: number, checkSeed: number): SeriesRun {
  const { loads = [{}], faults, mayLie = base.cluster.names, script } = series
  const all = traitorSets(mayLie, faults?.traitors ?? 0, [])
  const sets = all.filter(({ length }) => length === all.at(-1)!.length)
  const traitors = sets[n % sets.length]!
  const { requests = [], clients = base.clients } = loads[Math.floor(n / sets.length) % loads.length]!
  const seed = seedOfRun(checkSeed, n)
  const model = judgedAtEnd({
    ...base,
    clients,
    properties: base.properties.map((one) => (one === everyRequestAnswered ? answeredExcept(traitors) : one)),
    options: { ...base.options, delayMs: DELAY_MS, seed },
    // A trace is replayed on the first model that has its params.
    params: { ...base.params, series: [...traitors, hashText(JSON.stringify(clients))] },
  })
  const inputs = script === undefined ? drawInputs(model, randomStream(seed, 'inputs')) : []
  return {
    model,
    options: {
      ...RUN_LIMITS,
      // Byzantine nodes get a millisecond in which to speak first.
      requests: [...inputs.map((one) => ({ ...one, atMs: 1 })), ...requests],
      ...(faults && { faults: { ...faults, traitors } }),
    },
  }
}

function answeredExcept(traitors: readonly string[]): AnyProperty {
  return {
    ...everyRequestAnswered,
    see: (open, seen, cluster) =>
      seen.kind === 'invoke' && traitors.includes(seen.to)
        ? open
        : everyRequestAnswered.see(open, seen, cluster),
  }
}
