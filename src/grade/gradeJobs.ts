/** gradeJobs: gives answers to several judges or to a queue, keeps each result, and grades again what the machine may have spoiled. */
import type { PlatformAbortSignal } from '../base/platformTypes.ts'
import { mapConcurrently } from '../exercise/check/mapConcurrently.ts'
import type { Exercise } from '../exercise/exercise.ts'
import type { WorkQueue } from '../queue/workQueue.ts'
import { gradeByQueue } from './gradeByQueue.ts'
import { type Grade, gradeOf, isDoubtful } from './gradeOf.ts'
import type { Judge } from './judgeHandle.ts'
import { type JudgeJob, jobKey } from './judgeJob.ts'
import { Judges } from './judges.ts'
import type { ResultCache } from './resultCache.ts'

export interface GradeOptions {
  /** How many answers are graded at the same time. The results do not depend on it. */
  readonly judges: number
  /** If there is one, its workers grade the answers, and no judges are started here. */
  readonly queue?: WorkQueue | undefined
  readonly cache: ResultCache
  /** Ends the work. What is graded by then is kept. */
  readonly signal?: PlatformAbortSignal
  /** Called for each job with its grade: before the first `await` for those that were kept, and then for the others as they end. */
  onGrade?(job: number, grade: Grade): void
}

/** The grades in the order of the jobs. A job that was not graded before the signal has null. */
export async function gradeJobs(
  jobs: readonly JudgeJob[],
  exercises: readonly Exercise[],
  { judges, queue, cache, signal, onGrade }: GradeOptions,
): Promise<readonly (Grade | null)[]> {
  const grades: (Grade | null)[] = jobs.map(() => null)
  const same = new Map<string, number[]>()
  jobs.forEach((job, i) => {
    const key = jobKey(job, exercises.find(({ id }) => id === job.exercise)!)
    same.set(key, [...(same.get(key) ?? []), i])
  })
  const settle = (key: string, grade: Grade): void => {
    for (const i of same.get(key)!) {
      grades[i] = grade
      onGrade?.(i, grade)
    }
  }
  const open: { readonly key: string; readonly job: JudgeJob }[] = []
  for (const [key, [first]] of same) {
    const before = cache.read(key)
    if (before === null) open.push({ key, job: jobs[first!]! })
    else settle(key, { kind: 'graded', ...before })
  }
  // A judge is warm for one exercise at a time.
  open.sort((a, b) => (a.job.exercise < b.job.exercise ? -1 : a.job.exercise > b.job.exercise ? 1 : 0))

  const end = (key: string, found: Grade): void => {
    if (found.kind === 'graded') cache.keep(key, found)
    settle(key, found)
  }
  if (queue !== undefined) {
    await gradeByQueue(open, queue, signal, end)
    return grades
  }

  const doubtful: typeof open = []
  const grade = async (one: (typeof open)[number], judge: Judge, isLast: boolean): Promise<void> => {
    if (signal?.aborted) return
    const judgement = await judge.judge(one.job)
    if (signal?.aborted) return
    if (!isLast && isDoubtful(judgement)) {
      doubtful.push(one)
      return
    }
    end(one.key, gradeOf(judgement))
  }
  await withJudges(Math.min(judges, open.length), signal, (all) =>
    mapConcurrently(open, all, (one, judge) => grade(one, judge, false)),
  )
  // Alone, so that no other answer takes the processor or the memory away.
  doubtful.sort((a, b) => (a.key < b.key ? -1 : 1))
  await withJudges(Math.min(1, doubtful.length), signal, (all) =>
    mapConcurrently(doubtful, all, (one, judge) => grade(one, judge, true)),
  )
  return grades
}

async function withJudges(
  count: number,
  signal: PlatformAbortSignal | undefined,
  work: (judges: readonly Judge[]) => Promise<unknown>,
): Promise<void> {
  if (count === 0 || signal?.aborted) return
  const judges = new Judges(count)
  const stop = () => void judges.close()
  signal?.addEventListener('abort', stop, { once: true })
  try {
    await work(judges.all)
  } finally {
    signal?.removeEventListener('abort', stop)
    await judges.close()
  }
}
