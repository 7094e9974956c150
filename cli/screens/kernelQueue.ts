/** A queue that runs cells and prompt lines on a kernel one at a time and tracks their progress. */
import type { KernelClient, Outcome } from '../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../src/lessons/run/kernel/kernelMessages.ts'
import { Store } from '../hooks/store.ts'
import { progressText } from '../lines/searchProgress.ts'

export class KernelQueue<Job extends { readonly request: KernelRequest }> extends Store {
  /** The queued jobs, starting with the one that is running. */
  jobs: readonly Job[] = []
  /** The progress text of the running search, or null if there is none. */
  progress: string | null = null

  /** `onDone` is called before the next job starts, so it can inspect or `clear` the `waiting` jobs. */
  constructor(
    readonly kernel: KernelClient,
    readonly onDone: (job: Job, outcome: Outcome) => void,
  ) {
    super()
  }

  get isRunning(): boolean {
    return this.jobs.length > 0
  }

  /** The jobs that have not started. */
  get waiting(): readonly Job[] {
    return this.jobs.slice(1)
  }

  add(jobs: readonly Job[]): void {
    const isIdle = !this.isRunning
    this.jobs = [...this.jobs, ...jobs]
    if (isIdle) this.#start()
    this.changed()
  }

  /** Removes and returns the jobs that have not started. */
  clear(): readonly Job[] {
    const { waiting } = this
    this.jobs = this.jobs.slice(0, 1)
    return waiting
  }

  /** Drops every job at once, without a result. The kernel loses its current run. */
  abort(): void {
    this.kernel.restart()
    this.jobs = []
    this.progress = null
  }

  #start(): void {
    const [job] = this.jobs
    if (job === undefined) return
    this.kernel.ask(job.request, {
      done: (outcome) => {
        this.progress = null
        this.onDone(job, outcome)
        this.jobs = this.jobs.slice(1)
        this.#start()
        this.changed()
      },
      seen: (progress, ms) => {
        this.progress = progressText(progress, ms)
        this.changed()
      },
    })
  }
}
