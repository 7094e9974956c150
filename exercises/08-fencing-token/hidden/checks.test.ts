/** The hidden checks of the lock and the store, ordered by level. */
import {
  byHand,
  conforming,
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { acquire, cluster, grants, lastToken, protocol, quiet, read, write } from './cluster.ts'
import * as lock from './lockSpecification.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import * as store from './storeSpecification.ts'

scenariosOn(() => [protocol()])

const TERM = 1000

/** Request IDs that are prefixes of each other, in both orders. */
const IDS = [
  { ann: 'turn 1', bob: 'turn 10', carl: 'turn 100' },
  { ann: 'turn 100', bob: 'turn 10', carl: 'turn 1' },
]

describe('one message', () => {
  test('grants a free lock', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Fencing tokens',
      expected: 'ann sends acquire, and gets a grant with the same key, the same id and a token',
      why: 'no worker can start without the lock',
      hints: [
        'Which fields does a grant need?',
        'Use ctx.send(message.from, { type: "grant", key, id, token }). The first token can be 1.',
      ],
    },
  }, () => {
    const run = quiet()
    acquire(run, 'ann', 'ann 1')
    expect(run).toSend({ from: 'lock', to: 'ann', type: 'grant', key: 'x', id: 'ann 1' })
    lastToken(run, 'ann')
  })

  test('accepts a read and a write with the same token', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Fencing tokens',
      expected:
        'a worker reads and then writes with the same token, and the next worker reads the value that it wrote',
      why: 'every update is a read and a write under one lease',
      hints: [
        'What does the store compare, and what happens if the two tokens are equal?',
        'Refuse a token only if it is smaller than the highest one that you have seen.',
      ],
    },
  }, () => {
    const run = quiet()
    const first = read(run, 'ann', 1)
    if (first !== 0)
      run.fail(`the first read of a key returned ${String(first)} instead of 0`, store.rules.read)
    if (write(run, 'ann', 1, 1) !== 'written')
      run.fail("ann's write was refused although she has the highest token", store.rules.accept)
    const second = read(run, 'bob', 2)
    if (second !== 1) run.fail(`ann wrote 1, but bob read ${String(second)}`, store.rules.read)
    write(run, 'bob', 2, 0)
    const third = read(run, 'carl', 3)
    if (third !== 0) run.fail(`bob wrote 0, but carl read ${String(third)}`, store.rules.read)
  })
})

/** Two requests of one worker are not duplicates. */
function queuesEachRequest(): void {
  const run = quiet()
  acquire(run, 'ann', 'ann 1')
  const ids = ['bob 1', 'bob 2']
  for (const id of ids) acquire(run, 'bob', id)
  const step = run.trace.length
  run.wait(2.2 * TERM)
  for (const id of ids)
    if (!run.sent.some(({ body }) => body.type === 'grant' && body['id'] === id))
      run.fail(
        `bob had 2 requests waiting, but "${id}" was not granted within 2 terms`,
        lock.rules.queue,
        step,
      )
}

describe('one scenario', () => {
  test('grants the lock in turn, with increasing tokens', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Fencing tokens',
      reference: {
        messages: 8,
        syncs: 6,
        how: 'three requests, two releases and three grants, with one sync per grant and one when each worker starts',
      },
      expected:
        'ann holds the lock, and bob and carl request it. Each gets it, with a larger token, when the previous holder releases it',
      why: 'the store can recognize the newer holder only if tokens increase',
      hints: [
        'What happens to a request that arrives while the lock is held?',
        'Queue it, and grant one queued request when the lock becomes free.',
      ],
    },
  }, () => {
    const names = ['ann', 'bob', 'carl', 'dora', 'emil', 'finn']
    const many = quiet(names)
    for (const name of names) acquire(many, name, `${name} 1`)
    many.wait(names.length * TERM)
    for (const name of names)
      if (grants(many, name).length === 0)
        many.fail(
          `six workers requested the lock, and ${name} had not been granted it six terms later`,
          lock.rules.queue,
        )
    for (const ids of IDS) {
      const run = quiet()
      acquire(run, 'ann', ids.ann)
      const tokens = [lastToken(run, 'ann')]
      for (const worker of ['bob', 'carl'] as const)
        if (acquire(run, worker, ids[worker]) !== null)
          run.fail(`${worker} got the lock while ann held it`, lock.rules.exclusive)
      run.receive('lock', 'ann', { type: 'release', key: 'x', id: ids.ann })
      const next = (['bob', 'carl'] as const).filter((worker) => grants(run, worker).length > 0)
      if (next.length !== 1)
        run.fail(
          `ann released the lock, and ${next.length === 0 ? 'nobody' : 'both bob and carl'} got it`,
          lock.rules.queue,
        )
      const second = next[0]!
      tokens.push(lastToken(run, second))
      run.receive('lock', second, { type: 'release', key: 'x', id: ids[second] })
      tokens.push(lastToken(run, second === 'bob' ? 'carl' : 'bob'))
      if (!(tokens[0]! < tokens[1]! && tokens[1]! < tokens[2]!))
        run.fail(`the tokens were ${tokens.join(', ')}`, lock.rules.token)
    }
  })

  test('expires a lease after one term', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Locks that expire',
      expected:
        "ann never releases the lock. bob requests it 700 ms later and gets it 1000 ms after ann's grant, no earlier. If ann does release it, bob gets a full term of his own",
      why: 'ann may have crashed, in which case she will never release it',
      hints: [
        'When does a term start, does it last ctx.config.termMs, and which lease does each timer belong to?',
        'It starts at the grant: ctx.arm("expiry", ctx.config.termMs, ...). The handler ends that lease only.',
      ],
    },
  }, () => {
    const run = quiet()
    acquire(run, 'ann', 'ann 1')
    lastToken(run, 'ann')
    run.wait(0.7 * TERM)
    acquire(run, 'bob', 'bob 1')
    run.wait(0.2 * TERM)
    if (grants(run, 'bob').length > 0)
      run.fail(
        `bob got the lock within ${0.9 * TERM} ms of ann's grant, although the term is ${TERM} ms`,
        lock.rules.exclusive,
        { to: 'bob', type: 'grant' },
      )
    run.wait(0.2 * TERM)
    if (grants(run, 'bob').length === 0)
      run.fail(`bob had no grant ${TERM + 100} ms after ann's, although the term is ${TERM} ms`)
    const short = quiet(['ann', 'bob'], 300)
    for (const name of ['ann', 'bob']) acquire(short, name, `${name} 1`)
    if (grants(short.wait(320), 'bob').length === 0)
      short.fail("bob had no grant 320 ms after ann's, although the term is 300 ms")
    const next = quiet()
    acquire(next, 'ann', 'ann 1')
    next.wait(0.5 * TERM).receive('lock', 'ann', { type: 'release', key: 'x', id: 'ann 1' })
    acquire(next, 'bob', 'bob 1')
    acquire(next, 'carl', 'carl 1')
    next.wait(0.7 * TERM)
    if (grants(next, 'carl').length > 0)
      next.fail(
        "bob got the lock after ann's release, but lost it to carl when ann's term would have ended",
        lock.rules.exclusive,
        { to: 'carl', type: 'grant' },
      )
  })

  test('ignores the release of an expired lease', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Safe release, failover and Redlock',
      expected:
        "ann's lease has expired and bob holds the lock. When ann's late release arrives, carl does not get the lock",
      why: 'bob is still working under his lease',
      hints: ['Whose lease does a release end?', 'Only the one with the same id. Ignore any other release.'],
    },
  }, () => {
    for (const ids of IDS) {
      const run = quiet()
      acquire(run, 'ann', ids.ann)
      lastToken(run, 'ann')
      run.wait(1.1 * TERM)
      acquire(run, 'bob', ids.bob)
      lastToken(run, 'bob')
      acquire(run, 'carl', ids.carl)
      run.receive('lock', 'ann', { type: 'release', key: 'x', id: ids.ann })
      if (grants(run, 'carl').length > 0)
        run.fail('ann released an expired lease, and carl got the lock although bob held it')
      run.wait(0.8 * TERM)
      if (grants(run, 'carl').length > 0)
        run.fail(
          `carl got the lock within ${0.8 * TERM} ms of bob's grant, although the term is ${TERM} ms`,
          lock.rules.exclusive,
          { to: 'carl', type: 'grant' },
        )
    }
  })

  test('repeats the grant when the holder retries', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Liveness and retried writes',
      expected:
        "ann's grant is lost, so she retries the same acquire and gets a grant whose token the store accepts. This also works after her term is over",
      why: 'otherwise she has to wait for her own lease to expire, or forever',
      hints: [
        'Who holds the lock when the second acquire arrives?',
        'If the holder has the same id, send the grant again.',
        'If the lease has expired, the lock is free and this request gets it like any other. Only a release shows that she is done.',
      ],
    },
  }, () => {
    const run = quiet()
    acquire(run, 'ann', 'ann 1')
    const first = lastToken(run, 'ann')
    const again = acquire(run, 'ann', 'ann 1')
    if (again === null) return run.fail('ann holds the lock and retried her acquire, but got no grant')
    if (again < first) run.fail(`ann was granted ${first}, and then ${again}`, lock.rules.token)
    if (write(run, 'ann', again, 1) !== 'written')
      run.fail("ann's write was refused although she holds the lock", store.rules.accept)
    const late = quiet()
    acquire(late, 'ann', 'ann 1')
    if (acquire(late.wait(1.1 * TERM), 'ann', 'ann 1') === null)
      late.fail("ann's grant was lost and her term is over, but her retry got no grant", lock.rules.grant)
  })

  test('deduplicates a waiting acquire', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Liveness and retried writes',
      expected:
        'bob sends the same acquire twice while ann holds the lock. After he has held and released it, carl gets it at once',
      why: 'a lease that nobody uses blocks everyone else for a term',
      hints: [
        'How many times is bob in your queue?',
        'Before you queue a request, check whether its id is already there.',
      ],
    },
  }, () => {
    const run = quiet()
    acquire(run, 'ann', 'ann 1')
    acquire(run, 'bob', 'bob 1')
    acquire(run, 'bob', 'bob 1')
    run.receive('lock', 'ann', { type: 'release', key: 'x', id: 'ann 1' })
    lastToken(run, 'bob')
    run.receive('lock', 'bob', { type: 'release', key: 'x', id: 'bob 1' })
    if (acquire(run, 'carl', 'carl 1') === null) run.fail('bob released the lock, but carl did not get it')
    expecting(
      'bob sends two acquires with different IDs while ann holds the lock, and each is granted in turn',
      queuesEachRequest,
    )
  })

  test('keeps a separate lock and token for each key', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Fencing tokens',
      expected:
        "ann and bob lock two different keys at once. Both read and write, and neither is refused or sees the other's value",
      why: 'they count different tickets, so neither token is stale',
      hints: [
        'How many locks are there, and how many highest tokens does the store keep? Each key needs its own, even "constructor".',
        'One per key. Any string can be a key, including "constructor".',
      ],
    },
  }, () => {
    for (const [one, other] of [
      ['row 1', 'row 10'],
      ['row 10', 'row 1'],
      ['constructor', ''],
    ] as const) {
      const run = quiet()
      acquire(run, 'ann', 'ann 1', one)
      const token = lastToken(run, 'ann')
      if (acquire(run, 'bob', 'bob 1', other) === null)
        run.fail(`bob had to wait for "${other}" while ann held "${one}"`)
      acquire(run, 'carl', 'carl 1', other)
      if (read(run, 'bob', token + 5, other) !== 0)
        run.fail(`nothing was written to "${other}", but bob did not read 0`)
      if (read(run, 'ann', token, one) !== 0)
        run.fail(`ann did not read 0 from "${one}" after bob had read "${other}" with a larger token`)
      if (write(run, 'ann', token, 7, one) !== 'written')
        run.fail(`ann's write to "${one}" was refused after bob had read "${other}" with a larger token`)
      if (read(run, 'bob', token + 5, other) !== 0)
        run.fail(`ann wrote "${one}", and bob read that value from "${other}"`)
      run.receive('lock', 'ann', { type: 'release', key: one, id: 'ann 1' })
      if (grants(run, 'carl').length > 0)
        run.fail(`ann released "${one}", and carl was granted "${other}" although bob held it`)
    }
  })

  test('refuses a stale token after a newer write', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Fencing tokens',
      expected:
        "bob writes with token 2. Then ann's write with token 1 arrives, is refused, and changes nothing",
      why: 'a worker can be paused at any moment, and resume without knowing that its lease has expired',
      hints: [
        "How can the store tell that ann's token is stale? Compare tokens as numbers.",
        'Keep the highest token of each key, and refuse smaller ones.',
      ],
    },
  }, () => {
    for (const old of [1, 9]) {
      const run = quiet()
      write(run, 'bob', old + 1, 5)
      if (write(run, 'ann', old, 1) !== 'refused')
        run.fail(`ann wrote with token ${old} after token ${old + 1}, and was not refused`)
      const value = read(run, 'carl', old + 2)
      if (value !== 5) run.fail(`bob wrote 5, ann was refused, and a read returned ${String(value)}`)
    }
  })

  test('refuses a stale token after a newer read', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Fencing tokens',
      expected: "ann and bob both read 0, with tokens 1 and 2. ann's write is refused, and bob's is accepted",
      why: 'bob has already read the old value, so he would overwrite her update',
      hints: [
        'When does the store first learn that token 2 exists?',
        'When bob reads. From then on, token 1 is stale.',
      ],
    },
  }, () => {
    const run = quiet()
    read(run, 'ann', 1)
    read(run, 'bob', 2)
    if (write(run, 'ann', 1, 1) !== 'refused')
      run.fail("ann's write with token 1 was accepted after bob had read with token 2")
    read(run, 'ann', 1)
    if (write(run, 'ann', 1, 1) !== 'refused')
      run.fail('the store accepted a write with token 1 after reads with token 2 and then token 1', {
        ...store.rules.fence,
        hint: 'A read with an older token must not lower the highest token.',
      })
    if (write(run, 'bob', 2, 1) !== 'written')
      run.fail("bob's write was refused although he has the highest token", store.rules.accept)
  })

  test('applies a retried write only once', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Liveness and retried writes',
      expected:
        'ann writes 1 and the reply is lost. After bob has written 2, ann retries: she gets written, and the value is still 2',
      why: "if she is refused, she starts over and counts her ticket twice. If the write is applied again, bob's update is lost",
      hints: [
        'Her token is stale now, but what happened to her first attempt?',
        'Remember which tokens have written. Reply written to those, and change nothing.',
      ],
    },
  }, () => {
    const run = quiet()
    write(run, 'ann', 1, 1)
    write(run, 'bob', 2, 2)
    if (write(run, 'ann', 1, 1) !== 'written')
      run.fail('ann retried a write that had been applied, and was refused')
    const value = read(run, 'carl', 3)
    if (value !== 2)
      run.fail(
        `ann's write arrived twice, and then a read returned ${String(value)} instead of 2`,
        undefined,
        undefined,
        run.lastDelivery({ type: 'write' }),
      )
    for (const one of everyCrash(quiet(), 'store', (one) => write(one, 'ann', 1, 1)))
      if (read(one, 'bob', 2) === 1 && write(one, 'ann', 1, 1) !== 'written')
        one.fail("ann's write with token 1 survived a crash, but the store refused its retry", {
          says: store.rules.retry.says,
          hint: 'Store the value and the record that its token has written in one sync, so that no crash can separate them.',
        })
  })

  test('never reuses a token after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Fencing tokens',
      expected: 'the lock crashes and restarts after each grant, and the tokens still increase',
      why: "the store refuses a token that is too small, and can't tell two holders of the same token apart",
      hints: [
        'What does the lock still know after a crash?',
        'Only what is on its disk. Sync the token before you send it.',
      ],
    },
  }, () => {
    const run = quiet()
    const tokens = ['ann', 'bob', 'carl'].map((worker) => {
      acquire(run, worker, `${worker} 1`)
      run.wait(1.1 * TERM)
      const token = lastToken(run, worker)
      run.crash('lock').restart('lock')
      return token
    })
    if (!(tokens[0]! < tokens[1]! && tokens[1]! < tokens[2]!))
      run.fail(`with a crash after each grant, the tokens were ${tokens.join(', ')}`)
  })

  test('frees a lock that was held before a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Locks that expire',
      expected:
        'the lock crashes and restarts while ann holds it, and she never releases it. bob gets it within one term',
      why: "timers don't survive a crash, so a holder restored without its timer never expires",
      hints: [
        'What does the lock restore from its disk, and which timers does it arm?',
        'You may forget the holder, because the store fences it off. If you restore it, arm its timer again.',
      ],
    },
  }, () => {
    const run = quiet()
    acquire(run, 'ann', 'ann 1')
    lastToken(run, 'ann')
    run.crash('lock').restart('lock')
    acquire(run, 'bob', 'bob 1')
    run.wait(1.1 * TERM)
    if (grants(run, 'bob').length === 0)
      run.fail('the lock crashed while ann held it, and bob still had no grant one term later')
  })

  test('refuses a stale token after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Fencing tokens',
      expected:
        'bob reads with token 3, and the store crashes and restarts. A write with token 2 is refused, and the earlier value is intact',
      why: 'a worker can be paused at any moment, and resume without knowing that its lease has expired',
      hints: [
        'Which of your writes had been synced when the store crashed?',
        'Write and sync the highest token before you reply to the read.',
      ],
    },
  }, () => {
    const run = quiet()
    write(run, 'carl', 1, 3)
    read(run, 'bob', 3)
    run.crash('store').restart('store')
    if (write(run, 'ann', 2, 4) !== 'refused')
      run.fail(
        'bob had read with token 3, but after a crash a write with token 2 was accepted',
        store.rules.fence,
      )
    const value = read(run, 'bob', 3)
    if (value !== 3)
      run.fail(`3 was written, but after a crash a read returned ${String(value)}`, store.rules.read)
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Fencing tokens',
      expected:
        'the lock and the store each follow every rule, whatever the order of the requests and wherever they crash',
      why: 'the workers rely on each of these rules',
      hints: ['Read the trace from the end. What had the node been told about this key?'],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(lock.specification)).toHold()
      expect(conforming(store.specification)).toHold()
    })
    expectRulesAfterSilence(lock.specification, { mayPause: false })
    expectRulesAfterSilence(store.specification)
    expectRulesAtLargeSizes()
  })

  test('loses no update in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Liveness and retried writes',
      expected:
        'in 40 random runs, three workers sell five tickets each despite message loss, duplicates, pauses and crashes of the lock and the store. No update is lost, and all tickets are eventually sold',
      why: 'an implementation can tolerate each fault alone and still fail when two coincide',
      hints: ['Follow one token through the trace. What had the store seen at each of its messages?'],
      hintFor: {
        NoLostUpdate:
          'Find the two workers that sold the same ticket. Which tokens did they have, and which had the store seen?',
        CountedOnce: 'Look for a write that was applied, and whose retry was refused.',
        Progress:
          'Look for a lock that nobody holds and nobody is granted, or for tokens that the store always refuses.',
      },
    },
  }, () => {
    const workers = { ann: 'x', bob: 'x', carl: 'x' }
    expect(
      simulated(() => cluster({ workers, tickets: 5, termMs: 50, delayMs: [1, 10] }), {
        runs: 40,
        run: (n) => ({
          untilMs: 20_000,
          maxSteps: 20_000,
          faults: {
            untilMs: 1000,
            loss: n % 2 === 0 ? 0.1 : 0,
            duplicate: 0.1,
            pauses: n % 3,
            crashes: n % 4,
            mayCrash: ['lock', 'store'],
            downMs: 20,
          },
        }),
        faults: ['losses', 'duplicates', 'pauses', 'crashes of lock and store'],
        sometimes: { type: 'sold' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('loses no update if a lease expires early', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Fencing tokens',
      expected:
        'ann and bob count one key, and carl another. After ann has read, no update is lost in any schedule in which one timer fires early',
      why: 'a worker can be paused between any two of its messages',
      hints: [
        'Who had already read when the other worker wrote? The highest token and the list of applied writes both belong to one key.',
        'Reads and writes both carry a token. What does the store record from each, and for which key?',
      ],
    },
  }, () => {
    const workers = { ann: 'x', bob: 'x', carl: 'y' }
    const run = byHand(cluster({ workers, termMs: 500 }))
    run.deliver({ type: 'acquire', from: 'ann' }).deliver({ type: 'grant', to: 'ann' })
    run.deliver({ type: 'read', from: 'ann' }).deliver({ type: 'value', to: 'ann' })
    expect(explored(run, { budgets: { timeouts: 1 }, maxWorlds: 300_000 })).toHold()
  })

  test('loses no update in any schedule with a crash', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Fencing tokens',
      expected:
        'ann and bob count one key. No update is lost in any schedule in which one timer fires early and the lock or the store crashes once, even in the middle of a handler',
      why: 'after a crash between two lines, the first has taken effect and the second has not',
      hints: [
        'Step through the trace. What had the workers been told, and what had the lock and the store recorded?',
      ],
      hintFor: {
        crash: 'At the moment of the crash, what had the workers been told, and what had been synced?',
      },
    },
  }, () => {
    const calm = byHand(cluster()).deliverAll()
    for (const node of ['ann', 'bob'])
      if (!calm.outputs.some((one) => one.node === node && one.body.type === 'sold'))
        calm.fail(`${node} never sold a ticket, although nothing failed`)
    expect(
      explored(byHand(cluster({ termMs: 500 })), {
        budgets: { timeouts: 1, crashes: 1, mayCrash: ['lock', 'store'] },
        maxWorlds: 300_000,
      }),
    ).toHold()
  })
})
