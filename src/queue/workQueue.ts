/** WorkQueue: gives tasks to the workers of a queue, and waits for their results. */
import type { Queue, QueueEvents } from 'bullmq'
import type { Redis } from 'ioredis'
import { type Notify, openRedis, refusalTeller } from './openRedis.ts'
import { Presence } from './presence.ts'
import { PREFIX, type QueueAddress, queueNameOf, type Role } from './queueAddress.ts'
import type { Task, TaskResult } from './task.ts'

/** How often to look whether each task is still there. Redis may have lost some, or the news of a result. */
const LOOK_MS = 5000
/** How long to wait for Redis at the end. What is left there is removed after a day. */
const LEAVE_MS = 1000
/** Two tries, as on one machine. What nobody has asked for again is removed after a day. */
const TASK_OPTIONS = { attempts: 2, removeOnComplete: { age: 86_400 }, removeOnFail: { age: 86_400 } }
/** Events have the results in them: not too many may stay in the memory of Redis. */
const MAX_EVENTS = 1000

interface Waiting {
  readonly task: Task
  resolve(result: TaskResult): void
}

export class WorkQueue {
  private readonly waiting = new Map<string, Waiting>()
  private timer: NodeJS.Timeout | undefined
  /** How many looks in a row have found no worker. The first look of all counts twice. */
  private looksAlone = 1
  /** For errors of Redis. The next look finds out what has become of a task. */
  private readonly tryLater: (error: unknown) => void

  private constructor(
    private readonly redis: Redis,
    private readonly queue: Queue,
    private readonly events: QueueEvents,
    private readonly presence: Presence,
    private readonly notify: Notify,
  ) {
    this.tryLater = refusalTeller(notify)
  }

  /** Throws a `QueueProblem` if the queue cannot be used. */
  static async open(address: QueueAddress, role: Role, notify: Notify): Promise<WorkQueue> {
    const { bullmq, redis } = await openRedis(address.url, notify)
    const name = queueNameOf(address)
    const common = { connection: redis, prefix: PREFIX }
    const queue = new bullmq.Queue(name, { ...common, streams: { events: { maxLen: MAX_EVENTS } } })
    // From the newest one on, so that none is missed before the first look.
    const [newest] = await redis.xrevrange(queue.toKey('events'), '+', '-', 'COUNT', 1)
    const events = new bullmq.QueueEvents(name, { ...common, lastEventId: newest?.[0] ?? '0' })
    const own = new WorkQueue(redis, queue, events, new Presence(redis, address, role), notify)
    await own.listen()
    return own
  }

  /**
   * The result of a task, which is added unless it is there already. Never rejects. After `close` the promise stays open.
   * Only one call at a time may ask for the same task.
   */
  ask(task: Task): Promise<TaskResult> {
    return new Promise((resolve) => {
      this.waiting.set(task.id, { task, resolve })
      this.lookAt(task, true).catch(this.tryLater)
    })
  }

  /** Removes the result of a task that nobody needs any more. */
  forget({ id }: Task): void {
    this.queue.remove(id).catch(this.tryLater)
  }

  async close(): Promise<void> {
    clearInterval(this.timer)
    const isDone = this.waiting.size === 0
    this.waiting.clear()
    const leave = async (): Promise<void> => {
      await this.presence.leave()
      if (isDone) await this.queue.trimEvents(0)
      await Promise.all([this.events.close(), this.queue.close()])
    }
    await Promise.race([leave().catch(() => {}), new Promise((resolve) => setTimeout(resolve, LEAVE_MS))])
    this.redis.disconnect()
  }

  private async listen(): Promise<void> {
    this.queue.on('error', this.tryLater)
    this.events.on('error', this.tryLater)
    this.events.on('completed', ({ jobId, returnvalue }) =>
      this.settle(jobId, { kind: 'done', value: returnvalue }),
    )
    this.events.on('failed', ({ jobId }) => {
      const found = this.waiting.get(jobId)
      if (found !== undefined) this.lookAt(found.task, false).catch(this.tryLater)
    })
    await this.events.waitUntilReady()
    await this.lookAtAll()
    this.timer = setInterval(() => this.lookAtAll().catch(this.tryLater), LOOK_MS)
  }

  private async lookAtAll(): Promise<void> {
    const others = await this.presence.renew()
    for (const sentence of this.presence.mismatches(others)) this.notify(sentence)
    this.looksAlone = this.presence.hasWorker(others) ? 0 : this.looksAlone + 1
    // Redis may have forgotten a worker that is there, until it says so again.
    if (this.looksAlone === 2)
      this.notify('No worker takes this work now. Start one here or on another machine: worker --queue')
    await Promise.all([...this.waiting.values()].map(({ task }) => this.lookAt(task, false)))
  }

  /** Adds a task that is not there, and reads the result of one that has ended. */
  private async lookAt(task: Task, isNew: boolean): Promise<void> {
    const state = await this.queue.getJobState(task.id)
    if (state === 'completed' || state === 'failed') {
      const job = await this.queue.getJob(task.id)
      if (job !== undefined && state === 'completed')
        return this.settle(task.id, { kind: 'done', value: job.returnvalue })
      if (job !== undefined && !isNew)
        return this.settle(task.id, { kind: 'failed', why: reasonOf(job.failedReason) })
      // It was set aside when somebody asked before. Now it gets another chance.
      await this.queue.remove(task.id)
    } else if (state !== 'unknown') return
    if (this.waiting.has(task.id))
      await this.queue.add(task.kind, task.input, { ...TASK_OPTIONS, jobId: task.id })
  }

  private settle(id: string, result: TaskResult): void {
    const found = this.waiting.get(id)
    this.waiting.delete(id)
    found?.resolve(result)
  }
}

function reasonOf(reason: string): string {
  return /stalled more than/.test(reason)
    ? 'each worker that began it has ended before it had a result: perhaps the machine has too little memory'
    : reason
}
