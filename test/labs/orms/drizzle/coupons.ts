/** Redeems a coupon once through Drizzle on postgres.js, or twice if BUG is set. */
import { and, eq, isNull } from 'drizzle-orm'
import { integer, pgTable, text } from 'drizzle-orm/pg-core'
import { drizzle } from 'drizzle-orm/postgres-js'
import postgres from 'postgres'

const coupons = pgTable('coupons', { id: integer(), owner: text() })
export const orm = drizzle(postgres(process.env.DATABASE_URL))

export async function redeem(id: number, owner: string) {
  const [coupon] = await orm.select().from(coupons).where(eq(coupons.id, id))
  if (coupon.owner) return false
  const where = and(eq(coupons.id, id), process.env.BUG ? undefined : isNull(coupons.owner))
  return (await orm.update(coupons).set({ owner }).where(where).returning()).length === 1
}
