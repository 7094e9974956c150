/** AnswerGrader: grades the answers that a queue gives to this machine. */
import type { Exercise } from '../exercise/exercise.ts'
import { gradeOf, isDoubtful } from './gradeOf.ts'
import type { Judge } from './judgeHandle.ts'
import { type JudgeJob, jobKey } from './judgeJob.ts'
import { Judges } from './judges.ts'
import type { GradedReport } from './mergeRuns.ts'
import { ownFolder } from './ownFolder.ts'
import { Turns } from './turns.ts'

export class AnswerGrader {
  private readonly judges: Judges
  private readonly free: Judge[]
  private readonly turns = new Turns()

  /** At most `count` answers may be graded at the same time. `exercises` are those of the course on this machine. */
  constructor(
    count: number,
    private readonly exercises: readonly Pick<Exercise, 'id' | 'folder'>[],
  ) {
    this.judges = new Judges(count)
    this.free = [...this.judges.all]
  }

  /**
   * Rejects if the answer could not be graded, or if a limit of time or memory was reached and this is not the last try: the last
   * one is made while this machine grades nothing else.
   */
  async grade(key: string, job: JudgeJob, isLast: boolean): Promise<GradedReport> {
    const exercise = this.exercises.find(({ id }) => id === job.exercise)
    // The key depends on the answer, the checks and the program.
    if (exercise === undefined || jobKey(job, exercise) !== key)
      throw new Error(
        `the checks of ${job.exercise} have changed on one of the machines: start the worker again`,
      )
    const judge = (): Promise<GradedReport> => this.judge({ ...job, ...ownFolder(exercise) }, isLast)
    return isLast ? this.turns.alone(judge) : this.turns.together(judge)
  }

  close(): Promise<void> {
    return this.judges.close()
  }

  private async judge(job: JudgeJob, isLast: boolean): Promise<GradedReport> {
    const judge = this.free.pop()!
    try {
      const judgement = await judge.judge(job)
      if (!isLast && isDoubtful(judgement)) throw new Error('a limit was reached: it is graded again, alone')
      const grade = gradeOf(judgement)
      if (grade.kind === 'notGraded') throw new Error(grade.why)
      return { report: grade.report, secret: grade.secret }
    } finally {
      this.free.push(judge)
    }
  }
}
