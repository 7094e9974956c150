/** Each of these programs looks at a detail that merging leaves out by default, so each needs one of its guards. */
import type { Program } from './generateProgram.ts'

const LOG = 'CREATE TABLE log (id serial PRIMARY KEY, who text, at timestamptz DEFAULT now())'
const ADD = "await q('INSERT INTO log (who) VALUES ($1)', me)"
const CELL = `CREATE TABLE cell (id int PRIMARY KEY, n int DEFAULT 0, who text, at timestamptz, other timestamptz);
  INSERT INTO cell (id, at, other) VALUES (1, now(), now()), (2, now(), now())`
const SIGN = "await q('UPDATE cell SET who = $1 WHERE id = 1', me)"
/** Two of these leave either row with the later time. */
const stamp = (value = 'now()') =>
  `await q('UPDATE cell SET at = ${value} WHERE id = $1', me === 'r0' ? 1 : 2)`
const listIds = (rest) => `x = (await q("SELECT id FROM cell ${rest}")).map((row) => row.id).join()`
const listLog = (rest) => `x = (await q('SELECT who FROM log ${rest}')).map((row) => row.who).join()`
const twice = (body) => [body, body]
/** Only what the code leaves in the database shows whether it has run. */
const maybe = (body) => `if (await api.coin()) { ${body} }`

/** A worker draws a value, and another one if a timeout that leaves no trace ends its round. */
const drawAgain = (draw, use): Program => ({
  schema: '',
  requests: ['await api.coin()'],
  workers: [
    `if (await redis.get('done')) return
    const value = ${draw}; await q('SELECT 1'); ${use}; await redis.set('done', 1)`,
  ],
  options: "faults: { timeouts: 1, mayTimeOut: ['db'] }",
})

export const LOOKING_PROGRAMS: { readonly [name: string]: Program } = {
  'a field of a row': {
    schema: CELL,
    requests: twice(SIGN),
    observe: "x = (await q('SELECT * FROM cell'))[0].who",
  },
  'a field in a descriptor': {
    schema: CELL,
    requests: twice(SIGN),
    observe: "x = Object.getOwnPropertyDescriptor((await q('SELECT * FROM cell'))[0], 'who').value",
  },
  'a field that is made read-only': {
    schema: CELL,
    requests: twice(SIGN),
    observe: "x = Object.defineProperty((await q('SELECT * FROM cell'))[0], 'who', { writable: false }).who",
  },
  "a row's serial number, through its sequence": {
    schema: 'CREATE TABLE log (id serial PRIMARY KEY, who text)',
    requests: [
      ADD,
      `x = (await q("SELECT nextval('log_id_seq') AS n"))[0].n + ' ' + (await q('SELECT count(*) FROM log'))[0].count`,
    ],
  },
  "JSON's null": {
    schema: "CREATE TABLE docs (id int PRIMARY KEY, draft jsonb); INSERT INTO docs VALUES (1, 'null')",
    requests: [
      maybe(`await q("UPDATE docs SET draft = '{}'")`).replace('await api.coin()', '!(await api.coin())'),
    ],
    observe: "x = (await q('SELECT draft FROM docs'))[0].draft",
  },
  'a column in a condition': { schema: CELL, requests: twice(SIGN), observe: listIds("WHERE who = 'r0'") },
  'a column of a subquery': {
    schema: CELL,
    requests: twice(SIGN),
    observe: listIds("WHERE 'r0' IN (SELECT who FROM cell)"),
  },
  'a column under DISTINCT': {
    schema: `${CELL}; UPDATE cell SET who = 'r0'`,
    requests: twice(SIGN),
    observe: "x = (await q('SELECT DISTINCT who FROM cell')).length",
  },
  'a column that is copied to one that is read': {
    schema: `${CELL}; CREATE TABLE copy (who text)`,
    requests: twice(SIGN),
    observe: "x = (await q('INSERT INTO copy SELECT who FROM cell WHERE id = 1 RETURNING *'))[0].who",
  },
  'two fields of one name': {
    schema: CELL,
    requests: twice(SIGN),
    observe: "x = (await db.query({ text: 'SELECT who, n AS who FROM cell', rowMode: 'array' })).rows[0][0]",
  },
  'a column in a CHECK': {
    schema: `${CELL}; ALTER TABLE cell ADD CHECK (who <> 'r0' OR n = 0)`,
    requests: twice(SIGN),
    observe: "x = await q('UPDATE cell SET n = 1').then(() => 'ok', () => 'no')",
  },
  'a unique key': {
    schema: `${CELL}; CREATE UNIQUE INDEX ON cell (who)`,
    requests: twice(SIGN),
    observe: `x = (await q("INSERT INTO cell (id, who) VALUES (3, 'r0') ON CONFLICT DO NOTHING RETURNING id")).length`,
  },
  'a foreign key': {
    schema: `CREATE TABLE users (name text PRIMARY KEY); INSERT INTO users VALUES ('r0'), ('r1');
      CREATE TABLE cell (id int, who text REFERENCES users (name) ); INSERT INTO cell VALUES (1)`,
    requests: twice(SIGN),
    observe: `x = await q("DELETE FROM users WHERE name = 'r0'").then(() => 'ok', () => 'no')`,
  },
  "an error's detail": {
    schema: CELL.replace('n int', 'n int NOT NULL'),
    requests: twice(SIGN),
    observe: "x = await q('UPDATE cell SET n = NULL WHERE id = 1').catch((error) => error.detail)",
  },
  'a counter that overflows': {
    schema: 'CREATE TABLE cell (n int); INSERT INTO cell VALUES (2147483646)',
    requests: [maybe("await q('UPDATE cell SET n = n + 1')")],
    observe: "x = await q('UPDATE cell SET n = n + 1').then(() => 'ok', () => 'full')",
  },
  'the order of serial ids': { schema: LOG, requests: twice(ADD), observe: listLog('ORDER BY id') },
  "the order of an invariant's rows": { schema: LOG, requests: twice(ADD), observe: listLog('') },
  'a gap in a sequence': {
    schema: LOG,
    requests: [maybe(`${ADD}; await q('DELETE FROM log')`)],
    observe: "x = (await q('INSERT INTO log DEFAULT VALUES RETURNING id'))[0].id",
  },
  'a serial id that commits late': {
    schema: LOG,
    requests: [ADD, `${ADD}; ${listLog('')}`],
    observe: listLog('ORDER BY id'),
  },
  'a time that commits late': {
    schema: LOG,
    requests: [ADD, `${ADD}; ${listLog('')}`],
    observe: listLog('ORDER BY at'),
  },
  'the order of past times': { schema: CELL, requests: twice(stamp()), observe: listIds('ORDER BY at') },
  'the order of future times': {
    schema: CELL,
    requests: [
      `for (const id of (await api.coin()) ? [1, 2] : [2, 1]) await q("UPDATE cell SET at = now() + interval '1 minute' WHERE id = $1", id)`,
    ],
    observe: listIds('ORDER BY at'),
  },
  'the order of a backdated time': {
    schema: CELL,
    requests: [stamp(), 'await sleep(10_000); await sleep(10_000)'],
    observe: `await q("UPDATE cell SET at = now() - interval '5 seconds' WHERE id = 2"); ${listIds('ORDER BY at')}`,
  },
  'the moment at which a backdated time no longer sorts first': {
    schema: `${CELL}; UPDATE cell SET at = NULL`,
    requests: [stamp(), `await q("UPDATE cell SET at = now() - interval '10 minutes' WHERE id = 2")`],
    observe: listIds('ORDER BY at'),
  },
  'the moment at which a future time sorts between two others': {
    schema: 'CREATE TABLE cell (id int PRIMARY KEY, at timestamptz)',
    options: `setup: () => q("INSERT INTO cell VALUES (1, now() + interval '2 hours'), (2, now() + interval '3 hours')")`,
    requests: [
      `await q("INSERT INTO cell VALUES (3, now() + interval '90 minutes')"); ${listIds('ORDER BY at')}`,
    ],
  },
  'a sequence that overflows a narrow column': {
    schema:
      "CREATE SEQUENCE no START 998; CREATE TABLE log (id numeric(3, 0) DEFAULT nextval('no'), who text UNIQUE)",
    requests: [`${ADD}; ${maybe("await q('INSERT INTO log (who) VALUES ($1) ON CONFLICT DO NOTHING', me)")}`],
    observe: `x = await q("INSERT INTO log (who) VALUES ('last')").then(() => 'ok', () => 'no')`,
  },
  'two stored times': {
    schema: CELL,
    requests: [
      "await q('UPDATE cell SET at = now() WHERE id = 1')",
      "await q('UPDATE cell SET other = now() WHERE id = 1')",
    ],
    observe: listIds('WHERE at < other'),
  },
  "a transaction's start": {
    schema: CELL,
    requests: [
      stamp(),
      `await inTransaction(async (q) => { await api.add(1); ${listIds('WHERE at < now()')} })`,
    ],
  },
  'the age of a time': {
    schema: CELL,
    requests: [stamp(), listIds("WHERE at < now() - interval '1 minute'")],
  },
  "the clock's pace, through a short interval": {
    schema: CELL,
    requests: [`${stamp("now() + interval \\'1 ms\\'")}; ${listIds('WHERE at < now()')}`],
  },
  "the clock's pace, after many readings": {
    schema: CELL,
    requests: [
      `await q("UPDATE cell SET at = now() + interval '1 minute' WHERE id = 1")
      for (let i = 0; i < 60; i++) await q('UPDATE cell SET other = now() WHERE id = 2')
      await sleep(59_950)
      ${listIds('WHERE id = 1 AND at > now()')}`,
    ],
  },
  "the clock's pace, through a date": {
    schema: CELL,
    requests: [`${stamp()}; x = (await q('SELECT * FROM cell'))[0].at.getTime()`],
  },
  'a new date': { schema: '', requests: ['const a = new Date(); await api.add(1); x = new Date() - a'] },
  'the time': { schema: '', requests: ['const a = Date.now(); await api.add(1); x = Date.now() - a'] },
  'a new date in a condition': {
    schema: '',
    requests: [
      "await redis.set('k', 1, 'PX', 9000)",
      `x = (await q("SELECT $1::timestamptz > '2030-01-01 00:00:05' AS late", new Date()))[0].late`,
    ],
  },
  'a TTL': {
    schema: '',
    requests: [
      "await redis.set('k', 1, 'PX', 9000)",
      "const ttl = await redis.pttl('k'); x = ttl > 4000 && ttl < 6000",
    ],
  },
  'an old version of a row': {
    schema: CELL,
    requests: [
      "await q('UPDATE cell SET n = 1 WHERE id = 1'); await redis.set('k', 1)",
      `await inTransaction(async (q) => { await q('SELECT 1'); x = (await redis.get('k')) + (await q('SELECT sum(n) FROM cell'))[0].sum }, 'BEGIN ISOLATION LEVEL REPEATABLE READ')`,
    ],
  },
  'a row that changes during a statement': {
    schema: CELL,
    requests: [
      "await q('UPDATE cell SET n = 1 - n WHERE id = 2'); await q('UPDATE cell SET n = 1 - n WHERE id = 2')",
      "x = (await q('UPDATE cell SET n = n + 10 WHERE n < 5 RETURNING n')).map((row) => row.n).join()",
    ],
  },
  'the digits of a random id': drawAgain('randomUUID()', 'await api.add(parseInt(value[0], 16))'),
  'a random number': drawAgain('Math.random()', 'await api.add(value)'),
  'the order of random ids': drawAgain(
    'randomUUID()',
    `const limits = [...'2468ace'].map((digit) => "$1::uuid < '" + digit.repeat(32) + "' AS below_" + digit); await api.add((await q('SELECT ' + limits, value).catch(() => []))[0])`,
  ),
  'a late write': {
    schema: CELL,
    requests: [`${SIGN}.catch(() => {}); x = (await q('SELECT who FROM cell'))[0].who`],
    observe: listIds('WHERE who IS NULL'),
    options: 'faults: { timeouts: 1 }',
  },
  "a crashed transaction's lock": {
    schema: CELL,
    requests: [
      "await inTransaction(async (q) => { await q('SELECT id FROM cell WHERE id = 1 FOR UPDATE') }).catch(() => {}); x = (await q('SELECT id FROM cell WHERE id = 1 FOR UPDATE SKIP LOCKED')).length",
    ],
    options: 'faults: { timeouts: 1 }',
  },
  'a fault that is still to come': {
    schema: '',
    requests: ['await api.coin()'],
    workers: [
      `if (await redis.get('done')) return
      if (await redis.set('first', 1, 'NX')) await q('SELECT 1')
      else if (await redis.set('second', 1, 'NX')) await q('SELECT 1').catch(() => api.add('timeout'))
      else await api.add('crash')
      await redis.set('done', 1)`,
    ],
    options: "faults: { crashes: 1, timeouts: 1, mayTimeOut: ['db'] }",
  },
  'a snapshot that ages': {
    schema: 'CREATE TABLE t (n int)',
    requests: twice("await q('INSERT INTO t VALUES ((SELECT count(*) FROM t))')"),
    observe: "x = (await q('SELECT sum(n) FROM t'))[0].sum",
  },
  'a serial id that is drawn before a conflict': {
    schema: LOG.replace('who text', 'who text, key int UNIQUE'),
    requests: twice(
      "x = (await inTransaction((q) => q('INSERT INTO log (key) VALUES (1) ON CONFLICT (key) DO NOTHING RETURNING id')))[0]?.id",
    ),
  },
  'a serial id that is drawn before a lock': {
    schema: LOG.replace('who text', 'who text, key int UNIQUE'),
    requests: twice(
      "x = await inTransaction((q) => q('INSERT INTO log (key) VALUES (1) RETURNING id')).then(([row]) => row.id, () => 0)",
    ),
  },
  'a conflict of serializable transactions': {
    schema: `${CELL}; UPDATE cell SET who = 'old'`,
    requests: [1, 2].map(
      (
        id,
      ) => `const work = async (q) => { await q('SELECT id FROM cell WHERE id = ${3 - id}'); await api.add(1); await q("UPDATE cell SET who = 'new' WHERE id = ${id}"); await api.add(2) }
      x = await inTransaction(work, 'BEGIN ISOLATION LEVEL SERIALIZABLE').then(() => 'ok', () => 'no')`,
    ),
    options: `setup: async () => { ${maybe(`await q("UPDATE cell SET who = 'new'")`)} }`,
  },
  'a write that a poll repeats': {
    schema: `${CELL}; UPDATE cell SET who = 'r0'`,
    requests: ['await api.add(1)'],
    workers: [SIGN],
  },
  'a reading of the clock that commits late': {
    schema: CELL,
    requests: [
      "await q('UPDATE cell SET n = 1, other = now() WHERE id = 1')",
      "x = (await q('SELECT now()'))[0].now.getTime() + ' ' + (await q('SELECT sum(n) FROM cell'))[0].sum",
    ],
  },
  "the clock's readings": {
    schema: CELL,
    requests: [maybe(stamp())],
    observe: "x = (await q('SELECT now()'))[0].now.getTime()",
  },
  "the clock's pace, through a fixed time": {
    schema: CELL,
    requests: [`await q('UPDATE cell SET other = now()'); await q("UPDATE cell SET at = '2030-01-01'")`],
    observe: listIds('WHERE at < now()'),
  },
  'the end of a window of starts': {
    schema: '',
    requests: [
      `if (await api.coin()) await sleep(900)
      else for (let i = 0; i < 4; i++) await api.coin()
      await redis.set('short', 1, 'PX', 500); await redis.set('long', 1)`,
      "x = String(await redis.mget('short', 'long'))",
    ],
    options: 'startWithinMs: 1000, fastCalls: true',
  },
  'a pause before a time is stored': {
    schema: CELL,
    requests: [
      `await inTransaction(async (q) => { await redis.set('k', 1, 'PX', 9000); await q("UPDATE cell SET at = now() + interval '1 minute'") })
      ${listIds('WHERE at < now()')}; x += await redis.get('k')`,
    ],
    options: 'faults: { pauses: 1 }',
  },
  'an old version in a subquery': {
    schema: `${CELL}; CREATE TABLE copy (n int)`,
    requests: [
      "await q('UPDATE cell SET n = 1 WHERE id = 1'); x = (await q('SELECT n FROM copy FOR UPDATE')).length",
      "await q('INSERT INTO copy VALUES (5), ((SELECT n FROM cell WHERE id = 1))')",
    ],
    observe: "x = (await q('SELECT sum(n) FROM copy'))[0].sum",
  },
  'the end of a run whose spare round is skipped': {
    schema: '',
    requests: ["await redis.set('job', 1)"],
    workers: twice("if (await redis.del('job')) await api.add(me); else randomUUID()"),
  },
  'the order of rows that were inserted together': {
    schema: LOG,
    requests: [ADD, `${ADD}; ${listLog('')}`],
    observe: listLog(''),
  },
}
