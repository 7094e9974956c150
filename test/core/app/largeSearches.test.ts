// isolated: the sandbox locks down the process
// @module-tag full
/** Tests the order of a large search, and what it says when it gives up. */
import { expect, test } from 'vitest'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import { checkText, openText, summarize } from './checkText.ts'

/** Each request connects, and makes six calls between entering and leaving. */
function writeCheck(count, invariant, options) {
  return `
    const db = createPostgres(), redis = createRedis({ n: 0, inside: 0 })
    async function visit() {
      ;(await db.connect()).release()
      const inside = await redis.incr('inside')
      for (const key of 'abcde') await redis.get(key)
      await redis.set('n', Number(await redis.get('n')) + 1)
      await redis.decr('inside')
      return inside
    }
    const requests = Object.fromEntries(Array.from({ length: ${count} }, (_, i) => ['u' + i, visit]))
    checkApp('visits', { requests, atEnd: { Ok: async (results) => ${invariant} }, ${options} })`
}

const listAdvice = ({ verdict }) => verdict.advice.map(({ text }) => text).join('\n')

test('a bug of two requests is found among four', async () => {
  const [result] = await checkText(writeCheck(4, "(await redis.get('n')) === '4'", 'maxStates: 60_000'))
  expect(summarize(result)).toBe('Ok')
})

test('the bound of a search that gives up is true, and its advice works', async () => {
  const atMost = (bound) => `Object.values(results).every((inside) => inside <= ${bound})`
  const options = 'maxStates: 60_000'
  const [result] = await checkText(writeCheck(4, 'true', options))
  const [, bound] = /at most (\d) requests overlap/.exec(listAdvice(result))
  const [within] = await checkText(writeCheck(4, atMost(bound - 1), options))
  expect(summarize(within)).toBe('Ok')

  const [, states] = /with only u0, u1, the search needs about ([\d,]+) states/.exec(listAdvice(result))
  const [smaller] = await checkText(writeCheck(2, 'true', options))
  expect(smaller).toMatchObject({ verdict: { kind: 'held' }, states: Number(states.replace(',', '')) })
})

test('a full heap ends a search without a verdict', async () => {
  const { app } = await openText(writeCheck(3, 'true', "faults: { crashes: 1, mayCrash: ['u2'] }"))
  const { verdict } = runCheck(app, app.checks[0], { isMemoryFull: () => true })
  expect(verdict).toMatchObject({ kind: 'gaveUp', reason: { text: expect.stringContaining('memory') } })
})

/** Two workers lease the jobs of two requests. `key` is what the mailer deduplicates by. */
function writeJobQueue(key, options) {
  return `
    const db = createPostgres('CREATE TABLE jobs (id serial PRIMARY KEY, done boolean, tries int DEFAULT 0, due_at timestamptz DEFAULT now())')
    const mailer = fakeApi({ keys: [], send(key) { if (!this.keys.includes(key)) this.keys.push(key) } })
    const add = async () => void (await db.query('INSERT INTO jobs (done) VALUES (false)'))
    async function work() {
      const { rows: [job] } = await db.query(\`UPDATE jobs SET tries = tries + 1, due_at = now() + interval '1 minute'
        WHERE id = (SELECT id FROM jobs WHERE NOT done AND due_at <= now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *\`)
      if (!job) return
      await mailer.send(${key})
      await db.query('UPDATE jobs SET done = true WHERE id = $1', [job.id])
    }
    checkApp('jobs', { requests: { ann: add, bob: add }, workers: { w1: work, w2: work },
      always: { Once: () => mailer.keys.length <= 2 }, faults: { crashes: 1, timeouts: 1 }, ${options} })`
}

test('a bug that needs a fault but no race is found before the races are tried', async () => {
  const [result] = await checkText(writeJobQueue('job.id + "-" + job.tries', 'maxStates: 5000'))
  expect(summarize(result)).toBe('Once')
})

test('a search with workers suggests one request before fewer faults, and no limit that is far too low', async () => {
  const text = writeJobQueue('job.id', 'maxStates: 2000').replace(', w2: work', '')
  const [result] = await checkText(text.replace('crashes: 1, timeouts: 1', 'timeouts: 2'))
  expect(listAdvice(result)).toContain('with only ann, w1, the search needs')
  expect(listAdvice(result)).not.toContain('maxStates')
})
