/** Renders a claim cell with its statement, its verdict and the runs that support it. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { justify, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { ClaimCell } from '../../../src/lessons/format/lesson.ts'
import { claimWords, VERDICT_WORDS } from '../../../src/lessons/run/claimWords.ts'
import { JUDGMENTS } from '../../../src/lessons/run/judgments.ts'
import { type CellProps, gradeLine, INDENTED, indent } from './cellParts.ts'

export function claimLines(cell: ClaimCell, props: CellProps, width: number): Line[] {
  const running = props.isRunning ? toned('warn', t('running ...')) : []
  return [
    justify(toned('strong', t('Is this true?')), running, width),
    ...indent(renderMarkdown(cell.statement, width - 2)),
    plain(''),
    ...judgmentLines(cell, props, width),
    ...(props.judgment === 'asking' ? [] : verdictLines(cell, props, width)),
  ]
}

function judgmentLines({ verdict }: ClaimCell, { judgment }: CellProps, width: number): Line[] {
  if (judgment === 'asking') return choiceLines(width)
  if (judgment === undefined) return []
  const yours = toned('you', t('Your verdict: {verdict}.', { verdict: t(judgment.text) }))
  return wrapSpans(
    [...gradeLine(judgment.verdicts.includes(verdict)), ...plain(' '), ...yours],
    width,
    INDENTED,
  )
}

function choiceLines(width: number): Line[] {
  return JUDGMENTS.flatMap(({ text }, i) =>
    wrapSpans(plain(t(text)), width, { first: toned('code', `  [${i + 1}] `), rest: plain('      ') }),
  )
}

function verdictLines(cell: ClaimCell, props: CellProps, width: number): Line[] {
  const { state, ranBefore, missing, showsCommands = false } = props
  if (state.status === 'failed' && missing.length === 0)
    return [
      ...wrapSpans(toned('bad', t('Not proven by the cells in their current state:')), width, INDENTED),
      ...state.unproven.flatMap((what) => wrapSpans(plain(say(what)), width, INDENTED)),
    ]
  if (state.status !== 'done' && !ranBefore)
    return wrapSpans(plain(t('Press Enter for the explanation.')), width, INDENTED)
  // A mark or a color would read as a grade, although "False." may be the learner's own right answer.
  const label = props.judgment === undefined ? '' : t('The answer: ')
  const isRepeated = props.judgment !== 'asking' && props.judgment?.id === cell.verdict
  const verdict = isRepeated ? [] : toned('strong', `${label}${t(VERDICT_WORDS[cell.verdict])}`)
  const evidence = sentences(claimWords(cell))
  if (cell.conclusion === undefined)
    return wrapSpans([...verdict, ...plain(isRepeated ? evidence : ` ${evidence}`)], width, INDENTED)
  return [
    ...(isRepeated ? [] : wrapSpans(verdict, width, INDENTED)),
    ...indent(renderMarkdown(cell.conclusion, width - 2)),
    ...(showsCommands ? [[], ...wrapSpans(toned('dim', evidence), width, INDENTED)] : []),
  ]
}
