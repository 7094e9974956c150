// isolated: the sandbox locks down the process
// @module-tag full
/** Tests that the search finds the same outcomes when it omits handshakes and joint replies as when it tries them all. */
import { expect, test } from 'vitest'
import { AppModel, retryAfterRefinement } from '../../../src/core/app/model/appModel.ts'
import { AppSearch } from '../../../src/core/app/search/searchApp.ts'
import { checkText, openText, summarize } from './checkText.ts'

const PRELUDE = `
import { Client, Pool } from 'pg'
const db = createPostgres('CREATE TABLE t (n int); INSERT INTO t VALUES (0)')
const store = createRedis({ n: 0 })
const add = async (client) => (await client.query('UPDATE t SET n = n + 1 RETURNING n')).rows[0].n`

/** Each is a place where requests can leave something for each other: its declaration, a write of `id`, and a read. */
const CHANNELS = {
  'a variable': ['let x = 0', 'x = id', 'x'],
  'a variable that is reset': ['let x = 0', 'x = id; await null; seen.push(x); x = 0', 'x'],
  'a generator': [
    'const ids = (function* () { for (let i = 0; ; ) yield i++ })()',
    'ids.next()',
    'ids.next().value',
  ],
  'an object on a client': ['db.notes = {}', 'db.notes.x = id', 'db.notes.x'],
  'a listener': ['', "db.on('note', () => {})", "db.listenerCount('note')"],
  "a pool's counter": ['', "await db.query('SELECT 1')", 'db.idleCount'],
  'a shared connection': ['const one = new Client(); one.connect()', 'await add(one)', 'await add(one)'],
  'a small pool': ['const small = new Pool({ max: 1 })', 'await add(small)', 'await add(small)'],
  'a Redis connection': ['', "await store.incr('n')", "await store.incr('n')"],
}

const WAITS = [
  'await null',
  "await store.get('n')",
  'await new Client().connect()',
  'await new Client().end()',
  'await (await db.connect()).release()',
]

async function compareSearches(declaration: string, bodies: readonly string[][]) {
  const requests = bodies.map(
    (body, i) => `r${i}: async () => { const id = ${i + 1}, seen = []; ${body.join('; ')}; return seen }`,
  )
  const text = `${PRELUDE}\n${declaration}
    checkApp('test', { processes: 'one', requests: { ${requests.join(',\n')} }, atEnd: { Any: () => true } })`
  const { app } = await openText(text)
  const [reduced, full] = [[], ['memory']].map((observables) => {
    const model = new AppModel(app, app.checks[0], observables)
    return retryAfterRefinement(() => {
      const search = new AppSearch(model, {})
      const finding = search.run()
      expect(finding.problem?.message ?? finding.kind, text).toBe('held')
      const outcomes = [...search.evidence.finalFacts].map((facts) =>
        model.requests.map((request) => facts.getResult(request)).join(),
      )
      return { outcomes: new Set(outcomes), states: search.states }
    })
  })
  expect(reduced.outcomes, text).toEqual(full.outcomes)
  return { outcomes: full.outcomes.size, isReduced: reduced.states < full.states }
}

test('a race is found although only a local variable shows it', async () => {
  const [result] = await checkText(`${PRELUDE}
    let current = 0
    async function run(id) {
      await store.get('n')
      current = id
      await null
      const mine = current
      current = 0
      await store.get('n')
      return mine === id
    }
    checkApp('test', {
      processes: 'one',
      requests: { ann: () => run(1), bob: () => run(2) },
      atEnd: { Own: ({ ann, bob }) => ann && bob },
    })`)
  expect(summarize(result)).toBe('Own')
})

test.each(Object.entries(CHANNELS))('requests race through %s', async (_, [declaration, write, read]) => {
  for (const wait of WAITS) {
    const body = ["await store.get('n')", write, wait, `seen.push(${read})`]
    await compareSearches(declaration, [body, [...body, "await store.get('n')"]])
    await compareSearches(declaration, [body.slice(1), body.slice(1)])
  }
})

test('random programs have the same outcomes', async () => {
  let state = Number(process.env.FIRST_SEED ?? 1)
  const pick = (options) => {
    state = (state * 48_271) % (2 ** 31 - 1)
    return options[state % options.length]
  }
  const results = []
  for (let i = 0; i < Number(process.env.SEEDS ?? 60); i++) {
    const [declaration, write, read] = pick(Object.values(CHANNELS))
    const makeBody = () =>
      Array.from({ length: pick([2, 3, 4]) }, () =>
        pick([write, `seen.push(${read})`, pick(WAITS), pick(WAITS)]),
      )
    results.push(await compareSearches(declaration, [makeBody(), makeBody()]))
  }
  expect(results.filter(({ outcomes, isReduced }) => outcomes > 1 && isReduced)).not.toEqual([])
})
