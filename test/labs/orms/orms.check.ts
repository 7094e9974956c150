/** Sells the last unit through each ORM and driver, which get only a URL. */
import bcrypt from 'bcrypt'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable } from 'drizzle-orm/pg-core'
import Redis from 'ioredis'
import knex from 'knex'
import { Kysely, MysqlDialect, PostgresDialect } from 'kysely'
import mysql from 'mysql2'
import pg from 'pg'
import pg7 from 'pg-7'
import oldestPg from 'pg-oldest'
import postgres from 'postgres'
import { Sequelize } from 'sequelize'
import { checkApp, createMysql, createPostgres, createRedis } from 'splitbrain/app/real'
import { expect, test } from 'vitest'

const SCHEMA = 'CREATE TABLE stock (id int PRIMARY KEY, free int); INSERT INTO stock VALUES (1, 1)'
const [db, maria, redis] = await Promise.all([
  createPostgres(SCHEMA),
  createMysql(SCHEMA),
  createRedis({ free: 1 }),
])

function withKnex(client, connection) {
  const orm = knex({ client, connection, pool: { min: 0, max: 2 } })
  const buy = (locks) =>
    orm.transaction(async (tx) => {
      const { free } = await (locks ? tx('stock').forUpdate() : tx('stock')).first()
      return free > 0 && (await tx('stock').update({ free: free - 1 })) === 1
    })
  return { orm, buy, close: () => orm.destroy() }
}

function withKysely(dialect) {
  const orm = new Kysely({ dialect })
  const buy = (locks) =>
    orm.transaction().execute(async (tx) => {
      const query = tx.selectFrom('stock').select('free')
      const { free } = await (locks ? query.forUpdate() : query).executeTakeFirst()
      if (free > 0)
        await tx
          .updateTable('stock')
          .set({ free: free - 1 })
          .execute()
      return free > 0
    })
  return { buy, close: () => orm.destroy() }
}

const APPS = {
  Knex: () => withKnex('pg', db.url),
  'Knex on MySQL': () => withKnex('mysql2', maria.url),
  Kysely: () => withKysely(new PostgresDialect({ pool: new pg.Pool({ connectionString: db.url }) })),
  'Kysely on a second copy of pg': () =>
    withKysely(new PostgresDialect({ pool: new oldestPg.Pool({ connectionString: db.url }) })),
  'Kysely on MySQL': () => withKysely(new MysqlDialect({ pool: mysql.createPool(maria.url) })),
  Drizzle() {
    const [orm, stock] = [drizzle(db.url), pgTable('stock', { free: integer() })]
    const buy = (locks) =>
      orm.transaction(async (tx) => {
        const query = tx.select().from(stock)
        const [{ free }] = await (locks ? query.for('update') : query)
        if (free > 0) await tx.update(stock).set({ free: free - 1 })
        return free > 0
      })
    return { buy, close: () => orm.$client.end() }
  },
  'ioredis 5'() {
    const client = new Redis(redis.url)
    async function buy(locks) {
      if (locks) await client.watch('free')
      return (await client.get('free')) === '1' && (await client.multi().decr('free').exec()) !== null
    }
    return { buy, close: () => client.quit() }
  },
}

const race = (app, locks) => ({
  app,
  close: (copy) => copy.close(),
  requests: { ann: ({ buy }) => buy(locks), bob: ({ buy }) => buy(locks) },
  atEnd: { OneBuyer: ({ ann, bob }) => [ann, bob].sort().join() === 'false,true' },
  maxSchedules: 100,
})

test.each(Object.keys(APPS))('%s', async (name) => {
  await checkApp('bug', { ...race(APPS[name], false), expect: 'OneBuyer' })
  await checkApp('fix', race(APPS[name], true))
})

test("Knex's own timeout ends a wait for its exhausted pool", async () => {
  const pay = ({ orm }) => orm.transaction(async () => void (await orm('stock')))
  const NoTimeout = (results) => !Object.values(results).some((one) => one?.name === 'KnexTimeoutError')
  const requests = { ann: pay, bob: pay }
  await checkApp('pool', {
    ...race(APPS.Knex),
    requests,
    processes: 'one',
    atEnd: { NoTimeout },
    expect: 'NoTimeout',
  })
})

test('a version without a gate is refused', async () => {
  const app = () => withKysely(new PostgresDialect({ pool: new pg7.Pool({ connectionString: db.url }) }))
  await expect(checkApp('old', race(app, true))).rejects.toThrow('pg 7.18.2')
})

test('the refusal of another driver names it', async () => {
  const app = () => {
    const sql = postgres(db.url)
    return { buy: () => sql`TABLE stock`, close: () => sql.end({ timeout: 0 }) }
  }
  await expect(checkApp('postgres.js', race(app, true))).rejects.toThrow('the calls of "postgres"')
})

test("a pool's timer hides no wait for native code, and isn't explored whatever its delay", async () => {
  function app() {
    const orm = new Sequelize(db.url, { logging: false, pool: { evict: 500, idle: 500 } })
    async function buy() {
      await orm.query('SELECT free FROM stock')
      await bcrypt.hash('secret', 6)
      const [rows] = await orm.query('UPDATE stock SET free = 0 WHERE free > 0 RETURNING id')
      return rows.length === 1
    }
    return { buy, close: () => orm.close() }
  }
  await checkApp('Sequelize', { ...race(app), maxSchedules: 50 })
})
