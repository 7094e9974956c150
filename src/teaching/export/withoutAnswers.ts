/**
 * Turns a lesson into a worksheet that reveals no answers.
 *
 * Up to the first question, the worksheet includes all prose and runnable cells. After that it keeps only the
 * questions, claims and challenges, because the prose between them gives the answers away.
 */
import { t } from '../../core/base/text/language.ts'
import {
  chainTo,
  isRun,
  type Lesson,
  type Part,
  type RunCell,
  type ScenarioCell,
} from '../../lessons/format/lesson.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { withoutEvidence } from '../../lessons/format/structure/evidence.ts'
import { isBlank, markdownOf, outlineOf } from '../../lessons/format/structure/outline.ts'
import { IDLE } from '../../lessons/run/cellState.ts'
import type { ExportInput } from './exportInput.ts'

export function withoutAnswers({ lesson, cells }: ExportInput): ExportInput {
  const { parts: reading } = beforeQuestions(lesson)
  const tasks = tasksOf(lesson, reading.length)
  const seen = new Set(reading.flatMap((part) => (part.kind === 'cell' ? [part.cell.id] : [])))
  return {
    lesson: {
      ...lesson,
      parts: [
        ...cleanlyCut(lesson.parts, reading.length),
        ...(tasks.length === 0 ? [] : [intro(lesson)]),
        ...tasks,
      ],
    },
    cells: [
      ...cells.filter(({ cell }) => seen.has(cell.id)),
      ...tasks.flatMap((part) => (part.kind === 'cell' ? [{ cell: part.cell, ...IDLE }] : [])),
    ],
    isTaskSheet: true,
  }
}

/**
 * Returns the lesson up to its first question, claim or challenge. A worksheet needs to run only these cells.
 */
export function beforeQuestions(lesson: Lesson): Lesson {
  const first = lesson.parts.findIndex(
    (part) => part.kind === 'cell' && !isRun(part.cell) && !['lab', 'algorithm'].includes(part.cell.kind),
  )
  return first < 0 ? lesson : { ...lesson, parts: lesson.parts.slice(0, first) }
}

function intro({ id }: Lesson): Part {
  const markdown = [
    `## ${t('Your tasks')}`,
    t(
      'What follows in the lesson tells the answers, so it is not on this sheet. Work with the lesson open: {command}.',
      { command: `\`${SHARED_PROGRAM} learn ${id}\`` },
    ),
  ].join('\n\n')
  return { kind: 'prose', markdown, line: 0 }
}

/**
 * Returns the questions, claims and challenges, starting from the part at index `first`. Each question is
 * followed by the scenario cell that answers it.
 */
function tasksOf(lesson: Lesson, first: number): readonly Part[] {
  let followsQuestion = false
  let task = 0
  return withoutEvidence(lesson)
    .parts.slice(first)
    .flatMap((part): readonly Part[] => {
      if (part.kind === 'prose' || part.cell.kind === 'algorithm') return []
      const { cell, line } = part
      if (!isRun(cell) && cell.kind !== 'lab') {
        followsQuestion = cell.kind === 'predict' && !cell.isProblem
        return [{ kind: 'prose', markdown: `### ${t('Task {n}', { n: ++task })}`, line }, part]
      }
      if (!followsQuestion || cell.kind === 'ts') return []
      followsQuestion = false
      if (cell.kind === 'lab')
        return [{ kind: 'cell', cell: { ...cell, id: `task-${task}`, expected: null }, line }]
      return [{ kind: 'cell', cell: standaloneRun(lesson, cell, `task-${task}`), line }]
    })
}

/**
 * Makes a cell self-contained by prepending the commands that it depends on. The cell is also renamed,
 * and loses its comments, because its id, caption or narration could give the answer away.
 */
function standaloneRun(lesson: Lesson, cell: ScenarioCell, id: string): RunCell {
  const commands = chainTo(lesson, cell).flatMap((one) => (one.kind === 'scenario' ? one.commands : []))
  const source = commands.map(({ text }) => text).join('\n')
  return { kind: 'scenario', id, line: cell.line, commands, source, expected: null, own: null }
}

/** Returns the first parts without a trailing heading, which introduced a question, and with their folds ended. */
function cleanlyCut(parts: readonly Part[], count: number): readonly Part[] {
  const outline = outlineOf(parts)
  const kept = outline.filter(({ index }) => index < count)
  const last = kept.findLast((segment) => !isBlank(segment))
  const heading = count < parts.length && last?.role === 'heading' && last.depth > 1 ? last : null
  const ends = '\n\n</details>'.repeat(outline[kept.length]?.folds ?? 0)
  const cut = parts.slice(0, count).map((part, i): Part => {
    if (part.kind === 'cell') return part
    return { ...part, markdown: markdownOf(kept.filter((one) => one.index === i && one !== heading)) }
  })
  return ends === '' ? cut : [...cut, { kind: 'prose', markdown: ends, line: 0 }]
}
