/** Measures a step of the simulated PostgreSQL beside copying its state, and the memory that its parser takes. */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { listOutcomes } from '../../src/core/app/choices.ts'
import { createPostgresServer } from '../../src/core/app/postgres/createPostgresServer.ts'
import { loadSqlParser } from '../../src/host/sqlParser/loadInNode.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { openSqlPage } from '../web/sqlPage.ts'
import { type Figures, heldBytes, peakBytes, timed } from './measure.ts'

const SCHEMA = 'create table t (id int primary key, n int); insert into t values (0, 5), (1, 5), (2, 5)'
const SALE = ['begin', 'select n from t where id = $1', 'update t set n = n - 1 where id = $1', 'commit']
const ROUNDS = 1500
/** V8 optimizes WebAssembly in the background, so the peak may come well after the last statement. */
const SETTLE_MS = 15_000

export const serverRows = {
  'simulated PostgreSQL: read committed, 3 rows': () => measureSale('read committed'),
  'simulated PostgreSQL: serializable, 3 rows': () => measureSale('serializable'),
  'simulated PostgreSQL: a tab that parses 100 statements': () => measureTab(100),
  'simulated PostgreSQL: a tab that parses 5,000 statements': () => measureTab(5000),
  async 'simulated PostgreSQL: a process that parses 5,000 statements'() {
    const before = heldBytes()
    const parse = await loadSqlParser()
    for (let i = 0; i < 5000; i++) parse(`${SALE[2]} + ${i}`)
    await sleep(SETTLE_MS)
    return { 'before, MB': before / 2 ** 20, 'added at the peak, MB': (peakBytes() - before) / 2 ** 20 }
  },
}

/** Two connections take turns, and each command includes the steps that it sets off. */
async function measureSale(isolation): Promise<Figures> {
  const server = createPostgresServer(await loadSqlParser(), { schema: SCHEMA, isolation })
  const calls = SALE.flatMap((text) =>
    ['a', 'b'].map((name) => [name, { text, values: text.includes('$') ? [1] : [] }]),
  )
  const take = (step) => listOutcomes((choose) => step({ now: 0, choose }))[0].result.state
  const states = [server.start(0)]
  const sell = () => {
    for (const [i, [name, command]] of calls.entries()) {
      let state = take((context) => server.step(states[i], name, command, context))
      while (server.listActions(state, 0).length > 0)
        state = take((context) => server.act(state, server.listActions(state, 0)[0], context))
      states[i + 1] = state
    }
  }
  const measure = (work) => {
    const seconds = Array.from({ length: 4 }, () => timed(() => Array.from({ length: ROUNDS }, work)).seconds)
    return (Math.min(...seconds) * 1e6) / ROUNDS / calls.length
  }
  return {
    'µs a command': measure(sell),
    'µs to copy a state through JSON': measure(() => void JSON.parse(JSON.stringify(states.slice(1)))),
  }
}

/** Needs Linux, which records each process's peak. */
async function measureTab(statements: number): Promise<Figures> {
  const browser = await launchChromium()
  try {
    const run = await openSqlPage(browser)
    const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
    const readPeak = () =>
      Math.max(
        ...processInfo
          .filter(({ type }) => type === 'renderer')
          .map(
            ({ id }) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]) / 1024,
          ),
      )
    const before = readPeak()
    const answer = await run(statements)
    if (answer.ok === undefined) throw new Error(JSON.stringify(answer))
    await sleep(SETTLE_MS)
    return { 'an empty tab, MB': before, 'added at the peak, MB [<= 200]': readPeak() - before }
  } finally {
    await browser.close()
  }
}
