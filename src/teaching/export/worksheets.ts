/** Makes several versions of a worksheet, which differ in their generated problems, and the key to each. */

import { t } from '../../core/base/text/language.ts'
import { type Cell, cellsOf, type Lesson, type Part } from '../../lessons/format/lesson.ts'
import { modelAnswer } from '../../lessons/format/modelAnswer.ts'
import { shownOptions } from '../../lessons/format/optionOrder.ts'
import { feedbackOn } from '../../lessons/format/problem/feedback.ts'
import { versionCell, versionsOf } from '../../lessons/format/problem/versionCells.ts'
import { VERDICT_WORDS } from '../../lessons/run/claimWords.ts'
import type { ExportInput } from './exportInput.ts'

/** Returns the number of sheets that share no version of a problem. */
export function sheetCount(lesson: Lesson): number {
  const counts = cellsOf(lesson).flatMap((cell) => {
    if (cell.kind !== 'predict' || cell.generated?.versions === undefined) return []
    return Math.floor(cell.generated.versions.length / cell.generated.family.shown)
  })
  return counts.length === 0 ? 1 : Math.min(...counts)
}

/** Sheet 1 has the lesson's own versions. */
export function sheetOf(lesson: Lesson, sheet: number): Lesson {
  const parts = lesson.parts.flatMap((part): Part[] => {
    if (part.kind === 'prose' || part.cell.kind !== 'predict' || part.cell.generated === undefined)
      return [part]
    const { shown } = part.cell.generated.family
    return versionsOf(part.cell)
      .slice((sheet - 1) * shown, sheet * shown)
      .map((cell, i) => ({
        ...part,
        cell: i === 0 ? cell : versionCell(cell.id, { ...cell.generated!, isRepeat: true }),
      }))
  })
  return { ...lesson, title: t('{title}, sheet {n}', { title: lesson.title, n: sheet }), parts }
}

/** Lists the answer to each task of a worksheet, which `withoutAnswers` has made. */
export function answerKey({ lesson }: ExportInput): ExportInput {
  const parts = cellsOf(lesson)
    .flatMap((cell) => answerTo(cell) ?? [])
    .map(
      (answer, i): Part => ({
        kind: 'prose',
        markdown: `## ${t('Task {n}', { n: i + 1 })}\n\n${answer}\n\n`,
        line: 0,
      }),
    )
  const title = t('Key to {title}', { title: lesson.title })
  return { lesson: { ...lesson, title, parts, exercises: [] }, cells: [], isTaskSheet: true }
}

/** Returns null for a cell that isn't a task. */
function answerTo(cell: Cell): string | null {
  switch (cell.kind) {
    case 'predict':
      return shownOptions(cell)
        .flatMap(({ text, right, ...option }, i) =>
          right ? [`**${t('Answer {n}: {text}', { n: i + 1, text })}**`, ...feedbackOn(cell, option)] : [],
        )
        .join('\n\n')
    case 'claim':
      return `**${t(VERDICT_WORDS[cell.verdict])}**\n\n${cell.conclusion ?? ''}`
    case 'question':
      return modelAnswer(cell)
    case 'challenge':
      return ['```text', ...cell.solution, '```'].join('\n')
    default:
      return null
  }
}
