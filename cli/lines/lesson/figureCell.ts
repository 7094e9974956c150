/** Renders the parts that make a scenario cell a figure on the lesson's page and in plain text. */
import type { FigureRun } from '../../../src/core/base/figure.ts'
import { t } from '../../../src/core/base/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/view.ts'
import { stackBlocks } from '../../../src/core/draw/pictures/cells.ts'
import { stepSentence } from '../../../src/lessons/notebook/figure/figureWords.ts'
import { type Figure, stepLines, verdictLines } from '../figure/figureLines.ts'
import { pictureLines } from '../figure/pictureLines.ts'
import { type Passage, passageOf, viewPassage } from '../passage.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { indent, inlineMarkdown, packItems } from './cellParts.ts'

/** Renders the verdict, the picture and sentence of the resting step, and the cell's other views. */
export function restingLines(figure: Figure, run: FigureRun, width: number): Passage {
  const blocks = [
    verdictLines(run, width),
    pictureLines(run, run.rest, width, null),
    stepLines(figure, run, run.rest, width),
  ].filter((block) => block.length > 0)
  const views = run.views.map((view) => viewPassage(view, width))
  const parts = blocks.length === 0 ? views : [stackBlocks(blocks), ...views]
  return passageOf(...parts.flatMap((part) => [[plain('')], part]))
}

/** Names the keys that play a figure and show what it folds away. */
export function figureHints({ controls }: Figure, width: number): Line[] {
  const hints = [
    ['→', controls.length > 0 ? t('play, and change the controls') : t('play')],
    ['c', t('commands')],
    ['t', t('timeline')],
  ] as const
  const items = hints.map(([key, says]) => [...toned('code', key), ...toned('dim', ` ${says} `)])
  return [[], ...packItems(items, width)]
}

/** Lists the sentences that the author wrote. */
export function narrationLines({ cell }: Figure, run: FigureRun, width: number): Line[] {
  const sentences = run.steps.flatMap(({ written }, i) =>
    written === null ? [] : [inlineMarkdown(stepSentence(cell, run, i))],
  )
  const lines = sentences.flatMap((sentence, i) => wrapAfter(`${i + 1}. `, sentence, width - 2))
  return lines.length === 0 ? [] : [[], ...indent(lines)]
}
