/** numberOf: the whole number that an option gives. */
import { UsageProblem } from '../../errors.ts'
import type { Options } from '../command.ts'

/** `name` is the key of the option, as in `secretSeed`. Throws `UsageProblem` if the number is out of range. */
export function numberOf(
  options: Options,
  name: string,
  otherwise: number,
  least: number,
  most: number,
): number {
  const word = options[name]
  if (word === undefined) return otherwise
  const value = /^\d+$/.test(String(word)) ? Number(word) : Number.NaN
  if (value >= least && value <= most) return value
  const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
  throw new UsageProblem(`${flag} needs a whole number, not "${word}"`, `from ${least} to ${most}`)
}
