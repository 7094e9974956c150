/** ReplModel: the lines that were typed at a prompt of its own, and what came of them. */

import type { KernelClient } from '../../src/notebook/kernel/kernel.ts'
import type { KernelRequest } from '../../src/notebook/kernel/kernelMessages.ts'
import type { Exchange } from '../../src/notebook/savedNotebook.ts'
import type { Course } from '../course/course.ts'
import { Store } from '../hooks/store.ts'
import { exchangeOf } from '../lines/exchange.ts'
import { KernelQueue } from './kernelQueue.ts'

interface Job {
  readonly request: Extract<KernelRequest, { kind: 'line' }>
}

export class ReplModel extends Store {
  exchanges: readonly Exchange[] = []
  /** How wide a mistake may be explained. */
  lineWidth = 74
  readonly #queue: KernelQueue<Job>

  constructor(
    readonly kernel: KernelClient,
    readonly history: Pick<Course, 'history' | 'remember'>,
  ) {
    super()
    this.#queue = new KernelQueue(kernel, ({ request }, outcome) => {
      const skipped = outcome.kind === 'done' ? 0 : this.#queue.clear().length
      this.exchanges = [...this.exchanges, exchangeOf(request.line, outcome, skipped, this.lineWidth)]
    })
    this.#queue.subscribe(() => this.changed())
  }

  /** What is running, in a few words; null if nothing is. */
  get activity(): string | null {
    const [job] = this.#queue.jobs
    return job === undefined ? null : (this.#queue.progress ?? `running: ${job.request.line} · Esc stops`)
  }

  /** Runs lines one after the other. After a mistake the rest does not run. */
  type(lines: readonly string[]): void {
    for (const line of lines) this.history.remember(line)
    this.#queue.add(lines.map((line) => ({ request: { kind: 'line', line } })))
  }

  /** Stops what runs; false if nothing does. */
  stop(): boolean {
    this.#queue.clear()
    return this.#queue.isRunning && this.kernel.stop()
  }
}
