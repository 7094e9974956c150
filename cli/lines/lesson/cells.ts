/** The cells of a lesson as styled lines: the same for the screen and for plain text. */

import { type Line, plain, type Span, type Tone, toned } from '../../../src/base/view.ts'
import { highlight } from '../../../src/draw/highlight.ts'
import { renderMarkdown, wrapCode } from '../../../src/draw/markdown.ts'
import { renderView } from '../../../src/draw/text.ts'
import { cutLine, justify, lineWidth, textWidth, wrapSpans } from '../../../src/draw/wrap.ts'
import type { ChallengeCell, RunCell } from '../../../src/lesson/lesson.ts'
import type { CellState } from '../../../src/notebook/cellState.ts'
import type { Exchange } from '../../../src/notebook/savedNotebook.ts'
import { rowAround } from '../problem.ts'
import { type CellLines, type CellLook, indent, nameOf, titleLine } from './cellParts.ts'
import { claimLines } from './claimCell.ts'
import { predictLines } from './predictCell.ts'
import { boxLines, type TextBox } from './textBox.ts'

/** A cell at most `width` columns wide, with a bar at the left that shows how far it reaches. */
export function cellLines(look: CellLook, width: number): CellLines {
  const { lines, resultAt } = contentOf(look, Math.max(10, width - 2))
  return { lines: lines.map((line) => cutLine([BAR, ...line], width)), resultAt }
}

const BAR: Span = { text: '│ ', tone: 'dim' }
const HEAVY_BAR: Span = { text: '┃ ', tone: 'strong' }

/** A line of a cell that the keys are about. */
export function withHeavyBar(line: Line): Line {
  return line[0]?.text === BAR.text ? [HEAVY_BAR, ...line.slice(1)] : line
}

function contentOf(look: CellLook, width: number): CellLines {
  const { cell } = look.state
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      return runLines(cell, look, width)
    case 'predict':
      return { lines: predictLines(cell, look, width), resultAt: 0 }
    case 'claim':
      return { lines: claimLines(cell, look, width), resultAt: 0 }
    case 'challenge':
      return challengeLines(cell, look, width)
  }
}

function runLines(cell: RunCell, look: CellLook, width: number): CellLines {
  const [mark, tone] = runMark(look)
  const name = nameOf(cell, cell.kind === 'ts' ? 'TypeScript' : 'run')
  const whole = status(look)
  const hasRoom = textWidth(`${mark} ${name} `) + lineWidth(whole) <= width
  const text = [
    titleLine(mark, tone, name, hasRoom ? whole : status(look, true), width),
    ...(look.box === null
      ? sourceLines(cell, width)
      : boxLines(look.box, boxWidth(width)).lines.map((line) => [BOX_MARGIN, ...line])),
  ]
  return withExchanges([...text, ...outcomeLines(look.state, width)], text.length, look.exchanges, width)
}

/** What was typed last is what the learner looks for. */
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

function runMark({ state, ranBefore }: CellLook): readonly [string, Tone] {
  if (state.status === 'failed' || state.verdicts.some(({ kind }) => kind === 'broken')) return ['✗', 'bad']
  return state.status === 'done' || (ranBefore && state.older === null) ? ['✓', 'good'] : ['▷', 'code']
}

function sourceLines(cell: RunCell, width: number): Line[] {
  if (cell.kind === 'scenario') return cell.commands.flatMap(({ text }) => commandLines(text, width))
  return highlight(cell.source, 'ts').flatMap((line) => wrapCode(line, width, BOX_MARGIN.text))
}

/** What is being written stands this far in. */
const BOX_MARGIN: Span = { text: '    ', tone: 'plain' }

/** The width of a text that is written in a cell of the inner width given. */
function boxWidth(inner: number): number {
  return inner - BOX_MARGIN.text.length
}

/** Where the cursor stands in the lines of a cell that is being written. */
export function boxCursor(box: TextBox, width: number): { readonly x: number; readonly y: number } {
  const { cursor } = boxLines(box, boxWidth(Math.max(10, width - 2)))
  return { x: 2 + BOX_MARGIN.text.length + cursor.x, y: 1 + cursor.y }
}

/** At the right end of the first line: whose text it is, and what came of the run. A short one has only the verdict. */
function status(look: CellLook, isShort = false): Line {
  const { cell } = look.state
  const own = cell.kind === 'scenario' || cell.kind === 'ts' ? cell.own : null
  const now = runStatus(look, isShort)
  if (own === null || (isShort && now.length > 0)) return now
  return [...toned('warn', OWN[own]), ...(now.length > 0 ? toned('dim', ' · ') : []), ...now]
}

const OWN = {
  changed: 'changed by you',
  outdated: 'changed by you, then by the lesson',
  scratch: 'yours',
} as const

function runStatus({ state, isRunning, isPlain, ranBefore, box }: CellLook, isShort: boolean): Line {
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

/** What broke, or else what gave up, or else what held: `broken EffectOnce`; without names if it is short. */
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

/** The line, and under it the caret at its place. Other problems have no caret. */
function problemText(problem: string, width: number): Line[] {
  const [, line, place, says] = /^(.*)\n( *)(\^ [\s\S]*)$/.exec(problem) ?? []
  if (line === undefined) return wrapSpans(toned('bad', problem), width)
  const { row, column } = rowAround(line, place!.length, width)
  const margin = plain(' '.repeat(column))
  return [toned('bad', row), ...wrapSpans(toned('bad', says!), width, { first: margin, rest: margin })]
}

/** A line that was typed, and what came of it. */
export function exchangeLines(exchange: Exchange, width: number): Line[] {
  const output = exchange.output === null ? [] : indent(renderView(exchange.output, { width: width - 2 }))
  const note = exchange.note === null ? [] : indent(wrapSpans(toned('dim', exchange.note), width - 2))
  const typed = exchange.line.split('\n').flatMap((line) => commandLines(line, width))
  return [plain(''), ...typed, ...(exchange.problem ?? []), ...output, ...note]
}

function challengeLines(cell: ChallengeCell, look: CellLook, width: number): CellLines {
  const { goal, state, exchanges } = look
  const isDone = goal?.done === true || state.status === 'done' || look.ranBefore
  const text = [
    ...challengeTitle(cell, isDone, goal === null ? [] : stepSigns(goal.steps, cell.steps), width),
    ...indent(renderMarkdown(cell.says, width - 2)),
    ...cell.commands.flatMap(({ text }) => commandLines(text, width)),
  ]
  // The picture shows what a line did. Only what it says besides that stands below: a mistake, or an answer.
  const last = exchanges.at(-1)
  const isNews = last !== undefined && (last.problem !== null || last.output !== null)
  const picture = [...text, ...outcomeLines(state, width), ...goalLines(look, width)]
  return {
    lines: [...picture, ...(isNews ? exchangeLines(last, width) : [])],
    // What was done last stands at the end of the picture.
    resultAt: goal === null ? text.length : picture.length - 1,
  }
}

/** In two lines where one is too narrow for the property and the number of steps. */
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

/** `●●○○ 2 of 4 steps`. */
function stepSigns(steps: number, most: number): Line {
  const signs =
    most > 12 ? '' : `${'●'.repeat(Math.min(steps, most))}${'○'.repeat(Math.max(0, most - steps))} `
  return toned(steps > most ? 'warn' : 'plain', `${signs}${steps} of ${most} steps`)
}

/** How far a challenge is. */
function goalLines({ goal, isPlain, state: { cell } }: CellLook, width: number): Line[] {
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
