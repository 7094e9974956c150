/** The page's handle on a kernel. It starts the worker on first use, and downloads only what a job needs. */
import type { Progress } from '../../core/scenario/session.ts'
import type { EditedProtocol } from '../../host/protocolLoader/compiledModule.ts'
import type { ProtocolCode } from '../../host/protocolLoader/sourcePlatform.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { type PageWorker, startWorker } from '../page/startWorker.ts'
import type { FromKernel, Jobs, JobsOf, Setup, ToKernel } from './messages.ts'

export interface JobOptions {
  /** Whether the job compiles TypeScript. */
  readonly compiles?: boolean
  /** Whether the job reads the source of a protocol. */
  readonly quotes?: boolean
  onProgress?(progress: Progress): void
}

/** The rejection of a job that `stop` ended. */
export class Stopped extends Error {}

/** Returns whether scenario commands may quote a protocol's source. */
export function quotesSource(commands: string): boolean {
  return /^\s*show\s+(?:code|flaw)/m.test(commands)
}

interface Started {
  readonly worker: PageWorker<ToKernel>
  readonly hasCompiler: boolean
  hasSources: boolean
}

export class Kernel<All extends JobsOf<All> = Jobs> {
  private started: Started | null = null
  private listener: ((message: FromKernel) => void) | null = null
  private queue: Promise<unknown> = Promise.resolve()
  private stopper = new AbortController()

  /** `bundle` is the worker's script. */
  constructor(
    private readonly lesson: Lesson | null,
    private readonly edited: EditedProtocol | null = null,
    private readonly bundle = 'kernel',
  ) {}

  /** Jobs run in order. One that fails rejects with a message for the reader. */
  ask<Job extends keyof All & string>(
    job: Job,
    argument: Parameters<All[Job]>[0],
    options: JobOptions = {},
  ): Promise<Awaited<ReturnType<All[Job]>>> {
    const { signal } = this.stopper
    const work = this.queue.then(async () => {
      await this.prepare(options, signal)
      return this.send({ job, argument }, signal, options)
    })
    this.queue = work.catch(() => {})
    return new Promise((resolve, reject) => {
      const abort = (): void => reject(new Stopped())
      signal.addEventListener('abort', abort)
      work
        .then(resolve as (value: unknown) => void, reject)
        .finally(() => signal.removeEventListener('abort', abort))
    })
  }

  /** Ends every job, even in an endless loop. The next job starts a new worker. */
  stop(): void {
    this.stopper.abort()
    this.stopper = new AbortController()
    this.queue = Promise.resolve()
    this.discardWorker()
  }

  private discardWorker(): void {
    this.started?.worker.terminate()
    this.started = null
  }

  private async prepare(
    { compiles = false, quotes = false }: JobOptions,
    signal: AbortSignal,
  ): Promise<void> {
    signal.throwIfAborted()
    if (compiles && this.started?.hasCompiler === false) this.discardWorker()
    if (this.started === null) await this.start(compiles, signal)
    const { started } = this
    if (!quotes || started === null || started.hasSources) return
    await this.send({ job: 'sources', argument: await loadBundle('sources') }, signal)
    started.hasSources = true
  }

  private async start(hasCompiler: boolean, signal: AbortSignal): Promise<void> {
    const [protocols, data] = await Promise.all([
      loadBundle<readonly ProtocolCode[]>('protocols'),
      hasCompiler ? loadBundle<typeof import('../editor/compilerData.ts')>('compilerData') : null,
      loadBundle(this.bundle),
    ])
    const worker = await startWorker<ToKernel, FromKernel>(this.bundle, {
      onMessage: (message) => this.listener?.(message),
      onError: (message) => {
        this.discardWorker()
        this.listener?.({ kind: 'failure', message, sourceLine: null })
      },
    })
    if (signal.aborted) return worker.terminate()
    this.started = { worker, hasCompiler, hasSources: false }
    const { lesson, edited } = this
    const setup: Setup = { lesson, protocols, compiler: data?.PACKED_COMPILER ?? null, edited }
    try {
      await this.send({ job: 'setup', argument: setup }, signal)
    } catch (error) {
      this.discardWorker()
      throw error
    }
  }

  private send(request: ToKernel, signal: AbortSignal, { onProgress }: JobOptions = {}): Promise<unknown> {
    signal.throwIfAborted()
    return new Promise((resolve, reject) => {
      this.listener = (message) => {
        if (message.kind === 'progress') onProgress?.(message.progress)
        else if (message.kind === 'answer') resolve(message.value)
        else reject(Object.assign(new Error(message.message), { sourceLine: message.sourceLine }))
      }
      this.started!.worker.post(request)
    })
  }
}
