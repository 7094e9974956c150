/** The rules of the task, and a monitor that bounds the content of each bucket while the clock jumps. */
import { move, type Specification } from 'splitbrain/checks'

export const rules = {
  reply: {
    says: 'Reply to every `call` exactly once, from its handler.',
    hint: 'Every path through the handler needs exactly one ctx.reply(message, ...).',
  },
  own: {
    says: 'Each customer has a separate bucket, which starts with `burst` tokens.',
    hint: 'Keep one bucket per message.from in a Map. Create it with exactly burst tokens, refuse when none is left, and never forget one that is not full.',
  },
  take: {
    says: "A call takes one token from its customer's bucket and gets `call_ok`; if there is no whole token, it gets `call_refused` and costs nothing.",
    hint: 'Admit a call if at least one whole token is left, and subtract the token only in that case.',
    section: 'Rate limiting',
    card: 'if `tokens ≥ 1`: take one and admit the call',
  },
  refill: {
    says: "A bucket that isn't full gains a token every `everyMs` milliseconds, no matter how often its customer calls.",
    hint: 'Follow the progress toward the next token through each call. One token takes exactly everyMs, and progress must not be discarded, counted twice, or saved up while the bucket is full.',
    section: 'Rate limiting',
    card: 'set `tokens` to `min(capacity, tokens + rate × (now - last))`',
  },
  full: {
    says: 'A full bucket gains nothing: it never holds more than `burst` tokens, and its next token arrives `everyMs` after the call that takes one out.',
    hint: 'Cap the bucket at burst before you take a token, and discard all the time during which it was full, even a fraction of an interval.',
    section: 'Rate limiting',
    card: 'set `tokens` to `min(capacity, tokens + rate × (now - last))`',
  },
  forward: {
    says: 'When the clock jumps forward, a bucket may fill up early, but it must not lose tokens or exceed `burst`.',
    hint: 'Treat a jump forward like a long idle period: refill, and cap the result at burst.',
  },
  back: {
    says: "When the clock jumps back, a bucket gains no extra tokens, keeps the tokens that it held after its customer's last call, and refills normally from that customer's next call at the latest.",
    hint: 'ctx.now() minus a stored time can be negative. Count that as 0, and store the new time even if you refuse the call.',
  },
}

type Rule = (typeof rules)[keyof typeof rules]
type Reply = { type: 'call_ok' | 'call_refused' }

/** The bounds on a bucket's content after its customer's last call, in milliseconds: a token is `everyMs`. */
interface Bucket {
  least: number
  most: number
  atMs: number
  /** The directions in which the clock has jumped since that call. */
  readonly jumps: Set<'forward' | 'back'>
  /** The rule behind the latest change of the content, other than by a call. */
  rule: Rule
  /** Whether the bucket has ever filled up again, which discards the progress toward the next token. */
  hasFilledUp: boolean
}

/** The fractions of a token that an answer may lose in each refill, or hand out early, by rounding. */
const [LOST, EARLY] = [1e-6, 1e-3]
const HOUR_MS = 3_600_000
const NAMES = ['ann', 'bob', 'ann2', 'an', 'Ann', 'a b', '1', '01']

/** Check a steady clock first, so that only a bug in handling jumps is blamed on the clock. */
export const specification = (
  clock: 'steady' | 'jumping',
): Specification<{ type: 'call' }, Reply, never> => ({
  node: 'limiter',
  rules,
  sends: { call_ok: {}, call_refused: {} },
  outputs: {},
  crashes: false,
  duplicates: false,
  waitsMs: [1, 10, 1000],
  restMs: 1,
  calls: 7000,
  setup(trial, random) {
    const burst = random.choose([2, 1, 2, 3, 3, 5, 12, 101])
    const everyMs = random.choose([100, 100, 30, 7, 1000, 1500, 50_000, HOUR_MS])
    const customers = random.sample(NAMES, random.choose([1, 1, 2, 3]))
    const jumps =
      clock === 'jumping' ? [-HOUR_MS, HOUR_MS, -5 * everyMs, -everyMs, everyMs, -3, -30 * HOUR_MS] : []
    const fullMs = burst * everyMs
    const buckets = new Map<string, Bucket>()
    let pending: { readonly client: string; readonly n: number } | null = null
    let wasAdmitted = false
    let lastCustomer = ''

    const call = (customer: string): void => void trial.deliver(customer, { type: 'call' })
    const drain = (customer: string): void => {
      do call(customer)
      while (wasAdmitted)
    }
    const jump = (ms: number): void => {
      trial.setClock(ms)
      for (const bucket of buckets.values()) bucket.jumps.add(ms < 0 ? 'back' : 'forward')
    }
    const refill = (bucket: Bucket): void => {
      const passedMs = trial.now - bucket.atMs
      const hasSeenJump = bucket.rule === rules.back || bucket.rule === rules.forward
      if (passedMs > 0 && !hasSeenJump)
        bucket.rule = bucket.least + passedMs > fullMs ? rules.full : rules.refill
      bucket.hasFilledUp ||= bucket.least + passedMs > fullMs
      for (const jump of bucket.jumps) bucket.rule = rules[jump]
      if (bucket.jumps.has('back')) bucket.least -= bucket.least % everyMs
      else if (passedMs > 0) bucket.least = Math.min(fullMs, bucket.least + passedMs - LOST * everyMs)
      bucket.most = bucket.jumps.has('forward') ? fullMs : Math.min(fullMs, bucket.most + passedMs)
      bucket.atMs = trial.now
      bucket.jumps.clear()
    }
    const tokens = (ms: number): number => Math.round((1000 * ms) / everyMs) / 1000

    return {
      identity: { self: 'limiter', peers: [], config: { burst, everyMs } },
      moves: {
        call: move(4, () => customers, call),
        drain: move(2, () => customers, drain),
        wait: move(4, (random) => {
          const intervals = random.choose([1, 0.3, 0.5, 0.7, 1.5, 2, 2.5, 4, burst, burst + 0.5, 3 * burst])
          trial.wait(Math.round(intervals * everyMs) + random.choose([0, 0, 1, -1]))
        }),
        jump: move(1, () => jumps, jump),
        refillAfterJump: move(
          1,
          () => jumps,
          (ms, random) => {
            const customer = random.choose(customers)
            random.choose([drain, call])(customer)
            jump(ms)
            random.choose([drain, call])(customer)
            trial.wait(everyMs + 1)
            drain(customer)
          },
        ),
        // The limits keep an answer with one repeating timer per customer from firing too often.
        crowd: move(
          0.15,
          () => (everyMs >= 1000 && burst <= 5 && buckets.size <= customers.length ? [12, 130] : []),
          (count, random) => {
            for (let n = 1; n <= count; n++) call(`c${n}`)
            if (jumps.length > 0 && random.chance(0.5)) jump(random.choose(jumps))
            for (const customer of [`c${count + 1}`, `c${count}`, 'c1']) drain(customer)
          },
        ),
      },
      mayInterrupt: () => true,
      received({ from, op }) {
        pending = op
        if (buckets.has(from)) refill(buckets.get(from)!)
        else
          buckets.set(from, {
            least: fullMs,
            most: fullMs,
            atMs: trial.now,
            jumps: new Set(),
            rule: rules.own,
            hasFilledUp: false,
          })
      },
      sent({ to, body: { type }, op }) {
        const isAwaited = pending?.client === to && pending.n === op?.n
        trial.must(isAwaited, rules.reply, `limiter sent ${type} to ${to}, who wasn't waiting for a reply`)
        pending = null
        const bucket = buckets.get(to)!
        const { least, most, rule } = bucket
        // Shrinking removes a crowd that doesn't matter, so one that remains has displaced this bucket.
        const isAfterOthers = (lastCustomer !== to && most === 0) || buckets.size > customers.length
        lastCustomer = to
        wasAdmitted = type === 'call_ok'
        if (wasAdmitted) {
          const hasHeadStart = rule === rules.refill && bucket.hasFilledUp && most > 0
          trial.must(
            most >= everyMs * (1 - EARLY),
            isAfterOthers ? rules.own : rule === rules.own ? rules.take : hasHeadStart ? rules.full : rule,
            () => `limiter admitted a call from ${to}, whose bucket held at most ${tokens(most)} tokens`,
          )
          Object.assign(bucket, { least: Math.max(0, least - everyMs), most: Math.max(0, most - everyMs) })
        } else {
          trial.must(
            least < everyMs,
            rule === rules.full ? rules.refill : rule,
            () =>
              `limiter refused a call from ${to}, although the bucket's token count was at least ${tokens(least)}`,
          )
          bucket.most = Math.min(most, everyMs)
        }
      },
      handled() {
        trial.must(pending === null, rules.reply, () => `limiter did not reply to ${pending!.client}`)
      },
    }
  },
})
