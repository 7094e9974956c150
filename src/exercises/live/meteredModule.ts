/**
 * Runs an answer in the sandbox on one of the program's own threads. A check kills a fork that exceeds a limit, but
 * `watch` runs handlers on the screen's thread, so here every limit must become an ordinary error.
 */
import { getHeapStatistics } from 'node:v8'
import { createContext, Script } from 'node:vm'
import { isMainThread } from 'node:worker_threads'
import { grouped } from '../../core/base/verdict.ts'
import type { AnswerLog } from '../../host/sandbox/answerLog.ts'
import { GuestModule, guestKit } from '../../host/sandbox/guestModule.ts'
import { isHeapFull } from '../../host/sandbox/isHeapFull.ts'
import { DEFAULT_LIMITS } from '../../host/sandbox/limits.ts'
import { labelNumber } from '../../host/sandbox/watchdog.ts'
import type { AnswerProgram } from './answerProgram.ts'

/** The wall-clock limit on one call. It is below the CPU limit at which the main thread's watchdog ends the process. */
const MAX_CALL_MS = 3000
const MEASURE_EVERY_MS = 2
/** After this many ticks, a call reads the clock only at every `SPARSE_TICKS`th one. */
const DENSE_TICKS = 1024
const SPARSE_TICKS = 16
const MB = 1024 * 1024

const ENDLESS = `stopped after ${grouped(DEFAULT_LIMITS.fuel)} loop iterations and calls: look for a loop that never ends`
const GROWING = 'stopped because it used too much memory: look for an array, string or Map that keeps growing'
const SLOW = `stopped after ${MAX_CALL_MS / 1000} s: look for a regular expression that backtracks, or a very large value`

export function meteredModule({ code, places, file }: AnswerProgram, log: AnswerLog): GuestModule {
  const meter = new Meter()
  // Without fuel, the code calls `stop` at every loop iteration and call, and continues if it returns.
  const module = new GuestModule(
    `((scope)=>(${code}\n)({...scope,stop:scope.require('splitbrain').$tick}))`,
    { ...DEFAULT_LIMITS, fuel: 0 },
    log,
    guestKit({ $tick: () => meter.tick() }, "import only defineNode and types from 'splitbrain'"),
  )
  const { realm } = module
  realm.isReused = true
  realm.places = places
  realm.file = labelNumber(file)
  const enter = realm.enter.bind(realm)
  realm.enter = (label, run) => enter(label, () => meter.call(label, run))
  return module
}

class Meter {
  private ticks = 0
  private measuredAt = 0
  private leastBytes = Number.POSITIVE_INFINITY
  /** The error that ends the current call, even if the answer catches it. */
  private excess: RangeError | null = null
  /** The handlers that ran out of time or memory. They fail at once from then on, because finding out is slow. */
  private readonly stopped = new Map<number, RangeError>()

  call<T>(label: number, run: () => T): T {
    if (this.stopped.has(label)) throw this.stopped.get(label)
    this.ticks = 0
    this.leastBytes = Number.POSITIVE_INFINITY
    this.excess = null
    // On other threads, the kernel enforces the time limit.
    const outcome = isMainThread ? withTimeout(() => attempt(run)) : attempt(run)
    const excess = outcome === null ? new RangeError(SLOW) : (this.excess as RangeError | null)
    if (excess !== null) {
      if (excess.message !== ENDLESS) this.stopped.set(label, excess)
      throw excess
    }
    if ('error' in outcome!) throw outcome.error
    return outcome!.value
  }

  /** The error is created here, so that its stack trace has the answer's line. */
  tick(): void {
    if (++this.ticks > DEFAULT_LIMITS.fuel) this.excess ??= new RangeError(ENDLESS)
    else if ((this.ticks < DENSE_TICKS || this.ticks % SPARSE_TICKS === 0) && this.hasOutgrown())
      this.excess ??= new RangeError(GROWING)
    if (this.excess !== null) throw this.excess
  }

  private hasOutgrown(): boolean {
    if (performance.now() - this.measuredAt < MEASURE_EVERY_MS) return false
    const { used_heap_size: heap, external_memory: external } = getHeapStatistics()
    this.leastBytes = Math.min(this.leastBytes, heap + external)
    const hasOutgrown = heap + external - this.leastBytes > DEFAULT_LIMITS.heapMb * MB || isHeapFull()
    this.measuredAt = performance.now()
    return hasOutgrown
  }
}

type Attempt<T> = { readonly value: T } | { readonly error: unknown }

function attempt<T>(run: () => T): Attempt<T> {
  try {
    return { value: run() }
  } catch (error) {
    return { error }
  }
}

const timed = { script: new Script('run()'), context: createContext({ run: null }) }

/** Returns null if `run` was interrupted. This also stops a built-in function, which never ticks. */
function withTimeout<T>(run: () => T): T | null {
  timed.context['run'] = run
  try {
    return timed.script.runInContext(timed.context, { timeout: MAX_CALL_MS }) as T
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null
    throw error
  }
}
