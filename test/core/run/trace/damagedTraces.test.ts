/** Fuzzes tokens and story files. Any input must be replayed or rejected with an explanation. */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { run } from '../../../../cli/commands/run/run.ts'
import { replay } from '../../../../cli/commands/trace/replay.ts'
import { traceText } from '../../../../cli/course/walk.ts'
import { InvalidFiles, UsageProblem } from '../../../../cli/errors.ts'
import { storyOf, TokenProblem } from '../../../../src/core/run/trace/token.ts'
import { sessionAfter } from '../../../cli/lostCoordinator.ts'
import { DEPOSIT, HALF_MESSAGE, RAFT_LOG } from './releasedTokens.ts'
import { runCommand } from './runCommand.ts'

const RUNS = { seed: Number(process.env['SEED'] ?? 1), numRuns: Number(process.env['SEEDS'] ?? 300) }

const sessions = [
  [`replay ${HALF_MESSAGE}`],
  [`replay ${RAFT_LOG}`],
  [
    'cluster deposit seed=3 delay=1..3 disk=prefix crashes=1',
    'client ann shop pay id=o1',
    'deliver pay',
    'dup add',
    'drop add',
    'pause bank',
    'resume bank',
    'partition shop | bank',
    'heal',
    'crash bank',
    'restart bank',
    'run 150ms',
  ],
  ['cluster oral-messages', 'simulate seed=2 until=20ms traitors=1 lies=0.5 drift=0.1'],
].map(sessionAfter)

const unpack = (token: string): unknown =>
  JSON.parse(inflateRawSync(Buffer.from(token.slice(4), 'base64url')).toString())
const pack = (json: string): string => `sb1.${deflateRawSync(json).toString('base64url')}`

/** Lists the path of every value inside `value`. */
function pathsIn(value: unknown): readonly (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, item]) => [
    [key],
    ...pathsIn(item).map((path) => [key, ...path]),
  ])
}

/** Returns a copy with the value at `path` replaced, or removed if `by` is undefined. */
function replaced(value: unknown, [key, ...rest]: readonly string[], by: unknown): unknown {
  if (key === undefined) return by
  const entries = Object.entries(value as object)
    .map(([name, item]) => [name, name === key ? replaced(item, rest, by) : item] as const)
    .filter(([, item]) => item !== undefined)
  return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries)
}

const valueAt = (value: unknown, path: readonly string[]): unknown =>
  path.reduce((now, key) => Reflect.get(now as object, key), value)

const ODD = [
  undefined,
  null,
  0,
  -1,
  0.5,
  99,
  1e300,
  '',
  'constructor',
  '__proto__',
  'a b',
  [],
  {},
  [null],
  true,
]

/** Generates the JSON of a valid document in which one value is removed, odd, or copied from elsewhere in it. */
function mutationsOf(documents: readonly unknown[]): fc.Arbitrary<string> {
  return fc.oneof(
    ...documents.map((document) => {
      const paths = pathsIn(document)
      const path = fc.oneof(
        fc.constantFrom(...paths),
        fc.constantFrom(...paths.filter(({ length }) => length < 3)),
      )
      const copied = path.map((from) => valueAt(document, from))
      return fc
        .tuple(path, fc.oneof(fc.constantFrom<unknown>(...ODD), copied, fc.jsonValue({ maxDepth: 2 })))
        .map(([at, by]) => JSON.stringify(replaced(document, at, by)))
    }),
  )
}

async function replayOrReject(word: string, files: Record<string, string> = {}): Promise<void> {
  try {
    expect([0, 1]).toContain((await runCommand(replay, word, {}, files)).code)
  } catch (error) {
    if (!(error instanceof UsageProblem || error instanceof InvalidFiles)) throw error
  }
}

test('arbitrary text and truncated tokens are rejected', { tags: 'full' }, () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.base64String().map((data) => `sb1.${data}`),
    fc.json().map(pack),
    fc.nat(DEPOSIT.length - 3).map((length) => DEPOSIT.slice(0, length)),
  )
  fc.assert(
    fc.property(text, (token) => {
      expect(() => storyOf(token)).toThrow(TokenProblem)
    }),
    RUNS,
  )
})

test.each([
  ['rules', '["deposit",null,[],null,null,[]]'],
  ['options', '["deposit",[],[],{},{"wire":"pigeon"},[]]'],
  ['options', '["deposit",[],[],{},{"wires":"set"},[]]'],
  ['trace', '["deposit",[],[],{},{},[["c",null,0]]]'],
  ['met', '["deposit",[],[],{},{},[],0,null]'],
  ['params', `["deposit",[],[],{"a":${'['.repeat(20_000)}${']'.repeat(20_000)}},{},[]]`],
])('a token with invalid %s is rejected by name', (field, json) => {
  expect(() => storyOf(pack(json))).toThrow(`its "${field}" part is invalid`)
})

test.each([
  ['fallback', 'shop', { needed: 5 }],
  ['key-placement', 'map', { split: [0] }],
])('a token for %s with a parameter of the wrong type is rejected', async (program, node, params) => {
  const token = pack(JSON.stringify([program, [], [node, 'other'], params, {}, []]))
  await expect(runCommand(replay, token)).rejects.toThrow(UsageProblem)
})

test('a mutated token is replayed or rejected', { tags: 'full', timeout: 600_000 }, async () => {
  const tokens = mutationsOf(sessions.map((session) => unpack(session.token())))
  await fc.assert(
    fc.asyncProperty(tokens, async (json) => {
      await replayOrReject(pack(json))
      await runCommand(run, 'a', {}, { a: `replay ${pack(json)}\nshow state` })
    }),
    RUNS,
  )
})

test('a mutated story file is replayed or rejected', { tags: 'full', timeout: 600_000 }, async () => {
  const texts = sessions.map(traceText)
  const files = fc.oneof(
    { weight: 9, arbitrary: mutationsOf(texts.map((text) => JSON.parse(text))) },
    {
      weight: 1,
      arbitrary: fc.oneof(
        fc.json(),
        fc.nat(texts[0]!.length).map((length) => texts[0]!.slice(0, length)),
      ),
    },
  )
  await fc.assert(
    fc.asyncProperty(files, (a) => replayOrReject('a', { a })),
    RUNS,
  )
})
