/** LineRunner: runs scenario lines one after the other on a kernel without a lesson, and shows the progress. */

import type { Lesson } from '../../../src/lesson/lesson.ts'
import type { Kernel, Outcome } from '../../../src/notebook/kernel/kernel.ts'
import type { QueueAddress } from '../../../src/queue/queueAddress.ts'
import { newKernel } from '../../course/newSession.ts'
import { progressText } from '../../lines/searchProgress.ts'
import type { Io } from '../command.ts'

/** An empty lesson, for a prompt outside of any lesson. */
export const NO_LESSON: Lesson = {
  id: 'prompt',
  number: '00',
  title: 'A cluster of your own',
  unit: '',
  minutes: 0,
  needs: [],
  exercises: [],
  sources: [],
  file: '',
  parts: [],
}

/** Runs lines on another thread, so that this one can still handle Ctrl-C. */
export class LineRunner {
  readonly kernel: Kernel
  private stopped = false

  constructor(
    private readonly io: Io,
    /** How to stop it, for the progress line: "Ctrl-C stops". */
    private readonly stops: string,
    /** The queue whose workers make the runs of `fuzz`. */
    queue: QueueAddress | null = null,
  ) {
    this.kernel = newKernel(NO_LESSON, queue)
  }

  /** Stops the running line, after `patienceMs` by force, and all later ones. Returns false if no line is running. */
  stop(patienceMs: number): boolean {
    if (!this.kernel.stop(patienceMs)) return false
    this.stopped = true
    return true
  }

  line(line: string): Promise<Outcome> {
    const { io } = this
    if (this.stopped) return Promise.resolve({ kind: 'ended', cause: 'stopped', says: 'stopped by hand' })
    return new Promise((resolve) => {
      let shown = ''
      this.kernel.ask(
        { kind: 'line', line },
        {
          done: (outcome) => {
            if (shown !== '') io.err(`\r${' '.repeat(shown.length)}\r`)
            resolve(outcome)
          },
          seen: (progress, ms) => {
            if (!io.interactive) return
            const text = progressText(progress, ms, this.stops).slice(0, io.columns - 1)
            io.err(`\r${text.padEnd(shown.length)}`)
            shown = text
          },
        },
      )
    })
  }

  close(): void {
    this.kernel.close()
  }
}
