/** Buyers read a catalog, take one of two units, and leave an order and an audit row. Eight statements. */
import { checkApp, createPostgres } from 'splitbrain/app'

const db = createPostgres(`
  CREATE TABLE products (id int PRIMARY KEY, cents int NOT NULL);
  CREATE TABLE customers (name text PRIMARY KEY, discount int NOT NULL);
  CREATE TABLE stock (product int PRIMARY KEY, units int NOT NULL);
  CREATE TABLE orders (buyer text PRIMARY KEY, product int, cents int);
  CREATE TABLE audit (id serial PRIMARY KEY, who text, what text);
  INSERT INTO products VALUES (1, 500);
  INSERT INTO customers VALUES ('ann', 0), ('bob', 10), ('cat', 0), ('dan', 20), ('eve', 0);
  INSERT INTO stock VALUES (1, 2)`)

async function inTransaction(work) {
  const tx = await db.connect()
  try {
    await tx.query('BEGIN')
    const result = await work(tx)
    await tx.query('COMMIT')
    return result
  } catch (error) {
    await tx.query('ROLLBACK')
    throw error
  } finally {
    tx.release()
  }
}

async function checkOut(buyer) {
  const {
    rows: [product],
  } = await db.query('SELECT cents FROM products WHERE id = 1')
  const {
    rows: [customer],
  } = await db.query('SELECT discount FROM customers WHERE name = $1', [buyer])
  const {
    rows: [seen],
  } = await db.query('SELECT units FROM stock WHERE product = 1')
  const outcome =
    seen.units === 0
      ? 'sold out'
      : await inTransaction(async (tx) => {
          const { rowCount } = await tx.query(
            'UPDATE stock SET units = units - 1 WHERE product = 1 AND units > 0',
          )
          if (rowCount === 0) return 'sold out'
          await tx.query('INSERT INTO orders VALUES ($1, 1, $2)', [buyer, product.cents - customer.discount])
          return 'ok'
        })
  await db.query('INSERT INTO audit (who, what) VALUES ($1, $2)', [buyer, outcome])
  return outcome
}

const sold = async () => (await db.query('SELECT buyer FROM orders')).rowCount
const options = (names) => ({
  requests: Object.fromEntries(names.map((name) => [name, () => checkOut(name)])),
  always: {
    Conserved: async () => (await sold()) + (await db.query('SELECT units FROM stock')).rows[0].units === 2,
  },
  atEnd: {
    OkMeansOrder: async (results) =>
      Object.values(results).filter((one) => one === 'ok').length <= (await sold()),
  },
})
checkApp('right', { ...options(['ann', 'bob', 'cat']), faults: { crashes: 1, timeouts: 1 } })
