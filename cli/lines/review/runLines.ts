/** Renders the run behind a flashcard: the commands that lead up to it, and its output. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { chainTo, type RunCell } from '../../../src/lessons/format/lesson.ts'
import type { Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import type { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { commandLines, outcomeLines } from '../lesson/cellOutput.ts'
import { type Layout, note } from './flashcardLines.ts'

/** `outcome` is null while the cell is running. */
export function runLines(notebook: LessonRun, run: RunCell, outcome: Outcome | null, layout: Layout): Line[] {
  const { width, aloud } = layout
  const commands = chainTo(notebook.lesson, run)
    .flatMap((cell) => (cell.kind === 'ts' ? cell.source.split('\n') : cell.commands.map(({ text }) => text)))
    .flatMap((text) => commandLines(text, width))
  if (outcome === null) return [...commands, [], ...note(t('running ...'), width)]
  if (outcome.kind !== 'done') {
    const reason = outcome.kind === 'ended' ? outcome.says : outcome.problem.message
    return [...commands, [], ...wrapSpans(toned('bad', t('The run failed: {reason}', { reason })), width)]
  }
  const state = notebook.cells.find(({ cell }) => cell.id === run.id)!
  if (!aloud || state.output === null) return [...commands, ...outcomeLines(state, width).lines]
  return [...commands, [], ...renderView(state.output, { width, sentences: true })]
}
