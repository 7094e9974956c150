/** Checks outside services under timeouts and retries. */
import { checkApp, createRedis, fakeApi, oneOf, ownService } from 'splitbrain/app'

const redis = createRedis({ receipts: 0 }, { autoResendUnfulfilledCommands: false })
const bank = fakeApi({
  charges: 0,
  charge() {
    const outcome = oneOf('approved', 'declined')
    if (outcome === 'approved') this.charges += 1
    return outcome
  },
})
const receipts = ownService({
  async issue() {
    await redis.incr('receipts')
  },
})

const pay = { requests: { ann: () => bank.charge() }, always: { ChargedOnce: () => bank.charges <= 1 } }

checkApp('no retry', { ...pay, faults: { timeouts: 1 } })
checkApp('a retry', { ...pay, faults: { timeouts: 1 }, clientRetries: 1, expect: 'ChargedOnce' })
checkApp('only redis times out', {
  ...pay,
  requests: { ann: () => redis.get('receipts').then(() => bank.charge()) },
  faults: { timeouts: 1, mayTimeOut: ['redis'] },
  clientRetries: 1,
})
checkApp('a declined card', { ...pay, atEnd: { Paid: () => bank.charges === 1 }, expect: 'Paid' })
checkApp('a later read', {
  setup: () => redis.set('receipts', 10),
  requests: { ann: () => receipts.issue(), bob: () => receipts.issue() },
  afterwards: { requests: { reader: () => redis.get('receipts') } },
  atEnd: { AllCounted: ({ reader }) => reader === '12' },
})
