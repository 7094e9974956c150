/** Executes mutation jobs on a few threads, and replaces any thread that a bug takes down. */
import { Worker } from 'node:worker_threads'
import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import { GuestWatch } from '../../../host/sandbox/guestWatch.ts'
import { GUEST_LIMITS } from '../../../host/sandbox/limits.ts'
import { THREAD_LIMITS } from '../../../host/sandbox/memoryLimits.ts'
import { type MutationStart, type RunJob, ThreadLost } from './mutationJob.ts'

/** A thread that is started on first use. It executes one job at a time. */
class JobThread {
  private worker: Worker | null = null
  private pending: { resolve(result: never): void; reject(error: Error): void } | null = null

  constructor(
    private readonly entry: PlatformUrl,
    private readonly start: MutationStart,
  ) {}

  readonly run: RunJob = (kind, input) =>
    new Promise((resolve, reject) => {
      this.pending = { resolve, reject }
      this.worker ??= this.boot()
      this.worker.postMessage({ kind, input })
    })

  close(): void {
    void this.worker?.terminate()
    this.worker = null
  }

  private boot(): Worker {
    const fail = (error: Error): void => {
      if (this.worker !== worker) return
      this.close()
      this.pending?.reject(error)
    }
    const watch = new GuestWatch((says) => fail(new ThreadLost(says)), GUEST_LIMITS)
    const worker = new Worker(this.entry, { workerData: this.start, resourceLimits: THREAD_LIMITS })
    worker.once('exit', () => watch.close())
    worker.on('message', (result: unknown) => this.pending?.resolve(result as never))
    worker.on('error', (error: NodeJS.ErrnoException) =>
      fail(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? new ThreadLost('it runs out of memory') : error),
    )
    return worker
  }
}

export class MutationPool {
  private readonly threads: readonly JobThread[]

  /** `entry` is the bundled `mutationThread.ts`. */
  constructor(entry: PlatformUrl, start: MutationStart, threads: number) {
    this.threads = Array.from({ length: threads }, () => new JobThread(entry, start))
  }

  /**
   * Calls `work` for each item and returns the results in order. Each call has one thread to itself, so a
   * bug is loaded only once. Calls to `map` must not overlap.
   */
  async map<Item, Result>(
    items: readonly Item[],
    work: (item: Item, run: RunJob) => Promise<Result>,
  ): Promise<Result[]> {
    const results: Result[] = []
    let next = 0
    await Promise.all(
      this.threads.map(async ({ run }) => {
        for (let i = next++; i < items.length; i = next++) results[i] = await work(items[i]!, run)
      }),
    )
    return results
  }

  close(): void {
    for (const thread of this.threads) thread.close()
  }
}
