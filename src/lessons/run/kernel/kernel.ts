/**
 * Runs cells on a separate thread, so that the UI stays responsive and can cancel them.
 *
 * Screens do no computation themselves. They send requests to the kernel, whose thread (`kernelThread.ts`)
 * runs cells and prompt lines, reports search progress, and polls a cancellation flag. If the thread does not
 * respond to cancellation, the kernel terminates it and starts a new one from the last good state. It
 * does the same if a course's protocol or a TypeScript cell exceeds its time or memory limit.
 *
 * A line that starts with a command name is a command. Any other line that parses is TypeScript
 * (`typescriptPrompt.ts`). It runs in the sandbox with a step limit and on a copy of the global state, so it
 * can inspect everything but change nothing. TypeScript cells run the same way. Declared names are cleared
 * when a new run starts.
 *
 * If a protocol's file has been saved, the next request gets a new thread with the new code, and a running line
 * starts over on it.
 *
 * `fuzz ... workers=N` uses additional threads (`fuzzPool.ts`).
 */

import { Worker } from 'node:worker_threads'
import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import { t } from '../../../core/base/text/language.ts'
import { sentences } from '../../../core/base/text/phrasing.ts'
import { ProblemInProtocol, ScenarioProblem } from '../../../core/scenario/problem.ts'
import { keep } from '../../../core/scenario/replayRun.ts'
import type { Progress, SessionInput } from '../../../core/scenario/session.ts'
import type { QueueAddress } from '../../../host/queue/queueAddress.ts'
import { compileCacheVariable } from '../../../host/sandbox/fork.ts'
import { GuestWatch } from '../../../host/sandbox/guestWatch.ts'
import { GUEST_LIMITS, type GuestLimits } from '../../../host/sandbox/limits.ts'
import { shortageIn } from '../../../host/sandbox/machineProblem.ts'
import { spareMemoryMb, THREAD_LIMITS, THREAD_MB } from '../../../host/sandbox/memoryLimits.ts'
import type { Lesson } from '../../format/lesson.ts'
import { LessonRun } from '../lessonRun.ts'
import type { SavedCell } from '../savedResults.ts'
import {
  applyChange,
  type FromKernelThread,
  type KernelAnswer,
  type KernelRequest,
  type KernelStart,
  type ToKernelThread,
} from './kernelMessages.ts'
import { replayOnNewCode } from './replayOnNewCode.ts'

/** Begins the `says` of a `mistake`. */
export const OUR_BUG = 'this is our bug, not yours: '

/** How long a search is given to stop cooperatively before its thread is terminated. */
const STOP_TIMEOUT_MS = 90
/** Trials always stop by themselves, and replacing their thread would lose the variables and the finished trials. */
const TRIALS_STOP_TIMEOUT_MS = 5000
const INTERRUPTED = 'interrupted; the cluster is unchanged'
const OUT_OF_MEMORY = 'out of memory; the cluster is unchanged'

/** The outcome of a request. */
export type Outcome = Ending & {
  /** Says that the protocols were reloaded first. */
  readonly reloaded?: string
}

type Ending =
  | Extract<KernelAnswer, { kind: 'done' }>
  | { readonly kind: 'problem'; readonly problem: ScenarioProblem }
  /** The thread was terminated. The request has changed nothing. */
  | {
      readonly kind: 'ended'
      readonly cause: 'stopped' | 'limit' | 'memory' | 'mistake' | 'code'
      readonly says: string
    }

/** The callbacks for a request. `done` is called once, and `seen` reports progress. */
export interface RequestCallbacks {
  done(outcome: Outcome): void
  seen?(progress: Progress, ms: number): void
}

/** The kernel interface that screens use. Tests substitute a fake. */
export interface KernelClient {
  /** The cells and the session as of the last response. Treat it as read-only, and call `ask` to run anything. */
  readonly notebook: LessonRun
  readonly busy: boolean
  ask(ask: KernelRequest, callbacks: RequestCallbacks): void
  /**
   * Replaces the lesson and the saved results of its cells. Must not be called while a request is running.
   */
  revise(lesson: Lesson, kept: readonly SavedCell[]): void
  /**
   * Discards the current run, saved runs and declared names. Cell outputs remain visible. With `keepsTrials`, an idle
   * thread stays, and so do its finished trials.
   */
  restart(keepsTrials?: boolean): void
  /**
   * Cancels the running request, and terminates it if it hasn't stopped after `timeoutMs`. Returns false if
   * nothing is running.
   */
  stop(timeoutMs?: number): boolean
  close(): void
}

/** The protocols whose files can change while the program runs. */
export interface LiveCode {
  /** The file or folder that has them. */
  readonly name: string
  /** Only reads the files. */
  isStale(countsMovedLines: boolean): boolean
  /** Compiles and evaluates the files. Resolves with their problem, or null. */
  load(): Promise<string | null>
  /** Switches to the code that has just loaded, and installs it. */
  adopt(): void
  /** Gives the code to this thread, and to the threads that it starts, because another kernel may have other code. */
  install(): void
}

export class Kernel implements KernelClient {
  readonly notebook: LessonRun
  code: LiveCode | null = null
  /** The notice of a reload, which is added to the outcome of the running request. */
  private reloaded: string | null = null
  private worker: Worker | null = null
  private asking: RequestCallbacks | null = null
  /** The running request, and the cell that it has reached if that belongs to a notebook. */
  private running: { readonly ask: KernelRequest; readonly cell?: string } | null = null
  private timer: NodeJS.Timeout | undefined
  private readonly waiting: { ask: KernelRequest; callbacks: RequestCallbacks }[] = []
  /** Setting the first word to 1 asks a search to stop. The thread sets the second once it runs trials. */
  private readonly flag = new Int32Array(new SharedArrayBuffer(8))

  /**
   * `entry` is the bundled module that runs on the thread. If `queue` is given, `fuzz` runs are executed by
   * the queue's workers. `edited` is the learner's code for `entry` to load, and `input` must already contain it.
   */
  constructor(
    lesson: Lesson,
    private readonly input: SessionInput,
    private readonly entry: PlatformUrl,
    private readonly queue: QueueAddress | null = null,
    private readonly limits: GuestLimits = GUEST_LIMITS,
    private readonly edited: object | null = null,
  ) {
    this.notebook = new LessonRun(lesson, input)
  }

  get busy(): boolean {
    return this.asking !== null
  }

  /** Starts the thread ahead of time, so that the first request does not wait for it. */
  warm(): void {
    this.worker ??= this.boot()
  }

  /** Queues a request. Requests are processed in order, one at a time. */
  ask(ask: KernelRequest, callbacks: RequestCallbacks): void {
    this.waiting.push({ ask, callbacks })
    if (this.asking === null) this.next()
  }

  /** Cancels the running and the queued requests. A search reports that it gave up; any other work is terminated. */
  stop(timeoutMs = STOP_TIMEOUT_MS): boolean {
    if (this.asking === null) return false
    Atomics.store(this.flag, 0, 1)
    const waitMs = Atomics.load(this.flag, 1) === 1 ? Math.max(timeoutMs, TRIALS_STOP_TIMEOUT_MS) : timeoutMs
    this.timer ??= setTimeout(() => this.swap(INTERRUPTED), waitMs)
    for (const { callbacks } of this.waiting.splice(0))
      callbacks.done({ kind: 'ended', cause: 'stopped', says: INTERRUPTED })
    return true
  }

  revise(lesson: Lesson, kept: readonly SavedCell[]): void {
    this.notebook.revise(lesson, kept)
    this.worker?.postMessage({ revise: { lesson, kept } } satisfies ToKernelThread)
  }

  restart(keepsTrials = false): void {
    if (keepsTrials && !this.busy) this.worker?.postMessage({ clear: true } satisfies ToKernelThread)
    else this.close()
    this.notebook.restart()
  }

  /** Terminates the thread. No further callbacks are invoked. */
  close(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.asking = null
    this.waiting.length = 0
    this.endThread()
  }

  private next(): void {
    const first = this.waiting.shift()
    if (first === undefined) return
    this.asking = first.callbacks
    this.running = { ask: first.ask }
    Atomics.store(this.flag, 0, 0)
    Atomics.store(this.flag, 1, 0)
    this.dispatch()
  }

  private dispatch(): void {
    const { ask } = this.running!
    // A new thread lacks the names that a prompt has declared, which moving a block isn't worth.
    if (this.code?.isStale(ask.kind !== 'line')) return void this.reload(this.code)
    this.worker ??= this.boot()
    if (this.worker === null) return void queueMicrotask(() => this.lose('memory', OUT_OF_MEMORY))
    // Keep the process alive until the response arrives.
    this.worker.ref()
    this.worker.postMessage({ ask } satisfies ToKernelThread)
  }

  /** Sends the running request to a new thread, which has the code that is on disk. */
  private async reload(code: LiveCode): Promise<void> {
    const { running, notebook } = this
    const problem = await code.load()
    if (this.running !== running || this.asking === null) return
    if (problem !== null) return this.settle({ kind: 'ended', cause: 'code', says: problem })
    const hasRun = this.worker !== null || notebook.session.run !== null
    this.endThread()
    code.adopt()
    const remark = replayOnNewCode(notebook, this.input)
    if (hasRun)
      this.reloaded = sentences([
        t('Reloaded {file}, so earlier verdicts are out of date.', { file: code.name }),
        remark,
      ])
    this.dispatch()
  }

  private endThread(): void {
    const { worker } = this
    this.worker = null
    void worker?.terminate()
  }

  /**
   * Starts a thread. Returns null if there isn't enough memory for one, because V8 would abort the process if
   * we tried.
   */
  private boot(): Worker | null {
    if (spareMemoryMb() < THREAD_MB) return null
    this.code?.install()
    const start: KernelStart = {
      lesson: this.notebook.lesson,
      flag: this.flag,
      record: this.notebook.record,
      kept: keep(this.notebook.session),
      queue: this.queue,
      edited: this.edited,
    }
    const watch = new GuestWatch((says) => {
      void worker.terminate()
      if (this.worker === worker) this.lose('limit', says)
    }, this.limits)
    const worker = new Worker(this.entry, {
      workerData: start,
      stdin: false,
      resourceLimits: THREAD_LIMITS,
      env: { ...process.env, ...compileCacheVariable() },
    })
    worker.once('exit', () => watch.close())
    worker.unref()
    worker.on('message', (message: FromKernelThread) => {
      if (this.worker === worker) this.receive(message)
    })
    worker.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      if (this.worker !== worker) return
      if (code === 'ERR_WORKER_OUT_OF_MEMORY' || shortageIn(`${code} ${message}`) !== null)
        this.lose('memory', OUT_OF_MEMORY)
      else this.lose('mistake', `${OUR_BUG}${message}`)
    })
    return worker
  }

  private receive(message: FromKernelThread): void {
    if (this.running?.ask.kind === 'line' && this.timer === undefined && this.code?.isStale(false)) {
      this.endThread()
      return this.dispatch()
    }
    if (message.kind === 'seen') return this.asking?.seen?.(message.progress, message.ms)
    if (message.kind === 'cell') {
      this.running &&= { ...this.running, cell: message.id }
      return this.notebook.adoptStates(message.states)
    }
    const { answered, change } = message
    this.code?.install()
    if (change !== null) applyChange(this.notebook, change, this.input)
    if (answered.kind === 'done') return this.settle(answered)
    const { column, message: text, marking, suggestion, offers = [] } = answered
    const Problem = answered.isInProtocol ? ProblemInProtocol : ScenarioProblem
    const problem = new Problem(column, { text, marking }, suggestion)
    problem.offers = offers
    this.settle({ kind: 'problem', problem })
  }

  /** Starts a new thread from the last good state, then terminates the old one. */
  private swap(says: string): void {
    const old = this.worker
    this.worker = this.boot()
    void old?.terminate()
    this.settle({ kind: 'ended', cause: 'stopped', says })
  }

  /**
   * Handles a crashed thread. The replacement is not started until the next request, because a thread that
   * fails on startup would otherwise restart forever.
   */
  private lose(cause: 'limit' | 'memory' | 'mistake', says: string): void {
    this.worker = null
    const { asking, running } = this
    if (asking === null) return
    const isStopped = this.timer !== undefined
    if (cause === 'mistake' || running?.cell === undefined || isStopped)
      return this.settle({ kind: 'ended', cause, says })
    // In a notebook, only the cell that has exceeded a limit fails, and a new thread does the rest of the request.
    this.notebook.failOverLimit(running.cell, says)
    const rest = restOf(running.ask, running.cell, this.notebook)
    if (rest === null) return this.settle({ kind: 'done', result: null, challenge: null })
    this.waiting.unshift({ ask: rest, callbacks: asking })
    this.next()
  }

  private settle(outcome: Outcome): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.worker?.unref()
    const { asking: callbacks, reloaded } = this
    this.asking = this.reloaded = null
    callbacks?.done(reloaded === null ? outcome : { ...outcome, reloaded })
    if (this.asking === null) this.next()
  }
}

/** Returns what remains of a request after one of its cells has failed, or null if nothing does. */
function restOf(ask: KernelRequest, failed: string, { cells }: LessonRun): KernelRequest | null {
  if (ask.kind === 'cell') return ask.id === failed ? null : { kind: 'cell', id: ask.id }
  const all = cells.map(({ cell }) => cell.id)
  const { ids, drawn } = ask.kind === 'next' ? ask.batch : { ids: all, drawn: all }
  const later = all.slice(all.indexOf(failed) + 1).filter((id) => ids.includes(id))
  return { kind: 'next', batch: { ids: later, drawn } }
}
