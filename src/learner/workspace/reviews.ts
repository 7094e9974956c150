/** Defines, parses and merges the history of a learner's reviews. `ReviewFile` stores it on disk. */
import * as v from 'valibot'
import { attempt } from '../../core/base/errors.ts'
import { anyObject } from '../../core/base/formats/schema.ts'

/** How well the learner recalled a flashcard, from worst to best. */
export const RATINGS = ['again', 'hard', 'good', 'easy'] as const

export type Rating = (typeof RATINGS)[number]

/** One answer to a flashcard. Times are in ISO 8601. */
export interface Review {
  readonly at: string
  readonly rating: Rating
  /** When to ask again. It is stored so that counting the due flashcards doesn't need the scheduler. */
  readonly due: string
}

/** The reviews of each flashcard, oldest first. Entries are only ever added, so merging never loses one. */
export interface Reviews {
  readonly schemaVersion: 1
  readonly cards: { readonly [card: string]: readonly Review[] }
}

export const NO_REVIEWS: Reviews = { schemaVersion: 1, cards: {} }

interface StoredReviews {
  /** The entries that this version of the program understands. */
  readonly reviews: Reviews
  readonly state: 'whole' | 'damaged' | 'newer'
}

const TIME = v.pipe(
  v.string(),
  v.isoTimestamp(),
  v.check((time) => !Number.isNaN(Date.parse(time))),
)
const REVIEW = v.looseObject({ at: TIME, rating: v.picklist(RATINGS), due: TIME })

/** Validates parsed JSON, keeping every valid entry. */
export function storedReviews(value: unknown): StoredReviews {
  const file = v.is(anyObject, value) ? value : {}
  const { schemaVersion: version, cards: stored } = file
  let isWhole = version === 1 && v.is(anyObject, stored)
  const cards = Object.entries(v.is(anyObject, stored) ? stored : {}).map(([id, list]) => {
    const valid = Array.isArray(list) ? list.filter((one): one is Review => v.is(REVIEW, one)) : []
    isWhole &&= Array.isArray(list) && valid.length === list.length
    return [id, inOrder(valid)] as const
  })
  return {
    reviews: { schemaVersion: 1, cards: Object.fromEntries(cards.filter(([, list]) => list.length > 0)) },
    state: typeof version === 'number' && version > 1 ? 'newer' : isWhole ? 'whole' : 'damaged',
  }
}

export function readStoredReviews(text: string): StoredReviews {
  return attempt(() => storedReviews(JSON.parse(text)), { reviews: NO_REVIEWS, state: 'damaged' })
}

/** Returns the union of two histories. The order of the arguments doesn't matter. */
export function mergeReviews(a: Reviews, b: Reviews): Reviews {
  const ids = [...new Set([...Object.keys(a.cards), ...Object.keys(b.cards)])].sort()
  const cards = ids.map((id) => [id, inOrder([...entriesOf(a, id), ...entriesOf(b, id)])])
  return { schemaVersion: 1, cards: Object.fromEntries(cards) }
}

/** Returns a flashcard's reviews up to `now`, so that one made with a wrong clock can't hide it for years. */
export function historyOf(reviews: Reviews, card: string, now: Date): readonly Review[] {
  return entriesOf(reviews, card).filter(({ at }) => Date.parse(at) <= now.getTime())
}

function entriesOf({ cards }: Reviews, id: string): readonly Review[] {
  return Object.hasOwn(cards, id) ? cards[id]! : []
}

function inOrder(list: readonly Review[]): readonly Review[] {
  const unique = new Map(list.map((one) => [`${one.at} ${one.rating} ${one.due}`, one]))
  return [...unique]
    .sort(([keyA, a], [keyB, b]) => Date.parse(a.at) - Date.parse(b.at) || (keyA < keyB ? -1 : 1))
    .map(([, one]) => one)
}
