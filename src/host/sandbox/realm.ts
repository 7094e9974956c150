/** Runs untrusted guest code in isolation from the host's objects. */
import { ValueProblem } from '../../core/base/canonical.ts'
import { grouped } from '../../core/base/text/localizableText.ts'
import type { AnswerLog } from './answerLog.ts'
import type { Execution } from './answerSource.ts'
import { MAX_PARTS, ValueTooLarge } from './copyData.ts'
import {
  EVAL_ADVICE,
  LANGUAGE,
  LOG_METHODS,
  RANDOM_ADVICE,
  throwUnavailable,
  UNAVAILABLE,
} from './globals.ts'
import { type LocateLine, RefusedCode, translateError } from './guestError.ts'
import type { Limits } from './limits.ts'
import { lockRealm } from './lockRealm.ts'
import { limitTypedArrays, typedArrays } from './typedArrays.ts'
import { GuestProxy } from './valueKinds.ts'
import { labelText, NO_FILE, runTimed } from './watchdog.ts'
import { WEB_GLOBALS } from './webGlobals.ts'

/** Runs a `CompiledCode`. */
export interface Engine {
  /** Resets the fuel and the call depth limit before the host calls into guest code. */
  fill(fuel: number, depth: number): void
  /** Sets the function that the code's probes call, or that gets a design's variables. Guest code has no access to it. */
  watch(
    watcher: ((probe: number, depth: number) => void) | ((name: string, read: () => unknown) => void) | null,
  ): void
  /** Sets the hooks that an application calls. */
  watch(hooks: { readonly [name: string]: unknown }): void
  run(): unknown
}

/** The location at which guest code was stopped and the limit that it exceeded. */
export interface FuelStop {
  /** The label that the host passed to `enter` when it called the guest code. */
  readonly label: string
  /** An index into `CompiledCode.sites`, or -1 if no particular line was running. */
  readonly site: number
  /**
   * The exceeded limit: loop iterations and calls (`turns`), call depth, or the number of values in a state.
   */
  readonly limit: 'turns' | 'depth' | 'values'
  /** The value of the limit. */
  readonly max: number
  /** Set for a store in another language that can't go on. It replaces the other fields. */
  readonly breakdown?: { readonly happened: string; readonly why: string; readonly stack: string } | undefined
}

const MESSAGES = {
  turns: (max: string) => `it had not returned after ${max} loop iterations and calls`,
  depth: (max: string) => `functions called each other ${max} deep and none had returned`,
  values: (max: string) => `it left a state with more than ${max} values`,
}

/** Thrown if guest code runs out of fuel or produces a value that is too large to process. */
export class OutOfFuel extends Error {
  override readonly name = 'OutOfFuel'
  constructor(readonly stop: FuelStop) {
    super(MESSAGES[stop.limit](grouped(stop.max)))
  }
}

const NO_SITE = -1

/**
 * An isolated global scope that shares only frozen values with other realms. Guest code runs only through
 * `enter`.
 */
export class Realm {
  /** Non-null once the code has run out of fuel. The code then never runs again, unless `isReused` is set. */
  outOfFuel: OutOfFuel | null = null
  /**
   * Whether the code may run again after running out of fuel. Set this if unrelated work shares the same
   * code.
   */
  isReused = false
  /** If set, error messages end with their location in the source. */
  locateLine: LocateLine | undefined
  /** The label number of the course protocol file that runs in this realm, or `NO_FILE`. */
  file: number = NO_FILE
  /** The global object. It contains only an `eval` that throws and whatever the caller adds. */
  readonly globals: object
  private readonly compartment: Compartment
  private readonly scope: Readonly<Record<string, unknown>>
  private readonly engines: Engine[] = []
  private isUnrecorded = false
  /** Whether `record` is running. */
  isRecording = false
  private label = 0

  /** Creates a realm, first locking down the whole process if necessary. */
  constructor(
    private readonly limits: Limits,
    log: AnswerLog,
  ) {
    lockRealm()
    this.compartment = new Compartment({ __options__: true, globals: {} })
    this.globals = this.compartment.globalThis
    const language = languageGlobals(this.globals)
    removeGlobals(this.globals)
    this.scope = harden({
      ...language,
      ...sharedGlobals(),
      Proxy: GuestProxy,
      console: makeConsole(log),
      stop: (site: number, deep: boolean) => this.stop(site, deep),
    })
  }

  /**
   * Evaluates compiled code without running it. The code can access the allowed built-ins
   * and the names in `more`. Throws `RefusedCode` if evaluation fails.
   */
  add(code: string, file: string, more: { readonly [name: string]: unknown }): Engine {
    try {
      const evaluate: unknown = this.compartment.evaluate(`${code}\n//# sourceURL=${file}`)
      const engine = (evaluate as (scope: object) => Engine)({ ...this.scope, ...more })
      this.engines.push(engine)
      return engine
    } catch (error) {
      throw new RefusedCode(translateError(error).message)
    }
  }

  /**
   * Refills the fuel, starts the watchdog's clock and calls `run`. Guest values may be accessed only inside
   * `run`, which must return only copies. Errors are rethrown as `GuestError`, `OutOfFuel` or `ValueProblem`.
   * After `OutOfFuel`, every call throws until `outOfFuel` is reset to null.
   */
  enter<T>(label: number, run: () => T): T {
    if (this.isReused) this.outOfFuel = null
    if (this.outOfFuel !== null) throw this.outOfFuel
    this.label = label
    return runTimed(
      label,
      () => {
        for (const engine of this.engines) engine.fill(this.limits.fuel, this.limits.depth)
        limitTypedArrays(this.limits.heapMb)
        let result: T
        try {
          result = run()
        } catch (error) {
          if (ValueProblem.is(error) && error instanceof ValueTooLarge)
            this.outOfFuel ??= new OutOfFuel({
              label: labelText(label),
              site: NO_SITE,
              limit: 'values',
              max: MAX_PARTS,
            })
          throw this.outOfFuel ?? translateError(error, this.locateLine)
        }
        if (this.outOfFuel !== null) throw this.outOfFuel
        return result
      },
      this.file,
    )
  }

  /** Calls `run`, and returns the probes that guest code passed meanwhile. Nothing is recorded otherwise. */
  record(run: () => void): Execution {
    const callerOf = new Map<number, number>()
    const latestAtDepth: number[] = []
    const watcher = (probe: number, depth: number): void => {
      if (this.isUnrecorded) return
      latestAtDepth[depth] = probe
      if (!callerOf.has(probe)) callerOf.set(probe, latestAtDepth[depth - 1] ?? -1)
    }
    for (const engine of this.engines) engine.watch(watcher)
    this.isRecording = true
    try {
      run()
    } finally {
      this.isRecording = false
      for (const engine of this.engines) engine.watch(null)
    }
    return { probes: [...callerOf.keys()], callers: [...callerOf.values()] }
  }

  /** Calls `run`, and hides the code that it executes from `record`. */
  unrecorded<Result>(run: () => Result): Result {
    const before = this.isUnrecorded
    this.isUnrecorded = true
    try {
      return run()
    } finally {
      this.isUnrecorded = before
    }
  }

  /**
   * Called by the instrumented code when it exceeds a limit. Even if guest code catches the error, `enter`
   * still throws.
   */
  private stop(site: number, deep: boolean): never {
    const { fuel, depth } = this.limits
    const [limit, max] = deep ? (['depth', depth] as const) : (['turns', fuel] as const)
    this.outOfFuel ??= new OutOfFuel({ label: labelText(this.label), site, limit, max })
    throw new RangeError(this.outOfFuel.message)
  }
}

function languageGlobals(from: object): Record<string, unknown> {
  return Object.fromEntries(LANGUAGE.map((name) => [name, Reflect.get(from, name)]))
}

/**
 * Empties the global object, so that guest code sees only the names passed to its wrapper. Using any other
 * name throws an error.
 */
function removeGlobals(globals: object): void {
  for (const name of Reflect.ownKeys(globals)) Reflect.deleteProperty(globals, name)
  Reflect.set(globals, 'eval', unavailable('eval', EVAL_ADVICE))
  Object.setPrototypeOf(globals, UNKNOWN_NAMES)
}

/**
 * A prototype that throws when an unknown name is accessed. Without it, unknown names would evaluate to
 * `undefined`, which hides typos.
 */
const UNKNOWN_NAMES: object = new GuestProxy(Object.freeze(Object.create(null)), {
  has: (_target, key) => typeof key === 'string',
  get(_target, key) {
    if (typeof key === 'string') throw new ReferenceError(`${key} is not defined`)
    return undefined
  },
  set(_target, key) {
    throw new ReferenceError(`${String(key)} is not defined: declare it with const or let`)
  },
})

let shared: { readonly Math: typeof Math } | null = null

/** Returns the frozen globals that replace the host's. They are cached because every check creates a new realm. */
function sharedGlobals(): { readonly Math: typeof Math } {
  shared ??= harden({ ...unavailableNames(), ...typedArrays(), ...WEB_GLOBALS, Math: tameMath() })
  return shared
}

function unavailableNames(): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(UNAVAILABLE).map(([name, advice]) => [name, unavailable(name, advice)]),
  )
}

/** Returns a placeholder that throws an error with `advice` whenever it is used. */
function unavailable(name: string, advice: string): unknown {
  const refuse = () => throwUnavailable(name, advice)
  // The target is a class, because a proxy of an arrow function cannot be constructed.
  return new GuestProxy(Object.freeze(class {}), {
    get: refuse,
    set: refuse,
    apply: refuse,
    construct: refuse,
    has: refuse,
  })
}

function tameMath(): typeof Math {
  const own = Object.create(null) as Record<string, unknown>
  for (const name of Object.getOwnPropertyNames(Math))
    own[name] = (Math as unknown as Record<string, unknown>)[name]
  own['random'] = () => throwUnavailable('Math.random', RANDOM_ADVICE)
  return Object.freeze(own) as unknown as typeof Math
}

function makeConsole(log: AnswerLog): { readonly [name: string]: (...parts: unknown[]) => void } {
  const write = (...parts: unknown[]): void => log.write(parts)
  return Object.freeze({
    ...Object.fromEntries(LOG_METHODS.map((name) => [name, write])),
    table: (...parts: unknown[]): void => {
      if (parts.length !== 1 || !log.onTable?.(parts[0])) write(...parts)
    },
    assert: (holds: unknown, ...parts: unknown[]): void => {
      if (holds) return
      log.onFailedAssertion?.(['console.assert:', ...parts].map(log.format).join(' '))
      write('console.assert:', ...parts)
    },
  })
}
