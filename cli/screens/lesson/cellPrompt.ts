/** The state of the prompt on a lesson's cell. The cell keeps the lines that succeed, and only the prompt shows the rest. */
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import { Store } from '../../hooks/store.ts'
import type { PromptModel } from '../replModel.ts'
import type { CellRuns } from './cellRuns.ts'

export class CellPrompt extends Store implements PromptModel {
  readonly kernel: PromptModel['kernel']
  readonly history: PromptModel['history']
  readonly close: () => void
  lineWidth = 74
  /** The number of lines from earlier visits, which may still be running again. */
  readonly #earlier: number
  #entered: readonly Exchange[] = []

  constructor(
    private readonly lesson: CellRuns,
    private readonly id: string,
  ) {
    super()
    this.kernel = lesson.kernel
    this.history = lesson.course
    this.close = lesson.subscribe(() => this.changed())
    this.#earlier = lesson.typed(id).length
    lesson.load(id)
  }

  get exchanges(): readonly Exchange[] {
    return [...this.lesson.typed(this.id).slice(0, this.#earlier), ...this.#entered]
  }

  get activity(): string | null {
    return this.lesson.activity ?? (this.lesson.isRunning ? '' : null)
  }

  get isLoading(): boolean {
    return !this.lesson.isLoaded(this.id)
  }

  type(lines: readonly string[]): void {
    // The learner may have stopped the cell while it ran.
    if (!this.lesson.isRunning) this.lesson.load(this.id)
    this.lesson.lineWidth = this.lineWidth
    this.lesson.type(this.id, lines, (exchange) => this.add(exchange))
  }

  add(exchange: Exchange): void {
    this.#entered = [...this.#entered, exchange]
    this.changed()
  }

  stop(): boolean {
    return this.lesson.stop()
  }
}
