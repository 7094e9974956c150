/** Renders the end of a notebook's page down to its prompt: the answer to a line that didn't become a cell, and the lines that wait. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { justify, lineWidth } from '../../../src/core/draw/wrap.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { exchangeLines } from './cellOutput.ts'

export interface NotebookEnd {
  readonly isEmpty: boolean
  readonly answer: Exchange | null
  readonly waitingLines: readonly string[]
}

export function notebookEnd({ isEmpty, answer, waitingLines }: NotebookEnd, width: number): Line[] {
  const waiting = waitingLines.map((line): Exchange => ({ line, output: null, note: null, problem: null }))
  const lines = [
    ...(answer === null ? [] : answerLines(answer, width)),
    ...waiting.flatMap((one) => exchangeLines(one, width).lines.slice(1)),
  ]
  if (lines.length > 0) return [...lines, plain('')]
  const greeting = toned('dim', t('Commands and TypeScript become cells. # starts a title or a text.'))
  return isEmpty ? [...wrapAfter(' ', greeting, width), plain('')] : []
}

function answerLines(answer: Exchange, width: number): Line[] {
  const [, typed = [], ...rest] = exchangeLines(answer, width).lines
  const label = toned('dim', answer.problem === null ? t('not a cell') : t('↑ to correct it'))
  return [lineWidth(typed) + lineWidth(label) + 2 > width ? typed : justify(typed, label, width), ...rest]
}
