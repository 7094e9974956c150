/**
 * The state of a presentation, including the current slide and the cell results. None of this state is saved.
 */
import { t } from '../../src/core/base/text/language.ts'
import type { Term } from '../../src/lessons/format/glossary.ts'
import { isRun } from '../../src/lessons/format/lesson.ts'
import type { CellState } from '../../src/lessons/run/cellState.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../src/lessons/run/kernel/kernelMessages.ts'
import { Store } from '../hooks/store.ts'
import { type Slide, slidesOf } from '../lines/lesson/slides.ts'
import type { FigureModel } from './figure/figureModel.ts'
import { FigureModels } from './figure/figureModels.ts'
import { KernelQueue } from './kernelQueue.ts'

export class PresentationModel extends Store {
  readonly slides: readonly Slide[]
  at = 0
  /** The first visible line of the part of the slide that scrolls. */
  top = 0
  /** The step of the slide's figure, or null for the one on which it rests. */
  step: number | null = null
  /** The indexes of the slides whose output, answer or verdict has been revealed. */
  readonly #open = new Set<number>()
  /** Why a cell's last run ended without a result, by cell id. */
  readonly #ended = new Map<string, string>()
  readonly #figures: FigureModels
  readonly #queue: KernelQueue<{ readonly id: string; readonly request: KernelRequest }>

  constructor(
    readonly kernel: KernelClient,
    glossary: readonly Term[] = [],
  ) {
    super()
    this.slides = slidesOf(kernel.notebook.lesson, glossary)
    this.#figures = new FigureModels(kernel)
    this.#queue = new KernelQueue(kernel, ({ id }, outcome) => {
      if (outcome.kind === 'ended') this.#ended.set(id, outcome.says)
      else this.#ended.delete(id)
    })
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

  /** A short description of the running job, or null when idle. */
  get activity(): string | null {
    return this.isRunning ? (this.#queue.progress ?? t('running ...')) : null
  }

  /** The result of the current slide's cell, or null if it has no cell. */
  get state(): CellState | null {
    const { slide } = this
    if (slide.kind !== 'cell') return null
    return this.kernel.notebook.cells.find(({ cell }) => cell.id === slide.cell.id) ?? null
  }

  /** The result to show on the current slide, or null while it is hidden or still being computed. */
  get result(): CellState | null {
    const { state } = this
    if (state === null || !this.isOpen || this.isRunning) return null
    const problem = this.#ended.get(state.cell.id)
    return problem === undefined ? state : { ...state, status: 'idle', problem }
  }

  /** The figure on the current slide, once its result is shown. */
  get figure(): FigureModel | null {
    return this.result?.figure?.steps.length ? this.#figures.of(this.result) : null
  }

  /** Whether the current slide has a runnable cell. */
  get hasRun(): boolean {
    return this.slide.kind === 'cell' && isRun(this.slide.cell)
  }

  /** Reveals the cell's result, running the cell first if needed. */
  open(step: number | null = null): void {
    const { state } = this
    if (state === null || this.isRunning) return
    this.#open.add(this.at)
    this.step = step
    this.top = 0
    if (state.status === 'idle' && (isRun(state.cell) || state.cell.kind === 'claim'))
      this.#run(state.cell.id)
    this.changed()
  }

  /** Reruns the cell. Returns false if the slide has nothing to run. */
  rerun(): boolean {
    const { slide } = this
    if (slide.kind !== 'cell' || !this.hasRun) return false
    if (this.isRunning) return true
    this.#open.add(this.at)
    this.top = 0
    this.#run(slide.cell.id)
    return true
  }

  /** Goes to a slide. Returns false if it does not exist. */
  go(to: number): boolean {
    if (this.slides[to] === undefined) return false
    this.at = to
    this.step = null
    this.top = 0
    this.changed()
    return true
  }

  /** Hides the revealed result or, if none is shown, goes to the previous slide. */
  back(): boolean {
    if (!this.isOpen) return this.go(this.at - 1)
    this.#open.delete(this.at)
    this.top = 0
    this.changed()
    return true
  }

  /** Returns false if the presenter isn't stepping through a figure, or has reached that end of it. */
  stepBy(by: 1 | -1): boolean {
    if (this.step === null || this.result?.figure?.steps[this.step + by] === undefined) return false
    this.step += by
    this.scroll(0)
    return true
  }

  scroll(to: number): void {
    this.top = Math.max(0, to)
    this.changed()
  }

  /** Stops the running cell. Returns false if nothing is running. */
  stop(): boolean {
    return this.isRunning && this.kernel.stop()
  }

  #run(id: string): void {
    this.#queue.add([{ id, request: { kind: 'cell', id } }])
  }
}
