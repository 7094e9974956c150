/** Runs whose snapshots have long strings, many keys and sessions, or a large term. */
import type { Body } from 'splitbrain/checks'
import {
  type Dimension,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

type Write = { readonly client: string; readonly key: string; readonly value: string }

const MEMBERS = ['n1', 'n2', 'n3']
const HEARTBEAT_MS = 50

function identify(self: string) {
  const config = { electionMs: 150, heartbeatMs: HEARTBEAT_MS, mostEntries: 2, members: MEMBERS }
  return { self, peers: MEMBERS.filter((name) => name !== self), config }
}

/** Commits these writes after the entry at `prevLogIndex`, whose term is `prevLogTerm`. */
function commit(
  run: LargeRun,
  term: number,
  prevLogIndex: number,
  prevLogTerm: number,
  writes: readonly Write[],
): void {
  const entries = writes.map(({ client, key, value }) => ({
    term,
    command: { client, n: 1, request: { type: 'write', key, value } },
  }))
  const index = prevLogIndex + entries.length
  run.receive('n3', { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit: index })
  run.expect({ type: 'AppendEntriesResult', success: true, index }, rules.durable)
}

/** Peeks at the oldest and the newest key, and at the first and last by name. */
function expectMap(run: LargeRun, writes: readonly Write[]): void {
  for (const { key, value } of writes.filter(
    (one, i) => i === 0 || i === writes.length - 1 || one.key === 'k999',
  ))
    run.receive('ann', { type: 'peek', key }).expect({ type: 'peek_ok', value }, rules.state)
}

/** Has the log repeat every write after its key was overwritten. Only a server with all sessions ignores them. */
function expectSessions(
  run: LargeRun,
  term: number,
  index: number,
  lastTerm: number,
  writes: readonly Write[],
): void {
  const later = writes.map(({ client, key }) => ({ client: `${client}b`, key, value: 'later' }))
  commit(run, term, index, lastTerm, [...later, ...writes])
  expectMap(run, later)
}

/** One server takes a snapshot of these writes and restarts, and another one installs that snapshot. */
function restoresAndInstalls(dimension: Dimension, term: number, writes: readonly Write[]): void {
  // These entries push the writes out of the log, even if the answer keeps some applied entries.
  const log = [...writes, ...repeat(3, (n) => ({ client: `filler${n}`, key: 'filler', value: 'f' }))]
  const recover = (run: LargeRun): void => {
    commit(run, term, 0, 0, log)
    commit(run.restart(), term, log.length, term, [])
    expectMap(run, writes)
  }
  playLarge(dimension, specification(), identify('n1'), (run) => {
    recover(run)
    expectSessions(run, term, log.length, term, writes)
  })

  let snapshot: Body | undefined
  playLarge(dimension, specification(), identify('n1'), (run) => {
    recover(run)
    run.waitFor({ type: 'RequestVote' }, 310)
    run.receive('n3', { type: 'RequestVoteResult', term: term + 1, voteGranted: true })
    // An answer may take its snapshots only as the leader, so the no-op of this term is committed first.
    run.receive('n3', { type: 'AppendEntriesResult', term: term + 1, success: true, index: log.length + 1 })
    run.receive('n2', { type: 'AppendEntriesResult', term: term + 1, success: false, index: 0 })
    const install = { type: 'InstallSnapshot', to: 'n2' }
    snapshot = run.waitFor(install, 2 * HEARTBEAT_MS).expect(install, rules.catchUp)
  })
  // An audit skips the runs of a check that a wrong answer doesn't name.
  if (snapshot === undefined) return
  playLarge(dimension, specification(), identify('n2'), (run) => {
    run.receive('n1', snapshot!)
    const { index } = run.expect<{ index: number }>(
      { type: 'AppendEntriesResult', success: true },
      rules.reply,
    )
    expectMap(run, writes)
    expectSessions(run.restart(), term + 2, index, index > log.length ? term + 1 : term, writes)
  })
}

export function expectRulesAtScale(): void {
  const write = (n: number): Write => ({ client: `c${n}`, key: `k${n}`, value: `v${n}` })
  const long = repeat(2, (n) => ({ ...write(n), key: lengthen(`k${n}`), value: lengthen(`v${n}`) }))
  restoresAndInstalls(LONG_STRINGS, 1, long)
  restoresAndInstalls(LARGE_NUMBERS, 2 ** 32 + 1, repeat(2, write))
  restoresAndInstalls(MANY_ITEMS, 1, repeat(MANY, write))
}
