/** Lets a script act on a message without assuming when an answer sends it. */
import type { Json } from '../../../core/base/canonical.ts'
import { applyNextDue, dueInOrder } from '../../../core/run/due.ts'
import { withDrawnPicks } from '../../../core/run/playback.ts'
import { type Choice, type Parcel, parcelOf } from '../../../core/world/choice.ts'
import type { Model } from '../../../core/world/model.ts'
import { assumesAccurateTimeouts } from '../../../core/world/timing.ts'
import type { Envelope, World } from '../../../core/world/world.ts'

/**
 * What `whenSent` does with a message. `'withhold'`, and an object of new values such as `{ value: 'B' }`, need a
 * Byzantine sender, so first call `run.take({ kind: 'traitor', node })`.
 */
export type Fate = 'deliver' | 'drop' | 'duplicate' | 'withhold' | { readonly [field: string]: Json }

const MAX_WAIT_MS = 1000
const MAX_STEPS = 200

/**
 * Returns the steps that wait for a message and then give it its fate, or none if it isn't sent. If the sender gets
 * there alone, by its timers and its messages to itself, all other messages stay in flight.
 */
export function stepsWhenSent(
  model: Model,
  start: World,
  sender: string | undefined,
  find: (state: World) => Envelope | undefined,
  fate: Fate,
  pickSeed: number | null,
): readonly Choice[] {
  const waitWith = (isAllowed: (choice: Choice) => boolean): readonly Choice[] | null => {
    const steps: Choice[] = []
    for (let state = start; steps.length < MAX_STEPS;) {
      const message = find(state)
      if (message !== undefined) return [...steps, choiceOf(parcelOf(message), fate)]
      const due = dueInOrder(state).filter(({ choice }) => isAllowed(choice))
      const first = applyNextDue(model, state, start.timeUs + MAX_WAIT_MS * 1000, due)
      if (first === null) break
      const next = pickSeed === null ? first : withDrawnPicks(model, state, first, pickSeed)
      steps.push(next.moment.choice)
      state = next.world
    }
    return null
  }
  // An accurate timer can't fire while an earlier message is held back.
  const isLocal = (choice: Choice): boolean =>
    choice.kind === 'fire'
      ? choice.node === sender && !assumesAccurateTimeouts(model)
      : choice.kind === 'deliver' && choice.parcel.from === sender && choice.parcel.to === sender
  return waitWith(isLocal) ?? waitWith(() => true) ?? []
}

function choiceOf(parcel: Parcel, fate: Fate): Choice {
  if (typeof fate === 'string' && fate !== 'withhold') return { kind: fate, parcel }
  const body = fate === 'withhold' ? null : { ...parcel.body, ...fate }
  return { kind: 'lie', node: parcel.from, to: parcel.to, instead: parcel, body }
}
