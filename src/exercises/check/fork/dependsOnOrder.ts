/** Decides whether a check may have failed only because the engine sorted the answer's state. */
import { canonicalText } from '../../../core/base/canonical.ts'
import { attempt } from '../../../core/base/errors.ts'
import { replay } from '../../../core/run/replay.ts'
import { begin } from '../../../core/world/apply.ts'
import type { CheckRun } from '../../../library/kit/checkRun.ts'
import type { CheckFailure } from '../../../library/kit/failure/checkFailure.ts'

type Trace = NonNullable<CheckFailure['story']>

/** Replays the failed run in both orders. Returns false only if a second pass couldn't change the result. */
export function dependsOnOrder(run: CheckRun): boolean {
  const { module, failure } = run
  if (module === null || module.keepsOrder || run.fuelStop !== null || failure?.isInPlace) return false
  const failed = failure?.story ?? run.onlyRun
  if (failed !== null && failure?.longTrace)
    return differsBetweenOrders(run, { ...failed, trace: failure.longTrace })
  if (failed === null || isAboutFuture(failed, failure?.property)) return true
  return differsBetweenOrders(run, failed)
}

export function differsBetweenOrders(run: CheckRun, failed: Trace): boolean {
  const { module } = run
  if (module === null) return false
  const original = module.keepsOrder
  const effectsIn = (keepsOrder: boolean): string => {
    module.keepsOrder = keepsOrder
    return effectsOf(failed)
  }
  const differs = attempt(() => effectsIn(true) !== effectsIn(false), true)
  module.keepsOrder = original
  run.refuel()
  run.takeLog()
  return differs
}

/** Such a property is violated by the steps that could follow the trace, which a replay doesn't take. */
function isAboutFuture({ model }: Trace, property: string | undefined): boolean {
  const judge = model.properties.find(({ name }) => name === property)?.judge
  return judge !== undefined && !('broken' in judge)
}

/** Returns everything that the nodes do in a trace, apart from changing their state. */
function effectsOf({ model, trace }: Trace): string {
  const { worlds, moments } = replay(model, begin(model).world, trace)
  const timers = worlds.map(({ nodes }) => Object.values(nodes).map((slot) => slot.timers))
  const steps = moments.map(({ sent, outputs, wrote, arities, threw }) => [
    sent,
    outputs,
    wrote,
    arities,
    threw?.message,
  ])
  return canonicalText([timers, steps])
}
