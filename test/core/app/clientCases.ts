/**
 * Small programs with every result that they may have. The simulation must list exactly these results, and plain Node
 * with the real drivers must give one of them. `PG` and `REDIS` are the servers' addresses.
 */

export const SCHEMA = `CREATE TABLE users (id int PRIMARY KEY, email text NOT NULL UNIQUE, age int CHECK (age > 0));
  CREATE UNIQUE INDEX ON users (lower(email));
  CREATE TABLE posts (author int REFERENCES users);
  INSERT INTO users VALUES (1, 'a', 5);
  INSERT INTO posts VALUES (1)`

export const HELPERS = `
  const log = []
  const note = (word) => () => void log.push(word)
  const fail = (promise) => promise.then(() => 'no error', ({ message }) => message)
  const violate = (sql) => db.query(sql).catch((error) => error)
  const withLock = async (work) => {
    const holder = await db.connect()
    await holder.query('BEGIN')
    await holder.query('UPDATE users SET age = 6')
    const result = await work()
    await holder.query('ROLLBACK')
    holder.release()
    return result
  }`

/** Counts the promise jobs from a GET's reply to that of the next call. It gives 30 if they arrive apart. */
function countJobs(next: string): string {
  return `let jobs = 0
    const count = () => void (++jobs < 30 && Promise.resolve().then(count))
    redis.defineCommand('one', { lua: 'return 1', numberOfKeys: 0 })
    return (await Promise.all([redis.get('n').then(count), ${next}.then(() => jobs)]))[1]`
}

export const CLIENT_CASES: { readonly [name: string]: readonly [body: string, results: string] } = {
  'ticks precede promise jobs in a callback': [
    `setTimeout(() => { Promise.resolve().then(note('job')); process.nextTick(note('tick')) })
     await sleep(20); return log`,
    "['tick', 'job']",
  ],
  'promise jobs precede ticks after an await': [
    `await redis.get('n'); process.nextTick(note('tick')); Promise.resolve().then(note('job'))
     await sleep(20); return log`,
    "['job', 'tick']",
  ],
  'all ticks run before the jobs that they add': [
    `await redis.get('n')
     process.nextTick(() => { log.push(1); queueMicrotask(note('job')); process.nextTick(note(3)) })
     process.nextTick(note(2))
     await sleep(20); return log`,
    "[1, 2, 3, 'job']",
  ],
  'an immediate precedes a timer after I/O': [
    "await redis.get('n'); setTimeout(note('t')); setImmediate(note('i')); await sleep(20); return log.join()",
    "'i,t'",
  ],
  'an immediate may follow a timer otherwise': [
    "await new Promise(setImmediate); setImmediate(note('i')); setTimeout(note('t')); await sleep(20); return log.join()",
    "'i,t' | 't,i'",
  ],
  'or one of 1 ms': [
    "await new Promise(setImmediate); setImmediate(note('i')); setTimeout(note('t'), 1); await sleep(20); return log.join()",
    "'i,t' | 't,i'",
  ],
  'a timer of 0 ms is one of 1 ms': [
    'setTimeout(note(1), 1); setTimeout(note(0), 0); await sleep(20); return log',
    '[1, 0]',
  ],
  'two replies of Redis may arrive together': [
    `const run = async (who) => { await redis.get('n'); log.push(who); await null; log.push(who) }
     await Promise.all([run('a'), run('b')]); return log.join('')`,
    "'aabb' | 'abab'",
  ],
  'two replies of PostgreSQL never do': [
    `const run = async (who) => { await db.query('SELECT 1'); log.push(who); await null; log.push(who) }
     await Promise.all([run('a'), run('b')]); return log.join('')`,
    "'aabb' | 'bbaa'",
  ],
  'a pool may serve two checkouts together': [
    `const run = async (who) => { const c = await db.connect(); log.push(who); await null; log.push(who); c.release() }
     await Promise.all([run('a'), run('b')]); return log.join('')`,
    "'aabb' | 'abab' | 'bbaa'",
  ],
  'a timer may fire while a client connects': [
    `const c = new pg.Client(PG); setTimeout(note('timer'), 1); await c.connect(); log.push('open')
     await sleep(20); await c.end(); return log[0]`,
    "'open' | 'timer'",
  ],
  "a pool's events": [
    `const pool = new pg.Pool(PG)
     for (const event of ['connect', 'acquire', 'release', 'remove']) pool.on(event, note(event.slice(0, 3)))
     await pool.query('SELECT 1'); await pool.query('SELECT 1'); await pool.end(); await sleep(50); return log.join()`,
    "'con,acq,rel,acq,rel,rem'",
  ],
  "a pool's counts": [
    `const pool = new pg.Pool({ ...PG, max: 1 })
     const count = () => log.push([pool.totalCount, pool.idleCount, pool.waitingCount].join(''))
     count(); const first = await pool.connect(); const second = pool.connect(); count()
     first.release(); const again = await second; again.release(); count(); await pool.end(); count()
     return [log.join(), first === again, first instanceof pg.Client, pool.ended]`,
    "['000,101,110,000', true, true, true]",
  ],
  'a pool that has ended': [
    "const pool = new pg.Pool(PG); await pool.end(); return fail(pool.query('SELECT 1'))",
    "'Cannot use a pool after calling end on the pool'",
  ],
  'a pool that ends twice': [
    'const pool = new pg.Pool(PG); await pool.end(); return fail(pool.end())',
    "'Called end on pool more than once'",
  ],
  'a pool ends only after its last client is back': [
    `const pool = new pg.Pool(PG); const c = await pool.connect(); const ended = pool.end().then(note('ended'))
     await c.query('SELECT 1'); log.push('queried'); c.release(); await ended; return log`,
    "['queried', 'ended']",
  ],
  'onConnect sets a limit for each wait': [
    `const pool = new pg.Pool({ ...PG, onConnect: (c) => c.query("SET lock_timeout = '50ms'") })
     const code = await withLock(() => pool.query('UPDATE users SET age = 7').catch(({ code }) => code))
     await pool.end(); return code`,
    "'55P03'",
  ],
  'statement_timeout leaves the transaction open and aborted': [
    `const c = new pg.Client({ ...PG, statement_timeout: 200 }); await c.connect(); await c.query('BEGIN')
     const code = await withLock(() => c.query('UPDATE users SET age = 7').catch(({ code }) => code))
     const { command } = await c.query('COMMIT'); await c.end(); return [code, command]`,
    "['57014', 'ROLLBACK']",
  ],
  'a pool reads the values late, and an idle client at once': [
    `const c = await db.connect(); const values = [1]
     const both = [db, c].map((one) => one.query('SELECT $1::int AS n', values)); values[0] = 2
     const results = await Promise.all(both); c.release(); return results.map(({ rows }) => rows[0].n)`,
    '[2, 1]',
  ],
  "a pool reads a query's configuration late": [
    `const query = { text: 'SELECT $1::int AS n', values: [1] }; const result = db.query(query); query.values = [2]
     return (await result).rows`,
    '[{n: 2}]',
  ],
  "a listener's second SET follows the first query": [
    `const pool = new pg.Pool(PG)
     pool.on('connect', async (c) => { await c.query("SET application_name = 'a'"); log.push('set') })
     const c = await pool.connect(); log.push('out'); await c.query('SELECT 1'); log.push('read')
     c.release(); await pool.end(); return log.join()`,
    "'out,set,read'",
  ],
  'rowMode keeps columns of one name': [
    `return (await db.query({ text: 'SELECT 7 AS n, 8 AS n, 9 AS "0"', rowMode: 'array' })).rows`,
    '[[7, 8, 9]]',
  ],
  toPostgres: [
    "return (await db.query('SELECT $1::int AS n', [{ toPostgres: () => '4' }])).rows",
    '[{n: 4}]',
  ],
  'type parsers': [
    `const { types } = pg, text = 'SELECT 1::bigint AS a, 1.5 AS b, NULL::bigint AS c, 2::text AS d'
     types.setTypeParser(20, (digits) => parseInt(digits, 10)); types.setTypeParser(types.builtins.NUMERIC, 'text', parseFloat)
     const rows = [(await db.query(text)).rows[0].a, ...(await db.query({ text, rowMode: 'array' })).rows[0]]
     for (const oid of [20, 1700]) types.setTypeParser(oid, String)
     return rows`,
    "[1, 1, 1.5, null, '2']",
  ],
  ping: ["return [await redis.ping(), await redis.ping('hi')]", "['PONG', 'hi']"],
  escaping: [`return [pg.escapeLiteral("a'\\\\"), pg.escapeIdentifier('a"')].join()`, `' E'a''\\\\',"a"""'`],
  'a client connects once, and ends any number of times': [
    `const c = new pg.Client(PG); await c.connect(); const again = await fail(c.connect()); await c.end(); await c.end()
     return [again.slice(0, 18), (await fail(c.query('SELECT 1'))).slice(0, 17)]`,
    "['Client has already', 'Client was closed']",
  ],
  'a duplicate key': [
    `const e = await violate("INSERT INTO users VALUES (2, 'a')"); return [e.name, e.table, e.detail]`,
    "['error', 'users', 'Key (email)=(a) already exists.']",
  ],
  'a duplicate expression': [
    `return (await violate("INSERT INTO users VALUES (2, 'A')")).detail`,
    "'Key (lower(email))=(a) already exists.'",
  ],
  'a missing value': [
    "const e = await violate('INSERT INTO users VALUES (2)'); return [e.column, e.detail]",
    "['email', 'Failing row contains (2, null, null).']",
  ],
  'a failed check': [
    "const e = await violate('UPDATE users SET age = 0'); return [e.severity, e.schema, e.detail]",
    "['ERROR', 'public', 'Failing row contains (1, a, 0).']",
  ],
  'a missing parent': [
    "return (await violate('INSERT INTO posts VALUES (9)')).detail",
    `'Key (author)=(9) is not present in table "users".'`,
  ],
  'a parent with a child': [
    "const e = await violate('DELETE FROM users'); return e.table + e.detail.slice(0, 32)",
    "'postsKey (id)=(1) is still referenced'",
  ],
  "a Redis client's status and events": [
    `const r = new Redis({ ...REDIS, lazyConnect: true }); log.push(r.status)
     for (const event of ['connect', 'ready', 'close', 'end']) r.once(event, note(event))
     const opened = r.connect(); log.push(r.status); await opened
     await r.quit(); await sleep(50); return log.join() + ' ' + r.status`,
    "'wait,connecting,connect,ready,close,end end'",
  ],
  'connect fails on an open client, and reopens a closed one': [
    `const r = new Redis(REDIS); log.push((await fail(r.connect())).slice(0, 16)); await r.get('n')
     r.disconnect(); await new Promise((resolve) => r.once('end', resolve)); log.push(await fail(r.get('n')))
     await r.connect(); log.push(await r.get('n')); r.disconnect(); return log`,
    "['Redis is already', 'Connection is closed.', '0']",
  ],
  'a command that is written before disconnect gets its reply': [
    `const r = new Redis(REDIS); await r.get('n'); const late = r.get('n'); r.disconnect()
     const other = new Redis(REDIS); const queued = fail(other.get('n')); other.disconnect(); return [await late, await queued]`,
    "['0', 'Connection is closed.']",
  ],
  'end interrupts a query': [
    "const c = new pg.Client(PG); await c.connect(); const late = fail(c.query('SELECT 1')); await c.end(); return late",
    "'Connection terminated'",
  ],
  "a URL's parts": [
    `const { port, db: index } = new Redis('redis://127.0.0.1:1/2', { lazyConnect: true }).options
     const { user, database } = new pg.Client('postgres://bob:pw@127.0.0.1:2/bank'); return [port, index, user, database]`,
    "[1, 2, 'bob', 'bank']",
  ],
  'a pipeline resolves one promise job later than a command': [
    countJobs("redis.pipeline().get('n').exec()"),
    '2 | 30',
  ],
  'a transaction resolves two later': [countJobs("redis.multi().get('n').exec()"), '3 | 30'],
  'a script resolves one later': [countJobs('redis.one()'), '2 | 30'],
  'a command after quit fails': [
    "const r = new Redis(REDIS); await r.get('n'); const bye = r.quit(); return [await fail(r.get('n')), await bye]",
    "['Connection is closed.', 'OK']",
  ],
  'without an offline queue, a command fails until the client is ready': [
    `const r = redis.duplicate({ enableOfflineQueue: false }); const early = await fail(r.get('n'))
     await new Promise((resolve) => r.once('ready', resolve)); const n = await r.get('n'); r.disconnect()
     return [early.slice(0, 22), n]`,
    "['Stream isn't writeable', '0']",
  ],
  'keyPrefix applies to keys, but not to the other arguments of a script': [
    `const r = redis.duplicate({ keyPrefix: 'p:' }); await r.mset('a', 1, 'b', 2); await r.multi().incr('a').exec()
     const seen = await r.eval('return {KEYS[1], ARGV[1]}', 1, 'k', 'v'); r.disconnect()
     return [await redis.mget('p:a', 'p:b', 'a'), seen]`,
    "[['2', '2', null], ['p:k', 'v']]",
  ],
  'only commands and scripts are methods': [
    `const r = new Redis({ ...REDIS, scripts: { one: { lua: 'return 1', numberOfKeys: 0 } } })
     const types = [r.unlock, r.isReady, r.setEx, r.zadd].map((member) => (typeof member)[0]).join('')
     const one = await r.one(); r.disconnect(); return [types, one, r instanceof Redis, r.isCluster]`,
    "['uuuf', 1, true, false]",
  ],
  "a pipeline's length and callback": [
    `const batch = redis.pipeline().get('n'); await batch.exec((error, replies) => log.push(error, replies)); await sleep(5)
     return [redis.pipeline().length, batch.length, redis.multi().get('n').length, log]`,
    "[0, 1, 2, [null, [[null, '0']]]]",
  ],
  'HGETALL in capitals': [
    "await redis.hset('h', 'a', 1); return [await redis.call('HGETALL', 'h'), await redis.call('hgetall', 'h')]",
    "[['a', '1'], {a: '1'}]",
  ],
  "Redis's errors": [
    `const error = await redis.lpush('n', 1).catch((one) => one); const [[inner]] = await redis.multi().lpush('n', 1).exec()
     return [error.name, error instanceof Redis.ReplyError, inner.name]`,
    "['ReplyError', true, 'ReplyError']",
  ],
}
