/** Restores the states of a lesson's cells from their saved results. */

import { dropComments } from '../../core/draw/markdown/comments.ts'
import { isSameSource } from '../format/comments/cellComments.ts'
import { type Cell, cellsOf, chainTo, isRun, type Lesson } from '../format/lesson.ts'
import { type CellState, IDLE, viewsOf } from './cellState.ts'
import { matchCell } from './matchCell.ts'
import { problemWords } from './problemWords.ts'
import type { SavedCell } from './savedResults.ts'

/** Returns the state of every cell by its id, in the lesson's order. A cell without a result is in its initial state. */
export function restoreStates(lesson: Lesson, saved: readonly SavedCell[]): Map<string, CellState> {
  const byId = new Map(saved.toReversed().map((one) => [one.id, one]))
  return new Map(
    cellsOf(lesson).map((cell) => {
      const [initial, own] = [initialState(cell), byId.get(cell.id)]
      if (own === undefined || initial.status === 'failed') return [cell.id, initial]
      return [cell.id, restoreCell(lesson, cell, own)]
    }),
  )
}

/** Returns the value of `SavedCell.above` for which a result of `cell` is still current. */
export function identifyAbove(lesson: Lesson, cell: Cell): string {
  if (!isRun(cell)) return ''
  return chainTo(lesson, cell)
    .slice(0, -1)
    .map((one) => one.source)
    .concat(lesson.notebook?.codeHash ?? [])
    .join('\n')
}

function initialState(cell: Cell): CellState {
  if (!isRun(cell) || cell.problem === undefined) return { cell, ...IDLE }
  return { cell, ...IDLE, status: 'failed', problem: problemWords(cell.problem) }
}

function restoreCell(lesson: Lesson, cell: Cell, saved: SavedCell): CellState {
  const same = isSameSource(cell.kind, saved.source, cell.source)
  switch (cell.kind) {
    case 'claim':
    case 'question':
    case 'lab':
    case 'algorithm':
      return { cell, ...IDLE }
    case 'predict': {
      const chosen = same
        ? cell.answers.findIndex(({ text, original = text }) => original === dropComments(saved.answer ?? ''))
        : -1
      if (chosen >= 0) return { cell, ...IDLE, status: 'done', chosen }
      return { cell, ...IDLE, older: saved.answer === null ? null : { answer: saved.answer } }
    }
    case 'challenge':
    case 'ts':
    case 'scenario': {
      const { status, output, summary, verdicts, problem } = saved
      if (isRun(cell) && !saved.above.endsWith(lesson.notebook?.codeHash ?? '')) return { cell, ...IDLE }
      if (!same || !isSameSource(cell.kind, saved.above, identifyAbove(lesson, cell)))
        return { cell, ...IDLE, output, ...(summary && { summary }), older: { answer: null } }
      // Any release may have stored the output, so only its verdicts are compared.
      const isRecorded = isRun(cell) && status === 'done' && cell.expected !== null
      const match = isRecorded && matchCell({ expected: cell.expected! }, viewsOf(output))
      return { cell, ...IDLE, status, output, ...(summary && { summary }), ...match, verdicts, problem }
    }
  }
}
