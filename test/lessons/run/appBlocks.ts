/** The `ts app` blocks that several tests share. */

export const fence = (info: string, text: string): string => `\`\`\`${info}\n${text}\n\`\`\`\n\n`

/** Its queries are on lines 3, 5 and 9, and a check that follows it is on line 14. */
export const SEATS = `const db = createPostgres('CREATE TABLE seats (id int PRIMARY KEY, owner text); INSERT INTO seats VALUES (7, NULL)')
async function unsafe(user: string) {
  const { rows } = await db.query('SELECT owner FROM seats WHERE id = 7')
  if (rows[0].owner) return 'taken'
  await db.query('UPDATE seats SET owner = $1 WHERE id = 7', [user])
  return 'booked'
}
const safe = async (user: string) =>
  (await db.query('UPDATE seats SET owner = $1 WHERE id = 7 AND owner IS NULL', [user])).rowCount ? 'booked' : 'taken'
const race = (book) => ({
  requests: { ann: () => book('ann'), bob: () => book('bob') },
  atEnd: { OneWinner: ({ ann, bob }) => ann !== bob },
})`

export const BUG = "checkApp('bug', { ...race(unsafe), expect: 'OneWinner' })"
export const FIX = "checkApp('fix', race(safe))"

export const appBlock = (id: string, ...checks: string[]): string =>
  fence(`ts app id=${id}`, [SEATS, ...checks].join('\n'))

/** Has far more states than a test can wait for. */
export const ENDLESS = `const redis = createRedis()
const count = async () => {
  for (let i = 0; i < 30; i++) await redis.set('n', Number(await redis.get('n')) + 1)
}
checkApp('endless', {
  requests: { ann: count, bob: count, cid: count },
  atEnd: { Counted: async () => Number(await redis.get('n')) > 0 },
  maxStates: 100_000_000,
})`
