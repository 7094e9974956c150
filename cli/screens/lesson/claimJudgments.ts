/** Tracks which of a lesson's claims the learner has judged. */

import type { LessonProgress } from '../../../src/learner/workspace/progress.ts'
import { type Cell, cellsOf, chainTo, isRun } from '../../../src/lessons/format/lesson.ts'
import { cellsOfProof } from '../../../src/lessons/run/claimWords.ts'
import { JUDGMENTS, type Judgment, judgmentFor } from '../../../src/lessons/run/judgments.ts'
import type { DocumentSource } from '../../course/documentSource.ts'
import type { CellRuns } from './cellRuns.ts'

/** The parts of an open lesson that its judgments need. */
interface OpenLesson extends Pick<CellRuns, 'kernel' | 'changed'> {
  readonly source: DocumentSource
  readonly progress: LessonProgress
}

export class ClaimJudgments {
  constructor(private readonly model: OpenLesson) {}

  /** Returns the learner's verdict on a claim, if there is one. */
  verdictGiven(id: string): Judgment | undefined {
    return judgmentFor(this.model.progress.judged?.[id])
  }

  /** Returns true if the cell is a claim that hides its verdict until the learner judges it. */
  isOpen(id: string): boolean {
    const { cells } = this.model.kernel.notebook
    const isClaim = cells.some(({ cell }) => cell.id === id && cell.kind === 'claim')
    return isClaim && this.verdictGiven(id) === undefined
  }

  /** A judged claim shows its conclusion without a search, unless the learner has edited a cell of its proof. */
  isExplained(cell: Cell): boolean {
    if (cell.kind !== 'claim' || cell.conclusion === undefined || this.isOpen(cell.id)) return false
    const { lesson } = this.model.kernel.notebook
    const proof = cellsOf(lesson)
      .filter(isRun)
      .filter(({ id }) => cellsOfProof(cell).includes(id))
    return proof.flatMap((one) => chainTo(lesson, one)).every(({ own }) => own === null)
  }

  /** Records the verdict at an index of `JUDGMENTS`. Returns false if there is no such option. */
  judge(id: string, option: number): boolean {
    const verdict = JUDGMENTS[option]?.id
    if (verdict === undefined) return false
    this.model.source.progress.change(({ judged }) => ({ judged: { ...judged, [id]: verdict } }))
    this.model.changed()
    return true
  }
}
