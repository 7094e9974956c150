/** The scenarios in which a snapshot ends inside the follower's own log or state. */
import { type Body, type ScriptedRun, withHint } from 'splitbrain/checks'
import { awaitValue, begun, expectValue, leaderOf, peek, write } from './cluster.ts'
import { rules } from './rules.ts'

/** Less than half of the usual election timeout, so that this server is the first leader. */
const FIRST_TO_STAND = { electionMs: 70 }
const COMPACTS_LATE = { mostEntries: 50 }

const REPLY_HINT =
  "Reply to every InstallSnapshot, even one that you don't install, and acknowledge its index. Otherwise the leader keeps resending it."

const firstSnapshotTo = (run: ScriptedRun, node: string): Body | undefined =>
  run.sent.find(({ to, body }) => to === node && body.type === 'InstallSnapshot')?.body

/** Delivers a snapshot and nothing else, and fails the check unless the follower replies within 100 ms. */
export function expectReply(first: ScriptedRun, leader: string, node: string, which: string): ScriptedRun {
  const snapshot = firstSnapshotTo(first, node)
  const run = first.branch().drop({ to: node })
  if (snapshot === undefined) return run
  const { length } = run.sent
  const others = run.model.cluster.names.filter((name) => name !== node)
  const sent = run.receive(node, leader, snapshot).cut([node], others).wait(100).sent.slice(length)
  if (!sent.some(({ from, body }) => from === node && body.type === 'AppendEntriesResult'))
    run.fail(`${node} did not reply to ${which}`, { ...rules.reply, hint: REPLY_HINT })
  return run
}

/** n3's acknowledgments are slow, so n1 sends it a snapshot. That arrives after n3 has applied more entries. */
export function ignoresAnAppliedSnapshot(): void {
  const run = begun({ mostEntries: 2, overrides: { n1: FIRST_TO_STAND, n3: COMPACTS_LATE } })
  for (let value = 1; value <= 8 && firstSnapshotTo(run, 'n3') === undefined; value++) {
    run.request('n1', { type: 'write', key: 'x', value }, 'ann').deliver({ from: 'ann' })
    run.drop({ type: 'InstallSnapshot' }).deliverAll({ from: 'n3' })
  }
  run.drop({ type: 'InstallSnapshot' }).deliverAll()
  write(run, 'x', 'last').wait(110)
  withHint(rules.catchUp.hint, () => expectValue(run, 'n3', 'x', 'last', 'after the last write'))
  const late = expectReply(run, 'n1', 'n3', 'a snapshot that is older than its state')
  withHint(rules.forward.hint, () =>
    expectValue(late, 'n3', 'x', 'last', 'after a late snapshot of entries that it had applied'),
  )
}

/** A deposed leader has a stale entry, and has applied more than the snapshot that its successor sends it. */
export function catchesUpPastAnOldSnapshot(): void {
  const run = begun({ overrides: { n1: { ...FIRST_TO_STAND, ...COMPACTS_LATE } } })
  for (let value = 1; value <= 5; value++) write(run, 'x', value)
  depose(run.wait(60), 1)
  write(run, 'x', 'last').drop({ from: 'n1' }).drop({ to: 'n1' }).heal()
  withHint(REPLY_HINT, () => awaitValue(run, 'n1', 'x', 'last', 'the partition healed'))
}

/** A deposed leader's uncommitted entries go beyond the snapshot that its successor sends it. */
export function discardsAConflictingLog(): void {
  const run = begun({ mostEntries: 2, overrides: { n1: FIRST_TO_STAND } })
  const stale = 12
  depose(run, stale)
  for (let value = 1; value <= 6; value++) write(run, 'y', value)
  run.drop({ from: 'n1' }).drop({ to: 'n1' }).heal()
  const isSent = (): boolean =>
    run.world.wire.some(({ to, body }) => to === 'n1' && body.type === 'InstallSnapshot')
  for (let ms = 0; ms < 200 && !isSent(); ms++) run.wait(1)
  if (!isSent()) return
  const { length } = run.deliver({ to: 'n1', type: 'InstallSnapshot' }).cut(['n1'], ['n2', 'n3']).sent
  // Its next election reveals where its log ends.
  const vote = run
    .wait(150)
    .sent.slice(length)
    .find(({ from, body }) => from === 'n1' && body.type === 'RequestVote')
  if (peek(run, 'n1', 'y') === null)
    run.fail('n1 did not install a snapshot that is newer than its state, but shorter than its log', {
      ...rules.suffix,
      hint: 'Install every snapshot that goes beyond state.lastApplied, however long your log is. Its entries may be from a deposed leader.',
    })
  if (Number(vote?.body['lastLogIndex']) > stale)
    run.fail(
      "n1 kept the entries after a snapshot, although its log conflicts with the snapshot's last entry",
      rules.suffix,
    )
}

/** Isolates the leader n1 with `count` entries that nobody else has, and waits for its successor. */
function depose(run: ScriptedRun, count: number): void {
  run.cut(['n1'], ['n2', 'n3'])
  for (let value = 1; value <= count; value++) run.receive('n1', 'bob', { type: 'write', key: 'z', value })
  for (let ms = 0; ms < 2000 && leaderOf(run) === 'n1'; ms += 10) run.wait(10)
}
