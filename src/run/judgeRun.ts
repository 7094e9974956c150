/** judge: how a recorded run breaks a property, by the same rules as simulate. */

import { apply, begin } from '../world/apply.ts'
import type { Choice } from '../world/choice.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import type { AnyProperty } from '../world/property.ts'
import type { World } from '../world/world.ts'
import { applyNextDue, dueInOrder } from './due.ts'

/** The property that every model has: no handler throws. */
export const NO_THROW = 'NoThrow'

/** The error of a node that threw at its first start, or null. */
export function threwAtFirst(model: Model): string | null {
  return begin(model).moments.find(({ threw }) => threw !== null)?.threw?.message ?? null
}

/** How long a run must be free of faults before an open obligation counts as never met. */
export const CALM_MS = 5000

/** The most steps a calm ending may have. */
const CALM_STEPS = 10_000

/** Judges one property, world by world, along a run. */
export interface Judge {
  /** Why this world breaks the property, or null. `moment` led here; null for the world the run began in. */
  here(world: World, moment: StepRecord | null): string | null
  /**
   * Why the run breaks the property if it ends here, or null. An `afterRepair` or `eventually` property is broken if
   * everything is repaired and an obligation is still open after `calmMs` without faults.
   */
  atEnd(world: World, disturbedUs: number): string | null
  /** True if only `atEnd` can tell, so that the run needs an end without faults. */
  readonly needsEnding: boolean
}

/**
 * A judge of one property. `NoThrow` counts throws with the message `thrown` only, if it is given: another
 * error is another story. Throws `RangeError` for a name the model does not have. `nonBlocking` properties
 * are never found broken: no single run can show that something is out of reach.
 */
export function judgeOf(
  model: Model,
  name: string,
  options: { readonly calmMs?: number; readonly thrown?: string } = {},
): Judge {
  const { calmMs = CALM_MS, thrown } = options
  if (name === NO_THROW)
    return {
      here: (_world, moment) => {
        const message = moment?.threw?.message ?? null
        return thrown === undefined || message === thrown ? message : null
      },
      atEnd: () => null,
      needsEnding: false,
    }
  const index = model.properties.findIndex((property) => property.name === name)
  const property = model.properties[index]
  if (property === undefined)
    throw new RangeError(
      `${model.protocol.name} has no property "${name}"; it has ${model.properties.map((p) => p.name).join(', ') || 'none'}`,
    )
  return {
    here: (world) => brokenIn(model, property, index, world),
    atEnd(world, disturbedUs) {
      const { judge } = property
      if ((judge.kind !== 'afterRepair' && judge.kind !== 'eventually') || needsRepair(world)) return null
      if (applyNextDue(model, world, disturbedUs + calmMs * 1000) !== null) return null
      const fold = world.folds[index]!
      if (judge.kind === 'eventually') return judge.met(fold, model.cluster) ? null : judge.why
      return judge.open(fold, model.cluster)[0]?.why ?? null
    },
    needsEnding: property.judge.kind === 'afterRepair' || property.judge.kind === 'eventually',
  }
}

function brokenIn(model: Model, property: AnyProperty, index: number, world: World): string | null {
  switch (property.judge.kind) {
    case 'always':
      return property.judge.broken(world.folds[index]!, model.cluster)
    case 'atRest':
      if (dueInOrder(world).length > 0) return null
      return property.judge.broken(world.folds[index]!, model.cluster)
    case 'nonBlocking':
    case 'afterRepair':
    case 'eventually':
    case 'sometimes':
      return null
  }
}

/**
 * The choices that end a run calmly: a repair if something is broken, and then everything that is due within `calmMs` of
 * the last disturbance. Null if that never ends.
 */
export function calmEnding(
  model: Model,
  world: World,
  disturbedUs: number,
  calmMs: number = CALM_MS,
): { readonly choices: readonly Choice[]; readonly worlds: readonly World[] } | null {
  const choices: Choice[] = []
  const worlds: World[] = []
  let [now, sinceUs] = [world, disturbedUs]
  const repaired = needsRepair(world) ? apply(model, world, { kind: 'repair' }) : null
  if (repaired?.kind === 'applied') {
    choices.push(repaired.moment.choice)
    worlds.push(repaired.world)
    now = repaired.world
    sinceUs = now.timeUs
  }
  for (let step = 0; step < CALM_STEPS; step++) {
    const next = applyNextDue(model, now, sinceUs + calmMs * 1000)
    if (next === null) return { choices, worlds }
    choices.push(next.moment.choice)
    worlds.push(next.world)
    now = next.world
  }
  return null
}

/** Deliveries, timers and the passing of time are no disturbance, unless a node dies meanwhile or a clock is wrong. */
export function disturbs(choice: Choice): boolean {
  if (choice.kind === 'deliver' || choice.kind === 'fire') return choice.crash !== undefined
  return choice.kind !== 'wait' || choice.rates !== undefined
}

/** The most that something may wait in a run that is judged at its end. Stories of a run have other delays, and each pause is as short. */
const MAX_LATE_MS = 500

/**
 * True if a step to this time leaves out what was due long before it. The clock would then say that the nodes had time, and
 * they had none.
 */
export function leavesNodesBehind(model: Model, world: World, timeUs: number): boolean {
  if (timeUs === world.timeUs) return false
  return applyNextDue(model, world, timeUs - MAX_LATE_MS * 1000) !== null
}

function needsRepair(world: World): boolean {
  return world.cut.length > 0 || Object.values(world.nodes).some((slot) => !slot.up || slot.paused)
}
