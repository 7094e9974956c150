/** Validates the options of `checkApp`, which may never have been type-checked. */
import { RESERVED_MARKS } from '../../base/app/names.ts'
import { isRecord } from '../../base/collections.ts'
import { APP_GAPS, type AppGap } from '../../base/doubts.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { reject, requireKnown } from '../refusal.ts'
import { requireOptions, requireValid } from '../requireOptions.ts'
import { type CheckOptions, FAULT_KINDS, type FaultKind, type Faults } from './checkOptions.ts'

/** The built-in invariant that no request waits forever. */
export const NEVER_STUCK = 'NeverStuck'
/** The built-in invariant that no `console.assert` fails. */
export const ASSERTION = 'console.assert'
export const BUILT_IN_INVARIANTS: readonly string[] = [NEVER_STUCK, ASSERTION]
export const SETUP = 'setup'

export interface ActorNames {
  readonly requests: readonly string[]
  readonly workers: readonly string[]
}

/** A check as plain data, with names in place of its functions. */
export interface Check extends ActorNames {
  readonly name: string
  readonly hasSetup: boolean
  readonly afterwards: ActorNames
  readonly always: readonly string[]
  readonly atEnd: readonly string[]
  readonly faults: { readonly [kind in FaultKind]: number }
  /** Null means all, here and in `mayTimeOut`. */
  readonly mayCrash: readonly string[] | null
  readonly mayTimeOut: readonly string[] | null
  readonly clientRetries: number
  /** Null if the option is absent. That acts like `many`, but a change to a top-level variable is then an error. */
  readonly processes: 'one' | 'many' | null
  readonly startWithinMs: number | null
  readonly fastCalls: boolean
  readonly accept: readonly AppGap[]
  readonly expect: string
  readonly maxStates: number
  readonly maxSchedules: number | null
  /** Set if an exercise runs it, which needs a verdict, but neither warnings nor advice. `script.ts` explains a script. */
  readonly stage?: 'search' | 'script'
}

export type CheckFunctions = Map<string, (...args: unknown[]) => unknown>

const OPTIONS: readonly (keyof CheckOptions)[] = [
  'setup',
  'requests',
  'workers',
  'afterwards',
  'always',
  'atEnd',
  'faults',
  'clientRetries',
  'processes',
  'startWithinMs',
  'fastCalls',
  'accept',
  'expect',
  'maxStates',
  'maxSchedules',
]
const FAULT_OPTIONS: readonly (keyof Faults)[] = [...FAULT_KINDS, 'mayCrash', 'mayTimeOut']

/** Fills in the defaults, and separates the plain data from the functions. Throws a `Refusal` for an invalid option. */
export function readCheck(name: string, options: CheckOptions): { check: Check; functions: CheckFunctions } {
  requireValid(typeof name === 'string' && name.trim() !== '', 'name', "'a seat is sold once'")
  const misplaced = FAULT_OPTIONS.find((option) => isRecord(options) && option in options)
  if (misplaced) reject(sentence`"${data(misplaced)}" belongs inside ${data('faults: { ... }')}`)
  requireOptions(options, OPTIONS)
  const { setup, afterwards = {}, faults = {}, processes, startWithinMs, fastCalls = false } = options
  requireOptions(afterwards, ['requests', 'workers'])
  requireOptions(faults, FAULT_OPTIONS)
  requireValid(setup === undefined || typeof setup === 'function', SETUP, 'async () => { ... }')
  requireValid(processes === undefined || processes === 'one' || processes === 'many', 'processes', "'one'")
  requireValid(typeof fastCalls === 'boolean', 'fastCalls', 'true')

  const functions: CheckFunctions = new Map(setup ? [[SETUP, setup]] : [])
  const check: Check = {
    name,
    hasSetup: setup !== undefined,
    requests: addFunctions(functions, 'requests', options.requests),
    workers: addFunctions(functions, 'workers', options.workers),
    afterwards: {
      requests: addFunctions(functions, 'afterwards.requests', afterwards.requests),
      workers: addFunctions(functions, 'afterwards.workers', afterwards.workers),
    },
    always: addFunctions(functions, 'always', options.always),
    atEnd: addFunctions(functions, 'atEnd', options.atEnd),
    faults: {
      crashes: readCount('crashes', faults.crashes),
      timeouts: readCount('timeouts', faults.timeouts),
      pauses: readCount('pauses', faults.pauses),
      duplicates: readCount('duplicates', faults.duplicates),
    },
    mayCrash: readNames('mayCrash', faults.mayCrash),
    mayTimeOut: readNames('mayTimeOut', faults.mayTimeOut),
    clientRetries: readCount('clientRetries', options.clientRetries),
    processes: processes ?? null,
    startWithinMs: startWithinMs === undefined ? null : readCount('startWithinMs', startWithinMs),
    fastCalls,
    accept: readGaps(options.accept),
    expect: String(options.expect ?? 'held'),
    maxStates: readCount('maxStates', options.maxStates ?? 500_000),
    maxSchedules: options.maxSchedules === undefined ? null : readCount('maxSchedules', options.maxSchedules),
  }
  requirePurpose(check)
  return { check, functions }
}

function requirePurpose({ requests, always, atEnd, expect, faults, mayCrash, mayTimeOut }: Check): void {
  if (requests.length === 0) reject(sentence`a check needs at least one request`)
  if (always.length + atEnd.length === 0) reject(sentence`a check needs an invariant, in "always" or "atEnd"`)
  requireKnown(expect, ['held', 'violated', ...always, ...atEnd, ...BUILT_IN_INVARIANTS])
  const rejectIdle = (list: string, budget: string): never =>
    reject(sentence`"${data(list)}" has no effect without ${data(`${budget}: 1`)}`)
  if (mayCrash !== null && faults.crashes === 0) rejectIdle('mayCrash', 'crashes')
  if (mayTimeOut !== null && faults.timeouts === 0) rejectIdle('mayTimeOut', 'timeouts')
}

function addFunctions(functions: CheckFunctions, option: string, group: unknown = {}): string[] {
  requireValid(isRecord(group), option, '{ name: () => ... }')
  return Object.entries(group).map(([name, run]) => {
    requireValid(typeof run === 'function', `${option}.${name}`, '() => ...')
    if (functions.has(name) || name === SETUP || BUILT_IN_INVARIANTS.includes(name))
      reject(sentence`the name "${data(name)}" is already taken in this check`)
    if (name === '' || RESERVED_MARKS.some((mark) => name.includes(mark)))
      reject(sentence`a name can't be empty or contain ${data(RESERVED_MARKS.join(' '))}`)
    functions.set(name, (...args) => Reflect.apply(run, undefined, args))
    return name
  })
}

function readCount(option: string, count = 0): number {
  requireValid(Number.isSafeInteger(count) && count >= 0, option, '1')
  return count
}

function readNames(option: string, names: unknown): string[] | null {
  if (names === undefined) return null
  const copy: unknown[] = Array.isArray(names) ? [...names] : []
  requireValid(copy.length > 0 && copy.every((name) => typeof name === 'string'), option, "['name']")
  return copy
}

function readGaps(names: unknown = []): AppGap[] {
  requireValid(Array.isArray(names), 'accept', "['addresses']")
  const gaps: AppGap[] = [...names]
  for (const name of gaps) requireKnown(String(name), APP_GAPS)
  return gaps
}
