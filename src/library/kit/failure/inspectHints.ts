/** The first hint for each invariant of `inspect`. It names the usual causes, in any protocol and language. */
import type { Invariant } from '../../../core/run/inspect/invariants.ts'

export const INSPECT_HINTS: { readonly [invariant in Invariant]: string } = {
  Restartable:
    'A crash can stop a handler between any two writes, and can tear the last record of a log. Recovery must accept that disk, and repair it before it appends again.',
  WellFormed:
    'Look for entries that are dropped before the snapshot that covers them is written, or a commit index that moves past the end of the log.',
  PromiseKept:
    'Store the ballot and the vote together, read both back on a restart, and clear the vote only when the ballot grows. Stepping down within a ballot must keep it.',
  OneLeader:
    'Find the server that supported both leaders. It may vote once per ballot, even across a restart. If ballots have owners, no two servers may choose the same one.',
  LeaderElected:
    "Count only the votes or promises for the current ballot, once per server, and require more than half. Each must be synced before it is sent, and the candidate's own before it leads.",
  VoteRestricted:
    "Compare the terms of the last entries first, and their indexes only if those are equal. If a log is empty, its last entry is the snapshot's. Check what the candidate sends, too.",
  OneValue:
    'A leader must never propose two values for one index in one ballot. Can it use a ballot again after a restart, or can two servers lead the same one?',
  LogsMatch:
    "Append only after an entry whose index and term match the leader's, and cut a conflicting suffix from the disk as well as from memory. A snapshot must carry the term of its own last entry.",
  BallotCoversLog:
    "Accepting a leader's entry is also a promise. Raise the server's own ballot first, and make it durable no later than the entry.",
  NoStaleAccept:
    "Reject every message whose ballot is below the server's own before it touches the log, including snapshots.",
  AcceptedIsKept:
    'The leader may already have counted that entry. Truncate only at a real conflict, keep the entries after a snapshot, and ignore a snapshot that is older than your state. On disk, write the replacement before you drop anything.',
  SafeProposal:
    "For each slot, a new leader must propose the value with the highest ballot among the promises, including its own. Check that a promise reports everything that the candidate lacks, even if it's compacted.",
  MatchIsDurable:
    'A follower must acknowledge only what it has synced and knows to match, which may be less than its whole log. A leader must start each ballot from zero, and ignore rejections and replies from other ballots.',
  CommitIsDurable:
    "Find the acknowledgments that were counted. Each must be for this ballot, cover only entries that match the leader's, and be sent after a sync. The leader's own copy counts only once it is synced. If you apply entries before a majority has them, report the majority's index in committed, and leave out machine.",
  CommitIsFinal:
    "A follower may commit only as far as it knows that its log matches the leader's, because an entry from an older ballot may have lost. If both were chosen, find the election that missed the first.",
  CommitSurvivesElection:
    "A majority of copies isn't enough for an entry from an older ballot, because a newer entry can still win. Count only copies that were accepted, and stored, under the leader's own ballot.",
  LeaderComplete:
    'Find the election that this leader won. One of its voters had the entry, so either that voter compared the logs wrongly, or it lost the entry.',
  SameMachine:
    'Change the data and the sessions only by applying committed entries. A snapshot must hold both, exactly as they were at its index, and installing one must replace both.',
  ResultIsDurable:
    "Reply to a write only when its own entry is committed. A retry that is merely in the log isn't, and after a change of leader, another command may take a waiting client's index.",
  FreshRead:
    'A new leader must apply everything that its predecessors may have committed before it answers a read. A replaced leader must not answer at all, so check how it confirms that it still leads.',
  LeaseKept:
    'While its lease runs, a server must neither support another candidate nor campaign itself. A restart loses the lease, so assume that one was granted just before the crash.',
  ReadConfirmed:
    'Count only replies to a round that began after the read arrived, in the current ballot. A lease must count from when the leader sent its message, and end early enough to allow for clock drift.',
  SameShards:
    "Change a shard's state only by applying a committed entry, never on a message or a timer. A snapshot must hold each shard's owner, move number and unfinished move, and a restart or an install must restore them all.",
  OneOwner:
    "Find the message behind that entry. If it belongs to an earlier move, compare the move numbers when you apply it, and remember a shard's number after it has left. Otherwise, a shard may be sent only once its freeze is committed, and never taken back on a timeout.",
  ShardKept:
    'Find the confirmation behind that entry. The new group may send one only for a shard that it has committed, not merely appended. The old group must compare its move number when it applies the entry, because it may confirm an earlier move, and must never drop a shard on a timeout.',
  MoveHolds:
    "Acknowledge a move only when the new group has committed the shard. After that, nothing old may disturb it: record every move in its own client's session, even one to the present owner, send the sessions with the shard, and ignore the messages of earlier moves.",
}

/** The first hint for a shard that no group serves anymore, by whether the groups still talk. */
export const STUCK_MOVE_HINTS = {
  silent:
    'Nobody sends the frozen shard anymore. Whoever leads must repeat every unfinished move on a timer, for as long as it takes. Find where that timer is canceled or never armed: after another move ends, in a new leader, or after a snapshot.',
  talking:
    "The groups keep talking, but the shard is never installed. Check that the message reaches the new group's leader, and why it is ignored. That group may have missed earlier moves, or may still hold an older copy or an earlier entry for this shard.",
}
