/** A message may wait in its queue until a key has expired, without any pause. */
import { checkApp, createQueue, createRedis, fakeApi } from 'splitbrain/app'

const redis = createRedis()
const jobs = createQueue()
const mailer = fakeApi({
  sent: 0,
  send() {
    this.sent++
  },
})

async function submit(expiry) {
  await redis.set('payload', 'hello', ...expiry)
  await jobs.publish('payload')
}

async function sendPayload(key) {
  if (await redis.get(key)) await mailer.send()
}

const storePayload = (...expiry) => ({
  requests: { ann: () => submit(expiry) },
  workers: { sender: () => jobs.consume(sendPayload) },
  atEnd: { Sent: () => mailer.sent === 1 },
})

checkApp('a payload that expires', { ...storePayload('EX', 60), expect: 'Sent' })
checkApp('a payload that stays', storePayload())
checkApp('a prompt delivery', { ...storePayload('EX', 60), fastCalls: true })

async function sendOnce(id, expiry) {
  if (await redis.set(`seen:${id}`, 1, ...expiry, 'NX')) await mailer.send()
}

const deduplicate = (...expiry) => ({
  requests: { ann: () => jobs.publish('a') },
  workers: { sender: () => jobs.consume((id) => sendOnce(id, expiry)) },
  always: { Once: () => mailer.sent <= 1 },
  faults: { duplicates: 1 },
})

checkApp('a duplicate after its marker has expired', { ...deduplicate('EX', 60), expect: 'Once' })
checkApp('a marker that stays', deduplicate())
