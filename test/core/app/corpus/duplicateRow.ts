/** A uniqueness validation lets duplicates in. https://github.com/bikeindex/bike_index/pull/3496 */
import { checkApp, createPostgres } from 'splitbrain/app'
import { countRows, selectOne } from './shared.ts'

const TABLE = 'CREATE TABLE domains (id serial PRIMARY KEY, name text, deleted_at timestamptz)'
const plain = createPostgres(TABLE)
const indexed = createPostgres(
  `${TABLE}; CREATE UNIQUE INDEX live ON domains (name) WHERE deleted_at IS NULL`,
)

async function findOrCreate(db, name) {
  const find = () => selectOne(db, 'SELECT id FROM domains WHERE name = $1 AND deleted_at IS NULL', [name])
  try {
    return (
      (await find()) ?? (await selectOne(db, 'INSERT INTO domains (name) VALUES ($1) RETURNING id', [name]))
    )
  } catch (error) {
    if (error.code === '23505') return find()
    throw error
  }
}

const race = (db) => ({
  requests: { ann: () => findOrCreate(db, 'a.example'), bob: () => findOrCreate(db, 'a.example') },
  always: { OneRow: async () => (await countRows(db, 'domains')) <= 1 },
})

checkApp('bug', { ...race(plain), expect: 'OneRow' })
checkApp('fix', race(indexed))
