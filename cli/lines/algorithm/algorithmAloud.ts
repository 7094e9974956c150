/** Puts a card into sentences for a screen reader. */

import { t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import type { Algorithm } from '../../../src/core/base/views/algorithm.ts'
import { type ShownLine, wholeBlocks } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { coreOf, partSentence } from '../../../src/core/draw/algorithm/algorithmParts.ts'
import { conventionsNote, footnotesOf } from '../../../src/core/draw/algorithm/algorithmWords.ts'
import { plainInline } from '../../../src/core/draw/markdown/inlineSpans.ts'
import type { BreakingFigure } from '../../../src/lessons/format/algorithm/breakingFigures.ts'

export function algorithmAloud(algorithm: Algorithm, figures: ReadonlyMap<number, BreakingFigure>): string[] {
  const pointer = ({ id }: ShownLine): string => {
    const number = figures.get(id)?.number
    return number ? t('Figure {number} breaks this line.', { number }) : ''
  }
  const lines = wholeBlocks(algorithm).flatMap((block) => block.lines)
  return [
    t('Algorithm: {title}.', { title: algorithm.title }),
    ...coreOf(algorithm).map(partSentence),
    ...lines.map((line) => sentences([lineAloud(line), pointer(line)])),
    ...footnotesOf(algorithm),
    ...conventionsNote(algorithm).map(plainInline),
    ...(algorithm.leftOut === null ? [t('End of the algorithm.')] : []),
  ].map((text) => text.replaceAll('`', ''))
}

function lineAloud({ number, name, text }: ShownLine): string {
  const subject = number === null ? name : t('Line {number}', { number })
  return subject === null ? t('{text}.', { text }) : t('{subject}: {facts}.', { subject, facts: text })
}
