/** The last unit is sold twice. https://github.com/awesto/django-shop/issues/888 */
import { checkApp, createPostgres } from 'splitbrain/app'
import { countRows, inTransaction, selectOne } from './shared.ts'

const db = createPostgres(`
  CREATE TABLE products (id int PRIMARY KEY, quantity int);
  CREATE TABLE orders (id serial PRIMARY KEY, buyer text);
  INSERT INTO products VALUES (1, 1)`)

function checkOut(buyer, lock) {
  return inTransaction(db, async (tx) => {
    const { rows } = await tx.query(`SELECT quantity FROM products WHERE id = 1 ${lock}`)
    if (rows[0].quantity < 1) return 'sold out'
    await tx.query('UPDATE products SET quantity = $1 WHERE id = 1', [rows[0].quantity - 1])
    await tx.query('INSERT INTO orders (buyer) VALUES ($1)', [buyer])
    return 'ordered'
  })
}

async function Conserved() {
  const { quantity } = await selectOne(db, 'SELECT quantity FROM products')
  return quantity + (await countRows(db, 'orders')) === 1
}

const race = (lock) => ({
  requests: { ann: () => checkOut('ann', lock), bob: () => checkOut('bob', lock) },
  always: { Conserved },
  faults: { crashes: 1, timeouts: 1 },
})

checkApp('bug', { ...race(''), expect: 'Conserved' })
checkApp('fix', race('FOR UPDATE'))
