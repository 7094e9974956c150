/** Faulty variants of Raft reads that bypass the log. */
import { overrideOf } from '../shared/overrideOf.ts'
import { raftReads } from './raftReads.ts'

const of = overrideOf(raftReads)

export const readsVariants = [
  of(
    'confirmedUpTo',
    'arrival',
    'a leader counts any acknowledgment that arrives after a read, even for a heartbeat sent before it',
    (_askedBefore, askedNow) => askedNow,
  ),
  of(
    'knowsCommitted',
    'at-once',
    'a new leader answers reads before it has committed an entry of its own term',
    () => true,
  ),
  of(
    'isUpToDate',
    'committed',
    'a server serves a read once the read index is committed, without waiting to apply it',
    (index, _lastApplied, commitIndex) => commitIndex >= index,
  ),
  of(
    'isUpToDate',
    'always',
    'a server serves a read from its current state, without waiting for any entry',
    () => true,
  ),
  of.safe(
    'asksAgain',
    'never',
    'a server asks only once for an index, although the leader may have been replaced (safe, but some reads never get an answer)',
    () => false,
  ),
  of(
    'mayHavePromised',
    'never',
    'a restarted server votes immediately, although it may have granted a lease just before the crash',
    () => false,
  ),
  of('leaseMs', 'forever', 'a lease never expires', () => Number.POSITIVE_INFINITY),
  of(
    'leaseMs',
    'no-margin',
    'a lease lasts for the whole election timeout, with no margin for clock drift',
    (electionMs) => electionMs,
  ),
  of(
    'leaseStart',
    'arrival',
    'a lease starts when the acknowledgment arrives, although the follower started its timer earlier',
    (_sentMs, arrivedMs) => arrivedMs,
  ),
  of.safe(
    'firstEntry',
    'none',
    'a new leader appends no no-op (safe, but its reads wait for the next write)',
    () => null,
  ),
  of.safe(
    'isUpToDate',
    'equal',
    'a server serves a read only while its applied index equals the read index (safe, but it can pass that index)',
    (index, lastApplied) => lastApplied === index,
  ),
]
