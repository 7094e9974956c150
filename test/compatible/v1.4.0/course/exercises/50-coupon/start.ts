/** Redeems a coupon. */
import type { Postgres } from 'splitbrain/app'

export const schema = 'CREATE TABLE coupons (code text PRIMARY KEY, used_by text)'

export async function redeem(db: Postgres, code: string, user: string): Promise<'redeemed' | 'used'> {
  const { rows } = await db.query('SELECT used_by FROM coupons WHERE code = $1', [code])
  if (rows[0].used_by !== null) return 'used'
  await db.query('UPDATE coupons SET used_by = $2 WHERE code = $1', [code, user])
  return 'redeemed'
}
