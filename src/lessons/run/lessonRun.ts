/** Runs the cells of a lesson in the right order and sessions, and holds their latest states. */

import { catchError } from '../../core/base/errors.ts'
import type { HistoryEvent } from '../../core/history/read.ts'
import { CHALLENGE_HELP, executeMove } from '../../core/scenario/commands/challengeHelp.ts'
import { LineProblem, play } from '../../core/scenario/play.ts'
import {
  NOTHING,
  type Result,
  type SavedRun,
  type SearchObserver,
  Session,
  type SessionInput,
} from '../../core/scenario/session.ts'
import type { Outline } from '../../host/sandbox/outlineValue.ts'
import {
  type Cell,
  type ChallengeCell,
  type ClaimCell,
  cellsOf,
  chainTo,
  isRun,
  type Lesson,
  type RunCell,
} from '../format/lesson.ts'
import { buildState, failedState } from './buildState.ts'
import { type CellState, type ChallengeState, FAILED_ABOVE, IDLE } from './cellState.ts'
import { challengeProgress } from './challengeProgress.ts'
import { judgeClaim } from './claims/judgeClaim.ts'
import { isOwnRun } from './editedFigures.ts'
import { playScenario } from './figure/playScenario.ts'
import { obeyTiming } from './puzzle/obeyTiming.ts'
import { identifyAbove, restoreStates } from './restoreStates.ts'
import { type CellAbove, runSteps, runStepsWith, type Steps, type TypeScriptRunner } from './runSteps.ts'
import type { SavedCell } from './savedResults.ts'

/** A serializable snapshot of a `LessonRun`, excluding its current run. */
export interface RunRecord {
  /** A kernel's thread sends only those that have changed. */
  readonly states: readonly CellState[]
  /** The id of the open challenge, or null. */
  readonly challenge: string | null
  readonly stepsBefore: number
  readonly saved: readonly (readonly [name: string, run: SavedRun])[]
  /** The history entered by hand, or null. */
  readonly written: readonly HistoryEvent[] | null
  readonly script?: Session['script']
  readonly variables?: Outline | undefined
}

/** Some of the cells that `runAll` would run. */
export interface CellBatch {
  readonly ids: readonly string[]
  /** The cells whose figures are wanted. The others run only for their verdicts. */
  readonly drawn: readonly string[]
}

export class LessonRun {
  private states: Map<string, CellState>
  /** Called with the id of each cell that is about to run. */
  onCell: ((id: string) => void) | null = null
  /** The properties of the variables that TypeScript has declared on the kernel's thread. */
  variables: Outline = new Map()
  private onlooker: SearchObserver | null = null
  /** The cells that the last batch left in the session, and that the next one may continue. */
  private ran: readonly RunCell[] = []
  /** The `drawn` of the running batch, or null if every figure is wanted. */
  private drawn: readonly string[] | null = null
  private active: { session: Session; challenge: ChallengeCell | null; stepsBefore: number }

  constructor(
    private text: Lesson,
    private readonly input: SessionInput,
  ) {
    this.states = restoreStates(text, [])
    this.active = { session: new Session(input), challenge: null, stepsBefore: 0 }
  }

  get lesson(): Lesson {
    return this.text
  }

  get cells(): readonly CellState[] {
    return [...this.states.values()]
  }

  /** The session used by the prompt. It holds the state left by the most recently run cell. */
  get session(): Session {
    return this.active.session
  }

  /**
   * Runs a cell. For a scenario, this first runs all cells since the nearest `cluster` or `history` command.
   * For a claim, it runs the cells in the proof. Throws `RangeError` if any of these cells contains
   * TypeScript, in which case you must use `runWith`.
   */
  run(id: string): CellState {
    return runSteps(this.cellSteps(id))
  }

  /**
   * Runs a cell like `run`, using `runner` to execute TypeScript. If the cell `continues` the current session,
   * the cells above it don't run again.
   */
  async runWith(runner: TypeScriptRunner, id: string, continues = false): Promise<CellState> {
    const { cell } = this.state(id)
    if (!continues || !isRun(cell)) return runStepsWith(runner, this.cellSteps(id))
    await runStepsWith(runner, this.playSteps(this.session, cell))
    return this.state(id)
  }

  runAll(): void {
    runSteps(this.allSteps())
  }

  runAllWith(runner: TypeScriptRunner): Promise<void> {
    return runStepsWith(runner, this.allSteps())
  }

  /** Runs a batch of cells, and evaluates the claims. Nothing else may use the session between two batches. */
  runNext(batch: CellBatch): void {
    runSteps(this.batchSteps(batch))
  }

  runNextWith(runner: TypeScriptRunner, batch: CellBatch): Promise<void> {
    return runStepsWith(runner, this.batchSteps(batch))
  }

  get hasTypeScript(): boolean {
    return cellsOf(this.text).some((cell) => cell.kind === 'ts')
  }

  private *cellSteps(id: string): Steps<CellState> {
    const { cell } = this.state(id)
    switch (cell.kind) {
      case 'scenario':
      case 'ts':
        return yield* this.chainSteps(cell)
      case 'claim':
        for (const { cell: part } of cell.proof) yield* this.cellSteps(part)
        return this.judge(cell)
      case 'challenge':
        return this.openChallenge(cell)
      case 'predict':
      case 'question':
      case 'lab':
      case 'algorithm':
        return this.state(id)
    }
  }

  private allSteps(): Steps<void> {
    this.ran = []
    const ids = [...this.states.keys()]
    return this.batchSteps({ ids, drawn: ids })
  }

  private *batchSteps({ ids, drawn }: CellBatch): Steps<void> {
    this.drawn = drawn
    try {
      for (const { cell } of this.cells) if (isRun(cell) && ids.includes(cell.id)) yield* this.nextSteps(cell)
    } finally {
      this.drawn = null
    }
    for (const { cell } of this.cells) if (cell.kind === 'claim') this.judge(cell)
  }

  /** Runs a cell. If it continues from the cells that have just run, it reuses their session. */
  private *nextSteps(cell: RunCell): Steps<void> {
    const { ran } = this
    const above = chainTo(this.text, cell).slice(0, -1)
    // TypeScript cells have no effects that a scenario could observe, so they can be ignored here.
    const visible = cell.kind === 'ts' ? ran : ran.filter(({ kind }) => kind === 'scenario')
    if (above.length > 0 && isSameList(above, visible))
      this.ran = (yield* this.playSteps(this.session, cell)) ? [...ran, cell] : []
    else this.ran = (yield* this.cellSteps(cell.id)).status === 'done' ? [...above, cell] : []
  }

  predict(id: string, answer: number): CellState {
    const state = this.state(id)
    if (state.cell.kind !== 'predict' || state.cell.answers[answer] === undefined)
      throw new RangeError(`no answer ${answer + 1} in ${id}`)
    return this.set(id, { ...state, status: 'done', chosen: answer, older: null })
  }

  /** Executes a line typed by the learner. An invalid line throws `ScenarioProblem` and changes nothing. */
  prompt(line: string): Result {
    if (this.active.challenge === null) return this.session.execute(line)
    return line.trim() === 'help' ? { ...NOTHING, view: CHALLENGE_HELP } : executeMove(this.session, line)
  }

  /** A serializable snapshot that can be sent to another thread. */
  get record(): RunRecord {
    const { session, challenge, stepsBefore } = this.active
    return {
      states: this.cells,
      challenge: challenge?.id ?? null,
      stepsBefore,
      saved: [...session.saved],
      written: session.written,
      script: session.script,
    }
  }

  /** Takes over the state and session of another `LessonRun` for the same lesson. */
  adopt(record: RunRecord, session: Session): void {
    this.adoptStates(record.states)
    session.saved.clear()
    for (const [name, saved] of record.saved) session.saved.set(name, saved)
    session.written = record.written
    session.script = record.script ?? []
    this.variables = record.variables ?? new Map()
    const challenge = record.challenge === null ? null : this.state(record.challenge).cell
    this.active = {
      session,
      challenge: challenge?.kind === 'challenge' ? challenge : null,
      stepsBefore: record.stepsBefore,
    }
  }

  adoptStates(states: readonly CellState[]): void {
    // Predictions are answered on this thread, so a local answer may be newer than the snapshot.
    for (const state of states)
      if (this.states.get(state.cell.id)?.chosen === null) this.set(state.cell.id, state)
  }

  /** Fails a cell whose thread had to be ended. It runs again only if it is asked for itself. */
  failOverLimit(id: string, problem: string): void {
    this.set(id, { cell: this.state(id).cell, ...IDLE, status: 'failed', problem, isOverLimit: true })
  }

  /** Replaces the lesson and the saved results of its cells. The session's current run is preserved. */
  revise(lesson: Lesson, saved: readonly SavedCell[]): void {
    this.text = lesson
    this.ran = []
    this.states = restoreStates(lesson, saved)
    const { challenge } = this.active
    if (
      challenge !== null &&
      !cellsOf(lesson).some((cell) => cell.id === challenge.id && cell.source === challenge.source)
    )
      this.active = { ...this.active, challenge: null }
    this.judgeFinishedClaims()
  }

  /** Discards the current run, saved runs and declared names. Cell outputs remain visible. */
  restart(): void {
    this.active = { session: new Session(this.input), challenge: null, stepsBefore: 0 }
  }

  /** Identifies the cells that run before `cell`, and the protocols' code. Empty if the cell is not runnable. */
  aboveOf(cell: Cell): string {
    return identifyAbove(this.text, cell)
  }

  /** Registers an observer for search progress in the current session and all later ones. */
  watch(onlooker: SearchObserver | null): void {
    this.onlooker = onlooker
    this.active.session.onlooker = onlooker
  }

  /** Returns the progress of the open challenge, or null if none is open. */
  challengeState(): ChallengeState | null {
    const { challenge, session, stepsBefore } = this.active
    if (challenge === null || session.run === null) return null
    const progress = challengeProgress(challenge, session, stepsBefore)
    if (progress.done) this.set(challenge.id, { ...this.state(challenge.id), status: 'done' })
    return progress
  }

  private newSession(): Session {
    const session = new Session(this.input)
    session.onlooker = this.onlooker
    // A notebook's cell saves again whatever it loads, so its result doesn't depend on what ran before.
    if (this.text.isNotebook) return session
    for (const [name, saved] of this.session.saved) session.saved.set(name, saved)
    return session
  }

  /** Throws `RangeError` if there is no such cell. */
  state(id: string): CellState {
    const state = this.states.get(id)
    if (state === undefined) throw new RangeError(`no cell is called "${id}"`)
    return state
  }

  private set(id: string, state: CellState): CellState {
    this.states.set(id, state)
    return state
  }

  private *chainSteps(cell: RunCell): Steps<CellState> {
    const session = this.newSession()
    this.active = { session, challenge: null, stepsBefore: 0 }
    this.ran = []
    yield { kind: 'begin' }
    const failed: RunCell[] = []
    for (const one of chainTo(this.text, cell)) {
      // In a notebook, TypeScript decides for itself whether it depends on a failed cell.
      const cause = failed.find(
        (earlier) => one.kind === 'scenario' && chainTo(this.text, one).includes(earlier),
      )
      const isHopeless = one.id !== cell.id && this.state(one.id).isOverLimit === true
      if (cause !== undefined) this.failedBecauseOf(one, cause)
      else if (isHopeless || !(yield* this.playSteps(session, one))) failed.push(one)
      if (failed.length > 0 && !this.text.isNotebook) return this.failedBecauseOf(cell, one)
    }
    this.judgeFinishedClaims()
    return this.state(cell.id)
  }

  private *playSteps(session: Session, cell: RunCell): Steps<boolean> {
    if (cell.problem) return false
    this.onCell?.(cell.id)
    if (cell.recording) return this.set(cell.id, { ...IDLE, ...cell.recording.state, cell }).status === 'done'
    const result =
      cell.kind === 'ts'
        ? { played: yield { kind: 'type', cell, session, above: this.cellsAbove(cell) } }
        : playScenario(this.text, session, cell, this.drawn?.includes(cell.id) ?? true)
    return this.set(cell.id, buildState(this.text, cell, result)).status === 'done'
  }

  private cellsAbove(cell: RunCell): CellAbove[] {
    const above = this.text.isNotebook ? chainTo(this.text, cell).slice(0, -1) : []
    return above.map(({ id, kind, source }) => ({
      kind,
      source,
      hasFailed: this.state(id).status === 'failed',
    }))
  }

  private failedBecauseOf(cell: RunCell, by: RunCell): CellState {
    if (by.id === cell.id || cell.problem) return this.state(cell.id)
    return this.set(cell.id, {
      ...this.state(cell.id),
      ...IDLE,
      status: 'failed',
      problem: isOwnRun(this.text, cell) ? FAILED_ABOVE : `it continues the cell "${by.id}", which failed`,
    })
  }

  /** Evaluates every claim whose cells have all run. */
  private judgeFinishedClaims(): void {
    for (const { cell } of this.cells)
      if (cell.kind === 'claim' && cell.proof.every((proof) => this.state(proof.cell).status === 'done'))
        this.judge(cell)
  }

  private judge(cell: ClaimCell): CellState {
    return this.set(
      cell.id,
      judgeClaim(this.text, cell, (id) => this.state(id)),
    )
  }

  private openChallenge(cell: ChallengeCell): CellState {
    const session = this.newSession()
    const played = catchError(LineProblem, () => play(session, cell.commands))
    if (played instanceof LineProblem) return this.set(cell.id, failedState(cell, played))
    if (session.run !== null) obeyTiming(session, cell.solution)
    this.active = { session, challenge: cell, stepsBefore: session.run?.moments.length ?? 0 }
    return this.set(cell.id, {
      cell,
      ...IDLE,
      output: session.run === null ? null : session.timelineView(),
    })
  }
}

/** Compares cells by id rather than identity, because the cells on a kernel thread are copies. */
function isSameList(a: readonly RunCell[], b: readonly RunCell[]): boolean {
  return a.length === b.length && a.every(({ id }, i) => id === b[i]!.id)
}
