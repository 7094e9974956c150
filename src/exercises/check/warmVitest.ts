/** Keeps a Vitest instance running in this process and uses sandbox forks as its workers. */

import { realpathSync } from 'node:fs'
import process from 'node:process'
import { Writable } from 'node:stream'
import { fileURLToPath } from 'node:url'
import type { PoolWorker, Vite, Vitest, WorkerRequest } from 'vitest/node'
import { kitFile } from '../../host/files/kitFile.ts'
import { type Fork, ForkSupply } from '../../host/sandbox/fork.ts'
import type { Limits } from '../../host/sandbox/limits.ts'
import { shortageIn } from '../../host/sandbox/machineProblem.ts'
import type { CheckMessage, CheckRequest } from '../../library/kit/checkMessages.ts'
import { checksHash, versionedFiles } from '../format/checksVersion.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { checksFile } from '../format/exerciseFolders.ts'
import { isPrivate, PRIVATE_CHECKS } from '../format/privateChecks.ts'
import { escapedPath, escapedPaths, needsEscaping } from './escapedPaths.ts'
import { readCheckMessage } from './report/readCheckMessage.ts'

/** A fork that runs hidden checks. Vitest communicates with its worker over the same channel. */
export type CheckFork = Fork<CheckRequest | WorkerRequest, CheckMessage>
export type CheckForkSupply = ForkSupply<CheckRequest | WorkerRequest, CheckMessage>

/** Creates a supply of forks with the given entry point, either `worker.js` or `sharedWorker.js`. */
export function checkForks(entry: string, limits: Limits): CheckForkSupply {
  return new ForkSupply(kitFile(entry), limits, readCheckMessage)
}

/** A fork that has loaded the checks or is loading them. The checks run once the fork receives an answer. */
interface LoadedFork {
  readonly fork: CheckFork
  /** The version of the checks that the fork loaded. */
  readonly version: string
  /** Resolves when Vitest has finished with the fork. */
  readonly done: Promise<void>
}

export class WarmVitest {
  private loaded: LoadedFork | null = null
  /** The fork that Vitest is working with. `loaded` may be a later one that is waiting for its turn. */
  private current: CheckFork | null = null
  /** The version of the checks that Vitest has compiled. */
  private compiledVersion = ''
  /**
   * The error from loading the checks file, or null. Such an error is always a bug in the course, never in
   * the answer.
   */
  problem: CheckReport['problem'] = null

  private constructor(
    private readonly vitest: Vitest,
    private readonly exercise: Exercise,
    /** Returns the name that Vite uses for a file. */
    private readonly viteName: (file: string) => string,
  ) {}

  /**
   * Starts Vitest, which takes about as long as launching the `vitest` command. `answers` specifies how many
   * answers each fork will check. With `many`, the setup file is not externalized, because it must rerun for
   * each answer and Node would load it only once.
   */
  static async start(exercise: Exercise, answers: 'one' | 'many' = 'one'): Promise<WarmVitest> {
    const { createVitest } = await import('vitest/node')
    const kit = fileURLToPath(kitFile('.'))
    const isEscaped = [kit, exercise.folder, realpathSync(exercise.folder)].some(needsEscaping)
    const viteName = isEscaped ? escapedPath : (file: string): string => file
    let warm: WarmVitest | null = null
    const removeVitestListeners = watchProcessListeners()
    const vitest = await createVitest(
      {
        config: false,
        root: exercise.folder,
        watch: false,
        reporters: [{}],
        pool: { name: 'splitbrain', createPoolWorker: () => new ForkWorker(warm!.current!) },
        maxWorkers: 1,
        api: false,
        update: 'none',
        disableConsoleIntercept: true,
        include: ['hidden/checks.test.ts'],
        setupFiles: [viteName(fileURLToPath(kitFile('setup.js')))],
        testTimeout: 0,
        hookTimeout: 0,
        server: {
          deps: {
            external: [new RegExp(`^${RegExp.escape(kit)}${answers === 'many' ? '(?!setup)' : ''}[^/]+$`)],
          },
        },
        cache: false,
        // Otherwise, Vitest writes node_modules/.vitest-cache into the exercise's folder.
        fsModuleCache: false,
      },
      {
        server: { watch: null, hmr: false, ws: false },
        // Without this, Vite would find and execute the PostCSS configuration of an enclosing project.
        css: { postcss: {} },
        plugins: [
          isEscaped ? escapedPaths(kit) : installedLibraries,
          exercise.checks.some(isPrivate) &&
            appendPrivateChecks([checksFile(exercise), realpathSync(checksFile(exercise))].map(viteName)),
        ],
        resolve: {
          alias: isEscaped
            ? {}
            : {
                'splitbrain/checks': fileURLToPath(kitFile('checks.js')),
                splitbrain: fileURLToPath(kitFile('index.js')),
              },
        },
      },
      { stdout: nullStream(), stderr: nullStream() },
    )
    removeVitestListeners()
    await vitest.standalone()
    warm = new WarmVitest(vitest, exercise, viteName)
    return warm
  }

  /**
   * Loads the checks into the fork. Vitest handles one fork at a time, so loading starts only after the
   * previous fork has finished.
   */
  load(fork: CheckFork): void {
    if (this.loaded?.fork === fork) return
    const version = checksHash(this.exercise)
    this.loaded = { fork, version, done: this.runIn(fork, version, this.loaded?.done) }
    this.loaded.done.catch(() => {})
  }

  /** Returns false if the checks have changed since the fork loaded them, which makes the fork unusable. */
  isFresh(fork: CheckFork): boolean {
    return this.loaded?.fork !== fork || this.loaded.version === checksHash(this.exercise)
  }

  /** Runs the checks in the fork. Settles when Vitest has finished, whatever the result. */
  run(fork: CheckFork): Promise<void> {
    this.load(fork)
    return this.loaded!.done
  }

  private async runIn(fork: CheckFork, version: string, before: Promise<void> | undefined): Promise<void> {
    await before?.catch(() => {})
    await fork.ready
    if (fork.isDead) return
    this.current = fork
    // A fork that stays open never gets as far as the assignment below.
    this.problem = null
    const exitCode = process.exitCode
    const file = this.viteName(checksFile(this.exercise))
    if (this.compiledVersion !== version)
      for (const changed of versionedFiles(this.exercise)) this.vitest.invalidateFile(this.viteName(changed))
    this.compiledVersion = version
    const specification = this.vitest.getRootProject().createSpecification(file)
    const { testModules } = await this.vitest.runTestSpecifications([specification], true)
    const error = testModules[0]?.errors()[0]
    process.exitCode = exitCode
    const trouble = shortageIn(error?.message ?? '')
    if (trouble !== null) throw trouble
    this.problem =
      error === undefined
        ? null
        : {
            message: `the hidden checks could not be loaded: ${firstLine(error.message)}`,
            place: null,
            next: 'this is a bug in the course: please report it',
          }
  }

  /** Ends the runs first, because Vitest waits forever for a worker that exits while it is closing. */
  async close(): Promise<void> {
    this.current?.kill()
    this.loaded?.fork.kill()
    await this.loaded?.done.catch(() => {})
    const exitCode = process.exitCode
    await this.vitest.close()
    process.exitCode = exitCode
  }
}

/**
 * Returns a function that removes the listeners that Vitest has added to the process since this call. They end
 * the process: silently with code 1 after a rejection, and on a signal before a partial result is reported.
 */
function watchProcessListeners(): () => void {
  const emitter: NodeJS.EventEmitter = process
  const events = ['unhandledRejection', 'SIGINT', 'SIGTERM']
  const ours = new Set(events.flatMap((event) => emitter.listeners(event)))
  return () => {
    for (const event of events)
      for (const listener of emitter.listeners(event))
        if (['onUnhandledRejection', 'onExit'].includes(listener.name) && !ours.has(listener))
          emitter.off(event, listener as () => void)
  }
}

/**
 * Lets the checks in an instructor's course import the libraries that are installed with splitbrain, wherever
 * the course is located.
 */
const installedLibraries: Vite.Plugin = {
  name: 'our-libraries',
  enforce: 'pre',
  async resolveId(name, importer, options) {
    if (importer === undefined || !/^[\w@]/.test(name) || /^\w:/.test(name)) return null
    const own = await this.resolve(name, importer, { ...options, skipSelf: true })
    return own ?? this.resolve(name, fileURLToPath(import.meta.url), { ...options, skipSelf: true })
  },
}

/** Makes the checks file, known by any of `names`, load the private checks after it has declared its own. */
function appendPrivateChecks(names: readonly string[]): Vite.Plugin {
  return {
    name: 'private-checks',
    enforce: 'pre',
    transform: (code, id) =>
      names.includes(id) ? { code: `${code}\n;await import('./${PRIVATE_CHECKS}')\n`, map: null } : null,
  }
}

/**
 * Adapts a fork to Vitest's pool. Requests to start and stop are acknowledged immediately, because Vitest limits
 * them by the wall clock, which also runs while the check is suspended.
 */
class ForkWorker implements PoolWorker {
  readonly name = 'splitbrain'
  private readonly listeners = new Set<(message: unknown) => void>()
  private started: Promise<void> = Promise.resolve()

  constructor(private readonly fork: CheckFork) {}

  on(event: string, callback: (...args: never[]) => void): void {
    if (event === 'message') this.listeners.add(callback as (message: unknown) => void)
    this.fork.process.on(event, callback as (...args: unknown[]) => void)
  }

  off(event: string, callback: (...args: never[]) => void): void {
    if (event === 'message') this.listeners.delete(callback as (message: unknown) => void)
    this.fork.process.off(event, callback as (...args: unknown[]) => void)
  }

  send(message: WorkerRequest): void {
    if (message.type === 'start') {
      this.started = this.startFork(message)
      this.acknowledge('started')
    } else if (message.type === 'stop') this.acknowledge('stopped')
    else void this.started.then(() => this.fork.send(message))
  }

  private startFork(request: WorkerRequest): Promise<void> {
    return new Promise((resolve) => {
      const onMessage = (response: { readonly type?: string } | null): void => {
        if (response?.type !== 'started') return
        this.fork.process.off('message', onMessage)
        resolve()
      }
      this.fork.process.on('message', onMessage)
      this.fork.send(request)
    })
  }

  private acknowledge(type: 'started' | 'stopped'): void {
    for (const listener of this.listeners) listener({ __vitest_worker_response__: true, type })
  }

  deserialize(data: unknown): unknown {
    return data
  }

  /** Vitest listens for the fork's exit only after this call, so it would wait forever for an earlier one. */
  async start(): Promise<void> {
    if (this.fork.isDead) throw new Error('the fork has exited')
  }

  async stop(): Promise<void> {
    this.fork.kill()
    await this.fork.ended
  }
}

/** Returns the first line with paths removed, to avoid revealing the location of the hidden checks. */
function firstLine(text: string): string {
  return text.split('\n', 1)[0]!.replace(/(?:\/[\w.@-]+){2,}/g, '...')
}

function nullStream(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() })
}
