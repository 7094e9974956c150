/** Redeems a coupon once through Prisma, or twice if BUG is set. Prisma reads the included relations in parallel. */
import { PrismaPg } from '@prisma/adapter-pg'
import { PrismaClient } from './client/client.ts'

globalThis.prisma ??= new PrismaClient({
  adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }),
})
export const { prisma } = globalThis

export async function redeem(id: number, owner: string) {
  const coupon = await prisma.coupon.findUnique({ where: { id }, include: { shops: true, rules: true } })
  if (coupon.owner) return false
  const where = process.env.BUG ? { id } : { id, owner: null }
  return (await prisma.coupon.updateMany({ where, data: { owner } })).count === 1
}
