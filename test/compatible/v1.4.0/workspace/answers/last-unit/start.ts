/** A shop's checkout: your answer. See task.md, and run `npx splitbrain check last-unit`. */
import type { Postgres, PostgresClient } from 'splitbrain/app'

interface Clients {
  db: Postgres
}

export const schema = `
  CREATE TABLE stock (sku text PRIMARY KEY, qty int NOT NULL);
  CREATE TABLE orders (id serial PRIMARY KEY, sku text NOT NULL, buyer text NOT NULL)`

export async function buy({ db }: Clients, sku: string, buyer: string): Promise<'ordered' | 'sold out'> {
  const { rows } = await db.query('SELECT qty FROM stock WHERE sku = $1', [sku])
  if (rows[0].qty < 1) return 'sold out'
  await db.query('UPDATE stock SET qty = $2 WHERE sku = $1', [sku, rows[0].qty - 1])
  await db.query('INSERT INTO orders (sku, buyer) VALUES ($1, $2)', [sku, buyer])
  return 'ordered'
}

/** Given: runs `work` in a transaction, which commits if `work` returns, and rolls back if it throws. */
export async function transaction<const Result>(
  db: Postgres,
  work: (tx: PostgresClient) => Promise<Result>,
  isolation: 'READ COMMITTED' | 'REPEATABLE READ' | 'SERIALIZABLE' = 'READ COMMITTED',
): Promise<Result> {
  const tx = await db.connect()
  let isBroken = false
  try {
    await tx.query(isolation === 'READ COMMITTED' ? 'BEGIN' : `BEGIN ISOLATION LEVEL ${isolation}`)
    const result = await work(tx)
    await tx.query('COMMIT')
    return result
  } catch (error) {
    await tx.query('ROLLBACK').catch(() => {
      isBroken = true
    })
    throw error
  } finally {
    tx.release(isBroken)
  }
}
