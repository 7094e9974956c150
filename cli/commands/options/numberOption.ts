/** Parses integer options. */
import { UsageProblem } from '../../errors.ts'
import type { Options } from '../command.ts'

/**
 * Returns the value of the option with the camel-case key `name`, such as `secretSeed`. Throws `UsageProblem`
 * unless it is an integer in range.
 */
export function numberOf(options: Options, name: string, fallback: number, min: number, max: number): number {
  const word = options[name]
  if (word === undefined) return fallback
  const value = /^\d+$/.test(String(word)) ? Number(word) : Number.NaN
  if (value >= min && value <= max) return value
  const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
  throw new UsageProblem(`${flag} needs a whole number, not "${word}"`, `from ${min} to ${max}`)
}
