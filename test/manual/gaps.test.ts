// isolated: the sandbox locks down the process
// @module-tag full
/** Holds the tables of `reference/gaps.md` to the code: each row has a program that gets what its class promises. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { APP_GAPS, APP_WARNINGS, DESIGN_GAPS, DESIGN_WARNINGS } from '../../src/core/base/doubts.ts'
import { checkText } from '../core/app/checkText.ts'
import { runDesign } from '../host/protocolLoader/runDesign.ts'

const [, APP_TABLE, DESIGN_TABLE] = readFileSync('cli/manual/reference/gaps.md', 'utf8').split(/^## In /m)

const readRows = (section) => Array.from(section.matchAll(/^\| `(.+?)` \| (\w+) \|/gm), ([, ...row]) => row)
const classify = (gaps, warnings) => [
  ...gaps.map((name) => [name, 'gap']),
  ...warnings.map((name) => [name, 'warning']),
]

test('the tables have every kind of doubt, with its class', () => {
  expect(readRows(APP_TABLE)).toEqual(classify(APP_GAPS, APP_WARNINGS))
  expect(readRows(DESIGN_TABLE)).toEqual(classify(DESIGN_GAPS, DESIGN_WARNINGS))
})

/** For each name: the top level, the rest of a request, a part of the message, and more options. */
const APPS = {
  unsimulated: ['', "await db.query({ text: 'SELECT 1', types: {} })", "types isn't simulated"],
  addresses: ["const other = new Redis('redis://cache/1')", "await other.get('a')", 'differ in their "db"'],
  sharing: [
    '',
    "await redis.watch('n'); const n = Number(await redis.get('n')); if (await redis.multi().set('n', n + 1).exec()) return n + 10",
    'shares the client',
  ],
  random: ['const isCanary = Math.random() < 0.1', '', 'only one value at the top level'],
  'early-call': ["redis.on('ready', () => redis.get('a'))", '', 'before the first request'],
  exit: [
    '',
    "const client = await db.connect(); client.on('error', () => process.exit(1)); await client.query('SELECT 1').catch(() => {}); client.release()",
    'Node exits',
    "faults: { timeouts: 1, mayTimeOut: ['db'] }",
  ],
  'query-values': [
    '',
    "const values = [1]; const done = db.query('SELECT $1::int', values); await redis.get('a'); values[0] = 2; await done",
    'values of this query',
  ],
  deadlines: [
    '',
    'const hours = (Date.now() - Date.UTC(2030, 0)) / 3_600_000; for (let i = 1; i < 11; i++) if (hours > i) break; for (let i = 1; i < 11; i++) console.log(hours > i)',
    'so many moments',
    'startWithinMs: 0',
  ],
  'slow-calls': [
    '',
    "const start = Date.now(); await Promise.race([redis.get('a'), sleep(5000)]); if (Date.now() - start > 1000) await redis.get('b')",
    'no call was slow enough',
    "processes: 'one', startWithinMs: 0",
  ],
  misspelling: ['', "await redis.set('lists:a', 1); await redis.get('list:a')", 'never exists'],
  comparison: ['', "if ((await redis.get('hits')) === 2) return 0", 'compares a string with a number'],
  'weak-invariant': [
    '',
    '',
    'reads nothing that ever changes',
    "always: { Same: async () => (await redis.get('n')) === '0' }",
  ],
  'dead-code': ['', "if (hits > 5) await redis.get('a')", 'this await never ran'],
  'idle-actor': ['', '', 'never calls a server', 'workers: { idle() {} }'],
  'idle-option': ['', '', 'has no effect', 'faults: { duplicates: 1 }'],
  uncaught: [
    '',
    '',
    'can throw',
    "workers: { async fail() { await redis.get('hits'); throw new Error('no') } }",
  ],
  unawaited: ['', "redis.set('a', 1)", 'is an await missing'],
  leftover: [
    '',
    "const client = await db.connect(); await client.query('BEGIN'); client.release()",
    'inside a transaction',
    "processes: 'many'",
  ],
  unconsumed: ['const jobs = createQueue()', 'await jobs.publish(1)', 'never consumed'],
  'own-memory': ['const id = crypto.randomUUID()', '', 'differs in each process'],
}

async function checkApp(name, accept = []) {
  const [top, body, , options = ''] = APPS[name] ?? [
    '',
    "await redis.expire('hits', 9e6)",
    '',
    'startWithinMs: 0',
  ]
  const [{ verdict }] = await checkText(`import Redis from 'ioredis'
    const redis = createRedis({ n: 0 }), db = createPostgres('')
    ${top}
    async function run() { const hits = await redis.incr('hits'); ${body}; return hits }
    checkApp('doubt', {
      requests: { ann: run, bob: run },
      atEnd: { Apart: ({ ann, bob }) => ann !== bob },
      accept: ${JSON.stringify(accept)},
      ${options}
    })`)
  return verdict
}

const joinTexts = (texts) => texts.map(({ text }) => text.text ?? text).join('\n')

describe('in an application check', () => {
  test.each(APP_GAPS.filter((name) => name !== 'timing'))(
    '%s withholds a pass until it is accepted',
    async (name) => {
      const [open, accepted] = [await checkApp(name), await checkApp(name, [name])]
      expect(open.kind).toBe('gaveUp')
      expect(joinTexts(open.gaps)).toContain(APPS[name][2])
      expect(joinTexts(open.advice)).toContain(`accept: ['${name}']`)
      expect(joinTexts(accepted.assumptions)).toContain(APPS[name][2])
    },
  )

  test('timing is a gap only if it is accepted', async () => {
    expect(joinTexts((await checkApp('timing')).assumptions)).not.toContain('accepted')
    expect(joinTexts((await checkApp('timing', ['timing'])).assumptions)).toMatch(
      /accepted.*only a few delays/,
    )
  })

  test.each(APP_WARNINGS)('%s leaves a pass, with a warning', async (name) => {
    expect(joinTexts((await checkApp(name)).warnings)).toContain(APPS[name][2])
  })

  test("a warning can't be accepted", async () => {
    expect(await checkApp('unawaited', ['unawaited'])).toMatchObject({ kind: 'error' })
  })
})

/** For each name: a part of the message, and the design. */
const DESIGNS = {
  variable: ['changed outside', { top: 'let calls = 0', handler: 'calls++' }],
  'key-order': ['depends on the order', { handler: 'state.result = [...state.bids][0]' }],
  'shared-object': ['referenced elsewhere', { top: 'const NONE = {}', handler: 'state.result = NONE' }],
  'plain-data': ['more than plain data', { handler: 'state.result = -0' }],
  'start-picks': ['fixed the options', { start: 'ctx.pick([0, 1])', before: ['deliver 1'] }],
  'unused-word': ['conflict', { command: 'explore Fine dups=1 dups=0' }],
  'repeated-key': ['is repeated', { handler: 'state.result = { a: 1, a: 2 }' }],
  'dead-code': ['never ran', {}],
  'weak-invariant': ['ever changed', { handler: 'state.calls--' }],
  'idle-option': ['may-crash= only limits', { command: 'explore Fine may-crash=db' }],
  thrown: [
    'had no effect',
    { handler: "throw new Error('no')", before: ['deliver 1'], command: 'check Fine' },
  ],
  'no-recovery': [
    'restarted with empty memory',
    {
      holds: "db.result !== 'lost'",
      handler: "if (state.calls === 1 && body.n === 2) state.result = 'lost'",
      before: ['deliver 1', 'deliver 1', 'request eve db go n=2'],
      command: 'explore Fine crashes=1',
    },
  ],
}

describe('in a design', () => {
  const judge = async (name, more = {}) => {
    const [words, design] = DESIGNS[name]
    const { verdicts, warnings } = await runDesign({ ...design, ...more })
    const note = warnings.find(({ message }) => message.includes(words))
    return [verdicts[0].kind, note.isAssumption ? 'assumed' : 'shown']
  }

  test.each(DESIGN_GAPS)('%s withholds a pass until it is accepted', async (name) => {
    expect(await judge(name)).toEqual(['gaveUp', 'shown'])
    expect(await judge(name, { fields: `accept: ['${name}'],` })).toEqual(['held', 'assumed'])
  })

  test.each(['fuzz Fine seeds=3 crashes=0', 'simulate', 'check Fine', 'expect Fine'])(
    'a gap withholds the pass of %s too',
    async (command) => {
      expect(await judge('variable', { before: ['deliver 1'], command })).toEqual(['gaveUp', 'shown'])
    },
  )

  test('a violation that may be due to sorted keys is withheld', async () => {
    const holds = 'db.result === null'
    expect(await judge('key-order', { holds })).toEqual(['gaveUp', 'shown'])
    expect(await judge('key-order', { holds, fields: "accept: ['key-order']," })).toEqual([
      'broken',
      'assumed',
    ])
  })

  test('a violation is reported despite a gap', async () => {
    expect(await judge('variable', { holds: 'db.calls < 2' })).toEqual(['broken', 'shown'])
  })

  test.each(DESIGN_WARNINGS)('%s leaves the verdict, with a warning', async (name) => {
    expect(await judge(name)).toEqual([name === 'no-recovery' ? 'broken' : 'held', 'shown'])
  })
})
