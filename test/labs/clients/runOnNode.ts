/** A child process that runs generated programs on plain Node, with the real `pg` and `ioredis` and nothing of ours. */
import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import ioredis from 'ioredis'
import pg from 'pg'

const { postgres, redis, schema } = JSON.parse(process.argv[2])
const login = { ...postgres, user: 'lab', database: 'postgres', ssl: false }
const admin = { postgres: new pg.Client(login), redis: new ioredis.Redis(redis) }
await admin.postgres.connect()

/** Each request begins in a task of its own, as it would in an HTTP server. A delay of 0 may be in the same turn. */
const startAfter = (ms) => (ms === 0 ? setImmediate() : sleep(ms))
/** Longer than the programs' own timeouts. */
const STALL_MS = 700

async function runOnce(code, delays) {
  await admin.postgres.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${schema}`)
  await admin.redis.flushall()
  const environment = {
    pg,
    Redis: ioredis.Redis,
    sleep,
    PG: login,
    REDIS: redis,
    stallRedis: () => admin.redis.call('CLIENT', 'PAUSE', STALL_MS),
    loseReply: ({ stream }) => stream.removeAllListeners('data').once('data', () => stream.destroy()),
  }
  const program = new Function(...Object.keys(environment), `${code}\nreturn { ann, bob, last, opened }`)
  const { ann, bob, last, opened } = program(...Object.values(environment))
  const results = await Promise.all([ann, bob].map((request, i) => startAfter(delays[i]).then(request)))
  await setImmediate()
  const outcome = [...results, await last()].join(' | ')
  await Promise.allSettled(opened.map((client) => (client.quit ? client.disconnect() : client.end())))
  return outcome
}

process.on('message', async ({ code, delays }) => {
  // No program should hang. The test reports the one that does.
  const watchdog = setTimeout(() => process.exit(1), 60_000)
  process.send(await runOnce(code, delays))
  clearTimeout(watchdog)
})
process.on('disconnect', () => process.exit())
process.send('ready')
