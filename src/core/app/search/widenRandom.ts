/**
 * Decides which values of `Math.random` a search must try. It begins with one arbitrary value for each draw. After a pass,
 * we replay each path through the code with other values, and see what they change:
 *
 * | what changes | what the next search tries |
 * |---|---|
 * | a branch, or data that has few values | each of them, at each draw |
 * | data that has more values | each of them in a small check, and otherwise the least and the greatest, which leaves a gap unless it is a time |
 * | a delay, or a number that has countless values | runs in which all such draws are low, and all are high |
 * | the letters of an id | nothing more, because ids don't collide |
 */
import type { AppModel, Observable } from '../model/appModel.ts'
import { findFractions, nameFraction } from '../model/fractions.ts'
import { type Edge, listHistory } from '../model/snapshots.ts'
import { LiveProcess } from '../process/liveProcess.ts'
import { blurDurations, blurTimestamps } from './blurTimes.ts'
import type { AppSearch } from './searchApp.ts'

const GREATEST = 1 - Number.EPSILON
const spread = (count: number): number[] => [
  0,
  ...Array.from({ length: count }, (_, i) => (i + 0.382) / count),
  GREATEST,
]
const [COARSE, FINE] = [spread(4), spread(128)]
const MAX_VALUES = 16
/** A check gets this many instead, if they would multiply it to no more than `AFFORDABLE_STATES`. */
const MAX_VALUES_IF_SMALL = 100
const AFFORDABLE_STATES = 50_000
/** With this many values, two draws are assumed to differ. */
const ID_VALUES = 1e6
/** A branch is found by bisection, unless it is narrower than this. */
const RESOLUTION = 2 ** -24

/** The behavior of a process in one event. */
interface Step {
  readonly branches: string
  readonly data: string
  /** The data without its TTLs, intervals and timestamps, for which the extremes stand. */
  readonly timeless: string
  readonly delays: string
  readonly draws: readonly number[]
}

/** Throws `ModelRefined` if the search must be repeated with more values. */
export function widenRandom({ model, evidence, states }: AppSearch): void {
  const edges = [...evidence.edges.keys()]
  const drawers = new Set(edges.flatMap(({ to, effects }) => (effects.randomSites.length > 0 ? to.name : [])))
  if (drawers.size === 0 || model.check.stage === 'script') return
  const paths = Map.groupBy(
    edges.filter(({ to }) => drawers.has(to.name)),
    ({ to, effects }) => `${to.slot} ${[...effects.sites]} ${effects.comparisons}`,
  )
  const scope = {
    doDelaysMatter: model.isTimed || evidence.hasRivalTimers(),
    affordableValues: Math.min(
      MAX_VALUES_IF_SMALL,
      (AFFORDABLE_STATES / states) ** (1 / Math.max(drawers.size, model.requests.length)),
    ),
  }
  const known = model.observables.size
  for (const [edge] of paths.values()) {
    const recorded = replay(model, edge!, null)
    for (const site of new Set(recorded.flatMap(({ draws }) => draws)))
      for (const observable of examine(model, edge!, recorded, site, scope)) model.observables.add(observable)
  }
  if (model.observables.size > known) model.refine()
}

/** Looks only at the edge's own step, because each earlier one belongs to a path of its own. */
function examine(
  model: AppModel,
  edge: Edge,
  recorded: readonly Step[],
  site: number,
  { doDelaysMatter, affordableValues }: { doDelaysMatter: boolean; affordableValues: number },
): Observable[] {
  const last = recorded.at(-1)!
  const tryWith = (value: number): Step =>
    replay(model, edge, { site, value }, recorded)[recorded.length - 1] ?? last
  const countDraws = (step: Step): number => step.draws.filter((one) => one === site).length
  const isAffected = countDraws(last) > 0 || COARSE.some((value) => !isAlike(tryWith(value), last))
  const samples = (isAffected ? FINE : COARSE).map((value) => ({ value, step: tryWith(value) }))
  const pick = (identify: (step: Step) => string): number[] =>
    Array.from(Map.groupBy(samples, ({ step }) => identify(step)).values(), ([first]) => first!.value)
  const name = (...values: Parameters<typeof nameFraction>[1][]): Observable[] =>
    values.map((value) => nameFraction(site, value))

  const outcomes = pick(({ branches, data }) => branches + data)
  const draws = Math.max(...recorded.map(countDraws))
  if (outcomes.length > 2 && outcomes.length ** draws >= ID_VALUES) return []
  const branches = findBranches(samples, tryWith)
  if (branches.length > MAX_VALUES) return name('skipped', ...branches)
  if (outcomes.length > 1 && outcomes.length <= MAX_VALUES) return name(...outcomes, ...branches)
  const isCountless = outcomes.length > 1 && !isAlike(tryWith(0.382), tryWith(0.382 + 2 / ID_VALUES))
  if (isCountless && pick(({ data }) => data.replace(/[\d.e-]/g, '')).length > 2) return []
  // An exercise limits its states, so an answer's jitter must not multiply them.
  if (model.check.stage !== undefined) return name(...branches)
  const isSkipped = !isCountless && pick(({ timeless }) => timeless).length > MAX_VALUES
  // An earlier search, which was smaller, may already have added them all.
  const maxValues = Math.max(affordableValues, findFractions(model, site).values.length)
  if (isSkipped && outcomes.length <= maxValues) return name(...outcomes, ...branches)
  if (isSkipped) return name('skipped', ...branches, 0, GREATEST)
  if (outcomes.length > 1)
    return name('sample', ...branches, ...(isCountless ? ['biased' as const] : [0, GREATEST]))
  return doDelaysMatter && pick(({ delays }) => delays).length > 1 ? name('sample', 'biased') : []
}

/** Returns a value for each way through the code, or nothing if there is only one. It stops beyond `MAX_VALUES`. */
function findBranches(
  samples: readonly { readonly value: number; readonly step: Step }[],
  tryWith: (value: number) => Step,
): number[] {
  const found = new Map([[samples[0]!.step.branches, 0]])
  const divide = (low: number, atLow: string, high: number, atHigh: string): void => {
    if (atLow === atHigh || found.size > MAX_VALUES) return
    if (!found.has(atHigh)) found.set(atHigh, high)
    if (high - low < RESOLUTION) return
    const middle = (low + high) / 2
    const { branches } = tryWith(middle)
    divide(low, atLow, middle, branches)
    divide(middle, branches, high, atHigh)
  }
  for (const [i, { value, step }] of samples.slice(1).entries())
    divide(samples[i]!.value, samples[i]!.step.branches, value, step.branches)
  return found.size > 1 ? [...found.values()] : []
}

/** Replays the history of an edge. It stops where it departs from `recorded`, because the later replies no longer fit. */
function replay(
  model: AppModel,
  { origin, to }: Edge,
  forced: LiveProcess['loop']['forcedFraction'],
  recorded: readonly Step[] = [],
): Step[] {
  const live = new LiveProcess(model.app.program, to.name, model.check.name, to.isShared)
  live.loop.forcedFraction = forced
  const steps: Step[] = []
  for (const { event, inputs } of [...listHistory(origin.from), origin]) {
    const left = [...inputs]
    const { sites, comparisons, finished, fields, randomSites } = live.handle(event, () => left.shift() ?? 0)
    const operations = live.loop.pending.map(({ operation }) => operation)
    const step = {
      branches: `${[...sites]} ${comparisons}`,
      data: JSON.stringify([operations.map((one) => ({ ...one, ms: 0 })), finished, fields]),
      timeless: blurTimestamps(
        JSON.stringify([
          operations.map((one) => one.kind === 'call' && blurDurations(one.command)),
          finished,
          fields,
        ]),
      ),
      delays: operations.map((one) => 'ms' in one && one.ms).join(),
      draws: randomSites,
    }
    const expected = recorded[steps.push(step) - 1]
    if (expected !== undefined && !isAlike(step, expected)) break
  }
  return steps
}

function isAlike(one: Step, other: Step): boolean {
  return one.branches === other.branches && one.data === other.data
}
