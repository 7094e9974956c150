/** A request handler that creates its own client. */
import { Pool } from 'pg'

const pool = new Pool({ connectionString: process.env.DATABASE_URL })

export async function reserve() {
  const { rowCount } = await pool.query('UPDATE stock SET free = free - 1 WHERE free > 0')
  return rowCount === 1
}

export async function reserveAfterReading() {
  const { rows } = await pool.query('SELECT free FROM stock')
  if (rows[0].free === 0) return false
  await pool.query('UPDATE stock SET free = free - 1')
  return true
}
