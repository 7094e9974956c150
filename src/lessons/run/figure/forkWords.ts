/** Words a figure's fork in the current language. */

import { t } from '../../../core/base/text/language.ts'
import type { FigureRun } from '../../../core/base/views/figure.ts'
import { type FigureAlgorithm, numberOfSwitch } from '../../../core/draw/algorithm/algorithmAtStep.ts'
import { narrate } from '../../../core/draw/figure/narrate.ts'
import { figureSpecOf, figureText } from '../../format/figure/figureSpec.ts'
import { CORRECT } from '../../format/figure/parseControls.ts'
import { valueWords } from '../../format/figure/settingWords.ts'
import type { RunCell } from '../../format/lesson.ts'
import { stepSentence } from './figureWords.ts'
import { withShownNames } from './shownNames.ts'

export interface ForkWords {
  /** Names the rule that decides the step. */
  readonly mark: string
  /** Says what the other setting does in this step, or null if that looks the same. */
  readonly quote: string | null
}

/** A rule whose switch sits on the figure's card goes by the number of its line. */
export function forkWords(
  cell: RunCell,
  run: FigureRun,
  card: FigureAlgorithm | null = null,
): ForkWords | null {
  const { fork, twin, steps } = withShownNames(cell, run)
  const control = twin && figureSpecOf(cell).controls[twin.control]
  if (fork === null || twin === undefined || control === undefined) return null
  const number = numberOfSwitch(card, twin.control)
  const mark =
    number === null
      ? t('“{label}” makes the difference', { label: control.label })
      : t('Line {number} makes the difference', { number })
  const outcome =
    twin.written === null
      ? narrate(twin.facts)
      : withoutRepeatedStart(figureText(cell, twin.written), stepSentence(cell, run, fork))
  if (outcome === '' || (twin.written !== null && twin.written === steps[fork]!.written))
    return { mark, quote: null }
  if (number === null)
    return {
      mark,
      quote: t('With {setting}: {outcome}', { setting: valueWords(control, twin.value), outcome }),
    }
  const quote =
    twin.value === CORRECT
      ? t('With line {number} intact: {outcome}', { number, outcome })
      : t('With line {number} broken: {outcome}', { number, outcome })
  return { mark, quote }
}

/** Fewer repeated words than this are context. */
const MIN_REPEATED_WORDS = 5

/** Leaves out the opening clauses of `text` that only repeat `told`. The last clause always stays. */
export function withoutRepeatedStart(text: string, told: string): string {
  const ends = [...text.matchAll(/`[^`]*`|([,.;] |[，。；])(?=.)/g)].filter(([, stop]) => stop !== undefined)
  const starts = ends.map(({ index, 0: stop }) => ({ start: text.slice(0, index), stop }))
  const repeated = starts.findLast(({ start, stop }) => {
    const words = wordsOf(start)
    if (words.length < MIN_REPEATED_WORDS) return false
    if (told.startsWith(start)) return true
    // A long sentence also repeats the step if it only omits some of its details.
    return /[.。]/.test(stop) && words.length >= 2 * MIN_REPEATED_WORDS && isSubsequence(words, wordsOf(told))
  })
  return repeated ? `… ${text.slice(repeated.start.length + repeated.stop.length)}` : text
}

function wordsOf(text: string): string[] {
  return text.match(/[\p{Script=Latin}\d']+|\p{L}/gu) ?? []
}

function isSubsequence(some: readonly string[], all: readonly string[]): boolean {
  return all.reduce((found, word) => found + Number(word === some[found]), 0) === some.length
}
