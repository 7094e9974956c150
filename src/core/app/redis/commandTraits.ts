/** Looks up what a command does without running it, for both simulated and real servers. */
import { ownValue } from '../../base/ownValue.ts'
import { TRANSACTION_COMMANDS } from './answerCommand.ts'
import type { Definition, KeyPositions, Traits } from './commandTable.ts'
import { DATA_COMMANDS } from './runCommand.ts'

/** Every simulated command, by its name in upper case. */
export const REDIS_COMMANDS: { readonly [name: string]: Traits | Definition } = {
  ...DATA_COMMANDS,
  ...TRANSACTION_COMMANDS,
}

/** Only a real server runs these. Any other command that we don't simulate is taken to have its key first. */
const UNSIMULATED_KEYS: { readonly [name: string]: KeyPositions } = {
  EVALSHA: 'counted',
  EVAL_RO: 'counted',
  EVALSHA_RO: 'counted',
  MSETNX: 'pairs',
}

/** A command that we don't simulate counts as a write. */
export function isRedisRead(name: string): boolean {
  const [access] = ownValue(REDIS_COMMANDS, name) ?? []
  return access === 'read'
}

/** Returns the positions of the keys among `args`. */
export function listRedisKeyIndexes(name: string, args: readonly string[]): number[] {
  return selectKeys(name, [...args.keys()], Number(args[1]))
}

/** Returns the keys among `args`, which need not be valid for the command. */
export function listRedisKeys(name: string, args: readonly string[]): string[] {
  return selectKeys(name, args, Number(args[1]))
}

/** `count` is the number of keys that the command states, if it is one like `EVAL`. */
function selectKeys<Item>(name: string, args: readonly Item[], count: number): Item[] {
  const [_access, keys] = ownValue(REDIS_COMMANDS, name) ?? []
  switch (keys ?? ownValue(UNSIMULATED_KEYS, name) ?? 'first') {
    case 'none':
      return []
    case 'first':
      return args.slice(0, 1)
    case 'firstTwo':
      return args.slice(0, 2)
    case 'all':
      return [...args]
    case 'pairs':
      return args.filter((_, i) => i % 2 === 0)
    case 'counted':
      return args.slice(2, 2 + count)
  }
}
