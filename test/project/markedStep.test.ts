/** Tests that a store's failure marks the step with the mistake, and explains it if a finder recognizes it. */
// @module-tag long
// @module-tag full
import { expect, test } from 'vitest'
import { handlerAt } from '../../src/exercises/check/report/shownHandler.ts'
import { listedSteps } from '../../src/exercises/excerpt/listedSteps.ts'
import { checkStore, plantedBugs } from './stores.ts'
import { editedStore } from './variations.ts'

const LONG = { timeout: 300_000 }
const ON_THREE = 'stays linearizable and available on three servers'
const FAILOVER = 'fails over when the answering server is cut off'

test.each([
  {
    bug: 'a false acknowledgment',
    only: ON_THREE,
    edit: [
      'replication.ts',
      'if (termAt(state, prev.index)',
      'if (entries.length > 0 && termAt(state, prev.index)',
    ],
    handler: 'onAppendEntries',
    cause: /acknowledges index \d+, but it has /,
  },
  {
    bug: 'a true acknowledgment that is misread',
    only: ON_THREE,
    edit: [
      'replication.ts',
      'follower.matchIndex, body.index',
      'follower.matchIndex, follower.nextIndex - 1',
    ],
    handler: 'onAppendResult',
    cause: /counts index \d+ as synced/,
  },
  {
    bug: 'a wrong vote in a scripted check',
    only: FAILOVER,
    edit: ['election.ts', ' && isUpToDate', ''],
    handler: 'onRequestVote',
  },
  {
    bug: 'a vote that is not read back',
    only: ON_THREE,
    edit: ['start.ts', '      votedFor,', '      votedFor: null,'],
    handler: 'start',
    cause: /doesn't restore/,
  },
  {
    bug: 'a stale read after a harmless restart',
    only: ON_THREE,
    edit: ['clients.ts', 'key: body.key,', 'key: state.shards[0].data.get(body.key) ?? null,'],
    more: [['clients.ts', 'shard.data.get(read.key) ?? null', 'read.key']],
    handler: 'onRequest',
    cause: /had that value when the read arrived/,
  },
  {
    bug: 'a livelock',
    only: FAILOVER,
    edit: [
      'replication.ts',
      'respond(false, last(state).index)',
      'respond(false, prev.index - 1 + Math.sign(entries.length))',
    ],
    handler: 'onAppendEntries',
    cause: /livelock.*AppendResult index=\d+ success=false/,
  },
  {
    bug: 'a wrongly installed snapshot that a restart would repair',
    store: 'paxos',
    stage: 6,
    only: ON_THREE,
    edit: ['learner.ts', 'new Map(snapshot.sessions)', 'new Map()'],
    handler: 'onPromise',
  },
  {
    bug: 'a compaction that drops live entries',
    store: 'paxos',
    stage: 6,
    only: ON_THREE,
    edit: ['learner.ts', "'accepted', obsolete", "'accepted', ctx.disk.records('accepted').length"],
    handler: 'onAccepted',
    cause: /had synced index \d+, but after its writes/,
  },
  {
    bug: 'a lease that is not extended',
    store: 'paxos',
    only: ON_THREE,
    edit: [
      'acceptor.ts',
      'state.leaseUntil = ctx',
      'if (ctx.now() >= state.leaseUntil) state.leaseUntil = ctx',
    ],
    handler: 'onAccept',
    cause: /without extending its lease/,
  },
  {
    bug: 'a lease that a restart forgets',
    store: 'paxos',
    only: ON_THREE,
    edit: ['acceptor.ts', 'leaseUntil: ctx.now() + ctx.config.electionMs', 'leaseUntil: 0'],
    handler: 'start',
    cause: /adds that restart/,
  },
  {
    bug: 'a promise without its snapshot',
    store: 'paxos',
    stage: 6,
    only: ON_THREE,
    edit: ['acceptor.ts', 'body.applied < state.snapshotSlot', 'body.applied + 1 < state.snapshotSlot'],
    handler: 'onPrepare',
    cause: /doesn't mention it/,
    steps: 80,
  },
  {
    bug: 'a snapshot that is acknowledged but skipped',
    stage: 6,
    only: 'brings back a server whose missing entries are compacted',
    edit: ['replication.ts', 'snapshot.index > state.commitIndex', 'snapshot.index > last(state).index'],
    handler: 'onInstallSnapshot',
    cause: /acknowledges index \d+, but it has /,
    steps: 80,
  },
  {
    bug: 'a snapshot that is installed but not counted as applied',
    stage: 6,
    only: 'brings back a server whose missing entries are compacted',
    edit: ['replication.ts', '    state.lastApplied = snapshot.index\n', ''],
    handler: 'onInstallSnapshot',
    cause: /has a snapshot up to index \d+, but has applied only/,
    steps: 200,
  },
  {
    bug: 'a retry that is ignored',
    store: 'paxos',
    stage: 2,
    only: 'gives a retry the original result',
    edit: [
      'proposer.ts',
      '  propose(state, ctx, leader, body)',
      '  if (state.sessions.get(body.client)?.seq === body.seq) return\n  propose(state, ctx, leader, body)',
    ],
    handler: 'onRequest',
    cause: /doesn't answer it/,
  },
  {
    bug: 'a read that waits for the heartbeat',
    stage: 7,
    only: 'answers in one round trip between servers',
    edit: [
      'clients.ts',
      '  scheduleRound(role, ctx)',
      '  if (role.writes.size > 0) scheduleRound(role, ctx)',
    ],
    handler: 'onRequest',
    cause: /waits \d+ ms for the timer "broadcast"/,
    steps: 60,
  },
  {
    bug: 'a mistake of unknown place',
    only: ON_THREE,
    edit: ['clients.ts', 'role.round + 1', 'role.round'],
    handler: 'broadcast',
  },
])('$bug opens at $handler', LONG, async (row) => {
  const { store = 'raft', stage = 5, steps = 40, only, edit, more = [], handler, cause = /^$/ } = row
  const { checks } = await checkStore(editedStore(store, edit, ...more), stage, { only })
  const failed = checks.find(({ name }) => name === only)!
  expect(failed.cause ?? '').toMatch(cause)
  expect(handlerAt(failed, failed.trace.wrongStep).code.functions[0].name).toBe(handler)
  expect(failed.trace.steps).toBeLessThan(steps)
})

test.each([
  ['raft/term-not-stored', 7, /announces ballot 1, but a restart/],
  ['raft/old-round-echoed', 7, /acts on a message from ballot 1/],
  ['shards/confirmed-before-commit', 8, /that entry goes back to step \d+, when shard 0 was absent/],
])('a finder explains %s', LONG, async (name, stage, cause) => {
  const { source, check } = plantedBugs(['raft', 'shards']).find((bug) => bug.name === name)!
  const { checks } = await checkStore(source(), stage, { only: check })
  expect(checks.find((one) => one.name === check)!.cause).toMatch(cause)
})

test('the sender of a false commit index is listed without a finder', { ...LONG, tags: 'ci' }, async () => {
  const source = editedStore('raft', [
    'replication.ts',
    'entries, leaderCommit })',
    'entries, leaderCommit: last(state).index })',
  ])
  const { checks } = await checkStore(source, 5, { only: ON_THREE })
  const ran = listedSteps(checks.find(({ name }) => name === ON_THREE)!).flatMap(({ code }) => code.functions)
  expect(ran.flatMap(({ text }) => text).join()).toContain('leaderCommit: last(state).index')
})
