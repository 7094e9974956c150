/** Checks a property along a recorded run, using the same rules as `simulate`. */

import { apply, begin } from '../world/apply.ts'
import type { Choice } from '../world/choice.ts'
import type { StepRecord } from '../world/draft.ts'
import { hasFaultyLink } from '../world/faults/links.ts'
import type { Model } from '../world/model.ts'
import type { AnyProperty } from '../world/property.ts'
import type { World } from '../world/world.ts'
import { applyNextDue, dueInOrder } from './due.ts'

/** The name of the property that no handler throws. Every model has this property implicitly. */
export const NO_THROW = 'NoThrow'

/** Returns the error message if a node throws during its first boot, and null otherwise. */
export function firstBootError(model: Model): string | null {
  return begin(model).moments.find(({ threw }) => threw !== null)?.threw?.message ?? null
}

/** The fault-free period after which an open obligation counts as violated. */
export const CALM_MS = 5000

/** The maximum number of steps in a fault-free ending. */
const MAX_ENDING_STEPS = 10_000

/** Checks one property in each state of a run. */
export interface Judge {
  /**
   * Returns the reason that this state violates the property, or null. `step` is the step that led to the
   * state, or null for the initial state.
   */
  here(state: World, step: StepRecord | null): string | null
  /**
   * Returns the reason that the run violates the property if it ends in this state, or null. An `afterRepair`
   * or `eventually` property is violated if everything has been repaired and an obligation is still open
   * after `calmMs` without faults.
   */
  atEnd(state: World, disturbedUs: number): string | null
  /** Whether only `atEnd` can detect a violation, so that the run needs a fault-free ending. */
  readonly needsEnding: boolean
}

/**
 * Returns a checker for one property. If `thrown` is given, `NoThrow` counts only errors with that message,
 * since a different error is a different bug. Throws `RangeError` if the model has no such property.
 * `nonBlocking` and `sometimes` properties are never reported as violated, because a single run cannot show
 * that a state is unreachable.
 */
export function judgeOf(
  model: Model,
  name: string,
  options: { readonly calmMs?: number; readonly thrown?: string } = {},
): Judge {
  const { calmMs = CALM_MS, thrown } = options
  if (name === NO_THROW)
    return {
      here: (_state, step) => {
        const message = step?.threw?.message ?? null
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
    here: (state) => violationIn(model, property, index, state),
    atEnd(state, disturbedUs) {
      const { judge } = property
      if ((judge.kind !== 'afterRepair' && judge.kind !== 'eventually') || needsRepair(state)) return null
      if (applyNextDue(model, state, disturbedUs + calmMs * 1000) !== null) return null
      const fold = state.folds[index]!
      if (judge.kind === 'eventually') return judge.met(fold, model.cluster) ? null : judge.why
      return judge.open(fold, model.cluster)[0]?.why ?? null
    },
    needsEnding: property.judge.kind === 'afterRepair' || property.judge.kind === 'eventually',
  }
}

function violationIn(model: Model, property: AnyProperty, index: number, state: World): string | null {
  switch (property.judge.kind) {
    case 'always':
      return property.judge.broken(state.folds[index]!, model.cluster)
    case 'atRest':
      if (dueInOrder(state).length > 0) return null
      return property.judge.broken(state.folds[index]!, model.cluster)
    case 'nonBlocking':
    case 'afterRepair':
    case 'eventually':
    case 'sometimes':
      return null
  }
}

/**
 * Returns a fault-free ending for a run: a repair if one is needed, followed by every event that is due
 * within `calmMs` of the last disturbance. Returns null if that takes too many steps.
 */
export function faultFreeEnding(
  model: Model,
  state: World,
  disturbedUs: number,
  calmMs: number = CALM_MS,
): { readonly choices: readonly Choice[]; readonly worlds: readonly World[] } | null {
  const choices: Choice[] = []
  const states: World[] = []
  let [now, sinceUs] = [state, disturbedUs]
  const repaired = needsRepair(state) ? apply(model, state, { kind: 'repair' }) : null
  if (repaired?.kind === 'applied') {
    choices.push(repaired.moment.choice)
    states.push(repaired.world)
    now = repaired.world
    sinceUs = now.timeUs
  }
  for (let step = 0; step < MAX_ENDING_STEPS; step++) {
    const next = applyNextDue(model, now, sinceUs + calmMs * 1000)
    if (next === null) return { choices, worlds: states }
    choices.push(next.moment.choice)
    states.push(next.world)
    now = next.world
  }
  return null
}

/**
 * The maximum time by which an event may be overdue in a run that is checked at its end. Some slack is needed
 * because a trace derived from a run may have different delays. Pauses have the same limit.
 */
const MAX_LATE_MS = 500

/**
 * Returns whether advancing to `timeUs` would skip an event that is long overdue. Time would then pass
 * without the nodes having had a chance to act.
 */
export function skipsOverdueEvent(model: Model, state: World, timeUs: number): boolean {
  if (timeUs === state.timeUs) return false
  return applyNextDue(model, state, timeUs - MAX_LATE_MS * 1000) !== null
}

export function needsRepair(state: World): boolean {
  return hasFaultyLink(state) || Object.values(state.nodes).some((slot) => !slot.up || slot.paused)
}
