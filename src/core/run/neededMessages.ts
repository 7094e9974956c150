/** Finds the messages whose delay causes a violation, so that a picture can show them although they never arrive. */
import { apply } from '../world/apply.ts'
import { type Choice, parcelOf } from '../world/choice.ts'
import { sameParcel } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import type { Envelope, World } from '../world/world.ts'
import { currentViolation } from './explore/evaluateProperties.ts'
import { type Replayed, replay } from './replay.ts'

/** Each message costs a replay, which a long simulation can't afford. */
const MAX_REPLAYED_STEPS = 2000

/**
 * Returns the messages that are in flight at the end of a run which violates an invariant, and whose prompt delivery would
 * have prevented that, with the same other steps. `sentAt` is the number of steps that the run had taken when it was sent.
 */
export function findNeededMessages(
  model: Model,
  { worlds, moments }: Pick<Replayed, 'worlds' | 'moments'>,
): { readonly message: Envelope; readonly sentAt: number }[] {
  const last = worlds[moments.length]!
  if (last.wire.length * moments.length > MAX_REPLAYED_STEPS) return []
  const isViolated = (state: World, property: Model['properties'][number]): boolean =>
    currentViolation(model, state, property) !== null
  const violated = model.properties.filter((one) => one.judge.kind === 'always' && isViolated(last, one))
  if (violated.length === 0) return []
  return last.wire.flatMap((message) => {
    const sentAt = worlds.findIndex(({ wire }) => wire.some(({ id }) => id === message.id))
    const delivery = apply(model, worlds[sentAt]!, { kind: 'deliver', parcel: parcelOf(message) })
    if (delivery.kind === 'refused') return []
    const rest = moments.slice(sentAt).map(({ choice }) => choice)
    const other = replay(model, delivery.world, rest, adaptMessage)
    const isPrevented =
      other.stopped === null && !violated.some((one) => isViolated(other.worlds.at(-1)!, one))
    return isPrevented ? [{ message, sentAt }] : []
  })
}

/** The earlier delivery may have changed the fields of a later message. */
function adaptMessage({ wire }: World, choice: Choice): Choice {
  if (choice.kind !== 'deliver' || wire.some((one) => sameParcel(one, choice.parcel))) return choice
  const { from, to, body } = choice.parcel
  const similar = wire.find((one) => one.from === from && one.to === to && one.body.type === body.type)
  return similar === undefined ? choice : { ...choice, parcel: parcelOf(similar) }
}
