/** Formats numbers as the C code of Lua and Redis does. */
import { refuseValue } from '../arguments.ts'

/** Implements `%.14g`, which Lua uses, or the same with another precision. */
export function formatNumber(number: number, precision = 14): string {
  // Whether a zero keeps its sign depends on how Lua pooled the script's constants.
  if (Object.is(number, -0)) refuseValue('-0')
  if (number < 0) return `-${formatNumber(-number, precision)}`
  // C rounds a tie to the even digit, whereas JavaScript rounds it up.
  const tie = new RegExp(`^(.{${precision}}[02468])50*(e.*)`).exec(number.toExponential(100))
  const rounded = tie === null ? number.toExponential(precision - 1) : `${tie[1]}${tie[2]}`
  const [mantissa = '', power = ''] = rounded.split('e')
  const exponent = Number(power)
  if (exponent < -4 || exponent >= precision)
    return `${trimZeros(mantissa)}e${power[0]}${power.slice(1).padStart(2, '0')}`
  const digits = mantissa.replace('.', '')
  if (exponent < 0) return trimZeros(`0.${'0'.repeat(-exponent - 1)}${digits}`)
  return trimZeros(`${digits.slice(0, exponent + 1)}.${digits.slice(exponent + 1)}`)
}

/** Follows `fpconv_dtoa`, which formats a fraction in `redis.call` since Redis 7.2. */
export function formatShortest(fraction: number): string {
  const [mantissa = '', power = ''] = fraction.toExponential().split('e')
  const decimals = mantissa.replace(/\D/g, '').length - 1 - Number(power)
  return decimals < 7 || Math.abs(Number(power)) < 4 ? String(fraction) : fraction.toExponential()
}

function trimZeros(decimal: string): string {
  return decimal.replace(/\.?0*$/, '')
}
