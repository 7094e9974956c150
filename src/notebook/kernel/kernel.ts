/**
 * Kernel: runs the cells of a notebook on a thread of its own, so that the screen can go on and can stop them.
 *
 * A screen computes nothing. It asks the kernel, whose thread (`kernelThread.ts`) runs cells and lines typed at the prompt,
 * reports how far a search is, and checks whether it should stop. If the thread does not react, the kernel ends it and
 * starts another one from the last good state.
 *
 * If the first word of a line is a command, the line is a command. Any other line that parses is TypeScript
 * (`typescriptPrompt.ts`). It runs in the sandbox, with a limit on its steps and on copies of the world, so it can look at
 * everything and change nothing. Cells of TypeScript run in the same way. Names that were declared are gone in a new world.
 *
 * `fuzz ... workers=N` runs on more threads (`fuzzPool.ts`).
 */
import { Worker } from 'node:worker_threads'
import type { PlatformUrl } from '../../base/platformTypes.ts'
import type { Lesson } from '../../lesson/lesson.ts'
import type { QueueAddress } from '../../queue/queueAddress.ts'
import { ScenarioProblem } from '../../scenario/problem.ts'
import { keep } from '../../scenario/replayRun.ts'
import type { Progress, SessionInput } from '../../scenario/session.ts'
import { Notebook } from '../notebook.ts'
import type { SavedCell } from '../savedNotebook.ts'
import {
  applyChange,
  type FromKernelThread,
  type KernelAnswer,
  type KernelRequest,
  type KernelStart,
  type ToKernelThread,
} from './kernelMessages.ts'

/** How long a search may take to stop. After that its thread is ended. */
const STOP_TIMEOUT_MS = 90

/** The answer to a request. */
export type Outcome =
  | Extract<KernelAnswer, { kind: 'done' }>
  | { readonly kind: 'problem'; readonly problem: ScenarioProblem }
  /** The thread was ended. The notebook is as it was before the request. */
  | { readonly kind: 'ended'; readonly cause: 'stopped' | 'memory' | 'mistake'; readonly says: string }

/** Callbacks of a request: `done` is called once, `seen` reports progress. */
export interface RequestCallbacks {
  done(outcome: Outcome): void
  seen?(progress: Progress, ms: number): void
}

/** The part of a kernel that screens use. Tests replace it. */
export interface KernelClient {
  /** The notebook after the last answer. Only read it: to run something, call `ask`. */
  readonly notebook: Notebook
  readonly busy: boolean
  ask(ask: KernelRequest, asker: RequestCallbacks): void
  /** Replaces the text of the lesson and the kept results of its cells. Only while nothing is running. */
  revise(lesson: Lesson, kept: readonly SavedCell[]): void
  /** Starts again without a world, saved runs or declared names. Outputs of cells are still shown. */
  restart(): void
  /** Stops what is running, by force after `timeoutMs`. Returns false if nothing is running. */
  stop(timeoutMs?: number): boolean
  close(): void
}

export class Kernel implements KernelClient {
  readonly notebook: Notebook
  private worker: Worker | null = null
  private asking: RequestCallbacks | null = null
  private timer: NodeJS.Timeout | undefined
  private readonly waiting: { ask: KernelRequest; asker: RequestCallbacks }[] = []
  /** Set to 1 to ask a search to stop. */
  private readonly flag = new Int32Array(new SharedArrayBuffer(4))

  /** `entry` is the built module that runs on the thread. If there is a queue, its workers make the runs of `fuzz`. */
  constructor(
    lesson: Lesson,
    private readonly input: SessionInput,
    private readonly entry: PlatformUrl,
    private readonly queue: QueueAddress | null = null,
  ) {
    this.notebook = new Notebook(lesson, input)
  }

  get busy(): boolean {
    return this.asking !== null
  }

  /** Starts the thread before the first request, which then does not wait for it. */
  warm(): void {
    this.worker ??= this.boot()
  }

  /** Requests are answered one after the other. */
  ask(ask: KernelRequest, asker: RequestCallbacks): void {
    this.waiting.push({ ask, asker })
    if (this.asking === null) this.next()
  }

  /** A search that is stopped answers that it gave up. Anything else is ended. */
  stop(timeoutMs = STOP_TIMEOUT_MS): boolean {
    if (this.asking === null) return false
    this.waiting.length = 0
    Atomics.store(this.flag, 0, 1)
    this.timer ??= setTimeout(() => this.swap('stopped by hand; the cluster is as it was before'), timeoutMs)
    return true
  }

  revise(lesson: Lesson, kept: readonly SavedCell[]): void {
    this.notebook.revise(lesson, kept)
    this.worker?.postMessage({ revise: { lesson, kept } } satisfies ToKernelThread)
  }

  restart(): void {
    this.close()
    this.notebook.restart()
  }

  /** Ends the thread. No callback is called any more. */
  close(): void {
    clearTimeout(this.timer)
    this.asking = null
    this.waiting.length = 0
    const worker = this.worker
    this.worker = null
    void worker?.terminate()
  }

  private next(): void {
    const first = this.waiting.shift()
    if (first === undefined) return
    this.asking = first.asker
    Atomics.store(this.flag, 0, 0)
    this.worker ??= this.boot()
    // Keeps the process alive until the answer is there.
    this.worker.ref()
    this.worker.postMessage({ ask: first.ask } satisfies ToKernelThread)
  }

  private boot(): Worker {
    const begin: KernelStart = {
      lesson: this.notebook.lesson,
      flag: this.flag,
      record: this.notebook.record,
      kept: keep(this.notebook.session),
      queue: this.queue,
    }
    const worker = new Worker(this.entry, { workerData: begin, stdin: false })
    worker.unref()
    const mine = (then: () => void) => () => {
      if (this.worker === worker) then()
    }
    worker.on('message', (message: FromKernelThread) => mine(() => this.receive(message))())
    worker.on('error', (error: NodeJS.ErrnoException) =>
      mine(() => {
        if (error.code === 'ERR_WORKER_OUT_OF_MEMORY')
          this.lose('memory', 'out of memory; the cluster is as it was before')
        else this.lose('mistake', `this is our bug, not yours: ${error.message}`)
      })(),
    )
    return worker
  }

  private receive(message: FromKernelThread): void {
    if (message.kind === 'seen') return this.asking?.seen?.(message.progress, message.ms)
    const { answered, change } = message
    if (change !== null) applyChange(this.notebook, change, this.input)
    this.settle(
      answered.kind === 'done'
        ? answered
        : {
            kind: 'problem',
            problem: new ScenarioProblem(answered.column, answered.message, answered.suggestion),
          },
    )
  }

  /** Starts a new thread from the last good state, then ends the old one. */
  private swap(says: string): void {
    const old = this.worker
    this.worker = this.boot()
    void old?.terminate()
    this.settle({ kind: 'ended', cause: 'stopped', says })
  }

  /** The thread has died. Only the next request starts another one. Otherwise a thread that cannot start would start for ever. */
  private lose(cause: 'memory' | 'mistake', says: string): void {
    this.worker = null
    if (this.asking !== null) this.settle({ kind: 'ended', cause, says })
  }

  private settle(outcome: Outcome): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.worker?.unref()
    const asker = this.asking
    this.asking = null
    asker?.done(outcome)
    if (this.asking === null) this.next()
  }
}
