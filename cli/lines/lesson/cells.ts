/** Renders lesson cells as styled lines, for both the screen and plain text output. */

import { type Line, plain, type Span, type Tone, toned } from '../../../src/base/view.ts'
import { highlight } from '../../../src/draw/highlight.ts'
import { renderMarkdown, wrapCode } from '../../../src/draw/markdown.ts'
import { renderView } from '../../../src/draw/text.ts'
import { cutLine, justify, lineWidth, textWidth, wrapSpans } from '../../../src/draw/wrap.ts'
import type { ChallengeCell, RunCell } from '../../../src/lesson/lesson.ts'
import type { CellState } from '../../../src/notebook/cellState.ts'
import type { Exchange } from '../../../src/notebook/savedNotebook.ts'
import { rowAround } from '../problem.ts'
import { type CellLines, type CellProps, indent, nameOf, titleLine } from './cellParts.ts'
import { claimLines } from './claimCell.ts'
import { predictLines } from './predictCell.ts'
import { boxLines, type TextBox } from './textBox.ts'

/** Renders a cell within `width` columns, with a vertical bar along its left edge. */
export function cellLines(props: CellProps, width: number): CellLines {
  const { lines, resultAt } = contentOf(props, Math.max(10, width - 2))
  return { lines: lines.map((line) => cutLine([BAR, ...line], width)), resultAt }
}

const BAR: Span = { text: '│ ', tone: 'dim' }
const HEAVY_BAR: Span = { text: '┃ ', tone: 'strong' }

/** Replaces a line's left bar with the heavy bar that marks the focused cell. */
export function withHeavyBar(line: Line): Line {
  return line[0]?.text === BAR.text ? [HEAVY_BAR, ...line.slice(1)] : line
}

function contentOf(props: CellProps, width: number): CellLines {
  const { cell } = props.state
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      return runLines(cell, props, width)
    case 'predict':
      return { lines: predictLines(cell, props, width), resultAt: 0 }
    case 'claim':
      return { lines: claimLines(cell, props, width), resultAt: 0 }
    case 'challenge':
      return challengeLines(cell, props, width)
  }
}

function runLines(cell: RunCell, props: CellProps, width: number): CellLines {
  const [mark, tone] = runMark(props)
  const name = nameOf(cell, cell.kind === 'ts' ? 'TypeScript' : 'run')
  const whole = status(props)
  const hasRoom = textWidth(`${mark} ${name} `) + lineWidth(whole) <= width
  const text = [
    titleLine(mark, tone, name, hasRoom ? whole : status(props, true), width),
    ...(props.box === null
      ? sourceLines(cell, width)
      : boxLines(props.box, boxWidth(width)).lines.map((line) => [BOX_MARGIN, ...line])),
  ]
  return withExchanges([...text, ...outcomeLines(props.state, width)], text.length, props.exchanges, width)
}

/** Appends the prompt exchanges to a cell and points `resultAt` at the latest one. */
function withExchanges(
  lines: readonly Line[],
  resultAt: number,
  exchanges: readonly Exchange[],
  width: number,
): CellLines {
  const typed = exchanges.map((exchange) => exchangeLines(exchange, width))
  const before = typed.slice(0, -1).reduce((sum, one) => sum + one.length, lines.length)
  return { lines: [...lines, ...typed.flat()], resultAt: typed.length > 0 ? before : resultAt }
}

function runMark({ state, ranBefore }: CellProps): readonly [string, Tone] {
  if (state.status === 'failed' || state.verdicts.some(({ kind }) => kind === 'broken')) return ['✗', 'bad']
  return state.status === 'done' || (ranBefore && state.older === null) ? ['✓', 'good'] : ['▷', 'code']
}

function sourceLines(cell: RunCell, width: number): Line[] {
  if (cell.kind === 'scenario') return cell.commands.flatMap(({ text }) => commandLines(text, width))
  return highlight(cell.source, 'ts').flatMap((line) => wrapCode(line, width, BOX_MARGIN.text))
}

/** The left margin of text that is being edited. */
const BOX_MARGIN: Span = { text: '    ', tone: 'plain' }

/** Returns the editor's width, given the cell's inner width. */
function boxWidth(inner: number): number {
  return inner - BOX_MARGIN.text.length
}

/** Returns the cursor position relative to the cell that is being edited. */
export function boxCursor(box: TextBox, width: number): { readonly x: number; readonly y: number } {
  const { cursor } = boxLines(box, boxWidth(Math.max(10, width - 2)))
  return { x: 2 + BOX_MARGIN.text.length + cursor.x, y: 1 + cursor.y }
}

/**
 * Renders the status in a cell's title, which shows whether the learner edited the cell and how its run
 * ended. If both apply, the short form shows only the result of the run.
 */
function status(props: CellProps, isShort = false): Line {
  const { cell } = props.state
  const own = cell.kind === 'scenario' || cell.kind === 'ts' ? cell.own : null
  const now = runStatus(props, isShort)
  if (own === null || (isShort && now.length > 0)) return now
  return [...toned('warn', OWN[own]), ...(now.length > 0 ? toned('dim', ' · ') : []), ...now]
}

const OWN = {
  changed: 'changed by you',
  outdated: 'changed by you, then by the lesson',
  scratch: 'yours',
} as const

function runStatus({ state, isRunning, isPlain, ranBefore, box }: CellProps, isShort: boolean): Line {
  if (isRunning) return toned('warn', 'running ...')
  if (box !== null) return toned('code', 'Esc keeps it, Ctrl-R runs it')
  if (state.older !== null) return toned('warn', 'of an older text')
  if (state.status === 'failed') return toned('bad', 'stopped')
  if (state.status === 'done' && state.matches === false) return toned('warn', 'differs from the lesson')
  if (state.status === 'done' && state.verdicts.length > 0) return verdictWords(state.verdicts, isShort)
  if (isPlain) return []
  if (state.status === 'done') return toned('dim', 'ran')
  return toned('dim', ranBefore ? 'ran before' : 'not run yet')
}

/** Summarizes the most severe verdicts, as in `broken EffectOnce`. The short form omits property names. */
function verdictWords(verdicts: CellState['verdicts'], isShort: boolean): Line {
  const [kind, words, tone] = KINDS.find(([kind]) => verdicts.some((one) => one.kind === kind))!
  if (isShort) return toned(tone, words)
  const [first, ...others] = new Set(verdicts.filter((one) => one.kind === kind).map((one) => one.property))
  const more =
    others.length === 0 ? '' : others.length === 1 ? `, ${others[0]}` : ` and ${others.length} more`
  return toned(tone, `${words} ${first}${more}`)
}

const KINDS = [
  ['broken', 'broken', 'bad'],
  ['gaveUp', 'gave up', 'warn'],
  ['held', 'held', 'good'],
] as const satisfies readonly (readonly [CellState['verdicts'][number]['kind'], string, Tone])[]

function commandLines(text: string, width: number): Line[] {
  const [word = '', ...rest] = text.split(' ')
  const spans: Line = [
    { text: word, tone: 'code' },
    { text: rest.length > 0 ? ` ${rest.join(' ')}` : '', tone: 'plain' },
  ]
  return wrapSpans(spans, width, { first: toned('dim', '  > '), rest: plain('      ') })
}

function outcomeLines({ output, problem }: CellState, width: number): Line[] {
  return [
    ...(output === null ? [] : [plain(''), ...indent(renderView(output, { width: width - 2 }))]),
    ...(problem === null ? [] : [plain(''), ...indent(problemText(problem, width - 2))]),
  ]
}

/** Renders an error, keeping its caret (if it has one) aligned with the offending line. */
function problemText(problem: string, width: number): Line[] {
  const [, line, place, says] = /^(.*)\n( *)(\^ [\s\S]*)$/.exec(problem) ?? []
  if (line === undefined) return wrapSpans(toned('bad', problem), width)
  const { row, column } = rowAround(line, place!.length, width)
  const margin = plain(' '.repeat(column))
  return [toned('bad', row), ...wrapSpans(toned('bad', says!), width, { first: margin, rest: margin })]
}

/** Renders a line entered at the prompt and its result. */
export function exchangeLines(exchange: Exchange, width: number): Line[] {
  const output = exchange.output === null ? [] : indent(renderView(exchange.output, { width: width - 2 }))
  const note = exchange.note === null ? [] : indent(wrapSpans(toned('dim', exchange.note), width - 2))
  const typed = exchange.line.split('\n').flatMap((line) => commandLines(line, width))
  return [plain(''), ...typed, ...(exchange.problem ?? []), ...output, ...note]
}

function challengeLines(cell: ChallengeCell, props: CellProps, width: number): CellLines {
  const { goal, state, exchanges } = props
  const isDone = goal?.done === true || state.status === 'done' || props.ranBefore
  const text = [
    ...challengeTitle(cell, isDone, goal === null ? [] : stepSigns(goal.steps, cell.steps), width),
    ...indent(renderMarkdown(cell.says, width - 2)),
    ...cell.commands.flatMap(({ text }) => commandLines(text, width)),
  ]
  // The diagram already shows each line's effect, so print the last line only if it produced an error or
  // output.
  const last = exchanges.at(-1)
  const showsLast = last !== undefined && (last.problem !== null || last.output !== null)
  const diagram = [...text, ...outcomeLines(state, width), ...goalLines(props, width)]
  return {
    lines: [...diagram, ...(showsLast ? exchangeLines(last, width) : [])],
    // The latest step is at the end of the diagram.
    resultAt: goal === null ? text.length : diagram.length - 1,
  }
}

/** Renders a challenge's title, on two lines if the property and step limit don't fit on one. */
function challengeTitle(
  { property, steps }: ChallengeCell,
  isDone: boolean,
  signs: Line,
  width: number,
): Line[] {
  const mark = isDone ? '✓' : ''
  const goal = `Your turn: break ${property}`
  const within = `in at most ${steps} ${steps === 1 ? 'step' : 'steps'}`
  const whole = titleLine(mark, 'good', `${goal} ${within}`, signs, width)
  if (textWidth(`${mark} ${goal} ${within}`) <= width) return [whole]
  return [titleLine(mark, 'good', goal, [], width), justify(toned('strong', `  ${within}`), signs, width)]
}

/** Renders a step counter such as `●●○○ 2 of 4 steps`. */
function stepSigns(steps: number, max: number): Line {
  const signs = max > 12 ? '' : `${'●'.repeat(Math.min(steps, max))}${'○'.repeat(Math.max(0, max - steps))} `
  return toned(steps > max ? 'warn' : 'plain', `${signs}${steps} of ${max} steps`)
}

/** Renders the message that describes the progress of a challenge. */
function goalLines({ goal, isPlain, state: { cell } }: CellProps, width: number): Line[] {
  if (isPlain || cell.kind !== 'challenge') return []
  const isOver = goal !== null && goal.steps > cell.steps
  const [tone, words]: readonly [Tone, string] =
    goal === null
      ? ['plain', 'Enter begins, and opens the prompt.']
      : goal.done
        ? ['good', `✓ ${sentence(goal.says)}`]
        : isOver
          ? ['warn', `${sentence(goal.says)} Type back to take back the last step.`]
          : [
              'plain',
              goal.steps === 0 ? '' : `${cell.property} still holds. Type back to take back the last step.`,
            ]
  return words === '' ? [] : [plain(''), ...indent(wrapSpans(toned(tone, words), width - 2))]
}

function sentence(words: string): string {
  return `${words.slice(0, 1).toUpperCase()}${words.slice(1)}.`
}
