/** Exact arithmetic on integers and `numeric`, which keeps the number of its decimal places. */
import { refuse } from '../../refusal.ts'
import { fail } from '../../simulatedServer.ts'
import { BIGINT, DOUBLE, NUMERIC, type Present, type SqlType } from './types.ts'

export type Arithmetic = '+' | '-' | '*' | '/' | '%'

const MAX_DIGITS = 200

function countPlaces(value: Present): number {
  return String(value).split('.')[1]?.length ?? 0
}

/** Returns the value times 10 to the power of `places`, rounded half away from zero. */
function scaleUp(value: Present, places: number): bigint {
  if (typeof value === 'number' && places === 0) return BigInt(value)
  const digits = BigInt(String(value).replace('.', ''))
  const excess = countPlaces(value) - places
  const unit = 10n ** BigInt(Math.abs(excess))
  return excess <= 0 ? digits * unit : (digits + (digits < 0n ? -unit : unit) / 2n) / unit
}

function formatDecimal(digits: bigint, places: number): string {
  const text = String(digits < 0n ? -digits : digits).padStart(places + 1, '0')
  if (text.length > MAX_DIGITS) refuse(`numeric(${text.length})`)
  const unsigned = places === 0 ? text : `${text.slice(0, -places)}.${text.slice(-places)}`
  return digits < 0n ? `-${unsigned}` : unsigned
}

function fitInteger(value: bigint, type: SqlType): Present {
  if (BigInt.asIntN(type.bits!, value) !== value) fail('22003', `${type.name} out of range`)
  return type === BIGINT ? String(value) : Number(value)
}

/** Returns null if the text is no number of that type. */
export function parseNumber(text: string, type: SqlType): Present | null {
  // Only some versions accept these.
  if (/^[-+]?(?:0[xob]|[\d.]+_)/i.test(text)) refuse(`${type.name} '${text}'`)
  if (type !== NUMERIC && type !== DOUBLE)
    return /^[-+]?\d+$/.test(text) ? fitInteger(BigInt(text), type) : null
  if (/^[-+]?(?:nan|inf)|e[-+]?\d{3}/i.test(text)) refuse(`${type.name} '${text}'`)
  const match = /^([-+]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([-+]?\d+))?$/i.exec(text)
  if (match === null) return null
  if (type === DOUBLE) return Number(text)
  const [, sign, whole, fraction = '', exponent = '0'] = match
  const places = fraction.length - Number(exponent)
  return formatDecimal(
    BigInt(`${sign}${whole}${fraction}${'0'.repeat(Math.max(0, -places))}`),
    Math.max(0, places),
  )
}

/** Converting to an integer type rounds half away from zero, and fails if the result is out of range. */
export function convertNumber(value: Present, type: SqlType): Present {
  if (type === DOUBLE) return Number(value)
  return type === NUMERIC ? String(value) : fitInteger(scaleUp(value, 0), type)
}

/** Converts a double to an exact type. Any other double than a whole one of 15 digits would be rounded in its own way. */
export function convertDouble(value: number, type: SqlType): Present {
  const isExact = Number.isInteger(value) && (type.bits !== undefined || Math.abs(value) < 1e15)
  if (!isExact) refuse(`CAST(${value} AS ${type.name})`)
  return type.category === 'number' ? convertNumber(String(BigInt(value)), type) : String(value)
}

function fitDouble(value: number): number {
  return Number.isFinite(value) ? value + 0 : fail('22003', 'value out of range: overflow')
}

/** Only whole operands are supported, because the last digit of another power depends on the server's C library. */
export function raiseToPower(base: number, exponent: number): number {
  const isExact = exponent >= 0 || (base === 2 && exponent >= -1000)
  if (!Number.isInteger(base) || !Number.isInteger(exponent) || !isExact)
    refuse(`power(${base}, ${exponent})`)
  const estimate = fitDouble(base ** exponent)
  return exponent < 0 ? estimate : Number(BigInt(base) ** BigInt(exponent))
}

/** Rounds to `places` decimal places, and fails if more than `precision` digits remain. */
export function fitNumeric(value: Present, precision: number, places: number): string {
  const digits = scaleUp(value, places)
  if (String(digits).replace('-', '').length > precision) fail('22003', 'numeric field overflow')
  return formatDecimal(digits, places)
}

/** `type` is that of the result. A `numeric` has no division, and a double no remainder. */
export function calculate(operator: Arithmetic, a: Present, b: Present, type: SqlType): Present {
  if (type === DOUBLE) return fitDouble(calculateDouble(operator, Number(a), Number(b)))
  if (type !== NUMERIC) return fitInteger(applyOperator(operator, BigInt(a), BigInt(b)), type)
  const [ofA, ofB] = [countPlaces(a), countPlaces(b)]
  if (operator === '*') return formatDecimal(scaleUp(a, ofA) * scaleUp(b, ofB), ofA + ofB)
  const places = Math.max(ofA, ofB)
  return formatDecimal(applyOperator(operator, scaleUp(a, places), scaleUp(b, places)), places)
}

function calculateDouble(operator: Arithmetic, a: number, b: number): number {
  if (operator === '+') return a + b
  if (operator === '-') return a - b
  if (operator === '*') return a * b
  return b === 0 ? fail('22012', 'division by zero') : a / b
}

function applyOperator(operator: Arithmetic, a: bigint, b: bigint): bigint {
  if (operator === '+') return a + b
  if (operator === '-') return a - b
  if (operator === '*') return a * b
  if (b === 0n) fail('22012', 'division by zero')
  return operator === '/' ? a / b : a % b
}

export function compareNumbers(a: Present, b: Present): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b
  // Only a double can be such a number, and it makes the other operand one too.
  if ([a, b].some((one) => typeof one === 'number' && !Number.isSafeInteger(one)))
    return Number(a) - Number(b)
  const places = Math.max(countPlaces(a), countPlaces(b))
  return Number(scaleUp(a, places) - scaleUp(b, places))
}
