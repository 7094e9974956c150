/** The worker's half of a `Kernel`: it answers jobs in order, and reports the progress of their searches. */
import { messageOf } from '../../core/base/errors.ts'
import { sourceLineOf } from '../../core/base/sourceLine.ts'
import type { SearchObserver } from '../../core/scenario/session.ts'
import type { FromKernel, JobsOf, ToKernel } from './messages.ts'

const SEARCH_BYTES = 1024 ** 3
const PROGRESS_INTERVAL_MS = 100

let reportedAt = 0

/** A page has no memory to share with its worker, so it stops a search by terminating the worker. */
export const observer: SearchObserver = {
  maxBytes: SEARCH_BYTES,
  seen(progress) {
    const now = performance.now()
    if (now - reportedAt >= PROGRESS_INTERVAL_MS) {
      reportedAt = now
      post({ kind: 'progress', progress })
    }
    return true
  },
}

export function serveJobs<All extends JobsOf<All>>(jobs: All): void {
  let queue = Promise.resolve()
  self.onmessage = ({ data: { job, argument } }: MessageEvent<ToKernel>) => {
    queue = queue.then(async () => {
      reportedAt = performance.now()
      try {
        post({ kind: 'answer', value: await jobs[job as keyof All](argument as never) })
      } catch (error) {
        post({ kind: 'failure', message: messageOf(error), sourceLine: sourceLineOf(error) })
      }
    })
  }
}

function post(message: FromKernel): void {
  postMessage(message)
}
