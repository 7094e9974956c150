/** LessonRuns: cells and typed lines that run in a lesson, and what came of them. */
import { count } from '../../../src/base/verdict.ts'
import { type Line, plain, toned, type View } from '../../../src/base/view.ts'
import { chainTo, isRun } from '../../../src/lesson/lesson.ts'
import type { CellState, ChallengeState } from '../../../src/notebook/cellState.ts'
import type { KernelClient, Outcome } from '../../../src/notebook/kernel/kernel.ts'
import type { KernelRequest } from '../../../src/notebook/kernel/kernelMessages.ts'
import type { Exchange, SavedCell } from '../../../src/notebook/savedNotebook.ts'
import type { Course } from '../../course/course.ts'
import { brokenStories, type NamedWalk, sessionWalk } from '../../course/walk.ts'
import { Store } from '../../hooks/store.ts'
import { declaredIn, exchangeOf } from '../../lines/exchange.ts'
import { challengePicture } from '../../lines/lesson/challengePicture.ts'
import { KernelQueue } from '../kernelQueue.ts'

/** A cell to run, or a line to run on the world of a cell. */
interface Job {
  readonly request: KernelRequest
  readonly cell: string
  /** The number of a line among those under its cell; null for a new line. */
  readonly index: number | null
}

export abstract class LessonRuns extends Store {
  /** The cell whose world the prompt is at, with all that was typed under it; null if the prompt is at no cell. */
  world: string | null = null
  /** What came of the last action, until the next key. */
  message: Line | null = null
  /** Another number whenever a cell may look different. */
  edition = 0
  /** How wide a mistake in a typed line may be explained. */
  lineWidth = 74
  readonly #queue: KernelQueue<Job>
  readonly #typed = new Map<string, readonly Exchange[]>()
  readonly #goals = new Map<string, ChallengeState>()
  /** What has happened in each challenge. */
  readonly #pictures = new Map<string, View>()
  /** What to say when nothing is left to run, and how much there was. */
  #batch: { readonly size: number; readonly says: () => Line } | null = null

  constructor(
    readonly kernel: KernelClient,
    readonly course: Course,
  ) {
    super()
    this.#queue = new KernelQueue(kernel, (job, outcome) => this.#answered(job, outcome))
    this.#queue.subscribe(() => {
      // How far a search is stands in no cell.
      if (this.#queue.progress === null) this.changed()
      else super.changed()
    })
  }

  /** Called after every answer. */
  protected abstract keep(): void

  /** Called when nothing runs any more. */
  protected abstract settle(): void

  /** Something can be seen that is new. Cells are drawn again. */
  override changed(): void {
    this.edition++
    super.changed()
  }

  state(id: string): CellState {
    const state = this.kernel.notebook.cells.find((one) => one.cell.id === id)!
    const output = this.#pictures.get(id)
    return output === undefined ? state : { ...state, output }
  }

  /** What was typed under a cell, and what came of it. */
  typed(id: string): readonly Exchange[] {
    return this.#typed.get(id) ?? []
  }

  /** How far a challenge is; null before it was begun. */
  goal(id: string): ChallengeState | null {
    return this.#goals.get(id) ?? null
  }

  get isRunning(): boolean {
    return this.#queue.isRunning
  }

  /** The cell that is running, or at whose world a line is. */
  get running(): string | null {
    return this.#queue.jobs[0]?.cell ?? null
  }

  /** What is going on, in a few words; null if nothing is, or nothing worth a word. */
  get activity(): string | null {
    const { jobs, progress } = this.#queue
    if (progress !== null) return progress
    const [job] = jobs
    if (job === undefined || this.#batch === null || this.#batch.size < 2) return null
    const what = job.request.kind === 'line' ? job.request.line : job.cell
    return `running ${this.#batch.size - jobs.length + 1} of ${this.#batch.size}: ${what} · Ctrl-C stops`
  }

  /** Runs a cell with what it depends on, and forgets what was typed under it. */
  run(id: string): void {
    this.#typed.delete(id)
    this.#run([cellJob(id)])
  }

  /** Runs a cell again, with the lines that were typed under it. */
  rerun(id: string): void {
    this.#run(this.#again(id))
  }

  /** Runs every cell from the top, up to one of them where one is named. */
  runAll(last: string | null = null): void {
    const cells = this.kernel.notebook.cells
    const end = last === null ? cells.length : cells.findIndex(({ cell }) => cell.id === last) + 1
    const ids = cells.slice(0, end).flatMap(({ cell }) => (isRun(cell) ? [cell.id] : []))
    if (ids.length === 0) return this.say(toned('warn', 'Nothing runs up to here.'))
    this.#run(ids.map(cellJob), () => this.#verdict(ids))
  }

  /** Begins anew, and runs again all that had run. */
  restart(): void {
    const ran = this.kernel.notebook.cells.filter(
      ({ cell, status }) => status !== 'idle' && (isRun(cell) || cell.kind === 'challenge'),
    )
    this.kernel.restart()
    this.world = null
    this.#run(
      ran.flatMap(({ cell }) => this.#again(cell.id)),
      () => toned('good', `Begun anew: ${count(ran.length, 'cell')} ran again.`),
    )
  }

  /** Makes sure that the prompt is at the world that is shown under a cell; `then` is called after that. */
  openWorld(id: string, then: () => void = () => {}): void {
    if (this.world === id) return then()
    this.#run(this.#again(id), () => {
      then()
      return []
    })
  }

  /** Names that lines of TypeScript have declared. */
  get declared(): readonly string[] {
    return declaredIn(this.world === null ? [] : this.typed(this.world))
  }

  /** Runs lines at the prompt, one after the other. After a mistake the rest does not run. */
  type(id: string, lines: readonly string[]): void {
    for (const line of lines) this.course.remember(line)
    this.#batch = null
    this.#queue.add(lines.map((line) => ({ request: { kind: 'line', line }, cell: id, index: null })))
  }

  /** Stops what runs and what waits; false if nothing does. */
  stop(): boolean {
    if (!this.isRunning) return false
    this.#leave()
    this.kernel.stop()
    const isBatch = (this.#batch?.size ?? 0) > 1
    this.#batch = isBatch ? { size: 1, says: () => plain('Stopped.') } : null
    return true
  }

  /** Whether a cell judges a history that was written by hand. Then there is no run. */
  isHistory(id: string): boolean {
    const { cell } = this.state(id)
    const [first] = isRun(cell) ? chainTo(this.kernel.notebook.lesson, cell) : []
    return first?.kind === 'scenario' && first.commands[0]?.text.trim() === 'history'
  }

  /** The stories that a cell, or what was typed under it, found last; then the run that it made. */
  walks(id: string): readonly NamedWalk[] {
    const outputs = [this.state(id).output, ...this.typed(id).map((one) => one.output)]
    const found = outputs.map(brokenStories).findLast((stories) => stories.length > 0) ?? []
    const walk = sessionWalk(this.kernel.notebook.session)
    return walk === null ? found : [...found, { name: 'the run of this cell', walk }]
  }

  say(message: Line | null): void {
    if (message === null && this.message === null) return
    this.message = message
    super.changed()
  }

  #run(jobs: readonly Job[], says: (() => Line) | null = null): void {
    this.#batch = { size: jobs.length, says: says ?? (() => []) }
    this.#queue.add(jobs)
  }

  /** A cell and the lines under it. What came of them is forgotten until they have run again. */
  #again(id: string): Job[] {
    const lines = this.typed(id)
    if (lines.length > 0)
      this.#typed.set(
        id,
        lines.map(({ line }) => ({ line, output: null, note: null, problem: null })),
      )
    return [
      cellJob(id),
      ...lines.map(({ line }, index): Job => ({ request: { kind: 'line', line }, cell: id, index })),
    ]
  }

  #answered(job: Job, outcome: Outcome): void {
    if (job.request.kind === 'line') this.#lineAnswered(job.request.line, job, outcome)
    else this.#cellAnswered(job.cell, outcome)
    this.keep()
    if (this.#queue.jobs.length > 1) return
    const says = this.#batch?.says() ?? []
    if (says.length > 0) this.message = says
    this.#batch = null
    // The queue is empty only after this.
    queueMicrotask(() => this.settle())
  }

  #cellAnswered(id: string, outcome: Outcome): void {
    if (outcome.kind !== 'done') {
      this.#leave()
      this.#batch = null
      const says = outcome.kind === 'ended' ? `${id}: ${outcome.says}` : outcome.problem.message
      this.message = toned('warn', says)
      return
    }
    const hasWorld = this.typed(id).length === 0 || this.#isTypedAgain(id)
    this.world = hasWorld && this.state(id).cell.kind !== 'claim' ? id : null
    this.#judge(id, outcome.challenge)
  }

  #lineAnswered(line: string, { cell, index }: Job, outcome: Outcome): void {
    const isNew = index === null
    const skipped = isNew && outcome.kind !== 'done' ? this.#queue.clear().length : 0
    const exchange = exchangeOf(line, outcome, skipped, this.lineWidth)
    const typed = this.typed(cell)
    this.#typed.set(cell, isNew ? [...typed, exchange] : typed.with(index, exchange))
    if (isNew || index === typed.length - 1 || this.#isTypedAgain(cell)) this.world = cell
    else this.world = null
    if (outcome.kind === 'done') this.#judge(cell, outcome.challenge)
  }

  /** Whether lines that stand under a cell will still run on its world. */
  #isTypedAgain(id: string): boolean {
    return this.#queue.jobs.slice(1).some((job) => job.cell === id && job.index !== null)
  }

  /** What has not begun does not run. Then the prompt is not at the world that is shown. */
  #leave(): void {
    for (const { cell, index } of this.#queue.clear()) {
      if (index === null) continue
      const typed = this.typed(cell)
      this.#typed.set(cell, typed.with(index, { ...typed[index]!, note: 'not run again' }))
      if (this.world === cell) this.world = null
    }
  }

  /** How far a challenge is after what was done last. */
  #judge(id: string, now: ChallengeState | null): void {
    if (now === null || this.state(id).cell.kind !== 'challenge') return
    this.#goals.set(id, now)
    const picture = challengePicture(this.kernel.notebook.session)
    if (picture !== null) this.#pictures.set(id, picture)
  }

  /** Whether these cells ran as the lesson says. */
  #verdict(ids: readonly string[]): Line {
    const states = ids.map((id) => this.state(id))
    const odd = states.filter((state) => state.status === 'failed' || state.matches === false)
    const names = odd.map((state) => state.cell.id).join(' ')
    return odd.length === 0
      ? toned('good', 'All ran as the lesson says.')
      : toned('bad', `Not as the lesson says: ${names}`)
  }

  /** Brings back what is kept of the cells of another text. The world stays if its cell does. */
  protected restore(kept: readonly SavedCell[]): void {
    this.#typed.clear()
    this.#goals.clear()
    this.#pictures.clear()
    for (const { id, typed, goal } of kept) {
      if (typed.length > 0) this.#typed.set(id, typed)
      if (goal !== null) this.#goals.set(id, goal)
    }
    const there = this.kernel.notebook.cells.find(({ cell }) => cell.id === this.world)
    if (there === undefined || there.older !== null) this.world = null
    this.changed()
  }

  /** What cells gave, to be kept. */
  protected get results(): readonly SavedCell[] {
    return this.kernel.notebook.cells.flatMap(({ cell }) => this.#resultOf(this.state(cell.id)) ?? [])
  }

  #resultOf(state: CellState): SavedCell | null {
    const { cell, status, output, verdicts, problem, chosen, older } = state
    const typed = this.typed(cell.id)
    const goal = this.goal(cell.id)
    const isEmpty = status === 'idle' && goal === null && typed.length === 0
    if (cell.kind === 'claim' || older !== null || isEmpty) return null
    const answer = cell.kind === 'predict' && chosen !== null ? cell.answers[chosen]!.text : null
    const above = this.kernel.notebook.aboveOf(cell)
    return { id: cell.id, source: cell.source, above, status, output, verdicts, problem, answer, goal, typed }
  }
}

function cellJob(id: string): Job {
  return { request: { kind: 'cell', id }, cell: id, index: null }
}
