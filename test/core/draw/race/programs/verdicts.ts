/** Checks that pass, give up or fail with an error, and races with time. */
import { checkApp, createQueue, createRedis, sleep } from 'splitbrain/app'

const redis = createRedis()
const jobs = createQueue({ attempts: 4 })

async function count() {
  const hits = await redis.incr('hits')
  if (hits > 5) await redis.del('hits')
  return hits
}

async function countUnderLease() {
  while (!(await redis.set('lease', 'held', 'EX', 30, 'NX'))) await sleep(1000)
  await redis.set('hits', Number(await redis.get('hits')) + 1)
  await redis.del('lease')
}

async function refuse() {
  await redis.get('hits')
  throw new Error('not ready')
}

const counting = {
  requests: { ann: count, bob: count },
  atEnd: { CountsBoth: async () => (await redis.get('hits')) === '2' },
}

checkApp('a pass', counting)
checkApp('too many states', { ...counting, maxStates: 2 })
checkApp('an error', { ...counting, atEnd: { Broken: ({ ann }) => ann.missing.field } })

checkApp('a pause', {
  ...counting,
  requests: { ann: countUnderLease, bob: countUnderLease },
  faults: { pauses: 1 },
})

checkApp('a dead letter', {
  requests: { ann: () => jobs.publish('job') },
  workers: { worker: () => jobs.consume(refuse) },
  atEnd: { NoneLost: () => jobs.deadLetters.length === 0 },
})

checkApp('an impatient client', {
  ...counting,
  requests: {
    async ann() {
      if (!(await Promise.race([count(), sleep(500)]))) await count()
    },
    bob: count,
  },
})

async function countOptimistically() {
  await redis.watch('hits')
  const hits = Number(await redis.get('hits')) + 1
  await redis.multi().set('hits', hits).exec()
}

checkApp('an ignored abort', {
  ...counting,
  requests: { ann: countOptimistically, bob: countOptimistically },
})
