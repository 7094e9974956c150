/** Faulty variants of Raft's leader election, log replication and key-value store. */
import type { RuleOverride } from '../../world/model.ts'
import { type DefineOverride, overrideOf } from '../shared/overrideOf.ts'
import { type RaftElectionRules, raftElection } from './raftElection.ts'
import { raftElectionWatched } from './raftElectionWatched.ts'
import { type RaftKeyValueRules, raftKeyValue } from './raftKeyValue.ts'
import { raftLog } from './raftLog.ts'
import type { RaftLogRules } from './raftLogRules.ts'

const electionVariants = (of: DefineOverride<RaftElectionRules>): readonly RuleOverride[] => [
  of('forceVote', 'never', 'a server sends its term and its vote before they are on disk', () => {}),
  of('isFree', 'always', 'a server votes for every candidate of a term', () => true),
  of.safe(
    'isFree',
    'never',
    'a server votes only for itself (safe, but nobody is ever elected)',
    () => false,
  ),
  of(
    'isMajority',
    'half',
    'half of the servers can elect a leader',
    (votes, servers) => 2 * votes >= servers,
  ),
  of('mayCount', 'any-term', 'a candidate also counts votes of earlier terms', () => true),
  of('isStale', 'never', 'a server follows the leader of an earlier term', () => false),
  of.safe(
    'answersPast',
    'never',
    'a server ignores messages of earlier terms (safe, but an old leader may never learn that its term is over)',
    () => false,
  ),
  of.safe(
    'timeoutMs',
    'equal',
    'all servers have the same election timeout (safe, but the votes are split for ever)',
    (electionMs) => [electionMs, electionMs],
  ),
  of.safe(
    'heedsLeader',
    'never',
    'a heartbeat does not restart the election timeout (safe, but no leader lasts)',
    () => false,
  ),
  of.safe(
    'askingTerm',
    'next',
    'with preVote, a server begins the next term when it asks for pre-votes (safe, but a server that comes back disturbs the leader)',
    (currentTerm) => currentTerm + 1,
  ),
  of.safe(
    'mayStay',
    'always',
    'with checkQuorum, a leader stays although nobody answers it (safe, but nothing gets done)',
    () => true,
  ),
  of.safe(
    'listens',
    'always',
    'with checkQuorum or preVote, a server that hears a leader still listens to candidates (safe, but they disturb the leader)',
    () => true,
  ),
]

const logVariants = (of: DefineOverride<RaftLogRules>): readonly RuleOverride[] => [
  of('mayVote', 'any-log', 'a server votes for a candidate without comparing the logs', () => true),
  of(
    'mayVote',
    'longer-log',
    'a server votes for the longer log, whatever its last term is',
    (candidate, own) => candidate.index >= own.index,
  ),
  of('forceLog', 'never', 'an entry counts for a majority before it is on disk', () => {}),
  of('conflict', 'never', 'a follower appends entries without checking the entry before them', () => null),
  of(
    'conflict',
    'length-only',
    'a follower checks that it has an entry at prevLogIndex, but ignores its term',
    (own, prev) => (prev > own.length ? { conflictTerm: 0, conflictIndex: own.length + 1 } : null),
  ),
  of(
    'merge',
    'replace',
    'a follower replaces everything after prevLogIndex, even without a conflict',
    (own, prev, entries) => [...own.slice(0, prev), ...entries],
  ),
  of(
    'merge',
    'keep-own',
    'a follower keeps all its entries, and adds only those beyond its log',
    (own, prev, entries) => [...own, ...entries.slice(Math.max(0, own.length - prev))],
  ),
  of.safe(
    'followerCommit',
    'log-end',
    'a follower commits up to the end of its log (safe here, because every message has all entries of the leader)',
    (leaderCommit, _lastNew, lastIndex) => Math.min(leaderCommit, lastIndex),
  ),
  of(
    'matched',
    'all',
    'a leader assumes that any acknowledgment covers its whole log',
    (_answered, lastIndex) => lastIndex,
  ),
  of.safe(
    'matched',
    'nothing',
    'a leader does not remember what its followers have (safe, but nothing is ever committed)',
    () => 0,
  ),
  of(
    'onMajority',
    'highest',
    'a leader commits up to the highest matchIndex, although only one server may have that entry',
    (indexes) => Math.max(...indexes),
  ),
  of(
    'mayCommit',
    'any-term',
    'a leader commits any entry that is on a majority, even one from an earlier term (Figure 8)',
    () => true,
  ),
  // biome-ignore format: `show flaw` prints these lines, and recordings of it must keep matching.
  of.safe(
    'backtrack',
    'one',
    'nextIndex goes back by one after each rejection (safe, but slow)',
    (nextIndex) =>
      Math.max(1, nextIndex - 1),
  ),
  of.safe(
    'backtrack',
    'never',
    'nextIndex stays where it is after a rejection (safe, but a follower that lacks an entry never gets it)',
    (nextIndex) => nextIndex,
  ),
]

const clientVariants = (of: DefineOverride<RaftKeyValueRules>): readonly RuleOverride[] => [
  of(
    'refusalCode',
    'definite',
    'a follower reports that a request definitely failed, although a duplicate may reach the leader',
    () => 11,
  ),
  of('readsLog', 'never', 'every server serves reads from its local state', () => false),
  of('isRepeated', 'never', 'a request that arrives twice takes effect twice', () => false),
  of(
    'isRepeated',
    'last-only',
    'a server deduplicates only the latest request of each client, not a delayed earlier one',
    (n, last) => n === last,
  ),
]

/** Marks the variants of one rule as safe, for a protocol in which something else makes up for them. */
function markSafe(rule: string, remark: string, variants: readonly RuleOverride[]): readonly RuleOverride[] {
  return variants.map((one) =>
    one.rule === rule ? { ...one, says: `${one.says} (${remark})`, safe: true } : one,
  )
}

/** Returns the faulty variants of a key-value protocol, which include all the variants above. */
export const keyValueVariants = (of: DefineOverride<RaftKeyValueRules>): readonly RuleOverride[] => [
  ...electionVariants(of),
  // Older entries reach a majority only together with the new leader's no-op.
  ...markSafe('mayCommit', 'safe here, because a leader first appends an entry of its own', logVariants(of)),
  ...clientVariants(of),
  of.safe(
    'firstEntry',
    'none',
    'a new leader waits for a request (safe, but earlier entries wait too)',
    () => null,
  ),
]

const ofLog = overrideOf(raftLog)

export const raftVariants: readonly RuleOverride[] = [
  ...markSafe(
    'isStale',
    'safe without a log, but a new leader gives way',
    [raftElection, raftElectionWatched].flatMap((protocol) => electionVariants(overrideOf(protocol))),
  ),
  ...electionVariants(ofLog),
  ...logVariants(ofLog),
  ofLog.safe(
    'firstEntry',
    'no-op',
    'a new leader first appends an entry of its own (safe, section 8)',
    () => 'no-op',
  ),
  ...keyValueVariants(overrideOf(raftKeyValue)),
  ofLog.safe(
    'mayCommit',
    'previous-term',
    'a leader also commits an entry of the term just before its own by counting replicas (safe, because no term lies between them)',
    (entryTerm, currentTerm) => entryTerm >= currentTerm - 1,
  ),
]
