/** Draws the orders that each general has heard, and its decision. */
import type { AnswerPicture } from 'splitbrain/checks'
import { listOf } from './pictureParts.ts'

export const generalsPicture: AnswerPicture = {
  tip: 'The commander gives its order at once. To add a traitor, try: explore byzantine=1 lies=2',
  received: {
    order: ({ value }, { card }) => ({
      values: { heard: [...listOf<string>(card.values['heard']), String(value)].slice(-6) },
    }),
  },
  outputs: { decide: ({ value }) => ({ status: String(value), values: { decided: value } }) },
  sent: {
    order: ({ value }, { role }) =>
      role === 'commander' ? { status: `orders ${value}`, leads: true } : undefined,
  },
}
