/** A request may start at any time. */
import { checkApp, createPostgres, createRedis, fakeApi, sleep } from 'splitbrain/app'

const redis = createRedis({ hits: '0' })

async function readThenWrite() {
  await redis.set('hits', Number(await redis.get('hits')) + 1)
}

function countHits(hit, ms) {
  return {
    requests: { ann: () => sleep(ms).then(hit), bob: hit },
    atEnd: { Two: async () => (await redis.get('hits')) === '2' },
  }
}

for (const ms of [1000, 1001, 86_400_000]) {
  checkApp(`a sleep of ${ms} ms hides no race`, { ...countHits(readThenWrite, ms), expect: 'Two' })
  checkApp(`nor does one of ${ms} ms with fastCalls`, {
    ...countHits(readThenWrite, ms),
    fastCalls: true,
    expect: 'Two',
  })
}
checkApp(
  'INCR counts both',
  countHits(() => redis.incr('hits'), 1001),
)

const bank = fakeApi({
  keys: [],
  charge(key) {
    if (!this.keys.includes(key)) this.keys.push(key)
  },
})

function retryCharge(makeKey) {
  return {
    requests: { ann: () => bank.charge(makeKey(Math.floor(Date.now() / 60_000))) },
    always: { Once: () => bank.keys.length <= 1 },
    faults: { timeouts: 1 },
    clientRetries: 1,
  }
}

checkApp('a retry comes in a later minute', {
  ...retryCharge((minute) => `order-1-${minute}`),
  expect: 'Once',
})
checkApp(
  'the key leaves out the time',
  retryCharge(() => 'order-1'),
)

async function useTokenThrice() {
  const uses = []
  for (const ms of [300, 300, 0]) {
    uses.push(await redis.exists('token'))
    await sleep(ms)
  }
  return uses.join('')
}

checkApp('a request starts so that a TTL ends during its second sleep', {
  setup: () => redis.set('token', '1', 'EX', 60),
  requests: { ann: useTokenThrice },
  atEnd: { NotOnlyTheLast: ({ ann }) => ann !== '110' },
  expect: 'NotOnlyTheLast',
})

const db = createPostgres(`CREATE TABLE coupons (expires_at timestamptz, used_at timestamptz);
                           INSERT INTO coupons VALUES (now() + interval '7 days', NULL)`)

function redeem(condition) {
  const countLate = async () => (await db.query('SELECT 1 FROM coupons WHERE used_at > expires_at')).rowCount
  return {
    requests: { ann: () => db.query(`UPDATE coupons SET used_at = now() WHERE ${condition}`) },
    always: { InTime: async () => (await countLate()) === 0 },
  }
}

checkApp('a request comes after a deadline that it never tests', {
  ...redeem('used_at IS NULL'),
  expect: 'InTime',
})
checkApp('it tests the deadline', redeem('used_at IS NULL AND now() < expires_at'))
