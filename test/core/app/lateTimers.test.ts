// isolated: the sandbox locks down the process
// @module-tag full
/** Tests which of two timers may fire first, with and without a clock. */
import { expect, test } from 'vitest'
import { checkText } from './checkText.ts'

const HELPERS = `
  const redis = createRedis()
  const immediate = () => new Promise((resolve) => setImmediate(resolve))
  const immediates = async (count) => { for (let i = 0; i < count; i++) await immediate() }
  const chain = async (...delays) => { for (const ms of delays) await sleep(ms) }
  const ticks = (count, ms) => new Promise((resolve) => { const id = setInterval(() => --count || resolve(clearInterval(id)), ms) })
  const race = (a, b) => Promise.race([a.then(() => 'a'), b.then(() => 'b')])`

test.each([
  ['race(chain(5, 5), sleep(8))', "'a' | 'b'"],
  ['race(chain(5, 5), sleep(12))', "'a' | 'b'"],
  ['race(ticks(3, 10), sleep(35))', "'a' | 'b'"],
  ['race(chain(10, 10), chain(7, 7, 7))', "'a' | 'b'"],
  ['race(sleep(1), immediates(3))', "'a' | 'b'"],
  ['race(sleep(2), immediates(3))', "'a' | 'b'"],
  ["redis.get('n').then(() => race(sleep(1), immediates(2)))", "'a' | 'b'"],
  ['race(sleep(2), sleep(1))', "'a' | 'b'"],
  ['race(chain(5, 5), sleep(1000))', "'a'"],
  ['race(sleep(8), chain(5, 10))', "'a'"],
  ['race(sleep(30), sleep(10))', "'b'"],
  ['sleep(5).then(() => race(sleep(30), sleep(10)))', "'b'"],
  ["redis.get('n').then(() => race(sleep(1), immediate()))", "'b'"],
])('%s gives %s', async (expression, results) => {
  for (const clock of ['', 'Date.now();']) {
    const [{ verdict }] = await checkText(
      `${HELPERS}\ncheckApp('race', { requests: { ann() { ${clock} return ${expression} } }, atEnd: { Any: () => true } })`,
    )
    expect(verdict.results[0].text).toBe(`ann: ${results}`)
  }
})
