/** Runs scenario lines one at a time outside any lesson and displays their progress. */

import type { QueueAddress } from '../../../src/host/queue/queueAddress.ts'
import type { KernelClient, Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import type { Audience } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { NO_LESSON, newKernel } from '../../course/kernels/newSession.ts'
import type { Io } from '../command.ts'
import { ProgressMeter } from './progressMeter.ts'

/** Runs lines on a worker thread, so that the main thread can still handle Ctrl-C. */
export class LineRunner {
  private stopped = false

  constructor(
    private readonly io: Io,
    /** The hint shown in the progress line, such as "Ctrl-C stops". */
    private readonly stopHint: string,
    /** The queue that distributes `fuzz` runs to workers, if any. */
    queue: QueueAddress | null = null,
    readonly kernel: KernelClient = newKernel(NO_LESSON, queue),
  ) {}

  /**
   * Cancels the current line and skips all later lines. If the line hasn't stopped after `timeoutMs`, its
   * thread is terminated. Returns false if no line is running.
   */
  stop(timeoutMs: number): boolean {
    if (!this.kernel.stop(timeoutMs)) return false
    this.stopped = true
    return true
  }

  /** `audience` is set for a line from a prompt. */
  line(line: string, audience?: Audience): Promise<Outcome> {
    const { io } = this
    if (this.stopped) return Promise.resolve({ kind: 'ended', cause: 'stopped', says: 'stopped by hand' })
    return new Promise((resolve) => {
      const meter = new ProgressMeter(io, this.stopHint)
      this.kernel.ask(
        { kind: 'line', line, ...(audience && { audience }) },
        {
          done: (outcome) => {
            meter.clear()
            resolve(outcome)
          },
          seen: (progress) => meter.show(progress),
        },
      )
    })
  }

  close(): void {
    this.kernel.close()
  }
}
