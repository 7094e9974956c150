/** Keeps the recordings of a lesson's figures for as long as their cells stay the same. */
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { initialSetting } from '../../../src/lessons/format/figure/controls.ts'
import type { Cell } from '../../../src/lessons/format/lesson.ts'
import { isNote } from '../../../src/lessons/notebook/notes.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import { describeFigure, type Figure } from '../../lines/figure/describeFigure.ts'
import { FigureModel } from './figureModel.ts'

export class FigureModels {
  /** Keyed by the id of the cell and all the source that it runs. */
  readonly #models = new Map<string, FigureModel>()
  /** The cells whose recordings `restore` still has to make, by the same key. */
  readonly #missing = new Map<string, Figure>()
  /** The keys that have been asked for in vain. Those figures are on the screen, so they go first. */
  readonly #wanted = new Set<string>()
  /** The keys that `preview` has asked for. */
  readonly #previewed = new Set<string>()
  #spare: KernelClient | null = null

  constructor(private readonly kernel: KernelClient) {}

  /** Keeps the recordings that the notebook has now, since it drops them whenever it is read from its file. */
  keep(): void {
    for (const state of this.kernel.notebook.cells) if (state.figure !== undefined) this.of(state)
  }

  /**
   * Records the figures of the cells that ran during an earlier visit, because a notebook saves only their output.
   * A spare kernel does that, so the learner's own runs never wait for it.
   */
  restore(createKernel: () => KernelClient, onChange: () => void): void {
    const { cells } = this.kernel.notebook
    // A preview that this interrupts is asked for again when the page is redrawn.
    if (this.#missing.size > 0) queueMicrotask(onChange)
    this.close()
    for (const { cell, status } of cells) {
      if (cell.kind !== 'scenario' || isNote(cell) || status !== 'done') continue
      const key = this.#keyOf(cell)
      if (!this.#models.has(key)) this.#missing.set(key, this.#describe(cell))
    }
    this.#record(createKernel, onChange)
  }

  /** Returns the recording of a cell that the learner hasn't run, once the spare kernel has made it. */
  preview(cell: Cell, createKernel: () => KernelClient, onChange: () => void): FigureRun | undefined {
    const key = this.#keyOf(cell)
    if (!this.#models.has(key) && !this.#previewed.has(key)) {
      this.#previewed.add(key)
      this.#wanted.add(key)
      this.#missing.set(key, this.#describe(cell))
      // The caller is rendering, and must not be notified meanwhile.
      queueMicrotask(() => this.#record(createKernel, onChange))
    }
    return this.#models.get(key)?.asWritten
  }

  isRecording(cell: Cell): boolean {
    return this.#missing.has(this.#keyOf(cell))
  }

  isRestoring(cell: Cell): boolean {
    if (this.#missing.size === 0) return false
    const key = this.#keyOf(cell)
    return this.#missing.has(key) && !this.#previewed.has(key)
  }

  close(): void {
    this.#spare?.close()
    this.#spare = null
    for (const key of this.#missing.keys()) this.#previewed.delete(key)
    this.#missing.clear()
  }

  /** Returns null until the cell has run during this visit, or has been restored. */
  of({ cell, status, figure: run }: CellState): FigureModel | null {
    if (cell.kind !== 'scenario' || status !== 'done') return null
    const key = this.#keyOf(cell)
    if (run !== undefined) this.#add(key, this.#describe(cell), run)
    else this.#wanted.add(key)
    return this.#models.get(key) ?? null
  }

  /** Returns a cell's recording whether or not the learner has run it, or null if none has been made. */
  recorded(cell: Cell): FigureModel | null {
    return this.#models.get(this.#keyOf(cell)) ?? null
  }

  /** Returns true unless the cell has been recorded, or has failed to be. */
  isAwaited(cell: Cell): boolean {
    return this.recorded(cell) === null && (this.isRecording(cell) || !this.#previewed.has(this.#keyOf(cell)))
  }

  get isIdle(): boolean {
    return this.#missing.size === 0
  }

  /** Only scenario cells are recorded, and each of those has a figure. */
  #describe(cell: Cell): Figure {
    return describeFigure(this.kernel.notebook.lesson, cell)!
  }

  #keyOf(cell: Cell): string {
    return [cell.id, this.kernel.notebook.aboveOf(cell), cell.source].join('\n')
  }

  #add(key: string, figure: Figure, run: FigureRun): void {
    this.#missing.delete(key)
    this.#models.getOrInsertComputed(key, () => new FigureModel(this.kernel, figure, run))
  }

  #record(createKernel: () => KernelClient, onChange: () => void): void {
    if (this.#missing.size === 0) return
    // An earlier spare may have an older text of the lesson.
    this.#spare?.close()
    this.#spare = createKernel()
    this.#recordNext(onChange)
  }

  #recordNext(onChange: () => void): void {
    onChange()
    const missing = [...this.#missing]
    // The reader may have left a slow figure behind, so the latest preview goes first.
    const next =
      missing.findLast(([key]) => this.#previewed.has(key)) ??
      missing.find(([key]) => this.#wanted.has(key)) ??
      missing[0]
    if (next === undefined) return this.close()
    const [key, figure] = next
    this.#spare!.ask(
      { kind: 'figure', id: figure.cell.id, setting: initialSetting(figure.controls) },
      {
        done: (outcome) => {
          // A figure that can't be recorded keeps its saved output.
          if (outcome.kind === 'done') this.#add(key, figure, outcome.figure!)
          else this.#missing.delete(key)
          this.#recordNext(onChange)
        },
      },
    )
  }
}
