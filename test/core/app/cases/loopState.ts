/** A loop hasn't returned to an earlier state while anything that it can reach still changes, however well that is hidden. */
import { checkApp, createRedis, sleep } from 'splitbrain/app'

const redis = createRedis()

class Tally {
  #count = 0
  next() {
    return ++this.#count
  }
}

function* countUp() {
  for (let count = 1; ; count++) yield count
}

/** Each returns a function that returns 1, 2, 3 and so on. */
const COUNTERS = {
  'a closure'() {
    let count = 0
    return () => ++count
  },
  'a private field'() {
    const tally = new Tally()
    return () => tally.next()
  },
  'a bound method': () => Tally.prototype.next.bind(new Tally()),
  'a generator'() {
    const counts = countUp()
    return () => counts.next().value
  },
  'a WeakMap'() {
    const counts = new WeakMap([[Tally, 0]])
    return () => counts.set(Tally, counts.get(Tally) + 1).get(Tally)
  },
  'a regular expression'() {
    const dots = /./g
    return () => dots.exec('.........').index + 1
  },
  'a typed array'() {
    const counts = new Uint8Array(1)
    return () => ++counts[0]
  },
  'the receiver of a bound built-in': () => Array.prototype.push.bind([], 0),
}

for (const [name, makeCounter] of Object.entries(COUNTERS))
  checkApp(`a count in ${name}`, {
    requests: {
      async ann() {
        const count = makeCounter()
        while (!(await redis.get('done'))) {
          if (count() > 5) return 'gave up'
          await sleep(10)
        }
        return 'done'
      },
      bob: () => redis.set('done', '1'),
    },
    atEnd: { Patient: ({ ann }) => ann === 'done' },
    expect: 'Patient',
  })

checkApp('a generator function that never runs hides nothing', {
  requests: {
    async ann() {
      while (!(await redis.get('done'))) await sleep(10)
      return 'done'
    },
    bob: () => redis.set('done', '1'),
  },
  atEnd: { Patient: ({ ann }) => ann === 'done' },
  maxStates: 100,
})
