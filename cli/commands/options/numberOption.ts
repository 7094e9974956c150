/** Parses integer options. */
import { UsageProblem } from '../../errors.ts'
import type { Options } from '../command.ts'

/**
 * Returns the value of an integer option, or `fallback` if the option was not given. `name` is the option's
 * camel-case key, such as `secretSeed`. Throws `UsageProblem` unless the value is an integer from `min` to
 * `max`.
 */
export function numberOf(options: Options, name: string, fallback: number, min: number, max: number): number {
  const word = options[name]
  if (word === undefined) return fallback
  const value = /^\d+$/.test(String(word)) ? Number(word) : Number.NaN
  if (value >= min && value <= max) return value
  const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
  throw new UsageProblem(`${flag} needs a whole number, not "${word}"`, `from ${min} to ${max}`)
}
