/** Renders lesson cells as styled lines, for both the screen and plain text output. */

import { phrase, t, tn } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import {
  type Line,
  plain,
  type Span,
  type Tone,
  toned,
  type View,
} from '../../../src/core/base/views/view.ts'
import { cutLine, lineWidth, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { splitWords, textsOf } from '../../../src/core/scenario/words.ts'
import { isCodeShown, isWrittenAsFigure } from '../../../src/lessons/format/figure/figureSpec.ts'
import { type Cell, isNamed, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { setupOf, shownCommands } from '../../../src/lessons/format/setup.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { markedProperties } from '../../../src/lessons/run/figure/figureMarks.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import { breakingTag } from '../algorithm/algorithmLines.ts'
import { foldedAlgorithmLines, wholeAlgorithmLines } from '../algorithm/wholeCard.ts'
import { controlLines } from '../figure/controlLines.ts'
import type { Figure } from '../figure/describeFigure.ts'
import { captionLines, panelAsWritten, situationLines, strongCaption } from '../figure/figureLines.ts'
import { type Passage, passageOf } from '../passage.ts'
import {
  commandLines,
  commandSummary,
  exchangeLines,
  outcomeLines,
  ownOutcomeLines,
  withShortToken,
} from './cellOutput.ts'
import { type CellLines, type CellProps, inlineMarkdown, nameOf, titleLine } from './cellParts.ts'
import { challengeLines } from './challengeCell.ts'
import { claimLines } from './claimCell.ts'
import { listCode } from './codeListing.ts'
import {
  narrationLines,
  outcomeList,
  pageLines,
  printedLines,
  unplayedLines,
  wholeLines,
} from './figureCell.ts'
import { labLines } from './labCell.ts'
import { isPlainCell, plainCellLines } from './notebookCell.ts'
import { predictLines } from './predictCell.ts'
import { questionLines } from './questionCell.ts'

/** Renders a cell within `width` columns, with a vertical bar along its left edge. */
export function cellLines(props: CellProps, width: number): CellLines {
  const content = contentOf(props, innerWidth(width))
  return { ...content, lines: withBar(content.lines, width) }
}

export function withBar(lines: readonly Line[], width: number): Line[] {
  return lines.map((line) => cutLine([BAR, ...line], width))
}

/** Leaves room for the bar, which a notebook's text has only while it is focused. */
export function withRoomForBar(lines: readonly Line[]): Line[] {
  return lines.map((line) => [NO_BAR, ...line])
}

const NO_BAR: Span = { text: '  ', tone: 'plain' }
const BAR: Span = { text: '│ ', tone: 'dim' }
const HEAVY_BAR: Span = { text: '┃ ', tone: 'strong' }

const MIN_INNER_WIDTH = 10

/** Returns the width of a cell's content, to the right of its bar. */
export function innerWidth(width: number): number {
  return Math.max(MIN_INNER_WIDTH, width - BAR.text.length)
}

/** Replaces a line's left bar with the heavy bar that marks the focused cell. */
export function withHeavyBar(line: Line): Line {
  return line[0]?.text === BAR.text || line[0] === NO_BAR ? [HEAVY_BAR, ...line.slice(1)] : line
}

function contentOf(props: CellProps, width: number): CellLines {
  const { cell } = props.state
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      if (props.isInNotebook && !props.isPlain && isPlainCell(props.state))
        return plainCellLines(cell, props, width)
      return props.figure ? figureLines(props.figure, props, width) : runLines(cell, props, width)
    case 'predict':
      return predictLines(cell, props, width)
    case 'claim':
      return { lines: claimLines(cell, props, width), resultAt: 0 }
    case 'challenge':
      return challengeLines(cell, props, width)
    case 'question':
      return questionLines(cell, props, width)
    case 'algorithm': {
      const lines = props.openParts?.length
        ? foldedAlgorithmLines(cell.algorithm, props.openParts, width, breakingTag(props))
        : wholeAlgorithmLines(cell.algorithm, width, breakingTag(props))
      return { lines, resultAt: 0 }
    }
    case 'lab':
      return labLines(cell, props, width)
  }
}

/** The decisions about which parts of a figure's cell appear. */
interface FigureForm {
  /** Whether plain output prints the cell as a script, followed by the steps of its run in words. */
  readonly isPrintedScript: boolean
  /** Whether the result is exactly what the cell printed, instead of a picture of its run. */
  readonly isScript: boolean
  readonly showsSource: boolean
  /** Whether the caption takes the place of the title line, as it does on a book's page. */
  readonly isBookStyle: boolean
}

/** A cell that failed is shown as a script with its source. */
function formOf(
  { cell, caption, isOwn = false }: Figure,
  { state, recording, isPlain, showsCommands = false }: CellProps,
): FigureForm {
  const isPrintedScript = isPlain && (showsCommands || !(isOwn || isWrittenAsFigure(cell)))
  const hasFailed = state.status === 'failed'
  const isScript = isPrintedScript || cell.kind === 'ts' || hasFailed
  const isCodeFolded = cell.kind === 'ts' && !isOwn && !hasFailed && !isCodeShown(cell)
  const hasOutput = state.status === 'done' && state.output !== null
  const hasPicture = isScript || recording === undefined ? hasOutput : recording.steps.length > 0
  const wouldBeEmpty = caption === null && !hasPicture
  const showsSource = (isScript && !isCodeFolded) || showsCommands || wouldBeEmpty || (isOwn && isPlain)
  return { isPrintedScript, isScript, showsSource, isBookStyle: !isPlain && !showsSource }
}

function figureLines(figure: Figure, props: CellProps, width: number): CellLines {
  const { state, recording, isPlain, exchanges } = props
  const form = formOf(figure, props)
  const run = form.isScript ? undefined : recording
  const { cell, listsCommands } = figure
  const remarks = (figure.remarks ?? []).flatMap(({ text, tone }) => wrapSpans(toned(tone, text), width))
  const summary = listsCommands && cell.kind === 'scenario' ? commandSummary(cell.commands, width) : []
  if (form.isBookStyle && run !== undefined && props.isAutomatic) {
    const whole = wholeLines(figure, run, width, props.height)
    if (whole !== null) return withExchanges(whole, 0, exchanges, width)
    if (!props.ranBefore) return withExchanges(unplayedLines(figure, run, width), 0, exchanges, width)
  }
  if (form.isBookStyle && run !== undefined)
    return withExchanges(
      pageLines(figure, run, [...statusLines(figure, props), ...remarks, ...summary], width, props.height),
      0,
      exchanges,
      width,
    )
  const head = [
    ...headingLines(figure, props, form, width),
    ...remarks,
    ...(form.showsSource ? [] : situationLines(figure, width)),
    ...(isPlain ? [] : controlLines(panelAsWritten(figure), width)),
    ...(form.showsSource ? sourceLines(cell, isPlain, width) : summary),
  ]
  // The saved output would only flash up before the picture replaces it.
  if (form.isBookStyle && props.isRunning && !form.isScript)
    return withExchanges(passageOf(head), 0, exchanges, width)
  const outcome = figure.isOwn ? ownOutcomeLines : outcomeLines
  const { output } = state
  const shown =
    !isPlain && output?.kind === 'curve' ? { ...state, output: { ...output, namesLines: true } } : state
  const whole = passageOf(
    head,
    run === undefined ? outcome(shown, width) : printedLines(figure, run, width, isPlain),
    form.isPrintedScript && recording !== undefined ? narrationLines(figure, recording, width) : [],
    isPlain && !form.isPrintedScript ? outcomeList(figure, width) : [],
  )
  // The blank line above a chart would cost it a row.
  if (figure.isOwn && form.showsSource && hasChart(state.output))
    return { ...withExchanges(whole, head.length + 1, exchanges, width), prefersResult: true }
  return withExchanges(whole, form.showsSource ? head.length : 0, exchanges, width)
}

function hasChart(view: View | null): boolean {
  return view?.kind === 'stack' ? view.views.some(hasChart) : view?.kind === 'bars' || view?.kind === 'curve'
}

function headingLines(figure: Figure, props: CellProps, form: FigureForm, width: number): Line[] {
  if (form.isBookStyle) return [...captionLines(figure, width), ...statusLines(figure, props)]
  const { cell, caption } = figure
  const showsNames = form.showsSource && (cell.kind === 'scenario' || caption === null)
  const title = runTitle(cell, props, showsNames, width)
  const isCaptionInSource = form.showsSource && caption === setupOf(cell)?.says
  return caption === null || isCaptionInSource ? [title] : [title, ...wrapSpans(strongCaption(figure), width)]
}

/** Without a title line, the cell's status gets a line of its own, if there is anything to report. */
function statusLines({ cell }: Figure, props: CellProps): Line[] {
  const status = withOwner(cell, troubleOf(props) ?? [])
  return status.length === 0 ? [] : [status]
}

/** The cell's id and the names of the properties that its verdicts state appear only if `showsNames`. */
function runTitle(cell: RunCell, props: CellProps, showsNames: boolean, width: number): Line {
  const [mark, tone] = runMark(props)
  const name = titleName(cell, props.figure?.name ?? null, showsNames && props.figure?.isOwn !== true)
  const isStated = (name: string): boolean => props.state.verdicts.some(({ property }) => property === name)
  const hasUnstatedViolation = verdictsOf(props).some(
    ({ kind, property }) => kind === 'broken' && !isStated(property),
  )
  const short = runStatus(props, true)
  const statuses = showsNames || hasUnstatedViolation ? [runStatus(props, false), short] : [short]
  const longestFirst = statuses.map((status) => withOwner(cell, status))
  const fitting = longestFirst.find((status) => textWidth(`${mark} ${name} `) + lineWidth(status) <= width)
  return titleLine(mark, tone, name, fitting ?? (short.length > 0 ? short : longestFirst[0]!), width)
}

/** Returns a name such as `Figure 9.4`, `Figure 9.4 · lost-vote` or `run`. */
function titleName(cell: RunCell, figureName: string | null, showsId: boolean): string {
  const cellName = nameOf(cell, cell.kind === 'ts' ? 'TypeScript' : t('run'))
  if (figureName === null) return cellName
  return showsId && isNamed(cell.id) ? `${figureName} · ${cellName}` : figureName
}

function runLines(cell: RunCell, props: CellProps, width: number): CellLines {
  const text = [runTitle(cell, props, true, width), ...sourceLines(cell, props.isPlain, width)]
  return withExchanges(passageOf(text, outcomeLines(props.state, width)), text.length, props.exchanges, width)
}

/** Appends the prompt exchanges to a cell and points `resultAt` at the latest one. */
function withExchanges(
  cell: Passage,
  resultAt: number,
  exchanges: readonly Exchange[],
  width: number,
): CellLines {
  const typed = exchanges.map((exchange) => exchangeLines(exchange, width))
  const before = typed.slice(0, -1).reduce((sum, one) => sum + one.lines.length, cell.lines.length)
  return { ...passageOf(cell, ...typed), resultAt: typed.length > 0 ? before : resultAt }
}

/** A violation that a picture marks counts as a verdict, even if no command checks for it. */
function verdictsOf({ state, recording }: CellProps): CellState['verdicts'] {
  const marked = recording === undefined ? [] : markedProperties(recording)
  return [
    ...state.verdicts,
    ...marked.map((property) => ({ property, kind: 'broken', steps: null }) as const),
  ]
}

/** Returns true for a `ts app` block that checks a bug beside its fix, if every check has ended as it expects. */
function hasBugAndFix({ status, verdicts }: CellState): boolean {
  const kinds = new Set(verdicts.map(({ kind }) => kind))
  return status === 'done' && kinds.size > 1 && verdicts.every(({ isExpected }) => isExpected)
}

function runMark(props: CellProps): readonly [string, Tone] {
  const { state, ranBefore } = props
  if (hasBugAndFix(state)) return ['✓', 'good']
  if (state.status === 'failed' || verdictsOf(props).some(({ kind }) => kind === 'broken'))
    return ['✗', 'bad']
  if (state.verdicts.some(({ kind }) => kind === 'gaveUp')) return ['…', 'warn']
  const hasRun = state.status === 'done' || (ranBefore && state.older === null)
  if (!hasRun) return ['▷', 'code']
  // A figure that checks nothing may well show a failure, so it must not look like a pass.
  return props.figure?.name && state.verdicts.length === 0 ? ['•', 'dim'] : ['✓', 'good']
}

function sourceLines(cell: RunCell, isPlain: boolean, width: number): Line[] {
  const setup = setupLines(cell, isPlain, width)
  if (cell.kind === 'scenario')
    return [
      ...setup,
      ...shownCommands(cell).flatMap(({ text }) =>
        commandLines(isPlain ? text : withShortToken(text), width),
      ),
    ]
  return [...setup, ...listCode(cell, width)]
}

function setupLines(cell: RunCell, isPlain: boolean, width: number): Line[] {
  const setup = setupOf(cell)
  if (setup === null) return []
  const size =
    cell.kind === 'ts'
      ? tn(setup.length, '{n} line', '{n} lines')
      : tn(setup.length, '{n} command', '{n} commands')
  const note = toned('dim', ` ${isPlain ? t('({size})', { size }) : t('({size}; e to edit)', { size })}`)
  return wrapSpans([...inlineMarkdown(setup.says), ...note], width, {
    first: toned('dim', '▸ '),
    rest: plain('  '),
  })
}

/** Prefixes the status in a cell's title with whether the learner edited the cell. */
function withOwner({ own }: RunCell, status: Line): Line {
  if (own === null || own === 'scratch') return status
  return [...toned('warn', t(OWN[own])), ...(status.length > 0 ? toned('dim', ' · ') : []), ...status]
}

const OWN = {
  changed: phrase('changed by you'),
  outdated: phrase('edited; the lesson has since changed'),
} as const

/** Says why a cell's result can't be taken at face value, or returns null if it can. */
function troubleOf({ state, isRunning }: CellProps): Line | null {
  if (isRunning) return toned('warn', t('running ...'))
  if (state.older !== null) return toned('warn', t('out of date'))
  if (state.status === 'failed') return toned('bad', t('stopped'))
  return state.status === 'done' && state.matches === false
    ? toned('warn', t('differs from the lesson'))
    : null
}

function runStatus(props: CellProps, isShort: boolean): Line {
  const { state, isPlain, ranBefore } = props
  const trouble = troubleOf(props)
  if (trouble !== null) return trouble
  if (hasBugAndFix(state)) return toned('good', t('the bug fails, the fix holds'))
  const verdicts = verdictsOf(props).filter((one) => !isMetExpectation(state.cell, one))
  if (state.status === 'done' && verdicts.length > 0) return verdictWords(verdicts, isShort)
  if (isPlain) return []
  if (state.status === 'done') return toned('dim', t('ran'))
  return toned('dim', ranBefore ? t('ran before') : t('not run yet'))
}

/** An `expect` that is met only guards the lesson's text, so it isn't a result. */
function isMetExpectation(cell: Cell, { kind, property }: CellState['verdicts'][number]): boolean {
  if (kind !== 'held' || cell.kind !== 'scenario') return false
  return cell.commands.some(({ text }) => /^\s*expect\b/.test(text) && wordsAfterCommand(text) === property)
}

function wordsAfterCommand(line: string): string {
  return textsOf(splitWords(line).slice(1)).join(' ')
}

/** Summarizes the most severe verdicts, as in `violated EffectOnce`. The short form omits property names. */
function verdictWords(verdicts: CellState['verdicts'], isShort: boolean): Line {
  const [kind, words, tone] = KINDS.find(([kind]) => verdicts.some((one) => one.kind === kind))!
  if (isShort) return toned(tone, t(words))
  const [first, ...others] = new Set(verdicts.filter((one) => one.kind === kind).map((one) => one.property))
  const names =
    others.length < 2
      ? commaList([first!, ...others])
      : t('{list} and {n} more', { list: first!, n: others.length })
  return toned(tone, `${t(words)} ${names}`)
}

const KINDS = [
  ['broken', phrase('violated'), 'bad'],
  ['gaveUp', phrase('gave up'), 'warn'],
  ['held', phrase('held'), 'good'],
] as const satisfies readonly (readonly [CellState['verdicts'][number]['kind'], string, Tone])[]
