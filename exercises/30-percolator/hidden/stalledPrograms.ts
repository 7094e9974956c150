/** The scenarios in which a row serves further transactions before a stalled program continues. */
import { byHand, type ScriptedRun, withHint } from 'splitbrain/checks'
import {
  ANSWER_MS,
  add,
  cluster,
  everyMoment,
  expectReply,
  expectShown,
  letWork,
  lookAgain,
  show,
} from './cluster.ts'

const PROGRAMS = ['ann', 'bob', 'carl', 'dave']
/** The number of commits, or of rollbacks, that a row sees while a program is stalled. */
const LATER_OUTCOMES = 12
const PAIRS = [
  ['x', 'y'],
  ['y', 'x'],
] as const

/** Yields a copy of the run right after each write that takes effect within 5 seconds, in `row` or in any. */
function* everyWrite(first: ScriptedRun, row?: string): Generator<ScriptedRun> {
  const run = first.branch()
  for (const choice of first.branch().wait(ANSWER_MS).trace.slice(first.trace.length)) {
    const { outputs } = run.take(choice).moments.at(-1)!
    if (outputs.some(({ node, body }) => body.type === 'changed' && node === (row ?? node)))
      yield run.branch()
  }
}

function isolate(run: ScriptedRun, program: string): ScriptedRun {
  return run.cut(
    [program],
    run.model.cluster.names.filter((name) => name !== program),
  )
}

function addMany(run: ScriptedRun, rows: readonly string[]): void {
  for (let n = 1; n <= LATER_OUTCOMES; n++) add(run, 'carl', `c${n}`, rows).wait(ANSWER_MS)
}

/** dave stalls during a show, while both rows get many new versions. */
export function readsAnOldVersion(): void {
  const hint =
    "dave's snapshot is older than many commits. Keep every version of a row with its commit record, and read the newest commit before his start timestamp."
  withHint(hint, () => {
    for (const run of everyMoment(
      show(add(byHand(cluster()), 'ann', 'o1').wait(ANSWER_MS), 'dave'),
      'dave',
    )) {
      addMany(isolate(run, 'dave'), ['x', 'y'])
      expectShown(run.heal().wait(ANSWER_MS), 'dave', 'within 5 seconds after the partition healed')
    }
  })
}

/** ann dies, and one of her rows gets many commits before anybody reads the other. */
export function findsAnOldOutcome(): void {
  const hint =
    "A lock can outlast many later commits in its primary. Keep all of the primary's records, and find the outcome by the lock's start timestamp."
  withHint(hint, () => {
    for (const dead of everyWrite(add(byHand(cluster()), 'ann', 'o1')))
      for (const row of ['x', 'y']) {
        const run = dead.branch().crash('ann').drop({ from: 'ann' })
        addMany(run, [row])
        lookAgain(run)
      }
  })
}

/**
 * bob rolls ann back in one row, but his write to the other is delayed. The first row then sees one more
 * rollback or many, and ann returns. bob's write arrives after any of hers.
 */
export function survivesLaterRollbacks(): void {
  const hint =
    'ann was rolled back in her primary, and must never lock that row again. Look for your own rollback record before each prewrite, and keep every such record when the row gets another.'
  withHint(hint, () => {
    for (const stalled of everyWrite(add(byHand(cluster({ programs: PROGRAMS })), 'ann', 'o1')))
      for (const [primary, secondary] of PAIRS) {
        const slow = isolate(stalled.branch(), 'ann')
        const [resolving] = everyWrite(show(slow, 'bob', [secondary]), primary)
        if (resolving === undefined) continue
        isolate(resolving.deliver({ from: primary, to: 'bob' }), 'bob')
        for (const later of laterRollbacks(resolving, primary)) {
          isolate(later.heal(), 'bob')
          for (const run of [later.branch(), ...everyWrite(later)]) {
            letWork(run.heal(), 'bob').wait(ANSWER_MS)
            expectReply(run, 'ann', 'within 5 seconds after the partition healed', hint)
            lookAgain(run)
          }
        }
      }
  })
}

/** carl keeps dying with a lock on `row`, and dave resolves it. Yields the run after the first and the last time. */
function* laterRollbacks(first: ScriptedRun, row: string): Generator<ScriptedRun> {
  let run = first
  for (let n = 1; n <= LATER_OUTCOMES; n++) {
    const [locked] = everyWrite(add(run, 'carl', `c${n}`, [row]), row)
    if (locked === undefined) return
    run = show(locked.crash('carl'), 'dave', [row]).wait(ANSWER_MS)
    if (n === 1 || n === LATER_OUTCOMES) yield run.branch()
    run.restart('carl')
  }
}

/** ann dies having locked only one row. bob is writing to the other when carl rolls her back. */
export function sparesAnotherLock(): void {
  const hint =
    "carl rolled ann back in a row that bob had locked. A rollback adds its record, but removes the row's lock only if that has the same start timestamp."
  withHint(hint, () => {
    for (const [free, locked] of PAIRS) {
      const dead = add(byHand(cluster({ programs: PROGRAMS, rows: ['x', 'y', 'z'] })), 'ann', 'o1')
      dead.deliverAll({ type: 'write', to: free }).crash('ann').drop({ from: 'ann' })
      for (const rows of [
        [free, 'z'],
        ['z', free],
      ])
        for (const run of everyMoment(add(dead.branch(), 'bob', 'o2', rows), 'bob')) {
          show(isolate(run, 'bob'), 'carl', [locked]).wait(ANSWER_MS)
          expectReply(run.heal().wait(ANSWER_MS), 'bob', 'within 5 seconds after the partition healed', hint)
          lookAgain(run, ['x', 'y', 'z'])
        }
    }
  })
}

/** ann is paused while her prewrite of one row is delayed. She continues after carl has resolved her other lock. */
export function fencesALatePrewrite(): void {
  const hint =
    "ann's prewrite arrived after carl had rolled her back. A rollback has to leave a record in the primary first, even if the primary has no lock yet."
  withHint(hint, () => {
    for (const [late, locked] of PAIRS) {
      const run = add(byHand(cluster()), 'ann', 'o1').deliverAll({ type: 'write', to: late })
      show(isolate(run, 'ann').pause('ann'), 'carl', [locked]).wait(ANSWER_MS)
      lookAgain(letWork(run.heal().resume('ann'), 'ann').wait(ANSWER_MS))
    }
  })
}
