/** Two requests book one seat. */
import { checkApp, createPostgres } from 'splitbrain/app'

const db = createPostgres(`CREATE TABLE seats (id int PRIMARY KEY, owner text);
                           INSERT INTO seats VALUES (7, NULL)`)

async function book(user: string) {
  const { rows } = await db.query('SELECT owner FROM seats WHERE id = 7')
  if (rows[0].owner) return 'taken'
  await db.query('UPDATE seats SET owner = $1 WHERE id = 7', [user])
  return 'booked'
}

checkApp('a seat is sold once', {
  requests: { ann: () => book('ann'), bob: () => book('bob') },
  atEnd: { OneWinner: ({ ann, bob }) => ann !== bob },
  expect: 'OneWinner',
})
