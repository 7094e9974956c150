/** Puts the protocol itself through the random runs that a generated check would make. */
import { catchError } from '../../core/base/errors.ts'
import { englishList } from '../../core/base/text/text.ts'
import { NO_THROW } from '../../core/run/judgeRun.ts'
import type { FaultPlan } from '../../core/run/simulate/faultPlan.ts'
import { simulate } from '../../core/run/simulate/simulate.ts'
import type { Simulation } from '../../core/run/simulate/simulator.ts'
import type { Protocol } from '../../core/world/model.ts'
import type { AnyProperty } from '../../core/world/property.ts'
import { makeModel } from '../../core/world/protocol.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import { type Load, type RunSeries, seriesRun } from '../../library/kit/underFaults.ts'
import { type Call, playCalls } from './guidance.ts'
import { ASYNCHRONY, type InjectedFault } from './promisedFaults.ts'

export const RUNS = 30

/** A `RunSeries` whose script is data. */
export type Series = Omit<RunSeries, 'script'> & { readonly calls?: readonly Call[] }

export function seriesOf(loads: readonly Load[], faults: readonly InjectedFault[] = []): Series {
  // A crash or a partition has to hit the first requests, but late messages should last through a long workload.
  const onlyDelays =
    faults.includes(ASYNCHRONY) && faults.every(({ kind }) => kind === 'delay' || kind === 'byzantine')
  const plan: FaultPlan = Object.assign(
    { untilMs: onlyDelays ? 2500 : 900 },
    ...faults.map((one) => one.plan),
  )
  const names = faults.length === 0 ? ['random delays'] : faults.map(({ name }) => name)
  return { runs: RUNS, loads, faults: plan, names }
}

/** Makes run `n`, with the seed that the checks use by default. Throws `CheckFailed` if its script fails. */
export function runOf(
  protocol: Protocol,
  properties: readonly AnyProperty[],
  series: Series,
  n: number,
): Simulation {
  const { calls } = series
  const scripted: RunSeries = { ...series, ...(calls && { script: (run) => playCalls(run.model, calls) }) }
  const { model, options } = seriesRun(makeModel(protocol, { properties }), scripted, n, 1)
  return simulate(model, { ...options, ...(calls && { from: playCalls(model, calls).world }) })
}

export interface Trial {
  /** The properties that hold in every run. */
  readonly held: readonly AnyProperty[]
  /** What went wrong, for each of the others. */
  readonly failures: ReadonlyMap<string, string>
  readonly threw: boolean
}

export function trySeries(protocol: Protocol, properties: readonly AnyProperty[], series: Series): Trial {
  const failures = new Map<string, string>()
  let held = properties
  let threw = false
  for (let n = 0; n < series.runs && held.length > 0; n++) {
    const run = catchError(CheckFailed, () => runOf(protocol, held, series, n))
    threw = !(run instanceof CheckFailed) && run.verdicts.some(({ property }) => property === NO_THROW)
    for (const { name } of held) {
      const failure = run instanceof CheckFailed ? run.failure.happened : failureIn(run, name)
      if (failure !== null) failures.set(name, failure)
    }
    held = held.filter(({ name }) => !failures.has(name))
  }
  return { held, failures, threw }
}

function failureIn({ verdicts, stopped, last }: Simulation, name: string): string | null {
  const verdict = verdicts.find(({ property }) => property === NO_THROW || property === name)
  if (verdict?.kind === 'held' && stopped === null) return null
  const what = verdict?.kind === 'broken' ? verdict.why : 'a run ends without a verdict'
  return last.traitors.length === 0 ? what : `with ${englishList(last.traitors)} Byzantine, ${what}`
}
