/**
 * The pieces of the random programs, each of which uses a few members of the clients. `«a¦b»` is a random choice.
 * A variable's name ends in its kind, which is how the test tells which members are covered.
 * `see` adds a value to the request's outcome, `mark` records who got there first, and `attempt` sees a rejection.
 */

/** A piece with `options` for its check has many states, so only one request runs it. */
type Fragment = string | { readonly code: string; readonly options: object }

/** Lets the simulation try what `stallRedis` or a lock forces on real servers. */
const TIMEOUT = { faults: { timeouts: 1 } }

export const SCHEDULING: Record<string, Fragment> = {
  microtasks: `await «redis.get('n')¦pool.query('SELECT 1')¦null»; mark(); «await null¦await null; await null¦await Promise.all([null])»; mark()`,
  'check and set in memory': `await redis.«get¦incr»('n'); if (!(await (async () => memory.isTaken)())) { memory.isTaken = true; see('took') }`,
  'lazy client': `if (!memory.client) { const client = await openClient(); memory.client = client; see('opened') }`,
  'flag after a checkout': `if (!memory.isBusy) { const client = await pool.connect(); memory.isBusy = true; see('first'); client.release() }`,
  'shared promise': `await (memory.ready ??= «pool.query('SELECT 1')¦redis.get('n')»); mark(); await null; mark()`,
  timers: `await «redis.get('n')¦pool.query('SELECT 1')¦null»
    see(await new Promise((done) => { setTimeout(done, 0, 'timer'); setImmediate(done, 'immediate') })); mark()`,
  ticks: `await «redis.get('n')¦pool.query('SELECT 1')¦sleep(1)»
    await new Promise((done) => { process.nextTick(() => done(mark())); queueMicrotask(mark); Promise.resolve().then(() => see('job')) })`,
  'a reply and an immediate': `see(await Promise.race([«redis.get('n')¦pool.query('SELECT 1')».then(() => 'reply'), new Promise((done) => setImmediate(done, 'immediate'))]))`,
  'waiters of a pool': `const client = await pool.connect(); mark(); await «null¦client.query('SELECT 1')»; client.release(); await null; mark()`,
  sleep: `await «sleep(1)¦new Promise(setImmediate)¦new Promise(process.nextTick)»; mark()`,
}

export const POSTGRES: Record<string, Fragment> = {
  'read and write': `const { rows } = await pool.query('SELECT n FROM t WHERE id = 1')
    const result = await pool.query(«'UPDATE t SET n = $1 WHERE id = 1'¦'INSERT INTO t VALUES (2, $1)'», [rows[0].n + 1])
    see([result.command, result.rowCount, result.oid])`,
  transaction: `const client = await pool.connect()
    await attempt(async () => {
      await client.query('BEGIN«¦ ISOLATION LEVEL REPEATABLE READ¦ ISOLATION LEVEL SERIALIZABLE»')
      const { rows } = await client.query('SELECT n FROM t WHERE id = 1«¦ FOR UPDATE»')
      await client.query({ text: 'UPDATE t SET n = $1 WHERE id = 1', values: [rows[0].n + 1] })
    })
    see((await client.query('COMMIT')).command)
    client.release(«¦true»)`,
  'parallel queries': `const add = async () => (await pool.query('UPDATE t SET n = n + 1 WHERE id = 1 RETURNING n')).rows
    see(await Promise.all([add(), add()]))`,
  'queued queries': `const client = await openClient()
    client.query('UPDATE t SET n = n + 1 WHERE id = 1')
    see((await client.query({ name: 'read', text: 'SELECT n FROM t WHERE id = 1' })).rows)`,
  'values that change': `const client = «null¦await pool.connect()», values = [«1¦{ toPostgres: () => '3' }»]
    const reply = (client ?? pool).query('SELECT $1::int AS n', values)
    values[0] = 2
    see((await reply).rows); client?.release()`,
  'rows as arrays': `see((await pool.query({ text: 'SELECT n, id AS n, name FROM t WHERE id = 1', rowMode: 'array' })).rows)`,
  errors: `await pool.query(\`«INSERT INTO t VALUES (1, 0)¦INSERT INTO t VALUES (3, 0, 'one')¦INSERT INTO t VALUES (3, NULL)¦UPDATE t SET n = -1¦INSERT INTO c VALUES (9)¦DELETE FROM t WHERE id = 1»\`)
      .catch((error) => see([error, error instanceof pg.DatabaseError, error.severity, error.schema]))`,
  "a pool's events": `const ownPool = openPool()
    for (const event of ['connect', 'acquire', 'release']) ownPool.on(event, () => see(event))
    const removed = new Promise((done) => ownPool.once('remove', done))
    for (const _ of [1, 2]) { const client = await ownPool.connect(); see('has'); client.release(«¦true») }
    await ownPool.end(); await removed`,
  "a connection's settings": `const prepare = (client) => client.query('SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE')
    const client = await «openPool().on('connect', prepare)¦openPool({ onConnect: prepare })».connect()
    await client.query('BEGIN'); await client.query('SELECT n FROM t')
    await pool.query('UPDATE t SET n = n + 1 WHERE id = 1')
    await attempt(() => client.query('UPDATE t SET n = 5 WHERE id = 1')); await client.query('ROLLBACK'); client.release()`,
  'a hook that fails': `const ownPool = openPool({ onConnect: async (client) => { see('hook'); await client.query('SELECT 1 / «0¦1»') } })
    await attempt(async () => see((await ownPool.query('SELECT 1 AS n')).rows)); see(ownPool.totalCount)`,
  'a failed query of a pool': `const ownPool = openPool().on('connect', () => see('connect'))
    await attempt(() => ownPool.query('SELECT 1 / 0')); see(ownPool.totalCount); await ownPool.query('SELECT 1')`,
  'an end during a query': `const «own = openPool()¦own = await openClient()», reply = attempt(async () => see((await own.query('SELECT 1 AS n')).rows))
    await own.end(); await reply`,
  "a pool's counts": `const ownPool = openPool({ poolSize: «1¦2» })
    const count = () => see([ownPool.totalCount, ownPool.idleCount, ownPool.waitingCount, ownPool.expiredCount])
    const client = await ownPool.connect(), reply = ownPool.query('SELECT 1')
    count(); client.release(); await reply; count(); see([ownPool.options.max, ownPool.options.idleTimeoutMillis])`,
  'the counts while an idle connection is handed out': `const ownPool = openPool()
    await ownPool.query('SELECT 1')
    const replies = [ownPool.query('SELECT 2'), «ownPool.query('SELECT 3')¦null»]
    see([ownPool.idleCount, ownPool.waitingCount]); await Promise.all(replies); see(ownPool.waitingCount)`,
  'an idle connection that expires': `const ownPool = openPool({ idleTimeoutMillis: 1, min: «0¦1» })
    const removed = new Promise((done) => ownPool.once('remove', done))
    await ownPool.query('SELECT 1'); await Promise.race([removed, new Promise((done) => setTimeout(done, 100))]); see(ownPool.totalCount)`,
  'a removal after the end': `const ownPool = openPool(), removed = new Promise((done) => ownPool.once('remove', () => done(see('remove'))))
    await ownPool.query('SELECT 1'); await ownPool.end(); see('ended'); await removed`,
  'a pool that ends': `const ownPool = openPool()
    await ownPool.query('SELECT 1'); await ownPool.end(); see([ownPool.ending, ownPool.ended])
    await «ownPool.query('SELECT 1')¦ownPool.connect()¦ownPool.end()»`,
  'a client that ends': `const client = keep(new pg.Client(PG))
    for (const event of ['connect', 'end']) client.on(event, () => see(event))
    await client.connect(); see('open'); client.unref(); client.ref(); await client.end(); see('closed')
    await «client.query('SELECT 1')¦client.connect()¦client.end()»`,
  "a client's fields": `const client = new pg.Client({ host: 'db', port: 1, user: 'ann', database: 'shop', connectionString: '«¦postgres://bob@other:2/bank»' })
    see([client.host, client.port, client.user, client.database, client.escapeIdentifier('a"'), client.escapeLiteral("a'\\\\")])
    see([pg.escapeIdentifier('"'), pg.escapeLiteral("'")])`,
  'an exhausted pool': {
    code: `const ownPool = openPool({ max: 1, connectionTimeoutMillis: 1000 }), client = await ownPool.connect()
    await attempt(() => ownPool.query('SELECT 1')); client.release()`,
    options: {},
  },
  "the server's timeouts": {
    code: `const holder = await openClient({ idle_in_transaction_session_timeout: 60_000 })
    const waiter = await openClient({ statement_timeout: «200¦0», lock_timeout: 400 })
    await holder.query('BEGIN'); await holder.query('SELECT 1 FROM c FOR UPDATE')
    await attempt(() => waiter.query('SELECT 1 FROM c FOR UPDATE')); await holder.query('ROLLBACK')`,
    options: {},
  },
  'settings among the options': {
    code: `const holder = await openClient()
    const waiter = await openClient({ options: '«-c lock_timeout=200¦-cstatement_timeout=200ms¦--lock_timeout=200»' })
    await holder.query('BEGIN'); await holder.query('SELECT 1 FROM c FOR UPDATE')
    await attempt(() => waiter.query('SELECT 1 FROM c FOR UPDATE')); await holder.query('ROLLBACK')`,
    options: {},
  },
  'a query timeout': {
    code: `const [holder, waiter] = [await openClient(), await openClient({ query_timeout: 50 })]
    await holder.query('BEGIN'); await holder.query('SELECT 1 FROM c FOR UPDATE')
    await attempt(() => waiter.query('SELECT 1 FROM c FOR UPDATE')); await holder.query('ROLLBACK')`,
    options: TIMEOUT,
  },
  listeners: `const emitter = «openPool()¦keep(redis.duplicate())», [a, b, c] = ['a', 'b', 'c'].map((name) => (value) => see(name + value))
    emitter.setMaxListeners(20); emitter.on('x', a); emitter.once('x', b); emitter.prependListener('x', c)
    emitter.addListener('x', a); emitter.prependOnceListener('x', b); see(emitter.emit('x', 1))
    emitter.off('x', «a¦b»); emitter.removeListener('x', «a¦c»); see([emitter.listenerCount('x'), emitter.listeners('x').length])
    emitter.emit('x', 2); emitter.removeAllListeners('x'); see(emitter.emit('x', 3))`,
}

/** Each command once. Times are so long that only their sign is compared. */
const COMMANDS =
  `set s 1|get s|getset s 2|setnx s 3|incr s|decr s|incrby s 2|decrby s 1|getdel s|mset s 1 u 2|mget s x
  |exists s x|unlink u|del s|setex s 9000 1|psetex s 9000000 1|expire s 9000|pexpire s 9000000|persist s|ttl s|pttl x|ping
  |hset h a 1|hsetnx h a 2|hmset h b 2|hget h a|hmget h a x|hgetall h|hexists h a|hlen h|hincrby h a 1|hdel h a
  |lpush l 1|rpush l 2 3 4 5|llen l|lrange l 0 -1|lrem l 0 2|lpop l|rpop l|lmove l k LEFT RIGHT|rpoplpush l k
  |sadd z a b|srem z a|sismember z b|scard z|smembers z|watch s|unwatch`
    .split('|')
    .map((command) => command.trim().split(' '))
    .map(([name, ...args]) => `see(await ownRedis.${name}(...${JSON.stringify(args)}))`)

export const REDIS: Record<string, Fragment> = {
  'get and set': `see(await redis.set('n', Number(await redis.get('n')) + 1))`,
  'every command': {
    code: `const ownRedis = keep(redis.duplicate({ keyPrefix: '«¦p:»', db: 0 })); ${COMMANDS.join('; ')}
    see(await redis.exists('h', 'k', 'l', 'z'))`,
    options: {},
  },
  arguments: `see(await redis.«hset('h', { a: 1, b: null })¦hset('h', new Map([['a', 2]]))¦mset({ n: 3 })¦rpush('l', [1, 2], 3)»)
    see(await redis.call(«'hgetall', 'h'¦'HGETALL', 'h'¦'lrange', 'l', 0, -1¦'mget', ['n', 'm']¦'INCR', 'h'»))`,
  pipeline: `const batch = redis.pipeline(«¦[['get', 'n']]»)«.incr('n')¦.incr('n').hget('n', 'a')¦.hgetall('h')¦»
    see(batch.length); see(await batch.exec(«¦(error, replies) => { memory.replies = replies }»))`,
  multi: `const batch = redis.multi(«¦[['get', 'n']]»)«.incr('n')¦.incr('n').hget('n', 'a')¦.hgetall('h')¦»
    see(batch.length); see(await batch.exec())`,
  watch: `const ownRedis = «redis¦keep(redis.duplicate())»
    await ownRedis.watch('n'); const n = Number(await ownRedis.get('n'))
    see(await ownRedis.multi().set('n', n + 1).exec())`,
  prefix: `const ownRedis = keep(«redis.duplicate({ keyPrefix: 'p:' })¦new Redis({ ...REDIS, keyPrefix: 'p:' })»)
    see(await ownRedis.«incr('n')¦mget('n', 'm')¦multi().incr('n').exec()»); see(await ownRedis.eval('return KEYS[1]', 1, 'n'))
    see(await redis.get('p:n'))`,
  stringNumbers: `const ownRedis = keep(redis.duplicate({ stringNumbers: true }))
    see(await ownRedis.«incr('n')¦multi().incr('n').exec()¦pipeline().exists('n').exec()»); see(await ownRedis.eval('return { 1, 2 }', 0))`,
  scripts: `const add = { numberOfKeys: 1, lua: "return redis.call('incrby', KEYS[1], ARGV[1])" }
    const ownRedis = keep(redis.duplicate({ scripts: { add } })); redis.defineCommand('add', add)
    see(await «redis¦ownRedis».«add('n', 2)¦pipeline().add('n', 2).exec()»)`,
  quit: `const ownRedis = keep(redis.duplicate()), reply = ownRedis.incr('n')
    see(await ownRedis.quit()); see(ownRedis.status); see(await reply); await ownRedis.get('n')`,
  disconnect: `const ownRedis = keep(redis.duplicate())
    await ownRedis.get('n'); const ended = new Promise((done) => ownRedis.on('end', done))
    ownRedis.end(); see(ownRedis.status); await attempt(() => ownRedis.get('n')); await ended; see(ownRedis.status)`,
  'a disconnect during a command': `const ownRedis = keep(redis.duplicate()); «¦await ownRedis.get('m');»
    const reply = attempt(async () => see(await ownRedis.get('m'))); ownRedis.disconnect(); await reply`,
  'a reply among others': `const got = (name) => () => see(name)
    await Promise.all([redis.get('n').then(got('get')), redis.«pipeline¦multi»().get('n').exec().then(got('batch')), redis.get('m').then(got('last'))])`,
  'automatic pipelines': `const ownRedis = keep(redis.duplicate({ enableAutoPipelining: true, reconnectOnError: () => false }))
    see(await Promise.all([ownRedis.incr('n'), ownRedis.get('n')])); await ownRedis.hget('n', 'a')`,
  connect: `const ownRedis = keep(new Redis({ ...REDIS, lazyConnect: true }))
    for (const event of ['connect', 'ready']) ownRedis.on(event, () => see([event, ownRedis.status]))
    see(ownRedis.status); await ownRedis.connect(); mark(); see(ownRedis.status); await ownRedis.connect()`,
  'no offline queue': `const ownRedis = keep(redis.duplicate({ enableOfflineQueue: false })); see(ownRedis.status)
    await attempt(() => ownRedis.get('n')); await new Promise((done) => ownRedis.once('ready', done)); see(await ownRedis.get('n'))`,
  "a Redis client's fields": `const ownRedis = Redis.createClient(«'redis://db:1/2'¦1, 'db'», { lazyConnect: true })
    see([ownRedis.options.host, ownRedis.options.port, ownRedis.options.db, ownRedis.isCluster, ownRedis.mode ?? 'normal'])`,
  'a command timeout': {
    code: `const ownRedis = keep(redis.duplicate({ commandTimeout: 500 }))
    await ownRedis.get('n'); await stallRedis(); see(await ownRedis.get('n'))`,
    options: TIMEOUT,
  },
  'a lost reply': {
    code: `const ownRedis = keep(redis.duplicate({ retryStrategy: () => 1, maxRetriesPerRequest: 5, autoResendUnfulfilledCommands: true }))
    await ownRedis.get('n'); const reply = ownRedis.incr('m'); loseReply(ownRedis); see(await reply)`,
    options: TIMEOUT,
  },
}
