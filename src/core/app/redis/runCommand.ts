/** Dispatches the commands that read or write data. */

import { ownValue } from '../../base/ownValue.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { refuse } from '../refusal.ts'
import { failArity, failCommand, parseInteger, parseWords } from './arguments.ts'
import type { CommandTable, Definition, RawReply } from './commandTable.ts'
import { HASH_COMMANDS } from './hashCommands.ts'
import { KEY_COMMANDS } from './keyCommands.ts'
import type { Keyspace } from './keyspace.ts'
import { LIST_COMMANDS } from './listCommands.ts'
import { runScript } from './lua/runScript.ts'
import { SET_COMMANDS } from './setCommands.ts'
import type { Words } from './state.ts'
import { STRING_COMMANDS } from './stringCommands.ts'

export const DATA_COMMANDS: CommandTable = {
  ...KEY_COMMANDS,
  ...STRING_COMMANDS,
  ...HASH_COMMANDS,
  ...LIST_COMMANDS,
  ...SET_COMMANDS,
  EVAL: ['write', 'counted', 2, Infinity, evaluate],
}

export function runCommand(db: Keyspace, [name, ...args]: Words): RawReply {
  const definition = ownValue(DATA_COMMANDS, name) ?? refuse(sentence`the Redis command ${data(name)}`)
  if (!acceptsArguments(definition, args)) failArity(name)
  const [_access, _keys, _min, _max, run] = definition
  return run(db, ...args)
}

/** Refuses a command that can't run in a transaction or a script, where the real errors vary by version. */
export function requireNestable(words: Words, outer: 'MULTI' | 'EVAL'): void {
  const [name, ...args] = words
  const definition = ownValue(DATA_COMMANDS, name)
  const isKnown = definition !== undefined && name !== outer
  if (isKnown && acceptsArguments(definition, args)) return
  refuse(sentence`the Redis command "${data(isKnown ? words.join(' ') : name)}" inside ${data(outer)}`)
}

function acceptsArguments([_access, _keys, min, max]: Definition, args: readonly string[]): boolean {
  return args.length >= min && args.length <= max
}

function evaluate(db: Keyspace, source: string, keyCount: string, ...args: string[]): RawReply {
  const count = parseInteger(keyCount)
  if (count > args.length) failCommand("Number of keys can't be greater than number of args")
  if (count < 0) failCommand("Number of keys can't be negative")
  return runScript(source, args.slice(0, count), args.slice(count), {
    chooseByVersion: (current, old) => db.chooseByVersion(current, old),
    // If an operand comes from a TTL, the comparison may flip once that has dropped by the difference.
    noteComparison(left, right) {
      for (const unitMs of db.ttlUnitsMs)
        for (const more of [0, 1])
          db.deadlines.add(db.now + Math.ceil(Math.abs(left - right) + more) * unitMs)
    },
    call(command) {
      const words = parseWords(command)
      requireNestable(words, 'EVAL')
      return runCommand(db, words)
    },
  })
}
