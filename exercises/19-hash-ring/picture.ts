/** Draws the points that the ring has accepted, and the result of the last lookup. */
import type { AnswerPicture, CardChange, Json, SeenStep } from 'splitbrain/checks'
import { listOf } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  request: (n) => ({
    to: 'ring',
    body:
      n % 2 === 0
        ? { type: 'add', node: 'abcde'[(n / 2) % 5]!, points: [0, 1, 2].map((i) => placeOf(3 * n + i)) }
        : { type: 'locate', place: placeOf(3 * n), copies: 2 },
  }),
  start: () => ({ status: 'no lookup yet' }),
  sent: {
    add_ok(_, { received, card }) {
      const owner = String(received?.['node'])
      const points = listOf<number>(received?.['points']).map((place) => ({ at: place / PLACES, owner }))
      return {
        status: `added ${owner}`,
        ring: [...without(card, owner), ...points].sort((a, b) => a.at - b.at),
      }
    },
    remove_ok: (_, { received, card }) => ({
      status: `removed ${received?.['node']}`,
      ring: without(card, received?.['node']),
    }),
    locate_ok: ({ nodes }, { received }) => ({
      status: `${Math.floor((100 * Number(received?.['place'])) / PLACES)}% is on ${listOf(nodes).join(' ') || 'no node'}`,
    }),
  },
}

const PLACES = 2 ** 32

/** Multiples of the golden ratio spread evenly around the ring. */
function placeOf(n: number): number {
  return Math.imul(n + 1, 0x9e3779b9) >>> 0
}

function without({ ring = [] }: SeenStep['card'], node: Json | undefined): NonNullable<CardChange['ring']> {
  return ring.filter(({ owner }) => owner !== node)
}
