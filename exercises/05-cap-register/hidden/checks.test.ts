/** The hidden checks of the register in two places, from the lowest level to the highest. */
import {
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  unlessCatchingUp,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { conformingCluster } from '../../shared/conformingCluster.ts'
import { skipWeeks } from '../../shared/downtime.ts'
import { afterPasts, IDLE, type Past } from '../../shared/pasts.ts'
import { ask, cluster, expectTold, fresh, get, healed, protocol, put, told } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const section = 'The CAP theorem'

const SIDES = [
  ['n1', 'n2'],
  ['n2', 'n1'],
] as const

/** Each of these leaves the network healthy. */
const PASTS: readonly Past[] = [
  IDLE,
  { says: 'many requests on a healthy network', play: (run) => traffic(run, 12) },
  {
    says: 'requests during an earlier partition',
    play: (run) => healed(traffic(run.cut(['n1'], ['n2']), 8)).wait(2000),
  },
]

/** One client sends each server a put and then `gets` reads, one request at a time. */
function traffic(run: ScriptedRun, gets: number): ScriptedRun {
  const puts = [put('n1', 'X'), put('n2', 'Y')]
  const reads = Array.from({ length: gets }, () => [get('n1'), get('n2')]).flat()
  const isWaiting = (): boolean => !run.world.clients['zoe']?.at(-1)?.answer
  for (const { to, body } of [...puts, ...reads]) {
    run.request(to, body, 'zoe')
    for (let ms = 0; ms < 1000 && isWaiting(); ms += 50) run.wait(50)
    if (isWaiting()) break
  }
  return run
}

describe('one message', () => {
  test('acknowledges a put', {
    meta: {
      rung: 1,
      points: 1,
      expected: 'without a partition, a put at n1 and a put at n2 each get put_ok within a second',
      why: 'a register that rejects every put is useless',
      hints: [
        'When has a put taken effect?',
        'When every later read will find the value, or when it is sure to spread from here. Then call ctx.reply(message, { type: "put_ok" }).',
      ],
    },
  }, () => {
    expectTold(ask(fresh(), 'ann', put('n1', 'A')), 'ann', 'put_ok')
    expectTold(ask(fresh(), 'bob', put('n2', 'B')), 'bob', 'put_ok')
  })

  test('replies to a get', {
    meta: {
      rung: 1,
      points: 1,
      expected:
        'without a partition, a get at either server returns get_ok with the initial value null and a boolean fresh',
      why: 'a client has to know whether the value may be stale',
      hints: [
        'Which fields does get_ok have?',
        'ctx.reply(message, { type: "get_ok", value: null, fresh: false }) would be honest.',
      ],
    },
  }, () => {
    for (const node of ['n1', 'n2']) expectTold(ask(fresh(), 'ann', get(node)), 'ann', 'get_ok', null)
  })
})

/** A put at one server comes between two gets at the other, all within a few round trips. */
function readsRightAfterAPut(): void {
  for (const [here, there] of SIDES) {
    const run = fresh().request(there, get(there).body, 'bob').wait(10)
    run.request(here, put(here, 'A').body, 'ann').wait(10)
    withHint(
      'A value that was fresh for the previous get can be stale for the next one, however soon it arrives.',
      () => ask(run, 'carl', get(there)),
    )
  }
}

function cutsEveryStepOfAPut(start: ScriptedRun): void {
  for (const [here, there] of SIDES)
    for (let steps = 1; steps <= 6; steps++) {
      const run = cutAfter(start.branch().request(here, put(here, 'A').body, 'ann'), steps)
      healed(run.wait(1000)).wait(2000)
      for (const [client, node] of [
        ['bob', there],
        ['carl', here],
      ] as const)
        told(ask(run, client, get(node)), client)
    }
}

function repliesDuringAPartition(start: ScriptedRun): void {
  for (const request of [put('n1', 'A'), get('n1'), put('n2', 'B'), get('n2')]) {
    const run = ask(start.branch().cut(['n1'], ['n2']), 'ann', request)
    told(run, 'ann')
  }
}

function readsAcrossAPartition(start: ScriptedRun): void {
  for (const [here, there] of SIDES) {
    const run = ask(start.branch().cut(['n1'], ['n2']), 'ann', put(here, 'A'))
    told(ask(run, 'bob', get(there)), 'bob')
  }
}

describe('one scenario', () => {
  test('replicates a put to the other server', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'without a partition, both servers return a value a second after it was put at either of them. That includes a third value, an empty string, and messages that take 50 ms',
      why: 'otherwise these would be two separate registers',
      reference: {
        messages: 18,
        syncs: 0,
        how: 'the only copy is at n1, so the three requests at n1 take two messages each, and the three at n2 take two more between the servers',
      },
      hints: [
        'How does the other server learn of the value, and does it store and return it unchanged, even if it is empty?',
        'Either send it the new value, or have it fetch the value for each read.',
        "If you number the values, a server that adopts the other's value has to adopt its number too.",
        'An empty string is a value, but it is falsy in an if and with ||.',
      ],
    },
  }, () => {
    const empty = ask(fresh({ delayMs: [50, 50] }), 'ann', put('n2', ''))
    expectTold(empty, 'ann', 'put_ok')
    expectTold(ask(empty, 'bob', get('n2')), 'bob', 'get_ok', '')
    const third = fresh()
    for (const value of ['A', 'B']) third.request('n1', put('n1', value).body, 'ann').wait(100)
    ask(third.wait(1000), 'carl', put('n2', 'C'))
    expectTold(ask(third, 'bob', get('n1')), 'bob', 'get_ok', 'C')
    const run = ask(fresh(), 'ann', put('n1', 'A'))
    expectTold(ask(run, 'bob', get('n2')), 'bob', 'get_ok', 'A')
    expectTold(ask(run, 'carl', get('n1')), 'carl', 'get_ok', 'A')
    ask(run, 'dora', put('n2', 'B'))
    expectTold(ask(run, 'emil', get('n1')), 'emil', 'get_ok', 'B')
    expectTold(ask(run, 'fay', get('n2')), 'fay', 'get_ok', 'B')
  })

  test('replies to every request during a partition', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'during a partition, with client messages taking 50 ms, a put and a get at each server get a reply within a second, possibly an error',
      why: "a client that waits forever doesn't even know that it should try the other server",
      hints: [
        "What if the other server doesn't respond?",
        'Start a timer when you contact the other server. Its handler replies to the client if no response has arrived.',
      ],
    },
  }, () => {
    expectUse()
    repliesDuringAPartition(fresh({ delayMs: [50, 50] }))
    // And where the line is cut while it waits.
    const run = fresh().request('n2', { type: 'put', value: 'C' }, 'bob').deliver({ to: 'n2', type: 'put' })
    told(run.cut(['n1'], ['n2']).wait(1000), 'bob')
  })

  test('never marks a stale read as fresh', {
    meta: {
      rung: 2,
      points: 2,
      expected:
        'during a partition, one server acknowledges a put. A later get at the other server may return a stale value or an error, but not the old value with fresh: true. The same holds without a partition, right after a put',
      why: "the other server can't know whether there was a put, so fresh: true is wrong whenever there was one",
      hints: [
        'What does the server know about the other side when it replies to the get?',
        'Only what it has heard. Before you reply fresh: true, contact the other server and wait for its response.',
        'With and without the put, everything looks the same to this server (Gilbert and Lynch 2002, Theorem 1).',
      ],
    },
  }, () => {
    expectUse()
    readsAcrossAPartition(fresh())
    for (const [here, there] of SIDES) {
      // The same when it had been up to date before.
      const later = ask(fresh(), 'ann', put(here, 'A')).cut(['n1'], ['n2'])
      ask(later, 'carl', put(here, 'B'))
      ask(later, 'bob', get(there))
      told(later, 'bob')
      // The same when both have taken a put.
      const both = ask(ask(fresh().cut(['n1'], ['n2']), 'ann', put(here, 'A')), 'carl', put(there, 'B'))
      if (told(both, 'ann').type === 'put_ok') told(ask(both, 'bob', get(here)), 'bob')
      // The same when the partition has lasted for weeks.
      unlessCatchingUp(() => {
        skipWeeks(later).wait(1000)
        withHint('However long the partition has lasted, the other server may still be taking puts.', () => {
          ask(later, 'dora', put(here, 'C'))
          told(ask(later, 'eve', get(there)), 'eve')
        })
      })
    }
    expecting(
      'without a partition, a put at one server comes between two gets at the other. No stale value is marked as fresh',
      readsRightAfterAPut,
    )
  })

  test('never applies a put that failed with error 11', {
    meta: {
      rung: 2,
      points: 2,
      expected:
        'a partition begins at any point during a put. If the client gets error 11, nobody ever reads that value, even after the partition heals',
      why: 'a client that gets error 11 retries elsewhere, or tells its user that nothing has changed',
      hints: [
        'You have sent the put to the other server and got no response. Has it taken effect, and who can already read it?',
        "This server can't know, and the code for that is 0.",
      ],
    },
  }, () => {
    expectUse()
    cutsEveryStepOfAPut(fresh())
    afterPasts(fresh(), PASTS, cutsEveryStepOfAPut)
  })

  test('applies a retried put only once', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'a partition begins at any point during the put of A. Somebody reads A, and then B is put. After the partition, a fresh read returns B rather than A again',
      why: 'each put takes effect once, so an old value that comes back would undo the newer one',
      hints: [
        'Do you retry a put that gets no response? What does the other server do when it arrives a second time?',
        'Make the put idempotent: give it an ID, and have the server that applies it remember that ID.',
      ],
    },
  }, () => {
    expectUse()
    for (const [here, there] of SIDES)
      for (let steps = 1; steps <= 4; steps++) {
        const run = cutAfter(fresh().request(here, put(here, 'A').body, 'ann'), steps)
        run.request(there, get(there).body, 'bob').wait(5)
        run.request(there, put(there, 'B').body, 'carl').wait(5)
        healed(run).wait(1000)
        for (const node of [there, here]) ask(run, 'dora', get(node))
      }
  })

  test('serves concurrent clients', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'four concurrent clients, three of them at n2, each get a reply within a second, and no error unless there is a partition. The same holds while another client keeps sending requests, for clients named c and c1, and for 70 clients during a partition',
      why: "clients don't wait for each other, and each of them needs a reply",
      hints: [
        'Where do you remember the waiting clients, and is there room for more than one?',
        'Use a Map with an ID for each request, built from message.from and message.op. Pass it to the timer too: ctx.arm(name, ms, id).',
        "Arming a timer with the same name and argument resets it. Does one request reset another's timer?",
        "Put a separator between the name and the number: otherwise c's eleventh request has the same ID as c1's first.",
      ],
    },
  }, () => {
    const crowd = (run: ScriptedRun) =>
      run
        .request('n2', { type: 'put', value: 'A' }, 'ann')
        .request('n2', { type: 'get' }, 'bob')
        .request('n2', { type: 'put', value: 'B' }, 'carl')
        .request('n1', { type: 'get' }, 'dora')
        .wait(1000)
    const run = crowd(fresh())
    for (const client of ['ann', 'carl']) expectTold(run, client, 'put_ok')
    for (const client of ['bob', 'dora']) expectTold(run, client, 'get_ok')
    const cut = crowd(fresh().cut(['n1'], ['n2']))
    for (const client of ['ann', 'bob', 'carl', 'dora']) told(cut, client)
    const often = fresh().cut(['n1'], ['n2']).request('n2', get('n2').body, 'ann')
    for (let n = 1; n <= 5; n++) often.request('n2', get('n2').body, 'bob').wait(200)
    told(often, 'ann')
    const alike = fresh()
    for (let n = 1; n <= 10; n++) alike.request('n1', get('n1').body, 'c').deliverAll()
    alike.request('n2', get('n2').body, 'c').request('n2', get('n2').body, 'c1').wait(1000)
    for (const client of ['c', 'c1']) expectTold(alike, client, 'get_ok', null)
    const many = fresh().cut(['n1'], ['n2'])
    const clients = Array.from({ length: 70 }, (_, i) => `client-${i + 1}`)
    for (const client of clients) many.request('n2', get('n2').body, client)
    many.wait(1000)
    for (const client of clients) told(many, client)
  })

  test('converges after the partition heals', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'during a partition, A is put at one server and B at the other. Two seconds after it heals, both return the same value and accept puts again, even if it lasted over a minute or clients keep reading',
      why: 'the replicas have to converge once they can communicate',
      section: 'Consistency that survives a partition',
      hints: [
        'What happens after the partition heals? Messages sent during it are lost, so who sends them again?',
        'If both sides have accepted a value, both have to choose the same winner. A tag with a count and a name does this.',
        'How soon after a long partition is the next message sent? Exponential backoff, or a timer that every request resets, can take more than two seconds.',
      ],
    },
  }, () => {
    const oneByOne = (run: ScriptedRun, ...puts: readonly ReturnType<typeof put>[]) =>
      puts.reduce((r, one) => ask(r, `writer-of-${one.body.value}`, one), run.cut(['n1'], ['n2']))
    const together = (run: ScriptedRun, a: string, b: string) =>
      run
        .cut(['n1'], ['n2'])
        .request('n2', put('n2', a).body, 'ann')
        .request('n1', put('n1', b).body, 'bob')
        .wait(1000)
    for (const run of [
      oneByOne(fresh(), put('n1', 'A'), put('n2', 'B')),
      oneByOne(fresh(), put('n1', 'A'), put('n2', 'B'), put('n2', 'C')),
      oneByOne(fresh(), put('n2', 'A'), put('n1', 'B'), put('n2', 'C')),
      ...[0, 300, 600, 900, 1200, 1500, 1800, 2100].map((ms) => together(fresh(), 'A', 'B').wait(ms)),
    ])
      expectAgreement(healed(run).wait(2000))
    const again = healed(together(fresh(), 'A', 'B')).wait(2000)
    expectAgreement(healed(together(again, 'C', 'D')).wait(2000), '. It was the second partition')
    const long = together(fresh(), 'A', 'B')
    for (let n = 1; n <= 4; n++) ask(long, 'carl', get('n2'))
    expectAgreement(healed(long.wait(15_000)).wait(2000), '. The partition lasted 20 seconds')
    expectTold(ask(long, 'dora', put('n2', 'C')), 'dora', 'put_ok')
    const longer = together(fresh(), 'A', 'B').wait(69_000)
    expectAgreement(healed(longer).wait(2000), '. The partition lasted 70 seconds')
    const busy = healed(together(fresh(), 'A', 'B'))
    for (let n = 1; n <= 10; n++)
      busy.request('n1', get('n1').body, 'carl').request('n2', get('n2').body, 'dora').wait(200)
    expectAgreement(busy, '. Clients kept reading from both')
  })

  test('ignores a late response to an earlier request', {
    meta: {
      rung: 2,
      points: 1,
      expected:
        'just after a partition, A is put and the next two messages between the servers take 50 ms each. Then B is put, and a get at the other server returns B or fresh: false',
      why: 'by the time a slow response arrives, the servers may have agreed on something newer',
      hints: [
        'Which request does the late response belong to? Has a newer one begun since?',
        'Number every request, and every lease or promise that a server grants. A response repeats the number, and affects only what has that number.',
      ],
    },
  }, () => {
    expectUse()
    for (const [here, there] of SIDES)
      for (let cutMs = 100; cutMs <= 1000; cutMs += 20) {
        const run = healed(fresh().wait(10).cut(['n1'], ['n2']).wait(cutMs))
        run.request(here, put(here, 'A').body, 'ann').deliver({ to: here, type: 'put' })
        delayed(delayed(run, here, there).wait(50), there, here).wait(50)
        run.request(here, put(here, 'B').body, 'bob').wait(5)
        run.request(there, get(there).body, 'carl').wait(5)
      }
  })
})

/** An answer that rejects every request is never wrong, but it must not pass. */
function expectUse(): void {
  expecting('without a partition, n2 acknowledges a put', () =>
    expectTold(ask(fresh(), 'ann', put('n2', 'A')), 'ann', 'put_ok'),
  )
}

/** Cuts the line after so many messages have arrived. */
function cutAfter(run: ScriptedRun, messages: number): ScriptedRun {
  for (let i = 0; i < messages && run.world.wire.length > 0; i++) {
    const { from, to, body } = run.world.wire[0]!
    run.deliver({ from, to, type: body.type })
  }
  return run.cut(['n1'], ['n2'])
}

/** What `from` has just sent to `to` takes 50 ms. */
function delayed(run: ScriptedRun, from: string, to: string): ScriptedRun {
  const { wire, timeUs } = run.world
  for (const { op, body, ...sent } of wire)
    if (sent.from === from && sent.to === to && sent.sentUs === timeUs)
      run.take({ kind: 'delay', parcel: { from, to, op, body }, byUs: 49_000 })
  return run
}

/** Two gets at the same moment, one at each server, are answered with the same value. */
function expectAgreement(run: ScriptedRun, meanwhile = '') {
  const servers = ['n1', 'n2'] as const
  for (const node of servers) run.request(node, get(node).body, `reader-of-${node}`)
  run.wait(1000)
  const [first, second] = servers.map((node) => {
    const got = told(run, `reader-of-${node}`)
    if (got.type !== 'get_ok')
      run.fail(
        `two seconds after the partition, ${node} still replies ${got.type}${meanwhile}`,
        rules.available,
      )
    return got.value
  })
  if (first !== second)
    run.fail(
      `two seconds after the partition, n1 returns ${String(first)} but n2 returns ${String(second)}${meanwhile}`,
      rules.converge,
    )
}

const busy = {
  c1: [put('n1', 'A'), get('n2'), put('n2', 'B'), get('n1'), get('n2')],
  c2: [get('n2'), put('n2', 'C'), get('n1'), get('n2'), put('n1', 'D')],
  c3: [get('n1'), get('n2'), get('n1'), get('n2'), get('n1')],
}

/** The first round trip of a put takes as long as the task allows. */
function acknowledgesASlowPut(start: ScriptedRun): void {
  for (const [here, there] of SIDES) {
    const run = start.branch().receive(here, 'ann', put(here, 'A').body)
    delayed(delayed(run, here, there).wait(50), there, here)
    expectTold(run.wait(950), 'ann', 'put_ok')
  }
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section,
      expected: 'both servers follow every rule, whenever clients send requests and partitions begin or end',
      why: 'clients rely on exactly what each reply promises',
      hints: ['Read the trace from the end. What had the server heard from the other one when it replied?'],
    },
  }, () => {
    inTwoSeries(() => expect(conformingCluster(specification, protocol().label)).toHold())
    afterPasts(fresh({ delayMs: [50, 50] }), PASTS, repliesDuringAPartition)
    afterPasts(fresh(), PASTS, readsAcrossAPartition)
    afterPasts(fresh(), PASTS, acknowledgesASlowPut)
    expectRulesAtLargeSizes()
  })

  test('keeps fresh reads linearizable in random runs', {
    meta: {
      rung: 3,
      points: 2,
      expected:
        'in 80 random runs with three busy clients and up to three partitions, every reply with fresh: true is linearizable',
      why: 'a partition can begin and end at any moment, and a response can be stale by the time it arrives',
      hints: [
        'Look at the last read with fresh: true. When did its server last hear from the other one?',
        "What a server heard a moment ago may be stale by now. Contact the other server for each request, and use only that request's response.",
      ],
    },
  }, () => {
    expect(
      simulated(() => cluster({ clients: busy, delayMs: [1, 50] }), {
        runs: 80,
        run: (n) => ({
          untilMs: 3000,
          maxSteps: 20_000,
          // Not longer than the clients are busy: a cut that nobody notices shows nothing.
          faults: { untilMs: 1200, sparesClients: true, partitions: n % 4, partitionMs: 300 },
        }),
        faults: ['partitions'],
        sometimes: { type: 'answered', with: 'get_ok' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('keeps fresh reads linearizable in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      expected:
        'with a put, two gets, a partition at any point and timers that fire early or late, fresh reads are linearizable and a put with error 11 never takes effect',
      why: 'the bug may need one exact moment, which random runs rarely hit',
      hints: [
        'Step through the trace. What did each server know when the reply was sent?',
        'Which message or timer came earlier than you expected?',
      ],
    },
  }, () => {
    expectUse()
    for (const clients of [
      { c1: [put('n2', 'A'), get('n1')], c2: [get('n2')] },
      { c1: [put('n1', 'A')], c2: [get('n2'), get('n2')] },
    ])
      expect(
        explored(fresh({ clients }), { budgets: { partitions: 1, timeouts: 2 }, maxWorlds: 300_000 }),
      ).toHold()
  })
})
