/** The functions that the compiler inserts into an application. Its own code can't reach them. */
import { data, sentence } from '../../base/text/localizableText.ts'
import { type EventLoop, getLoop } from './eventLoop.ts'
import { formatValue } from './formatValue.ts'
import { isObject } from './heap.ts'
import { LoopTracker } from './loop.ts'
import { findPromiseNumber, refuseUnawaited, SyncPromise } from './syncPromise.ts'

const NO_ARGUMENTS: readonly never[] = Object.freeze([])
const MAX_COMPARISONS = 1000

const OPERATORS: { readonly [operator: string]: (left: number, right: number) => boolean } = {
  '<': (left, right) => left < right,
  '<=': (left, right) => left <= right,
  '>': (left, right) => left > right,
  '>=': (left, right) => left >= right,
  '===': (left, right) => left === right,
  '!==': (left, right) => left !== right,
}

export const HOOKS = {
  /** Marks the current site. A call spreads the empty result after its arguments, so its own site is marked last. */
  visit(site: number): readonly never[] {
    const loop = getLoop()
    loop.site = site
    loop.effects.sites.add(site)
    return NO_ARGUMENTS
  },
  /** Registers a variable that may outlive its function's call, so that heap images include it. */
  declare(name: string, read: () => unknown): void {
    getLoop().heap.variables.push({ name, read })
  },
  /** Registers an argument of `bind` as a variable, because nothing can read it from the bound function. */
  keep(value: unknown): unknown {
    HOOKS.declare('', () => value)
    return value
  },
  reveal(object: object, readFields: () => unknown): void {
    getLoop().heap.reveal(object, readFields)
  },
  enterLoop: (): LoopTracker => new LoopTracker(getLoop()),
  inspectError: (error: unknown): void => getLoop().inspectError(error),
  intend(error: unknown): unknown {
    if (isObject(error)) getLoop().intended.add(error)
    return error
  },
  countPromises: (): number => getLoop().promiseCount,
  /** Refuses a condition whose call has returned a new promise. An older one may come from a cache, and is valid. */
  test(olderPromises: number, condition: unknown): unknown {
    return (findPromiseNumber(condition) ?? -1) >= olderPromises ? refuseUnawaited() : condition
  },
  /** Replaces a comparison operator, so that a missing await or a comparison of unlike types can be reported. */
  compare(site: number, left: unknown, operator: string, right: unknown): boolean {
    const loop = getLoop()
    HOOKS.visit(site)
    const isScalar = (value: unknown): boolean => !isObject(value) && value !== undefined && value !== null
    if ([left, right].some((one) => one instanceof SyncPromise) && [left, right].some(isScalar))
      refuseUnawaited()
    const comparison = { left, operator, right, isStrict: operator === '===' || operator === '!==' }
    warnIfConstant(loop, comparison)
    if (loop.role === 'invariant') recordOperandTypes(loop, comparison)
    const result = OPERATORS[operator]!(left as number, right as number)
    if (loop.effects.comparisons.length < MAX_COMPARISONS) loop.effects.comparisons += Number(result)
    return result
  },
}

interface Comparison {
  readonly left: unknown
  readonly operator: string
  readonly right: unknown
  /** True for `===` and `!==`. The other operators convert their operands. */
  readonly isStrict: boolean
}

/** Warns about a comparison whose result doesn't depend on the values. Invariants are held to more rules. */
function warnIfConstant(loop: EventLoop, comparison: Comparison): void {
  const { left, right, isStrict } = comparison
  const operands = [left, right]
  const isData = (value: unknown): boolean => isObject(value) && !(value instanceof Error)
  const quote = () => data(formatComparison(comparison))
  if (isStrict && operands.some(isNumeral) && operands.some((one) => typeof one === 'number'))
    loop.warn('comparison', sentence`${quote()} compares a string with a number, and those are never equal`)
  if (loop.role !== 'invariant') return
  if (isStrict && left !== right && operands.every(isData))
    loop.warn('comparison', sentence`${quote()} compares two objects by identity, and not by their contents`)
  const isNoNumber = (value: unknown): boolean =>
    Number.isNaN(value) || (!isStrict && isData(value) && !(value instanceof Date))
  if (operands.some(isNoNumber))
    loop.warn('comparison', sentence`${quote()} compares a value that isn't a number`)
}

/** Updates `Effects.mismatches`. Once a comparison has had matching types, it is never reported. */
function recordOperandTypes({ effects, site }: EventLoop, comparison: Comparison): void {
  const { left, right, isStrict } = comparison
  const operands = [left, right]
  const nameType = (value: unknown): string => (isNumeral(value) && !isStrict ? 'number' : typeof value)
  const isMatch =
    nameType(left) === nameType(right) ||
    operands.includes(null) ||
    (!isStrict && !operands.includes(undefined))
  if (effects.mismatches.get(site) !== null)
    effects.mismatches.set(site, isMatch ? null : formatComparison(comparison))
}

function isNumeral(value: unknown): boolean {
  return typeof value === 'string' && /^-?\d+(?:\.\d+)?$/.test(value)
}

function formatComparison({ left, operator, right }: Comparison): string {
  return `${formatValue(left)} ${operator} ${formatValue(right)}`
}
