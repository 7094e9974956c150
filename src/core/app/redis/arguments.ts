/** Parses the arguments of commands, with the errors of the real server. */
import type { Json } from '../../base/canonical.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import { refuse } from '../refusal.ts'
import { requireValid } from '../requireOptions.ts'
import { fail } from '../simulatedServer.ts'
import { enforceLimit } from './limits.ts'
import type { Words } from './state.ts'

/** As in ioredis, arrays are flattened by one level, and null is the empty string. */
export function parseWords(command: readonly Json[]): Words {
  requireValid(Array.isArray(command) && typeof command[0] === 'string', 'command', "['SET', 'stock', 1]")
  const words: readonly Json[] = command.flat()
  enforceLimit('arguments', words.length - 1)
  const [name = '', ...args] = words.map((word) => {
    if (typeof word === 'object' && word !== null) refuseValue(JSON.stringify(word))
    const text = String(word ?? '')
    enforceLimit('characters', text.length)
    // UTF-8 can't represent half of a surrogate pair.
    return /\p{Surrogate}/u.test(text) ? refuseValue(JSON.stringify(text)) : text
  })
  return [name.replace(/[a-z]+/g, (ascii) => ascii.toUpperCase()), ...args]
}

export function parseInteger(text: string, problem = 'value is not an integer or out of range'): number {
  if (!/^(?:0|-?[1-9]\d*)$/.test(text)) failCommand(problem)
  return Number.isSafeInteger(Number(text)) ? Number(text) : refuseValue(text)
}

/** Redis counts in 64 bits, but a JavaScript number is exact only up to 53. */
export function requireSafe(integer: number): number {
  return Number.isSafeInteger(integer) ? integer : refuseValue(String(integer))
}

export function parsePairs<Item>(command: string, items: readonly Item[]): [Item, Item][] {
  if (items.length % 2 === 1) failArity(command)
  return Array.from({ length: items.length / 2 }, (_, i) => [items[2 * i]!, items[2 * i + 1]!])
}

export function countBytes(text: string): number {
  return new TextEncoder().encode(text).length
}

export function failCommand(problem: string): never {
  fail('ERR', `ERR ${problem}`)
}

export function failArity(command: string): never {
  failCommand(`wrong number of arguments for '${command.toLowerCase()}' command`)
}

export function refuseValue(text: string): never {
  refuse(sentence`the value ${data(ellipsize(text, 40))} in Redis`)
}
