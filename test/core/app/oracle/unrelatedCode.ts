/**
 * Generates a bug that needs one order of timers and replies, and adds code that has nothing to do with it. That code gives
 * the model a clock, which must not turn the violation into a pass.
 */
import { randomStream } from '../../../../src/core/base/random.ts'
import { checkText, summarize } from '../checkText.ts'
import { searchOutcomes } from './compareOutcomes.ts'

const UNRELATED = [
  "await redis.set('seen', 1, 'EX', 86_400)",
  "await redis.set('seen', 1, 'PX', 150)",
  "await redis.set('seen', 1, 'PX', 700, 'NX')",
  "await redis.set('seen', Date.now())",
  "await db.query('INSERT INTO log (at) VALUES (now())')",
]
const PLAIN = "await redis.set('seen', 1)"

/** Returns the programs that pass although they shouldn't. */
export async function findHiddenViolations(seed: number): Promise<string[]> {
  const random = randomStream(seed, 'unrelated')
  const writeSteps = (name: string, count: number): string =>
    Array.from({ length: count }, () => {
      const call = random.chance(0.4) ? "await redis.get('a'); " : ''
      return `${call}await sleep(${random.choose([100, 200, 300, 700])}); order += '${name}'`
    }).join('; ')
  const isInterval = random.chance(0.3)
  const tick = isInterval
    ? "if (order.split('t').length < 3) order += 't'; else clearInterval(timer)"
    : "order += 't'"
  const body = `const timer = ${isInterval ? 'setInterval' : 'setTimeout'}(() => { ${tick} }, ${random.choose([500, 1000, 5000])})
    FIRST
    await Promise.all([(async () => { ${writeSteps('a', random.integer(1, 3))} })(), (async () => { ${writeSteps('b', random.integer(0, 2))} })()])
    clearTimeout(timer)`
  const write = (first: string, judge: string, expect: string): string => `const redis = createRedis()
    const db = createPostgres('CREATE TABLE log (id serial, at timestamptz)')
    async function ann() { let order = ''; ${body.replace('FIRST', first)}; return order }
    checkApp('order', { requests: { ann }, atEnd: { Good: ({ ann }) => ${judge} }, expect: '${expect}' })`

  const orders = [...(await searchOutcomes(write(PLAIN, '!console.log(ann)', 'Good')))].sort()
  const judge = `ann !== '${random.choose(orders)}'`
  const [plain] = await checkText(write(PLAIN, judge, 'held'))
  if (summarize(plain) !== 'Good') throw new Error(`the seed ${seed} has no bug`)
  const hidden: string[] = []
  for (const line of UNRELATED) {
    const text = write(line, judge, 'held')
    const [result] = await checkText(text)
    if (summarize(result) !== 'Good') hidden.push(text)
  }
  return hidden
}
