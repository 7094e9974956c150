/** Redeems a coupon under a row lock. */
import type { Postgres } from 'splitbrain/app'

export const schema = 'CREATE TABLE coupons (code text PRIMARY KEY, used_by text)'

export async function redeem(db: Postgres, code: string, user: string): Promise<'redeemed' | 'used'> {
  const tx = await db.connect()
  await tx.query('BEGIN')
  const { rows } = await tx.query('SELECT used_by FROM coupons WHERE code = $1 FOR UPDATE', [code])
  if (rows[0].used_by === null) await tx.query('UPDATE coupons SET used_by = $2 WHERE code = $1', [code, user])
  await tx.query('COMMIT')
  tx.release()
  return rows[0].used_by === null ? 'redeemed' : 'used'
}
