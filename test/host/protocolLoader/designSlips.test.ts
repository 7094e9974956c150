// isolated: locks down the process
/** Tests that a verdict on a design names whatever makes the code behave differently than in plain JavaScript. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { runDesign } from './runDesign.ts'

async function listNotes(design) {
  const { warnings = [], verdicts } = await runDesign(design)
  expect(verdicts.map(({ property }) => property)).toEqual(['Fine'])
  return warnings.filter(({ message }) => !message.includes('so they are untested'))
}

const warning = (words: string) => ({ column: 0, message: expect.stringContaining(words) })
const assumption = (words: string) => ({ ...warning(words), isAssumption: true })

describe.each(['explore Fine', 'fuzz Fine seeds=5 crashes=0'])('%s', (command) => {
  test.each([
    ['"top"', { top: 'let top = 0', holds: '(top = Math.max(top, db.calls)) >= 0' }],
    ['"log"', { top: 'const log = []', handler: 'log.push(1)' }],
    ['"flag"', { top: 'let flag = false', handler: 'flag = !flag' }],
    ['"cache"', { top: 'const cache = Object.freeze({ all: new Map() })', handler: 'cache.all.set(1, 2)' }],
    ['"n"', { top: 'const next = ((n) => () => n++)(0)', handler: 'next()' }],
    [
      '"#n"',
      { top: 'class Ids { #n = 0; next() { this.#n++ } }\nconst ids = new Ids()', handler: 'ids.next()' },
    ],
    ['"Ids"', { top: 'class Ids { static n = 0 }', handler: 'Ids.n++' }],
    ['"seen"', { inRoles: 'const seen = new Set()', handler: 'seen.add(1)' }],
    ['own.md:2', { top: 'const limits = { a: 1,\na: 2 }', handler: 'state.result = limits.a' }],
    ['db.on.go', { handler: 'state.result = [...state.bids][0]' }],
    ['db.on.go', { handler: 'state.result = [...state.bids][1]' }],
    ['db.on.go', { handler: 'state.result = JSON.stringify(state.votes)' }],
    ['db.on.go', { handler: 'state.result = Object.keys(body)[0]' }],
    [
      'db.on.go',
      {
        start: "ctx.disk.write('k', { b: 1, a: 1 })",
        handler: "state.result = Object.keys(ctx.disk.read('k'))",
      },
    ],
    ['Fine depends', { holds: "Object.keys(db.votes)[0] === 'a'" }],
    ['state.result', { handler: 'state.result = Array(2).fill([])' }],
    ['state.result', { top: 'const OPEN = Object.freeze({})', handler: 'state.result = OPEN' }],
    ['state.result', { top: 'const USER = { roles: [] }', handler: 'state.result = { ...USER }' }],
    ['undefined', { handler: "state.result = { limit: undefined, has: 'limit' in {} }" }],
    [
      '"turns"',
      { top: 'const turns = (function* () { for (let n = 0; ; n++) yield n })()', handler: 'turns.next()' },
    ],
    ['"sizes"', { top: 'const sizes = [1, 2].values()', handler: 'sizes.next()' }],
    [
      'state.result',
      {
        handler:
          "state.result = [{ id: 1 }]; ctx.arm('tick', 10, { of: state.result[0] }); ctx.disarm('tick', { of: { id: 1 } })",
      },
    ],
    // Only the order 2, 1, 3 has this result.
    ['db.on.go', { handler: "state.result = [...state.bids].join() === '2,1,3'" }],
    ['Fine depends', { holds: "[...db.bids].join() !== '1,3,2'" }],
    [
      'db.on.go',
      {
        start: "ctx.disk.write('k', { c: 1, b: 1, a: 1 })",
        handler: "state.result = Object.keys(ctx.disk.read('k'))[0] === 'c'",
      },
    ],
    [
      'db.on.go',
      {
        handler:
          'if (state.calls === 1) state.result = new Set([3, 2, 1]); else if (state.calls === 2) state.result = [...state.bids].join() === [...state.result].join()',
      },
    ],
    ['plain data', { handler: 'state.result = Object.freeze({ v: 1 })' }],
    ['plain data', { handler: "state.result = /(?<b>b)/.exec('ab')" }],
    ['plain data', { handler: 'state.result = Object.create(null)' }],
    ['plain data', { handler: "state.result = Object.defineProperty({}, 'v', { value: 1 })" }],
    ['plain data', { handler: 'state.result = Math.round(-0.2)' }],
    ['"bind(...)"', { top: "const next = Array.prototype.shift.bind(['1A'])", handler: 'next()' }],
    ['"paid"', { top: 'const paid = new WeakSet()', handler: 'paid.add(state.votes)' }],
  ])('names %s in %j', async (named, design) => {
    expect(await listNotes({ ...design, command })).toEqual([warning(named)])
  })

  test.each([
    {
      top: 'const table = new Map()\nfor (const n of [1, 2]) table.set(n, n)',
      handler: 'state.result = table.get(1)',
    },
    { top: 'const pair = { get a() { return 1 }, set a(_) {} }', handler: 'state.result = pair.a' },
    { handler: 'let sum = 0; state.bids.forEach((bid) => { sum += bid }); state.result = sum' },
    { top: 'function* count() { yield 1 }', handler: 'state.result = [...count()]' },
    { top: 'const LIMITS = Object.freeze({ n: 1 })', handler: 'state.result = body' },
    { top: 'const larger = Math.max.bind(null, 0)', handler: 'state.result = larger(1)' },
    { handler: 'state.result = [...state.bids].sort()' },
    { handler: 'state.result ??= [[], [], {}, {}, { a: 1 }, { a: 1 }]' },
    { handler: 'state.result = ctx.pick([...state.bids])' },
    { handler: "for (const bid of state.bids) ctx.send('db', { type: 'ignore', bid })" },
  ])('accepts %j', async (design) => {
    expect(await listNotes({ ...design, command })).toEqual([])
  })
})

test('a search warns of a pick in start only if earlier steps have fixed it', async () => {
  const start = 'ctx.pick([1, 2])'
  expect(await listNotes({ start })).toEqual([])
  expect(await listNotes({ start, before: ['run 5ms', 'request ann db go'] })).toEqual([warning('ctx.pick')])
})

describe('without timeouts=, a search goes on while that budget cuts a run short', () => {
  const start = "ctx.arm('tick', 10)"
  const retry = (times) => ({ start, tick: `if (++state.calls < ${times}) ctx.arm('tick', 10)` })
  const judge = async (design) => (await runDesign(design)).found[0]

  test.each([4, 7, 40])('it finds a bug after %i timeouts', async (times) => {
    expect((await judge({ ...retry(times), holds: `db.calls < ${times + 2}` })).kind).toBe('broken')
  })

  test('its verdict states the budget that it has completed', async () => {
    expect((await judge(retry(5))).bound.budgets).toEqual(['6 timeouts'])
    expect(await listNotes({ start })).toEqual([])
    const endless = { ...retry(1e9), command: 'explore Fine states=5000' }
    expect(await judge(endless)).toMatchObject({ kind: 'held', bound: { budgets: ['9 timeouts'] } })
    expect(await listNotes(endless)).toEqual([assumption('timeouts=9')])
  })

  test('a budget that the command sets stays', async () => {
    const design = { ...retry(4), holds: 'db.calls < 6', command: 'explore Fine timeouts=3' }
    expect(await listNotes(design)).toEqual([assumption('timeouts=3')])
    expect(await listNotes({ command: 'explore Fine timeouts=0' })).toEqual([])
  })
})

test.each([
  ["{ faults: ['loss'] }, { faults: ['duplicate'] }", ['held', 'broken']],
  ["{ faults: ['duplicate'] }, { faults: ['loss'] }", ['broken']],
  ["{ faults: ['loss'] }, { faults: ['delay'] }", ['held', 'held']],
])('fuzz tests each declaration of %s', async (declarations, kinds) => {
  const { verdicts } = await runDesign({
    fields: `tolerates: [${declarations}],`,
    holds: 'db.calls <= 2',
    command: 'fuzz Fine seeds=30 tolerated=yes',
  })
  expect(verdicts.map(({ kind }) => kind)).toEqual(kinds)
})

test('a pass under crashes says that requests are not retried', async () => {
  expect(await listNotes({ command: 'explore Fine crashes=1' })).toContainEqual(
    assumption('never sent again'),
  )
})
