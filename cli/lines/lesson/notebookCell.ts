/** Renders a notebook's plain code cell on the screen: its code, and then a result that is as small as the prompt's. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { wrapCode } from '../../../src/core/draw/markdown/markdown.ts'
import { justify, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { withoutFigureComments } from '../../../src/lessons/format/figure/figureComments.ts'
import { isAppCell, isRun, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { setupOf } from '../../../src/lessons/format/setup.ts'
import { type CellState, viewsOf } from '../../../src/lessons/run/cellState.ts'
import { isWarningView } from '../../../src/lessons/run/cellWarnings.ts'
import { dimLine } from '../figure/playing.ts'
import { type Passage, passageOf, viewPassage } from '../passage.ts'
import { ownOutcomeLines, tidyView, withShortToken } from './cellOutput.ts'
import { type CellLines, type CellProps, indent } from './cellParts.ts'
import { highlightCommand } from './codeListing.ts'

/**
 * A cell asks for its figure with a comment such as `# Figure:`, or with a search or a `show` after its steps, which leave
 * no summary. One that only looks at the run above has no steps of its own to draw.
 */
export function isPlainCell({ cell, status, output, summary }: CellState): boolean {
  if (!isRun(cell) || isAppCell(cell) || setupOf(cell) !== null) return false
  if (withoutFigureComments(cell.source) !== cell.source) return false
  if (cell.kind === 'ts' || cell.commands.every(({ text }) => /^\s*show\b/.test(text))) return true
  return summary !== undefined || (status !== 'done' && output === null)
}

export function plainCellLines(cell: RunCell, props: CellProps, width: number): CellLines {
  const code = withStatus(codeLines(cell, width), statusOf(props), width)
  const whole = plainResultLines(props.state, width)
  const result = isFolded(props.state, width) ? foldValue(whole) : whole
  const shown = props.state.older === null ? result : { lines: result.lines.map(dimLine) }
  // A value would otherwise look like one more line of code.
  const gap = cell.kind === 'ts' && code.length > 1 && shown.lines.length > 0 ? [plain('')] : []
  const remarks = (props.figure?.remarks ?? []).filter(({ tone }) => tone === 'warn')
  const head = [...code, ...remarks.flatMap(({ text, tone }) => wrapSpans(toned(tone, text), width)), ...gap]
  return { ...passageOf(head, shown), resultAt: head.length, prefersResult: cell.kind === 'ts' }
}

export function plainResultLines(state: CellState, width: number): Passage {
  const { cell, summary } = state
  const output = summary ?? state.output
  const tidied = cell.kind === 'ts' ? output : output && tidyView(output, width - 2)
  const { lines, headings = [] } = ownOutcomeLines({ ...state, output: tidied }, width)
  const warnings = summary === undefined ? [] : viewsOf(state.output).filter(isWarningView)
  // Those lines begin with a blank one.
  return passageOf(
    {
      lines: lines.slice(1),
      headings: headings.map((one) => ({ ...one, at: one.at - 1, end: one.end - 1 })),
    },
    indent(warnings.flatMap((view) => viewPassage(view, width - 2).lines)),
  )
}

/** A value may take a few rows more than this, because folding them would save nothing. */
const FOLDED_ROWS = 10

/** Returns true if the page shows only the beginning of the cell's value. A chart or a table is never folded. */
export function isFolded(state: CellState, width: number): boolean {
  const isValue = state.cell.kind === 'ts' && state.output?.kind === 'lines' && isPlainCell(state)
  return isValue && plainResultLines(state, width).lines.length > FOLDED_ROWS + 3
}

function foldValue({ lines }: Passage): Passage {
  const rest = t('… {n} more lines: → shows them', { n: lines.length - FOLDED_ROWS })
  return { lines: [...lines.slice(0, FOLDED_ROWS), toned('dim', `  ${rest}`)] }
}

function codeLines(cell: RunCell, width: number): Line[] {
  const lines =
    cell.kind === 'ts'
      ? highlight(cell.source, 'ts')
      : cell.source.split('\n').map(withShortToken).map(highlightCommand)
  return lines.flatMap((line) => wrapCode(line, width, ''))
}

/** Says why the result can't be taken at face value, if it can't. */
function statusOf({ state, isRunning }: CellProps): Line {
  if (state.older !== null) return toned('warn', isRunning ? t('running ...') : t('out of date'))
  if (state.status === 'idle') return toned('dim', isRunning ? t('running ...') : t('not run yet'))
  return state.matches === false ? toned('warn', t('differs from the lesson')) : []
}

function withStatus(code: readonly Line[], status: Line, width: number): readonly Line[] {
  const [first = [], ...rest] = code
  if (status.length === 0) return code
  const fits = lineWidth(first) + lineWidth(status) + 2 <= width
  return fits ? [justify(first, status, width), ...rest] : [...code, justify([], status, width)]
}
