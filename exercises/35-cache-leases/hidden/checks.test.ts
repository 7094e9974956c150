/** The hidden checks of the cache, ordered by level. */
import { conforming, explored, inTwoSeries, scenariosOn, simulated } from 'splitbrain/checks'
import { expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, type Past } from '../../shared/pasts.ts'
import {
  cluster,
  fill,
  get,
  invalidate,
  LEASE_MS,
  lease,
  protocol,
  quiet,
  TTL_MS,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

test('returns the value that was filled', {
  meta: {
    rung: 1,
    points: 1,
    section: 'The cache-aside pattern',
    expected:
      'a get misses, a fill with its token stores a value, and the next get hits, even if the value is empty or null',
    why: 'if missing rows are not cached, every request for them reaches the database',
    hints: [
      'What does the cache have to remember between the miss and the fill?',
      'Store the token with the key, and replace it with the value when the fill arrives.',
    ],
  },
}, () => {
  for (const filled of ['A', '', null]) {
    const run = quiet()
    fill(run, lease(run), filled)
    const shown = JSON.stringify(filled)
    const { value } = get(run, 'hit', `after a fill of ${shown}`, rules.hit)
    if (value !== filled)
      run.fail(`the fill was ${shown}, but the hit was ${JSON.stringify(value)}`, rules.hit)
  }
})

/** An invalidation of a key that is not cached gets its reply, and leaves the other keys alone. */
function invalidatesOneKey(): void {
  const run = quiet()
  lease(run)
  invalidate(run, 'y')
  get(run, 'wait', 'after an invalidate of another key', {
    ...rules.wait,
    hint: 'Keys are independent. An invalidate removes the value or lease of its own key only.',
  })
}

/** After a dozen leases, the first token may be a prefix of the current one. */
function comparesWholeTokens(): void {
  const run = quiet()
  const first = lease(run)
  for (let n = 2; n <= 12; n++) {
    invalidate(run)
    lease(run)
    fill(run, first, 'old')
    get(run, 'wait', `after a fill with the token of lease 1 during lease ${n}`, rules.fill)
  }
}

test('rejects a fill that an invalidation has overtaken', {
  meta: {
    rung: 2,
    points: 2,
    section: 'Leases on a miss',
    expected:
      'a reader misses, and the key is invalidated before its fill arrives. The fill is ignored, even if another reader has a lease by then',
    why: 'the reader may have fetched the row before the update',
    hints: [
      'What should an invalidate do if no value is cached yet?',
      'Revoke the lease, and accept a fill only if it has the token of the current lease.',
    ],
  },
}, () => {
  const run = quiet()
  const old = lease(run)
  invalidate(run)
  lease(run.branch(), 'after an invalidate during a lease', rules.invalidate)
  fill(run, old, 'old')
  const current = lease(run, 'after an invalidate and a late fill', {
    ...rules.fill,
    hint: 'The invalidate must revoke the token, and a fill for a key that has no lease must change nothing, even if the key is empty.',
  })
  fill(run, old, 'old')
  fill(run, current, 'new')
  const { value } = get(run, 'hit', 'after fills with a revoked token and the current one', rules.fill)
  if (value !== 'new') run.fail('the cache stored the fill whose token had been revoked', rules.fill)
  invalidate(run)
  let token = lease(run, 'after an invalidate of a cached value', rules.invalidate)
  for (const falsy of [null, '']) {
    fill(run, token, falsy)
    invalidate(run)
    token = lease(run, `after an invalidate of a cached ${JSON.stringify(falsy)}`, {
      ...rules.invalidate,
      hint: 'null and the empty string are cached values too. Delete the entry without testing its value.',
    })
  }
})

test('grants one lease at a time until it expires', {
  meta: {
    rung: 2,
    points: 2,
    section: 'Cache stampedes',
    expected:
      'while one reader holds the lease, the others get wait. If it never fills the key, another reader gets a lease after leaseMs',
    why: 'one query per key prevents a stampede, but a crashed reader must not block the key forever',
    hints: [
      'What happens if the holder of the lease never sends its fill?',
      'Start a timer with each lease, and do not extend it when you reply with wait.',
    ],
  },
}, () => {
  const run = quiet()
  const expired = lease(run)
  run.wait(0.8 * LEASE_MS)
  get(run, 'wait', '80 ms into a lease of 100 ms', rules.wait)
  run.wait(0.4 * LEASE_MS)
  lease(run.branch(), '120 ms after a lease of 100 ms began', {
    ...rules.expiry,
    hint: 'Give each lease a deadline of leaseMs when you grant it, and do not extend it when you reply with wait.',
  })
  fill(run, expired, 'late')
  lease(run, 'after a fill whose lease had expired', {
    ...rules.expiry,
    hint: 'A fill has to check the deadline of its lease too, because an expired token no longer matches.',
  })
  invalidatesOneKey()
  comparesWholeTokens()
})

/** A duplicate of the fill arrives shortly before the value expires. */
function keepsTheTtlOnADuplicate(): void {
  const run = quiet()
  const token = lease(run)
  fill(run, token, 'A')
  fill(run.wait(900), token, 'A')
  lease(
    run.wait(200),
    '1100 ms after a fill with a TTL of 1000 ms, and 200 ms after its duplicate',
    rules.fill,
  )
}

function expiresAHotKey(): void {
  const filled = quiet()
  fill(filled, lease(filled), 'A')
  const hits: Past = {
    says: 'many hits on that key',
    play(run) {
      while (run.world.timeUs < filled.world.timeUs + 0.9 * TTL_MS * 1000)
        get(run.wait(5), 'hit', 'before the end of the TTL', rules.hit)
    },
  }
  afterPasts(filled, [hits], (run) =>
    lease(run.wait(0.2 * TTL_MS), '1100 ms after a fill with a TTL of 1000 ms', rules.expiry),
  )
}

test('expires a value after its TTL', {
  meta: {
    rung: 2,
    points: 1,
    section: 'What real systems do',
    expected: 'a value stays cached for ttlMs after its fill, and a hit does not extend that time',
    why: 'the TTL limits the damage of a missed invalidation, which matters most for keys that are read all the time',
    hints: [
      'Which timers are running after the fill?',
      'Replace the deadline of the lease with that of the value.',
    ],
  },
}, () => {
  const run = quiet()
  fill(run, lease(run), 'A')
  run.wait(0.9 * TTL_MS)
  get(run, 'hit', '900 ms into a TTL of 1000 ms', {
    ...rules.expiry,
    hint: "A fill sets a new deadline of ttlMs. Does the lease's timer or deadline still apply to the value?",
  })
  run.wait(0.2 * TTL_MS)
  lease(run, '1100 ms after a fill with a TTL of 1000 ms', rules.expiry)
  keepsTheTtlOnADuplicate()
  expiresAHotKey()
})

test('follows every rule of the task', {
  meta: {
    rung: 3,
    points: 3,
    section: 'Leases on a miss',
    expected:
      'the cache follows every rule for several keys, whatever the order of the messages and wherever it crashes',
    why: 'the readers and the database rely on each of these rules',
    hints: ['Read the trace from the end. Did this key have a value, a lease or neither, and since when?'],
  },
}, () => {
  inTwoSeries(() => expect(conforming(specification)).toHold())
  expectRulesAfterSilence(specification, { mayPause: false })
  expectRulesAtScale()
})

test('serves no stale read in random runs', {
  meta: {
    rung: 3,
    points: 2,
    section: 'Invalidation through the outbox or binlog',
    expected:
      'in 12 random runs with message loss, duplicates and crashes of the cache, no read returns a value whose invalidation had been acknowledged',
    why: 'a cache can tolerate each fault alone and still fail when two coincide',
    hints: ['Find the fill that stored the stale value. Was the key invalidated after its lease began?'],
    hintFor: {
      crash:
        'Find the fill that stored the stale value. Was the key invalidated after its lease began? If the cache restarted in between, it must neither reuse that token nor restore the value from its disk.',
    },
  },
}, () => {
  const requests = Array.from({ length: 40 }, (_, i) => ({
    atMs: 8 * i,
    client: `c${i}`,
    ...(i % 5 === 2 ? { to: 'db', body: { type: 'update' } } : { to: 'app', body: { type: 'read' } }),
  }))
  expect(
    simulated(() => cluster([1, 15]), {
      runs: 12,
      run: (n) => ({
        untilMs: 800,
        requests,
        faults: { untilMs: 400, loss: 0.05, duplicate: 0.1, crashes: n % 3, mayCrash: ['cache'], downMs: 5 },
      }),
      sometimes: { type: 'updated' },
    }),
  ).toHold()
})

test('rejects a fill from before a crash in every schedule', {
  meta: {
    rung: 4,
    points: 3,
    section: 'Leases on a miss',
    expected:
      'a fill of the old row is delayed while the row is updated and the cache restarts. In every schedule of two further reads, neither returns the old row',
    why: 'a restarted cache that repeats a token accepts a fill whose lease it had revoked',
    hints: [
      'Which two misses got the same token?',
      'Count the boots on the disk, sync the count, and make it part of every token.',
    ],
    hintFor: { crash: 'Which token does the first miss after a restart get?' },
  },
}, () => {
  const run = quiet().request('app', { type: 'read' }, 'ann')
  for (const type of ['read', 'get', 'miss', 'select', 'row', 'read_ok']) run.deliver({ type })
  run.request('db', { type: 'update' }, 'bob')
  for (const type of ['update', 'invalidate', 'invalidated', 'update_ok']) run.deliver({ type })
  run.crash('cache').restart('cache')
  for (const client of ['carl', 'dora'])
    run.request('app', { type: 'read' }, client).deliver({ type: 'read' })
  // The search is timed, so that an answer may read its clock.
  expect(explored(run, { budgets: { timeouts: 0, ticks: 1, tickMs: LEASE_MS } })).toHold()
})
