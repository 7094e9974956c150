/** Redeems a coupon with a conditional update. */
import type { Postgres } from 'splitbrain/app'

export const schema = 'CREATE TABLE coupons (code text PRIMARY KEY, used_by text)'

export async function redeem(db: Postgres, code: string, user: string): Promise<'redeemed' | 'used'> {
  const sql = 'UPDATE coupons SET used_by = $2 WHERE code = $1 AND used_by IS NULL'
  const { rowCount } = await db.query(sql, [code, user])
  return rowCount === 1 ? 'redeemed' : 'used'
}
