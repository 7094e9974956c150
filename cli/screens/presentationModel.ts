/** PresentationModel: which slide of a lesson the audience sees, and what its cells gave. Nothing of it is saved. */
import { isRun } from '../../src/lesson/lesson.ts'
import type { CellState } from '../../src/notebook/cellState.ts'
import type { KernelClient } from '../../src/notebook/kernel/kernel.ts'
import type { KernelRequest } from '../../src/notebook/kernel/kernelMessages.ts'
import { Store } from '../hooks/store.ts'
import { type Slide, slidesOf } from '../lines/lesson/slides.ts'
import { KernelQueue } from './kernelQueue.ts'

export class PresentationModel extends Store {
  readonly slides: readonly Slide[]
  at = 0
  /** The first line that is seen of a slide that is higher than the screen. */
  top = 0
  /** The slides that show their output, answer or verdict. */
  readonly #open = new Set<number>()
  readonly #queue: KernelQueue<{ readonly request: KernelRequest }>

  constructor(readonly kernel: KernelClient) {
    super()
    this.slides = slidesOf(kernel.notebook.lesson)
    this.#queue = new KernelQueue(kernel, () => {})
    this.#queue.subscribe(() => this.changed())
  }

  get slide(): Slide {
    return this.slides[this.at]!
  }

  get isOpen(): boolean {
    return this.#open.has(this.at)
  }

  get isRunning(): boolean {
    return this.#queue.isRunning
  }

  /** What runs, in a few words; null if nothing does. */
  get activity(): string | null {
    return this.isRunning ? (this.#queue.progress ?? 'running ...') : null
  }

  /** The result of the cell on this slide; null for a heading. */
  get state(): CellState | null {
    const { slide } = this
    if (slide.kind === 'heading') return null
    return this.kernel.notebook.cells.find(({ cell }) => cell.id === slide.cell.id) ?? null
  }

  /** True if the slide has a cell that can run. */
  get hasRun(): boolean {
    return this.slide.kind === 'cell' && isRun(this.slide.cell)
  }

  /** Shows what the cell gives. Runs it before, if it has not run. */
  open(): void {
    const { state } = this
    if (state === null || this.isRunning) return
    this.#open.add(this.at)
    this.top = 0
    if (state.status === 'idle' && (isRun(state.cell) || state.cell.kind === 'claim'))
      this.#run(state.cell.id)
    this.changed()
  }

  /** Runs the cell again. Returns false if nothing runs here. */
  rerun(): boolean {
    const { slide } = this
    if (slide.kind === 'heading' || !this.hasRun) return false
    if (this.isRunning) return true
    this.#open.add(this.at)
    this.top = 0
    this.#run(slide.cell.id)
    return true
  }

  /** To another slide. Returns false if there is none. */
  go(to: number): boolean {
    if (this.slides[to] === undefined) return false
    this.at = to
    this.top = 0
    this.changed()
    return true
  }

  /** One step back: first to the question or the commands, then to the slide before. */
  back(): boolean {
    if (!this.isOpen) return this.go(this.at - 1)
    this.#open.delete(this.at)
    this.top = 0
    this.changed()
    return true
  }

  scroll(to: number): void {
    this.top = Math.max(0, to)
    this.changed()
  }

  /** Stops what runs. Returns false if nothing does. */
  stop(): boolean {
    return this.isRunning && this.kernel.stop()
  }

  #run(id: string): void {
    this.#queue.add([{ request: { kind: 'cell', id } }])
  }
}
