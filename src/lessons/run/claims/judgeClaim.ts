/** Evaluates a claim on the current states of the cells in its proof. */
import { type Cell, type ClaimCell, chainTo, isRun, type Lesson, type Proof } from '../../format/lesson.ts'
import type { CellState } from '../cellState.ts'
import { unprovenPart } from '../unprovenPart.ts'

/** Returns the claim's new state. It remains unproven if any of its cells has not run. */
export function judgeClaim(lesson: Lesson, claim: ClaimCell, getState: (id: string) => CellState): CellState {
  const unproven = claim.proof.flatMap((proof) => {
    const state = getState(proof.cell)
    return explainEdit(lesson, proof, state.cell) ?? unprovenPart(proof, state) ?? []
  })
  return { ...getState(claim.id), status: unproven.length === 0 ? 'done' : 'failed', unproven }
}

/**
 * Returns an explanation if the learner has edited a cell that this proof part depends on, and null
 * otherwise. An edited cell proves nothing about the lesson.
 */
function explainEdit(lesson: Lesson, { part }: Proof, cell: Cell): string | null {
  const changed = isRun(cell) ? chainTo(lesson, cell).find((one) => one.own !== null) : undefined
  return changed === undefined ? null : `${part}: you have changed the cell ${changed.id}`
}
