/** Three buyers want two units. Each makes eight calls, and nothing serializes them. */
import { checkApp, createRedis, fakeApi } from 'splitbrain/app'

const redis = createRedis({ price: 5 })
const bank = fakeApi({
  paid: [],
  charge(buyer) {
    this.paid = [...this.paid, buyer].sort()
  },
})

async function checkOut(buyer) {
  await redis.set(`order:${buyer}`, 'new')
  await redis.get('price')
  await redis.get(`cart:${buyer}`)
  if ((await redis.incr('taken')) > 2) {
    await redis.decr('taken')
    return 'sold out'
  }
  await bank.charge(buyer)
  await redis.set(`order:${buyer}`, 'paid')
  await redis.del(`cart:${buyer}`)
  await redis.set(`mail:${buyer}`, 'due')
  return 'ok'
}

checkApp('checkout', {
  requests: { a: () => checkOut('a'), b: () => checkOut('b'), c: () => checkOut('c') },
  always: { NotOversold: () => bank.paid.length < 3 },
  faults: { crashes: 1, timeouts: 1 },
})
