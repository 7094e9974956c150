/** Executes a batch of `fuzz` runs received from a queue. */
import { MessageChannel, Worker } from 'node:worker_threads'
import type { PlatformUrl } from '../../core/base/platform/platformTypes.ts'
import type { FuzzRun } from '../../core/run/fuzz/fuzzRuns.ts'
import type { FuzzJob } from '../../core/scenario/session.ts'
import { GuestWatch } from '../sandbox/guestWatch.ts'
import { THREAD_LIMITS } from '../sandbox/memoryLimits.ts'
import { CURRENT_RUNS, type FromFuzzWorker, type FuzzWorkerStart } from './fuzzPoolMessages.ts'

/** The result that is sent back through the queue. */
export interface FuzzTaskResult {
  readonly runs: readonly FuzzRun[]
}

/** The thread's heap limit, the same as in `fuzzPool`. */
const MEMORY_MB = 1024

/**
 * Executes the runs on a worker thread that loads the bundled module `fuzzer`. Rejects if any run fails to
 * execute.
 */
export function runFuzzTask(fuzzer: PlatformUrl, job: FuzzJob): Promise<FuzzTaskResult> {
  const { port1, port2 } = new MessageChannel()
  const counters = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * (CURRENT_RUNS + 1)))
  const start: FuzzWorkerStart = { ...job, worker: 0, counters, port: port2 }
  const runs: FuzzRun[] = []
  return new Promise<FuzzTaskResult>((resolve, reject) => {
    const watch = new GuestWatch((says) => {
      reject(new Error(says))
      void worker.terminate()
    })
    const worker = new Worker(fuzzer, {
      workerData: start,
      transferList: [port2],
      resourceLimits: { ...THREAD_LIMITS, maxOldGenerationSizeMb: MEMORY_MB },
    })
    port1.on('message', (message: FromFuzzWorker) => {
      if (message.kind === 'failed') reject(new Error(message.failure.message))
      else if (runs.push(message.run) === job.seeds) resolve({ runs })
    })
    worker.on('error', reject)
    worker.once('exit', () => watch.close())
    // The port closes only after all of the thread's messages have been delivered.
    port1.on('close', () => reject(new Error(`the runs from seed ${job.firstSeed} on have ended too early`)))
  }).finally(() => port1.close())
}
