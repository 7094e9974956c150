/** takeTasks: does the tasks of a queue on this machine, until it is closed. */
import type { Job } from 'bullmq'
import { type Notify, openRedis, refusalTeller } from './openRedis.ts'
import { Presence } from './presence.ts'
import { PREFIX, type QueueAddress, queueNameOf } from './queueAddress.ts'
import type { Task } from './task.ts'

/**
 * A worker that was killed has a lock for ten seconds more, and then another one begins its task again. This process must
 * never be busy for so long, so the work is done in others.
 */
const LOCK_MS = 10_000
const LOOK_FOR_KILLED_MS = 5000
/** A task that was begun three times, and whose worker has ended each time, is set aside. */
const MAX_KILLED = 2
const RENEW_MS = 3000
const LEAVE_MS = 1000

interface TaskWorker {
  /** How many tasks are done at the same time. */
  readonly atOnce: number
  /** Called in the last try, the second one, with `isLast`. If it rejects, its message is the reason why the task has failed. */
  work(task: Task, isLast: boolean): Promise<object>
  readonly notify: Notify
}

export interface RunningWorker {
  /** Ends when the current tasks are done. Others are left to other workers. */
  close(): Promise<void>
}

/** Throws a `QueueProblem` if the queue cannot be used. */
export async function takeTasks(
  address: QueueAddress,
  { atOnce, work, notify }: TaskWorker,
): Promise<RunningWorker> {
  const { bullmq, redis } = await openRedis(address.url, notify)
  const presence = new Presence(redis, address, 'worker')
  const renew = async (): Promise<void> => {
    for (const sentence of presence.mismatches(await presence.renew())) notify(sentence)
  }
  await renew()
  const timer = setInterval(() => renew().catch(() => {}), RENEW_MS)
  const worker = new bullmq.Worker(
    queueNameOf(address),
    (job: Job) =>
      work({ id: job.id!, kind: job.name as Task['kind'], input: job.data as object }, job.attemptsMade > 0),
    {
      connection: redis,
      prefix: PREFIX,
      concurrency: atOnce,
      lockDuration: LOCK_MS,
      stalledInterval: LOOK_FOR_KILLED_MS,
      maxStalledCount: MAX_KILLED,
    },
  )
  const tellRefusal = refusalTeller(notify)
  worker.on('error', (error) => {
    tellRefusal(error)
    // That happens after a pause of this machine, and after Redis was started again without its data.
    if (/Missing (?:lock|key) for job/.test(error.message))
      notify('A result does not count: another worker has the same task, or Redis has forgotten it.')
  })
  return {
    async close() {
      clearInterval(timer)
      await worker.close()
      await Promise.race([
        presence.leave().catch(() => {}),
        new Promise((resolve) => setTimeout(resolve, LEAVE_MS)),
      ])
      redis.disconnect()
    },
  }
}
