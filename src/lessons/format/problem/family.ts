/** Defines a `problem` cell: a family of states, a question about two candidates, and its recorded versions. */

import type { LocalizableText } from '../../../core/base/text/localizableText.ts'
import type { View } from '../../../core/base/views/view.ts'

/** The candidates for which the answer is yes, in the order of a problem's options. */
export const KEYS = ['first', 'second', 'both', 'neither'] as const
export type Key = (typeof KEYS)[number]

/** A line of commands, separated by semicolons. `row` counts from the cell's opening fence. */
export interface ScriptRow {
  readonly text: string
  readonly row: number
}

export interface Family {
  readonly id: string
  /** The line of the cell's opening fence. */
  readonly line: number
  readonly question: string
  /** Replaces the question for a version that follows another one. */
  readonly again?: string | undefined
  /** The feedback that every version gives. */
  readonly rule: string
  /** The text for each of `KEYS`. */
  readonly options: readonly string[]
  readonly candidates: readonly string[]
  /** Draws a random state, and its picture. */
  readonly setup: readonly ScriptRow[]
  /** What happens next. Braces stand for every one of their values. */
  readonly future: readonly ScriptRow[]
  /** Decides whether the answer for a candidate is yes. */
  readonly goal: ScriptRow
  readonly mistakes: readonly Mistake[]
  /** The number of versions that the lesson asks. */
  readonly shown: number
  readonly draws: number
  /** The seeds that the author wants first. */
  readonly seeds: readonly number[]
  /** The positions, from 1, at which the lesson once asked another version. Answers to that one may be stored. */
  readonly replaced: readonly number[]
  /** The name of the built-in working that explains each version. */
  readonly working?: string | undefined
  readonly isReviewed: boolean
}

/** A misconception. Its `text` computes the answer that it leads to, and `says` is the feedback for that answer. */
export interface Mistake extends ScriptRow {
  readonly says: string
}

export interface Version {
  readonly seed: number
  readonly key: Key
  /** The answer that each of the family's mistakes leads to. */
  readonly mistaken: readonly Key[]
  readonly picture: View
  /** Shows how each "yes" comes about. Null if there is nothing to show. */
  readonly witness: View | null
  /** Explains the answer for each candidate from the picture. */
  readonly working?: readonly LocalizableText[] | undefined
}

/** The origin of a generated prediction. */
export interface Generated {
  readonly family: Family
  readonly version: Version
  /** The keys that occur in the family, which are the prediction's options. */
  readonly keys: readonly Key[]
  /** All versions. Only the family's first cell has them. */
  readonly versions?: readonly Version[]
  /** Whether the reader has just seen another version, and so knows the question. */
  readonly isRepeat?: boolean
}

export function keyOf([first, second]: readonly boolean[]): Key {
  if (first) return second ? 'both' : 'first'
  return second ? 'second' : 'neither'
}

/** Returns whether the key says yes, for each candidate. */
export function answersOf(key: Key): readonly boolean[] {
  return [key === 'first' || key === 'both', key === 'second' || key === 'both']
}
