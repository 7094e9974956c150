/** Tests the simulated Redis against recorded runs, and specifies what those can't show. */
import { describe, expect, test } from 'vitest'
import { chooseOrdinary, listOutcomes } from '../../../../src/core/app/choices.ts'
import { REDIS_COMMANDS } from '../../../../src/core/app/redis/commandTraits.ts'
import { createRedisServer, type RedisCommand } from '../../../../src/core/app/redis/createRedisServer.ts'
import type { RedisState } from '../../../../src/core/app/redis/state.ts'
import { readRuns } from '../recordedRuns.ts'
import { judgeRedis, RECORDING, type RedisCall } from './judgeRedis.ts'
import { RELEASE_LOCK, SCRIPTS } from './scripts.ts'

const server = createRedisServer()
const EMPTY = server.start(0)

function send(state: RedisState, command: string | RedisCommand, now = 0, choose = chooseOrdinary) {
  return server.step(state, 'ann', typeof command === 'string' ? command.split(' ') : command, {
    now,
    choose,
  })
}

function run(...commands: (string | RedisCommand)[]): RedisState {
  return commands.reduce((state, command) => send(state, command).state, EMPTY)
}

const evaluate = (script: string) => run(['EVAL', script, 0])
const countTo = (length: number) => Array.from({ length }, (_, i) => i)
const matchRefusal = (kind: string, text: string) =>
  expect.objectContaining({ kind, message: expect.stringContaining(text) })

describe('the recorded runs of real Redis', () => {
  const runs = readRuns<RedisCall>(RECORDING)

  test('are all allowed, and few calls have several answers', () => {
    const { mismatches, ambiguous, calls } = judgeRedis(runs)
    expect(mismatches).toEqual([])
    expect(ambiguous / calls).toBeLessThanOrEqual(0.03)
  })

  test('cover every command and script', () => {
    const commands = runs.flatMap(({ calls }) => calls.flatMap((call) => call.commands))
    expect(
      new Set(commands.map(([name]) => name?.toUpperCase())),
      'list each command in generateMoves.ts, and run RECORD=1 npm run test:labs -- redis.labs',
    ).toEqual(new Set(Object.keys(REDIS_COMMANDS)))
    expect(SCRIPTS.filter((script) => !commands.some((words) => words[1] === script))).toEqual([])
  })

  test('are not allowed with a stopped clock', () => {
    const stopped = runs
      .slice(0, 20)
      .map(({ seed, calls }) => ({ seed, calls: calls.map((call) => ({ ...call, from: 0, to: 0 })) }))
    expect(judgeRedis(stopped).mismatches).not.toEqual([])
  })
})

describe('expiry', () => {
  const state = run('SET lock ann PX 100', 'SET cache 1 EX 2')

  test('is an action at the deadline, and has happened after it', () => {
    const action = { kind: 'expire', target: 'lock', isFault: false } as const
    expect([99, 100, 101].map((now) => server.listActions(state, now))).toEqual([[], [action], []])
    expect(server.view(state, 100).ttl).toEqual({ lock: 0, cache: 1900 })
    expect(server.view(state, 101).keys).toEqual({ cache: '1' })
    expect(server.act(state, action, { now: 100, choose: chooseOrdinary }).state).toEqual(
      run('SET cache 1 EX 2'),
    )
  })

  test('has deadlines in ascending order', () => {
    expect([0, 100, 2000].map((now) => server.listDeadlines(state, now))).toEqual([[100, 2000], [2000], []])
  })

  test.each([
    ['GET other', []],
    ['WATCH lock', [100]],
    [['EVAL', RELEASE_LOCK, 1, 'lock', 'ann'], [100]],
    ['TTL cache', [501, 2000]],
    ['PTTL lock', [1, 100]],
  ])('%s reports when it would have gone differently', (command, deadlines) => {
    expect(send(state, command).deadlines).toEqual(deadlines)
  })

  test('aborts a transaction that watches the key', () => {
    const watching = run('SET lock ann PX 100', 'WATCH lock', 'MULTI')
    expect(send(watching, 'EXEC')).toMatchObject({ replies: [{ ok: [] }], deadlines: [100] })
    expect(send(watching, 'EXEC', 101).replies).toEqual([{ to: 'ann', ok: null }])
  })
})

describe('a state', () => {
  test('does not depend on the order of independent commands', () => {
    const commands = ['SET b 1', 'SET a 1', 'SADD s x', 'SADD s y', 'WATCH c', 'WATCH d']
    expect(JSON.stringify(run(...commands))).toBe(JSON.stringify(run(...commands.toReversed())))
  })

  test('has no trace of an idle or closed connection', () => {
    expect(run('WATCH a', 'MULTI', 'EXEC')).toEqual(EMPTY)
    const open = run('WATCH a', 'MULTI', 'SET a 1')
    expect(server.disconnect(open, 'ann', { now: 0, choose: chooseOrdinary }).state).toEqual(EMPTY)
  })

  test('survives JSON, whatever its keys are called', () => {
    const state = JSON.parse(JSON.stringify(run('HSET __proto__ __proto__ 1', 'RPUSH constructor x')))
    expect(JSON.stringify(server.view(state, 0).keys)).toBe(
      '{"__proto__":{"__proto__":"1"},"constructor":["x"]}',
    )
  })

  test('is not changed by ask, which sees only committed data', () => {
    const state = run('SET a 1 PX 5', 'MULTI', 'SET a 7')
    expect([0, 0, 6].map((now) => server.ask(state, ['INCR', 'a'], now))).toEqual([
      { ok: 2 },
      { ok: 2 },
      { ok: 1 },
    ])
  })
})

test('ask lists a set that is too large for a search', () => {
  expect(server.ask(run('SADD s f e d c b a'), ['SMEMBERS', 's'], 0)).toEqual({ ok: [...'abcdef'] })
})

test('the TTLs of the setup count from the start', () => {
  const state = createRedisServer({ setup: [['SET', 'a', 1, 'PX', 5]] }).start(1000)
  expect(server.view(state, 1001)).toEqual({ keys: { a: '1' }, ttl: { a: 4 } })
})

test.each([
  ['SADD s x y', 'SMEMBERS s', ['memberOrder']],
  ['HSET h b 1 a 2', 'HGETALL h', []],
  [`HSET h b 1 a ${'x'.repeat(65)}`, 'HGETALL h', ['memberOrder']],
  ['DEL a', "EVAL redis.call('mset','a',0.1,'b',0.1) 0", ['serverVersion']],
  ['DEL a', "EVAL redis.call('set','a',0.5) 0", []],
])('after %s, %s has the choices %j', (setup, command, labels) => {
  const outcomes = listOutcomes((choose) => send(run(setup), command, 0, choose))
  expect(outcomes.flatMap(({ unusual }) => unusual)).toEqual(labels)
})

test.each([
  ['ſet a 1', 'ſET'],
  ['zadd z 1 a', 'ZADD'],
  ['SET a 1 EXAT 5', 'EXAT'],
  ['EXPIRE a 1 GT', 'GT'],
  ['LPOP l 2', 'LPOP key count'],
  ['INCRBY a 9007199254740993', '9007199254740993'],
  ['MULTI; BLPOP l 0', 'BLPOP'],
  ['MULTI; WATCH a', '"WATCH" inside MULTI'],
  ['MULTI; GET a b', '"GET a b" inside MULTI'],
  ['MULTI; SET a 1 EXAT 5; EXEC', 'EXAT'],
])('%s is refused by name', (commands, name) => {
  expect(() => run(...commands.split('; '))).toThrow(matchRefusal('unsupported', name))
})

test.each([
  ["redis.pcall('time')", 'TIME'],
  ["redis.pcall('set', 'a', 1, 'EXAT', 5)", 'EXAT'],
  ["redis.pcall('eval', 'return 1', 0)", 'EVAL'],
  ["pcall(redis.call, 'time')", 'pcall'],
  ['if false then return cjson.decode(ARGV[1]) end', 'cjson.decode'],
  ['while false do end', 'while'],
  ['local function f() end', 'function'],
  ['for k in pairs(KEYS) do end', 'pairs'],
  ['count = 1', 'count = ...'],
  ['return math.huge', 'math.huge'],
  ['return constructor(1)', 'constructor'],
  ["local redis = {} redis.call('get', 'a')", 'local redis'],
  ["return tonumber('11', 2)", 'tonumber(..., ...)'],
  ["return 'a' < 'B'", '"a" < "B"'],
  ['return #{1, nil, 3}', 'nil'],
  ['return 1 / 0', 'Infinity'],
  ["return '\\255'", '\\255'],
  ['return {double = 1}', 'double'],
  ['#!lua flags=no-writes\nreturn 1', '#!'],
])('the script %j is refused by name', (script, name) => {
  expect(() => evaluate(script)).toThrow(matchRefusal('unsupported', name))
})

test.each([
  ['200 Redis keys', () => run(['MSET', countTo(402)])],
  ['128 elements', () => run(['RPUSH', 'l', countTo(129)])],
  ['500 arguments', () => run(['DEL', countTo(501)])],
  ['100 commands', () => run('MULTI', ...countTo(101).map(() => 'GET a'))],
  ['120 possible orders', () => run('SADD s a b c d e f', 'SMEMBERS s')],
  ['120 possible orders', () => run('SADD s a b c d', 'MULTI', 'SMEMBERS s', 'SMEMBERS s', 'EXEC')],
  ['10000 characters', () => evaluate(' '.repeat(10_001))],
  ['10000 characters', () => evaluate("local s = 'x' for i = 1, 99 do s = s .. s end")],
  ['10000 steps', () => evaluate('for i = 1, 1e15 do end')],
  ['10000 steps', () => evaluate('local t = {} for i = 1, 40 do t = {t, t} end return t')],
  ['128 elements', () => evaluate("for i = 1, 200 do redis.pcall('rpush', 'l', i) end")],
  ['50 variables', () => evaluate('local a '.repeat(51))],
  ['50 levels', () => evaluate(`return ${'('.repeat(51)}1${')'.repeat(51)}`)],
  ['50 levels', () => evaluate('local t = {} t[1] = t return t')],
  ['50 levels', () => evaluate(`return ${'{'.repeat(4900)}${'}'.repeat(4900)}`)],
])('the limit is %s (%#)', (limit, exceed) => {
  expect(exceed).toThrow(matchRefusal('limit', limit))
})

test.each([
  ['{"setpu": []}', 'did you mean "setup"?'],
  ['null', '"options"'],
  ['{"setup": ["SET", "a", 1]}', '"setup"'],
  ['{"setup": [["MULTI"]]}', '"setup"'],
  ['{"setup": [["INCRBY", "a", "x"]]}', 'not an integer'],
  ['{"setup": [["EVAL", "if then", 0]]}', 'Error compiling script'],
])('the options %s are rejected', (json, text) => {
  expect(() => createRedisServer(JSON.parse(json)).start(0)).toThrow(matchRefusal('invalid', text))
})
