/** Checks the learner's answer after every save, even while another screen is in the foreground. */
import type { CheckReport, CheckResult } from '../../src/exercises/format/exercise.ts'
import { settledFailure } from '../../src/exercises/format/shownFailure.ts'
import { MachineProblem } from '../../src/host/sandbox/machineProblem.ts'
import { resultOf, withExercise } from '../../src/learner/workspace/progress.ts'
import { CheckStopped, type Course, type ExerciseSession } from '../course/course.ts'
import { Store } from '../hooks/store.ts'
import { reportSoFar } from '../lines/exercise/exercisePage.ts'

export class AnswerChecks extends Store {
  /**
   * The latest report, or null if there is none yet. Once a check fails in the current run, this holds that
   * run's partial report.
   */
  report: CheckReport | null = null
  /** The report of the latest run that finished. */
  finishedReport: CheckReport | null = null
  /** The run that `report` belongs to. */
  reportedRun = 0
  /** The results of the current run so far, or null if no run is in progress. */
  results: readonly CheckResult[] | null = null
  /** A sentence that explains why the last run ended without a report, or null. */
  problem: string | null = null
  /** The number of the current or most recent run. */
  run = 0
  /** The modification time of the most recently checked answer. */
  savedAt: Date | null = null
  #isStale = false
  #isClosed = false
  readonly #unwatch: () => void

  constructor(
    readonly session: ExerciseSession,
    readonly course: Course,
  ) {
    super()
    this.#unwatch = session.watch(() => this.start())
  }

  /** The number of checks. It follows the reports, because the checks can change while the screen is open. */
  get total(): number {
    return Math.max((this.finishedReport ?? this.session.exercise).checks.length, this.results?.length ?? 0)
  }

  /** Starts checking the answer. Any run that is still in progress is out of date, so it is stopped first. */
  readonly start = (): void => {
    if (this.#isClosed) return
    if (this.results !== null) {
      this.#isStale = true
      this.session.stop()
      return
    }
    this.#isStale = false
    this.problem = null
    this.results = []
    this.run++
    this.savedAt = this.session.savedAt
    this.changed()
    this.session
      .check((result) => this.#handleResult(result))
      .then(
        (report) => this.#endRun(() => this.#handleReport(report)),
        (error: unknown) => this.#endRun(() => this.#handleError(error)),
      )
  }

  /** Stops the current run. Returns false if there is none. */
  readonly stop = (): boolean => {
    if (this.results === null) return false
    this.#isStale = false
    this.session.stop()
    return true
  }

  /**
   * Replaces the answer with the starter code. Returns the backup's path, or null if there was no answer to
   * back up.
   */
  reset(): string | null {
    this.stop()
    const backup = this.session.reset()
    this.report = null
    this.finishedReport = null
    this.changed()
    return backup
  }

  readonly close = (): void => {
    this.#isClosed = true
    this.#unwatch()
    this.session.close()
  }

  #handleResult(result: CheckResult): void {
    if (this.results === null) return
    this.results = [...this.results, result]
    // Show the first failure immediately. Until then, leave the previous report up to avoid flicker.
    const soFar = reportSoFar(this.session.exercise, this.results)
    if (settledFailure(this.results, this.session.exercise.checks) !== null) this.#show(soFar)
    this.changed()
  }

  #show(report: CheckReport): void {
    this.report = report
    this.reportedRun = this.run
  }

  #endRun(then: () => void): void {
    this.results = null
    if (this.#isClosed) return
    then()
    this.changed()
    if (this.#isStale) this.start()
  }

  #handleReport(report: CheckReport): void {
    this.finishedReport = report
    this.#show(report)
    if (report.problem !== null) return
    const result = resultOf(report, this.session.edition)
    this.course.record((progress) => withExercise(progress, this.session.exercise.id, result))
  }

  #handleError(error: unknown): void {
    if (error instanceof CheckStopped) return
    this.problem =
      error instanceof MachineProblem
        ? `Your answer was not checked: ${error.message}; ${error.next}.`
        : `The check could not run, because of a bug in splitbrain: ${error instanceof Error ? error.message : String(error)}`
  }
}
