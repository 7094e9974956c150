/** The hidden checks of Raft's membership changes, ordered by level. */
import {
  type Body,
  conforming,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { inRounds } from '../../shared/raftRounds.ts'
import {
  type Asked,
  asked,
  askWith,
  change,
  cluster,
  decides,
  elect,
  leaderOf,
  led,
  protocol,
  subsetsOf,
  told,
  write,
} from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const LIST = 'Configurations and learners'
const TWO = 'Joint consensus'
const ONE = 'Single-server changes'
const LEADERS = 'The single-server change bug'
const LEAVES = 'Removing the leader'

type Group = readonly string[]
const groupsIn = (body: Body) => (body['groups'] ?? []) as unknown as readonly Group[]
const membersIn = (body: Body) => (body['members'] ?? null) as Group | null

/** The latest configuration is just beyond the commit index, and its index has one more digit. */
function waitsForTheLatestConfiguration(): void {
  const { run, body } = asked('next', {
    configurations: [
      [0, 'n1', 'n2'],
      [10, 'n1', 'n2', 'n3'],
    ],
    commitIndex: 9,
    term: 1,
    committedTerm: 1,
    matchIndex: { n2: 9, n3: 9, n4: 9 },
    wanted: ['n1', 'n2', 'n3', 'n4'],
  })
  if (membersIn(body) !== null)
    run.fail(
      'the leader appends a configuration, although the latest one has index 10 and commitIndex is 9',
      rules.oneChange,
    )
}

describe('one request', () => {
  test('takes its quorums from the latest configuration', {
    meta: {
      rung: 1,
      points: 1,
      section: LIST,
      expected:
        'the quorums are exactly the majorities of the latest configuration, committed or not. n1 and n10 are different servers',
      why: 'a restart resets commitIndex, so servers that waited for a commit would use different configurations',
      hints: [
        'Which element of message.body.configurations is the latest?',
        'Use the last one. You need commitIndex only for the other two requests.',
      ],
    },
  }, () => {
    const first = [0, 'n1', 'n2', 'n3'] as const
    for (const { configurations, commitIndex } of [
      { configurations: [first], commitIndex: 9 },
      { configurations: [first, [4, 'n1', 'n2', 'n3', 'n10']], commitIndex: 3 },
      { configurations: [first, [4, 'n1', 'n2', 'n3', 'n10'], [7, 'n2', 'n3', 'n10']], commitIndex: 7 },
      { configurations: [first, [2, 'constructor', 'n1', 'n2', 'n3'], [5, 'constructor']], commitIndex: 0 },
    ] satisfies Asked[]) {
      const [, ...members] = configurations.at(-1)!
      const { run, body } = asked('groups', { configurations, commitIndex })
      const groups = groupsIn(body)
      if (groups.length === 0) run.fail('the reply has no groups', rules.reply)
      const all = [...new Set(configurations.flatMap(([, ...names]) => names))]
      for (const servers of subsetsOf(all)) {
        const should = decides(servers, [members])
        if (decides(servers, groups) !== should)
          run.fail(
            `the latest configuration is ${members.join(' ')}, but by the reply ${servers.join(' ') || 'the empty set'} is${should ? ' not' : ''} a quorum`,
            groups.flat().includes('n1') && !members.includes('n1') ? rules.removed : undefined,
          )
      }
    }
  })

  test('adds a server only once it has caught up', {
    meta: {
      rung: 1,
      points: 1,
      section: LIST,
      expected:
        'the leader adds a server once it has every committed entry, and waits until then. A new leader first learns what is committed, and nothing is appended if no change is wanted',
      why: 'a server that lacks the log enlarges the majority without being able to help commit',
      hints: [
        'What do matchIndex, commitIndex and committedTerm say about the server to be added?',
        'Compare its matchIndex with commitIndex, which is reliable only if committedTerm is the current term.',
      ],
    },
  }, () => {
    const ready = {
      configurations: [[0, 'n1', 'n2', 'n3', 'n4']],
      commitIndex: 6,
      term: 3,
      committedTerm: 3,
      matchIndex: { n2: 6, n3: 6, n4: 6, n5: 6 },
      wanted: ['n1', 'n2', 'n3', 'n4', 'n5'],
    } satisfies Asked
    const goes = (question: Asked, why: string) => {
      const { run, body } = asked('next', question)
      if (membersIn(body) === null) run.fail(`the leader waits, although ${why}`, rules.progress)
    }
    const waits = (question: Asked, why: string) => {
      const { run, body } = asked('next', question)
      const members = membersIn(body)
      if (members !== null)
        run.fail(`the leader appends the configuration ${members.join(' ')}, although ${why}`)
    }
    const n5 = (index: number) => ({ ...ready, matchIndex: { ...ready.matchIndex, n5: index } })
    goes(ready, 'n5 has the whole log, and everything is committed')
    goes(n5(9), 'n5 has every committed entry and more')
    waits(n5(5), 'n5 lacks entry 6')
    waits(n5(0), 'n5 has an empty log')
    const isNew = { commitIndex: 0, committedTerm: 0 }
    waits(
      { ...n5(0), ...isNew },
      'n5 has an empty log, and this new leader does not know yet what is committed',
    )
    waits({ ...ready, wanted: ['n4', 'n3', 'n2', 'n1'] }, 'it already has the wanted members')
    const wanted = [...ready.wanted, 'n6']
    for (const late of ['n5', 'n6']) {
      const { run, body } = asked('next', {
        ...ready,
        wanted,
        matchIndex: { ...ready.matchIndex, n6: 6, [late]: 5 },
      })
      if (membersIn(body)?.includes(late))
        run.fail(`the leader adds ${late}, whose matchIndex is 5, although commitIndex is 6`, rules.caughtUp)
    }
  })

  test('keeps the quorums of successive configurations overlapping', {
    meta: {
      rung: 1,
      points: 1,
      section: TWO,
      expected:
        'the steps end at the wanted members when the cluster grows, shrinks or is replaced, and at each step every old quorum intersects every new one',
      why: 'otherwise two disjoint groups could decide at once, one under each configuration',
      hints: [
        'Which servers does each step add or remove, and how many may it change?',
        'Add or remove one server, and wait until you are asked again.',
      ],
    },
  }, () => {
    const three = ['n1', 'n2', 'n3']
    for (const [from, to] of [
      [three, [...three, 'n4', 'n5']],
      [[...three, 'n4', 'n5'], three],
      [three, ['n2', 'n3', 'n10']],
      [
        [...three, 'n4'],
        ['n1', 'n4', 'n5', 'n6'],
      ],
      [three, ['n4', 'n5', 'n6']],
      [['n1'], ['n2']],
    ] as const)
      walk(from, to)
    waitsForTheLatestConfiguration()
  })
})

/** Asks what comes next until the members are as they should be. Each list is committed before the next question. */
function walk(from: Group, to: Group): void {
  const all = [...new Set([...from, ...to])]
  const self = from[0]!
  let lists: readonly object[] = [{ index: 0, members: from }]
  let [members, before] = [from, [from] as readonly Group[]]
  for (let index = 10; ; index += 10) {
    const matchIndex = Object.fromEntries(all.map((name) => [name, index]))
    const { run, body } = askWith(self, {
      ...{ type: 'next', configurations: lists, commitIndex: index, term: 1, committedTerm: 1 },
      ...{ matchIndex, wanted: to },
    })
    const { type: _, ...next } = body
    if (membersIn(body) === null) {
      if (members.length !== to.length || !to.every((name) => members.includes(name)))
        run.fail(
          `the members are ${members.join(' ')} and should become ${to.join(' ')}, but the leader waits`,
          rules.progress,
        )
      return
    }
    members = membersIn(body)!
    lists = [...lists, { ...next, index: index + 1 }]
    if (lists.length > 13)
      run.fail(`after 12 steps the members are ${members.join(' ')}, not ${to.join(' ')}`, rules.progress)
    const appendedAt = run.trace.length
    const question = { type: 'groups', configurations: lists, commitIndex: index }
    const groups = groupsIn(askWith(self, question, run).body)
    // Further fields make the configuration a joint one, whose safety depends on its groups.
    const wrongStep = Object.keys(next).length > 1 ? run.trace.length : appendedAt
    const [old, now] = [before, groups].map((each) => subsetsOf(all).filter((some) => decides(some, each)))
    for (const a of old!)
      for (const b of now!)
        if (!a.some((name) => b.includes(name)))
          run.fail(
            `${a.join(' ')} is a quorum of the old configuration, and ${b.join(' ')} one of the new`,
            rules.overlap,
            wrongStep,
          )
    before = groups
  }
}

/** The client of a write, which must be answered within a second. */
function expectWrite(run: ScriptedRun, client: string, why: string): void {
  run.request(leaderOf(run), write(client), client).wait(1000)
  if (told(run, client) !== 'write_ok') run.fail(`${why}, and a write was not answered within a second`)
}

describe('one scenario', () => {
  test('replaces a follower or the leader', {
    meta: {
      rung: 2,
      points: 1,
      section: ONE,
      expected:
        'changes that replace the leader, replace a follower, grow the cluster or follow each other finish within 2 s, and the new members then work without the removed ones',
      why: 'a removed machine will be shut down, so the cluster must not depend on it',
      hints: [
        'Did the leader step down before the change was complete? It has to remove itself last and lead until that is committed, and each step has to wait until the previous one is committed.',
        "A leader has to remove itself last, because its successor doesn't know what was wanted.",
      ],
    },
  }, () => {
    for (const { wanted, crashes } of [
      { wanted: ['n2', 'n3', 'n4'], crashes: ['n1', 'n2'] },
      { wanted: ['n1', 'n3', 'n4'], crashes: ['n2', 'n3'] },
      { wanted: ['n1', 'n2', 'n3', 'n4', 'n5'], crashes: ['n1', 'n2'] },
      { wanted: ['n3', 'n4', 'n5'], crashes: ['n1', 'n2', 'n3'] },
    ]) {
      const run = led()
        .request('n1', change(...wanted), 'ann')
        .wait(2000)
      if (told(run, 'ann') !== 'change_ok')
        run.fail(`the change to ${wanted.join(' ')} was not complete after 2 s`)
      for (const node of crashes) run.crash(node)
      run.wait(2000)
      expectWrite(
        run,
        'bob',
        `the members are ${wanted.join(' ')}, and of them only ${crashes.at(-1)} is down`,
      )
    }
    const run = led().request('n1', change('n1', 'n2', 'n3', 'n4'), 'ann')
    run.request('n1', change('n1', 'n4', 'n5'), 'bob').wait(2000)
    if (told(run, 'ann') !== 'change_ok' || told(run, 'bob') !== 'change_ok')
      run.fail('two changes were requested back to back, and 2 s later they are not both complete')
  })

  test('recovers from a crash while the leader removes itself', {
    meta: {
      rung: 2,
      points: 1,
      section: LEAVES,
      expected:
        'n1, one of two members, appends its own removal and crashes before n2 has it. After the restart, writes succeed within 5 s. Once the removal is committed, no server but n2 starts an election',
      why: "n2 needs the vote of n1, which n1 can't grant because its own log is longer",
      hints: [
        'Only n1 can win an election here. Does mayLead let it try while its removal is uncommitted?',
        "n1 may lead until its removal is committed, but it doesn't count itself.",
      ],
    },
  }, () => {
    // Joint consensus logs its second list a little later.
    for (const ms of [0, 2, 4]) {
      const run = led({ servers: 3, members: 2 }).request('n1', change('n2'), 'ann').deliver({ to: 'n1' })
      run.wait(ms).drop({ from: 'n1' }).crash('n1').restart('n1').wait(5000)
      expectWrite(run, 'bob', 'n1 came back 5 s ago, and all servers are up')
      run.request(leaderOf(run), change('n2'), 'cid').wait(2000)
      if (told(run, 'cid') !== 'change_ok')
        run.fail('the change to n2 alone was not complete after 2 s', rules.progress)
      if (leaderOf(run) !== 'n2') run.fail(`n2 is the only member, but ${leaderOf(run)} leads`, rules.leaves)
      const candidates = () =>
        run.sent.filter(({ from, body }) => from !== 'n2' && body.type === 'RequestVote').length
      const before = candidates()
      run.crash('n2').wait(3000)
      if (candidates() > before)
        run.fail('a server started an election although it knows that n2 is the only member', rules.leaves, {
          type: 'RequestVote',
        })
    }
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: ONE,
      expected:
        'every reply follows the rules, for clusters of up to seven servers and long series of changes',
      why: 'Raft is only as safe as these three replies',
      hints: [
        'Look at the last requests in the trace. "{n1 n2}@4, commit 3" means that the latest configuration is at index 4 and commitIndex is 3.',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAtScale()
  })

  test('replaces a failed server and stays safe in random runs', {
    meta: {
      rung: 3,
      points: 2,
      section: LEADERS,
      expected:
        'n4 replaces the failed n3 within 2 s. In random runs with writes and membership changes, some with many leader changes, no committed entry is lost and the history is linearizable',
      why: 'machines are usually replaced when something has already failed',
      hints: [
        'Read the trace from the end. Which configuration did each leader use, and what was it waiting for?',
        "Don't wait for a server that is leaving, and check that the quorums of successive configurations intersect.",
      ],
      hintFor: {
        ElectionSafety:
          'Which configuration did each of the two leaders use? Their quorums have to intersect.',
        LeaderCompleteness:
          'Which quorum committed the entry, and which one elected this leader? Change nothing until the previous step and an entry of your own term are committed.',
      },
    },
  }, () => {
    const run = led({ servers: 4 })
      .crash('n3')
      .request('n1', change('n1', 'n2', 'n4'), 'ann')
      .wait(2000)
    if (told(run, 'ann') !== 'change_ok')
      run.fail('n3 has failed permanently, and after 2 s n4 has not replaced it', rules.progress)
    run.crash('n2').wait(1000)
    expectWrite(run, 'bob', 'the members are n1, n2 and n4, and of them only n2 is down')
    expect(
      simulated((n) => cluster({ servers: 4 + (n % 2), members: 3 + (n % 2), delayMs: [1, 20] }), {
        runs: 10,
        run: (n) => ({
          untilMs: 2500,
          maxSteps: 20_000,
          faults: {
            untilMs: 2000,
            loss: 0.05,
            duplicate: 0.05,
            crashes: 2,
            downMs: 300,
            partitions: 3,
            partitionMs: 300,
          },
          requests: [1, 2, 3, 4, 5, 6, 7, 8].flatMap((i) =>
            ['n1', 'n2', 'n3', 'n4'].flatMap((to, k) => [
              { atMs: 200 + 250 * i, client: `w${i}${k}`, to, body: write(10 * i + k) },
              {
                atMs: 210 + 250 * i,
                client: `c${i}${k}`,
                to,
                body: change(...LISTS[(n + i) % LISTS.length]!),
              },
            ]),
          ),
        }),
        faults: ['loss', 'duplication', 'crashes', 'partitions'],
        sometimes: { type: 'commit' },
      }),
    ).toHold()
    const requestsOf = (n: number) =>
      [1, 2, 3, 4].flatMap((i) => [change(...LISTS[(n + i) % LISTS.length]!), write(i)])
    expect(
      inRounds(4, (n) => cluster({ servers: 4, members: 3 + (n % 2), delayMs: [1, 10] }), requestsOf),
    ).toHold()
  })
})

const LISTS = [
  ['n1', 'n2', 'n3'],
  ['n2', 'n3', 'n4'],
  ['n1', 'n2', 'n3', 'n4'],
  ['n1', 'n3', 'n4'],
]

describe('every schedule', () => {
  test('loses no committed entry when two leaders change the members', {
    meta: {
      rung: 4,
      points: 2,
      section: LEADERS,
      expected:
        'two successive leaders of four members each remove the other during a partition, or three members grow to five during one. In every schedule each later leader has all committed entries, and the growth finishes once the network heals',
      why: 'six steps in the right order can lose an acknowledged entry',
      hints: [
        'Which configurations do the two leaders in the trace use, and where do they come from?',
        'What does a new leader have to commit before it changes anything?',
      ],
      hintFor: { LeaderCompleteness: rules.ownTerm.hint },
    },
  }, () => {
    const grows = led().cut(['n1', 'n4', 'n5'], ['n2', 'n3'])
    grows.request('n1', change('n1', 'n2', 'n3', 'n4', 'n5'), 'ann')
    const healed = grows.branch().heal().wait(2000)
    if (told(healed, 'ann') !== 'change_ok')
      healed.fail(
        'the network has worked for 2 s, but the change to five members is not complete',
        rules.progress,
      )
    const two = led({ servers: 4, members: 4 }, 'n2').cut(['n2'], ['n1', 'n3', 'n4'])
    two.request('n2', change('n2', 'n3', 'n4'), 'bob').deliver({ to: 'n2', from: 'bob' })
    elect(two, 'n1').request('n1', change('n1', 'n3', 'n4'), 'cid')
    two.heal().drop({ from: 'n2', to: 'n4' }).deliver({ from: 'n2', to: 'n3' })
    two.deliver({ from: 'n3', to: 'n2' }).cut(['n1', 'n3'], ['n2', 'n4'])
    expect(explored(two, { budgets: { timeouts: 1 }, maxWorlds: 60_000 })).toHold()
    expect(explored(grows, { budgets: { timeouts: 1 }, maxWorlds: 60_000 })).toHold()
  })
})
