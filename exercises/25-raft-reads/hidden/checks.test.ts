/** The hidden checks of reads in Raft, ordered by level. */
import {
  canonicalText,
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
import { afterPasts, type Past, waitLong } from '../../shared/pasts.ts'
import { inRounds } from '../../shared/raftRounds.ts'
import {
  cluster,
  elect,
  exchange,
  expectNotOld,
  expectRead,
  get,
  led,
  protocol,
  put,
  told,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const LEADER = 'Stale reads at the leader'
const ANSWERS = 'Delayed acknowledgments'
const NEW = 'Reads at a new leader'
const FOLLOWER = 'Follower reads'
const LEASE = 'Lease reads'

describe('one read', () => {
  test('returns the latest value at the leader', {
    meta: {
      rung: 1,
      points: 1,
      section: LEADER,
      expected:
        'the leader of one, three or five servers returns null before any write, and then the latest value, even an empty string. Two concurrent reads are both answered within 200 ms',
      why: 'this is what clients see when nothing fails',
      hints: [
        'Which of your functions calls ctx.reply, and does it run if nobody writes?',
        'A single server is its own majority, so it will never receive a confirmation.',
      ],
    },
  }, () => {
    for (const servers of [1, 3, 5]) {
      const run = led({ servers, delayMs: [1, 30] })
      for (const value of [null, 'a', '', 'constructor', '0']) {
        if (value !== null) put(run, 'n1', value).wait(200)
        const clients = ['x', 'y'].map((name) => `${name}-${value}`)
        for (const client of clients) get(run, 'n1', client)
        run.wait(200)
        for (const client of clients) expectRead(run, client, 'n1', value, '200 ms ago')
      }
    }
  })

  test('returns the latest value at every server', {
    meta: {
      rung: 1,
      points: 1,
      section: FOLLOWER,
      expected:
        'right after each write is acknowledged, a read at each of five servers returns the new value within 200 ms',
      why: 'a follower learns of a commit later than the writer does, and the index of an earlier read says nothing about this one',
      hints: [
        'Did the follower get a commit index from the leader for this very read, and had it applied, not just committed, that entry?',
        'Ask the leader for its commit index for every read, and wait until lastApplied has reached it.',
      ],
    },
  }, () => {
    const run = led({ servers: 5, delayMs: [1, 30] })
    for (const value of ['a', 'b', 'c', 'd', 'e']) {
      put(run, 'n1', value)
      for (let i = 0; i < 100 && told(run, `writer-${value}`) === null; i++) run.wait(1)
      const names = run.model.cluster.names
      for (const name of names) get(run, name, `${name}-${value}`)
      run.wait(200)
      for (const name of names)
        expectRead(run, `${name}-${value}`, name, value, `200 ms ago, after ${value} was written`)
    }
    expecting(
      "a read that reaches n3 after b was written doesn't return a, even if a reply about an earlier read arrives",
      keepsReadsApart,
    )
    expecting(
      'eight concurrent reads are all answered within 200 ms, even if the messages about them arrive in reverse order',
      answersBursts,
    )
  })

  test('serves reads without disk writes', {
    meta: {
      rung: 1,
      points: 1,
      section: LEADER,
      expected:
        'twenty concurrent reads at n1 and n3 are all answered within 200 ms, and no server writes to its disk',
      why: 'avoiding the disk is what makes this read cheaper than a log entry',
      hints: [
        'Do you answer every waiting read, and without appending anything?',
        'Use messages of your own, and keep the waiting reads in memory.',
      ],
      covers: ['A read writes nothing to any disk, not even a log entry.'],
    },
  }, () => {
    // n3 has the entry, and has not heard yet that it is committed.
    const run = put(led(), 'n1', 'a').wait(10)
    const before = run.moments.length
    for (let i = 0; i < 10; i++) for (const name of ['n1', 'n3']) get(run, name, `${name}-${i}`)
    run.wait(200)
    for (let i = 0; i < 10; i++)
      for (const name of ['n1', 'n3'])
        expectRead(run, `${name}-${i}`, name, 'a', '200 ms ago, with 19 others')
    const writer = run.moments.slice(before).flatMap(({ wrote }) => wrote)[0]
    if (writer !== undefined)
      run.fail(`${writer.node} wrote to its disk although clients only read`, rules.noDisk)
  })
})

/** n1 led five or three servers, and was cut off with some of them. The first of the others was elected, and wrote b. */
function replaced(servers: number, withOld: number): { readonly run: ScriptedRun; readonly next: string } {
  const run = put(led({ servers }), 'n1', 'a').wait(200)
  const { names } = run.model.cluster
  const [olds, news] = [names.slice(0, withOld), names.slice(withOld)]
  run.cut(olds, news)
  const next = news[0]!
  elect(run, next, news.slice(1)).wait(10)
  return { run: put(run, next, 'b').wait(20), next }
}

/** The deposed leader's first messages after the partition are about a read. */
function asksAFollowerOfItsSuccessor(): void {
  const run = replaced(3, 1).run.drop({ from: 'n1' }).drop({ to: 'n1' }).heal()
  exchange(get(run, 'n1', 'reader'), 'n1', 'n3')
  if (told(run, 'reader')?.['value'] === 'a')
    run.fail('n1, the leader of term 1, returned a after asking n3, although n3 had stored b in term 2', {
      ...rules.fresh,
      hint: 'A server that has seen a later term must not confirm the old leader. Reply with your own term, and compare it when the reply arrives.',
    })
}

/** The leader's reply about one read reaches the follower after a write and a second read. */
function keepsReadsApart(): void {
  const run = get(put(led(), 'n1', 'a').wait(100), 'n3', 'first')
  exceptToThird(run)
  const late = run.world.wire.filter(({ from, to }) => from === 'n1' && to === 'n3')
  exchange(put(run, 'n1', 'b'), 'n1', 'n2').deliver({ to: 'writer-b', type: 'put_ok' })
  get(run, 'n3', 'second')
  for (const { from, to, body, op } of late) run.take({ kind: 'deliver', parcel: { from, to, body, op } })
  if (told(run, 'second')?.['value'] === 'a')
    run.fail('n3 returned a to a read that arrived after b was written, on a reply about an earlier read', {
      ...rules.fresh,
      hint: 'A read index is valid only for the reads that were already waiting when you asked for it.',
    })
}

/** One server receives its messages newest first, so a single confirmation may cover a whole burst of reads. */
function answersBursts(): void {
  const written = put(led({ delayMs: [15, 15] }), 'n1', 'a').wait(200)
  for (const [asked, receiver] of [
    [['n1'], 'n1'],
    [['n2'], 'n1'],
    [['n2'], 'n2'],
    [['n1', 'n2', 'n3'], 'n1'],
  ] as const) {
    const run = written.branch()
    const reads = Array.from({ length: 8 }, (_, i) => ({ client: `c${i}`, to: asked[i % asked.length]! }))
    for (const { client, to } of reads) run.request(to, { type: 'get' }, client)
    run.wait(15)
    for (let ms = 0; ms < 200; ms += 10) {
      const { wire, timeUs } = run.wait(10).world
      for (const { from, to, body, op, sentUs } of wire.toReversed())
        if (to === receiver && sentUs < timeUs)
          run.take({ kind: 'deliver', parcel: { from, to, body, op }, atUs: timeUs })
    }
    for (const { client, to } of reads) expectRead(run, client, to, 'a', '200 ms ago')
  }
}

/** Times a read so that it is answered just before n3's election timeout, if the answer is fast enough for that. */
function readBeforeTimeout(run: ScriptedRun, asked: string): ScriptedRun {
  const { dueUs } = run.world.nodes['n3']!.timers.find(({ timer }) => timer === 'election')!
  const leftMs = (dueUs - run.world.timeUs) / 1000 - 2
  for (let ms = 10; ; ms += 10) {
    const one = get(run.branch().wait(leftMs - ms), asked, 'first').wait(ms)
    if (told(one, 'first') !== null || ms + 10 > leftMs) return one
  }
}

describe('one scenario', () => {
  test('serves no stale read at a deposed leader', {
    meta: {
      rung: 2,
      points: 2,
      section: LEADER,
      expected:
        'n1 is partitioned from a majority, which elects a new leader and writes b. No server returns a, and every read is answered within a second after the network heals. So is a read whose first message is lost while others keep reading',
      why: "n1 can't know that it has been deposed without asking a majority",
      hints: [
        'A deposed leader still believes that it leads. Had a majority of all servers confirmed it since the read arrived?',
        'Confirm your leadership with a majority before you answer.',
        'A read that waits at a deposed leader needs a reply too: retry it, or reply error.',
      ],
    },
  }, () => {
    for (const [servers, withOld] of [
      [3, 1],
      [5, 2],
      [5, 1],
    ] as const) {
      const { run, next } = replaced(servers, withOld)
      const asked = [...run.model.cluster.names.slice(0, withOld), next]
      for (const name of asked) get(run, name, `early-${name}`)
      run.wait(300)
      for (const name of asked) expectNotOld(run, `early-${name}`, name, 'a', 'after b was written')
      expectRead(run, `early-${next}`, next, 'b', 'while it was the leader')
      run.heal().wait(1000)
      for (const name of asked)
        if (told(run, `early-${name}`) === null)
          run.fail(
            `the network has worked for a second, but the read at ${name} has no reply`,
            rules.recover,
            run.lastDelivery({ from: `early-${name}` }),
          )
    }
    const busy = get(put(led(), 'n1', 'a').wait(100), 'n3', 'unheard').drop({ from: 'n3' })
    for (let i = 0; i < 33; i++) get(busy, 'n2', `busy-${i}`).wait(30)
    if (told(busy, 'unheard') === null)
      busy.fail(
        'one message about a read at n3 was lost, and a second later the read has no reply',
        rules.recover,
      )
    asksAFollowerOfItsSuccessor()
  })

  test('serves no stale read in a partial partition', {
    meta: {
      rung: 2,
      points: 1,
      section: LEASE,
      expected:
        "only the link between the leader n1 and n3 is cut. Just after confirming a read, n2 votes for n3, which writes b. A read at n1 then doesn't return a",
      why: "a recent confirmation doesn't stop n2 from voting for another server",
      hints: [
        'How old is the evidence on which n1 answers?',
        "Each read needs confirmations of a request that was sent after it arrived. This log doesn't support leases.",
      ],
    },
  }, () => {
    expectOneRead()
    for (const asked of ['n1', 'n2']) {
      const run = readBeforeTimeout(
        put(led(), 'n1', 'a')
          .wait(100)
          .take({ kind: 'cut', links: ['n1>n3', 'n3>n1'] }),
        asked,
      )
      put(elect(run, 'n3', ['n2']).wait(3), 'n3', 'b').wait(12)
      get(run, 'n1', 'second').wait(20)
      expectNotOld(run, 'second', 'n1', 'a', 'after b was written at n3')
    }
  })

  test('ignores replies about a read from before a restart', {
    meta: {
      rung: 2,
      points: 2,
      section: FOLLOWER,
      expected:
        "replies about a read are delayed until the server has restarted and b has been written. They don't make a new read return a, neither at a follower nor at a re-elected leader",
      why: 'those replies belong to the first read, and a restarted server has forgotten which numbers it used',
      hints: [
        'How does a server know which read a reply belongs to, even after a crash?',
        'No client uses an op twice, so from and op.n identify a read. A round number is unique only together with its term.',
      ],
    },
  }, () => {
    const run = put(led(), 'n1', 'a').wait(100)
    get(run, 'n3', 'first')
    exceptToThird(run)
    exceptToThird(run.take({ kind: 'fire', node: 'n1', timer: 'heartbeat', arg: null }))
    const late = run.world.wire.filter(({ from, to }) => from === 'n1' && to === 'n3')
    run.crash('n3')
    exchange(put(run, 'n1', 'b'), 'n1', 'n2')
    run.deliver({ to: 'writer-b', type: 'put_ok' }).restart('n3')
    get(run, 'n3', 'second')
    for (const { from, to, body, op } of late) run.take({ kind: 'deliver', parcel: { from, to, body, op } })
    expectNotOld(run.wait(20), 'second', 'n3', 'a', 'after b was written')
    if (told(run.wait(1000), 'second') === null)
      run.fail('the second read at n3 has no reply after a second', rules.recover)

    const again = get(put(led(), 'n1', 'a').wait(100), 'n1', 'first')
    while (again.world.wire.some(({ from, to }) => from === 'n1' && to === 'n3'))
      again.deliver({ from: 'n1', to: 'n3' })
    const old = again.world.wire.filter(({ from, to }) => from === 'n3' && to === 'n1')
    exchange(elect(again.crash('n1').restart('n1'), 'n1', ['n2']), 'n1', 'n2')
    exchange(put(elect(again, 'n2', ['n3']), 'n2', 'b'), 'n2', 'n3')
    get(again.deliver({ to: 'writer-b', type: 'put_ok' }), 'n1', 'second')
    for (const { from, to, body, op } of old) again.take({ kind: 'deliver', parcel: { from, to, body, op } })
    expectNotOld(again, 'second', 'n1', 'a', 'after b was written')
  })

  test('waits for a commit in its own term before serving reads', {
    meta: {
      rung: 2,
      points: 2,
      section: NEW,
      expected:
        'n1 commits a with n2, replies and crashes. A read at the newly elected n2 returns a, not null',
      why: "n2 has the entry, but doesn't know yet that it is committed",
      hints: [
        'A new leader does not know what is committed until an entry of its own term is. What were the commitIndex and lastApplied of n2 when it replied?',
        'Wait until an entry of the current term is committed: termAt(state.log, state.commitIndex) === state.currentTerm.',
        'A committed entry still has to be applied.',
      ],
    },
  }, () => {
    const run = newLeader()
    get(run, 'n2', 'reader').wait(200)
    if (told(run, 'reader')?.type === 'get_ok') return expectRead(run, 'reader', 'n2', 'a', '200 ms ago')
    // A read that arrives during a change of leader may take a second, and may be rejected.
    if (told(run.wait(1000), 'reader') === null)
      run.fail(
        'the network has worked for a second, but the read at n2 has no reply',
        rules.recover,
        run.lastDelivery({ from: 'reader' }),
      )
    expectRead(get(run, 'n2', 'second').wait(200), 'second', 'n2', 'a', '200 ms ago')
  })
})

/** Delivers all that is in flight, except what n1 says to n3. */
function exceptToThird(run: ScriptedRun): void {
  for (let i = 0; i < 60; i++) {
    const next = run.world.wire.find(({ from, to }) => from !== 'n1' || to !== 'n3')
    if (next === undefined) break
    run.deliver({ from: next.from, to: next.to, type: next.body.type })
  }
}

/** n1 wrote a with n2 and told its client, and crashed. n2 has been elected by n3, and has said nothing yet. */
function newLeader(): ScriptedRun {
  const run = led().cut(['n1', 'n2'], ['n3'])
  exchange(put(run, 'n1', 'a'), 'n1', 'n2')
  run.deliver({ to: 'writer-a', type: 'put_ok' }).crash('n1').heal()
  return elect(run, 'n2', ['n3'])
}

/**
 * n1 leads and is asked for a; n2 has heard all that n1 says about it, and its answers are on their way. Then n2 is elected by
 * n3, and writes b. n1 has heard nothing of that.
 */
function oldAnswers(run: ScriptedRun): ScriptedRun {
  get(run, 'n1', 'first')
  const toSecond = { from: 'n1', to: 'n2' }
  while (run.world.wire.some(({ from, to }) => from === 'n1' && to === 'n2')) run.deliver(toSecond)
  run.drop({ from: 'n1', to: 'n3' })
  const old = run.world.wire.filter(({ from, to }) => from === 'n2' && to === 'n1').length
  elect(run, 'n2', ['n3'])
  exchange(put(run, 'n2', 'b'), 'n2', 'n3')
  run.deliver({ to: 'writer-b', type: 'put_ok' })
  // Only the old answers are left for n1.
  while (run.world.wire.filter(({ from, to }) => from === 'n2' && to === 'n1').length > old)
    run.take({ kind: 'drop', parcel: lastTo(run, 'n2', 'n1') })
  exchange(run, 'n2', 'n3')
  return run
}

function lastTo(run: ScriptedRun, from: string, to: string) {
  const { body, op } = run.world.wire.findLast((e) => e.from === from && e.to === to)!
  return { from, to, body, op }
}

/** A server that never answers is trivially linearizable, so the checks of safety first require one read. */
function expectOneRead(): void {
  expectRead(get(led(), 'n1', 'reader').wait(200), 'reader', 'n1', null, '200 ms ago')
}

function retriesAfterAnOutage(): void {
  const outage: Past = {
    says: 'a read during a long outage of both followers',
    play(run) {
      waitLong(get(run.crash('n2').crash('n3'), 'n1', 'reader'))
      run.restart('n2').restart('n3').wait(2000)
    },
  }
  afterPasts(led(), [outage], (run) => {
    get(run, 'n1', 'unheard').drop({ from: 'n1', to: 'n2' }).drop({ from: 'n1', to: 'n3' }).wait(1000)
    for (const client of ['reader', 'unheard'])
      if (told(run, client) === null)
        run.fail('the network has worked for a second, but a read at n1 has no reply', rules.recover)
  })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: ANSWERS,
      expected:
        'every read is linearizable and gets an answer, while leaders change and old messages arrive again',
      why: 'clients rely on each of these rules at every server',
      hints: [
        'The trace shows one server, and the others run your code too. Find the get, and ask for each later message whether it could have been sent before that get arrived.',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification())).toHold())
    expectRulesAfterSilence(specification())
    retriesAfterAnOutage()
    expectRulesAtScale()
  })

  test('stays linearizable in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: FOLLOWER,
      expected:
        "in random runs of three or five servers with message loss, duplicates, crashes and partitions, some with many leader changes, the clients' history is linearizable",
      why: 'each of these faults is rare, but a cluster runs for years',
      hints: [
        'Read the trace from the end. When was the returned value overwritten, and which servers knew?',
        'A delayed message may belong to an earlier read.',
      ],
      hintFor: {
        crash: 'A delayed message may belong to an earlier read, or to the time before a crash.',
        Linearizable:
          'Which role did the replying server have? In every role, a read needs an index from a leader that a majority confirmed after the read arrived, in the same term, and has to wait until that index is applied.',
      },
    },
  }, () => {
    expectOneRead()
    expect(
      simulated((n) => cluster({ servers: n % 2 === 0 ? 3 : 5, delayMs: [1, 30] }), {
        runs: 20,
        run: (n) => ({
          untilMs: 2500,
          maxSteps: 20_000,
          faults: {
            untilMs: 2000,
            loss: 0.05,
            duplicate: 0.1,
            crashes: n % 3,
            downMs: 100,
            partitions: 3,
            partitionMs: 300,
          },
          requests: Array.from({ length: 40 }, (_, i) => ({
            atMs: 250 + 45 * i,
            client: `c${i}`,
            to: `n${1 + ((n + i) % 3)}`,
            body: i % 3 === 0 ? { type: 'put', value: `v${i}` } : { type: 'get' },
          })),
        }),
        faults: ['loss', 'duplication', 'crashes', 'partitions'],
        sometimes: { type: 'elected' },
      }),
    ).toHold()
    const requests = Array.from({ length: 12 }, (_, i) =>
      i % 2 === 0 ? { type: 'put', value: `v${i}` } : { type: 'get' },
    )
    expect(
      inRounds(
        4,
        (n) => cluster({ servers: n % 2 === 0 ? 3 : 5, delayMs: [1, 10] }),
        () => requests,
      ),
    ).toHold()
  })
})

function earlierReads(count: number): Past {
  return {
    says: `${count} reads at the leader`,
    play(run) {
      for (let n = 1; n <= count; n++) get(run, 'n1', 'reader').wait(200)
    },
  }
}

describe('every schedule', () => {
  test('ignores confirmations that were sent before the read', {
    meta: {
      rung: 4,
      points: 2,
      section: ANSWERS,
      expected:
        "n2's confirmations of a first read are in flight when n2 is elected and writes b. In no schedule does a second read at n1 return a. Nor does a read at a newly elected leader miss a committed write",
      why: 'the confirmations were sent before the second read, and n2 has started a new term since',
      hints: [
        'Which confirmation convinced the server, and did it answer a request that was sent after this read arrived? If the leader is new, had it applied an entry of its own term?',
        'Number your confirmation rounds. A reply counts only for the reads that arrived before its round began.',
      ],
    },
  }, () => {
    expectOneRead()
    const written = put(led(), 'n1', 'a').wait(100)
    const old = oldAnswers(written.branch()).request('n1', { type: 'get' }, 'second')
    expect(explored(old, { budgets: { timeouts: 0 }, maxWorlds: 200_000 })).toHold()
    const early = newLeader().request('n2', { type: 'get' }, 'reader')
    expect(explored(early, { budgets: { timeouts: 0 }, maxWorlds: 200_000 })).toHold()
    // After one of these, a count of reads gains its second digit between the two reads.
    afterPasts(written, [8, 9].map(earlierReads), (run) => {
      exchange(get(oldAnswers(run), 'n1', 'second'), 'n1', 'n2')
      expectNotOld(run, 'second', 'n1', 'a', 'after b was written')
    })
  })

  test('ignores an old confirmation after a duplicate request', {
    meta: {
      rung: 4,
      points: 1,
      section: ANSWERS,
      expected:
        "n2 asks the leader n1 about a read and gets its answer, while a duplicate of that request and n3's confirmation are delayed. Then n2 is elected and writes b. In no schedule does a new read at n1 return a",
      why: 'n3 sent its confirmation before the new read arrived. etcd returned stale reads when it retried a ReadIndex request under the same ID (etcd issue 20418)',
      hints: [
        'Which round does the delayed confirmation seem to belong to, and when did that round really begin?',
        "Let the leader number its rounds itself. A request's ID can't name a round, because the same request may arrive again.",
      ],
    },
  }, () => {
    expectOneRead()
    const run = repeatedRequest().request('n1', { type: 'get' }, 'second')
    expect(explored(run, { budgets: { timeouts: 0 }, maxWorlds: 20_000 })).toHold()
  })
})

/**
 * n1 has served a read of n2, and has then been deposed without knowing it. Only a duplicate of n2's request
 * and n3's replies about that read are still in flight.
 */
function repeatedRequest(): ScriptedRun {
  const run = get(put(led(), 'n1', 'a').wait(120), 'n2', 'first')
  const parcels = () => run.world.wire.map(({ from, to, body, op }) => ({ from, to, body, op }))
  const requests = parcels().filter(({ from, to }) => from === 'n2' && to === 'n1')
  for (const parcel of requests) run.take({ kind: 'duplicate', parcel }).take({ kind: 'deliver', parcel })
  const delayed = new Set(requests.map((parcel) => canonicalText(parcel)))
  const others = () => parcels().filter((parcel) => !delayed.has(canonicalText(parcel)))
  for (let i = 0; i < 60; i++) {
    const parcel = others().find(({ from }) => from !== 'n3')
    if (parcel !== undefined) run.take({ kind: 'deliver', parcel })
  }
  for (const parcel of others()) delayed.add(canonicalText(parcel))
  exchange(put(elect(run, 'n2', ['n3']), 'n2', 'b'), 'n2', 'n3').deliver({ to: 'writer-b', type: 'put_ok' })
  for (const parcel of others()) run.take({ kind: 'drop', parcel })
  return run
}
