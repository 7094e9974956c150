/** The functions that the compiler inserts into an application. Its own code can't reach them. */
import { data, sentence } from '../../base/localizableText.ts'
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
  /** A call spreads the result into its arguments, so that this runs after any calls among them. */
  visit(site: number): readonly never[] {
    const loop = getLoop()
    loop.site = site
    loop.effects.sites.add(site)
    return NO_ARGUMENTS
  },
  declare(name: string, read: () => unknown): void {
    getLoop().heap.variables.push({ name, read })
  },
  /** A bound function hides its arguments. */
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
  /** An older promise may be a cached one, whose presence is worth testing. */
  test(olderPromises: number, condition: unknown): unknown {
    return (findPromiseNumber(condition) ?? -1) >= olderPromises ? refuseUnawaited() : condition
  },
  compare(site: number, left: unknown, operator: string, right: unknown): boolean {
    const loop = getLoop()
    HOOKS.visit(site)
    const isScalar = (value: unknown): boolean => !isObject(value) && value !== undefined && value !== null
    if ([left, right].some((one) => one instanceof SyncPromise) && [left, right].some(isScalar))
      refuseUnawaited()
    inspectComparison(loop, left, operator, right)
    const result = OPERATORS[operator]!(left as number, right as number)
    if (loop.effects.comparisons.length < MAX_COMPARISONS) loop.effects.comparisons += Number(result)
    return result
  },
}

/** Warns about a comparison whose result doesn't depend on the values. */
function inspectComparison(loop: EventLoop, left: unknown, operator: string, right: unknown): void {
  const operands = [left, right]
  const isStrict = operator.length === 3
  const isNumeral = (value: unknown): boolean => typeof value === 'string' && /^-?\d+(?:\.\d+)?$/.test(value)
  const isData = (value: unknown): boolean => isObject(value) && !(value instanceof Error)
  const quote = () => data(`${formatValue(left)} ${operator} ${formatValue(right)}`)
  if (isStrict && operands.some(isNumeral) && operands.some((one) => typeof one === 'number'))
    loop.warn(sentence`${quote()} compares a string with a number, and those are never equal`)
  if (loop.role !== 'invariant') return
  if (isStrict && left !== right && operands.every(isData))
    loop.warn(sentence`${quote()} compares two objects by identity, and not by their contents`)
  const isNoNumber = (value: unknown): boolean =>
    Number.isNaN(value) || (!isStrict && isData(value) && !(value instanceof Date))
  if (operands.some(isNoNumber)) loop.warn(sentence`${quote()} compares a value that isn't a number`)
  const [one, other] = operands.map((operand) =>
    isNumeral(operand) && !isStrict ? 'number' : typeof operand,
  )
  const isMeaningful =
    one === other || operands.includes(null) || (!isStrict && !operands.includes(undefined))
  if (loop.effects.mismatches.get(loop.site) !== null)
    loop.effects.mismatches.set(loop.site, isMeaningful ? null : quote().text)
}
