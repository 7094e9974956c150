/** Renders commands and their results, for lesson cells and for the REPL. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned, type View } from '../../../src/core/base/views/view.ts'
import { withBreakableJson } from '../../../src/core/draw/breakableJson.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { foldRepeats } from '../../../src/core/draw/timeline/foldRepeats.ts'
import { lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { withIndentedValues } from '../../../src/lessons/notebook/indentedValues.ts'
import { type CellState, FAILED_ABOVE } from '../../../src/lessons/run/cellState.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import { ipythonAdvice } from '../ipythonAdvice.ts'
import { type Passage, passageOf, viewPassage } from '../passage.ts'
import { rowAround } from '../problem.ts'
import { isCode } from '../statements.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { indent } from './cellParts.ts'

export function commandLines(text: string, width: number): Line[] {
  const [word = '', ...rest] = text.split(' ')
  const spans = [...toned('code', word), ...plain(rest.length > 0 ? ` ${rest.join(' ')}` : '')]
  return wrapSpans(spans, width, { first: toned('dim', '  > '), rest: plain('      ') })
}

export function outcomeLines({ output, problem }: CellState, width: number): Passage {
  return passageOf(
    output === null ? [] : passageOf([plain('')], indentView(output, width)),
    problem === null ? [] : [plain(''), ...indent(problemText(problem, width - 2))],
  )
}

/** Like `outcomeLines`, for a cell that the learner wrote, whose result is tidied as at the prompt. */
export function ownOutcomeLines(state: CellState, width: number): Passage {
  const advice = ipythonAdvice(state.problem?.split('\n', 1)[0] ?? '', width)
  if (advice !== null) return passageOf([plain(''), ...advice])
  return outcomeLines(
    { ...state, output: state.output && withIndentedValues(state.output, width - 2) },
    width,
  )
}

function indentView(view: View, width: number): Passage {
  const passage = viewPassage(view, width - 2)
  return { ...passage, lines: indent(passage.lines) }
}

/** Renders an error, keeping its caret (if it has one) aligned with the offending line. */
export function problemText(problem: string, width: number): Line[] {
  if (problem === FAILED_ABOVE) return wrapSpans(toned('bad', t(FAILED_ABOVE)), width)
  const [, line, place, says] = /^(.*)\n( *)(\^ [\s\S]*)$/.exec(problem) ?? []
  if (line === undefined) return wrapSpans(toned('bad', say(problem)), width)
  const { row, column } = rowAround(line, place!.length, width)
  const margin = plain(' '.repeat(column))
  return [toned('bad', row), ...wrapSpans(toned('bad', say(says!)), width, { first: margin, rest: margin })]
}

/**
 * Renders a line entered at the prompt and its result. Unlike a cell's output, the result is tidied for
 * reading.
 */
export function exchangeLines({ line, output, note, marking, problem }: Exchange, width: number): Passage {
  const view = output && tidyView(output, width - 2)
  return passageOf(
    [
      plain(''),
      ...typedLines(line, width),
      ...(problem === null ? [] : (ipythonAdvice(line, width) ?? problem)),
    ],
    view === null ? [] : indentView(view, width),
    note === null ? [] : indent(wrapSpans(plain(say({ text: note, marking })), width - 2)),
  )
}

export function tidyView(view: View, width: number): View {
  if (view.kind === 'timeline') return foldRepeats(view)
  if (view.kind === 'stack')
    return {
      ...view,
      views: view.views.map((part) => (part.kind === 'timeline' ? part : tidyView(part, width))),
    }
  const isPrinted = view.kind === 'lines' && view.values !== undefined
  return isPrinted ? withIndentedValues(view, width) : withBreakableJson(view, width)
}

function typedLines(typed: string, width: number): Line[] {
  if (!isCode(typed) || /^[\w-]+$/.test(typed)) return commandLines(typed, width)
  const indents = typed.split('\n').map((text) => text.replace(/\S.*/, ''))
  return highlight(typed, 'ts').flatMap((line, i) =>
    wrapSpans(line, width, {
      first: toned('dim', `  ${i === 0 ? '>' : '·'} ${indents[i]}`),
      rest: plain('      '),
    }),
  )
}

const SUMMARY_ROWS = 3

/** Runs commands together, so that they leave room for their figure. A row ends between two of them. */
export function commandSummary(commands: readonly { readonly text: string }[], width: number): Line[] {
  const rows: Line[] = []
  for (const { text } of commands) {
    const [word = '', ...rest] = withShortToken(text).trim().split(' ')
    const command = [...toned('code', word), ...plain(['', ...rest].join(' '))]
    const joined = [...(rows.at(-1) ?? []), ...toned('dim', ' · '), ...command]
    if (rows.length > 0 && lineWidth(joined) <= width - 2) rows[rows.length - 1] = joined
    else rows.push(command)
  }
  const lines = rows.flatMap((row) => wrapAfter(toned('dim', '> '), row, width))
  if (lines.length <= SUMMARY_ROWS) return lines
  const rest = t('… e shows all {n} commands', { n: commands.length })
  return [...lines.slice(0, SUMMARY_ROWS - 1), toned('dim', `  ${rest}`)]
}

/** A whole token would fill the screen. */
export function withShortToken(command: string): string {
  return command.replace(/^(replay \S{16})\S+/, '$1…')
}
