/** Tests what is derived from the table of Redis commands, and that the types and the manual agree with it. */
import { describe, expect, test } from 'vitest'
import { isRedisRead, REDIS_COMMANDS } from '../../../../src/core/app/redis/commandTraits.ts'
import { describeCommand } from '../../../../src/core/app/replay/describeCall.ts'
import { readText } from '../../../house/source.ts'

const TYPES = 'src/library/app/clientTypes.ts'
const MANUAL = 'cli/manual/reference/simulated-servers.md'

function listNames(file: string, section: RegExp, name: RegExp): string[] {
  const [text] = section.exec(readText(file))!
  return Array.from(text.matchAll(name), ([found]) => found.toUpperCase())
}

/** A client begins and ends a transaction through `multi()`, and its `call` isn't a command. */
const typed = listNames(TYPES, /^type RedisReplies.*?\n\n/ms, /(?<=')[a-z_]+(?=')/g)
  .filter((name) => name !== 'CALL')
  .concat('MULTI', 'EXEC', 'DISCARD')
const documented = listNames(MANUAL, /^## Redis\n\n.*?\n\n/ms, /(?<=`)[A-Z_]+(?=`)/g)

describe.each([
  [`RedisReplies in ${TYPES}, in lower case`, typed],
  [`the table below "## Redis" in ${MANUAL}`, documented],
])('%s', (place, listed) => {
  const simulated = Object.keys(REDIS_COMMANDS)

  test('has every simulated command', () => {
    const missing = simulated.filter((name) => !listed.includes(name))
    expect(missing, `add ${missing.join(', ')} to ${place}`).toEqual([])
  })

  test('has no other command', () => {
    const extra = listed.filter((name) => !simulated.includes(name))
    const remedy = `add ${extra.join(', ')} to a table in src/core/app/redis, or remove it from ${place}`
    expect(extra, remedy).toEqual([])
  })
})

const listTargets = (command) => describeCommand({ kind: 'redis', name: 'redis' }, command).targets

test.each([
  ['LMOVE a b LEFT RIGHT', 'ab'],
  ['RPOPLPUSH a b', 'ab'],
  ['SET a 1 PX 5', 'a'],
  ['MSET a 1 b 2', 'ab'],
  ['WATCH a b c', 'abc'],
  ['UNWATCH', ''],
  ['EVAL script 2 a b 1', 'ab'],
  ['EVALSHA hash 1 a 1', 'a'],
  ['MSETNX a 1 b 2', 'ab'],
  ['ZADD a 1 x', 'a'],
])('%s reports its keys', (command, keys) => {
  expect(listTargets(command.split(' '))).toEqual([...keys])
})

test('a transaction reports the keys of its commands', () => {
  expect(listTargets(['multi', ['GET', 'a'], ['RPOPLPUSH', 'b', 'c']])).toEqual(['a', 'b', 'c'])
})

test("a command is a write if it may change a key or a connection, or if it isn't simulated", () => {
  expect(['GET', 'GETDEL', 'EVAL', 'WATCH', 'ZSCORE', 'constructor'].filter(isRedisRead)).toEqual(['GET'])
})
