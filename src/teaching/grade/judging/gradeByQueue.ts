/** Distributes answers to the queue's workers, which may run on other machines. */
import type { PlatformAbortSignal } from '../../../core/base/platform/platformTypes.ts'
import type { Task, TaskResult } from '../../../host/queue/task.ts'
import type { WorkQueue } from '../../../host/queue/workQueue.ts'
import type { Grade } from './gradeOf.ts'
import type { JudgeJob } from './judgeJob.ts'
import type { GradedReport } from './mergeRuns.ts'

/** Calls `settle` with each grade. A result is removed from the queue only after `settle` has returned. */
export async function gradeByQueue(
  jobs: readonly { readonly key: string; readonly job: JudgeJob }[],
  queue: WorkQueue,
  signal: PlatformAbortSignal | undefined,
  settle: (key: string, grade: Grade) => void,
): Promise<void> {
  const all = jobs.map(async ({ key, job }) => {
    // Drop the folder, because the course has a different path on each machine.
    const { folder: _, ...input } = job
    const task: Task = { id: key, kind: 'grade', input }
    const result = await queue.ask(task)
    if (signal?.aborted) return
    settle(key, gradeIn(result))
    queue.forget(task)
  })
  const stopped = new Promise<void>((resolve) => {
    if (signal?.aborted) resolve()
    signal?.addEventListener('abort', () => resolve(), { once: true })
  })
  await Promise.race([Promise.all(all), stopped])
}

function gradeIn(result: TaskResult): Grade {
  if (result.kind === 'failed') return { kind: 'notGraded', why: result.why }
  const { report, secret } = (result.value ?? {}) as Partial<GradedReport>
  if (!Array.isArray(report?.checks) || !Array.isArray(secret))
    return { kind: 'notGraded', why: 'what came back from the queue is not a result' }
  return { kind: 'graded', report, secret }
}
