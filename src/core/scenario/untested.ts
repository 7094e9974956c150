/** Words the warnings about what a run or a search didn't test: messages without a handler, and time that never passed. */

import { canonicalText } from '../base/canonical.ts'
import { data, joined, sentence } from '../base/text/localizableText.ts'
import { isBuiltInHandler } from '../node/trustedHandlers.ts'
import type { Space } from '../run/explore/space.ts'
import { markDoubts, type Note } from '../run/passNotes.ts'
import { type Route, routeOf, unhandledRoutes } from '../run/unhandledMessages.ts'
import type { Picked } from '../world/allOutcomes.ts'
import { type Budgets, budgetsOf } from '../world/budgets.ts'
import type { StepRecord } from '../world/draft.ts'
import { describeArmed } from '../world/faults/describeArmed.ts'
import type { Model } from '../world/model.ts'
import { assumesAccurateTimeouts } from '../world/timing.ts'
import type { World } from '../world/world.ts'
import { ScenarioProblem } from './problem.ts'
import { nearest } from './words.ts'

interface Steps {
  readonly model: Model
  readonly worlds: readonly World[]
  readonly moments: readonly StepRecord[]
}

/** Returns the field `untested` of a result, without repetitions, or no field if there are no notes. */
export function untestedField(notes: readonly Note[]): {
  readonly untested?: readonly Note[]
} {
  const untested = [...new Map(notes.map((note) => [note.text, note])).values()]
  return untested.length === 0 ? {} : { untested }
}

/** Built-in nodes ignore some of each other's messages on purpose, so those get no note. */
export function unhandledNotes(model: Model, routes: readonly Route[]): Note[] {
  const isOwn = (name: string): boolean =>
    Object.hasOwn(model.nodes, name) && !isBuiltInHandler(model.nodes[name]!.start)
  const mistakes = unhandledRoutes(model, routes).filter(({ from, to }) => isOwn(from) || isOwn(to))
  return mistakes.flatMap(({ from, to, type }) => {
    const meant = nearest(type, Object.keys(model.nodes[to]!.on))
    const note = sentence`${data(from)} sends "${data(type)}" to ${data(to)}, which has no handler for it`
    return markDoubts(
      'dead-code',
      meant === null ? note : joined([note, sentence`did you mean "${data(meant)}"?`], '; '),
    )
  })
}

/** Covers the steps from the index `first` on, or the whole run with its first boot if that is null. */
export function notesOfSteps({ model, worlds, moments }: Steps, first: number | null): Note[] {
  const booted = first === null ? worlds[0]!.wire : []
  const sent = moments.slice(first ?? 0).flatMap((step) => step.sent)
  return unhandledNotes(model, [...booted, ...sent].map(routeOf))
}

/** Says if the ticks of a search that passed end before a timer is due, or are too short for most leases. */
export function notesOfTime(model: Model, { nodes }: Space, given: Partial<Budgets> = {}): Note[] {
  const { ticks, tickMs, timeouts } = budgetsOf(model, given)
  if (ticks === 0) return []
  const spanMs = ticks * tickMs
  const notes = (timeouts > 0 ? nodes.timersNeverDue() : []).map(
    ([timer, ms]) =>
      sentence`the timer "${data(timer)}" never fired, because it takes ${ms} ms and the search covered only ${spanMs} ms; try ticks=${ticks} tick=${ms}ms`,
  )
  const isDefaultTick = given.tickMs === undefined && model.protocol.tickMs === undefined
  if (notes.length > 0 || !nodes.readClock) return markDoubts('idle-option', ...notes)
  const isTooShort = isDefaultTick || (model.protocol.strict && !nodes.resultsOverTime().some(dependsOnTime))
  if (!isTooShort) return []
  return markDoubts(
    'idle-option',
    sentence`a handler reads the clock, but the search covered only ${spanMs} ms; set tick= so that the ticks together outlast your longest lease or timeout`,
  )
}

/**
 * Returns whether the time decided what a step did, given its results at several times. A timestamp differs at every
 * time and changes only numbers. An expiry changes something else, or leaves the results at some of the times equal.
 */
function dependsOnTime(overTime: readonly (readonly Picked[])[]): boolean {
  const texts = new Set(overTime.map((all) => canonicalText(all)))
  const outlines = new Set([...texts].map((text) => text.replace(/-?[\d.]+/g, '0')))
  return outlines.size > 1 || (texts.size > 1 && texts.size < overTime.length)
}

/** With accurate timeouts, a search delivers every message before time passes, so it would pass in spite of the delay. */
export function refuseSlowSearch(model: Model, { slow }: World, effect: string): void {
  if (effect === 'searches' && slow !== undefined && assumesAccurateTimeouts(model))
    throw new ScenarioProblem(
      0,
      sentence`a search that assumes accurate timeouts would leave out the slow links. Use run and check, or heal them`,
    )
}

/** A search can't wait for an armed fault's moment, so it is refused. A check gets a warning, since the fault is yet to come. */
export function checkArmedFaults({ armed = [] }: World, effect: string): Note[] {
  if (armed.length === 0 || effect === 'changes' || effect === 'observes') return []
  const plans = joined(armed.map(describeArmed), '; ')
  if (effect === 'searches' || effect === 'simulates')
    throw new ScenarioProblem(
      0,
      sentence`this would leave out an armed fault: ${plans}. First run into it, or undo it`,
    )
  return markDoubts('idle-option', sentence`an armed fault hasn't happened yet: ${plans}`)
}
