/** A worker that skips a locked row is only polling, even though its statement compares with the clock. */
import { checkApp, createPostgres } from 'splitbrain/app'

const db = createPostgres('CREATE TABLE jobs (id int PRIMARY KEY, status text, lease_until timestamptz)')

function runJobs(isFree) {
  async function worker() {
    const { rows } = await db.query(`
      UPDATE jobs SET status = 'running', lease_until = now() + interval '30 seconds'
      WHERE id = (SELECT id FROM jobs WHERE ${isFree} ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
      RETURNING id`)
    if (rows.length > 0) await db.query(`UPDATE jobs SET status = 'done' WHERE id = $1`, [rows[0].id])
  }
  return {
    requests: { ann: () => db.query(`INSERT INTO jobs VALUES (1, 'pending', NULL)`) },
    workers: { worker },
    atEnd: {
      Done: async () => (await db.query(`SELECT id FROM jobs WHERE status <> 'done'`)).rowCount === 0,
    },
    faults: { crashes: 1 },
    maxStates: 3000,
  }
}

checkApp('a crash strands the job', { ...runJobs(`status = 'pending'`), expect: 'Done' })
checkApp('its lease expires', runJobs(`status = 'pending' OR (status = 'running' AND lease_until < now())`))
