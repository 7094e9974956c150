/** Passes with a warning, because no check shows that its invariant can fail. */
import { checkApp, createRedis } from 'splitbrain/app'

const redis = createRedis()

checkApp('one request', {
  requests: { ann: () => redis.incr('visits') },
  atEnd: { Answered: ({ ann }) => ann === 1 },
})
