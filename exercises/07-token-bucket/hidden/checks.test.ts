/** The hidden checks of the token bucket, ordered by level. */
import {
  byHand,
  conforming,
  explored,
  inTwoSeries,
  runSeed,
  type ScriptedRun,
  scenariosOn,
  type TaskRule,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { cluster, isLetIn, letIn, protocol, setClock, start } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const HOUR_MS = 3_600_000
const ROUNDING_HINT =
  'One missing token suggests a rounding error: in floating point, ten times 0.1 adds up to less than 1. Count whole milliseconds instead.'

function expectLetIn(run: ScriptedRun, calls: number, wanted: number, when: string, rule: TaskRule): void {
  const found = letIn(run, calls)
  // The cap on a full bucket can only explain too many admissions.
  const broken = rule === rules.full && found < wanted ? rules.refill : rule
  if (found !== wanted)
    run.fail(`${when}: the limiter admitted ${found} of ${calls} calls instead of ${wanted}`, broken)
}

describe('one call', () => {
  test('admits a burst and then refuses', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Rate limiting',
      expected:
        'a new customer makes ten calls at once: `burst` of them are admitted, and the rest are refused',
      why: 'the bucket starts full, and each call takes one token',
      hints: [
        'How many tokens does a new bucket hold?',
        'Start with ctx.config.burst. Take one per call, and refuse the call if none is left.',
      ],
    },
  }, () => {
    for (const burst of [2, 1, 7]) expectLetIn(start({ burst }), 10, burst, `burst is ${burst}`, rules.own)
  })

  test('refills one token per interval', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Rate limiting',
      expected:
        'an empty bucket admits one call after everyMs and no earlier, and two calls after two intervals',
      why: 'a limiter that never refills causes an outage',
      hints: [
        'How much time has passed since the last call?',
        'Store ctx.now() with each bucket. The elapsed time divided by everyMs is the number of new tokens.',
      ],
    },
  }, () => {
    for (const everyMs of [100, 30, 50_000]) {
      const after = (ms: number) => {
        const run = start({ everyMs })
        letIn(run, 2)
        return run.wait(ms)
      }
      const early = Math.floor(0.99 * everyMs)
      expectLetIn(after(early), 1, 0, `${early} ms after the bucket was emptied`, rules.refill)
      expectLetIn(after(everyMs), 1, 1, `${everyMs} ms after the bucket was emptied`, rules.refill)
      expectLetIn(after(2 * everyMs), 2, 2, `${2 * everyMs} ms after the bucket was emptied`, rules.refill)
    }
    const many = start({ burst: 7 })
    letIn(many, 7)
    expectLetIn(many.wait(450), 7, 4, '450 ms after seven tokens were used', rules.refill)
  })
})

describe('one outage', () => {
  test('caps the bucket at burst', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Rate limiting',
      expected: 'after an idle hour, ten calls arrive at once and `burst` of them are admitted',
      why: "otherwise a customer who was idle overnight could send a whole night's calls at once",
      hints: [
        'What happens to a token that arrives when the bucket is full?',
        'If you admit too many calls, cap the count with Math.min(burst, ...). If you admit too few, check that a whole hour fits in your arithmetic.',
      ],
    },
  }, () => {
    const run = start({ burst: 3, everyMs: 10_000 })
    letIn(run, 1)
    expectLetIn(run.wait(HOUR_MS), 10, 3, 'after an hour without a call', rules.full)
  })

  test('takes no token for a refused call', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Rate limiting',
      expected: 'an empty bucket refuses fifty calls, and admits one everyMs later',
      why: 'a refused call does no work, so it costs no token',
      hints: ['Can your token count become negative?', 'Take a token only when you admit the call.'],
    },
  }, () => {
    const run = start()
    letIn(run, 52)
    expectLetIn(run.wait(100), 2, 1, '100 ms after fifty calls were refused', rules.take)
  })

  test('accumulates fractions of a token between frequent calls', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Rate limiting',
      expected:
        'a customer calls every 30 ms or every 70 ms for 2.1 s. With a token every 100 ms, 23 calls are admitted: two from the initial burst, and one per interval',
      why: 'if each call discards the time since the previous one, a frequent caller is never admitted',
      hints: [
        'How much of a token is 30 ms worth, and where do you keep it?',
        "It is 0.3 tokens. Don't round it away, even when you refuse the call.",
        'Sums of fractions have rounding errors. Counting in milliseconds avoids them.',
      ],
    },
  }, () => {
    for (const gapMs of [30, 70]) {
      const run = start()
      let found = 0
      for (let at = 0; at <= 2100; at += gapMs) {
        if (isLetIn(run)) found++
        run.wait(gapMs)
      }
      if (found !== 23)
        run.fail(
          `a customer called every ${gapMs} ms for 2.1 s, and was admitted ${found} times instead of 23`,
          found === 22 ? { ...rules.refill, hint: ROUNDING_HINT } : rules.refill,
        )
    }
  })

  test('allows no double burst at a window boundary', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Rate limiting',
      expected: 'whenever a full bucket is emptied, a call 20 ms later is refused',
      why: 'if tokens come back at fixed times, twice the burst gets through around each of those times',
      hints: [
        'At what times do your buckets gain tokens?',
        'Each bucket has its own schedule, which starts when a token is taken from the full bucket.',
      ],
    },
  }, () => {
    for (let at = 0; at < 400; at += 10) {
      const run = start().wait(at)
      expectLetIn(run, 3, 2, `at ${at} ms`, rules.own)
      expectLetIn(run.wait(20), 3, 0, `at ${at + 20} ms, 20 ms later`, rules.full)
    }
  })

  test('gives each customer a bucket', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Rate limiting',
      expected: 'after ann has used all her tokens, bob, ann2 and an are still admitted',
      why: "one customer's runaway script must not lock out everyone else",
      hints: ['Whose tokens does a call take?', 'Keep one bucket per message.from, for example in a Map.'],
    },
  }, () => {
    const run = start()
    letIn(run, 5, 'ann')
    for (const customer of ['bob', 'ann2', 'an']) {
      const found = letIn(run, 3, customer)
      if (found !== 2)
        run.fail(`${customer} was a new customer, and ${found} of three calls were admitted instead of 2`)
    }
  })

  test('keeps refilling after the clock jumps back', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Rate limiting',
      expected:
        'the clock jumps back by an hour or by 500 ms. The bucket keeps its tokens, and from the next call on it gains one every everyMs',
      why: 'otherwise nobody is admitted for an hour, because the last call appears to be in the future',
      hints: [
        'What is ctx.now() minus the time of the last call?',
        'It is negative. Count it as 0, and store the new time.',
      ],
    },
  }, () => {
    for (const backMs of [HOUR_MS, 500]) {
      const full = setClock(start().wait(1000), -backMs)
      expectLetIn(full, 3, 2, 'the bucket was full, and the clock jumped back', rules.back)
      const one = start().wait(1000)
      letIn(one, 1)
      expectLetIn(setClock(one, -backMs), 3, 1, 'one token was left, and the clock jumped back', rules.back)
      const none = start().wait(1000)
      letIn(none, 2)
      letIn(setClock(none, -backMs).wait(10), 1)
      expectLetIn(none.wait(100), 3, 1, '100 ms after the first call since the clock jumped back', rules.back)
      expectLetIn(none.wait(200), 3, 2, 'another 200 ms later', rules.back)
    }
  })
})

/** Returns a seeded generator of integers from 0 up to, but excluding, `below`. */
function diceOf(seed: number): (below: number) => number {
  let state = seed
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * below)
  }
}

/** The bounds on a bucket's content after the last call, in milliseconds, and the clock's jumps since then. */
interface Bounds {
  least: number
  most: number
  atUs: number
  wasSetBack: boolean
  wasSetForwards: boolean
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Rate limiting',
      expected:
        'the limiter follows every rule, whatever its limits, the timing of the calls and the jumps of the clock',
      why: 'the shop relies on the limit, and its customers on their tokens',
      hints: [
        "Follow this customer's calls through the trace, and work out the bucket's content after each one.",
      ],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(specification('steady'))).toHold()
      expect(conforming(specification('jumping'))).toHold()
    })
    expectRulesAtLargeSizes()
  })

  test('enforces the limit in random runs with clock jumps', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Rate limiting',
      expected:
        'three customers call at random times while the clock jumps in both directions. In 30 random runs, a call is admitted exactly when there is a token for it',
      why: 'operators and NTP both step clocks, often at a bad moment',
      hints: [
        "Follow this customer's calls through the trace. How many tokens should be left after each one? A jump of the clock must not take any away.",
        'If the clock jumped forward, the bucket may fill up, but no further. If it jumped back, the bucket keeps its tokens.',
      ],
    },
  }, () => {
    for (let n = 0; n < 30; n++) {
      const roll = diceOf(runSeed() * 1009 + n)
      const run = start({ burst: 3 })
      const customers = ['ann', 'bob', 'carl']
      const buckets = customers.map((): Bounds => ({ ...FULL }))
      for (let step = 0; step < 60; step++) {
        run.wait(roll(4) * roll(60))
        if (roll(12) === 0) {
          const isBack = roll(2) === 0
          setClock(run, (isBack ? -1 : 1) * (1 + roll(HOUR_MS)))
          for (const bucket of buckets) bucket[isBack ? 'wasSetBack' : 'wasSetForwards'] = true
        }
        const who = roll(3)
        buckets[who] = afterCall(run, customers[who]!, buckets[who]!)
      }
    }
  })
})

const [FULL_MS, EVERY_MS] = [300, 100]
const FULL: Bounds = { least: FULL_MS, most: FULL_MS, atUs: 0, wasSetBack: false, wasSetForwards: false }

/** Makes a call, and fails if no content within the bucket's bounds explains the reply. */
function afterCall(run: ScriptedRun, customer: string, bucket: Bounds): Bounds {
  const atUs = run.world.timeUs
  const passedMs = (atUs - bucket.atUs) / 1000
  // A jump back may hide the time since the last call, and a jump forward may exaggerate it.
  const least = Math.min(FULL_MS, bucket.least + (bucket.wasSetBack ? -(bucket.least % EVERY_MS) : passedMs))
  const most = bucket.wasSetForwards ? FULL_MS : Math.min(FULL_MS, bucket.most + passedMs)
  const isAdmitted = isLetIn(run, customer)
  if (isAdmitted && most < EVERY_MS) run.fail(`${customer} was admitted without a token`)
  if (!isAdmitted && least >= EVERY_MS) run.fail(`${customer} was refused although the bucket held a token`)
  const after = isAdmitted
    ? { least: Math.max(0, least - EVERY_MS), most: most - EVERY_MS }
    : { least, most: Math.min(most, EVERY_MS) }
  return { ...FULL, ...after, atUs }
}

describe('every schedule', () => {
  test('limits each customer separately in every call order', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Rate limiting',
      expected:
        "each bucket holds one token and doesn't refill. ann calls twice and three others call once: in every order, only ann's second call is refused. Forty other customers make no difference",
      why: "calls from all customers are interleaved, and one customer's calls must not reset another's bucket",
      hints: [
        "What happened to the first customer's bucket while the others called?",
        "Keep every bucket that isn't full.",
      ],
    },
  }, () => {
    const busy = start()
    letIn(busy, 2, 'ann')
    for (let n = 1; n <= 40; n++) letIn(busy, 1, `c${n}`)
    if (isLetIn(busy, 'ann'))
      busy.fail('ann had no tokens left, but was admitted at the same instant after 40 others had called')
    const call = { to: 'limiter', body: { type: 'call' } }
    const clients = { ann: [call, call], bob: [call], carl: [call], dora: [call] }
    const run = byHand(cluster({ burst: 1, everyMs: HOUR_MS, clients }))
    expect(explored(run, { budgets: { timeouts: 0 } })).toHold()
  })
})
