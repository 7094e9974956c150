/** Parses numbers without losing precision, so that distinct numbers never compare equal. */

/** The number of significant decimal digits that a double always preserves. */
const MAX_DIGITS = 15

/**
 * Parses a number, or returns null if the text is not one. A number that a double cannot represent is
 * returned as a string: integers without leading zeros or a plus sign, and other numbers unchanged.
 */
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
