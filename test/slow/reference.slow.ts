/**
 * Fuzzes each reference protocol with 10,000 seeds of swarm faults: crashes, partitions, message loss,
 * duplicates, lost disk writes, clock drift, pauses and, where applicable, Byzantine nodes. Each suite
 * disables the faults that its protocol doesn't claim to tolerate.
 *
 * The following protocols are not fuzzed here:
 * - Those that the course shows to be impossible or incorrect: two-generals, dual-write, inquiry-commit,
 *   hot-row, fallback, cart, read-repair and single-copy-register.
 * - Those used only for measurements: key-placement, epidemic, swim-crowd and retry-storm.
 * - Those meant only for exhaustive search: rolling-upgrade, and the specifications tcommit,
 *   two-phase-lamport, paxos-lamport and paxos-duel, in which one crash would erase all state.
 */
import { expect, test } from 'vitest'
import { protocols } from '../../src/protocols/index.ts'
import { fuzz } from '../../src/run/fuzz/fuzz.ts'
import type { RunOptions } from '../../src/run/fuzz/fuzzRuns.ts'
import type { ModelInput } from '../../src/world/model.ts'
import { makeModel } from '../../src/world/protocol.ts'

/** The number of seeds, which the `SEEDS` environment variable overrides. */
const seeds = Number(process.env['SEEDS'] ?? 10_000)

const SAFE = ['always', 'atRest']
const SAFE_AND_LIVE = [...SAFE, 'afterRepair']

/** A protocol with its configuration, the kinds of property to check, exceptions by name, and run options. */
interface Suite {
  readonly protocol: string
  readonly input?: ModelInput
  readonly kinds?: readonly string[]
  readonly without?: readonly string[]
  readonly run?: RunOptions
}

const quick = { params: { electionMs: 50, heartbeatMs: 20 } }
/** Each worker acquires the lock repeatedly. */
const again = { params: { times: 10 } }
const goHome = (way: string): ModelInput => ({ params: { job: 'go-home', way } })
const generals = (count: number, m: number): ModelInput => ({
  names: Array.from({ length: count }, (_, i) => (i === 0 ? 'c' : `l${i}`)),
  params: { m, order: 'attack' },
})
const traitors = (count: number): RunOptions => ({ limits: { traitors: count, lies: 1 } })
/** Disables crashes, for nodes that don't persist their state. */
const noCrash = { crashes: 0, crashInside: 0 }

/** Distinct texts, posted from every node. */
const posts = ['ann', 'bob', 'carl', 'ann', 'bob'].map((to, i) => ({
  atMs: 40 * i,
  client: `c${i}`,
  to,
  body: { type: 'write', text: `text ${i}` },
}))

const suites: readonly Suite[] = [
  { protocol: 'deposit' },
  { protocol: 'two-phase-commit', input: { params: { votes: 'any' } }, kinds: SAFE_AND_LIVE },
  { protocol: 'commit-recovery', input: { params: { votes: 'any' } }, kinds: SAFE_AND_LIVE },
  {
    protocol: 'commit-recovery',
    input: { params: { votes: 'any', presumes: 'commit' } },
    kinds: SAFE_AND_LIVE,
  },
  { protocol: 'standby-commit', input: { params: { votes: 'any' } }, kinds: SAFE_AND_LIVE },
  {
    protocol: 'paxos-commit',
    input: { params: { votes: 'any' } },
    kinds: SAFE_AND_LIVE,
    without: ['StaysOpen'],
  },
  { protocol: 'three-phase-commit', input: { params: { begun: true, votes: 'any' } } },
  { protocol: 'xa', input: { params: { active: 2, votes: 'any', from: 'start' } }, kinds: SAFE_AND_LIVE },
  { protocol: 'lamport-clocks', without: ['StrongClockCondition'], run: { limits: noCrash } },
  { protocol: 'vector-clocks', run: { limits: noCrash } },
  { protocol: 'causal-broadcast', run: { limits: noCrash, requests: posts } },
  { protocol: 'outbox', kinds: SAFE_AND_LIVE, without: ['AtOnce'] },
  { protocol: 'half-message', kinds: SAFE_AND_LIVE, without: ['AtOnce'] },
  // TCC violates these two properties of two-phase commit by design.
  { protocol: 'tcc', kinds: SAFE_AND_LIVE, without: ['NoneVisible', 'WaitsForEverything'] },
  { protocol: 'saga', kinds: SAFE_AND_LIVE },
  { protocol: 'saga-choreography', kinds: SAFE_AND_LIVE },
  // Two clocks that each drift by up to 1% can be more than the default 6 ms apart within a second.
  {
    protocol: 'hybrid-clocks',
    input: { params: { apartMs: 200 } },
    without: ['StrongClockCondition'],
    run: { limits: noCrash },
  },
  // No failure detector can rule out false positives.
  {
    protocol: 'heartbeats',
    kinds: SAFE_AND_LIVE,
    without: ['NoFalseAlarm'],
    run: { limits: { delayMs: 100 } },
  },
  { protocol: 'swim', kinds: SAFE_AND_LIVE, without: ['NoFalseAlarm'], run: { limits: { delayMs: 10 } } },
  // Clocks drift by up to 1%, and holders allow for 10%. The excluded properties describe performance only.
  { protocol: 'leases', kinds: SAFE_AND_LIVE, without: ['ReadsLocally', 'NeverWaits'] },
  // A lease is useful only if a round trip is shorter than its term.
  { protocol: 'write-lease', kinds: SAFE_AND_LIVE, run: { limits: { delayMs: 10 } } },
  { protocol: 'fencing-token', kinds: SAFE_AND_LIVE, run: { limits: { delayMs: 10 } } },
  { protocol: 'lock-store', input: again, kinds: SAFE_AND_LIVE, run: { limits: { delayMs: 10 } } },
  // The workers in these two protocols compare clock readings, so their clocks must not drift.
  { protocol: 'redlock', input: again, kinds: SAFE_AND_LIVE, run: { limits: { delayMs: 10, driftPpm: 0 } } },
  {
    protocol: 'lock-failover',
    input: again,
    kinds: SAFE_AND_LIVE,
    run: { limits: { delayMs: 10, driftPpm: 0 } },
  },
  { protocol: 'row-locks', input: again, kinds: SAFE_AND_LIVE, run: { limits: { delayMs: 10 } } },
  {
    protocol: 'row-locks',
    input: goHome('pessimistic'),
    kinds: SAFE_AND_LIVE,
    run: { limits: { delayMs: 10 } },
  },
  {
    protocol: 'row-locks',
    input: goHome('optimistic'),
    kinds: SAFE_AND_LIVE,
    run: { limits: { delayMs: 10 } },
  },
  { protocol: 'percolator', kinds: SAFE_AND_LIVE },
  { protocol: 'percolator', input: { params: { job: 'count', tries: 3 } }, kinds: SAFE_AND_LIVE },
  { protocol: 'percolator', input: { params: { job: 'go-home', forUpdate: true } }, kinds: SAFE_AND_LIVE },
  { protocol: 'commit-wait' },
  // The shop times out after 50 ms, so a slower network would look like an outage.
  {
    protocol: 'circuit-breaker',
    input: { params: { pages: 2 } },
    kinds: SAFE_AND_LIVE,
    run: { limits: { delayMs: 10 } },
  },
  // The bucket is held in memory, so a restart refills it.
  { protocol: 'token-bucket', run: { limits: noCrash } },
  { protocol: 'sessions', kinds: SAFE_AND_LIVE },
  { protocol: 'reconciliation', kinds: SAFE_AND_LIVE },
  { protocol: 'last-writer-wins', kinds: SAFE_AND_LIVE, without: ['NoLostUpdate'] },
  { protocol: 'g-counter', kinds: SAFE_AND_LIVE },
  { protocol: 'pn-counter', kinds: SAFE_AND_LIVE },
  { protocol: 'or-set', kinds: SAFE_AND_LIVE },
  { protocol: 'tombstones', kinds: SAFE_AND_LIVE },
  { protocol: 'gossip', kinds: SAFE_AND_LIVE },
  { protocol: 'rumor', kinds: SAFE_AND_LIVE },
  { protocol: 'hash-slots', run: { limits: noCrash } },
  { protocol: 'oral-messages', input: generals(4, 1), run: traitors(1) },
  { protocol: 'oral-messages', input: generals(7, 2), run: traitors(2) },
  { protocol: 'signed-messages', input: generals(3, 1), run: traitors(1) },
  { protocol: 'signed-messages', input: generals(4, 2), run: traitors(2) },
  // A request that arrives while no quorum is up never completes, because there are no retries.
  { protocol: 'abd', without: ['Available'] },
  { protocol: 'paxos' },
  { protocol: 'paxos-register', run: { limits: noCrash } },
  { protocol: 'multi-paxos', without: ['OneRoundTrip'] },
  { protocol: 'fast-paxos', without: ['FirstBallotDecides', 'ConflictFallsBack'] },
  { protocol: 'raft-election', input: quick },
  { protocol: 'raft-log', input: quick },
  { protocol: 'raft-kv', input: quick },
  { protocol: 'raft-key-value', input: quick },
  // Messages may take 100 ms here, and Raft makes progress only if they are faster than its election timeout.
  { protocol: 'raft-reads', input: quick, kinds: SAFE_AND_LIVE, without: ['MonotonicReads', 'Progress'] },
  {
    protocol: 'raft-reads',
    input: quick,
    kinds: ['afterRepair'],
    run: { limits: { delayMs: 10 } },
  },
  // Clocks drift by up to 1%, which the leader's lease allows for.
  { protocol: 'raft-reads', input: { params: { ...quick.params, reads: 'lease', checkQuorum: true } } },
  { protocol: 'raft-at-scale', input: { params: { ...quick.params, snapshotEvery: 2 } } },
  { protocol: 'raft-groups', input: quick },
  {
    protocol: 'raft-at-scale',
    input: {
      params: { ...quick.params, snapshotEvery: 3, batchMs: 2, pipeline: true, parallel: true, applyMs: 5 },
    },
  },
  { protocol: 'raft-members', input: quick },
  { protocol: 'raft-complete', input: { params: { ...quick.params, snapshotEvery: 3 } } },
  { protocol: 'zab', input: { params: { electionMs: 50, pingMs: 20 } }, without: ['NothingLost'] },
  // These clients read without `sync` and don't send the last zxid they have seen.
  {
    protocol: 'zookeeper',
    input: { params: { electionMs: 50, pingMs: 20 } },
    without: ['Linearizable', 'MonotonicReads'],
  },
  // A paused holder still believes that it has the lock, but the fencing token protects its writes.
  {
    protocol: 'zookeeper-lock',
    kinds: SAFE_AND_LIVE,
    without: ['OneHolder'],
    run: { limits: { delayMs: 10 } },
  },
  {
    protocol: 'pbft',
    kinds: SAFE_AND_LIVE,
    without: ['AnswersInTheEnd'],
    run: { limits: { traitors: 1, lies: 0.5 } },
  },
  // Without loss or crashes, one Byzantine replica can't prevent a reply. The timeout doubles with each view,
  // so the last reply may take a long time.
  {
    protocol: 'pbft',
    kinds: SAFE_AND_LIVE,
    run: { calmMs: 60_000, limits: { ...noCrash, loss: 0, traitors: 1, lies: 0.5 } },
  },
]

test.each(suites)('$protocol', { timeout: 7_200_000 }, (suite) => {
  const { protocol, input = {}, kinds = SAFE, without = [], run } = suite
  const model = makeModel(protocols.find(({ name }) => name === protocol)!, input)
  const properties = model.properties
    .filter(({ judge, name }) => kinds.includes(judge.kind) && !without.includes(name))
    .map(({ name }) => name)
  const calm = kinds.includes('afterRepair') ? {} : { calmMs: 0 }
  const before = process.cpuUsage()
  const { verdicts, runs } = fuzz(model, { seeds, properties, ...calm, ...run })
  const { user, system } = process.cpuUsage(before)
  const peakMb = process.resourceUsage().maxRSS / 1024
  const cost = `${((user + system) / 1e6).toFixed(0)} s, peak ${peakMb.toFixed(0)} MB`
  const summary = verdicts.map(({ property, kind }) => `${property} ${kind}`).join(', ')
  console.log(`${protocol.padEnd(20)}${runs} seeds (${cost}): ${summary}`)
  expect(verdicts.map(({ property, kind }) => [property, kind])).toEqual(
    properties.map((name) => [name, 'held']),
  )
})
