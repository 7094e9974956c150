/** Keeps the recordings of a lesson's figures for as long as their cells stay the same. */
import type { CellState } from '../../../src/lessons/notebook/cellState.ts'
import type { KernelClient } from '../../../src/lessons/notebook/kernel/kernel.ts'
import { describeFigure } from '../../lines/figure/describeFigure.ts'
import { FigureModel } from './figureModel.ts'

export class FigureModels {
  /** Keyed by the id of the cell and all the source that it runs. */
  readonly #models = new Map<string, FigureModel>()

  constructor(private readonly kernel: KernelClient) {}

  /** Keeps the recordings that the notebook has now, since it drops them whenever it is read from its file. */
  keep(): void {
    for (const state of this.kernel.notebook.cells) if (state.figure !== undefined) this.of(state)
  }

  /** Returns null until the cell has run during this visit. */
  of({ cell, status, figure: run }: CellState): FigureModel | null {
    if (cell.kind !== 'scenario' || status !== 'done') return null
    const { notebook } = this.kernel
    const key = [cell.id, notebook.aboveOf(cell), cell.source].join('\n')
    if (run !== undefined && !this.#models.has(key))
      this.#models.set(key, new FigureModel(this.kernel, describeFigure(notebook.lesson, cell)!, run))
    return this.#models.get(key) ?? null
  }
}
