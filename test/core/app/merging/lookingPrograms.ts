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
/** A worker runs the code once, or again after a crash. */
const inWorker = (body): Omit<Program, 'schema'> => ({
  requests: ["await redis.set('go', 1)"],
  workers: [`if (await redis.get('go')) { ${body}; await redis.del('go') }`],
  options: 'faults: { crashes: 1 }',
})

export const LOOKING_PROGRAMS: { readonly [name: string]: Program } = {
  'a field of a row': {
    schema: CELL,
    requests: twice(SIGN),
    observe: "x = (await q('SELECT * FROM cell'))[0].who",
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
    schema: 'CREATE TABLE cell (n int); INSERT INTO cell VALUES (2147483645)',

    ...inWorker("await q('UPDATE cell SET n = n + 1').catch(() => {})"),
    observe: "x = await q('UPDATE cell SET n = n + 1').then(() => 'ok', () => 'full')",
  },
  'the order of serial ids': { schema: LOG, requests: twice(ADD), observe: listLog('ORDER BY id') },
  "the order of an invariant's rows": { schema: LOG, requests: twice(ADD), observe: listLog('') },
  'a gap in a sequence': {
    schema: LOG,
    ...inWorker(`await inTransaction(async (q) => { ${ADD}; await q('DELETE FROM log') })`),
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
    requests: twice(stamp("now() + interval \\'1 minute\\'")),
    observe: listIds('ORDER BY at'),
  },
  'the order of a backdated time': {
    schema: CELL,
    requests: [stamp(), 'await sleep(10_000); await sleep(10_000)'],
    observe: `await q("UPDATE cell SET at = now() - interval '5 seconds' WHERE id = 2"); ${listIds('ORDER BY at')}`,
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
  "the clock's pace, through a date": {
    schema: CELL,
    requests: [`${stamp()}; x = (await q('SELECT * FROM cell'))[0].at.getTime()`],
  },
  "the clock's pace, through rounding": {
    schema: CELL.replace('at timestamptz', 'at timestamptz(3)'),
    requests: twice(stamp()),
    observe: "x = (await q('SELECT id FROM cell ORDER BY at DESC, id')).map((row) => row.id).join()",
  },
  'a new date': { schema: '', requests: ['const a = new Date(); await api.add(1); x = new Date() - a'] },
  'the time': { schema: '', requests: ['const a = Date.now(); await api.add(1); x = Date.now() - a'] },
  'a new date in a condition': {
    schema: CELL,
    requests: [
      "await redis.set('k', 1, 'PX', 9000)",
      `x = (await q("SELECT id FROM cell WHERE at + interval '5 seconds' < $1", new Date())).length`,
    ],
  },
  'a TTL': {
    schema: '',
    requests: [
      "await redis.set('k', 1, 'PX', 9000)",
      "const ttl = await redis.pttl('k'); x = ttl > 4000 && ttl < 6000",
    ],
  },
  'a TTL that ends at the start': {
    schema: '',
    requests: [
      "await redis.set('k', 1, 'PX', 9000); await redis.del('k')",
      "await redis.set('short', 1, 'PX', 20); x = await redis.get('short')",
    ],
  },
  'an old version of a row': {
    schema: CELL,
    requests: [
      "await q('UPDATE cell SET n = n + 1 WHERE id = 1')",
      `await inTransaction(async (q) => { await q('SELECT 1'); await api.add(1); x = (await q('SELECT n FROM cell WHERE id = 1'))[0].n }, 'BEGIN ISOLATION LEVEL REPEATABLE READ')`,
    ],
  },
  'a row that changes during a statement': {
    schema: CELL,
    requests: [
      "await q('UPDATE cell SET n = 1 - n WHERE id = 2'); await q('UPDATE cell SET n = 1 - n WHERE id = 2')",
      "x = (await q('UPDATE cell SET n = n + 10 WHERE n < 5 RETURNING n')).map((row) => row.n).join()",
    ],
  },
  'the digits of a random id': {
    schema: '',
    ...inWorker("const id = randomUUID(); await redis.set('id', id[1] < '8'); await redis.get('id')"),
    observe: "x = await redis.get('id')",
  },
  'a write that a poll repeats': {
    schema: `${CELL}; UPDATE cell SET who = 'r0'`,
    requests: ['await api.add(1)'],
    workers: [SIGN],
  },
}
