/** A page that runs the simulated PostgreSQL and a Lua script in a locked-down worker, under the policy of a live export. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { oneFilePolicy } from '../../src/teaching/export/contentPolicy.ts'

const WORKER = `
  import { createPostgresServer } from './src/core/app/postgres/createPostgresServer.ts'
  import { createRedisServer } from './src/core/app/redis/createRedisServer.ts'
  import { lockRealm } from './src/host/sandbox/lockRealm.ts'
  import { loadSqlParserFrom } from './src/host/sqlParser/loadInPage.ts'
  addEventListener('securitypolicyviolation', (event) => postMessage(event.violatedDirective))
  addEventListener('unhandledrejection', (event) => postMessage(String(event.reason)))
  lockRealm()
  onmessage = async ({ data: { wasm, count } }) => {
    const schema = 'create table t (id int primary key, v int); insert into t values (1, 0)'
    const server = createPostgresServer(await loadSqlParserFrom(wasm), { schema })
    const state = server.start(0)
    const redis = createRedisServer()
    const last = redis.ask(redis.start(0), ['EVAL', 'return tonumber(ARGV[1])', 0, count], 0).ok
    let answer
    for (let i = 1; i <= last; i++)
      answer = server.ask(state, { text: 'update t set v = v + ' + i + ' where id = 1 and v >= 0 returning v' }, 0)
    postMessage(answer)
  }`

/** Returns a function that loads the parser, runs `count` different statements, and resolves with the last answer. */
export async function openSqlPage(browser) {
  const { outputFiles } = await build({
    stdin: { contents: WORKER, resolveDir: packageRoot() },
    bundle: true,
    banner: { js: "'use strict';" },
    external: ['node:*', 'fs', 'path', 'crypto'],
    write: false,
  })
  const base64 = readFileSync(join(packageRoot(), 'node_modules/libpg-query/wasm/libpg-query.wasm'), 'base64')
  const page = await browser.newPage()
  await page.setContent(oneFilePolicy([]))
  const runInWorker = ([code, base64, count]) =>
    new Promise((resolve) => {
      globalThis.worker = new Worker(URL.createObjectURL(new Blob([code])))
      worker.onmessage = ({ data }) => resolve(data)
      worker.onerror = ({ message }) => resolve(message)
      worker.postMessage({ wasm: Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)), count })
    })
  return (count) => page.evaluate(runInWorker, [outputFiles[0].text, base64, count])
}
