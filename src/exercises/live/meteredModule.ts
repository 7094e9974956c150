/**
 * Runs an answer in the sandbox on one of the program's own threads. A check kills a fork that exceeds a limit, but
 * `watch` runs handlers on the screen's thread, so here every limit must become an ordinary error.
 */
import { grouped } from '../../core/base/text/localizableText.ts'
import type { CompiledCode } from '../../host/compiler/compiledCode.ts'
import { locateLine } from '../../host/compiler/locate.ts'
import type { AnswerLog } from '../../host/sandbox/answerLog.ts'
import { GuestModule, guestKit } from '../../host/sandbox/guestModule.ts'
import { isHeapFull } from '../../host/sandbox/isHeapFull.ts'
import { DEFAULT_LIMITS } from '../../host/sandbox/limits.ts'
import { nodeModule } from '../../host/sandbox/nodeModule.ts'
import { labelNumber } from '../../host/sandbox/watchdog.ts'
import type { PortableProgram } from './portableProgram.ts'

/** The wall-clock limit on one call. It is below the CPU limit at which the main thread's watchdog ends the process. */
const MAX_CALL_MS = 3000
const MEASURE_EVERY_MS = 2
/** After this many ticks, a call reads the clock only at every `SPARSE_TICKS`th one. */
const DENSE_TICKS = 1024
const SPARSE_TICKS = 16
const MB = 1024 * 1024
const isMainThread = nodeModule?.('node:worker_threads').isMainThread ?? false

const STAYS_STOPPED = 'This handler stays stopped until you save'
/** For each limit, why a call was stopped and what to do about it. */
const EXCESSES = {
  fuel: [
    `after ${grouped(DEFAULT_LIMITS.fuel)} loop iterations and calls`,
    'Look for a loop that never ends',
  ],
  memory: [
    'for using too much memory',
    `Look for an array, string or Map that keeps growing. ${STAYS_STOPPED}`,
  ],
  time: [
    `after ${MAX_CALL_MS / 1000} s`,
    `Look for a regular expression that backtracks, or a very large value. ${STAYS_STOPPED}`,
  ],
} as const

export function meteredModule({ compiled, file }: PortableProgram, log: AnswerLog): GuestModule {
  const meter = new Meter(compiled.sites)
  // Without fuel, the code calls `stop` at every loop iteration and call, and continues if it returns.
  const module = new GuestModule(
    `((scope)=>(${compiled.code}\n)({...scope,stop:scope.require('splitbrain').$tick}))`,
    { ...DEFAULT_LIMITS, fuel: 0 },
    log,
    guestKit(
      { $tick: (site: unknown) => meter.tick(site) },
      "import only defineNode and types from 'splitbrain'",
    ),
  )
  const { realm } = module
  realm.isReused = true
  realm.locateLine = (line) => locateLine(compiled, line)
  realm.file = labelNumber(file)
  const enter = realm.enter.bind(realm)
  realm.enter = (label, run) => enter(label, () => meter.call(label, run))
  return module
}

class Meter {
  private ticks = 0
  private site = -1
  private measuredAt = 0
  private leastBytes = Number.POSITIVE_INFINITY
  private label = 0
  /** The message that ends the current call, even if the answer catches the error. */
  private excess: string | null = null
  /** The handlers that ran out of time or memory. They fail at once from then on, because finding out is slow. */
  private readonly stopped = new Map<number, string>()

  constructor(private readonly sites: CompiledCode['sites']) {}

  call<T>(label: number, run: () => T): T {
    this.label = label
    this.ticks = 0
    this.leastBytes = Number.POSITIVE_INFINITY
    this.excess = this.stopped.get(label) ?? null
    // On other threads, the kernel or the web page enforces the time limit.
    const outcome = isMainThread ? withTimeout(() => attempt(run)) : attempt(run)
    if (outcome === null) throw new RangeError(this.exceed('time'))
    if (this.excess !== null) throw new RangeError(this.excess)
    if ('error' in outcome) throw outcome.error
    return outcome.value
  }

  tick(site: unknown): void {
    if (typeof site === 'number') this.site = site
    if (++this.ticks > DEFAULT_LIMITS.fuel) this.exceed('fuel')
    else if ((this.ticks < DENSE_TICKS || this.ticks % SPARSE_TICKS === 0) && this.hasOutgrown())
      this.exceed('memory')
    if (this.excess !== null) throw new RangeError(this.excess)
  }

  private exceed(limit: keyof typeof EXCESSES): string {
    if (this.excess !== null) return this.excess
    const [[why, advice], site] = [EXCESSES[limit], this.sites[this.site]]
    const place = site && `${site.file}:${site.line}`
    this.excess = `it was stopped ${why}${place ? ` (${place})` : ''}. ${advice}`
    if (limit !== 'fuel') this.stopped.set(this.label, this.excess)
    return this.excess
  }

  private hasOutgrown(): boolean {
    if (nodeModule === undefined || performance.now() - this.measuredAt < MEASURE_EVERY_MS) return false
    const { used_heap_size: heap, external_memory: external } = nodeModule('node:v8').getHeapStatistics()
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

const vm = nodeModule?.('node:vm')
const timed = vm && { script: new vm.Script('run()'), context: vm.createContext({ run: null }) }

/** Returns null if `run` was interrupted. This also stops a built-in function, which never ticks. */
function withTimeout<T>(run: () => T): T | null {
  if (timed === undefined) return run()
  timed.context['run'] = run
  try {
    return timed.script.runInContext(timed.context, { timeout: MAX_CALL_MS }) as T
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null
    throw error
  }
}
