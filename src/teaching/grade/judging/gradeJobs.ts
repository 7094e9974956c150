/**
 * Runs grading jobs on local judge processes or through a queue, caches each result, and retries jobs that
 * may have been affected by machine load.
 */
import type { PlatformAbortSignal } from '../../../core/base/platform/platformTypes.ts'
import { mapConcurrently } from '../../../exercises/check/mapConcurrently.ts'
import type { Exercise } from '../../../exercises/format/exercise.ts'
import type { WorkQueue } from '../../../host/queue/workQueue.ts'
import { gradeByQueue } from './gradeByQueue.ts'
import { type Grade, gradeOf, shouldRetry } from './gradeOf.ts'
import type { Judge } from './judgeHandle.ts'
import { type JudgeJob, jobKey } from './judgeJob.ts'
import { Judges } from './judges.ts'
import type { ResultCache } from './resultCache.ts'

export interface GradeOptions {
  /** The number of answers graded concurrently. It does not affect the results. */
  readonly judges: number
  /** If set, the queue's workers grade the answers and no local judge processes are started. */
  readonly queue?: WorkQueue | undefined
  readonly cache: ResultCache
  /** Aborts grading. Results obtained so far remain in the cache. */
  readonly signal?: PlatformAbortSignal
  /** Called with each job's grade: before the first `await` for cached results, otherwise on completion. */
  onGrade?(job: number, grade: Grade): void
}

/** Returns the grades in job order, with null for any job that was not graded before the abort. */
export async function gradeJobs(
  jobs: readonly JudgeJob[],
  exercises: readonly Exercise[],
  { judges, queue, cache, signal, onGrade }: GradeOptions,
): Promise<readonly (Grade | null)[]> {
  const grades: (Grade | null)[] = jobs.map(() => null)
  const keys = jobs.map((job) => jobKey(job, exercises.find(({ id }) => id === job.exercise)!))
  const jobsByKey = Map.groupBy(keys.keys(), (i) => keys[i]!)
  const settle = (key: string, grade: Grade): void => {
    for (const i of jobsByKey.get(key)!) {
      grades[i] = grade
      onGrade?.(i, grade)
    }
  }
  const pending: { readonly key: string; readonly job: JudgeJob }[] = []
  for (const [key, [first]] of jobsByKey) {
    const cached = cache.read(key)
    if (cached === null) pending.push({ key, job: jobs[first!]! })
    else settle(key, { kind: 'graded', ...cached })
  }
  // Group the jobs by exercise, because a judge process keeps only one exercise's checker warm.
  pending.sort((a, b) => (a.job.exercise < b.job.exercise ? -1 : a.job.exercise > b.job.exercise ? 1 : 0))

  const end = (key: string, found: Grade): void => {
    if (found.kind === 'graded') cache.keep(key, found)
    settle(key, found)
  }
  if (queue !== undefined) {
    await gradeByQueue(pending, queue, signal, end)
    return grades
  }

  const retries: typeof pending = []
  const grade = async (
    one: (typeof pending)[number],
    judge: Judge,
    isLastAttempt: boolean,
  ): Promise<void> => {
    if (signal?.aborted) return
    const judgement = await judge.judge(one.job)
    if (signal?.aborted) return
    if (!isLastAttempt && shouldRetry(judgement)) {
      retries.push(one)
      return
    }
    end(one.key, gradeOf(judgement))
  }
  await withJudges(Math.min(judges, pending.length), signal, (all) =>
    mapConcurrently(pending, all, (one, judge) => grade(one, judge, false)),
  )
  // Retry these one at a time, so that no other answer competes for CPU or memory.
  retries.sort((a, b) => (a.key < b.key ? -1 : 1))
  await withJudges(Math.min(1, retries.length), signal, (all) =>
    mapConcurrently(retries, all, (one, judge) => grade(one, judge, true)),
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
