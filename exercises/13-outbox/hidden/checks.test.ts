/** The hidden checks of the outbox, ordered by level. */
import {
  byHand,
  conforming,
  everyCrash,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { cluster, nameOf, paid, pay, protocol, SAFETY, times } from './cluster.ts'
import { consumer } from './consumer.ts'
import { producer } from './producer.ts'
import { rules } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'

scenariosOn(() => [protocol()])

/** IDs that don't survive being split or trimmed at a separator. */
const SEPARATED_IDS = [...':/ ,|.-_#'].map((mark) => `${mark}t${mark}${mark}`)

const EVENT = { type: 'event', tx: 't1', attempt: 1 }

/** The pieces that are left, as the disk of stock says. */
const shelfOf = (run: ScriptedRun) => run.world.nodes['stock']!.disk.current.keys['shelf']

/** The cluster outputs these when a sync makes a payment or a shipment of t1 durable. */
const syncedAt = (run: ScriptedRun, node: 'orders' | 'stock') =>
  run.outputs.filter(
    (one) =>
      one.node === node &&
      (one.body['tx'] ?? one.body['id']) === 't1' &&
      one.body.type === (node === 'orders' ? 'decide' : 'effect'),
  )

/** A write that lacks its sync ends with the crash that loses it. */
function expectPayment(run: ScriptedRun): void {
  if (syncedAt(run, 'orders').length > 0) return
  if (run.world.nodes['orders']!.disk.current.keys['paid t1'] !== true)
    run.fail('orders did not write true to the key "paid t1"')
  run.crash('orders').fail('orders wrote "paid t1" but did not sync it, so a crash loses the payment')
}

function expectShipment(run: ScriptedRun): void {
  if (syncedAt(run, 'stock').some(({ body }) => body['times'] === 1)) return
  const { current, survivors } = run.world.nodes['stock']!.disk
  if (current.keys['shelf'] === survivors[0]!.keys['shelf'])
    run.fail('stock did not lower the key "shelf" by exactly one for t1')
  run.crash('stock').fail('stock wrote "shelf" but did not sync it, so a crash loses the shipment')
}

function expectShipped(run: ScriptedRun, tx: string): void {
  if (!run.outputs.some((o) => o.node === 'stock' && o.body.type === 'effect' && o.body['id'] === tx))
    run.fail(`${nameOf(tx)} was paid and never shipped`, 'a customer has paid and is waiting for the goods')
}

/** After a restart, orders has to recover each ID from its disk. */
function publishesExactIds(): void {
  for (const tx of SEPARATED_IDS) {
    const run = pay(byHand(cluster()), tx).drop({ type: 'publish' })
    const before = times(run, 'publish', tx)
    if (times(run.crash('orders').restart('orders').wait(1000), 'publish', tx) === before)
      run.fail(`orders restarted with "${tx}" paid, but did not publish that ID within a second`)
  }
}

/** More unconfirmed orders than the usual page sizes of 100, 200 and 256. */
const BACKLOG = 260

describe('one message', () => {
  test('commits a payment and replies', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'The transactional outbox',
      expected: 'for a request to pay t1, orders writes "paid t1", syncs, and replies pay_ok with commit',
      why: 'once the client has been told that it paid, that has to survive a crash',
      hints: [
        'Write the payment, sync it, and then reply pay_ok.',
        'Call ctx.disk.write, then ctx.disk.sync, and only then ctx.reply(message, { type: "pay_ok", tx, decision: "commit" }).',
      ],
    },
  }, () => {
    expectPayment(paid())
    expect(paid()).toSend({ from: 'orders', type: 'pay_ok', tx: 't1', decision: 'commit' })
  })

  test('writes and publishes nothing for an aborted payment', {
    meta: {
      rung: 1,
      points: 1,
      section: 'The transactional outbox',
      expected:
        'when ctx.config.commits is "no", the client gets abort, nothing is paid, and nothing is published in the next 5 s',
      why: "a message can't be taken back, so stock would ship an unpaid order",
      hints: ['Check ctx.config.commits before you write or send anything, and reply on that path too.'],
    },
  }, () => {
    const run = paid({ commits: 'no' }).wait(5000)
    expect(run).toSend({ from: 'orders', type: 'pay_ok', tx: 't1', decision: 'abort' })
    expect(run).not.toSend({ from: 'orders', type: 'publish' })
    if (run.outputs.some(({ node, body }) => node === 'orders' && body.type === 'decide'))
      run.fail('orders stored the payment of an order that it aborted', undefined, {
        node: 'orders',
        type: 'decide',
      })
  })

  test('commits or aborts as ctx.pick chooses', {
    meta: {
      rung: 1,
      points: 1,
      expected:
        'when ctx.config.commits is "any", orders replies commit if ctx.pick([true, false]) returns true, and abort otherwise',
      why: 'the checks try both results, so that they also cover aborted payments',
      hints: ['What do you do if ctx.pick returns false?'],
    },
  }, () => {
    for (const [pick, decision] of ['commit', 'abort'].entries()) {
      const run = byHand(cluster({ commits: 'any' })).request('orders', {
        type: 'pay',
        tx: 't1',
        poison: false,
      })
      run.deliver({ to: 'orders', type: 'pay' }, pick)
      expect(run).toSend({ from: 'orders', type: 'pay_ok', tx: 't1', decision })
    }
  })

  test('publishes a paid order', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'The transactional outbox',
      reference: {
        messages: 6,
        syncs: 6,
        how: 'one each of pay, pay_ok, publish, published, event and ack. orders syncs twice (the payment with its outbox row, then the deletion), stock once, and the broker three times',
      },
      expected: 'orders sends publish to the broker within a second of the payment',
      why: "stock can't ship an order that it never hears about",
      hints: [
        'Something has to relay the outbox to the broker, within a second of the payment.',
        'Start a timer with ctx.arm("relay", ms) when the order is paid, and publish from its handler.',
      ],
    },
  }, () => {
    expect(paid().wait(1000)).toSend({ from: 'orders', to: 'broker', type: 'publish', tx: 't1' })
  })

  test('ships an order and acknowledges its event', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'Idempotent consumers',
      expected:
        "for an event, stock lowers shelf by one, syncs, and sends ack. The shelf starts at ctx.config.pieces, and it doesn't refill when it reaches 0",
      why: 'the broker redelivers this event, and holds back all others, until it gets a reply',
      hints: [
        'An event needs two things: a durable shipment and an ack to its sender. The shelf starts at ctx.config.pieces, and 0 is a valid stock.',
        'ctx.disk.read("shelf") is null before the first write and 0 when the shelf is empty. Use ??, because || treats both alike.',
      ],
    },
  }, () => {
    for (const pieces of [10, 3]) {
      const run = byHand(cluster({ properties: ['EffectOnce'], pieces })).receive('stock', 'broker', EVENT)
      expectShipment(run)
      expect(run).toSend({ from: 'stock', to: 'broker', type: 'ack', tx: 't1' })
    }
    const empty = byHand(cluster({ properties: [], pieces: 2 }))
    for (const tx of ['t1', 't2', 't3']) empty.receive('stock', 'broker', { ...EVENT, tx })
    const left = shelfOf(empty)
    if (Number(left) > 0)
      empty.fail(`the shelf started with two items and three orders were shipped, but shelf is ${left}`)
  })
})

/** Wherever orders crashes, it publishes t1 if and only if the payment has survived. */
function paysAtomically(): void {
  const hint =
    'Write the payment and its outbox row in one transaction, with no sync between them, so that a crash keeps both or neither.'
  for (const run of everyCrash(byHand(cluster({ properties: [] })), 'orders', (one) => pay(one, 't1'))) {
    const crash = run.trace.length - 1
    const isPublished = times(run.wait(1000), 'publish', 't1') > 0
    const isPaid = run.world.nodes['orders']!.disk.current.keys['paid t1'] === true
    if (isPaid !== isPublished)
      run.fail(
        isPaid
          ? 'orders restarted with t1 paid, but did not publish it within a second'
          : 'orders published t1, although a crash had undone its payment',
        { says: (isPaid ? rules.producer.publish : rules.producer.phantom).says, hint },
        crash,
      )
  }
}

/** Wherever stock crashes, one redelivery leaves the order shipped exactly once. */
function shipsAtomically(): void {
  const ship = (run: ScriptedRun) => run.receive('stock', 'broker', EVENT)
  for (const run of everyCrash(byHand(cluster({ properties: [] })), 'stock', ship)) {
    const crash = run.trace.length - 1
    const shipped = 10 - Number(shelfOf(run.receive('stock', 'broker', { ...EVENT, attempt: 2 })) ?? 10)
    if (shipped !== 1)
      run.fail(
        `after a crash and a redelivery, stock had shipped t1 ${shipped} times instead of once`,
        {
          says: (shipped > 1 ? rules.consumer.once : rules.consumer.ack).says,
          hint: 'Write the shelf and the inbox row in one transaction, with no sync between them, so that a crash keeps both or neither.',
        },
        crash,
      )
  }
}

describe('one scenario', () => {
  test('publishes a paid order after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The transactional outbox',
      expected:
        'orders crashes after the payment of t1 but before publishing it, and publishes t1 within a second of its restart',
      why: 'a crash can always come between the payment and the message',
      hints: [
        'After a restart, how does orders know that the broker is missing t1?',
        'Write an outbox row in the same transaction as "paid t1". In start(ctx), look for such rows and arm the timer.',
      ],
    },
  }, () => {
    const run = paid().drop({ type: 'publish' })
    const before = times(run, 'publish', 't1')
    run.crash('orders').restart('orders')
    if (times(run.wait(1000), 'publish', 't1') === before)
      run.fail('orders restarted with t1 paid, but did not publish it within a second')
    expecting(
      'wherever orders crashes, it publishes t1 if and only if the payment has survived',
      paysAtomically,
    )
  })

  test('retries until the broker confirms', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The transactional outbox',
      expected:
        'while the broker is unreachable, orders publishes t1 at least once a second, even after a minute',
      why: 'a message that was sent has not necessarily arrived',
      hints: [
        'Keep the row, and keep the timer running, until published arrives. The interval must never exceed a second.',
        'If you back off between retries, cap the delay at one second.',
      ],
    },
  }, () => {
    const alone = paid().cut(['orders'], ['broker', 'stock']).wait(12_000)
    const publishes = alone.moments
      .flatMap(({ sent }) => sent)
      .filter(({ body }) => body.type === 'publish' && body['tx'] === 't1')
    for (const [i, { sentUs }] of publishes.entries()) {
      const nextUs = publishes[i + 1]?.sentUs ?? alone.world.timeUs
      if (nextUs - sentUs > 1_000_000)
        alone.fail(`t1 was published at ${sentUs / 1e6} s, and not again until ${nextUs / 1e6} s`)
    }
    for (const cutMs of [2000, 60_000]) {
      const run = paid().cut(['orders'], ['broker', 'stock']).wait(cutMs)
      run.drop({ type: 'publish' }).heal()
      const before = times(run, 'publish', 't1')
      if (times(run.wait(1000), 'publish', 't1') === before)
        run.fail(
          `the partition healed after ${cutMs / 1000} s, but t1 was not published within the next second`,
        )
      expectShipped(run.wait(1000), 't1')
    }
  })

  test('stops publishing a confirmed order', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The transactional outbox',
      expected: 'after the broker confirms t1, orders never publishes it again, even after a restart',
      why: 'an outbox that is never emptied floods the broker with duplicates',
      hints: [
        'What happens to the row when published arrives, and is that change synced?',
        'Overwrite it with null and sync.',
      ],
    },
  }, () => {
    const run = paid().wait(1000).deliverAll()
    const before = times(run, 'publish', 't1')
    if (before === 0) run.fail('t1 was paid, but orders never published it')
    run.wait(3000).crash('orders').restart('orders').wait(3000)
    if (times(run, 'publish', 't1') > before)
      run.fail(
        'orders published t1 again after the broker had confirmed it',
        undefined,
        { type: 'publish' },
        run.lastDelivery({ type: 'published' }),
      )
  })

  test('deduplicates a redelivered event', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Idempotent consumers',
      expected:
        'the event for t1 arrives six times, and once more after twenty other orders. stock ships it once and acknowledges it every time',
      why: 'the broker redelivers an event whenever its ack is lost',
      hints: [
        'How does stock know that it has already shipped t1? A duplicate can arrive much later, and it can have any attempt number, even 1. It needs an ack every time.',
        'Record the ID of every shipped order. A duplicate changes nothing, but it still needs an ack.',
      ],
    },
  }, () => {
    const run = byHand(cluster({ properties: ['EffectOnce'], pieces: 30 }))
    for (let attempt = 1; attempt <= 6; attempt++) run.receive('stock', 'broker', { ...EVENT, attempt })
    expectShipment(run)
    if (times(run, 'ack', 't1') < 6)
      run.fail(
        `the event was delivered six times, but stock sent ${times(run, 'ack', 't1')} acks`,
        'if an ack is lost and no other follows, the broker redelivers t1 forever and blocks the queue',
      )
    for (let n = 2; n <= 21; n++) run.receive('stock', 'broker', { ...EVENT, tx: `t${n}` })
    run.receive('stock', 'broker', EVENT)
    if (times(run, 'ack', 't1') < 7)
      run.fail('a duplicate of the event arrived after twenty other orders, and stock did not acknowledge it')
  })

  test('deduplicates an event after a crash', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Idempotent consumers',
      expected:
        "stock ships t1, its ack is lost, and it crashes. When the event is redelivered, stock doesn't ship it again",
      why: "a crash erases the memory, and the broker doesn't know that the order was shipped",
      hints: ['Store the IDs on the disk, in the same transaction as the shelf.'],
    },
  }, () => {
    const run = byHand(cluster({ properties: ['EffectOnce'] })).receive('stock', 'broker', EVENT)
    run
      .drop({ type: 'ack' })
      .crash('stock')
      .restart('stock')
      .receive('stock', 'broker', { ...EVENT, attempt: 2 })
    expectShipment(run)
    expect(run).toSend({ from: 'stock', type: 'ack', tx: 't1' })
    expecting('wherever stock crashes, t1 has been shipped exactly once after a redelivery', shipsAtomically)
  })

  test('rejects a poison message', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Ordering and poison messages',
      expected:
        "t1's account is closed, so stock never ships it and rejects it within five deliveries, even across a crash. It rejects t1 again if the events keep coming",
      why: 'an ack would lose the order, and silence would block the queue forever',
      hints: [
        'Look for the order anywhere in ctx.config.closed, and reply reject to each of its events, without shipping it or counting attempts.',
        'Count no deliveries in memory. Rejecting every time is simplest.',
      ],
    },
  }, () => {
    const five = byHand(cluster({ closed: ['t9', 't1'] }))
    for (let attempt = 1; attempt <= 5; attempt++) five.receive('stock', 'broker', { ...EVENT, attempt })
    if (times(five, 'reject', 't1') === 0)
      five.fail("t1's account is closed, but stock did not reject its event in five deliveries")
    const rejects = times(five, 'reject', 't1')
    for (let attempt = 6; attempt <= 10; attempt++) five.receive('stock', 'broker', { ...EVENT, attempt })
    if (times(five, 'reject', 't1') === rejects)
      five.fail('stock had rejected t1, but did not reply to five more deliveries of its event')
    const crash = byHand(cluster({ closed: ['t1'] }))
    for (let attempt = 1; attempt <= 5; attempt++) {
      if (attempt === 4) crash.crash('stock').restart('stock')
      crash.receive('stock', 'broker', { ...EVENT, attempt })
    }
    if (times(crash, 'reject', 't1') === 0)
      crash.fail('stock crashed and restarted, and then did not reject the fifth delivery of t1')
    const run = paid({ closed: ['t1'] }).wait(5000)
    if (syncedAt(run, 'stock').length > 0) run.fail('stock shipped t1, although its account is closed')
    expect(run).not.toSend({ from: 'stock', type: 'ack', tx: 't1' })
    if (
      !run.outputs.some(
        ({ node, body }) => node === 'broker' && body.type === 'dead-letter' && body['tx'] === 't1',
      )
    )
      run.fail('stock did not keep rejecting t1, so the broker never moved it to the dead-letter queue')
  })

  test('handles concurrent orders independently', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Ordering and poison messages',
      expected:
        'of three concurrent orders, the two with open accounts are shipped once each and the other is rejected. Every pending order is published within a second, and IDs such as t1, t10 and the empty string are kept apart',
      why: 'a problem with one order must not affect the others',
      hints: [
        'Keep one outbox row and one inbox row per order, and let the relay publish all pending rows. Compare IDs exactly: t1 is not t10, and "" is an ID too.',
        'If only t1 and t10 fail, compare whole IDs rather than prefixes or substrings.',
      ],
    },
  }, () => {
    const run = pay(pay(pay(byHand(cluster({ closed: ['t2'] })), 't1'), 't2', true), 't3').wait(10_000)
    for (const tx of ['t1', 't3']) expectShipped(run, tx)
    expect(run).toAnnounce({ node: 'broker', type: 'dead-letter', tx: 't2' })
    if (shelfOf(run) !== 8)
      run.fail(`two orders were shipped from a stock of ten, but shelf is ${shelfOf(run)} instead of 8`)
    const cut = pay(pay(byHand(cluster()).cut(['orders'], ['broker', 'stock']), 't1'), 't2').wait(1000)
    for (const tx of ['t1', 't2']) expect(cut).toSend({ from: 'orders', to: 'broker', type: 'publish', tx })
    const alike = byHand(cluster({ closed: ['t11'], properties: ['EffectOnce'] }))
    for (const tx of ['t10', 't1', '']) expectShipped(alike.receive('stock', 'broker', { ...EVENT, tx }), tx)
    const rows = pay(pay(byHand(cluster()).cut(['orders'], ['broker', 'stock']), 't1'), 't10')
    rows
      .wait(1000)
      .drop({ type: 'publish' })
      .heal()
      .receive('orders', 'broker', { type: 'published', tx: 't1' })
    const before = times(rows, 'publish', 't10')
    if (times(rows.wait(1000), 'publish', 't10') === before)
      rows.fail('after the broker confirmed t1, t10 was not published for a second')
    expectShipped(pay(byHand(cluster()), '').wait(3000), '')
  })

  test('keeps publishing under steady load', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The transactional outbox',
      expected:
        'orders publishes an unconfirmed order every second, even while new payments or confirmations of other orders arrive every 150 ms, and while 260 orders are waiting',
      why: 'if each message postpones the relay, a busy shop never ships anything',
      hints: [
        'ctx.arm replaces the deadline of a running timer.',
        "Arm the timer only if it isn't running already.",
      ],
    },
  }, () => {
    const run = byHand(cluster()).cut(['orders'], ['broker', 'stock'])
    for (const second of [1, 2]) {
      const before = times(run, 'publish', 't1')
      for (let n = 1; n <= 7; n++) pay(run, `t${second === 1 ? n : n + 7}`).wait(150)
      if (times(run, 'publish', 't1') === before)
        run.fail('t1 is unconfirmed, but was not published for a second while other orders arrived')
    }
    const copies = pay(pay(byHand(cluster()), 't2').wait(2000), 't1')
    for (let n = 1; n <= 7; n++) copies.receive('orders', 'broker', { type: 'published', tx: 't2' }).wait(150)
    if (times(copies, 'publish', 't1') === 0)
      copies.fail('t1 was not published for a second while duplicates of old confirmations arrived')
    const slow = byHand(cluster()).crash('broker')
    for (let n = 1; n <= 8; n++) pay(slow, `t${n}`)
    const before = times(slow, 'publish', 't1')
    for (let n = 8; n > 1; n--) slow.receive('orders', 'broker', { type: 'published', tx: `t${n}` }).wait(150)
    if (times(slow, 'publish', 't1') === before)
      slow.fail('t1 was not published for a second while the broker confirmed other orders', {
        says: rules.producer.publish.says,
        hint: "A confirmation covers only its own order, not the earlier ones, and it must not postpone the relay's timer.",
      })
    const backlog = byHand(cluster()).cut(['orders'], ['broker', 'stock'])
    const orders = Array.from({ length: BACKLOG }, (_, i) => `t${i + 1}`)
    for (const tx of orders) pay(backlog, tx)
    const sentBefore = backlog.wait(1000).sent.length
    const repeated = new Set(
      backlog
        .wait(1001)
        .sent.slice(sentBefore)
        .map(({ body }) => body['tx']),
    )
    const starved = orders.find((tx) => !repeated.has(tx))
    if (starved !== undefined)
      backlog.fail(`${starved} was not published for a second while ${BACKLOG} orders waited`, {
        says: rules.producer.publish.says,
        hint: 'Each tick has to publish every unconfirmed order, however many there are. If you read the outbox in pages, read all of them.',
      })
  })
})

const FAULTS_END_MS = 1500
const FAULTS = ['loss', 'duplication', 'crashes', 'lost writes', 'partitions']
const chaos = (n: number) => ({
  untilMs: FAULTS_END_MS + 22_000,
  maxSteps: 20_000,
  faults: {
    untilMs: FAULTS_END_MS,
    sparesClients: true,
    loss: 0.1,
    duplicate: 0.15,
    crashInside: 0.2,
    crashes: n % 3,
    downMs: 300,
    partitions: n % 4 === 0 ? 1 : 0,
    partitionMs: 400,
  },
  requests: ['t1', 't2', 't3'].map((tx, i) => ({
    atMs: i * 120,
    client: `client-${tx}`,
    to: 'orders',
    body: { type: 'pay', tx, poison: n % 2 === 0 && tx === 't2' },
  })),
})
const chaosCluster = (properties: readonly string[]) => (n: number) =>
  cluster({
    closed: n % 2 === 0 ? ['t2'] : [],
    commits: n % 3 === 0 ? 'any' : 'yes',
    properties,
    delayMs: [1, 40],
  })

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'The complete algorithm',
      expected: 'orders and stock each follow every rule, whatever the broker does and wherever they crash',
      why: 'exactly-once shipping needs every one of these rules',
      hints: ['Read the trace from the end. What had the node stored about this order?'],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(producer)).toHold()
      expect(conforming(consumer)).toHold()
    })
    expectRulesAfterSilence(producer)
    expectRulesAfterSilence(consumer)
    withHint(
      'An ID can contain any separator, even at its start or end. Cut a fixed prefix off the disk key instead of splitting it.',
      publishesExactIds,
    )
    expectRulesAtLargeSizes()
  })

  test('loses no paid order in random runs', {
    meta: {
      rung: 3,
      points: 1,
      section: 'The complete algorithm',
      expected: 'in 100 random runs, every paid order is shipped or rejected within 20 s of the last fault',
      why: "nobody notices a lost event, because stock can't ask for an order that it has never heard of",
      hints: [
        'Follow the order through the trace. Does its outbox row stay until the broker confirms it, and does the relay keep running, also from start(ctx)?',
      ],
      covers: [rules.both],
      hintFor: {
        crash:
          'What did the crash separate? A payment and its outbox row need one transaction, and so do a shipment and its inbox row, before the ack.',
      },
    },
  }, () => {
    expect(
      simulated(chaosCluster(['NoLostEvent', 'Progress']), {
        runs: 100,
        run: chaos,
        faults: FAULTS,
        sometimes: { type: 'effect' },
      }),
    ).toHold()
  })
})

/** The client has asked, and orders has not heard of it yet. */
const asked = (options: Parameters<typeof cluster>[0] = {}) =>
  byHand(cluster(options)).request('orders', { type: 'pay', tx: 't1', poison: false })

describe('every schedule', () => {
  test('ships exactly the paid orders, once each, in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'The complete algorithm',
      expected:
        'in every schedule with one crash and one duplicate, no order is shipped twice or without a payment, and the reply to the client is true',
      why: 'with enough orders, even the rarest schedule occurs',
      hints: [
        'Step through the trace. Which two writes belong together, although only one of them reached the disk?',
      ],
      hintFor: {
        crash: 'A crash can come between two syncs, so make both writes and sync once.',
        EffectOnce:
          'Write the shelf and the inbox row in one transaction, and check the inbox for every event.',
        NoPhantomEvent:
          'Publish only after the payment is synced, and write its outbox row in the same transaction.',
        Truth: 'Sync the payment before you reply commit.',
      },
    },
  }, () => {
    expect(paid().wait(1000)).toSend({ type: 'publish', tx: 't1' })
    expect(
      explored(asked({ commits: 'any' }), { budgets: { crashes: 1, timeouts: 3 }, maxWorlds: 500_000 }),
    ).toHold()
    expect(
      explored(paid(), { budgets: { crashes: 1, duplicates: 1, timeouts: 3 }, maxWorlds: 500_000 }),
    ).toHold()
    expect(
      simulated(chaosCluster(SAFETY), {
        runs: 60,
        run: chaos,
        faults: FAULTS,
        sometimes: { type: 'effect' },
      }),
    ).toHold()
  })
})
