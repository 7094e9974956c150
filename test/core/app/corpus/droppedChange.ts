/**
 * Deduplication drops the last change. https://github.com/Infisical/infisical/pull/8122
 * Their fix is an option that only BullMQ has, so ours gives up the fixed id.
 */
import { checkApp, createQueue, createRedis, fakeApi } from 'splitbrain/app'

const redis = createRedis()
const jobs = createQueue()
const customer = fakeApi({
  seen: null,
  notify(version) {
    this.seen = version
  },
})

async function change(options) {
  await redis.incr('version')
  await jobs.publish('changed', options)
}

const race = (options) => ({
  requests: { ann: () => change(options), bob: () => change(options) },
  workers: { sender: () => jobs.consume(async () => customer.notify(await redis.get('version'))) },
  atEnd: { ToldLast: () => customer.seen === '2' },
})

checkApp('bug', { ...race({ id: 'webhook' }), expect: 'ToldLast' })
checkApp('fix', race({}))
