/** Adapts a recorded choice to a program whose messages have gained fields since the recording. */
import { canonicalText } from '../../base/canonical.ts'
import type { Choice, Parcel } from '../../world/choice.ts'
import { sameParcel } from '../../world/draft.ts'
import type { World } from '../../world/world.ts'

/**
 * Returns the choice with its message replaced by the one in flight that has all the recorded fields and some
 * more. Returns `choice` itself if the recorded message is in flight, or if no single message extends it.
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
