/** Copies the answers to a lesson's predictions between its notebook and the progress file. */
import type { LessonProgress } from '../../../src/learner/workspace/progress.ts'
import { isNamed } from '../../../src/lessons/format/lesson.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'

/** The index of the chosen option, by the id of the prediction. */
type Answers = LessonProgress['chosen']

/** Restores answers that are in the progress file but not in the notebook, as happens after an import. */
export function restoreAnswers(notebook: LessonRun, saved: readonly SavedCell[], stored: Answers): void {
  for (const { cell, chosen } of notebook.cells) {
    const answer = stored[cell.id]
    if (cell.kind !== 'predict' || answer === undefined) continue
    const isInNotebook = chosen !== null || saved.some(({ id }) => id === cell.id)
    if (!isInNotebook && answer < cell.answers.length) notebook.predict(cell.id, answer)
  }
}

/** Returns the answers that replace the `stored` ones in the progress file. Those to removed questions stay. */
export function answersToStore(states: readonly CellState[], stored: Answers): Answers {
  const ids = new Set(states.map(({ cell }) => cell.id))
  const removed = Object.entries(stored).filter(([id]) => isNamed(id) && !ids.has(id))
  const current = Object.fromEntries(
    states.flatMap(({ cell, chosen, older }) => {
      // Rewording a question leaves its options in place, so the earlier answer stands until it is replaced.
      const isReworded = older !== null
      const answer = chosen ?? (isReworded ? stored[cell.id] : undefined)
      return answer === undefined ? [] : [[cell.id, answer]]
    }),
  )
  return { ...Object.fromEntries(removed), ...current }
}
