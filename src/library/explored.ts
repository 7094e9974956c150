/**
 * The public `explored` function, which validates its options and monitors the search for mistakes in the
 * test.
 */
import { count } from '../core/base/verdict.ts'
import type { Model } from '../core/world/model.ts'
import { type ExploreOptions, requireSearchCoverage } from './drivers.ts'
import { CLOCK, exploreFrom } from './kit/drivers.ts'
import type { DriverResult } from './kit/matchers.ts'
import { ScriptedRun } from './kit/script/scriptedRun.ts'
import { placeIn, searchOptions } from './options.ts'
import { fields } from './shapes.ts'
import { validates, Watch, watches } from './watch.ts'

/**
 * Explores every schedule within the fault budgets, starting from the end of a scripted run or from a model's initial
 * state: `assertHolds(explored(model, { budgets: { crashes: 1 }, strict: true }))`.
 *
 * In an exercise, `check --deep` adds a second search with every positive budget increased by one. A search that
 * stops at a limit has the verdict `gaveUp`, which fails `assertHolds` and `toHold`. In an exercise, however, running
 * out of states costs the learner no points.
 */
export function explored(
  from: ScriptedRun | Model,
  options: Omit<ExploreOptions, 'from'> = {},
): DriverResult {
  const model = from instanceof ScriptedRun ? from.model : from
  if (validates(options)) fields(searchOptions(model))(options, placeIn('explored', model))
  if (!watches()) return exploreFrom(from, options)
  const watch = new Watch('explored', model, options.strict)
  return watch.run(() => {
    if (from instanceof ScriptedRun) watch.coverage.noteStart(from.world, from.trace)
    watch.coverage.notePlan()
    const result = exploreFrom(from, options)
    const { verdicts } = result
    watch.noteUnjudged(verdicts)
    const limited = verdicts.find((one) => one.kind === 'gaveUp' && one.reason === 'states')
    if (limited !== undefined)
      watch.warn(
        `The search stopped at its limit, after ${count(limited.bound.worlds ?? 0, 'state')}, so it may have missed a violation. Raise maxWorlds, lower the budgets or use fewer clients.`,
      )
    if (verdicts.some(({ kind }) => kind !== 'held')) return result
    const addedClock = watch.coverage.readClockInHandler && !options.budgets?.ticks
    if (addedClock)
      watch.warn(
        `A handler reads ctx.now(), but the budgets don't say how much time passes, so the search covered only ${CLOCK.ticks} ticks of ${CLOCK.tickMs} ms. Set budgets.ticks and budgets.tickMs so that together they exceed your longest lease or timeout.`,
      )
    requireSearchCoverage(watch, verdicts, options.budgets)
    if (verdicts.length === 0)
      watch.warn(
        'No property was checked, so the search shows only that no handler throws. Add one to "properties".',
      )
    return result
  })
}
