/** Runs the programs that pin the simulated clients on plain Node, with the real drivers and without our gates. */
import { setTimeout as sleep } from 'node:timers/promises'
import { compileFunction } from 'node:vm'
import { Redis } from 'ioredis'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { formatValue } from '../../src/core/app/process/formatValue.ts'
import { startPrivateServer } from '../../src/systems/lab/privateServer.ts'
import { CLIENT_CASES, HELPERS, SCHEMA } from '../core/app/clientCases.ts'

const PG = { ...(await startPrivateServer('postgres')).address, user: 'lab', database: 'postgres' }
const REDIS = (await startPrivateServer('redis')).address

test.each(Object.entries(CLIENT_CASES))('%s', async (_, [body, results]) => {
  const [db, redis] = [new pg.Pool(PG), new Redis(REDIS)]
  onTestFinished(async () => {
    redis.disconnect()
    await db.end()
  })
  await db.query(`DROP TABLE IF EXISTS posts, users; ${SCHEMA}`)
  await redis.multi().flushall().set('n', 0).exec()
  const globals = { pg, Redis, PG, REDIS, db, redis, sleep }
  const run = compileFunction(`return (async () => { ${HELPERS}\n${body} })()`, Object.keys(globals))
  expect(results.split(' | ')).toContain(formatValue(await run(...Object.values(globals))))
})
