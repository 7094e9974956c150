/** Lists the known wrong answers that may fail a catch-all check first, with the reasons. */

/** The checks of levels 3 and 4 that test one rule, and are therefore no catch-alls. */
export const SINGLE_RULE_CHECKS: readonly string[] = [
  'limits each customer separately in every call order',
  'gossips with every peer',
  'ignores confirmations that were sent before the read',
  'stores snapshots atomically wherever it crashes',
  'survives a crash at any point',
]

/** A failure with one of these first hints names its cause, whichever check finds it. */
export const DIAGNOSED_HINTS: readonly string[] = [
  'unsynced',
  '"A long time passes"',
  '"A duration in ctx.config"',
  '"The numbers in this run"',
  '"The strings in this run"',
  '"This run configures"',
  '"This run has far more items"',
  '"This run is far larger"',
]

/** For each reason, the answers as `EXERCISE/NAME`. */
export const EXCEPTIONS: { readonly [reason: string]: string } = {
  'The bug shows only beyond a size, count or setting that the task does not single out.': `
    vector-clock/bounded-buffer vector-clock/keeps-256-stamps two-phase-commit/keeps-a-hundred-decisions
    cooperative-termination/recovers-ten-in-doubt outbox/last-hundred-only
    saga/resumes-twenty lease-server/twenty-writes key-slot/small-cache zk-lock/bounded-queue
    percolator/compares-as-text oral-messages/majority-of-three-levels oral-messages/caps-its-rounds
    cache-leases/ambiguous-token percolator/waits-two-seconds-at-most primary-backup/clears-a-long-log
    primary-backup/heartbeats-by-timeout primary-backup/remembers-recent-requests primary-backup/bounded-queue
    primary-backup/gives-up-resending signed-messages/checks-three-signatures
    percolator/reads-at-a-32-bit-timestamp raft-membership/reads-128-configurations`,
  'The bug shows only after a long silence or a long load, which is tested for all rules at once.': `
    or-set/slows-down-when-idle fencing-token/fence-expires two-phase-commit/decisions-expire
    xa-recovery/abandons-after-a-day outbox/rows-expire tcc/cancel-record-expires saga/resumes-only-recent-sagas
    primary-backup/promotes-after-ten-minutes id-generator/growing-reservation id-generator/creeping-reservation`,
  'The rule about names has no check of its own, but its scenario in the catch-all has its own hint.': `
    two-phase-commit/loses-a-trailing-colon cooperative-termination/loses-a-trailing-colon
    outbox/loses-a-trailing-colon gossip/loses-a-trailing-slash hash-ring/loses-a-trailing-colon
    shard-handoff/name-ends-at-a-slash or-set/splits-its-tags`,
  'The bug needs a crash between two effects of one handler. The specification tries those, and quotes the rule.': `
    two-phase-commit/commit-before-sync two-phase-commit/announced-first cooperative-termination/no-announced-first
    cooperative-termination/recovers-only-commits tcc/reports-before-sync saga/end-before-note
    zab-recovery/one-sync primary-backup/roles-before-number primary-backup/spares-synced-later`,
  "The run that shows the bug depends on the answer's own messages, timers or limits, so it has to be generated.": `
    gossip/syncs-only-changing-puts gossip/merges-version-vectors swim/impatient swim/gives-up-the-dead-if-others-live
    percolator/commit-timestamp-too-early percolator/refuses-after-the-commit
    id-generator/overflows-past-the-limit id-generator/uses-the-limit-itself total-order/draws-its-tie-break
    total-order/echoes-the-timestamp`,
  'The bug takes several rules together, and the specification quotes the one that breaks.': `
    two-phase-commit/deletes-finished-transactions zk-lock/ignores-only-empty-lists pbft/stalls-after-catching-up
    primary-backup/keeps-rejected-requests`,
  'The bug needs a combination of circumstances. The specification generates those, where a script would cover just one.': `
    cache-leases/retry-extends-the-lease cache-leases/same-value-keeps-its-deadline
    cache-leases/skips-overtaken-invalidations cap-register/reads-a-pending-put cap-register/response-fails-older-puts
    circuit-breaker/old-call-frees-a-probe circuit-breaker/old-timeout-counts-when-closed-again
    cooperative-termination/peer-decision-after-restart fast-paxos/late-promise-replaces-a-report
    fencing-token/handover-skips-the-reservation fencing-token/restored-queue-short-term
    gossip/relays-only-news-of-this-boot hash-ring/subset-is-not-synced id-generator/overflow-reserves-from-the-clock
    kafka-follower/trusts-the-same-broker key-slot/ignores-an-overtaken-moved lease-server/deferred-grants-not-recorded
    lease-server/same-value-skips-recovery multi-paxos/chosen-drops-all-clients
    multi-paxos/chosen-settles-earlier-slots or-set/drops-foreign-tombstones-at-restart
    paxos/outgrows-its-reserved-ballots pbft/entering-drops-later-commits
    pbft/silent-once-executed percolator/misreads-a-relocked-primary percolator/relies-on-a-helper
    primary-backup/deposed-by-a-log primary-backup/forgets-its-first-log primary-backup/rebuilds-the-queue-of-spares
    primary-backup/stale-acks-postpone-the-retry primary-backup/stores-the-old-synced-flag
    raft-election/late-vote-restarts-the-timer raft-log/forgets-its-stored-length
    raft-log/late-reply-restarts-the-timer raft-membership/leaves-joint-after-a-failover
    raft-membership/removes-first-if-odd raft-reads/new-leader-appends-for-a-read
    raft-reads/re-elected-leader-ignores-retries raft-reads/waits-for-an-idle-log
    raft-snapshot/follower-stops-compacting raft-snapshot/follows-only-new-snapshots
    raft-snapshot/installs-from-any-term raft-snapshot/one-snapshot-per-heartbeat raft-snapshot/resends-installed-term
    raft-snapshot/sends-its-last-own-snapshot range-locks/grants-a-late-second-request
    saga/recovered-sagas-wait-for-the-timer saga/stale-replies-postpone-an-undo swim/less-time-for-a-silent-member
    swim/newer-suspicion-cancels-the-timer swim/probes-one-dead-member swim/reaps-the-dead
    token-bucket/evicts-nearly-full token-bucket/hundred-buckets two-phase-commit/duplicate-prepare-ends-the-inquiries
    vector-clock/released-text-gets-the-clock xa-recovery/duplicate-votes-extend-the-timeout
    xa-recovery/forgets-once-after-damage xa-recovery/never-confirms-a-forgotten-branch
    zab-recovery/promise-lowers-highest zk-lock/no-pings-after-an-expiry zk-lock/queued-put-watches-the-holder
    zk-lock/second-attempt-keeps-the-lock spanner/one-pending-per-key`,
  'A scenario for the bug would also catch the only answer that shows that a later check can fail.': `
    fast-paxos/classic-ballots-mixed raft-log/truncates-at-the-request zk-lock/one-session
    zk-lock/one-session-for-the-queue cache-leases/boot-not-synced`,
}
