// isolated: locks down the process
/** Tests that a verdict on a design warns of whatever makes the code behave differently than in plain JavaScript. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { loadInSandbox } from '../../../src/host/protocolLoader/addCourseProtocols.ts'
import { compileOwnFile } from '../../../src/host/protocolLoader/compileOwnFile.ts'

/** Returns the notes on a design whose node handles two requests. */
async function listNotes({
  top = '',
  inRoles = '',
  start = '',
  handler = '',
  holds = 'true',
  before = [],
  command = 'explore Fine',
}) {
  const text = `${top}
    export default defineProtocol({
      name: 'own',
      roles: () => {
        ${inRoles}
        const db = defineNode({
          start(ctx) { ${start}; return { calls: 0, result: null, bids: new Set([1, 2, 3]), votes: { b: 1, a: 1 } } },
          on: { go(state, { body }, ctx) { state.calls++; ${handler} }, ignore() {} },
          timers: { tick: (_, ctx) => ctx.arm('tick', 10) },
        })
        return { db, idle: defineNode({ timers: {} }) }
      },
      requests: { go: { to: 'db', fields: { n: 1 } } },
      invariants: { Fine: ({ db }) => db.calls >= 0 && (${holds}) },
    })`
  const { protocols } = loadInSandbox(await compileOwnFile({ path: 'own.md', text }))
  const session = new Session({ ...SESSION_INPUT, protocols: [protocols[0].protocol] })
  for (const line of ['cluster own', 'request ann db go', 'request bob db go', ...before])
    session.execute(line)
  const { warnings = [], verdicts } = session.execute(command)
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
    ['undefined', { handler: 'state.result = { limit: undefined }' }],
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

test('a search that runs out of timeouts warns, unless its command sets that budget', async () => {
  const start = "ctx.arm('tick', 10)"
  expect(await listNotes({ start })).toEqual([warning('timeouts=3')])
  expect(await listNotes({ start, command: 'explore Fine timeouts=3' })).toEqual([assumption('timeouts=3')])
  expect(await listNotes({ start, command: 'explore Fine timeouts=any' })).toEqual([])
  expect(await listNotes({ command: 'explore Fine timeouts=0' })).toEqual([])
})

test('a pass under crashes says that requests are not retried', async () => {
  expect(await listNotes({ command: 'explore Fine crashes=1' })).toContainEqual(
    assumption('never sent again'),
  )
})
