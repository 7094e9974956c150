/**
 * An automatic recharge bills again and again, as Twilio's did in July 2013.
 * https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html
 * Here single writes fail, whereas their store stayed read-only, and the fix is not theirs either.
 */
import { checkApp, createRedis, fakeApi } from 'splitbrain/app'

const redis = createRedis({ credited: 0 })
const bank = fakeApi({
  charges: [],
  charge(key) {
    if (key === null || !this.charges.includes(key)) this.charges.push(key)
  },
})

async function recharge(makeKey) {
  const credited = Number(await redis.get('credited'))
  if (credited >= 10) return
  await bank.charge(makeKey(credited))
  await redis.set('credited', credited + 10)
}

const race = (makeKey) => ({
  requests: { billing: () => recharge(makeKey) },
  always: { ChargedOnce: () => bank.charges.length <= 1 },
  faults: { timeouts: 2, mayTimeOut: ['redis'] },
  clientRetries: 2,
})

checkApp('bug', { ...race(() => null), expect: 'ChargedOnce' })
checkApp(
  'fix',
  race((credited) => `after-${credited}`),
)
