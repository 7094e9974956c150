/**
 * Remembers the results of cells, so that a save reruns only the cells that it affects. The kernel gets the whole
 * lesson, as it does for an export, with the remembered results attached to their cells as recordings.
 */

import { algorithmFor } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import {
  type Cell,
  cellsOf,
  chainTo,
  isRun,
  type Lesson,
  type Part,
  type RunCell,
} from '../../../src/lessons/format/lesson.ts'
import { type CellState, IDLE } from '../../../src/lessons/run/cellState.ts'
import type { FigureVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import type { LessonResults } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { askKernel } from '../../../src/lessons/run/kernel/runLesson.ts'
import { NO_LESSON, newKernel, newLessonRun } from '../../course/kernels/newSession.ts'

interface CellResult {
  readonly state: CellState
  readonly variants: FigureVariants | undefined
}

interface Job {
  readonly lesson: string
  readonly key: string
  readonly done: PromiseWithResolvers<void>
}

export class CellResults {
  private readonly results = new Map<string, CellResult>()
  /** Why the kernel ended, such as a handler that never returned, by the key of the job. */
  private readonly failures = new Map<string, unknown>()
  private readonly kernel = newKernel(NO_LESSON)
  private job: Job | null = null

  /** Cells that have yet to run are idle, and until they have run, so are all claims. */
  of(lesson: Lesson): LessonResults {
    const cells = cellsOf(lesson)
    const variants = new Map<string, FigureVariants>()
    for (const cell of cells) {
      const own = this.resultOf(lesson, cell)?.variants
      if (own !== undefined) variants.set(cell.id, own)
    }
    if (this.missingFrom(lesson).cells.length > 0)
      return {
        cells: cells.map((cell) => ({ ...IDLE, ...this.resultOf(lesson, cell)?.state, cell })),
        variants,
      }
    // Every cell has a recording, so this only judges the claims.
    const notebook = newLessonRun(this.withResults(lesson, new Set()))
    notebook.runAll()
    return { cells: cells.map((cell, i) => ({ ...IDLE, ...notebook.cells[i], cell })), variants }
  }

  isPending(lesson: Lesson): boolean {
    const { cells, key } = this.missingFrom(lesson)
    return cells.length > 0 && !this.failures.has(key)
  }

  /** Returns the error that keeps the lesson's remaining cells from running, if there is one. */
  failureOf(lesson: Lesson): unknown {
    return this.failures.get(this.missingFrom(lesson).key)
  }

  /**
   * Starts to run the cells that have no result, or returns null if there are none. The latest request has the
   * kernel, so the promise may resolve before these cells have run, and the caller must ask again.
   */
  run(lesson: Lesson): Promise<void> | null {
    const { cells, key } = this.missingFrom(lesson)
    const isDone = !this.isPending(lesson)
    const earlier = this.job
    if (earlier !== null && earlier.key !== key && (!isDone || earlier.lesson === lesson.id)) {
      this.kernel.close()
      this.job = null
      earlier.done.resolve()
    }
    if (isDone) return null
    this.job ??= this.start(lesson, cells, key)
    return this.untilIdle()
  }

  private async untilIdle(): Promise<void> {
    while (this.job !== null) await this.job.done.promise
  }

  private start(lesson: Lesson, cells: readonly RunCell[], key: string): Job {
    const needed = new Set(cells.flatMap((cell) => neededFor(lesson, cell)))
    const job: Job = { lesson: lesson.id, key, done: Promise.withResolvers() }
    const store = ({ cells: states, variants }: LessonResults): void => {
      for (const cell of cells) {
        const state = states.find((one) => one.cell.id === cell.id)!
        // Only a mistake in `# Show:` or `# Draw:` puts a line number into a result.
        const hasLines = state.figure?.unknownItems !== undefined
        const resultKey = hasLines ? keyWithLine(lesson, cell) : keyOf(lesson, cell)
        this.results.set(resultKey, { state, variants: variants.get(cell.id) })
      }
    }
    void askKernel(this.kernel, lesson, { kind: 'export', lesson: this.withResults(lesson, needed) })
      .then(({ results }) => store(results!))
      .catch((error: unknown) => this.failures.set(key, error))
      .finally(() => {
        this.job = null
        job.done.resolve()
      })
    return job
  }

  /** Returns the lesson with a recording for each cell that has a result, except for those that must `run`. */
  private withResults(lesson: Lesson, run: ReadonlySet<Cell>): Lesson {
    const parts = lesson.parts.map((part): Part => {
      if (part.kind !== 'cell' || !isRun(part.cell) || run.has(part.cell)) return part
      const result = this.resultOf(lesson, part.cell)
      if (result === undefined) return part
      const recording = { state: result.state, variants: result.variants ?? {} }
      return { ...part, cell: { ...part.cell, recording } }
    })
    return { ...lesson, parts }
  }

  private resultOf(lesson: Lesson, cell: Cell): CellResult | undefined {
    if (!isRun(cell)) return undefined
    return this.results.get(keyOf(lesson, cell)) ?? this.results.get(keyWithLine(lesson, cell))
  }

  private missingFrom(lesson: Lesson): { readonly cells: readonly RunCell[]; readonly key: string } {
    const cells = cellsOf(lesson)
      .filter(isRun)
      .filter((cell) => this.resultOf(lesson, cell) === undefined)
    return { cells, key: cells.map((cell) => keyOf(lesson, cell)).join('\n') }
  }
}

const keys = new WeakMap<RunCell, string>()

/** Covers all that a result depends on, but no line numbers, which change with the prose above a cell. */
function keyOf(lesson: Lesson, cell: RunCell): string {
  const known = keys.get(cell)
  if (known !== undefined) return known
  const inputs = [neededFor(lesson, cell), algorithmFor(lesson, cell)]
  const key = JSON.stringify(inputs, (name, value) => (name === 'line' ? undefined : value))
  keys.set(cell, key)
  return key
}

function keyWithLine(lesson: Lesson, cell: RunCell): string {
  return `${cell.line} ${keyOf(lesson, cell)}`
}

/** Returns the cells that this one continues, after those that have saved a run under a name that it mentions. */
function neededFor(lesson: Lesson, cell: RunCell): readonly RunCell[] {
  const chain = chainTo(lesson, cell)
  const words = chain.flatMap(({ source }) => source.split(/[\s=|]+/))
  const isSaver = ({ source }: RunCell): boolean =>
    [...source.matchAll(/^\s*(?:save|branch)\s+(\S+)/gm)].some(([, name]) => words.includes(name!))
  const savers = cellsOf(lesson)
    .filter(isRun)
    .filter((one) => one.line < cell.line && !chain.includes(one) && isSaver(one))
  return [...new Set([...savers.flatMap((saver) => neededFor(lesson, saver)), ...chain])]
}
