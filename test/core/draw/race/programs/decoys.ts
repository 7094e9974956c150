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
