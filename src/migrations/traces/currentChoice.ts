/** Adapts a recorded choice to a program whose messages have gained fields since the recording. */
import { canonicalText } from '../../core/base/canonical.ts'
import type { Choice, Parcel } from '../../core/world/choice.ts'
import { sameParcel } from '../../core/world/draft.ts'
import type { World } from '../../core/world/world.ts'

/**
 * Replaces the choice's recorded message with the message in flight that extends it, meaning that it has the
 * same fields plus some new ones. Returns `choice` unchanged if the recorded message is itself in flight, or
 * if there is no unique extension.
 */
export function currentChoice({ wire }: World, choice: Choice): Choice {
  if (!('parcel' in choice) || wire.some((envelope) => sameParcel(envelope, choice.parcel))) return choice
  const [first, ...others] = wire.filter((envelope) => isExtensionOf(choice.parcel, envelope))
  if (first === undefined || !others.every((other) => sameParcel(other, first))) return choice
  return { ...choice, parcel: { ...choice.parcel, body: first.body } }
}

function isExtensionOf(recorded: Parcel, { from, to, op, body }: Parcel): boolean {
  const shared = Object.entries(body).filter(([field]) => Object.hasOwn(recorded.body, field))
  return (
    canonicalText([from, to, op, Object.fromEntries(shared)]) ===
    canonicalText([recorded.from, recorded.to, recorded.op, recorded.body])
  )
}
