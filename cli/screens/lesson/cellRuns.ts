/**
 * Runs a lesson's cells and prompt lines and stores their results.
 *
 * The kernel holds one state at a time. A cell is *loaded* while that is the state shown under the cell, which
 * includes the effects of the prompt lines entered there.
 *
 * A cell counts as loaded early, while its lines still wait to be rerun, because any new job runs after them. That
 * holds only if they do run, so whatever cancels them must unload the cell, as `#cancelQueued` does.
 */
import { t, tn } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { effectOf } from '../../../src/core/scenario/session.ts'
import { cellsOf, chainTo, isRun, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { isNote } from '../../../src/lessons/notebook/notes.ts'
import type { CellState, ChallengeState } from '../../../src/lessons/run/cellState.ts'
import type { KernelClient, Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { type Exchange, type SavedCell, withoutResult } from '../../../src/lessons/run/savedResults.ts'
import type { Course } from '../../course/course.ts'
import { counterexamplesIn, type NamedWalk, sessionWalk } from '../../course/walk.ts'
import { Store } from '../../hooks/store.ts'
import { exchangeOf, listKeptExchanges } from '../../lines/exchange.ts'
import { describeFigure } from '../../lines/figure/describeFigure.ts'
import { KernelQueue } from '../kernelQueue.ts'
import {
  cellJob,
  type Job,
  type NewLineJob,
  newLineJob,
  nextCellJob,
  type RerunLineJob,
  rerunLineJob,
} from './lessonJobs.ts'

/** Jobs that were queued together. */
interface Batch {
  readonly size: number
  /** Whether the learner has stopped the batch, which now only waits for its running job to end. */
  readonly isStopped: boolean
  /** Called after the last job, unless a cell could not run. */
  readonly onFinished: () => void
}

/** Each save writes the results of all cells, so a batch of hundreds doesn't save after every one. */
const MAX_SAVES = 20

const RUNS_TRIALS = /\b(?:sweep|trial)\(/

export abstract class CellRuns extends Store {
  /** The message from the last action, shown until the next key press. */
  message: Line | null = null
  /** A counter that increases whenever cells need to be re-rendered. */
  revision = 0
  /** The width at which error messages for prompt lines are wrapped. */
  lineWidth = 74
  /** Whether the learner has stopped a run, and hasn't started one since. */
  wasStopped = false
  readonly #queue: KernelQueue<Job>
  readonly #typed = new Map<string, readonly Exchange[]>()
  readonly #goals = new Map<string, ChallengeState>()
  #batch: Batch | null = null
  /** The id of the loaded cell, or null. Only a finished job loads a cell. */
  #loaded: string | null = null

  constructor(
    readonly kernel: KernelClient,
    readonly course: Course,
  ) {
    super()
    this.#queue = new KernelQueue(kernel, (job, outcome) => this.#onDone(job, outcome))
    this.#queue.subscribe(() => {
      // Search progress is not shown in any cell, so it doesn't invalidate the rendered cells.
      if (this.#queue.progress === null) this.changed()
      else this.changedOutsideCells()
    })
  }

  /** Persists the results. */
  protected abstract save(): void

  /** Called when the queue becomes empty. */
  protected abstract settle(): void

  /** Notifies subscribers and invalidates the rendered cells. */
  override changed(): void {
    this.revision++
    super.changed()
  }

  /** Notifies subscribers, but keeps the rendered cells. */
  protected changedOutsideCells(): void {
    super.changed()
  }

  state(id: string): CellState {
    return this.kernel.notebook.state(id)
  }

  /** Returns a name such as `Figure 9.4`, or null if the cell isn't a figure with a name. */
  figureName(id: string): string | null {
    const { lesson } = this.kernel.notebook
    const cell = cellsOf(lesson).find((one) => one.id === id)
    return (cell && describeFigure(lesson, cell)?.name) ?? null
  }

  #nameOf(id: string): string {
    return this.figureName(id) ?? id
  }

  /** Returns the lines entered under a cell, with their results. */
  typed(id: string): readonly Exchange[] {
    return this.#typed.get(id) ?? []
  }

  /** Returns the progress of a challenge, or null if it has not been started. */
  goal(id: string): ChallengeState | null {
    return this.#goals.get(id) ?? null
  }

  /** Replaces the moves of a challenge. */
  setMoves(id: string, moves: readonly string[], { steps, done, says }: ChallengeState): void {
    this.#typed.set(id, moves.map(withoutResult))
    this.#goals.set(id, { steps, done, says })
    this.#unload(id)
    this.save()
    this.changed()
  }

  get isRunning(): boolean {
    return this.#queue.isRunning
  }

  /** The id of the cell that the running job belongs to, or null. */
  get running(): string | null {
    return this.#queue.jobs[0]?.cell ?? null
  }

  /**
   * A short description of the running search or batch. Null if nothing is running, or if the only job is not
   * a search.
   */
  get activity(): string | null {
    const { jobs, progress } = this.#queue
    if (progress !== null) return progress
    const [job] = jobs
    const batch = this.#batchWithProgress
    if (job === undefined || batch === null) return null
    // Most cells of a notebook show no name.
    if (this.kernel.notebook.lesson.isNotebook)
      return t('running {at} of {all} · Ctrl-C stops', { at: batch.size - jobs.length + 1, all: batch.size })
    const what = job.request.kind === 'line' ? job.request.line : this.#nameOf(job.cell)
    return t('running {at} of {all}: {what} · Ctrl-C stops', {
      at: batch.size - jobs.length + 1,
      all: batch.size,
      what,
    })
  }

  /** The current batch, if it has several jobs and has not been stopped. */
  get #batchWithProgress(): Batch | null {
    const batch = this.#batch
    return batch !== null && batch.size > 1 && !batch.isStopped ? batch : null
  }

  /** Runs a cell and its dependencies. Discards the prompt lines under it, unless its output was lost. */
  run(id: string): void {
    const { status, older } = this.state(id)
    if (status === 'idle' && older === null) return this.rerun(id)
    this.#typed.delete(id)
    this.#run([cellJob(id)])
  }

  /** Reruns a cell and the lines entered under it. `then` is called unless they are stopped. */
  rerun(id: string, then?: () => void): void {
    this.#run(this.#prepareRerun(id), then)
  }

  /** Runs all cells from the top. If `last` is given, stops after that cell. */
  runAll(last: string | null = null): void {
    const cells = this.kernel.notebook.cells
    const end = last === null ? cells.length : cells.findIndex(({ cell }) => cell.id === last) + 1
    const ids = cells.slice(0, end).flatMap(({ cell }) => (isRun(cell) && !isNote(cell) ? [cell.id] : []))
    if (ids.length === 0) return this.notify(toned('warn', t('Nothing runs up to here.')))
    const { lesson } = this.kernel.notebook
    this.#run(
      ids.map((id) =>
        lesson.isNotebook ? nextCellJob(lesson, this.state(id).cell as RunCell) : cellJob(id),
      ),
      () => {
        this.message = this.verdict(ids)
      },
    )
  }

  /** Runs cells, without repeating those that a later one runs anyway. `then` is called unless they are stopped. */
  runCells(cells: readonly RunCell[], then: () => void = () => {}): void {
    const { lesson } = this.kernel.notebook
    const covered = new Set(
      cells.flatMap((cell) =>
        chainTo(lesson, cell)
          .slice(0, -1)
          // A chain stops at a failure, which must not hold up a cell that doesn't depend on it.
          .filter((one, i) => chainTo(lesson, one).length === i + 1)
          .map(({ id }) => id),
      ),
    )
    const jobs = cells.filter(({ id }) => !covered.has(id)).map(({ id }) => cellJob(id))
    if (jobs.length === 0) then()
    else this.#run(jobs, then)
  }

  /** Restarts the kernel and reruns every cell that had been run. */
  restart(): void {
    const ran = this.kernel.notebook.cells.filter(({ cell, status }) => status !== 'idle' && isRun(cell))
    this.kernel.restart()
    this.#loaded = null
    const jobs = ran.flatMap(({ cell }) => this.#prepareRerun(cell.id))
    this.#run(jobs, () => {
      const says = tn(ran.length, 'Restarted: {n} cell ran again.', 'Restarted: {n} cells ran again.')
      this.message = toned('good', says)
    })
  }

  /** Queues a request that changes no cell. `cell` looks busy meanwhile. An aborted request gets no outcome. */
  ask(request: KernelRequest, cell: string, onOutcome: (outcome: Outcome) => void): void {
    this.#run([{ kind: 'request', cell, request, onOutcome }])
  }

  isLoaded(id: string): boolean {
    return this.#loaded === id
  }

  /** Loads a cell, rerunning it if needed, and then calls `then`. */
  load(id: string, then: () => void = () => {}): void {
    if (this.isLoaded(id)) then()
    else this.#run(this.#prepareRerun(id), then)
  }

  /** Runs prompt lines in order, stopping at the first error. The cell keeps only those that succeed. */
  type(id: string, lines: readonly string[], onResult: (exchange: Exchange) => void): void {
    for (const line of lines) this.course.remember(line)
    this.#batch = null
    this.#queue.add(lines.map((line) => newLineJob(id, line, onResult)))
  }

  /** Stops the running job and cancels the queued ones. Returns false if nothing is running. */
  stop(): boolean {
    if (!this.isRunning) return false
    this.wasStopped = true
    this.#cancelQueued()
    this.kernel.stop()
    // The batch's own `onFinished` must not run. One that has shown its progress reports the stop instead.
    const batch = this.#batchWithProgress
    const onFinished = (): void => {
      this.message = plain(t('Stopped.'))
    }
    this.#batch = batch === null ? null : { ...batch, isStopped: true, onFinished }
    return true
  }

  /** Frees the kernel at once, which it must be before the lesson's text can change. */
  protected abort(): void {
    if (!this.isRunning) return
    this.save()
    this.#cancelQueued()
    this.#queue.abort()
    this.#batch = this.#loaded = null
  }

  /** Returns true if the cell has no current result, and gets one without a search or a sweep, which could take minutes. */
  isQuickToUpdate(cell: RunCell): boolean {
    const { lesson, session } = this.kernel.notebook
    const searches = (one: RunCell): boolean =>
      one.kind === 'scenario'
        ? one.commands.some(({ text }) => effectOf(text, session.commands) === 'searches')
        : // The trials of a cell that has run are kept.
          RUNS_TRIALS.test(one.source) && this.state(one.id).status !== 'done'
    return this.state(cell.id).status === 'idle' && !isNote(cell) && !chainTo(lesson, cell).some(searches)
  }

  /** Returns true if the cell checks a handwritten history, and therefore has no trace. */
  isHistory(id: string): boolean {
    const { cell } = this.state(id)
    const [first] = isRun(cell) ? chainTo(this.kernel.notebook.lesson, cell) : []
    return first?.kind === 'scenario' && first.commands[0]?.text.trim() === 'history'
  }

  /**
   * Returns the latest counterexamples found by a cell or its prompt lines, followed by the cell's own run.
   */
  walks(id: string): readonly NamedWalk[] {
    const outputs = [this.state(id).output, ...this.typed(id).map((one) => one.output)]
    const found =
      outputs.map((output) => counterexamplesIn(output)).findLast((traces) => traces.length > 0) ?? []
    const walk = sessionWalk(this.kernel.notebook.session)
    return walk === null ? found : [...found, { name: t('the run of this cell'), walk }]
  }

  notify(message: Line | null): void {
    if (message === null && this.message === null) return
    this.message = message
    this.changedOutsideCells()
  }

  #run(jobs: readonly Job[], onFinished: () => void = () => {}): void {
    this.wasStopped = false
    this.#batch = { size: jobs.length, isStopped: false, onFinished }
    this.#queue.add(jobs)
  }

  /** Clears the results of a cell's lines, and returns the jobs that rerun the cell and those lines. */
  #prepareRerun(id: string): Job[] {
    const lines = this.typed(id).map(({ line }) => line)
    if (lines.length > 0) this.#typed.set(id, lines.map(withoutResult))
    return [cellJob(id), ...lines.map((line, index) => rerunLineJob(id, line, index))]
  }

  #onDone(job: Job, outcome: Outcome): void {
    if (job.kind === 'request') job.onOutcome(outcome)
    else if (job.kind === 'cell' && outcome.kind !== 'done') {
      this.#abandonBatch(
        outcome.kind === 'ended' ? `${this.#nameOf(job.cell)}: ${outcome.says}` : outcome.problem.message,
      )
    } else {
      if (job.kind === 'newLine') this.#recordNewLine(job, outcome)
      if (job.kind === 'rerunLine') this.#recordRerunLine(job, outcome)
      this.#loaded = this.#isLoadedAfter(job) ? job.cell : null
    }
    if (this.#queue.waiting.length % Math.ceil((this.#batch?.size ?? 1) / MAX_SAVES) === 0) this.save()
    if (this.#queue.waiting.length === 0) this.#finishBatch()
  }

  #recordNewLine({ cell, request, onResult }: NewLineJob, outcome: Outcome): void {
    const hasSucceeded = outcome.kind === 'done'
    let skipped = 0
    if (!hasSucceeded) skipped = this.#queue.clear().length
    const exchange = exchangeOf(request.line, outcome, skipped, this.lineWidth)
    if (hasSucceeded)
      this.#typed.set(cell, [...this.typed(cell), ...listKeptExchanges(exchange, outcome.result)])
    onResult(exchange)
  }

  #recordRerunLine({ cell, request, index }: RerunLineJob, outcome: Outcome): void {
    const exchange = exchangeOf(request.line, outcome, 0, this.lineWidth)
    this.#typed.set(cell, this.typed(cell).with(index, exchange))
  }

  /** Returns whether a finished job leaves its cell loaded. Lines that are waiting to be rerun count as run. */
  #isLoadedAfter(job: Exclude<Job, { kind: 'request' }>): boolean {
    if (job.kind === 'newLine') return true
    if (job.kind === 'cell' && this.state(job.cell).cell.kind === 'claim') return false
    const linesRun = job.kind === 'cell' ? 0 : job.index + 1
    const isRestWaiting = this.#queue.waiting.some(
      ({ kind, cell }) => kind === 'rerunLine' && cell === job.cell,
    )
    return linesRun === this.typed(job.cell).length || isRestWaiting
  }

  #unload(id: string): void {
    if (this.isLoaded(id)) this.#loaded = null
  }

  #finishBatch(): void {
    this.#batch?.onFinished()
    this.#batch = null
    // `isRunning` stays true until the queue's callback returns, and `settle` needs an idle kernel.
    queueMicrotask(() => this.settle())
  }

  #abandonBatch(reason: string): void {
    this.#cancelQueued()
    this.#batch = null
    this.message = toned('warn', reason)
  }

  /** Cancels the waiting jobs. A cell that was loaded early is unloaded if one of its lines is among them. */
  #cancelQueued(): void {
    const canceled = this.#queue.clear()
    for (const { cell, index } of canceled.filter((job) => job.kind === 'rerunLine')) {
      const typed = this.typed(cell)
      this.#typed.set(cell, typed.with(index, { ...typed[index]!, note: 'not run again' }))
      this.#unload(cell)
    }
  }

  /** Returns a message that says whether these cells produced the output recorded in the lesson. */
  protected verdict(ids: readonly string[]): Line {
    const states = ids.map((id) => this.state(id))
    const mismatched = states.filter((state) => state.status === 'failed' || state.matches === false)
    const names = commaList(mismatched.map(({ cell }) => this.#nameOf(cell.id)))
    return mismatched.length === 0
      ? toned('good', t('Every cell matches the lesson.'))
      : toned('bad', t('Different from the lesson: {names}', { names }))
  }

  /** Restores saved results after the lesson changes. The prompt stays attached if its cell is unchanged. */
  protected restore(saved: readonly SavedCell[]): void {
    this.#typed.clear()
    this.#goals.clear()
    for (const { id, typed, goal } of saved) {
      if (typed.length > 0) this.#typed.set(id, typed)
      if (goal !== null) this.#goals.set(id, goal)
    }
    const loaded = this.kernel.notebook.cells.find(({ cell }) => this.isLoaded(cell.id))
    const isUnchanged = loaded !== undefined && loaded.older === null
    if (!isUnchanged) this.#loaded = null
    this.changed()
  }

  /** The cell results in their saved form. */
  protected get results(): readonly SavedCell[] {
    return this.kernel.notebook.cells.flatMap(({ cell }) => this.#resultOf(this.state(cell.id)) ?? [])
  }

  #resultOf(state: CellState): SavedCell | null {
    const { cell, status, output, summary, verdicts, problem, chosen, older } = state
    const typed = this.typed(cell.id)
    const goal = this.goal(cell.id)
    const isEmpty = status === 'idle' && goal === null && typed.length === 0
    // A challenge's moves are replayed whenever it opens, so they outlast a change of its text.
    const isOutdated = older !== null && cell.kind !== 'challenge'
    const isMalformed = isRun(cell) && cell.problem !== undefined
    if (cell.kind === 'claim' || isOutdated || isEmpty || isMalformed) return null
    const option = cell.kind === 'predict' && chosen !== null ? cell.answers[chosen] : undefined
    const answer = option?.original ?? option?.text ?? null
    const above = this.kernel.notebook.aboveOf(cell)
    return {
      id: cell.id,
      source: cell.source,
      above,
      status,
      output,
      ...(summary && { summary }),
      verdicts,
      problem,
      answer,
      goal,
      typed,
    }
  }
}
