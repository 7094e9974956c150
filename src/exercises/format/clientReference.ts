/** The students' reference for the clients of an application exercise. The manual has the complete one. */

/** Markdown, without a title. */
export const CLIENT_REFERENCE = `Your answer is ordinary async TypeScript. Its functions get their clients as arguments, and the checks run them against simulated
servers, in every order in which their calls can interleave. You may change the schema as far as the task allows.

| client | behaves like | use |
|---|---|---|
| \`Postgres\` | a \`Pool\` of \`pg\` | \`const { rows, rowCount } = await db.query(sql, values)\`. A transaction needs one connection, so take it with \`await db.connect()\`, and \`release()\` it afterwards |
| \`Redis\` | a client of \`ioredis\` | \`await redis.set(key, value, 'PX', 1000, 'NX')\`, \`redis.eval(script, 1, key, argument)\`, \`redis.multi()\`. \`WATCH\` needs a connection of its own, from \`redis.duplicate()\` |
| \`Queue\` | a broker that delivers at least once | \`await queue.publish(body)\` |

As in \`pg\`, a \`bigint\` arrives as a string, and so does \`count(*)\`. An error has a \`code\`: \`23505\` for a duplicate key, \`40001\` for a
serialization failure, \`40P01\` for a deadlock, \`55P03\` for a lock that isn't available, and \`ETIMEDOUT\` for a call that timed out.
Such a call may have taken effect, or may do so later. Outside these exercises, a timeout may have no code.

| area | what the simulation supports |
|---|---|
| schema | tables, indexes (also unique and partial), sequences, enums, \`CHECK\`, \`DEFAULT\` and foreign keys, but no triggers or stored functions |
| queries | joins, subqueries, \`GROUP BY\`, \`ON CONFLICT\`, \`RETURNING\`, \`UPDATE ... FROM\`, and \`WITH\` queries that only read. A query has one statement |
| functions | \`count\`, \`sum\`, \`min\`, \`max\`, \`coalesce\`, \`nullif\`, \`greatest\`, \`least\`, \`now\`, \`nextval\` and \`gen_random_uuid\` |
| transactions | three isolation levels, savepoints, \`FOR UPDATE\` and \`FOR SHARE\` with \`NOWAIT\` or \`SKIP LOCKED\`, and exclusive advisory locks, whose key may be \`hashtext(...)\` |
| Redis | strings, hashes, lists, sets, expiry, \`MULTI\`, \`WATCH\`, and Lua scripts without \`cjson\` |
| JavaScript | promises, timers, \`Date\`, \`crypto.randomUUID()\`, and \`sleep(ms)\` from \`splitbrain/app\`. \`console.log\` adds a row to a failure's picture |

A subquery may lock rows only to claim a batch, as in \`WITH batch AS (SELECT id FROM jobs LIMIT 9 FOR UPDATE SKIP LOCKED) UPDATE jobs SET … FROM
batch WHERE jobs.id = batch.id\`. In most other forms, including \`WHERE id IN (SELECT … FOR UPDATE)\`, the locks depend on the query's plan.

Anything else is reported as a limit of the simulation, and not as a wrong answer.

In the picture of a failure, time runs downward, and each request has a lane. The numbers at the left are lines of your code.

| mark | meaning |
|---|---|
| \`●\` | a call outside a transaction |
| \`┏\` \`┣\` \`┗\` | a transaction and its statements |
| \`‖\` \`▷\` | a call waits for a lock, and goes on |
| \`✗\` | a fault, such as a crash or a timeout |
| \`↻\` | a retry |
`
