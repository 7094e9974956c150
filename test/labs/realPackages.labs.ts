/** Tests what ORMs and frameworks do behind the application's back: open connections, set timers and draw random ids. */
import { runInThisContext } from 'node:vm'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { createMysql, createPostgres } from '../../src/real.ts'
import { runReport } from './app/runReport.ts'

vi.setConfig({ testTimeout: 300_000 })

const SCHEMA = 'CREATE TABLE a (n int); CREATE TABLE b (n int); CREATE TABLE c (n int)'
const [db, maria] = await Promise.all([createPostgres(SCHEMA), createMysql(SCHEMA)])

/** Returns the same function, as if a package had defined it. It can't use this file's variables. */
const asPackage = (code, filename = '/node_modules/tool/index.js') =>
  runInThisContext(`(${code})`, { filename })
const later = asPackage((run, ms) => setTimeout(run, ms))

const count = async (table) => (await db.query(`TABLE ${table}`)).rowCount
const check = (run, more = {}) =>
  runReport({ app: () => ({}), requests: { ann: run, bob: run }, atEnd: { Any: () => true }, ...more })

test.each([
  ['pg', () => new pg.Pool({ connectionString: db.url })],
  ['mysql2', () => mysql.createPool(maria.url)],
])("%s: parallel reads are listed in the code's order", async (_, app) => {
  const read = (pool) => Promise.all(['c', 'a', 'b'].map((table) => pool.query(`SELECT n FROM ${table}`)))
  const more = { app, close: (pool) => pool.end(), requests: { ann: read }, maxSchedules: 60 }
  expect(await check(read, more)).toMatch(/^✓/)
  expect(await check(read, { ...more, atEnd: { Never: () => false } })).toMatch(/FROM c.*FROM a.*FROM b/s)
})

test("a schedule that doesn't repeat is reported with what has differed", async () => {
  let runs = 0
  const read = (table) => db.query(`SELECT FROM ${table}`)
  const ann = () => read('c').then(() => read(++runs > 3 ? 'b' : 'a'))
  const report = await check(null, { requests: { ann, bob: () => read('c').then(() => read('c')) } })
  expect(report.replace(/\s+/g, ' ')).toMatch(/^\? test.*ann send SELECT a.* ≠ .*ann send SELECT b/)
})

describe("a package's timer", () => {
  const readTwice = () => count('a').then(() => count('b'))

  test.each([2, 500, 1000])(
    'of %i ms adds no schedule if it does nothing, and the pass says so',
    async (ms) => {
      const tick = () => void later(tick, ms)
      const report = await check(() => readTwice(tick()))
      expect(report.replace(/\s+/g, ' ')).toMatch(/held in all 6 schedules.*a timer of tool/)
    },
  )

  const addOnce = async () => (await count('a')) === 0 && db.query('INSERT INTO a VALUES (1)')
  const AtMostOne = async () => (await count('a')) <= 1

  test.each([
    ['a request waits for it', () => new Promise((resolve) => later(resolve, 500)).then(addOnce)],
    ['it makes a call after its request has returned', () => void later(addOnce, 500)],
    [
      'it acts only once its time has passed',
      () => {
        const due = Date.now() + 900
        const tick = () => (Date.now() >= due ? addOnce() : later(tick, 300))
        tick()
      },
    ],
  ])('is explored if %s', async (_, bob) => {
    const report = await check(null, {
      requests: { ann: addOnce, bob },
      atEnd: { AtMostOne },
      startWithinMs: 0,
    })
    expect(report).toMatch(/AtMostOne is violated/)
  })

  test('is explored if it only sets a flag that the request reads', async () => {
    async function ann() {
      let isLate = false
      later(() => (isLate = true), 500)
      await count('b')
      if (isLate) await db.query('INSERT INTO a VALUES (1), (2)')
    }
    expect(await check(null, { requests: { ann }, atEnd: { AtMostOne } })).toMatch(/AtMostOne is violated/)
  })

  test('includes a long one of generated code, and the pass says so', async () => {
    const wait = asPackage(
      (ms) => new Promise((end) => setTimeout(end, ms)),
      `${process.cwd()}/generated/api.js`,
    )
    expect((await check(() => wait(5000).then(readTwice))).replace(/\s+/g, ' ')).toContain(
      'a timer of api.js',
    )
  })
})

test("a package's random ids never repeat while a copy loads, but all other draws do", async () => {
  const draw = asPackage(() => Math.random())
  const [ids, others] = [[], new Set()]
  const app = () => ({ id: ids.push(draw()), own: Math.random() })
  const ann = ({ own }) => others.add(`${own} ${draw()}`) && count('a')
  await check(null, { app, requests: { ann } })
  expect([ids.length > 2, new Set(ids).size, others.size]).toEqual([true, ids.length, 1])
})

test('a long check prints its progress, and its signal stops it before the next test reads any data', async () => {
  const controller = new AbortController()
  const write = vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    if (/^test: .* \d+ schedules? so far/.test(String(text))) controller.abort()
    return true
  })
  onTestFinished(() => write.mockRestore())
  async function insert() {
    for (let i = 0; i < 30; i++) await db.query('INSERT INTO a VALUES (1)')
  }
  const aborted = new Promise((resolve) => controller.signal.addEventListener('abort', resolve))
  const report = check(insert, { signal: controller.signal })
  await aborted
  expect(await count('a')).toBe(0)
  expect(await report).toMatch(/^\? test.*signal/)
})

test('the progress names the budget that a pass has needed, however far the search has gone since', async () => {
  const controller = new AbortController()
  const write = vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    if (String(text).includes('maxSchedules')) controller.abort()
    return true
  })
  onTestFinished(() => write.mockRestore())
  async function read() {
    for (let i = 0; i < 9; i++) await db.query(`SELECT ${i} FROM a`)
  }
  await check(read, { signal: controller.signal, maxSchedules: 50_000 })
  expect(write).toHaveBeenCalledWith(expect.stringContaining('maxSchedules: 146 '))
})
