/** Runs a worker that processes tasks from a queue until it is closed. */
import type { Job } from 'bullmq'
import { type Notify, openRedis, rejectionReporter } from './openRedis.ts'
import { Presence } from './presence.ts'
import { PREFIX, type QueueAddress, queueNameOf } from './queueAddress.ts'
import type { Task } from './task.ts'

/**
 * The lease on a task. If a worker is killed, another worker restarts the task after the lease expires. This
 * process must never block for that long, so the actual work runs outside its event loop.
 */
const LOCK_MS = 10_000
const STALL_CHECK_MS = 5000
/** The number of restarts allowed after a worker dies. On the third death, the task is marked as failed. */
const MAX_STALLS = 2
const HEARTBEAT_MS = 3000
const CLOSE_TIMEOUT_MS = 1000

interface TaskWorker {
  /** The number of tasks processed concurrently. */
  readonly atOnce: number
  /**
   * Processes a task. `isLastAttempt` is true on the second and final attempt. If the promise rejects, its
   * error message becomes the task's failure reason.
   */
  work(task: Task, isLastAttempt: boolean): Promise<object>
  readonly notify: Notify
}

export interface RunningWorker {
  /**
   * Stops taking tasks and resolves when the current ones finish. Queued tasks are left for other workers.
   */
  close(): Promise<void>
}

/** Starts the worker. Throws `QueueProblem` if the queue cannot be used. */
export async function startWorker(
  address: QueueAddress,
  { atOnce, work, notify }: TaskWorker,
): Promise<RunningWorker> {
  const { bullmq, redis } = await openRedis(address.url, notify)
  const presence = new Presence(redis, address, 'worker')
  const renew = async (): Promise<void> => {
    for (const sentence of presence.mismatches(await presence.renew())) notify(sentence)
  }
  await renew()
  const timer = setInterval(() => renew().catch(() => {}), HEARTBEAT_MS)
  const worker = new bullmq.Worker(
    queueNameOf(address),
    (job: Job) =>
      work({ id: job.id!, kind: job.name as Task['kind'], input: job.data as object }, job.attemptsMade > 0),
    {
      connection: redis,
      prefix: PREFIX,
      concurrency: atOnce,
      lockDuration: LOCK_MS,
      stalledInterval: STALL_CHECK_MS,
      maxStalledCount: MAX_STALLS,
    },
  )
  const reportRejection = rejectionReporter(notify)
  worker.on('error', (error) => {
    reportRejection(error)
    // This happens after the machine was suspended, or after Redis restarted without its data.
    if (/Missing (?:lock|key) for job/.test(error.message))
      notify('A result does not count: another worker has the same task, or Redis has forgotten it.')
  })
  return {
    async close() {
      clearInterval(timer)
      await worker.close()
      await Promise.race([
        presence.leave().catch(() => {}),
        new Promise((resolve) => setTimeout(resolve, CLOSE_TIMEOUT_MS)),
      ])
      redis.disconnect()
    },
  }
}
