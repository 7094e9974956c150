/** Estimates how long a lesson takes. */

import { withoutComments } from '../../core/draw/markdown/htmlTags.ts'
import { type Cell, isAppCell, type Part } from './lesson.ts'
import { shownSource } from './setup.ts'
import { mainLineOf } from './structure/mainLine.ts'

/** The assumed reading speed for someone reading technical text in a second language. */
const WORDS_PER_MINUTE = 100
const CODE_LINES_PER_MINUTE = 10

/**
 * The minutes that a learner needs for each kind of cell, such as running it and studying the output, or
 * solving a challenge.
 */
const CELL_MINUTES: { readonly [kind in Cell['kind']]: number } = {
  scenario: 1,
  ts: 1,
  predict: 1,
  claim: 0.5,
  challenge: 5,
  question: 1,
  lab: 1,
  algorithm: 2,
}

/** Returns the estimated duration of the main line, rounded to the nearest five minutes. */
export function lessonMinutes(parts: readonly Part[]): number {
  return Math.max(5, Math.round(exactMinutes(mainLineOf(parts)) / 5) * 5)
}

export function exactMinutes(parts: readonly Part[]): number {
  const minutes = parts.map((part) =>
    part.kind === 'cell' ? cellMinutes(part.cell) : wordCount(part.markdown) / WORDS_PER_MINUTE,
  )
  return minutes.reduce((sum, one) => sum + one, 0)
}

/** A reader has to study application code line by line, whereas other cells make their point in their output. */
function cellMinutes(cell: Cell): number {
  const code = isAppCell(cell) ? shownSource(cell).split('\n').filter(Boolean) : []
  return CELL_MINUTES[cell.kind] + code.length / CODE_LINES_PER_MINUTE
}

/** Counts words, ignoring comments and standalone punctuation such as the pipes in a Markdown table. */
export function wordCount(markdown: string): number {
  return (
    withoutComments(markdown)
      // The translation of an English word takes about two Chinese characters.
      .replace(/[\u3400-\u9fff]{1,2}/g, ' $& ')
      .split(/\s+/)
      .filter((word) => /[\p{L}\p{N}]/u.test(word)).length
  )
}
