/** Determines the next event of a fault-free run, in which everything happens at its deadline. */
import { type Applied, apply } from '../world/apply.ts'
import { type Choice, parcelOf } from '../world/choice.ts'
import { findPreempting } from '../world/faults/armedFaults.ts'
import { isCut } from '../world/faults/links.ts'
import type { Model } from '../world/model.ts'
import type { Envelope, World } from '../world/world.ts'

/** A pending event: a message in flight or an armed timer. */
export interface Due {
  readonly dueUs: number
  readonly choice: Choice
}

type Candidate = Due & { readonly order: number }

/**
 * Applies the earliest possible event that is due by `untilUs`, or returns null if there is none. A message
 * is lost if its receiver is down or on the other side of a partition. An event that its handler refuses is
 * deferred until something else has happened. Pass `due` to restrict the candidates.
 */
export function applyNextDue(
  model: Model,
  state: World,
  untilUs = Number.POSITIVE_INFINITY,
  due = dueInOrder(state),
): (Applied & { kind: 'applied' }) | null {
  for (const { choice, dueUs } of due) {
    if (dueUs > untilUs) return null
    const applied = apply(model, state, choice)
    if (applied.kind === 'applied')
      return state.armed === undefined ? applied : preempt(model, state, applied)
  }
  return null
}

/** Returns the step, unless an armed fault must come just before it. */
export function preempt(model: Model, state: World, taken: Applied & { kind: 'applied' }): typeof taken {
  const fault = findPreempting(state, taken.moment)
  const instead = fault && apply(model, state, fault)
  return instead?.kind === 'applied' ? instead : taken
}

/** Returns all pending events, ordered by deadline and then by sequence number. */
export function dueInOrder(
  state: Pick<World, 'wire' | 'nodes' | 'cut' | 'timeUs' | 'armed'>,
): readonly Due[] {
  const candidates: Candidate[] = state.wire.map((envelope) => ({
    ...lossOrArrival(state, envelope),
    order: envelope.id,
  }))
  for (const [node, slot] of Object.entries(state.nodes))
    for (const { timer, arg, dueUs, order } of slot.timers)
      candidates.push({ dueUs, order, choice: { kind: 'fire', node, timer, arg } })
  if (state.armed !== undefined) candidates.push(...listArmedEvents(state))
  return candidates.sort((a, b) => a.dueUs - b.dueUs || a.order - b.order)
}

/** An armed fault whose moment has come precedes everything else. A fault takes no time, so a wait leads up to a later one. */
export function listArmedEvents({ armed = [], timeUs }: Pick<World, 'armed' | 'timeUs'>): Candidate[] {
  return armed.flatMap(({ fault, trigger }): Candidate[] => {
    if (trigger.when !== 'at') return []
    if (trigger.atUs <= timeUs) return [{ dueUs: 0, order: -1, choice: fault! }]
    return [{ dueUs: trigger.atUs, order: -1, choice: { kind: 'wait', untilUs: trigger.atUs } }]
  })
}

/**
 * Returns the event that delivers a message, or the one that drops it if the receiver is down or unreachable.
 */
export function lossOrArrival(state: Pick<World, 'nodes' | 'cut'>, envelope: Envelope): Due {
  const message = parcelOf(envelope)
  const { from, to } = message
  const lost = state.nodes[to]?.up === false || isCut(state, from, to)
  return { dueUs: envelope.dueUs, choice: { kind: lost ? 'drop' : 'deliver', parcel: message } }
}
