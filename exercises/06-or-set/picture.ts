/** Draws the elements that each replica would return. */
import type { AnswerPicture } from 'splitbrain/checks'
import { listOf } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  cluster: 'a b c',
  request: (n) => ({
    to: 'replica',
    body: n % 4 === 3 ? { type: 'remove', element: item(n - 3) } : { type: 'add', element: item(n) },
  }),
  outputs: {
    holds({ value }) {
      const { length } = listOf(value)
      return { status: `${length} element${length === 1 ? '' : 's'}`, values: { elements: value } }
    },
  },
}

const ITEMS = ['milk', 'eggs', 'tea', 'rice', 'jam']

function item(n: number): string {
  return ITEMS[n % ITEMS.length]!
}
