/** Runs the checks in a single-use worker, and ends the worker if it stops responding. */
import { readCheckMessage } from '../../../exercises/check/report/readCheckMessage.ts'
import type { AnswerRequest } from '../../../host/sandbox/answerRequest.ts'
import type { Ending } from '../../../host/sandbox/ending.ts'
import type { CheckMessage, RunRequest } from '../../../library/kit/checkMessages.ts'
import { type PageWorker, startWorker } from '../../page/startWorker.ts'
import { WORDS } from '../words.ts'
import type { WorkerMessage, WorkerRequest } from './messages.ts'

const POLL_MS = 100
/** The limits on silence during an announced call, and at any other time. A worker that ran out of memory is silent too. */
const CALL_MS = 4000
const SILENCE_MS = 20_000
/** A page can't measure CPU time, so a check gets this many times its limit in wall-clock time. */
const WALL_FACTOR = 4

export interface ReadyWorker {
  /** Rejects if the checks themselves are broken. The worker ends in any case. */
  run(
    request: AnswerRequest<RunRequest>,
    receive: (message: CheckMessage) => void,
    signal?: AbortSignal,
  ): Promise<Ending>
}

/** Resolves once the worker has loaded the checks. */
export async function readyWorker(
  name: 'checkWorker' | 'appCheckWorker',
  checks: string,
  onLost: () => void,
): Promise<ReadyWorker> {
  let listen: (message: WorkerMessage) => void = () => {}
  const worker: PageWorker<WorkerRequest> = await startWorker<WorkerRequest, string>(name, {
    onMessage: (json) => listen(JSON.parse(json) as WorkerMessage),
    onError: (message) => listen({ kind: 'broken', message }),
    onLost,
  })
  await new Promise<void>((resolve, reject) => {
    listen = (message) => {
      if (message.kind === 'ready') resolve()
      if (message.kind !== 'broken') return
      worker.terminate()
      reject(new Error(WORDS.brokenChecks(message.message)))
    }
    worker.post({ kind: 'load', checks })
  })
  return {
    run(request, receive, signal) {
      let poll: ReturnType<typeof setInterval> | undefined
      return new Promise<Ending>((end, reject) => {
        // Polls are counted instead of reading the clock, so that time during which the computer sleeps doesn't count.
        let [silentMs, checkMs] = [0, 0]
        let label: string | null = null
        const maxCheckMs = request.limits.checkMs * WALL_FACTOR
        poll = setInterval(() => {
          silentMs += POLL_MS
          checkMs += POLL_MS
          const ms = label === null ? SILENCE_MS : CALL_MS
          if (signal?.aborted) end({ kind: 'dismissed' })
          else if (silentMs > ms) end({ kind: 'hung', label: label ?? '', ms })
          else if (checkMs > maxCheckMs) end({ kind: 'overtime', label: '', ms: maxCheckMs })
        }, POLL_MS)
        listen = (message) => {
          silentMs = 0
          label = message.kind === 'beat' ? message.label : null
          if (message.kind === 'beat') return
          if (message.kind === 'checkStarted') checkMs = 0
          if (message.kind === 'ended') end(message.ending)
          if (message.kind === 'finished') end({ kind: 'dismissed' })
          if (message.kind === 'broken') reject(new Error(WORDS.brokenChecks(message.message)))
          const valid = readCheckMessage(message)
          if (valid !== null) receive(valid)
        }
        worker.post(request)
      }).finally(() => {
        clearInterval(poll)
        worker.terminate()
      })
    },
  }
}
