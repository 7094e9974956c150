/**
 * Distributes the runs of a `fuzz` command across worker threads. The calling thread blocks while it waits
 * for results.
 */

import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads'
import type { FuzzRun, LostRun } from '../../core/run/fuzz/fuzzRuns.ts'
import type { FuzzJob, WorkerPool } from '../../core/scenario/session.ts'
import { ProtocolMistake } from '../../core/world/protocolMistake.ts'
import type { QueueAddress } from '../queue/queueAddress.ts'
import { spareMemoryMb, THREAD_MB } from '../sandbox/memoryLimits.ts'
import {
  type Counters,
  CURRENT_RUNS,
  type Failure,
  type FromFuzzWorker,
  SENT_MESSAGES,
  type WorkerEnding,
} from './fuzzPoolMessages.ts'
import { type Supervisor, startSupervisor } from './supervisor.ts'

/** The longest time to block before giving the caller a chance to cancel. */
const POLL_MS = 50

export interface FuzzPoolParts {
  /** The bundled module that runs on each worker. */
  readonly fuzzer: URL
  /**
   * The bundled module for the supervisor thread, which starts the workers. The calling thread blocks, so it
   * cannot handle worker events itself.
   */
  readonly supervisor: URL
  /** The heap limit per worker. Defaults to 1,024 MB. A typical run needs less than a tenth of that. */
  readonly memoryMb?: number
  /** How long to wait for any run to finish before abandoning the current runs. Defaults to two minutes. */
  readonly timeoutMs?: number
  /** If set, this queue's workers execute the runs, and `fuzzer` is the module that submits them. */
  readonly queue?: QueueAddress
}

export function fuzzPool(parts: FuzzPoolParts): WorkerPool {
  return {
    isRemote: parts.queue !== undefined,
    // Start the threads on the first `next()`, because a generator that is never started can't run its
    // cleanup code.
    *runs(workers, job) {
      // Subtract one thread for the supervisor. Using fewer workers doesn't change the results.
      const affordable = Math.floor(spareMemoryMb() / THREAD_MB) - 1
      if (affordable < 1) return yield { seed: null, why: 'there is not enough memory to start a worker' }
      yield* new Runs(
        parts,
        parts.queue === undefined ? Math.min(workers, job.seeds, affordable) : 1,
        job,
      ).inOrder()
    },
  }
}

class Runs {
  private readonly counters: Counters
  private readonly supervisor: Supervisor
  /** Finished runs that have not been yielded yet, keyed by seed index. */
  private readonly finished = new Map<number, FuzzRun>()
  private readonly ended = new Map<number, WorkerEnding['how']>()

  constructor(
    private readonly parts: FuzzPoolParts,
    private readonly workers: number,
    private readonly job: FuzzJob,
  ) {
    this.counters = new Int32Array(
      new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * (CURRENT_RUNS + workers)),
    )
    const { supervisor, fuzzer, memoryMb = 1024, queue } = parts
    const input = { ...job, ...(queue !== undefined && { queue }), counters: this.counters }
    this.supervisor = startSupervisor(supervisor, { module: fuzzer, memoryMb, count: workers }, input)
  }

  /**
   * Yields the runs in seed order, and yields null while waiting for the next run. If a run hangs or its
   * worker dies, the generator yields a `LostRun` and stops. If a worker threw, the error is rethrown when
   * the generator reaches that seed. The threads are terminated when the caller stops iterating.
   */
  *inOrder(): Generator<FuzzRun | LostRun | null> {
    try {
      for (let at = 0; at < this.job.seeds; at++) {
        yield* this.waitFor(at)
        const run = this.finished.get(at)
        if (run === undefined) return yield this.explainLostRun(at)
        yield run
        this.finished.delete(at)
      }
    } finally {
      this.supervisor.stop()
    }
  }

  /** Blocks until the run at index `at` has finished, is lost or times out. */
  private *waitFor(at: number): Generator<null> {
    const maxPolls = Math.ceil((this.parts.timeoutMs ?? 120_000) / POLL_MS)
    // Count polls rather than elapsed time, so that suspending the machine does not trigger the timeout.
    for (let polls = 0; polls < maxPolls && !this.finished.has(at) && !this.isLost(at); polls++) {
      const before = Atomics.load(this.counters, SENT_MESSAGES)
      if (this.readMessages() > 0) {
        polls = -1
        continue
      }
      yield null
      Atomics.wait(this.counters, SENT_MESSAGES, before, POLL_MS)
    }
  }

  /** Drains the messages from all workers and returns how many there were. */
  private readMessages(): number {
    const exits = messagesOn<WorkerEnding>(this.supervisor.exits)
    // Exits are read first. A worker sends all its messages before it exits, so none can be missed below.
    const messages = this.supervisor.ports.map((port) => messagesOn<FromFuzzWorker>(port))
    for (const [worker, own] of messages.entries())
      for (const message of own)
        if (message.kind === 'run') this.finished.set(message.run.seed - this.job.firstSeed, message.run)
        else this.ended.set(worker, message)
    for (const { worker, how } of exits) this.ended.getOrInsert(worker, how)
    return exits.length + messages.flat().length
  }

  /** Returns true if the worker responsible for this run has exited, or if all workers have. */
  private isLost(at: number): boolean {
    return this.ended.size === this.workers || this.ended.has(this.workerAt(at))
  }

  /** Returns the index of the worker executing this run, or -1 if none has started it. */
  private workerAt(at: number): number {
    return this.counters.subarray(CURRENT_RUNS).indexOf(at + 1)
  }

  /** Explains why a run is missing. If its worker threw, rethrows the error. */
  private explainLostRun(at: number): LostRun {
    const owner = this.workerAt(at)
    const seed = owner < 0 ? null : this.job.firstSeed + at
    // If no worker started the run, either all workers have exited or the supervisor failed to start.
    const worker = owner < 0 ? this.ended.keys().next().value : owner
    if (worker === undefined) return { seed, why: `none of ${this.workers} workers has started` }
    const who = `worker ${worker + 1} of ${this.workers}`
    const where = this.positionOf(worker)
    const how = this.ended.get(worker)
    if (how === undefined) return { seed, why: `${who} does not finish ${where}` }
    switch (how.kind) {
      case 'failed':
        throw errorOf(how.failure, `${who} failed ${where}`)
      case 'memory':
        return { seed, why: `${who} ran out of memory ${where}` }
      case 'exit':
        return { seed, why: `${who} ended ${where}, with exit code ${how.code}` }
    }
  }

  private positionOf(worker: number): string {
    const at = this.counters[CURRENT_RUNS + worker]! - 1
    if (at < 0) return 'before its first run'
    const { firstSeed } = this.job
    return this.finished.has(at)
      ? `after the run of seed ${firstSeed + at}`
      : `in the run of seed ${firstSeed + at}`
  }
}

function messagesOn<T>(port: MessagePort): readonly T[] {
  const messages: T[] = []
  for (let got = receiveMessageOnPort(port); got !== undefined; got = receiveMessageOnPort(port))
    messages.push(got.message as T)
  return messages
}

function errorOf({ message, range, isInProtocol }: Failure, what: string): Error {
  if (isInProtocol) return new ProtocolMistake(message)
  return range ? new RangeError(message) : new Error(`${what}: ${message}`)
}
