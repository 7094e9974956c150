/** AnswerChecks: the checks of the learner's answer. They run after every save, also while another screen is in front. */
import type { CheckReport, CheckResult } from '../../src/exercise/exercise.ts'
import { resultOf, withExercise } from '../../src/workspace/progress.ts'
import { CheckStopped, type Course, type ExerciseSession } from '../course/course.ts'
import { Store } from '../hooks/store.ts'
import { reportSoFar } from '../lines/exercise/exercisePage.ts'
import { firstFailure } from '../lines/exercise/report.ts'

export class AnswerChecks extends Store {
  /** What is known of the answer: the last report, or what fails already while checks still run. Null before that. */
  report: CheckReport | null = null
  /** The run that `report` belongs to. */
  reportedRun = 0
  /** What the run that is going on has found; null when none is. */
  results: readonly CheckResult[] | null = null
  /** Why the last run ended without a report: a mistake of ours. */
  problem: string | null = null
  /** The number of the run that is going on, or was the last. */
  run = 0
  /** When the answer that was checked last was saved. */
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

  /** Checks the answer as it is now, one run at a time. A run that is going on ends: what it would say is out of date. */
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
      .check((result) => this.#found(result))
      .then(
        (report) => this.#ended(() => this.#finished(report)),
        (error: unknown) => this.#ended(() => this.#failed(error)),
      )
  }

  /** Ends the run. Returns false if none is going on. */
  readonly stop = (): boolean => {
    if (this.results === null) return false
    this.#isStale = false
    this.session.stop()
    return true
  }

  /** Puts the start in place of the answer. Returns the path of the copy of the answer, or null if there was none. */
  reset(): string | null {
    this.stop()
    const kept = this.session.reset()
    this.report = null
    this.changed()
    return kept
  }

  readonly close = (): void => {
    this.#isClosed = true
    this.#unwatch()
    this.session.close()
  }

  #found(result: CheckResult): void {
    if (this.results === null) return
    this.results = [...this.results, result]
    // The first failure is shown at once. Until then the last report stays, so that nothing jumps.
    const soFar = reportSoFar(this.session.exercise, this.results)
    if (firstFailure(soFar) !== null) this.#show(soFar)
    this.changed()
  }

  #show(report: CheckReport): void {
    this.report = report
    this.reportedRun = this.run
  }

  #ended(then: () => void): void {
    this.results = null
    if (this.#isClosed) return
    then()
    this.changed()
    if (this.#isStale) this.start()
  }

  #finished(report: CheckReport): void {
    this.#show(report)
    if (report.problem !== null) return
    const result = resultOf(report, this.session.edition)
    this.course.record((progress) => withExercise(progress, this.session.exercise.id, result))
  }

  #failed(error: unknown): void {
    if (error instanceof CheckStopped) return
    this.problem = error instanceof Error ? error.message : String(error)
  }
}
