/** Displays a lesson in every form that a learner can see, and lists the English in it. */

import { newLessonRun, runAllCells } from '../../../cli/course/kernels/newSession.ts'
import { describeFigure } from '../../../cli/lines/figure/describeFigure.ts'
import { panelAsWritten, propertyLines } from '../../../cli/lines/figure/figureLines.ts'
import { figureScreenLines } from '../../../cli/lines/figure/figureScreenLines.ts'
import { piecesOf } from '../../../cli/lines/lesson/pieces.ts'
import { type Line, lineText } from '../../../src/core/base/views/view.ts'
import { lineWidth } from '../../../src/core/draw/wrap.ts'
import { cellsOf, isAppCell, type Lesson, type Part } from '../../../src/lessons/format/lesson.ts'
import { evidenceOf, withoutEvidence } from '../../../src/lessons/format/structure/evidence.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { lessonAloud, linearLesson } from '../../cli/printedLesson.ts'
import { englishIn, PROTOCOL_SOURCE } from './pseudoLanguage.ts'

const WIDTH = 80
const QUOTES_CODE = /^show (?:flaw|code(?!.* (?:summary|steps)$))/m

/** Returns the lesson's commands, code and ids, without their comments and their expected output. */
export function namesIn(lesson: Lesson): string {
  const code = cellsOf(lesson).flatMap((cell) => [
    cell.id,
    cell.generated || ['scenario', 'challenge', 'lab', 'ts'].includes(cell.kind)
      ? cell.source.split('\n----')[0]
      : '',
  ])
  // A card defines variables, and a figure selects them.
  const variables = cellsOf(lesson).flatMap(({ kind, source }) =>
    source.match(kind === 'algorithm' ? /^ +[\w, ]+(?=:)/gm : /(?<=^# Show:).*/gm),
  )
  // A request that returns nothing has this result.
  const results = cellsOf(lesson).some(isAppCell) ? ['undefined'] : []
  return [...code, ...variables, ...results, ...lesson.exercises].join('\n').replace(/^\s*(?:#|\/\/).*/gm, '')
}

function isClaim(part: Part): boolean {
  return part.kind === 'cell' && part.cell.kind === 'claim'
}

/** Runs the lesson's own cells. The evidence takes far longer, and only its claims are translated. */
export async function resultsOf(lesson: Lesson): Promise<readonly CellState[]> {
  const parts = withoutEvidence(lesson).parts.filter((part) => !isClaim(part))
  return (await runAllCells({ ...lesson, parts })).cells
}

/** Also reports the lines that don't fit. Claims are shown as proven. */
export function englishInLesson(whole: Lesson, results: readonly CellState[]): readonly string[] {
  const parts = [...withoutEvidence(whole).parts, ...evidenceOf(whole).filter(isClaim)]
  const lesson = { ...whole, parts, evidenceLine: undefined }
  const notebook = newLessonRun(lesson)
  const states = notebook.record.states.map((state) => ({
    ...(results.find(({ cell }) => cell.id === state.cell.id) ?? { ...state, status: 'done' }),
    cell: state.cell,
  }))
  notebook.adopt({ ...notebook.record, states }, notebook.session)
  const names = namesIn(whole)
  // Citations and the blocks of code in the prose are not translated.
  const pieces = piecesOf(lesson)
    .filter(({ kind }) => kind !== 'sources')
    .map(withoutCode)
  const inTerminal = pieces.flatMap((piece) => {
    const drawn = [
      ...linearLesson(notebook, WIDTH, [piece]),
      ...(piece.kind === 'cell' ? figureSteps(notebook, piece.cell.id) : []),
    ]
    const lines = [...drawn, ...lessonAloud(notebook, WIDTH, [piece])]
    // A screen reader also hears the commands that a cell takes over from an earlier one.
    const isCode = (text: string): boolean =>
      piece.kind === 'cell' && cellsOf(lesson).some((cell) => isQuoted(text, cell))
    return [
      ...englishIn(
        lines.map(withoutCommands).filter((text) => !isCode(text)),
        names,
      ),
      ...drawn.filter((line) => lineWidth(line) > WIDTH).map((line) => `too wide  <<  ${lineText(line)}`),
    ]
  })
  const page = textOf(
    exportHtml({ lesson: { ...lesson, sources: [], parts: parts.map(withoutCode) }, cells: notebook.cells }),
  )
  const onPage = page.filter((text) => !cellsOf(lesson).some((cell) => isQuoted(text, cell)))
  return [...new Set([...inTerminal, ...englishIn(onPage, names)])]
}

function figureSteps({ lesson, cells }: LessonRun, id: string): Line[] {
  const { cell, figure: run } = cells.find((one) => one.cell.id === id)
  const figure = describeFigure(lesson, cell)
  if (figure === null || run === undefined) return []
  const steps = run.steps.flatMap(
    (_, index) =>
      figureScreenLines(
        figure,
        { run: { ...run, views: [] }, index, panel: panelAsWritten(figure) },
        WIDTH,
        40,
      ).lines,
  )
  return [...steps, ...propertyLines(run, WIDTH)]
}

function withoutCode(part) {
  if (part.kind !== 'prose') return part
  const markdown = part.markdown.replace(/^```(\w+).*?^```$/gms, (block, language) =>
    /^(?:flow|lanes|text)$/.test(language) ? block : '',
  )
  return { ...part, markdown }
}

function withoutCommands(line: Line): string {
  return lineText(line.map((span) => (span.tone === 'code' ? { ...span, text: '·' } : span)))
}

/** Tells whether a line is the cell's own source, or part of a listing of code that it asked for. */
function isQuoted(text: string, { kind, source, isApp }): boolean {
  const unnumbered = isApp ? text.replace(/^[\s│]*\d+:? /, '') : text
  const code = unnumbered.replace(/^(?:伪文: )?[\s│+-]*(?:\/\/ )?|\s+$/g, '')
  if (!['scenario', 'challenge', 'lab', 'ts'].includes(kind) || code.includes('伪')) return false
  const commands = source.split('\n----').at(kind === 'challenge' ? -1 : 0)
  if (commands.includes(code)) return true
  return QUOTES_CODE.test(commands) && (/[(){}=]|\/\//.test(text) || PROTOCOL_SOURCE.includes(code))
}

/** Returns the lines of a page's text, including what a screen reader says, but not its code. */
export function textOf(html: string): readonly string[] {
  return html
    .replace(/<(style|script|code|head)\b.*?<\/\1>|<pre class="(?:code|commands)".*?<\/pre>/gs, '')
    .replace(/<pre tabindex="0"><span data-line=.*?<\/pre>/gs, '')
    .replace(/<wbr>|<s>abc<\/s>/g, '')
    .replace(/<[^>]* aria-label="([^"]*)"[^>]*>/g, '\n$1\n')
    .replace(/<\/?(?:span|b|strong|em|a)\b[^>]*>/g, (tag) => (tag.startsWith('</span') ? ' · ' : ''))
    .replace(/<[^>]*>/g, '\n')
    .replace(/&(\w+|#\d+);/g, (_, name) => ({ quot: '"', lt: '<', gt: '>', amp: '&' })[name] ?? ' ')
    .split('\n')
}
