/** Writes a card as Markdown. */

import { t } from '../../../core/base/text/language.ts'
import type { Algorithm } from '../../../core/base/views/algorithm.ts'
import { namedText, type ShownLine, wholeBlocks } from '../../../core/draw/algorithm/algorithmAtStep.ts'
import { coreOf, partSentence } from '../../../core/draw/algorithm/algorithmParts.ts'
import { conventionsNote, footnotesOf } from '../../../core/draw/algorithm/algorithmWords.ts'
import type { BreakingFigure } from './breakingFigures.ts'

type Figures = ReadonlyMap<number, BreakingFigure>

export function algorithmMarkdown(algorithm: Algorithm, figures: Figures = new Map()): string {
  const lines = wholeBlocks(algorithm).flatMap((block) => block.lines)
  const core = coreOf(algorithm).map((part) => `- ${cardMarkdown(partSentence(part))}`)
  return [
    `### ${cardMarkdown(algorithm.title)}`,
    ...(core.length === 0 ? [] : [core.join('\n')]),
    linesMarkdown(lines, figures),
    ...footnotesOf(algorithm).map(cardMarkdown),
    ...conventionsNote(algorithm),
  ].join('\n\n')
}

/** Each heading is a paragraph, so that the list below it can start at the card's own number. */
function linesMarkdown(lines: readonly ShownLine[], figures: Figures): string {
  const rows = lines.map((line) => {
    const { id, number, isHeading } = line
    const text = cardMarkdown(namedText(line))
    const figure = figures.get(id)
    const link = figure?.number ? ` *(${t('break it: Figure {number}', { number: figure.number })})*` : ''
    if (isHeading) return `\n**${number === null ? '' : `${number}. `}${text}**${link}\n`
    return `${number === null ? '-' : `${number}.`} ${text}${link}`
  })
  return rows.join('\n').replaceAll('\n\n\n', '\n\n').trim()
}

/** Only backticks have a meaning in a card's text. */
export function cardMarkdown(text: string): string {
  return text.replace(
    /(`[^`]*`)|[\\*_~<[\]$&]|^[>#+-]/g,
    (sign, code?: string) => code ?? (sign === '<' ? '&lt;' : `\\${sign}`),
  )
}
