/** The hidden checks of Raft's snapshots, ordered by level. */
import {
  type Body,
  conforming,
  everyCrash,
  expecting,
  expectQuiet,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  unlessCatchingUp,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { skipWeeks } from '../../shared/downtime.ts'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, lastTimerStep, waitLong } from '../../shared/pasts.ts'
import { inRounds } from '../../shared/raftRounds.ts'
import {
  arrives,
  awaitValue,
  begun,
  cluster,
  countOnDisk,
  delay,
  expectValue,
  leaderOf,
  protocol,
  write,
  writeTwice,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import {
  catchesUpPastAnOldSnapshot,
  discardsAConflictingLog,
  expectReply,
  ignoresAnAppliedSnapshot,
} from './overlappingSnapshots.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const CONTENT = 'Snapshots and log compaction'
const BEHIND = 'Entries after the snapshot'
const AWAY = 'InstallSnapshot'

/** The given Raft loops only if a follower's log or snapshot is wrong. */
const messageLoop =
  'A follower keeps rejecting the same AppendEntries, so it has lost an entry that it acknowledged, or its snapshot has the wrong term. Keep the entries after a snapshot, store the term of exactly its last entry, and install one only if it goes beyond lastApplied.'
const ONE_RECORD_HINT = 'Store all parts of a snapshot in one record, so that no crash can separate them.'
const LAST_TERM_HINT =
  "Take the snapshot's term from the entry at its index, not from a neighbor or currentTerm, and keep the entries after that index."

/** Values that programs confuse with nothing, under keys that objects have already. */
const ODD = [
  ['', 0],
  ['constructor', ''],
  ['n', false],
  ['constructor-2', 'last'],
] as const

/** Writes so many values to a key, each a new one. Fails the check if the leader keeps them all: then it takes no snapshots. */
function writeMany(run: ScriptedRun, key: string, count: number): readonly string[] {
  const values = Array.from({ length: count }, (_, i) => `${key}-${i + 1}`)
  for (const value of values) write(run, key, value, 'bob')
  expectShortLogs(run, values, [leaderOf(run)])
  return values
}

/** Fails the check if a disk has more of the values that were written to one key than a log may have. */
function expectShortLogs(run: ScriptedRun, values: readonly string[], nodes = run.model.cluster.names): void {
  const most = Number(run.model.params['mostEntries'])
  for (const node of nodes) {
    const found = countOnDisk(run, node, values)
    // One more is in the snapshot.
    if (found > most + 1)
      run.fail(
        `mostEntries is ${most}, but ${found} of the ${values.length} values that were written to one key are still on the disk of ${node}`,
        rules.compact,
      )
  }
}

/**
 * `third` has confirmed b and c, and its answer is on its way. The leader has committed a, which comes before b, and what it
 * says next is on its way to `third`: a snapshot that ends with a, or a heartbeat.
 */
function confirmedBehind() {
  const run = begun({ mostEntries: 1, disk: 'subset' })
  writeMany(run, 'w', 4)
  const leader = leaderOf(run.wait(100))
  const [second, third] = run.model.cluster.names.filter((name) => name !== leader) as [string, string]
  const submit = (key: string, client: string) =>
    run.request(leader, { type: 'write', key, value: key }, client).deliver({ from: client, to: leader })
  run.drop({ type: 'AppendEntries' }).drop({ type: 'AppendEntriesResult' })
  submit('a', 'ann').deliver({ to: second, type: 'AppendEntries' }).drop({ to: third, type: 'AppendEntries' })
  for (const [key, client] of [
    ['b', 'bob'],
    ['c', 'carl'],
  ] as const) {
    run.drop({ from: third, type: 'AppendEntriesResult' })
    submit(key, client)
      .drop({ to: second, type: 'AppendEntries' })
      .deliver({ to: third, type: 'AppendEntries' })
  }
  run.deliver({ from: second, to: leader, type: 'AppendEntriesResult' })
  fireAll(run, leader)
  run.drop({ to: second })
  return { run, leader, second, third }
}

/**
 * Returns the first rejection of an `AppendEntries` after the first `sent` messages. Rejecting an old snapshot
 * is allowed, and shows no loss.
 */
function rejectedAppend(run: ScriptedRun, sent: number) {
  return run.moments
    .flatMap((step) => step.sent.map((message) => ({ ...message, cause: step.envelope?.body.type })))
    .slice(sent)
    .find(
      ({ body, cause }) =>
        cause === 'AppendEntries' && body.type === 'AppendEntriesResult' && body['success'] === false,
    )
}

/** Fails the check if a follower has refused entries after the first `sent` messages. */
function expectNoRefusal(run: ScriptedRun, sent: number, when: string): void {
  const refused = rejectedAppend(run, sent)
  if (refused === undefined) return
  run.fail(
    `${when}, but ${refused.from} rejected a request because it lacks an entry that it had acknowledged`,
    rules.durable,
  )
}

/** Lets the timers of a server end at once. */
function fireAll(run: ScriptedRun, node: string): void {
  for (const { timer, arg } of run.world.nodes[node]!.timers) run.take({ kind: 'fire', node, timer, arg })
}

/**
 * A leader loses power when both followers have its last entries. If one of them has heard that these are committed and leads
 * next, the next snapshot of the other one ends with the last entry of the old term. Else it ends with the first entry of the
 * new term.
 */
function newLeaderGoesOn(seed: number, hasHeard: boolean): void {
  const run = begun({ mostEntries: 1, seed })
  writeMany(run, 'w', 4)
  const leader = leaderOf(run.wait(100))
  const followers = run.model.cluster.names.filter((name) => name !== leader)
  for (const client of ['ann', 'bob']) run.request(leader, { type: 'write', key: 'x', value: client }, client)
  run.wait(10)
  fireAll(run, leader)
  for (const to of hasHeard ? [followers[seed % 2]!] : followers) run.drop({ to })
  run.wait(1).crash(leader)
  for (let i = 0; i < 1000 && leaderOf(run) === leader; i++) run.wait(1)
  const { length } = run.wait(5).sent
  for (const value of [1, 2, 3])
    run.request(leaderOf(run), { type: 'write', key: 'y', value }, 'carl').wait(5)
  const when = `${leader} crashed, and ${leaderOf(run)} is the leader`
  expectNoRefusal(run.wait(100), length, when)
  for (const node of followers) expectValue(run, node, 'y', 3, `${when}. After the next writes`)
}

/**
 * The leader of four members alone has an entry that leaves three of them. Now it takes a snapshot, or sends one to a server
 * that was paused, and loses power. The next leader replaces the entry. Fails the check if two servers elect a leader after that.
 */
function replacesMembers(earlier: number, isSent: boolean): void {
  const run = begun({ servers: 4 })
  const leader = leaderOf(run)
  const [second, third] = run.model.cluster.names.filter((name) => name !== leader) as [string, string]
  const changeMembers = () =>
    run
      .request(leader, { type: 'members', members: [leader, second, third] }, 'ann')
      .deliver({ from: 'ann', to: leader })
      .drop({ from: leader })
  if (isSent) run.pause(third)
  for (let i = 1; i <= earlier; i++) write(run, 'x', i)
  if (isSent) {
    run.resume(third).drop({ to: third })
    changeMembers()
    const { term } = run.outputs.findLast(({ body }) => body.type === 'elected')!.body
    run.receive(leader, third, { type: 'AppendEntriesResult', term: Number(term), success: false, index: 0 })
    if (!run.world.wire.some(({ body }) => body.type === 'InstallSnapshot')) return
    run.deliver({ to: third, type: 'InstallSnapshot' })
  } else {
    run.request(leader, { type: 'write', key: 'x', value: 'last' }, 'bob')
    run.deliverAll({ type: 'AppendEntriesResult' })
    changeMembers().deliverAll({ from: leader })
  }
  run.drop({ from: leader }).crash(leader)
  for (let i = 0; i < 2000 && leaderOf(run) === leader; i++) run.wait(1)
  run.restart(leader).wait(300)
  for (const node of run.model.cluster.names) run.crash(node)
  const before = run.outputs.length
  const up = [isSent ? third : leader, second]
  for (const node of up) run.restart(node)
  run.wait(1500)
  const elected = run.outputs.slice(before).find(({ body }) => body.type === 'elected')
  if (elected !== undefined)
    run.fail(
      `the cluster has four members, but ${elected.node} was elected while only ${up.join(' and ')} were up`,
      undefined,
      { node: elected.node, type: 'elected' },
    )
}

/**
 * An isolated leader appends `earlier` writes and a change that adds n4. Its successor, which may add n5 instead,
 * replaces all of that with a snapshot. Fails the check unless the old leader then has the snapshot's members.
 */
function installsMembers(earlier: number, addsAnother: boolean): void {
  const first = ['n1', 'n2', 'n3']
  const run = begun({ servers: 5, members: first, mostEntries: 2 })
  const away = leaderOf(run)
  const others = run.model.cluster.names.filter((name) => name !== away)
  const submit = (to: string, body: Body) => run.request(to, body, 'ops').deliver({ from: 'ops', to })
  run.cut([away], others)
  for (let value = 1; value <= earlier; value++) submit(away, { type: 'write', key: 'x', value })
  submit(away, { type: 'members', members: [...first, 'n4'] })
  for (let i = 0; i < 200 && leaderOf(run) === away; i++) run.wait(10)
  const members = addsAnother ? [...first, 'n5'] : first
  if (addsAnother) submit(leaderOf(run.wait(10)), { type: 'members', members }).wait(60)
  writeMany(run, 'y', 7)
  run.drop({ from: away }).drop({ to: away }).heal()
  awaitValue(run, away, 'y', 'y-7', 'the partition healed')
  const hint =
    "An installed snapshot's members replace yours, in memory and on disk. A change in the part of your log that it replaces may never have been committed."
  for (const one of [run.branch(), run.crash(away).restart(away)]) expectMembers(one, away, members, hint)
}

/** Crashes the other servers, and fails the check unless this one then holds an election among these members. */
function expectMembers(run: ScriptedRun, node: string, members: readonly string[], hint: string): void {
  for (const other of run.model.cluster.names) if (other !== node) run.crash(other)
  const { length } = run.drop({ to: node }).sent
  const sent = run.wait(300).sent.slice(length)
  const asked = sent.filter(({ body }) => body.type === 'RequestVote').map(({ to }) => to)
  const [found, wanted] = [[node, ...asked], members].map((names) => [...new Set(names)].sort().join(' '))
  if (found !== wanted)
    run.fail(
      `${node} held an election among ${found}, but the members are ${wanted}`,
      {
        says: rules.members.says,
        hint,
      },
      undefined,
      run.lastDelivery({ to: node, type: 'InstallSnapshot' }),
    )
}

/**
 * A follower crashes at every point while it takes or installs a snapshot that covers two writes and a new member.
 * Fails the check unless it ends up with the snapshot's map, sessions and members.
 */
function survivesEveryCrash(isInstalled: boolean): void {
  const members = ['n1', 'n2', 'n3', 'n4']
  const run = begun({ servers: 4, members: members.slice(0, 3), mostEntries: 3 })
  const leader = leaderOf(run)
  const node = members.find((name) => name !== leader)!
  const first = {
    from: 'ann',
    body: { type: 'write', key: 'x', value: 1 },
    op: { client: 'ann', n: 1 },
  }
  // A fresh heartbeat keeps the follower from starting an election during the partition.
  fireAll(run, leader)
  if (isInstalled) run.wait(2).cut([node], [leader])
  write(write(run, 'x', 1, 'ann'), 'x', 2, 'carl')
  run.request(leader, { type: 'members', members }, 'ops').wait(20)
  if (isInstalled)
    write(write(run, 'y', 1, 'bob'), 'y', 2, 'bob')
      .drop({ to: node })
      .heal()
  const snapshot = (one: ScriptedRun) => (isInstalled ? one : write(one, 'y', 1, 'bob')).wait(60)
  for (const one of everyCrash(run, node, snapshot)) {
    awaitValue(one, node, 'x', 2, `${node} crashed while it stored a snapshot`)
    one.take({ kind: 'deliver', parcel: { ...first, to: leaderOf(one) }, injected: true }).wait(110)
    expectValue(
      one,
      node,
      'x',
      2,
      `${node} crashed while it stored a snapshot. After a late duplicate of x=1`,
    )
    expectMembers(one, node, members, ONE_RECORD_HINT)
  }
}

describe('taking a snapshot', () => {
  test('compacts its log', {
    meta: {
      rung: 1,
      points: 2,
      happyPath: true,
      section: CONTENT,
      expected:
        'after many writes to one key, no disk holds more than mostEntries of the values besides the one in the snapshot, with one server or three',
      why: "a real server's disk eventually fills up",
      hints: [
        'When can a server drop an entry? ctx.config.mostEntries says how many applied entries it may keep.',
        'In applied(), compare state.lastApplied with state.included.index. Start a new log, write the snapshot, and truncate the old log to 0 records.',
      ],
    },
  }, () => {
    for (const [servers, mostEntries, count] of [
      [1, 4, 12],
      [1, 9, 24],
      [3, 4, 12],
    ] as const) {
      const run = begun({ servers, mostEntries })
      const values = writeMany(run, 'x', count)
      expectShortLogs(run.wait(200), values)
      for (const node of run.model.cluster.names)
        expectValue(run, node, 'x', values.at(-1)!, `after ${count} writes`)
    }
  })

  test('keeps the entries after its own snapshot', {
    meta: {
      rung: 1,
      points: 2,
      section: BEHIND,
      expected:
        'while two clients write concurrently, a follower that takes a snapshot never rejects a request that follows an entry it has acknowledged, even after a change of leader',
      why: 'the leader has counted that entry, and without it the entry may not be on a majority',
      hints: [
        'Which entries does the snapshot replace, and which others are in the log?',
        'The entries after the snapshot are state.log.slice(index - state.included.index).',
      ],
      hintFor: { messageLoop },
    },
  }, () => {
    const run = begun({ mostEntries: 2 })
    writeMany(run, 'w', 5)
    const leader = leaderOf(run)
    const sent = run.sent.length
    for (let i = 1; i <= 8; i++) {
      run.request(leader, { type: 'write', key: 'x', value: i }, 'ann')
      run.request(leader, { type: 'write', key: 'y', value: i }, 'bob').wait(i % 2 === 0 ? 1 : 10)
    }
    expectNoRefusal(run.wait(200), sent, 'no message was lost')
    for (const node of run.model.cluster.names) expectValue(run, node, 'y', 8, 'after the last write')
    for (let seed = 1; seed <= 6; seed++)
      for (const hasHeard of [true, false]) withHint(LAST_TERM_HINT, () => newLeaderGoesOn(seed, hasHeard))
  })

  test('compacts its log after a burst of writes', {
    meta: {
      rung: 1,
      points: 1,
      section: CONTENT,
      expected:
        'after a follower has applied eight entries at once, with mostEntries 4, its log is still compacted',
      why: 'one burst of writes must not stop compaction for good',
      hints: [
        'By how much can state.lastApplied grow between two calls of applied()?',
        'Take a snapshot whenever there are more than mostEntries applied entries, however many more.',
      ],
    },
  }, () => {
    const run = begun()
    const leader = leaderOf(run)
    for (let i = 1; i <= 8; i++) run.request(leader, { type: 'write', key: 'y', value: i }, `client-${i}`)
    const values = writeMany(run.wait(200), 'x', 12)
    expectShortLogs(run.wait(200), values)
  })

  test('keeps matching entries after an installed snapshot', {
    meta: {
      rung: 1,
      points: 2,
      section: BEHIND,
      expected:
        'a follower has acknowledged a, b and c when it receives a snapshot that ends with a. It keeps b and c',
      why: "the leader counts the follower's acknowledgment of b and c",
      hints: [
        "What does the follower's log hold after the snapshot's last entry?",
        'If the log has that entry, with the same term, then the entries after it are still valid.',
        "Ongaro's thesis, section 5.1: entries that follow the snapshot must be retained.",
      ],
      hintFor: { messageLoop },
    },
  }, () => {
    const { run, leader, second, third } = confirmedBehind()
    const snapshot = run.world.wire.find(({ to }) => to === third)
    if (snapshot !== undefined) run.deliver({ to: third, type: snapshot.body.type })
    run.deliver({ from: third, to: leader, type: 'AppendEntriesResult' })
    run.crash(leader).wait(1500)
    for (const node of [second, third])
      for (const key of ['b', 'c'])
        expectValue(run, node, key, key, `${key} was on two of three servers, and the leader is gone`)
  })

  test('restores its map after a restart', {
    meta: {
      rung: 1,
      points: 2,
      happyPath: true,
      section: CONTENT,
      expected:
        'after two restarts, every server has all values, including 0, "" and false, with one server or three',
      why: 'the entries that wrote these values have been compacted',
      hints: [
        'Does the snapshot hold every key and value, even falsy ones, and does start(ctx) restore it and the log after it?',
        "Restore the map from the snapshot, and call log.start with the snapshot's index, term and members.",
      ],
    },
  }, () => {
    for (const servers of [1, 3]) {
      const run = begun({ servers })
      for (const [key, value] of ODD) write(run, key, value)
      for (const round of ['once', 'twice']) {
        const last = writeMany(run, round, 7).at(-1)!
        for (const node of run.model.cluster.names) run.crash(node)
        for (const node of run.model.cluster.names) run.restart(node)
        run.wait(1000)
        for (const node of run.model.cluster.names) {
          const when = `after ${servers === 1 ? 'it' : 'all servers'} had crashed ${round}`
          for (const [key, value] of ODD) expectValue(run, node, key, value, when)
          expectValue(run, node, round, last, when)
        }
      }
    }
  })

  test('restores its client sessions after a restart', {
    meta: {
      rung: 1,
      points: 2,
      section: CONTENT,
      expected:
        'x and y are set to 1 and then to 2. After a snapshot and a restart, late duplicates of the first writes change nothing, even weeks later',
      why: 'a request can be duplicated or retried, but it must take effect only once',
      hints: [
        'How did n1 recognize a duplicate before the crash, and where is that information now?',
        'Entries change more than the map. Look at what apply() changes.',
        "Ongaro's thesis, section 5.1: state machines must also serialize what they keep for linearizability.",
      ],
    },
  }, () => {
    const run = begun({ servers: 1 })
    const clients = { ann: 'x', carl: 'y' }
    for (const [client, key] of Object.entries(clients)) {
      writeTwice(run, key, 1, client)
      write(run, key, 2, client)
    }
    writeMany(run, 'z', 10)
    arrives(run.crash('n1').restart('n1'))
    for (const [client, key] of Object.entries(clients)) {
      expectValue(
        run,
        'n1',
        key,
        2,
        `${client} wrote ${key}=1 and then ${key}=2. After a late duplicate of ${key}=1`,
      )
    }
    const body = { type: 'write', key: 'x', value: 1 }
    const parcel = { from: 'ann', to: 'n1', body, op: { client: 'ann', n: 1 } }
    unlessCatchingUp(() => {
      skipWeeks(run).wait(1000).take({ kind: 'deliver', parcel, injected: true }).wait(100)
      withHint(
        'Never expire a session by a timer or by the clock. Only the log may change the sessions.',
        () => expectValue(run, 'n1', 'x', 2, 'after a duplicate of x=1 arrived weeks later than x=2'),
      )
    })
  })

  test('restores the members after a restart', {
    meta: {
      rung: 1,
      points: 2,
      section: CONTENT,
      expected:
        "a cluster grows from three members to five, takes snapshots and restarts. Two servers can't elect a leader, but three can",
      why: 'two of five could elect one leader while the other three elect another',
      hints: [
        'Which entry named the members, and where is it now?',
        'Store membersAt(state, index) in the snapshot, and pass it to log.start.',
      ],
    },
  }, () => {
    const all = ['n1', 'n2', 'n3', 'n4', 'n5']
    const run = begun({ servers: 5, members: all.slice(0, 3) })
    run.request(leaderOf(run), { type: 'members', members: all }, 'ann').wait(200)
    writeMany(run, 'x', 10)
    run.wait(200)
    for (const node of all) run.crash(node)
    const before = run.outputs.length
    run.restart('n1').restart('n2').wait(1500)
    const elected = run.outputs.slice(before).find(({ body }) => body.type === 'elected')
    if (elected !== undefined)
      run.fail(
        `the cluster has five members, but ${elected.node} was elected while only n1 and n2 were up`,
        undefined,
        { node: elected.node, type: 'elected' },
      )
    run.restart('n3').wait(1500)
    if (!run.outputs.slice(before).some(({ body }) => body.type === 'elected'))
      run.fail('three of five members are up, but no leader was elected in 1.5 s')
    expectValue(run, leaderOf(run), 'x', 'x-10', 'after all servers had crashed')
  })

  test('leaves uncommitted members out of a snapshot', {
    meta: {
      rung: 1,
      points: 2,
      section: CONTENT,
      expected:
        "the leader of four appends a change to three members, takes or sends a snapshot, and crashes. The change is overwritten, so after a restart two servers can't elect a leader",
      why: 'two of four could elect one leader while the other two elect another',
      hints: [
        'Which entries does the snapshot cover, and which can still be overwritten?',
        "A snapshot has the members as of its own last entry: call membersAt with the snapshot's index.",
      ],
    },
  }, () => {
    // A server that never compacts its log would pass the rest.
    writeMany(begun(), 'x', 12)
    for (let earlier = 3; earlier <= 7; earlier++)
      for (const isSent of [false, true]) replacesMembers(earlier, isSent)
  })
})

describe('installing a snapshot', () => {
  test('sends a snapshot to a lagging follower', {
    meta: {
      rung: 2,
      points: 2,
      happyPath: true,
      section: AWAY,
      expected:
        'a minority misses 12 writes during a partition. Within 2 s after it heals, those servers have every value and receive new entries as usual. A follower that falls behind again and again keeps no old logs on its disk',
      why: 'a follower that never catches up is one replica fewer, and nobody notices',
      hints: [
        'Which entry does the follower need, and who still has it?',
        'In behind(), send the stored snapshot. The follower installs it and replies with its last index.',
        "The next AppendEntries follows the snapshot's last entry, so the follower needs that entry's term.",
      ],
      hintFor: { messageLoop },
    },
  }, () => {
    for (const servers of [3, 5]) {
      const run = begun({ servers })
      const leader = leaderOf(run)
      const others = run.model.cluster.names.filter((name) => name !== leader)
      const away = others.slice(0, (servers - 1) / 2)
      run.cut([leader, ...others.filter((name) => !away.includes(name))], away)
      for (const [key, value] of ODD) write(run, key, value)
      writeMany(run, 'x', 12)
      run.drop({ from: leader }).heal().wait(2000)
      const when = '2 s after the partition healed'
      for (const node of away) for (const [key, value] of ODD) expectValue(run, node, key, value, when)
      // At most one of these can come with a new snapshot.
      for (const next of [1, 2, 3]) {
        write(run, 'x', next).wait(150)
        for (const node of away)
          withHint(rules.catchUp.hint, () =>
            expectValue(run, node, 'x', next, `${when}, and 150 ms after the next write`),
          )
      }
      if (servers === 3)
        expectQuiet(run, {
          late: { from: away[0]!, type: 'AppendEntriesResult' },
          settleMs: 200,
          quietMs: 600,
          noise: ({ from, to, body }) =>
            body.type === 'InstallSnapshot'
              ? `${to} is up to date, but ${from} sent it a snapshot again`
              : null,
          rule: {
            says: rules.catchUp.says,
            hint: 'Send a snapshot only when behind() is called. The heartbeat calls it again for as long as the follower needs one.',
          },
        })
    }
    const run = begun({ mostEntries: 2 })
    const values: string[] = []
    for (const round of [1, 2, 3, 4]) {
      const leader = leaderOf(run)
      const [away, other] = run.model.cluster.names.filter((name) => name !== leader) as [string, string]
      for (let i = 1; i <= 7; i++) {
        if (i === 3) run.cut([leader, other], [away])
        values.push(`x-${round}.${i}`)
        write(run, 'x', values.at(-1)!)
      }
      run.drop({ from: leader }).heal().wait(200)
    }
    expectShortLogs(run.wait(1000), values)
  })

  test('ignores a stale snapshot', {
    meta: {
      rung: 2,
      points: 2,
      section: AWAY,
      expected:
        'a duplicate of a snapshot arrives eight writes later. The follower keeps its latest value and every entry that it has acknowledged, and still replies. That also holds if it compacts its log later than its leader',
      why: 'any message can be delayed, especially a large one',
      hints: [
        'How far has the follower applied, and how far does the snapshot go?',
        'Install a snapshot only if its index is above state.lastApplied, but reply in either case.',
      ],
      hintFor: { messageLoop },
    },
  }, () => {
    const run = begun()
    const leader = leaderOf(run)
    const others = run.model.cluster.names.filter((name) => name !== leader)
    const away = others[0]!
    run.cut([leader, others[1]!], [away])
    writeMany(run, 'x', 8)
    run.drop({ from: leader }).heal()
    for (let i = 0; i < 200 && !run.world.wire.some(({ body }) => body.type === 'InstallSnapshot'); i++)
      run.wait(1)
    run.duplicate({ type: 'InstallSnapshot' })
    delay(run, { from: leader, type: 'InstallSnapshot' })
    expectReply(run.wait(2), leader, away, 'a duplicate of the snapshot that it had just installed')
    run.wait(200)
    writeMany(run, 'y', 8)
    run.wait(200)
    if (!run.world.wire.some(({ body }) => body.type === 'InstallSnapshot'))
      run.fail(
        `${away} needs entries that the leader has compacted, but was sent no InstallSnapshot`,
        rules.catchUp,
      )
    const sent = run.sent.length
    arrives(run)
    expectValue(run, away, 'y', 'y-8', 'after a delayed duplicate of an old snapshot')
    if (rejectedAppend(run, sent)?.from === away)
      run.fail(
        `a delayed duplicate of an old snapshot made ${away} lose entries that it had acknowledged`,
        rules.forward,
      )
    expectReply(run, leader, away, 'a snapshot that is older than its own')
    ignoresAnAppliedSnapshot()
  })

  test('acknowledges no entry beyond an installed snapshot', {
    meta: {
      rung: 2,
      points: 2,
      section: AWAY,
      expected:
        "a deposed leader has three entries that nobody else has. Its reply to the new leader's snapshot doesn't acknowledge them. It discards a log that conflicts with the snapshot, and catches up even if it has applied more than the snapshot covers",
      why: 'the leader counts the follower for every entry up to that index, and could commit entries that only it has',
      hints: [
        "Where did the follower's entries after the snapshot come from?",
        "They may be from an old leader, so reply with the snapshot's index and not with the end of your log.",
      ],
    },
  }, () => {
    for (const count of [4, 5]) {
      const run = begun({ mostEntries: 1 })
      writeMany(run, 'w', count)
      const away = leaderOf(run.wait(100))
      const others = run.model.cluster.names.filter((name) => name !== away)
      run.cut([away], others)
      for (const client of ['ann', 'carl', 'dan'])
        run
          .request(away, { type: 'write', key: 'x', value: client }, client)
          .deliver({ from: client, to: away })
      for (let i = 0; i < 2000 && leaderOf(run) === away; i++) run.wait(1)
      const leader = leaderOf(run)
      // The new leader has committed nothing yet. It hears that the logs may differ from the first entry on.
      run.drop({ type: 'AppendEntries' }).heal()
      const { term } = run.outputs.findLast(({ body }) => body.type === 'elected')!.body
      run.receive(leader, away, { type: 'AppendEntriesResult', term: Number(term), success: false, index: 0 })
      if (!run.world.wire.some(({ to, body }) => to === away && body.type === 'InstallSnapshot')) continue
      const applied = run.outputs.filter(({ body }) => body.type === 'apply').map(({ body }) => body['index'])
      const last = Math.max(...applied.map(Number))
      const sent = run.sent.length
      run.deliver({ from: leader, to: away, type: 'InstallSnapshot' })
      const answer = run.sent.slice(sent).find(({ body }) => body.type === 'AppendEntriesResult')?.body
      if (answer?.['success'] === true && Number(answer['index']) > last)
        run.fail(
          `${away} answered a snapshot by acknowledging index ${answer['index']}, although no other server has its entries after ${last}`,
        )
    }
    expecting(
      "a deposed leader installs its successor's snapshot, and discards its own longer log, which conflicts with it",
      discardsAConflictingLog,
    )
    expecting(
      'a deposed leader catches up, even if it has applied more than the snapshot that it receives',
      catchesUpPastAnOldSnapshot,
    )
  })

  test("installs a snapshot's sessions and members", {
    meta: {
      rung: 2,
      points: 2,
      section: AWAY,
      expected:
        'a follower installs a snapshot that covers x=1 and x=2, and becomes leader. A late duplicate of x=1 changes nothing. The members in a snapshot replace an uncommitted membership change',
      why: "any server may become leader, and then needs its predecessor's sessions and members",
      hints: [
        "Does the follower take the sessions and the members from its leader's snapshot, or only the map?",
        'Install everything that start(ctx) restores: the map, the sessions and the members.',
      ],
    },
  }, () => {
    const run = begun()
    const leader = leaderOf(run)
    const [away, other] = run.model.cluster.names.filter((name) => name !== leader) as [string, string]
    run.cut([leader, other], [away])
    run.request(away, { type: 'write', key: 'x', value: 1 }, 'ann')
    delay(run, { from: 'ann', type: 'write' })
    write(run, 'x', 2)
    writeMany(run, 'y', 8)
    run.drop({ from: leader }).heal().wait(500)
    // Alone, it asks for votes. The other one gets the question when it is back.
    run.crash(leader).crash(other).wait(300).restart(other).wait(20)
    if (leaderOf(run) !== away)
      run.fail(`${away} had 500 ms to catch up, but ${other} did not elect it`, rules.catchUp)
    arrives(run)
    expectValue(run, away, 'x', 2, 'ann wrote x=1 and then x=2. After a late duplicate of x=1')
    for (const earlier of [0, 3, 12])
      for (const addsAnother of [false, true]) installsMembers(earlier, addsAnother)
  })
})

/** The run after each loss of power that can hit the receiver of this message while it is handling it. */
function lossesOfPower(run: ScriptedRun, { from, to, body, op }: ScriptedRun['world']['wire'][number]): ScriptedRun[] {
  const found = new Map<string, ScriptedRun>()
  for (let after = 1; after <= 10; after++)
    for (let disk = 0; disk < 16; disk++) {
      const parcel = { from, to, body, op }
      const one = run.branch().take({ kind: 'deliver', parcel, crash: { after, disk } })
      found.set(JSON.stringify([one.world.nodes[to]!.disk.current, one.world.wire]), one)
    }
  return [...found.values()]
}

/** A follower loses power while it takes a snapshot, and then takes the same one again. */
function leavesNothingBehind(): void {
  const { run, leader, third } = confirmedBehind()
  const message = run.world.wire.find(({ to }) => to === third)
  if (message === undefined) return
  const { from, to, body, op } = message
  const parcel = { from, to, body, op }
  for (const one of lossesOfPower(run.take({ kind: 'duplicate', parcel }), message)) {
    one.restart(third).take({ kind: 'deliver', parcel }).crash(third).restart(third)
    one.request(leader, { type: 'write', key: 'd', value: 'd' }, 'dan').wait(200)
    expectValue(one, third, 'd', 'd', `${third} crashed while it took a snapshot. After the next write`)
  }
}

/** The leader may probe a silent follower instead of sending it every snapshot, but has to keep in contact. */
function catchesUpAfterAnOutage(): void {
  const lagging = begun()
  const away = lagging.model.cluster.names.find((name) => name !== leaderOf(lagging))!
  const values = writeMany(lagging.crash(away), 'x', 12)
  afterPasts(lagging, [{ says: `a long outage of ${away}`, play: waitLong }], (run) => {
    const before = run.sent.length
    run.restart(away).wait(150)
    if (!run.sent.slice(before).some(({ to }) => to === away))
      run.fail(
        `${leaderOf(run)} sent nothing to the lagging ${away} for three heartbeats`,
        rules.catchUp,
        lastTimerStep(run, leaderOf(run)),
      )
    awaitValue(run, away, 'x', values.at(-1)!, `${away} came back up`)
  })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: AWAY,
      expected:
        'the server follows every rule while it takes, sends and installs snapshots, wherever it crashes',
      why: 'the cluster relies on each of these rules',
      hints: [
        'The trace shows one server, and the others run your code too. Find its last snapshot. What was in it?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification())).toHold())
    expectRulesAfterSilence(specification())
    catchesUpAfterAnOutage()
    expectRulesAtScale()
  })

  test('stores snapshots atomically wherever it crashes', {
    meta: {
      rung: 3,
      points: 3,
      section: CONTENT,
      expected:
        'wherever a server crashes while it takes or installs a snapshot, and whichever unsynced writes survive, it keeps every acknowledged value and entry, the sessions and the members. In random runs with many leader changes, the history is linearizable',
      why: 'a server takes snapshots throughout its life, so one day the power fails during one',
      hints: [
        'Is there a point at which the disk has neither the old state nor the whole new one?',
        'Empty the new log, append the entries after the snapshot, and sync. Then write the snapshot and sync. Only then truncate the old log.',
      ],
      hintFor: {
        messageLoop,
        LeaderCompleteness:
          'A voter lost an entry that it had acknowledged. Write every entry after the snapshot to the new log and sync, then write the snapshot and sync again, and only then truncate the old log.',
        Linearizable:
          'Compare the map and the sessions of the server that replied with the snapshot that it last restored or installed.',
      },
    },
  }, () => {
    for (const count of [2, 3]) {
      const run = begun({ servers: 1, mostEntries: 1, disk: 'subset' })
      writeMany(run, 'w', 4)
      for (let i = 1; i <= count; i++) write(run, `k${i}`, i)
      run.request('n1', { type: 'write', key: 'z', value: 0 }, 'bob')
      const message = run.world.wire.find(({ from }) => from === 'bob')!
      for (const one of lossesOfPower(run, message)) {
        one.restart('n1').wait(310)
        for (let i = 1; i <= count; i++) expectValue(one, 'n1', `k${i}`, i, 'after a crash inside a handler')
      }
    }
    for (const isInstalled of [false, true]) withHint(ONE_RECORD_HINT, () => survivesEveryCrash(isInstalled))
    // A follower loses power while it takes or gets a snapshot that ends with a. Its leader has counted on b.
    const { run, leader, third } = confirmedBehind()
    const message = run.world.wire.find(({ to }) => to === third)
    if (message === undefined) return
    run.deliver({ from: third, to: leader, type: 'AppendEntriesResult' }).crash(leader)
    for (const one of lossesOfPower(run, message)) one.restart(third).wait(400)
    withHint(
      'A crash may have left entries in the log that you are about to start. Truncate it to 0 before you append.',
      leavesNothingBehind,
    )
    const requests = Array.from({ length: 10 }, (_, i) =>
      i % 3 === 2 ? { type: 'read', key: 'x' } : { type: 'write', key: 'x', value: i },
    )
    const modelOf = (n: number) =>
      cluster({ mostEntries: 1 + (n % 2), judgesClients: true, delayMs: [1, 10] })
    expect(inRounds(4, modelOf, () => requests)).toHold()
  })
})

describe('every schedule', () => {
  test('applies no duplicate write in any schedule', {
    meta: {
      rung: 4,
      points: 3,
      section: CONTENT,
      expected:
        'ann writes x=1 and bob writes x=2. With a duplicate of x=1 in flight and one crash at any point, bob reads 2 in every schedule',
      why: 'random tests seldom duplicate the right message and crash at the right moment',
      hints: [
        'Which request took effect twice, and what had the server forgotten?',
        'The map and the sessions in a snapshot must both be as of its last entry.',
      ],
      hintFor: { Linearizable: rules.state.hint },
    },
  }, () => {
    for (const earlier of [4, 5, 6]) {
      const run = begun({ servers: 1, mostEntries: 1, judgesClients: true })
      writeMany(run, 'z', earlier)
      writeTwice(run, 'x', 1, 'ann')
      write(run, 'x', 2, 'bob').request('n1', { type: 'read', key: 'x' }, 'bob')
      expect(explored(run, { budgets: { timeouts: 2, crashes: 1 }, maxWorlds: 60_000 })).toHold()
    }
  })
})
