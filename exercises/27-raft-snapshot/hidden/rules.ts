/** The rules of the task, each with the hint for an answer that breaks it. */
export const rules = {
  compact: {
    says: 'Keep at most `ctx.config.mostEntries` applied entries in the log, in memory and on disk.',
    hint: 'Take a snapshot whenever there are more applied entries than that, and truncate the old log after every snapshot, including one that you install.',
    section: 'Snapshots and log compaction',
    card: 'save a snapshot of its state machine',
  },
  state: {
    says: "A server's map and client sessions are always the result of a prefix of the committed log, also after a restart or an installed snapshot.",
    hint: 'Take the map, the sessions and the index at the same moment, and restore all of them, replacing what was there, in start and in InstallSnapshot.',
    section: 'Snapshots and log compaction',
    card: 'save a snapshot of its state machine',
  },
  forward: {
    says: 'While a server is up, its state never goes back, and it applies no entry twice.',
    hint: 'Install a snapshot only if it goes beyond state.lastApplied, which can be far ahead of your own snapshot, and then move lastApplied to its index.',
    section: 'InstallSnapshot',
    card: 'if the received snapshot',
  },
  members: {
    says: 'A snapshot records the index and term of its last entry, and the members as of that entry.',
    hint: "Take the term from the entry at the snapshot's index and the members from membersAt, and restore both in start and in InstallSnapshot. If the log's entry at that index has another term, the later entries must go too, and so must their members.",
    section: 'Snapshots and log compaction',
  },
  durable: {
    says: 'A server keeps every entry that it has acknowledged, in its log or its snapshot, wherever it crashes, unless a later leader overwrites it.',
    hint: 'Write and sync the new log, then the snapshot, and only then truncate the old log and reply. Keep the entries after the snapshot.',
    section: 'Entries after the snapshot',
    card: 'only then delete the old log',
  },
  suffix: {
    says: "When you install a snapshot, keep the entries after it if your log has the snapshot's last entry, with the same term, and otherwise discard the whole log.",
    hint: "Keep the entries after a snapshot only if your entry at the snapshot's index has the snapshot's term. Otherwise they conflict, so discard the whole log.",
    section: 'Entries after the snapshot',
    card: 'start an empty log',
  },
  catchUp: {
    says: 'A follower that needs compacted entries gets an `InstallSnapshot`, again if it is lost, and then continues with `AppendEntries`.',
    hint: "Send the snapshot whenever behind() is called. The follower has to reply with the snapshot's index even if it had it already.",
    section: 'InstallSnapshot',
    card: 'send InstallSnapshot',
  },
  reply: {
    says: 'Reply to an `InstallSnapshot` as to an `AppendEntries`: follow its sender unless its term is over, and acknowledge only an index up to which you certainly match the leader.',
    hint: "Pass the leader's current term, not the snapshot's, to log.follow, and reject the snapshot if that returns false. Otherwise reply with the snapshot's index, not the end of your log.",
    section: 'InstallSnapshot',
    card: 'either way, reply as to AppendEntries',
  },
  follow: {
    says: 'Reply to an `InstallSnapshot` as to an `AppendEntries`: follow its sender unless its term is over, and acknowledge only an index up to which you certainly match the leader.',
    hint: "Send the leader's current term with every snapshot, and pass it to log.follow even if you don't need the snapshot. That restarts the election timer, but only for a current leader.",
    section: 'InstallSnapshot',
    card: 'either way, reply as to AppendEntries',
  },
}
