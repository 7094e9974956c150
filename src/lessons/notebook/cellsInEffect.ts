/** Finds the cells that determine the state in which a line, typed at some place of a page, would run. */

import { findCommand } from '../../core/scenario/selectCommand.ts'
import type { Command } from '../../core/scenario/session.ts'
import { chainTo, isAppCell, type Lesson, type RunCell } from '../format/lesson.ts'

/** Returns those of the cells `above` that belong to the current run or to a saved one, or may declare names, in order. */
export function cellsInEffect(
  lesson: Lesson,
  above: readonly RunCell[],
  commands: readonly Command[],
): RunCell[] {
  const savesRun = (cell: RunCell): boolean =>
    cell.kind === 'scenario' &&
    cell.commands.some(({ text }) => findCommand(commands, text.trim().split(/\s/, 1)[0]!)?.savesRun)
  const shared = above.filter((cell) => !isAppCell(cell))
  const ends = [...shared.filter((cell) => cell.kind === 'ts' || savesRun(cell)), ...shared.slice(-1)]
  const needed = new Set(ends.flatMap((cell) => chainTo(lesson, cell)).map(({ id }) => id))
  return above.filter(({ id }) => needed.has(id))
}
