/**
 * Two earlier releases identified some cells of the built-in lessons by position, as `cell-N`. This file
 * lists those cells. Learners' progress files and notebooks still contain the positional ids, so the numbers
 * here must never change.
 */

/** `first` is commit 79bf9dd and `second` is commit 704f9d80. */
export type Release = 'first' | 'second'

/**
 * A cell's fixed id, followed by its position in each release. A position is null if that release didn't have
 * the cell. The id is null if the cell has been removed or now asks a different question.
 */
type ReleasedCell = readonly [id: string | null, first: number | null, second: number | null]

export const RELEASED_CELLS: { readonly [lesson: string]: readonly ReleasedCell[] } = {
  'first-faults': [
    ['lost-reply', 3, 3],
    ['reply-before-fsync', 7, 8],
    ['how-many-letters', 21, 25],
  ],
  order: [
    ['sort-by-timestamp', 2, 2],
    ['smaller-timestamp', 6, 6],
    ['fifo-enough', null, 12],
    ['snapshot-total', null, 17],
  ],
  histories: [
    ['reads-during-write', 2, 2],
    ['unanswered-write', 5, 5],
    ['composing-registers', 9, 9],
    ['sticky-sessions', 13, 13],
    ['doctors-on-call', null, 26],
    [null, 24, null],
  ],
  exploring: [
    ['state-count', 5, 4],
    ['majority-commit', 9, 8],
  ],
  cap: [
    ['isolated-read', 3, 3],
    ['second-quorum-read', 11, 11],
    ['concurrent-writes', null, 16],
    ['cp-or-ap', 21, 22],
  ],
  base: [
    ['exchange-states', 1, 1],
    ['lww-counter', 5, 5],
    ['add-or-remove', null, 11],
    ['expired-tombstone', 15, 16],
    [null, 10, null],
  ],
  'staying-available': [
    ['after-overload', null, 1],
    ['probe-unanswered', null, 12],
    ['limiter-burst', null, 18],
    ['shared-threads', null, 23],
  ],
  locks: [
    ['paused-holder', null, 1],
    ['early-expiry', null, 4],
    ['redlock-pause', null, 16],
    ['select-then-update', null, 19],
    ['lock-both-rows', null, 24],
  ],
  'two-phase-commit': [
    ['rollback-on-timeout', 1, 1],
    ['vote-before-fsync', 11, 10],
    ['dead-coordinator', 14, 13],
    ['opposite-lock-order', null, 23],
    ['manual-abort', 28, 29],
  ],
  recovery: [
    ['no-record', null, 1],
    ['extra-record', null, 8],
    ['when-to-forget', null, 10],
    ['asked-before-voting', null, 19],
    ['all-in-doubt', null, 21],
  ],
  'three-phase-commit': [
    ['extra-round', 1, 1],
    ['commit-at-once', 9, 11],
    ['decide-on-timeout', 14, 18],
    [null, 3, null],
  ],
  xa: [
    ['cleanup-job', null, 1],
    ['decide-without-manager', null, 3],
    ['second-manager', null, 8],
    ['long-partition', null, 10],
    ['closed-connection', null, 18],
    ['report-or-forget', null, 23],
  ],
  outbox: [
    ['send-then-commit', 1, 1],
    ['when-to-delete', null, 8],
    ['ack-before-work', 9, 10],
    ['ids-in-cache', 12, 13],
  ],
  tcc: [
    ['visible-reservation', null, 3],
    ['totals-match', null, 7],
    ['late-try', null, 10],
    ['two-local-transactions', null, 13],
    ['dead-coordinator', null, 22],
  ],
  saga: [
    ['when-to-log', 4, 4],
    ['what-to-compensate', 8, 6],
    ['after-the-pivot', null, 15],
    ['credit-before-debit', 16, 18],
  ],
  leases: [
    ['invalidation-race', 1, 1],
    ['slow-clock', 8, 8],
    ['clock-offset', null, 12],
    ['start-of-term', 20, 17],
    ['server-restart', 24, 20],
    [null, 30, null],
  ],
  gossip: [
    ['who-hears', 1, 1],
    ['push-rounds', 5, 5],
    ['million-nodes', null, 9],
    ['push-with-failures', 11, 12],
    ['rumor-residue', 23, 24],
    ['deleted-row', 32, 31],
  ],
  'failure-detection': [
    ['false-suspicions', null, 3],
    ['unreliable-detector', null, 7],
    ['meaning-of-phi', null, 9],
    ['suspect-or-alive', null, 17],
    ['first-ping', null, 24],
  ],
  'consistent-hashing': [
    ['keys-moved', 1, 1],
    ['wraparound', 5, 5],
    ['who-takes-over', null, 14],
    ['fullest-node', 19, 23],
    ['celebrity-key', 25, 28],
    ['key-has-moved', 40, 40],
  ],
  paxos: [
    ['reported-vote', 3, 3],
    ['largest-value', 6, 6],
    ['shared-ballot', 14, 14],
    ['volatile-promise', 18, 18],
  ],
  'multi-and-fast-paxos': [
    ['empty-slot', null, 5],
    ['maybe-chosen', null, 9],
    ['after-collision', null, 16],
  ],
  'paxos-commit': [
    ['standby-decision', null, 3],
    ['which-votes', null, 10],
    ['majority-of-participants', null, 18],
  ],
  'raft-election': [
    ['volatile-vote', 3, 3],
    ['equal-timeouts', 7, 8],
    ['slow-heartbeat', 16, 17],
    ['better-log', 27, 28],
    ['rejoining-server', null, 42],
  ],
  'raft-log': [
    ['term-and-index', 2, 3],
    ['delayed-append', 7, 10],
    ['old-term-entry', 11, 15],
    ['client-timeout', 22, 26],
    ['follower-read', null, 36],
  ],
  'raft-reads': [
    ['local-read', null, 1],
    ['earlier-heartbeat', null, 4],
    ['new-leader-read', null, 8],
    ['read-under-lease', null, 15],
  ],
  'raft-membership': [
    ['three-to-five', null, 6],
    ['single-server-changes', null, 11],
    ['removed-candidate', null, 17],
  ],
  'raft-at-scale': [
    ['snapshot-contents', null, 1],
    ['entry-after-snapshot', null, 5],
    ['batch-in-memory', null, 16],
    ['write-before-send', null, 26],
    ['read-across-groups', null, 38],
  ],
  zab: [
    ['which-rule-broke', null, 2],
    ['uncommitted-proposal', null, 8],
    ['which-history', null, 17],
  ],
  zookeeper: [
    ['read-guarantee', null, 2],
    ['read-after-sync', null, 8],
    ['expired-session', null, 15],
  ],
  percolator: [
    ['who-repairs', null, 1],
    ['locked-row', null, 5],
    ['committed-primary', null, 7],
    ['late-commit', null, 10],
    ['early-commit-timestamp', null, 14],
    ['one-conflict-check', null, 21],
    ['doctors-on-call', null, 27],
  ],
  'oral-messages': [
    ['rule-for-three', 2, 2],
    ['how-many-generals', 13, 13],
    ['message-costs', 20, 20],
    ['missing-message', 21, 21],
  ],
  'signed-messages': [
    ['possible-lies', 2, 2],
    ['last-signature-only', 3, 3],
    ['message-costs', 7, 7],
    ['second-order', 10, 10],
  ],
  pbft: [['execute-when-prepared', null, 4]],
  'claims-court': [
    ['worth-of-proof', null, 2],
    ['four-or-three', null, 4],
    ['silent-service', null, 6],
    ['unknown-commit', null, 9],
    ['two-leaders-at-once', null, 11],
    ['growing-counter', null, 14],
    ['majority-read', null, 17],
    ['three-generals', null, 19],
    ['paxos-terminates', null, 22],
    ['order-and-parcel', null, 29],
    ['fifty-seats', null, 30],
  ],
}

/** The clues that show which release stored some data. */
interface ReleaseEvidence {
  /** The opening words of the cell's source. */
  readonly opening: string
  /** The ids of the lesson's cells that exist only in this release, separated by spaces. */
  readonly ownCells: string
}

/** The only positional id that names a different cell in each release. */
export const AMBIGUOUS_CELL: { readonly lesson: string; readonly id: string } & {
  readonly [release in Release]: ReleaseEvidence
} = {
  lesson: 'leases',
  id: 'cell-20',
  first: {
    opening: 'From when on does the cache count?',
    ownCells:
      'on-paper one-clock dated-agree too-far cell-24 half-a-term cell-30 no-wait-true shown-early further-off count-in-time not-told volatile unfenced writer-late',
  },
  second: {
    opening: 'The server loses power and is back at once.',
    ownCells: 'cell-12 cell-17 in-turn late-but-alone after-the-end turns',
  },
}
