/** Defines a reading, which is one way to translate a text, and the score by which readings compete. */
import { SLOT } from '../../base/text/localizableText.ts'

/** A template with its translation. `{1} read {2}` has the literals `['', ' read ', '']` and the slots `['1', '2']`. */
export interface Entry {
  /** The text around the slots, so there is one more of these than of `slots`. */
  readonly literals: readonly string[]
  readonly slots: readonly string[]
  /** The number of words in the literals. */
  readonly words: number
  readonly translation: string
}

export interface Reading {
  readonly text: string
  /** Zero for data. Otherwise the sum of `scoreOfWords` for each template used, less any `DOUBT`. */
  readonly score: number
  readonly hasClauses?: boolean
}

/** Where a text is read. A `slot` may hold a fragment of a sentence. A run of `sentences` must have one entry. */
export type Place = 'sentence' | 'sentences' | 'slot'

/** Reads a text as a name or a value, which is copied. */
export function asData(text: string): Reading {
  return { text, score: 0 }
}

/** The square lets a long template beat several short ones: one of four words scores 16, and two of two words 8. */
export function scoreOfWords(words: number): number {
  return words ** 2
}

/** The penalties for a slot's contents. These are far less than a word adds, so they mostly break ties. */
const DOUBT = {
  /** A slot that accepts only numbers is better evidence than one that accepts anything. */
  number: -0.01,
  twoUntranslatedWords: 0.05,
  clauses: 0.1,
  clausesInMidSentence: 0.3,
}

/** Clauses more often follow a template than fill a slot, and are scrambled if the translation continues after it. */
export function fillEntry({ slots, words, translation }: Entry, parts: readonly Reading[]): Reading {
  const pieces = translation.split(SLOT)
  const doubt = ({ text, score, hasClauses }: Reading, slot: number): number => {
    if (slots[slot] === 'n') return DOUBT.number
    if (score === 0) return /^\w+ \w+$/.test(text) ? DOUBT.twoUntranslatedWords : 0
    if (!hasClauses) return 0
    const afterSlot = translation.split(`{${slots[slot]}}`)[1] ?? ''
    return /^ ?\p{L}/u.test(afterSlot) ? DOUBT.clausesInMidSentence : DOUBT.clauses
  }
  return {
    text: pieces
      .map((piece, i) => (i % 2 === 0 ? piece : (parts[slots.indexOf(piece)]?.text ?? '')))
      .join(''),
    score: parts.reduce((sum, part, i) => sum + part.score - doubt(part, i), scoreOfWords(words)),
  }
}
