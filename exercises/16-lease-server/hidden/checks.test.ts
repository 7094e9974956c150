/** The hidden checks of the lease server, ordered by level. */
import {
  byHand,
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { cluster, count, get, granted, lend, lent, protocol, put, read } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { ROUNDING_MS, rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const TERM = 1000

function expectTold(run: ScriptedRun, client: string, when: string): void {
  if (count(run, 'put_ok', client) === 0) run.fail(`${client} got no put_ok ${when}`, rules.write)
}

/** Fails unless at least one of the waiting clients has a reply. */
function expectAnyTold(run: ScriptedRun, when: string): void {
  if (!run.sent.some(({ body }) => body.type === 'put_ok')) run.fail(`nobody got put_ok ${when}`, rules.write)
}

/** `still` describes what the put has to wait for. */
function expectWaits(run: ScriptedRun, client: string, still: string, rule = rules.wait): void {
  if (count(run, 'put_ok', client) > 0)
    run.fail(
      `${client} got put_ok, although ${still}`,
      rule,
      { to: client, type: 'put_ok' },
      run.lastDelivery({ from: client }),
    )
}

describe('one message', () => {
  test('grants a lease', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Recall and expiry',
      expected: 'a cache sends fetch, and gets a grant with the same id, the value null, and useMs',
      why: 'a cache without a lease has to contact the server for every read',
      hints: [
        'Which fields does a grant need?',
        'Use ctx.send(message.from, { type: "grant", id: message.body.id, value, useMs }). ctx.disk.read("value") returns null if nothing has been written.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).receive('server', 'a', { type: 'fetch', id: 'x' })
    expect(run).toSend({ from: 'server', to: 'a', type: 'grant', id: 'x', value: null })
    const useMs = run.sent.find(({ body }) => body.type === 'grant')?.body['useMs']
    if (!(typeof useMs === 'number' && useMs > 0))
      run.fail(`useMs is ${String(useMs)}, but it must be a positive number`)
  })

  test('applies a write at once if no lease is outstanding', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Recall and expiry',
      expected:
        'with no lease outstanding, a put gets put_ok at once, and the next grant carries its value, even if that is the empty string',
      why: 'no cache has a copy that could become stale',
      hints: [
        'What does a write have to wait for if nobody holds a lease?',
        'Nothing: call ctx.disk.write and ctx.disk.sync, and then ctx.reply(message, { type: "put_ok" }).',
      ],
    },
  }, () => {
    for (const value of ['A', '']) {
      const run = byHand(cluster()).request('server', put(value).body, 'bob').deliverAll()
      expectTold(run, 'bob', 'although no lease was outstanding')
      run.receive('server', 'a', { type: 'fetch', id: 'a 1.1' })
      const copy = granted(run, 'a')
      if (copy !== value)
        run.fail(`bob put "${value}", but a was then granted ${JSON.stringify(copy)}`, rules.value)
    }
  })
})

/** A duplicate fetch arrives while a write is waiting for that very lease. */
function keepsTheTermOnADuplicate(): void {
  const run = lent({}, 'a').pause('a').request('server', put('A').body, 'bob').wait(600)
  const step = run.receive('server', 'a', { type: 'fetch', id: 'a 1.1' }).trace.length
  if (count(run.wait(450), 'put_ok', 'bob') === 0)
    run.fail(
      'a duplicate fetch kept a write waiting for about 1050 ms, although the term is 1000 ms',
      {
        ...rules.noGrant,
        hint: 'While a write is waiting, a duplicate fetch must not restart the term of its lease.',
      },
      step,
    )
}

/** The allowance for drift shortens useMs, and not the term on the server. */
function waitsUntilTheEnd(): void {
  const run = lent({}, 'a').pause('a').request('server', put('A').body, 'bob').wait(950)
  expectWaits(run, 'bob', "a's lease of 1000 ms was less than 960 ms old")
}

describe('one scenario', () => {
  test('recalls every lease before a write', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Why invalidating after the write fails',
      reference: {
        messages: 14,
        syncs: 3,
        how: 'four messages for each of the two leases, including those of the reading client, then put, two recalls, two approvals and put_ok. One sync for the value, and one when each cache starts',
      },
      expected:
        'a put arrives while two or three caches hold leases. The server sends each a recall, and replies put_ok only after all have approved. A later lease is recalled again',
      why: 'a cache serves the old value for as long as it may use its lease',
      hints: [
        'How does a cache with a lease find out that the value is about to change?',
        'Queue the write and send recall to every holder. Apply it when the last one has approved.',
      ],
    },
  }, () => {
    const two = lent({}, 'a', 'b').request('server', put('A').body, 'bob').deliverAll({ to: 'b' })
    expectWaits(two, 'bob', 'b has not approved')
    const three = lent({ names: ['server', 'a', 'b', 'c'] }, 'a', 'b', 'c')
    three.request('server', put('A').body, 'bob').deliverAll({ to: 'c' })
    expectWaits(three, 'bob', 'c has not approved')
    const run = lent({}, 'a', 'b').request('server', put('A').body, 'bob').deliver({ type: 'put' })
    for (const cache of ['a', 'b']) {
      if (count(run, 'recall', cache) === 0)
        run.fail(`bob's put arrived while ${cache} held a lease, but ${cache} got no recall`, rules.recall)
      expect(run).toSend({ from: 'server', to: cache, type: 'recall', id: `${cache} 1.1` })
    }
    expectWaits(run, 'bob', 'neither a nor b has approved')
    run.deliver({ type: 'recall', to: 'a' }).deliver({ type: 'approve' })
    expectWaits(run, 'bob', 'b has not approved')
    run.deliverAll()
    expectTold(run, 'bob', 'although all caches have approved')
    const second = lend(run.branch(), 'a').request('server', put('B').body, 'carl').deliverAll()
    expectTold(second, 'carl', 'although a was reachable and would have given up its second lease')
  })

  test('waits exactly one term for an unreachable holder', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recall and expiry',
      expected:
        "a holds a lease and is partitioned away. b gets a lease 600 ms later and gives it up when recalled. The put completes exactly one term after a's grant, even if more puts arrive, for terms of 1000 ms and 300 ms",
      why: 'a crashed cache must not block writes forever, but a cache that is only partitioned still serves reads',
      hints: [
        "When does each lease's term start, and can anything restart it?",
        'Arm one timer per lease when you grant it: ctx.arm("expiry", termMs, id).',
        "Don't arm it when the put arrives, because part of the term has already passed.",
        'Arming a timer again with the same name and argument resets it.',
      ],
    },
  }, () => {
    const run = lent({}, 'a').cut(['server'], ['a']).wait(600)
    lend(run, 'b').wait(100).request('server', put('A').body, 'bob').wait(200)
    expectWaits(run, 'bob', "a's lease of 1000 ms was less than 960 ms old")
    run.wait(TERM - 850)
    expectTold(run, 'bob', "although a's lease had expired and b had given up its own")
    const short = lent({ termMs: 300 }, 'a').cut(['server'], ['a'])
    expectTold(
      short.request('server', put('A').body, 'bob').wait(320),
      'bob',
      'within 320 ms, although the term is 300 ms',
    )
    const busy = lent({}, 'a').cut(['server'], ['a']).request('server', put('A').body, 'bob').wait(100)
    for (let n = 1; n <= 5; n++) busy.request('server', put(`B${n}`).body, 'carl').wait(200)
    expectAnyTold(busy, "after a's lease had expired, while carl sent a put every 200 ms")
    expecting("a holds a lease and doesn't respond, so bob's put waits for the whole term", waitsUntilTheEnd)
  })

  test('expires each lease separately', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Recall and expiry',
      expected:
        'a gets a second lease 950 ms after the first, and is then partitioned away. A put waits until the second lease expires',
      why: 'the second lease is still in use when the first one expires',
      hints: ['Under which key do you store a lease?', "Use its id, not the cache's name."],
    },
  }, () => {
    const run = lent({}, 'a').wait(950).receive('server', 'a', { type: 'fetch', id: 'a 1.2' })
    run.cut(['server'], ['a']).request('server', put('A').body, 'bob').wait(500)
    expectWaits(run, 'bob', "a's second lease of 1000 ms was at most 500 ms old")
  })

  test('releases only the lease that an approval names', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Recall and expiry',
      expected:
        'a duplicate approval of an old lease arrives while a put is waiting for a newer one, and the put keeps waiting. Approving "a 1.1" does not end "a 1.10"',
      why: 'the network duplicates and delays messages, so an approval can belong to an old lease',
      hints: [
        'Which lease does an approval refer to?',
        "Only the one with exactly its id. The cache's other leases are still in use.",
      ],
    },
  }, () => {
    const run = lent({}, 'a').request('server', put('A').body, 'bob').deliver({ type: 'put' })
    run.deliver({ type: 'recall' }).duplicate({ type: 'approve' }).deliver({ type: 'approve' })
    run.deliver({ type: 'put_ok' }).request('a', { type: 'get' }, 'ann')
    run.deliver({ type: 'get' }).deliver({ type: 'fetch' }).deliver({ type: 'grant' })
    run.request('server', put('B').body, 'carl').deliver({ type: 'put' }).deliver({ type: 'approve' })
    expectWaits(run, 'carl', 'a has not approved its second lease')
    const alike = byHand(cluster())
    for (const id of ['a 1.1', 'a 1.10']) alike.receive('server', 'a', { type: 'fetch', id })
    alike.request('server', put('A').body, 'bob').deliver({ type: 'put' })
    alike.receive('server', 'a', { type: 'approve', id: 'a 1.1' })
    expectWaits(alike, 'bob', 'a has approved only "a 1.1" and not "a 1.10"')
  })

  test('keeps a newer lease when a duplicate fetch arrives', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Recall and expiry',
      expected:
        "a duplicate of a's first fetch arrives while a holds a newer lease. A put still waits for the newer lease",
      why: 'a cache serves the old value for as long as it may use its lease',
      hints: [
        "What happens to a cache's lease when another fetch from it arrives?",
        'Nothing. Keep both leases, although one of them is unused, and recall both.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).request('a', { type: 'get' }, 'ann').deliver({ type: 'get' })
    run.duplicate({ type: 'fetch' }).deliver({ type: 'fetch' }).deliver({ type: 'grant' })
    run.request('server', put('A').body, 'bob').deliver({ type: 'put' }).deliver({ type: 'recall' })
    run.deliver({ type: 'approve' }).request('a', { type: 'get' }, 'ann').deliver({ type: 'get' })
    run.deliver({ type: 'fetch', id: 'a 1.2' }).deliver({ type: 'grant', id: 'a 1.2' })
    run.deliver({ type: 'fetch', id: 'a 1.1' }).request('server', put('B').body, 'carl')
    run.deliverAll({ id: 'a 1.2' })
    expectWaits(run, 'carl', 'a has not given up its lease a 1.2')
  })

  test('grants no lease while a write is waiting', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Write starvation',
      expected:
        'several caches, including the current holder, send fetch while a put is waiting. None gets a grant before the put completes, and then each gets one grant with the new value',
      why: 'a steady stream of new leases would starve the write',
      hints: [
        'How long can a write wait if caches keep fetching?',
        'Queue the fetches as you queue the writes, and answer them all after the last write.',
        'Make no exception for a cache that already holds a lease, or it could block writes forever.',
      ],
    },
  }, () => {
    const again = lent({}, 'a').request('server', put('A').body, 'bob').deliver({ type: 'put' })
    again.receive('server', 'a', { type: 'fetch', id: 'a 1.2' })
    if (count(again, 'grant', 'a') > 1)
      again.fail('a got a second lease while a write was waiting for its first', rules.noGrant)
    for (const others of [['b'], ['b', 'c', 'd', 'e']]) {
      const run = lent({ names: ['server', 'a', ...others] }, 'a')
      run.request('server', put('A').body, 'bob').deliver({ type: 'put' })
      for (const cache of others) {
        run.request(cache, { type: 'get' }, 'ann').deliver({ type: 'get' }).deliver({ type: 'fetch' })
        if (count(run, 'grant', cache) > 0)
          run.fail(`${cache} got a lease while a write was waiting`, rules.noGrant)
      }
      run.deliverAll()
      expectTold(run, 'bob', 'although a has approved')
      for (const cache of others) {
        const value = granted(run, cache)
        if (value === undefined)
          run.fail(`the write is done, but ${cache}'s fetch was not answered`, rules.deferred)
        if (value !== 'A')
          run.fail(
            `A was written before ${cache} got its lease, but its copy is ${String(value)}`,
            rules.value,
          )
      }
      run.request('server', put('B').body, 'carl').deliverAll()
      for (const cache of others)
        if (count(run, 'grant', cache) > 1)
          run.fail(`${cache} sent one fetch and got two grants`, rules.unasked, { to: cache, type: 'grant' })
    }
    expecting(
      'a duplicate fetch arrives while a put is waiting for that lease, and the put still completes one term after the grant',
      keepsTheTermOnADuplicate,
    )
  })

  test('applies all waiting writes in order', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Recall and expiry',
      expected:
        'puts of A, B and B wait for one lease. When it is approved, all three get put_ok, and a read returns B',
      why: 'each of the three clients is waiting for a reply',
      hints: [
        'How many writes can be waiting at once?',
        'Keep them in a list, in the order of their arrival.',
      ],
    },
  }, () => {
    const run = lent({}, 'a')
    run.request('server', put('A').body, 'bob').deliver({ type: 'put' })
    run.request('server', put('B').body, 'carl').deliver({ type: 'put' })
    run.request('server', put('B').body, 'dora').deliver({ type: 'put' }).deliverAll()
    for (const client of ['bob', 'carl', 'dora']) expectTold(run, client, 'although a has approved')
    const value = read(run, 'b', 'ann')
    if (value !== 'B')
      run.fail(
        `B was put last, but ann then read ${String(value)}`,
        rules.write,
        undefined,
        run.lastDelivery({ type: 'put' }),
      )
  })

  test('keeps an acknowledged write after a crash', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Server restarts',
      expected:
        'the server replies put_ok, crashes and restarts. Any lease that it grants afterward carries that value',
      why: 'put_ok tells the client that the value is durable',
      hints: [
        'Is the value synced before put_ok, and does the first grant after a restart carry it?',
        'Only what was synced, so sync before you send put_ok.',
      ],
    },
  }, () => {
    const run = byHand(cluster()).request('server', put('A').body, 'bob').deliver({ type: 'put' })
    run.crash('server').restart('server').receive('server', 'b', { type: 'fetch', id: 'b 1.1' })
    if (![undefined, 'A'].includes(granted(run, 'b') as string | undefined))
      run.fail('bob got put_ok for A, but after a restart the server granted b another value')
    run.wait(1.2 * TERM)
    if (read(run, 'a', 'ann') !== 'A') run.fail('bob got put_ok for A, but A was lost in the crash')
  })

  test('exposes a new value only after the old leases have ended', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Server restarts',
      expected:
        'the server crashes and restarts while a put of A is waiting for a. When b sends fetch, it does not get A, because a still serves the old value',
      why: 'a client that reads from b and then from a would see the new value followed by the old one',
      hints: [
        'What is on your disk while a write is waiting?',
        'It should be the old value. Store the new one when the last lease has ended, not when the put arrives.',
      ],
    },
  }, () => {
    const run = lent({}, 'a').request('server', put('A').body, 'bob').deliver({ type: 'put' })
    run.crash('server').restart('server').request('b', { type: 'get' }, 'ann')
    run.deliver({ to: 'b', type: 'get' }).deliver({ from: 'b', type: 'fetch' })
    if (granted(run, 'b') === 'A') run.fail('b was granted A while a still held a lease on null')
  })

  test('waits for one term after a restart', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Server restarts',
      expected:
        'a holds a lease and is partitioned away when the server restarts. A put completes one term after the restart and no earlier, also after a second restart and when more puts arrive',
      why: "a doesn't know that the server crashed, and keeps using its lease",
      hints: [
        'Does an empty memory mean that no lease is outstanding?',
        'If ctx.boot is "restart", complete no write for one term. Arm that timer in start(ctx) and nowhere else.',
      ],
    },
  }, () => {
    const run = lent({}, 'a').cut(['server'], ['a']).crash('server').restart('server')
    run.request('server', put('A').body, 'bob').wait(850)
    expectWaits(run, 'bob', 'the restart was at most 850 ms ago, and a term is 1000 ms', rules.restart)
    run.wait(200)
    expectTold(run, 'bob', 'one term after the restart')
    const short = lent({ termMs: 300 }, 'a').cut(['server'], ['a']).crash('server').restart('server')
    expectTold(
      short.request('server', put('A').body, 'bob').wait(320),
      'bob',
      'within 320 ms, although the term is 300 ms',
    )
    const busy = lent({}, 'a').cut(['server'], ['a']).crash('server').restart('server')
    busy.request('server', put('A').body, 'bob').wait(50)
    for (let n = 1; n <= 5; n++) busy.request('server', put(`B${n}`).body, 'carl').wait(200)
    expectAnyTold(busy, 'one term after the restart, while carl sent a put every 200 ms')
    const again = byHand(cluster())
      .crash('server')
      .restart('server')
      .wait(1.1 * TERM)
    lend(again, 'a').cut(['server'], ['a']).crash('server').restart('server')
    again.request('server', put('A').body, 'bob').wait(850)
    expectWaits(
      again,
      'bob',
      'the second restart was at most 850 ms ago, and a term is 1000 ms',
      rules.restart,
    )
  })

  test('waits for a lease granted during recovery', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Server restarts',
      expected:
        'b sends fetch 900 ms after a restart. If it gets a lease and is partitioned away, a put waits for that lease to expire',
      why: 'a cache serves the old value for as long as it may use its lease',
      hints: [
        'When the term after the restart is over, have the leases granted since then ended too?',
        'A write needs both: that term is over, and no lease is outstanding.',
      ],
    },
  }, () => {
    const run = lent({}, 'a').crash('server').restart('server').wait(900)
    run.receive('server', 'b', { type: 'fetch', id: 'b 1.1' })
    if (count(run, 'grant', 'b') === 0) return
    run.cut(['server'], ['a'], ['b']).request('server', put('A').body, 'bob').wait(500)
    expectWaits(run, 'bob', "b's lease of 1000 ms was at most 500 ms old")
    if (count(run, 'recall', 'b') === 0)
      run.fail(
        "the server did not recall b's lease, although a write was waiting and recovery had ended 400 ms ago",
        rules.recall,
      )
  })

  test('keeps waiting during recovery when a new lease is released', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Server restarts',
      expected:
        'a holds a lease and is partitioned away when the server restarts. b may get a lease and give it up, but the put keeps waiting for a',
      why: 'a cache serves the old value for as long as it may use its lease',
      hints: [
        "Can there be a lease that you don't know about?",
        'Yes, one from before the crash. Also wait until the term after the restart is over.',
      ],
    },
  }, () => {
    const run = lent({}, 'a').cut(['server'], ['a']).crash('server').restart('server')
    run.request('b', { type: 'get' }, 'ann').deliver({ to: 'b', type: 'get' }).deliver({ type: 'fetch' })
    run.request('server', put('A').body, 'bob').deliverAll()
    expectWaits(run, 'bob', 'a still holds its lease from before the restart', rules.restart)
  })

  test('shortens the lease to allow for clock drift', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Clock drift and clock skew',
      expected:
        'with a term of 1000 ms, the longest safe time is 538 ms for a drift of 0.3, 818 ms for 0.1, 980 ms for 0.01 and 1000 ms for 0. useMs is at most that, and at least nine tenths of it',
      why: "the server's clock can be fast while the cache's clock is slow",
      hints: [
        "In real time, how short can the server's term be, and how long can the cache use its lease?",
        'The term lasts at least termMs / (1 + drift), and the use at most useMs / (1 - drift). The use must end first.',
      ],
    },
  }, () => {
    for (const drift of [0.1, 0.3, 0.01, 0]) {
      const run = lent({ drift }, 'a')
      const safe = (TERM * (1 - drift)) / (1 + drift)
      const useMs = Number(run.sent.find(({ body }) => body.type === 'grant')?.body['useMs'])
      const told = `with a drift of ${drift}, useMs is ${useMs.toFixed(1)}, but the longest safe time is ${safe.toFixed(1)}`
      if (!(useMs <= safe + ROUNDING_MS && useMs >= safe * 0.9 - ROUNDING_MS)) run.fail(told, rules.useMs)
    }
  })
})

/** For 200 ms, a new client reads from a or b every 10 ms, and another writes every 25 ms. */
const busy = [
  ...Array.from({ length: 20 }, (_, n) => ({
    atMs: 10 * n,
    client: `reader${n}`,
    ...get(n % 3 === 0 ? 'b' : 'a'),
  })),
  ...Array.from({ length: 8 }, (_, n) => ({ atMs: 5 + 25 * n, client: `writer${n}`, ...put(`v${n}`) })),
]

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Recall and expiry',
      expected:
        'the server follows every rule, whatever the order and timing of the messages and wherever it crashes',
      why: 'the caches and clients rely on each of these rules',
      hints: ['Read the trace from the end. Which leases were still valid, and which writes were waiting?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification, { calls: 4000, mayPause: false })
    expectRulesAtLargeSizes()
  })

  test('allows no stale read in random runs', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Clock drift and clock skew',
      expected:
        'in 24 random runs with many readers and writers, message loss, duplicates, two to six server crashes and up to 10% clock drift, the history is linearizable',
      why: 'a server can tolerate each fault alone and still fail when two coincide',
      hints: [
        'Find the stale read. Which lease allowed it, and why did the server consider that lease over?',
      ],
      hintFor: {
        crash:
          'Find the stale read. Which lease allowed it, and why did the server consider that lease over? If it restarted, did its disk cover the latest lease?',
      },
    },
  }, () => {
    expect(
      simulated(() => cluster({ termMs: 60, delayMs: [1, 10] }), {
        runs: 24,
        run: (n) => ({
          untilMs: 400,
          requests: busy,
          maxSteps: 20_000,
          faults: {
            untilMs: 200,
            sparesClients: true,
            loss: n % 3 === 0 ? 0.1 : 0,
            duplicate: 0.1,
            crashes: 2 + 2 * (n % 3),
            mayCrash: ['server'],
            downMs: 5,
            driftPpm: 100_000,
          },
        }),
        faults: ['losses', 'duplicates', 'crashes', '10% clock drift'],
        sometimes: { type: 'read' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  const asks = { bob: [put('A'), get('a')] }
  const ready = (termMs: number) => lent({ names: ['server', 'a'], termMs, clients: asks }, 'a')

  test('allows no stale read under clock drift', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Clock drift and clock skew',
      expected:
        'a holds a lease with a term of 400 ms. bob puts A and then reads from a: he gets A in every schedule of three 120 ms ticks, with up to 10% drift on both clocks',
      why: 'a cache with a slow clock uses its lease a little longer',
      hints: [
        "What did the cache's clock show when it served the read, and what did yours show when you wrote? A lease has to last the whole term on your clock.",
        'Wait for the full term, and let the cache use less than that.',
      ],
    },
  }, () => {
    expect(
      explored(ready(400), {
        // 396 ms by a fast clock, so the term is not over; 324 by a slow one, of the 327 that are safe.
        budgets: { ticks: 3, tickMs: 120, timeouts: Number.POSITIVE_INFINITY, drift: [1, 10] },
        maxWorlds: 300_000,
      }),
    ).toHold()
  })

  test('allows no stale read wherever the server crashes', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Server restarts',
      expected:
        'a holds a lease with a term of 40 ms. bob puts A and then reads from a: he gets A in every schedule with one duplicate and one server crash, even in the middle of a handler',
      why: 'after a crash between two lines, the first has taken effect and the second has not',
      hints: ['Step through the trace. What had the client been told, and which leases were still valid?'],
      hintFor: {
        crash: 'Write and sync before you send put_ok, and complete no write for one term after a restart.',
      },
    },
  }, () => {
    expect(
      explored(ready(40), {
        budgets: {
          ticks: 2,
          timeouts: Number.POSITIVE_INFINITY,
          crashes: 1,
          mayCrash: ['server'],
          duplicates: 1,
        },
        maxWorlds: 300_000,
      }),
    ).toHold()
  })
})
