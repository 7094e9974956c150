/** What most applications have somewhere. */

export const UNLOCK = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end`

export async function inTransaction(pool, work, begin = 'BEGIN') {
  const tx = await pool.connect()
  try {
    await tx.query(begin)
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

export async function countRows(db, from) {
  const { rows } = await db.query(`SELECT count(*) FROM ${from}`)
  return Number(rows[0].count)
}

export async function selectOne(db, sql, values?) {
  const { rows } = await db.query(sql, values)
  return rows[0]
}
