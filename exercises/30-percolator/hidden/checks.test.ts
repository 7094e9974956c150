/** The hidden checks of percolator, ordered by level. */
import {
  byHand,
  conforming,
  diagnoseWith,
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
import { afterPasts, lastTimerStep, type Past, waitLong } from '../../shared/pasts.ts'
import {
  ANSWER_MS,
  add,
  cluster,
  everyMoment,
  expectAdded,
  expectShown,
  lastAnswer,
  letWork,
  lookAgain,
  protocol,
  show,
} from './cluster.ts'
import { diagnose } from './diagnose.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { patience, rules } from './rules.ts'
import { specification } from './specification.ts'
import {
  fencesALatePrewrite,
  findsAnOldOutcome,
  readsAnOldVersion,
  sparesAnotherLock,
  survivesLaterRollbacks,
} from './stalledPrograms.ts'

scenariosOn(() => [protocol()])
diagnoseWith(diagnose)

/** The messages of a program until it has a time and the answer of a row. */
const READ_ONE = 4

describe('one row', () => {
  test('commits a write to one row and reads it back', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Two-phase commit over MVCC',
      expected:
        'ann adds two items to x in turn, and carl then shows both in x and none in y. Afterward nobody sends anything, and no row is locked',
      why: 'everything else builds on this path',
      hints: [
        'Follow steps 1 to 3 in the task. Which of them is missing from the trace, and does each new list extend the old one?',
        'Get a timestamp and read each row. Keep the request, and call ctx.reply(request, { type: "show_ok", values }) when you have all values.',
        'An add has to read first, because the new list is the old one plus the item.',
      ],
    },
  }, () => {
    for (const items of [
      ['o1', 'o10'],
      ['constructor', ''],
      ['0', 'null'],
    ]) {
      const run = byHand(cluster())
      for (const item of items) {
        add(run, 'ann', item, ['x']).wait(ANSWER_MS)
        expectAdded(run, 'ann', 'although no other program was running')
      }
      show(run, 'carl').wait(ANSWER_MS)
      const { x = [], y = [] } = expectShown(run, 'carl', 'within 5 seconds')
      if (x.length !== 2 || y.length !== 0)
        run.fail(
          `${JSON.stringify(items)} were added to x, but carl showed x=${JSON.stringify(x)} y=${JSON.stringify(y)}`,
        )
      const before = run.sent.length
      run.wait(10_000)
      const more = run.sent[before]
      if (more !== undefined)
        run.fail(`${more.from} had replied long ago, but sent ${more.body.type} to ${more.to}`, rules.quiet, {
          from: more.from,
          type: more.body.type,
        })
    }
    const done = add(byHand(cluster()), 'ann', 'o1').wait(ANSWER_MS)
    withHint(rules.finish.hint, () =>
      expectShown(
        show(done, 'carl').wait(500),
        'carl',
        'within half a second, although ann replied long ago and her locks should be gone',
      ),
    )
  })
})

/** The largest transaction leaves each of its rows readable without the others. */
function finishesThreeRows(): void {
  const rows = ['x', 'y', 'z']
  const done = add(byHand(cluster({ rows })), 'ann', 'o1', rows).wait(ANSWER_MS)
  expectFinished(done, rows)
}

/** Fails unless carl can read each row of ann's transaction while he can't reach the others. */
function expectFinished(done: ScriptedRun, rows: readonly string[]): void {
  for (const row of rows) {
    const run = done.branch().cut(
      ['carl'],
      rows.filter((other) => other !== row),
    )
    if (lastAnswer(show(run, 'carl', [row]).wait(ANSWER_MS), 'carl') === null)
      run.fail(
        `ann did not finish her commit in ${row}, one of ${rows.length} rows, so carl can't read it without the primary`,
        rules.finish,
        { from: 'ann' },
      )
  }
}

/** It uses another row, because an earlier lock in one of ann's rows would allow her to refuse. */
const RESOLVED_LOCK: Past = {
  says: 'a read by carl of a row whose writer had crashed',
  play(run) {
    const isLocked = (): boolean => run.outputs.some(({ body }) => body.type === 'changed')
    add(run, 'dave', 'd1', ['z'])
    for (let ms = 0; ms < 100 && !isLocked(); ms++) run.wait(1)
    show(run.crash('dave'), 'carl', ['z']).wait(ANSWER_MS)
    expectShown(run, 'carl', 'within 5 seconds')
  },
}

/** ann is slow, but continues just before the others may give up on her. */
function waitsForASlowWriter(start: ScriptedRun): void {
  const patienceMs = Number(start.model.params['patienceMs'])
  for (const run of everyMoment(add(start, 'ann', 'o1'))) {
    run.cut(['ann'], ['oracle', 'x', 'y'])
    show(run, 'carl').wait(patienceMs - 50)
    if (lastAnswer(run.heal().wait(ANSWER_MS), 'ann')?.type === 'refused')
      run.fail(
        `ann was refused after a delay of ${patienceMs - 50} ms, but patienceMs is ${patienceMs}`,
        patience,
      )
  }
}

describe('one scenario', () => {
  test('reads a consistent snapshot during a concurrent write', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Two-phase commit over MVCC',
      expected:
        "carl shows x and y at any point during an add by ann, even a slow one. He sees the item in both rows or in neither, and ann isn't refused. A slow reader gets a snapshot however many commits overtake it",
      why: 'a reader that sees half of a transaction acts on a state that never existed',
      hints: [
        'carl finds a lock. Can he tell whether its data belongs in his snapshot, or whether its owner is dead?',
        'A transaction that started before him may still commit before his timestamp, so he waits and reads again.',
        'Give ann config.patienceMs before you roll her transaction back.',
      ],
      covers: [
        "Don't roll back another program's transaction until `ctx.config.patienceMs` milliseconds after it began.",
      ],
    },
  }, () => {
    for (const isFast of [false, true])
      for (const run of everyMoment(add(byHand(cluster()), 'ann', 'o1'))) {
        show(run, 'carl')
        if (isFast) letWork(run, 'carl')
        run.wait(ANSWER_MS)
        expectShown(run, 'carl', 'within 5 seconds')
        expectAdded(run, 'ann', 'although nobody else had written')
        lookAgain(run)
      }
    for (const patienceMs of [1500, 400]) waitsForASlowWriter(byHand(cluster({ patienceMs })).wait(2500))
    // carl has been waiting for the oracle since long before ann began.
    const waiting = show(byHand(cluster()).cut(['carl'], ['oracle']), 'carl').wait(1950)
    for (const run of everyMoment(add(waiting, 'ann', 'o1'))) {
      run.heal().cut(['ann'], ['oracle', 'x', 'y']).wait(950)
      if (lastAnswer(run.heal().wait(ANSWER_MS), 'ann')?.type === 'refused')
        run.fail(
          'carl got his start timestamp late, and ann was refused after a delay of 950 ms, but patienceMs is 1000',
          patience,
        )
    }
    expecting(
      'dave stalls during a show while both rows get many new versions, and still reads a consistent snapshot',
      readsAnOldVersion,
    )
  })

  test('resolves the locks of a crashed client', {
    meta: {
      rung: 2,
      points: 4,
      section: 'Recovering from a client crash',
      expected:
        'ann dies at any point during an add. carl shows one or both rows within 5 seconds and sees all of her transaction or none of it. His own add is then refused at most once',
      why: 'ann never returns, so her locks would block these rows forever',
      hints: [
        "Which row records the outcome of ann's transaction?",
        'Her primary. If it has a commit record, roll the other rows forward with the same timestamp. If it still has her lock, roll back there first.',
        "If the primary has neither her lock nor a record, she hasn't committed. Write a rollback record so that she never can.",
      ],
    },
  }, () => {
    for (const run of everyMoment(add(byHand(cluster()), 'ann', 'o1'))) {
      run.crash('ann')
      for (const row of ['x', 'y'])
        expectShown(
          show(run.branch(), 'carl', [row]).wait(ANSWER_MS),
          'carl',
          `within 5 seconds when he read only ${row} after ann had died`,
        )
      show(run, 'carl').wait(ANSWER_MS)
      expectShown(run, 'carl', 'within 5 seconds after ann crashed')
      add(run, 'carl', 'o2', ['y', 'x']).wait(ANSWER_MS)
      if (lastAnswer(run, 'carl')?.type === 'refused') add(run, 'carl', 'o3', ['y', 'x']).wait(ANSWER_MS)
      expectAdded(run, 'carl', 'although ann is dead and no other program is running')
      lookAgain(run)
    }
  })

  test('prevents lost updates between concurrent writers', {
    meta: {
      rung: 2,
      points: 4,
      section: 'Write-write conflicts',
      expected:
        'ann and carl add items concurrently, with their steps in any order. Both replies are true, and dave sees each accepted item in all of its rows',
      why: "otherwise the second writer overwrites the first one's item, which is a lost update",
      hints: [
        'Before a prewrite, do you look for both kinds of conflict: another lock, and a commit after your start?',
        'Either one is a write-write conflict, so refuse the add or begin it again.',
      ],
    },
  }, () => {
    for (const [first, second] of [
      [['x', 'y'], ['y']],
      [['y'], ['x', 'y']],
    ])
      for (const begun of everyMoment(add(byHand(cluster()), 'ann', 'o1', first)))
        for (const run of everyMoment(add(begun, 'carl', 'o2', second), 'carl')) {
          letWork(run, 'ann').wait(ANSWER_MS)
          for (const name of ['ann', 'carl'])
            if (lastAnswer(run, name) === null)
              run.fail(`${name} did not reply within 5 seconds`, {
                ...rules.reply,
                hint: `Did one prewrite replace the other's lock? ${rules.reply.hint}`,
              })
          lookAgain(run)
        }
  })

  test("rolls forward with the primary's commit timestamp", {
    meta: {
      rung: 2,
      points: 3,
      section: 'Recovering from a client crash',
      expected:
        'ann dies at any point, and carl resolves her locks while dave is in the middle of a show. dave sees her item in both rows or in neither, even if one of them has had many commits since',
      why: 'if a transaction had two commit timestamps, a snapshot between them would see half of it',
      hints: [
        'With which timestamp does carl roll the secondary forward?',
        "Use the one in the primary's commit record, not his own or a new one.",
      ],
    },
  }, () => {
    for (const dead of everyMoment(add(byHand(cluster()), 'ann', 'o1'))) {
      dead.crash('ann')
      for (const run of everyMoment(show(dead, 'dave'), 'dave')) {
        if (lastAnswer(run, 'dave') !== null) continue
        run.cut(['dave'], ['carl', 'oracle', 'x', 'y'])
        show(run, 'carl').wait(ANSWER_MS)
        run.heal().wait(ANSWER_MS)
        expectShown(run, 'dave', 'within 5 seconds after the network was repaired')
      }
    }
    expecting(
      'ann dies, and one of her rows gets many more commits. A later reader sees her item in both rows or in neither',
      findsAnOldOutcome,
    )
  })

  test('does not commit after another client has rolled it back', {
    meta: {
      rung: 2,
      points: 4,
      section: 'Rolling back a slow client',
      expected:
        "ann is partitioned for 10 seconds during an add, while carl shows the rows and adds an item. Afterward ann's reply is true: her item is in both rows, or it was refused and is in neither. That also holds after many more rollbacks in one row, and no rollback harms another transaction",
      why: 'a slow program is indistinguishable from a dead one',
      hints: [
        'ann returns and wants to commit, but only her primary decides. Does she wait until it confirms her commit, in place of her own lock, before she commits another row or replies? And does every rollback leave a record in her primary, even if her lock has not arrived there yet?',
        'If her lock is gone, look for a record. She must not commit without her lock, or lock the row again.',
      ],
    },
  }, () => {
    const all = ['carl', 'dave', 'oracle', 'x', 'y']
    for (const [lost, rows] of [
      [all, ['x', 'y']],
      [['x'], ['y']],
      [['y'], ['x']],
    ] as const)
      for (const run of everyMoment(add(byHand(cluster()), 'ann', 'o1'))) {
        run.duplicateAll().cut(['ann'], lost)
        show(run, 'carl').wait(ANSWER_MS)
        add(run, 'carl', 'o2', rows).wait(ANSWER_MS)
        run.heal().wait(ANSWER_MS)
        if (lastAnswer(run, 'ann') === null)
          run.fail('ann did not reply within 5 seconds after the partition healed', rules.reply)
        lookAgain(run)
      }
    expecting(
      'bob begins to roll ann back, and she returns after further rollbacks in that row. Her item ends up in both rows or in neither, as her reply says',
      survivesLaterRollbacks,
    )
    expecting(
      "carl rolls ann back while bob is writing to one of her rows, and bob's transaction stays atomic",
      sparesAnotherLock,
    )
    expecting(
      "one of ann's prewrites arrives after carl has resolved her other lock. Her item ends up in both rows or in neither",
      fencesALatePrewrite,
    )
  })

  test('retries a request after a message is lost', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recovering from a client crash',
      expected:
        'all messages in flight are lost at any point during an add. ann still replies within 5 seconds, and the item is in each row once',
      why: 'a request can be lost, and so can its reply',
      hints: [
        'What happens when a reply never arrives?',
        'Arm a timer with each request, and resend when it fires.',
        "Only the reply may have been lost, so check the row's content for your own write.",
      ],
    },
  }, () => {
    for (const run of everyMoment(add(byHand(cluster()), 'ann', 'o1'))) {
      run.drop({ from: 'ann', to: 'oracle' }).drop({ to: 'ann' })
      for (const row of ['x', 'y']) run.drop({ to: row })
      run.wait(ANSWER_MS)
      expectAdded(run, 'ann', 'although no other program was running')
      lookAgain(run)
    }
  })

  test('ignores a reply to an earlier request', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Choosing the commit timestamp',
      expected:
        'duplicates of old replies arrive during a later request, even after a restart or nine requests later. ann ignores them, and never replies twice',
      why: 'an old reply carries an old timestamp or row, which leads to a stale read or a lost update',
      hints: [
        'How does ann know which request a reply belongs to, and can an id ever repeat?',
        'The reply repeats the id. Never reuse one: a counter in memory is not enough.',
      ],
    },
  }, () => {
    // The number of her tenth request begins like that of the first one.
    for (const [between, hasCrashed] of [
      [0, false],
      [0, true],
      [8, false],
    ] as const) {
      const first = letWork(add(byHand(cluster()), 'ann', 'o0'), 'ann')
      expectAdded(first, 'ann', 'although nothing was lost')
      const old = first.sent.filter(({ from, to }) => to === 'ann' && from !== 'ann app')
      for (let n = 0; n < between; n++) letWork(show(first, 'ann'), 'ann')
      if (hasCrashed) first.crash('ann').restart('ann')
      letWork(add(first, 'carl', 'o1'), 'carl')
      expectAdded(first, 'carl', 'although no other program was running')
      for (const run of everyMoment(show(first.branch(), 'ann'))) {
        for (const { from, body } of old) run.receive('ann', from, body)
        run.wait(ANSWER_MS)
        const { x = [] } = expectShown(run, 'ann', 'within 5 seconds')
        if (!x.includes('o1'))
          run.fail('carl added "o1", but ann later showed the rows without it', rules.snapshot)
      }
      for (const run of everyMoment(add(first.branch(), 'ann', 'o2'))) {
        for (const { from, body } of old) run.receive('ann', from, body)
        lookAgain(run.wait(ANSWER_MS))
      }
    }
    const run = letWork(show(byHand(cluster()), 'ann', ['x']), 'ann')
    const answers = () => run.sent.filter(({ from, to }) => from === 'ann' && to === 'ann app').length
    letWork(add(run, 'carl', 'o1', ['x']), 'carl')
    for (const { to, body } of run.sent.filter(({ from, to }) => from === 'ann' && to === 'x'))
      run.receive(to, 'ann', body)
    if (letWork(run, 'ann') && answers() > 1)
      run.fail('ann replied a second time after x answered a duplicate of her old request', {
        ...rules.reply,
        hint: rules.quiet.hint,
      })
  })

  test('blocks only on the rows that it accesses', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Crashes at any point',
      expected:
        "ann dies while adding to x and y, but carl's add to z succeeds at once. Long after a finished add, he can show either row without reaching the other",
      why: 'a lock blocks only its own row',
      hints: [
        'Which rows does carl need, and is a lock left in any of them?',
        'He needs only the rows in his request, provided that every commit is finished in all of its rows.',
      ],
    },
  }, () => {
    const rows = ['x', 'y', 'z']
    for (const run of everyMoment(add(byHand(cluster({ rows })), 'ann', 'o1'))) {
      run.crash('ann')
      add(run, 'carl', 'o2', ['z']).wait(500)
      expectAdded(run, 'carl', 'although it had half a second and nobody else uses row z')
    }
    for (const [row, other] of [
      ['x', 'y'],
      ['y', 'x'],
    ] as const) {
      const done = add(byHand(cluster()), 'ann', 'o1').wait(ANSWER_MS).cut(['carl'], [other])
      expectShown(
        show(done, 'carl', [row]).wait(ANSWER_MS),
        'carl',
        `within 5 seconds. He can reach ${row}, and ann finished long ago, so he doesn't need ${other}`,
      )
    }
    expecting(
      'after ann has added to three rows, carl can show each of them without reaching the others',
      finishesThreeRows,
    )
    // Whichever of ann's writes is lost, she has to repeat it.
    for (const run of everyMoment(add(byHand(cluster()), 'ann', 'o1')))
      expectFinished(run.drop({ from: 'ann', type: 'write' }).wait(2 * ANSWER_MS), ['x', 'y'])
  })
})

const programs = ['p1', 'p2', 'p3', 'p4', 'p5', 'p6']
const CALM_MS = 12_000
/** Between two requests that come when all is calm. */
const LATE_MS = 3000

/** Each program adds or shows something during the faults. When all is calm, each one adds something, and then shows it. */
const requests = programs.flatMap((to, n) => {
  const [client, rows] = [`${to} app`, n % 2 === 0 ? ['x', 'y', 'z'] : ['z', 'y']]
  const ask = (atMs: number, body: { type: string; item?: string }) => ({
    atMs,
    client,
    to,
    body: { ...body, rows },
  })
  return [
    // This one precedes every crash, because a request to a program that is down gets no reply.
    ask(0, n === 5 ? { type: 'show' } : { type: 'add', item: `o${n}` }),
    ask(CALM_MS + LATE_MS * n, { type: 'add', item: `late ${n}` }),
    ask(CALM_MS + LATE_MS * programs.length, { type: 'show' }),
  ]
})

const OVERLAPPING = [
  ['x', 'y', 'z'],
  ['z', 'x'],
  ['y', 'z', 'x'],
  ['y', 'x'],
  ['z', 'y'],
]

/** Writers with different primaries, and readers between them. A last show reveals the outcome. */
const contended = (n: number) => [
  ...programs.map((to, i) => ({
    atMs: 70 * i,
    client: `${to} app`,
    to,
    body: {
      ...(i % 3 === 1 ? { type: 'show' } : { type: 'add', item: `o${i}` }),
      rows: OVERLAPPING[(n + i) % OVERLAPPING.length]!,
    },
  })),
  { atMs: CALM_MS, client: 'p1 app', to: 'p1', body: { type: 'show', rows: ['x', 'y', 'z'] } },
]

function repliesAfterALongPartition(): void {
  const waiting = show(byHand(cluster()).cut(['carl'], ['x', 'y']), 'carl')
  afterPasts(waiting, [{ says: 'a read during a long partition', play: waitLong }], (run) => {
    if (lastAnswer(run.heal().wait(ANSWER_MS), 'carl') === null)
      run.fail(
        'the rows have been reachable for 5 seconds, but carl has not replied',
        rules.reply,
        lastTimerStep(run, 'carl'),
      )
  })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Recovering from a client crash',
      expected:
        'a program follows every rule over many requests, whichever messages are lost or late and wherever it crashes',
      why: 'its clients rely on each of these rules',
      hints: [
        'Read the trace from the end. Which locks and delayed writes had earlier transactions left behind?',
        'A second program, bob, may be running your code too. The trace shows only its effect on the rows.',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    afterPasts(byHand(cluster({ rows: ['x', 'y', 'z'] })), [RESOLVED_LOCK], waitsForASlowWriter)
    repliesAfterALongPartition()
    // With a longer wait, a reader couldn't reply within 5 seconds.
    waitsForASlowWriter(byHand(cluster({ patienceMs: 4500 })))
    expectRulesAtScale()
  })

  test('provides snapshot isolation in random runs', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Crashes at any point',
      expected:
        'in random runs of six programs on three rows, with message loss, duplicates, partitions, pauses and crashes, every show is a snapshot, no item is lost, and every program eventually replies',
      why: 'code that tolerates each of these faults alone can still fail when two of them coincide',
      hints: [
        'Follow the failing transaction through the trace. Which program resolved its locks, and what did the primary record?',
      ],
      hintFor: {
        OneMoment:
          "What did the wrong item's primary say? A rollback has to leave a record there first, even if it has no lock yet, and the owner must never prewrite a row that has such a record.",
        Answered: {
          hint: 'What is the program waiting for, and which timer should have moved it on?',
          after: { loss: 'Which message was lost, and which timer should have resent it?' },
        },
      },
    },
  }, () => {
    expect(
      simulated(() => cluster({ programs, rows: ['x', 'y', 'z'], patienceMs: 300, delayMs: [1, 30] }), {
        runs: 25,
        run: (n) => ({
          untilMs: CALM_MS + LATE_MS * (programs.length + 2),
          maxSteps: 20_000,
          requests,
          faults: {
            untilMs: 1500,
            sparesClients: true,
            loss: n % 2 === 0 ? 0.1 : 0,
            duplicate: 0.1,
            crashes: n % 4,
            partitions: n % 3,
            downMs: 300,
          },
        }),
        faults: ['losses', 'duplicates', 'crashes', 'partitions'],
        sometimes: { type: 'changed' },
      }),
    ).toHold()
    expect(
      simulated(() => cluster({ programs, rows: ['x', 'y', 'z'], patienceMs: 300, delayMs: [1, 30] }), {
        runs: 20,
        strategy: 'rounds',
        run: (n) => ({
          untilMs: CALM_MS + ANSWER_MS,
          maxSteps: 20_000,
          requests: contended(n),
          faults: { untilMs: 4000, sparesClients: true, duplicate: 0.1, partitions: 10, pauses: 10 },
        }),
        faults: ['duplicates', 'partitions', 'pauses'],
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('provides snapshot isolation in every schedule', {
    meta: {
      rung: 4,
      points: 4,
      section: 'Choosing the commit timestamp',
      expected:
        'dave sees each item in both rows or in neither, however his show interleaves with two adds. The same holds for a reader when ann crashes once and one timer fires early',
      why: 'another program can run from start to finish between any two of your steps',
      hints: [
        'Step through the trace. Which timestamps did each program get, and had the writer locked all its rows before it asked for its commit timestamp?',
        'A reader that starts after the commit timestamp has to find a lock or a commit in every row.',
      ],
    },
  }, () => {
    const three = add(add(byHand(cluster()), 'ann', 'o1'), 'carl', 'o2')
    show(three, 'dave')
    expectShown(three.branch().wait(ANSWER_MS), 'dave', 'within 5 seconds')
    expect(explored(three, { budgets: { timeouts: 0 }, maxWorlds: 200_000 })).toHold()

    const begun = add(byHand(cluster({ programs: ['ann', 'carl'] })), 'ann', 'o1')
    // She has her time, and has read at least one row.
    const run = show([...everyMoment(begun)][READ_ONE] ?? begun, 'carl')
    const budgets = { timeouts: 1, crashes: 1, mayCrash: ['ann'] }
    expect(explored(run, { budgets, maxWorlds: 200_000 })).toHold()
  })
})
