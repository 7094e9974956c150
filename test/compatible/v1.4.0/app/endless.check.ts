/** Gives up, because every order of the writes ends in a different state. */
import { checkApp, createRedis } from 'splitbrain/app'

const redis = createRedis()

async function append(name: string) {
  for (let i = 0; i < 3; i++) await redis.rpush('log', name)
}

checkApp('too many orders', {
  requests: { ann: () => append('ann'), bob: () => append('bob') },
  atEnd: { AllAppended: async () => (await redis.llen('log')) === 6 },
  maxStates: 5,
})
