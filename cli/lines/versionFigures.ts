/** Says in the lesson's own words how the learner's version of a protocol changes each figure. */

import { say, t } from '../../src/core/base/text/language.ts'
import type { FigureVerdict } from '../../src/core/base/views/figure.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'
import { cutLine } from '../../src/core/draw/wrap.ts'
import { figureSpecOf } from '../../src/lessons/format/figure/figureSpec.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import {
  allVerdicts,
  stepSentence,
  verdictLine,
  verdictWords,
} from '../../src/lessons/run/figure/figureWords.ts'
import { describeFigure } from './figure/describeFigure.ts'
import { inlineMarkdown } from './lesson/cellParts.ts'
import { CHANGE_SIGNS, type ComparedCell } from './versionReport.ts'
import { wrapAfter } from './wrapAfter.ts'

/** Returns the cell whose new counterexample the screen spells out, which is `origin` if that has one. */
export function leadingCounterexample(
  cells: readonly ComparedCell[],
  origin?: string,
): ComparedCell | undefined {
  const violated = cells.filter((one) => one.kind === 'verdict' && newVerdict(one)?.kind === 'broken')
  return violated.find(({ cell }) => cell.id === origin) ?? violated[0]
}

/** Puts the figure that the learner came from first, and the leading counterexample next. */
export function inLeadingOrder(cells: readonly ComparedCell[], origin?: string): readonly ComparedCell[] {
  const leading = [cells.find(({ cell }) => cell.id === origin), leadingCounterexample(cells, origin)]
  return [...new Set([...leading.filter((one) => one !== undefined), ...cells])]
}

export function comparedName(lesson: Lesson, { cell }: ComparedCell): string {
  return describeFigure(lesson, cell)?.name ?? t('A further check')
}

/** Renders a figure's title, and below it what has changed. */
export function comparedFigureLines(lesson: Lesson, compared: ComparedCell, width: number): Line[] {
  const [sign, tone] = CHANGE_SIGNS[compared.kind]
  const caption = inlineMarkdown(figureSpecOf(compared.cell).caption ?? '')
  return [
    cutLine([...toned(tone, `${sign} ${comparedName(lesson, compared)}  `), ...caption], width),
    ...wrapAfter('  ', toned(tone, changeSentence(compared)), width),
  ]
}

const TOLD_STEPS = 8

/** Tells the last steps of a counterexample, and what is wrong after them. */
export function counterexampleLines(compared: ComparedCell, width: number): Line[] {
  const [run, verdict] = [compared.result.figure, newVerdict(compared)]
  if (run === undefined || verdict === undefined) return []
  const steps = [...run.steps.keys()].slice(1).slice(-TOLD_STEPS)
  return [
    ...steps.flatMap((i) =>
      wrapAfter(`  ${i}. `, inlineMarkdown(stepSentence(compared.cell, run, i)), width),
    ),
    ...wrapAfter('  ', toned('strong', verdictWords(verdict, run).detail), width),
  ]
}

function changeSentence(compared: ComparedCell): string {
  switch (compared.kind) {
    case 'same':
      return t('This run ends as before.')
    case 'output':
      return t('The run differs, but no verdict changes.')
    case 'error':
      return say(compared.differences[0] ?? '')
    case 'verdict': {
      const verdict = newVerdict(compared)
      return verdict === undefined ? t('The run no longer goes as the lesson expects.') : verdictLine(verdict)
    }
  }
}

/** Returns the most severe verdict that the original protocol doesn't get. */
function newVerdict({ original, result: { figure } }: ComparedCell): FigureVerdict | undefined {
  if (figure === undefined) return undefined
  const before = original.figure === undefined ? [] : allVerdicts(original.figure)
  const narrowed = allVerdicts(figure).map((verdict) => {
    const known = before.filter(({ kind }) => kind === verdict.kind).flatMap(({ properties }) => properties)
    return {
      ...verdict,
      properties: verdict.properties.filter(({ name }) => !known.some((one) => one.name === name)),
    }
  })
  return narrowed.find(({ properties }) => properties.length > 0)
}
