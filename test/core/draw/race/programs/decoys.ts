/** Races in which a harmless stale read, or a long value, could distract from the cause. */
import { checkApp, createPostgres, createRedis } from 'splitbrain/app'

const db = createPostgres(`
  CREATE TABLE seats (id int PRIMARY KEY, owner text);
  INSERT INTO seats VALUES (7, NULL)`)
const redis = createRedis({ notice: 'The hall opens at seven, and the concert begins at eight sharp.' })

async function book(user, decoy) {
  if (decoy === 'visitor') await redis.get('visitor')
  if (decoy === 'statistic') await db.query('SELECT count(*) FROM seats WHERE owner IS NULL')
  const { rows } = await db.query('SELECT owner FROM seats WHERE id = 7')
  if (rows[0].owner) return 'taken'
  if (decoy === 'visitor') await redis.set('visitor', user)
  if (decoy === 'counter') await redis.get('sold')
  await db.query('UPDATE seats SET owner = $1 WHERE id = 7', [user])
  if (decoy === 'counter') await redis.incr('sold')
  return 'booked'
}

async function append(word) {
  await redis.set('notice', `${await redis.get('notice')} ${word}`)
}

for (const decoy of ['visitor', 'statistic', 'counter'])
  checkApp(decoy, {
    requests: { ann: () => book('ann', decoy), bob: () => book('bob', decoy) },
    atEnd: { OneWinner: ({ ann, bob }) => ann !== bob },
  })

checkApp('long value', {
  requests: { ann: () => append('A'), bob: () => append('B') },
  atEnd: { HasBoth: async () => /A B|B A/.test(await redis.get('notice')) },
})

/** The first request has committed before the second begins, so its count isn't stale. */
async function admit(id) {
  const tx = await db.connect()
  await tx.query('BEGIN')
  const { rows } = await tx.query('SELECT count(*) FROM seats WHERE id <> $1', [id])
  if (Number(rows[0].count) < 3) await tx.query('INSERT INTO seats VALUES ($1)', [id])
  await tx.query('COMMIT')
  tx.release()
  await redis.set('visitor', id)
}

checkApp('earlier commit', {
  requests: { ann: () => admit(1), bob: () => admit(2), eve: () => admit(3) },
  always: { AtMostThree: async () => (await db.query('SELECT id FROM seats')).rowCount <= 3 },
})

const waiting = []
let isOpen = false

checkApp('only memory', {
  processes: 'one',
  requests: {
    async ann() {
      await redis.get('visitor')
      isOpen = true
      waiting.shift()?.('woken')
    },
    bob: () => isOpen || new Promise((resolve) => waiting.push(resolve)),
  },
  atEnd: { NeverWaits: ({ bob }) => bob !== 'woken' },
})
