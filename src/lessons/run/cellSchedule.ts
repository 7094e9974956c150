/**
 * Decides which cells must run before each cell of a printed lesson. Most of a lesson's time goes to its evidence, of
 * which only the cells that a printed claim cites are needed, and only once that claim is reached.
 */

import { findCommand } from '../../core/scenario/selectCommand.ts'
import type { Command } from '../../core/scenario/session.ts'
import { type Cell, cellsOf, isRun, type Lesson, type RunCell } from '../format/lesson.ts'

export class CellSchedule {
  /** The needed cells that haven't been handed out yet, in the lesson's order. */
  private pending: readonly RunCell[]

  constructor(
    lesson: Lesson,
    printed: readonly Cell[],
    private readonly commands: readonly Command[],
  ) {
    const needed = printed.flatMap(resultsUsedBy)
    this.pending = cellsOf(lesson)
      .filter(isRun)
      .filter((cell) => needed.includes(cell.id) || this.savesRun(cell))
  }

  /**
   * Returns the ids of the cells to run before `cell` is printed, each only once. Any cell can load a saved run, so
   * no cell is run out of order with a cell that saves one.
   */
  takeFor(cell: Cell): string[] {
    const used = resultsUsedBy(cell)
    const lastUsed = this.pending.findLastIndex(({ id }) => used.includes(id))
    const lastSave = this.pending.slice(0, lastUsed + 1).findLastIndex((one) => this.savesRun(one))
    const due = this.pending.filter(({ id }, index) => index <= lastSave || used.includes(id))
    this.pending = this.pending.filter((one) => !due.includes(one))
    return due.map(({ id }) => id)
  }

  private savesRun(cell: RunCell): boolean {
    if (cell.kind !== 'scenario') return false
    return cell.commands.some(({ text }) => {
      const [name = ''] = text.trim().split(/\s/, 1)
      return findCommand(this.commands, name)?.savesRun === true
    })
  }
}

/** Returns the ids of the cells whose results appear in `cell`. */
function resultsUsedBy(cell: Cell): string[] {
  if (cell.kind === 'claim') return cell.proof.map((proof) => proof.cell)
  return isRun(cell) ? [cell.id] : []
}
