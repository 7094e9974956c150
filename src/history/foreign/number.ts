/** exactNumber: reads a number so that two different numbers are never equal. */

/** A double holds any number with this many digits. */
const MAX_DIGITS = 15

/** Returns text if a double cannot hold the number exactly: whole numbers without leading zeros and plus sign, others unchanged. Null if it is not a number. */
export function exactNumber(text: string): number | string | null {
  if (/^[+-]?\d+$/.test(text)) {
    const whole = Number(text)
    return Number.isSafeInteger(whole) ? whole : BigInt(text.replace('+', '')).toString()
  }
  const number = Number(text)
  if (Number.isNaN(number)) return null
  const digits = text.replace(/e.*$/i, '').replace(/[-+.]/g, '').replace(/^0+/, '')
  const isExact = digits === '' || (digits.length <= MAX_DIGITS && number !== 0)
  return isExact && (Number.isSafeInteger(number) || !Number.isInteger(number)) && Number.isFinite(number)
    ? number
    : text
}
