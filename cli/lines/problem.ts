/** Renders an error in a scenario line, with a caret, a message and a spelling suggestion. */

import { say, t } from '../../src/core/base/text/language.ts'
import type { LocalizableText } from '../../src/core/base/text/localizableText.ts'
import { type Line, lineText, plain, toned } from '../../src/core/base/views/view.ts'
import { breakableJson } from '../../src/core/draw/breakableJson.ts'
import { cutLine, graphemes, indentBy, padLine, textWidth } from '../../src/core/draw/wrap.ts'
import type { Offer, ScenarioProblem } from '../../src/core/scenario/problem.ts'
import { wrapAfter } from './wrapAfter.ts'

/** An error in a line. `column` is zero-based. */
export type LineMistake = Pick<ScenarioProblem, 'column' | 'message' | 'suggestion'> &
  Pick<LocalizableText, 'marking'> & { readonly offers?: readonly Offer[] }

/**
 * Renders the lines to print under the offending line, whose text starts at column `indent`. If the offending
 * line takes up several rows, the row that contains the error is repeated above the caret.
 */
export function problemLines(line: string, problem: LineMistake, width: number, indent = 0): Line[] {
  const fits = isOneRow(line, width, indent)
  const label = fits ? '' : `${t('here')}: `
  const { row, column } = rowAround(line, problem.column, width - indent - textWidth(label))
  const at = indent + textWidth(label) + column
  const advice =
    problem.suggestion === null ? [] : [t('Did you mean "{suggestion}"?', { suggestion: problem.suggestion })]
  const message = say({ text: problem.message, marking: problem.marking })
  const isCramped = at > width / 2 || textWidth(message) > 3 * (width - at)
  const margin = ' '.repeat(isCramped ? indent : at)
  const { offers = [] } = problem
  // With offers, an error at the start is about the whole line.
  const hasCaret = offers.length === 0 || problem.column > 0
  return [
    ...(fits ? [] : [[...plain(' '.repeat(indent)), ...toned('dim', label), ...plain(row)]]),
    ...(hasCaret ? [[...plain(' '.repeat(at)), ...toned('bad', '^')]] : []),
    ...[breakableJson(message, width / 2), ...advice].flatMap((text) =>
      wrapAfter(margin, toned('bad', text), width),
    ),
    ...indentBy(indent, offerLines(offers, width - indent)),
  ]
}

/** Lists lines that would work, each with what it does if there is room. */
export function offerLines(offers: readonly Offer[], width: number): Line[] {
  const column = Math.max(0, ...offers.map(({ line }) => textWidth(line))) + 3
  return offers.map(({ line, says }) => {
    const bare = toned('code', line)
    return column > width / 2 ? bare : cutLine([...padLine(bare, column), ...toned('dim', say(says))], width)
  })
}

export function isOneRow(line: string, width: number, indent: number): boolean {
  return !line.includes('\n') && indent + textWidth(line) <= width
}

/** Returns a one-row excerpt of the text around `offset`, and the column of that offset in the excerpt. */
export function rowAround(
  text: string,
  offset: number,
  width: number,
): { readonly row: string; readonly column: number } {
  const start = text.slice(0, offset).lastIndexOf('\n') + 1
  const before = text.slice(start, offset)
  const [after = ''] = text.slice(offset).split('\n')
  if (textWidth(before + after) <= width) return { row: before + after, column: textWidth(before) }
  const near = graphemes(before)
    .slice(-Math.floor(width / 3))
    .join('')
  const shown = near === before ? near : `…${near}`
  return { row: lineText(cutLine(plain(shown + after), width)), column: textWidth(shown) }
}
