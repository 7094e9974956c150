/** The one thread of a `fuzzPool` whose runs are made by the workers of a queue. */
import { createHash } from 'node:crypto'
import { workerData } from 'node:worker_threads'
import type { QueueAddress } from '../../queue/queueAddress.ts'
import type { Task } from '../../queue/task.ts'
import { WorkQueue } from '../../queue/workQueue.ts'
import type { FuzzJob } from '../../scenario/session.ts'
import { type FromFuzzWorker, type FuzzWorkerStart, failureOf, wake } from './fuzzPoolMessages.ts'
import type { FuzzTaskResult } from './fuzzTask.ts'

/** A task takes about a second. A small fuzz is shared as well. */
const MAX_SEEDS = 50
const MIN_TASKS = 8
/** Tasks that wait when somebody stops are done for nothing, so there are never many. */
const MAX_TASKS = 32

const start = workerData as FuzzWorkerStart & { readonly queue: QueueAddress }
const { counters, port, firstSeed, seeds } = start

try {
  // The program itself watches the queue, and tells what is wrong with it.
  const queue = await WorkQueue.open(start.queue, 'fuzz', () => {})
  const tasks = tasksOf(start)
  const askOne = async (): Promise<void> => {
    for (const task of tasks) {
      const result = await queue.ask(task)
      if (result.kind === 'failed')
        throw new RangeError(`${task.input.firstSeed} could not be run: ${result.why}`)
      for (const run of (result.value as FuzzTaskResult).runs) say({ kind: 'run', run })
      queue.forget(task)
    }
  }
  await Promise.all(Array.from({ length: MAX_TASKS }, askOne))
  await queue.close()
} catch (error) {
  say({ kind: 'failed', failure: failureOf(error) })
}

interface FuzzTask extends Task {
  readonly input: FuzzJob
}

function* tasksOf({ kept, options }: FuzzJob): Generator<FuzzTask> {
  const size = Math.max(1, Math.min(MAX_SEEDS, Math.ceil(seeds / MIN_TASKS)))
  // Only a search of every schedule has budgets. They may be infinite, which JSON cannot say.
  const run = { ...kept, budgets: {} }
  for (let at = 0; at < seeds; at += size) {
    const input: FuzzJob = {
      kept: run,
      options,
      firstSeed: firstSeed + at,
      seeds: Math.min(size, seeds - at),
    }
    const hash = createHash('sha256').update(JSON.stringify(input)).digest('hex')
    yield { id: `f${hash.slice(0, 40)}`, kind: 'fuzz', input }
  }
}

function say(message: FromFuzzWorker): void {
  port.postMessage(message)
  wake(counters)
}
