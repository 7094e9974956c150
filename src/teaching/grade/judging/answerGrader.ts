/** Grades the answers that this machine receives from a work queue. */
import type { Exercise } from '../../../exercises/format/exercise.ts'
import { folderField } from './folderField.ts'
import { gradeOf, shouldRetry } from './gradeOf.ts'
import type { Judge } from './judgeHandle.ts'
import { type JudgeJob, jobKey } from './judgeJob.ts'
import { Judges } from './judges.ts'
import type { GradedReport } from './mergeRuns.ts'
import { SharedLock } from './sharedLock.ts'

export class AnswerGrader {
  private readonly judges: Judges
  private readonly free: Judge[]
  private readonly lock = new SharedLock()

  /**
   * `count` is the maximum number of answers graded concurrently. `exercises` are the exercises of the course
   * installed on this machine.
   */
  constructor(
    count: number,
    private readonly exercises: readonly Pick<Exercise, 'id' | 'folder'>[],
  ) {
    this.judges = new Judges(count)
    this.free = [...this.judges.all]
  }

  /**
   * Grades one answer. Rejects if the answer could not be graded, or if it hit a time or memory limit and
   * this is not the last attempt. The last attempt runs while the machine grades nothing else.
   */
  async grade(key: string, job: JudgeJob, isLastAttempt: boolean): Promise<GradedReport> {
    const exercise = this.exercises.find(({ id }) => id === job.exercise)
    // The key hashes the answer, the checks and the program, so a mismatch means that the versions differ.
    if (exercise === undefined || jobKey(job, exercise) !== key)
      throw new Error(
        `the checks of ${job.exercise} have changed on one of the machines: start the worker again`,
      )
    // Whoever can write to the queue must not be able to leave the sandbox.
    const judge = (): Promise<GradedReport> =>
      this.judge({ ...job, isProgram: false, ...folderField(exercise) }, isLastAttempt)
    return isLastAttempt ? this.lock.exclusive(judge) : this.lock.shared(judge)
  }

  close(): Promise<void> {
    return this.judges.close()
  }

  private async judge(job: JudgeJob, isLastAttempt: boolean): Promise<GradedReport> {
    const judge = this.free.pop()!
    try {
      const judgement = await judge.judge(job)
      if (!isLastAttempt && shouldRetry(judgement))
        throw new Error('a limit was reached: it is graded again, alone')
      const grade = gradeOf(judgement)
      if (grade.kind === 'notGraded') throw new Error(grade.why)
      return { report: grade.report, secret: grade.secret }
    } finally {
      this.free.push(judge)
    }
  }
}
