/** Finds the faults under which a protocol satisfies each property in random runs. */
import { canonicalText } from '../../core/base/canonical.ts'
import { ignoreError } from '../../core/base/errors.ts'
import { englishList } from '../../core/base/text/text.ts'
import type { Protocol } from '../../core/world/model.ts'
import type { AnyProperty } from '../../core/world/property.ts'
import { makeModel } from '../../core/world/protocol.ts'
import { assumesAccurateTimeouts } from '../../core/world/timing.ts'
import type { Tolerance } from '../../core/world/tolerance.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import { everyRequestAnswered } from '../../library/kit/script/progress.ts'
import { type Load, RUN_LIMITS } from '../../library/kit/underFaults.ts'
import type { Guidance } from './guidance.ts'
import { ASYNCHRONY, faultsOf, type InjectedFault, promiseOf, promisesOf } from './promisedFaults.ts'
import { RUNS, runOf, type Series, seriesOf, type Trial, trySeries } from './trySeries.ts'

export type RandomRuns = Series & { readonly properties: readonly string[] }

interface Probed {
  readonly found: readonly RandomRuns[]
  /** A sentence for each promise that the protocol itself doesn't keep. */
  readonly weakened: readonly string[]
}

/** The most work in a series, in steps of nodes with small states. It takes about five seconds. */
const MAX_WORK = 100_000
/** The size of a node's state, in characters, at which a step takes twice as long. */
const LARGE_STATE = 1500
/** The most runs in a series that replaces a search. */
const THOROUGH_RUNS = 600
const SAMPLED_RUNS = 10

/** Returns the runs for every promised fault. They are thorough if a search gave up, or if nodes may lie. */
export function randomRunsOf(
  protocol: Protocol,
  properties: readonly AnyProperty[],
  loads: readonly Load[],
  searchGaveUp: boolean,
): Probed {
  const byzantine = promiseOf(protocol, 'byzantine')
  const benign = promisesOf(protocol).flatMap((promise, i) => {
    const faults = promise.faults.filter((kind) => kind !== 'byzantine')
    return i === 0 || faults.some((kind) => promiseOf(protocol, kind) === promise)
      ? { ...promise, faults }
      : []
  })
  // Byzantine runs have the other faults too, so one promise is enough to test thoroughly.
  const thorough = byzantine ?? (searchGaveUp ? benign[0] : undefined)
  const shared = loads.filter((load) => !isOneClient(load))
  const all = [...benign, ...(byzantine ? [byzantine] : [])].map((promise) =>
    runsFor(protocol, promise, properties, promise === thorough ? shared : loads, promise === thorough),
  )
  // Overlapping requests allow many results, so a stale one mostly shows when a single client takes turns.
  const alone = loads.filter(isOneClient)
  if (thorough !== undefined && alone.length > 0)
    all.push(runsFor(protocol, thorough, properties, alone, true))
  return {
    found: all.flatMap(({ found }) => found),
    weakened: [...new Set(all.flatMap(({ weakened }) => weakened))],
  }
}

export function isOneClient({ clients = {} }: Load): boolean {
  return Object.keys(clients).length === 1
}

/** Groups the properties by the harshest of a promise's faults that they survive. */
function runsFor(
  protocol: Protocol,
  promise: Tolerance,
  properties: readonly AnyProperty[],
  loads: readonly Load[],
  isThorough: boolean,
): Probed {
  const { mayLie, delayMs } = promise.limits ?? {}
  const promised = faultsOf(promise)
  const isAsynchronous = isThorough && delayMs === undefined && !assumesAccurateTimeouts(makeModel(protocol))
  // Late messages make requests at fixed times overlap, which the protocol may not allow.
  const lateLoads = (isAsynchronous ? loads : []).filter(
    (load) => trySeries(protocol, properties, seriesOf([load], [ASYNCHRONY])).failures.size === 0,
  )
  const late =
    lateLoads.length === 0 ? [] : [[...promised.filter(({ kind }) => kind !== 'delay'), ASYNCHRONY]]
  const ladder = [
    ...late,
    promised,
    promised.filter(({ kind }) => kind !== 'crash'),
    promised.filter(({ kind }) => kind === 'byzantine'),
  ]
  let open = properties.filter(({ name }) => !promise.except?.[name])
  const found: RandomRuns[] = []
  const broken = new Map<string, { readonly faults: readonly InjectedFault[]; readonly why: string }>()
  for (const faults of ladder) {
    // A request to a node that is down is lost, whatever the answer does.
    const tried = open.filter(
      (one) => one !== everyRequestAnswered || !faults.some(({ plan }) => plan.crashes),
    )
    if (tried.length === 0) continue
    const isLate = faults.includes(ASYNCHRONY)
    const sample = { ...seriesOf(isLate ? lateLoads : loads, faults), ...(mayLie && { mayLie }) }
    const { runs, held, failures } = confirmed(
      protocol,
      tried,
      sample,
      isThorough && found.length === 0 ? THOROUGH_RUNS : RUNS,
    )
    if (!isLate) for (const [name, why] of failures) broken.set(name, { faults, why })
    if (held.length > 0) found.push({ ...sample, runs, properties: held.map(({ name }) => name) })
    open = open.filter((one) => !held.includes(one))
  }
  const reasons = Map.groupBy(broken.keys(), (name) => {
    const { faults, why } = broken.get(name)!
    return `${englishList(seriesOf([], faults).names!)}, under which the protocol itself fails (${why})`
  })
  const remedy = promise.faults.includes('byzantine') ? 'its "lies" or "limits.mayLie"' : 'or its "tolerates"'
  const weakened = [...reasons].map(
    ([reason, names]) =>
      `no random run tests ${englishList(names)} with ${reason}. Correct the protocol, ${remedy}`,
  )
  return { found, weakened }
}

/** Chooses the number of runs. Grading also uses secret seeds, so the protocol has to pass more than that. */
function confirmed(
  protocol: Protocol,
  properties: readonly AnyProperty[],
  series: Series,
  mostRuns: number,
): Trial & { readonly runs: number } {
  let work = 0
  for (let n = 0; n < SAMPLED_RUNS; n++) {
    const run = ignoreError(CheckFailed, () => runOf(protocol, [], series, n))
    if (run === null) continue
    const states = Object.values(run.last.nodes).map(({ state }) => state)
    work += run.trace.length * (1 + canonicalText(states).length / states.length / LARGE_STATE)
  }
  const affordable = Math.min(THOROUGH_RUNS, SAMPLED_RUNS * Math.ceil(MAX_WORK / work))
  const runs = Math.min(mostRuns, affordable)
  return {
    ...trySeries(protocol, properties, { ...series, runs: Math.min(5 * runs, 1.5 * affordable) }),
    runs,
  }
}

/** Returns the runs that continue the author's script. They judge progress however many timers an answer uses. */
export function scriptedRuns(
  protocol: Protocol,
  properties: readonly AnyProperty[],
  { calls, clients, budgets, steps }: Guidance,
): readonly RandomRuns[] {
  const calm: Series = { runs: RUNS, calls, loads: [{ clients }], names: ['random delays'] }
  const traitors = steps.includes('traitor') ? [] : budgets.traitors
  const mayLie = promiseOf(protocol, 'byzantine')?.limits?.mayLie
  // The faults outlast the run, because their repair would restart a node that the script has crashed.
  const faults = traitors && { untilMs: RUN_LIMITS.untilMs + 1, traitors, attack: true }
  const attacked = faults ? [{ ...calm, faults, names: ['Byzantine nodes'], ...(mayLie && { mayLie }) }] : []
  const own = properties.filter((one) => one !== everyRequestAnswered)
  return [calm, ...attacked].flatMap((series) => {
    const { held, runs } = confirmed(protocol, own, series, series === calm ? RUNS : 4 * RUNS)
    return held.length === 0 ? [] : { ...series, runs, properties: held.map(({ name }) => name) }
  })
}
