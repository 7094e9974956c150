/** The hidden checks of XA recovery, ordered by level. */

import {
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { skipWeeks } from '../../shared/downtime.ts'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { afterPasts, lastTimerStep, waitLong } from '../../shared/pasts.ts'
import { begun, cluster, commit, decisionAt, orphan, prepare, protocol, start } from './cluster.ts'
import { rules } from './rules.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

/** How long a manager may take to settle its branches in a database that it can reach. */
const SETTLE_MS = 10_000

const LOCKS = 'a prepared branch holds its locks, which blocks every transaction that needs those rows'

function expectSettled(run: ScriptedRun, node: string, decision: string, when: string, tx = 'tm1/o1'): void {
  const found = decisionAt(run, node, tx)
  if (found === null) run.fail(`${tx} is still prepared at ${node}, ${when}`, LOCKS)
  if (found !== decision)
    run.fail(`${node} decided ${String(found)} on ${tx}, but the decision was ${decision}`)
}

/** Lets time pass, and takes away what waits for a node that cannot be reached. */
function waitWithout(run: ScriptedRun, node: string, seconds: number): ScriptedRun {
  for (let at = 0; at < seconds; at += 5) run.wait(5000).drop({ to: node }).drop({ from: node })
  return run
}

const hasReported = (run: ScriptedRun, tx: string, database: string) =>
  run.outputs.some(({ body }) => body.type === 'damage' && body['tx'] === tx && body['database'] === database)

const hasForgotten = (run: ScriptedRun, tx: string) =>
  run.outputs.some(({ body }) => body.type === 'forgotten' && body['tx'] === tx)

describe('one branch', () => {
  test('commits a branch whose commit is in the log', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Recovering orphaned branches',
      expected:
        'tm1 logs the commit of tm1/o1, but its messages to rm1 and rm2 are lost. Both commit within 10 seconds',
      why: 'a prepared branch holds its locks, which blocks every transaction that needs those rows',
      hints: [
        'How does tm1 find out that rm1 still has the branch? The job has to run periodically, not only from start.',
        'Arm the timer "recover" in start(ctx) and again whenever it fires, and have it call ctx.broadcast({ type: "recover" }).',
        'When a database lists the branch, look it up in the log: ctx.disk.read("commit " + tx).',
      ],
    },
  }, () => {
    const run = commit(start()).drop({ type: 'commit' }).wait(SETTLE_MS)
    for (const node of ['rm1', 'rm2']) expectSettled(run, node, 'commit', '10 seconds after the commit')
  })

  test('rolls back a branch with no commit in the log', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Recovering orphaned branches',
      expected:
        'rm1 and rm2 prepare tm1/o1, and tm1 crashes before deciding. Both roll back within 10 seconds of its restart',
      why: 'nobody else will ever settle this branch',
      hints: [
        'What does it mean if your log has no commit for one of your branches?',
        'The transaction never committed, so send rollback to the database that lists it.',
      ],
    },
  }, () => {
    const run = orphan(start()).wait(SETTLE_MS)
    for (const node of ['rm1', 'rm2'])
      expectSettled(run, node, 'abort', '10 seconds after the restart of tm1')
  })
})

/** An operator has rolled back both branches. The commit reaches rm2 together with rm1, or only later. */
function reportsEachDatabase(): void {
  for (const rule of [rules.eachDatabase, rules.forget]) {
    const run = settledByHand('commit', 'abort')
    if (rule === rules.forget) run.drop({ to: 'rm2' })
    run.receive('rm1', 'operator', { type: 'byHand', tx: 'tm1/o1', decision: 'abort' })
    withHint(rule.hint, () => run.wait(SETTLE_MS))
    for (const database of ['rm1', 'rm2'])
      if (!hasReported(run, 'tm1/o1', database))
        run.fail(
          `both databases were rolled back by hand, but tm1 did not report the damage at ${database}`,
          rules.eachDatabase,
        )
  }
}

/** The matching outcome arrives again, when the commit may have left the log. */
function ignoresALateOutcome(): void {
  const run = settledByHand('commit', 'commit').wait(SETTLE_MS)
  const reply = run.sent.find(({ body }) => body['outcome'] === 'committed by hand')
  if (reply !== undefined && hasReported(run.receive('tm1', 'rm2', reply.body), 'tm1/o1', 'rm2'))
    run.fail(
      'tm1 had committed tm1/o1, but reported damage for a late duplicate of "committed by hand"',
      rules.damage,
    )
}

describe('one scenario', () => {
  test('finishes a commit that only some databases confirmed', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Retried commits and XAER_NOTA',
      expected:
        'two of rm1, rm2 and rm10 confirm a commit, and the message to the third is lost. It commits within 10 seconds, even if tm1 restarts',
      why: 'deleting a record too early turns a commit into a rollback',
      hints: [
        'When may a commit leave the log? Each reply confirms it for its sender alone.',
        'Only when every database has confirmed it. Remove just the confirming database from the list.',
        'Compare whole names, because rm10 starts with rm1.',
      ],
    },
  }, () => {
    const databases = ['rm1', 'rm10', 'rm2']
    for (const last of databases) {
      const run = commit(start({ names: ['tm1', ...databases] })).drop({ to: last })
      run.deliverAll()
      for (const later of [run.branch(), run.crash('tm1').restart('tm1')])
        expectSettled(later.wait(SETTLE_MS), last, 'commit', 'although the other two have committed')
    }
  })

  test('leaves a transaction in progress alone', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Recovering orphaned branches',
      expected:
        'while a transaction waits 15 seconds for a vote, the job leaves it alone, but still rolls back any orphan. The transaction commits once every vote has arrived. The same holds for a transaction that begins while recover is in flight',
      why: 'a transaction that is still collecting votes has no commit in the log either',
      hints: [
        'Both transactions look the same in the list from rm1. What does tm1 know about them?',
        'state.inProgress.has(tx) tells them apart.',
      ],
    },
  }, () => {
    const four = prepare(start({ names: ['tm1', 'rm1', 'rm2', 'rm3', 'rm4'] }))
    four.cut(['tm1', 'rm1', 'rm2', 'rm3'], ['rm4']).wait(15_000)
    if (decisionAt(four, 'rm1') !== null)
      four.fail('tm1 has only three of four votes, but rm1 has already ended tm1/o1', undefined, {
        node: 'rm1',
        type: 'decide',
      })
    const run = orphan(start()).cut(['tm1', 'rm1'], ['rm2'])
    run.request('tm1', { type: 'begin', order: 'o2' }, 'bob').deliver({ type: 'begin' })
    run.deliver({ to: 'rm1', type: 'prepare' }).wait(15_000)
    expectSettled(run, 'rm1', 'abort', '15 seconds after the restart of tm1')
    if (decisionAt(run, 'rm1', 'tm1/o2') !== null)
      run.fail(
        'tm1 is still waiting for the vote of rm2, but rm1 has already ended tm1/o2',
        rules.inProgress,
        { node: 'rm1', type: 'decide', tx: 'tm1/o2' },
      )
    run.heal().wait(SETTLE_MS)
    for (const node of ['rm1', 'rm2'])
      expectSettled(run, node, 'commit', '10 seconds after rm2 could be reached again', 'tm1/o2')
    withHint(rules.duringPass.hint, beginsDuringAPass)
  })

  test('leaves the branches of other managers alone', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Recovering orphaned branches',
      expected:
        'tm, tm1 and tm10 share the databases. One of them logs a commit and is down for 20 seconds. The others settle only their own branches, and it finishes its commit after restarting',
      why: "only the log of a branch's own manager says what was decided",
      hints: [
        'Which manager owns tm10/o1?',
        'Not tm1, although the ID starts with its name. Include the slash: tx.startsWith(ctx.self + "/").',
      ],
    },
  }, () => {
    const managers = ['tm', 'tm1', 'tm10']
    for (const down of managers) {
      const others = managers.filter((name) => name !== down)
      const run = start({ names: [...managers, 'rm1', 'rm2'] })
      commit(run, `${down}/o1`).crash(down).drop({ type: 'commit' })
      for (const name of others) orphan(run, `${name}/o1`)
      waitWithout(run, down, 20)
      for (const name of others)
        expectSettled(run, 'rm1', 'abort', `20 seconds after the restart of ${name}`, `${name}/o1`)
      if (decisionAt(run, 'rm1', `${down}/o1`) !== null)
        run.fail(`${down} is down, and another manager settled ${down}/o1`, rules.foreign)
      run.restart(down).wait(SETTLE_MS)
      expectSettled(run, 'rm1', 'commit', `10 seconds after the restart of ${down}`, `${down}/o1`)
    }
  })

  test('never rolls back a branch because of its age', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recovering orphaned branches',
      expected:
        'tm1 commits while rm2, which has prepared, is unreachable for 5 minutes. rm2 commits within 10 seconds of its return',
      why: "a branch's age says nothing about its outcome",
      hints: [
        'Is your job still running after 5 minutes, and what does the log say?',
        'The log must still have the commit, and the job must keep its pace.',
      ],
    },
  }, () => {
    const run = commit(start()).cut(['tm1', 'rm1'], ['rm2'])
    waitWithout(run.drop({ to: 'rm2' }), 'rm2', 300)
    for (const moreMs of [0, 3000, 6000, 9000]) {
      const later = run.branch().wait(moreMs).drop({ to: 'rm2' }).heal().wait(SETTLE_MS)
      expectSettled(later, 'rm2', 'commit', '10 seconds after it could be reached again')
    }
  })

  test('does not wait for a database that is down', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recovering orphaned branches',
      expected:
        'one of three databases is down. The other two commit tm1/o1 and roll back tm1/o2 within 10 seconds of the restart of tm1',
      why: "one failed database must not keep the others' rows locked",
      hints: [
        "What does your job do when a database doesn't respond?",
        'Ask all of them at once, and handle each response when it arrives.',
      ],
    },
  }, () => {
    for (const down of ['rm1', 'rm2', 'rm3']) {
      const run = commit(start({ names: ['tm1', 'rm1', 'rm2', 'rm3'] })).drop({ type: 'commit' })
      orphan(run, 'tm1/o2').crash(down)
      run.wait(SETTLE_MS)
      for (const node of ['rm1', 'rm2', 'rm3'].filter((name) => name !== down)) {
        expectSettled(run, node, 'commit', `10 seconds after the restart of tm1, while ${down} is down`)
        expectSettled(
          run,
          node,
          'abort',
          `10 seconds after the restart of tm1, while ${down} is down`,
          'tm1/o2',
        )
      }
    }
  })

  test('runs recovery while new transactions keep arriving', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recovering orphaned branches',
      expected:
        'while two new orders begin every second, the orphan tm1/o1 is rolled back within 10 seconds and the new orders commit',
      why: 'a busy shop is never idle, so recovery has to run alongside new orders',
      hints: [
        'How do new orders affect your timer?',
        'Arming a timer again restarts it. Arm it only in start(ctx) and when it fires.',
      ],
    },
  }, () => {
    const run = orphan(start())
    for (let n = 1; n <= 20; n++) run.request('tm1', { type: 'begin', order: `new ${n}` }, 'bob').wait(500)
    for (const node of ['rm1', 'rm2']) {
      expectSettled(run, node, 'abort', '10 seconds after the restart of tm1')
      expectSettled(run, node, 'commit', 'although nothing was lost', 'tm1/new 1')
    }
  })

  test('stops retrying only when the branch has ended', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Retried commits and XAER_NOTA',
      expected:
        'when rm1 answers a commit with unknown, tm1 stops retrying if the branch has ended, but still commits it if it was only attached to another connection. Retries also stop after a rollback',
      why: "a manager can't retry every commit forever, but deleting the record of a prepared branch turns its commit into a rollback",
      hints: [
        'What can unknown mean, and how can you tell the cases apart?',
        'Send recover with this tx, and remove rm1 from the list in the log only if the response repeats the tx and lacks the branch.',
      ],
    },
  }, () => {
    const run = commit(start()).drop({ to: 'rm2' }).deliverAll({ type: 'settled' }).drop({ from: 'rm1' })
    run.wait(SETTLE_MS)
    expectSettled(run, 'rm2', 'commit', '10 seconds after the commit was lost')
    expectQuiet(run.wait(SETTLE_MS))
    const refused = begun(start({ votes: 'any' })).deliver({ to: 'rm1', type: 'prepare' }, 0)
    refused.deliver({ to: 'rm2', type: 'prepare' }, 1).wait(SETTLE_MS)
    expectSettled(refused, 'rm1', 'abort', '10 seconds after rm2 has voted no')
    expectQuiet(refused.wait(SETTLE_MS))
    for (const crashes of [false, true]) expectCommitOfAttached(crashes)
  })

  test('reports a heuristic decision that contradicts its own', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Heuristic decisions',
      expected:
        'an operator settles the branch at rm2 against the decision of tm1. Within 10 seconds tm1 outputs damage and tells rm2 to forget the branch',
      why: 'the databases are now inconsistent, and only a person can repair them',
      hints: [
        'What does rm2 answer when you send it the decision? Look at the outcome in settled, which is not always ok.',
        'Compare the outcome with your call. If they differ, call ctx.output({ type: "damage", tx, database }). Then send forget.',
      ],
    },
  }, () => {
    for (const [decision, byHand] of [
      ['commit', 'abort'],
      ['abort', 'commit'],
    ] as const) {
      const run = settledByHand(decision, byHand).wait(SETTLE_MS)
      if (!hasReported(run, 'tm1/o1', 'rm2'))
        run.fail(
          `tm1 decided ${decision}, rm2 was settled by hand with ${byHand}, but nobody reported damage`,
        )
      if (!hasForgotten(run, 'tm1/o1'))
        run.fail('tm1 reported the damage, but rm2 is still waiting for forget', rules.byHand)
      expectSettled(run, 'rm1', decision, '10 seconds after rm2 was settled by hand')
      expectQuiet(run.wait(SETTLE_MS))
    }
    expecting(
      'an operator rolls back both branches of a committed transaction, and tm1 reports the damage at each database',
      reportsEachDatabase,
    )
  })

  test('reports no damage if a heuristic decision matches its own', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Heuristic decisions',
      expected:
        'an operator settles the branch at rm2 just as tm1 decides. Nobody reports damage, and rm2 forgets the branch within 10 seconds, even if the first forget is lost',
      why: 'every report wakes someone up at night',
      hints: [
        'Does the outcome match your decision, and is that decision still in the log?',
        'If the outcome matches your call, just send forget.',
        'Until forget arrives, rm2 keeps listing the branch. Keep rm2 in the log until it has answered forget.',
      ],
    },
  }, () => {
    for (const [decision, isLost] of [
      ['commit', false],
      ['abort', false],
      ['commit', true],
    ] as const) {
      const run = settledByHand(decision, decision)
      if (isLost) run.deliverAll({ type: 'forget' }).drop({ type: 'forget' })
      run.wait(SETTLE_MS)
      if (hasReported(run, 'tm1/o1', 'rm2'))
        run.fail(
          `tm1 decided ${decision} and the operator did the same at rm2, but tm1 reported damage`,
          rules.damage,
          { type: 'damage' },
        )
      if (!hasForgotten(run, 'tm1/o1')) run.fail('rm2 is still waiting for forget', rules.byHand)
      expectQuiet(run.wait(SETTLE_MS))
    }
    expecting(
      "a heuristic outcome that matches tm1's decision arrives again later, and nobody reports damage",
      ignoresALateOutcome,
    )
  })

  test('reports damage before sending forget, even across a crash', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Heuristic decisions',
      expected:
        'an operator rolls back a branch that tm1 commits. The damage is eventually reported, wherever tm1 crashes while handling the response',
      why: 'once rm2 forgets the branch, there is no evidence of the damage',
      hints: [
        'What is left if tm1 crashes between the report and forget, in either order?',
        'Call ctx.output before ctx.send. After a crash in between, rm2 still lists the branch and the job asks again.',
      ],
    },
  }, () => {
    for (let after = 0; after <= 4; after++) {
      const run = settledByHand('commit', 'abort')
      const answer = { type: 'settled', outcome: 'rolled back by hand' }
      run.deliverAll(answer)
      // Who tells its decision later is judged without the crash.
      if (run.world.wire.some(({ body }) => body['outcome'] === answer.outcome))
        run.crashDuring(answer, after).restart('tm1')
      withHint(rules.reportFirst.hint, () => run.wait(SETTLE_MS))
      if (!hasReported(run, 'tm1/o1', 'rm2')) run.fail('tm1 crashed, and the damage was never reported')
      if (!hasForgotten(run, 'tm1/o1'))
        run.fail('tm1 reported the damage, but rm2 is still waiting for forget', rules.byHand)
    }
  })

  test('tracks each transaction separately', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Recovering orphaned branches',
      expected:
        'of several orders with awkward names, some are committed and the rest are orphaned. Each branch gets its own decision within 10 seconds',
      why: 'a job that confuses two orders corrupts one of them',
      hints: [
        'Which name fails, and how do you parse or look it up?',
        'An order can be empty or have a slash or another separator anywhere, and every object inherits "constructor". Compare with null, and use a Map.',
      ],
    },
  }, () => {
    const names = ['o1', '', 'o10', 'constructor', 'a/b', '/a//', ':a::', ' a  ']
    for (const first of [0, 1]) {
      const isCommitted = (order: string) => names.indexOf(order) % 2 === first
      const run = start()
      for (const order of names)
        if (isCommitted(order)) commit(run, `tm1/${order}`).drop({ type: 'commit' })
        else prepare(run, `tm1/${order}`)
      run.crash('tm1').drop({ type: 'prepared' }).restart('tm1').wait(SETTLE_MS)
      for (const node of ['rm1', 'rm2'])
        for (const order of names) {
          const decision = isCommitted(order) ? 'commit' : 'abort'
          expectSettled(run, node, decision, '10 seconds after the restart of tm1', `tm1/${order}`)
        }
    }
  })
})

/** A transaction overtakes the job's recover, so the list has a branch that is newer than the pass. */
function beginsDuringAPass(): void {
  const delayed = start().cut(['tm1'], ['rm1', 'rm2']).wait(SETTLE_MS).heal()
  const undecided = begun(delayed.branch()).deliver({ to: 'rm1', type: 'prepare' }).deliverAll({ to: 'rm2' })
  if (decisionAt(undecided, 'rm1') !== null)
    undecided.fail(
      'tm1 is still waiting for the vote of rm2, but rm1 has already ended tm1/o1',
      rules.duringPass,
    )
  const committed = commit(delayed).drop({ type: 'commit' }).deliverAll().wait(SETTLE_MS)
  for (const node of ['rm1', 'rm2'])
    expectSettled(committed, node, 'commit', '10 seconds after its commit was lost')
}

/** Both have prepared, and an operator settles rm2. Then the manager commits, or has lost power and will roll back. */
function settledByHand(decision: 'commit' | 'abort', byHand: 'commit' | 'abort'): ScriptedRun {
  const run = prepare(start())
  run
    .request('rm2', { type: 'byHand', tx: 'tm1/o1', decision: byHand }, 'operator')
    .deliver({ type: 'byHand' })
  return decision === 'commit'
    ? run.deliver({ from: 'rm1' }).deliver({ from: 'rm2' })
    : run.crash('tm1').drop({ type: 'prepared' }).restart('tm1')
}

/** rm1 answers the commit with `unknown` while its branch is attached, and old lists keep arriving. */
function expectCommitOfAttached(crashes: boolean): void {
  const run = start({ properties: [] }).wait(SETTLE_MS)
  const oldList = run.sent.find(({ from, body }) => from === 'rm1' && body.type === 'branches')
  const connection = (type: 'attach' | 'detach') =>
    run.request('rm1', { type, tx: 'tm1/o1' }, 'operator').deliver({ type })
  commit(run)
  connection('attach')
  if (crashes) run.drop({ type: 'commit' }).crash('tm1').restart('tm1')
  for (let n = 0; n < 4; n++) {
    run.wait(1500).deliverAll()
    if (oldList !== undefined) run.receive('tm1', 'rm1', oldList.body)
  }
  connection('detach').wait(SETTLE_MS)
  if (decisionAt(run, 'rm1') === 'abort')
    run.fail('tm1 committed tm1/o1, but rolled it back at rm1 after rm1 had answered unknown', rules.unknown)
  expectSettled(run, 'rm1', 'commit', '10 seconds after the other connection closed')
  expectQuiet(run.wait(SETTLE_MS))
}

function expectQuiet(run: ScriptedRun): void {
  const before = run.sent.length
  run.wait(3 * SETTLE_MS)
  const late = run.sent
    .slice(before)
    .find(({ from, body }) => from === 'tm1' && ['commit', 'rollback', 'forget'].includes(body.type))
  if (late)
    run.fail(
      `everything was settled long ago, but tm1 sent ${late.body.type} to ${late.to} again`,
      rules.quiet,
      { to: late.to, type: late.body.type },
    )
}

const requests = Array.from({ length: 8 }, (_, n) => ({
  atMs: 200 * n,
  client: `c${n}`,
  to: n % 2 === 0 ? 'tm1' : 'tm2',
  body: { type: 'begin', order: `o${n}` },
}))

/** Nothing in the log reminds tm1 of this branch, so only a scan of rm2 can find it. */
function findsABranchAfterAnOutage(): void {
  const orphaned = orphan(start()).cut(['tm1', 'rm1'], ['rm2'])
  // Skipping outlasts any limit on time, and waiting any likely limit on attempts.
  const outage = { says: 'a long outage of rm2', play: (run: ScriptedRun) => waitLong(skipWeeks(run)) }
  afterPasts(orphaned, [outage], (run) => {
    if (decisionAt(run.heal().wait(SETTLE_MS), 'rm2') === null)
      run.fail(
        'rm2 has been reachable for 10 seconds, but tm1 has not settled its branch',
        rules.settle,
        lastTimerStep(run, 'tm1'),
      )
  })
}

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Recovering orphaned branches',
      expected:
        'the manager follows every rule, whatever the databases and operators do and wherever it crashes',
      why: 'a single wrong call can split a transaction or hide the damage',
      hints: [
        'Read the trace from the end. What had the manager decided for this branch, and which response made it act?',
      ],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expecting(
      'tm1 finds and settles an orphaned branch at rm2 once rm2 is reachable again',
      findsABranchAfterAnOutage,
    )
    expectRulesAtLargeSizes()
  })

  test('settles every branch atomically in random runs', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Recovering orphaned branches',
      expected:
        'in random runs of eight orders at two managers, with message loss, duplicates, partitions and crashes, the databases decide alike, and no branch is prepared 50 seconds after the last fault',
      why: 'code that tolerates each of these faults alone can still fail when two of them coincide',
      hints: [
        'Follow the failing branch through the trace. What did its manager know at each pass of the job?',
      ],
      hintFor: {
        AC1: 'Find the rollback. Was the branch its own, was it still in progress, and was the commit synced and still in the log?',
        AC3: 'Commit a listed branch only if the log has a commit for it.',
        AC5: {
          hint: 'Does the job keep running, and does a transaction that lacks a vote ever end?',
          after: {
            crash: 'Does the job also run after a restart, and does a transaction with lost votes ever end?',
          },
        },
      },
    },
  }, () => {
    expect(
      simulated(
        () =>
          cluster({
            names: ['tm1', 'tm2', 'rm1', 'rm2'],
            votes: 'any',
            properties: ['AC1', 'AC2', 'AC3', 'AC5'],
            delayMs: [1, 30],
          }),
        {
          runs: 25,
          run: (n) => ({
            untilMs: 52_000,
            maxSteps: 50_000,
            requests,
            faults: {
              untilMs: 2000,
              sparesClients: true,
              loss: n % 2 === 0 ? 0.2 : 0,
              duplicate: 0.1,
              crashes: n % 5,
              partitions: n % 3,
              downMs: 300,
            },
          }),
          faults: ['losses', 'duplicates', 'crashes', 'partitions'],
          sometimes: { type: 'decide', decision: 'commit' },
        },
      ),
    ).toHold()
    expect(
      simulated(() => cluster({ names: ['tm1', 'tm2', 'rm1', 'rm2'], delayMs: [1, 30] }), {
        runs: 10,
        strategy: 'rounds',
        run: () => ({
          untilMs: 12_000,
          maxSteps: 50_000,
          requests,
          faults: { untilMs: 8000, sparesClients: true, crashes: 4, downMs: 300, partitions: 10, pauses: 10 },
        }),
        faults: ['crashes', 'partitions', 'pauses'],
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('agrees in every schedule', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Recovering orphaned branches',
      expected:
        'the nodes decide alike in every schedule in which tm1 commits while the jobs run and crashes once, even inside a handler',
      why: 'the job can run at any moment, including the worst one',
      hints: [
        'Step through the trace. Who settled the branch, and what did it know?',
        "Is the branch this manager's own? Is it still in progress? What does the log say?",
      ],
      hintFor: {
        AC1: 'Find the rollback. Was the branch its own, was it still in progress, and was the commit synced and still in the log?',
        AC3: 'Commit a listed branch only if the log has a commit for it.',
      },
    },
  }, () => {
    const later = orphan(start()).wait(SETTLE_MS)
    expectSettled(later, 'rm1', 'abort', '10 seconds after the restart of tm1')
    const twoManagers = begun(start({ names: ['tm1', 'tm2', 'rm1'] }))
    const twoDatabases = begun(start()).deliver({ to: 'rm1', type: 'prepare' })
    for (const [run, timeouts] of [
      [twoManagers, 2],
      [twoDatabases, 1],
    ] as const) {
      const budgets = { crashes: 1, mayCrash: ['tm1'], timeouts }
      expect(explored(run, { budgets, maxWorlds: 300_000 })).toHold()
    }
  })
})
