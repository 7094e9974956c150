/** The rules of the task, each with the hint that a learner sees after breaking it. */
const stated = {
  first: {
    says: 'At first, a server serves exactly the shards in `ctx.config.shards`, and every counter is 0.',
    hint: 'Use the configuration only for a shard about which the disk says nothing.',
  },
  reject: {
    says: "If the server isn't serving the shard, every `add` gets `wrong_owner` and changes nothing.",
    hint: 'Check ownership first, even for reads and retries. A shard that is on its way out is not served.',
  },
  apply: {
    says: "Otherwise, if the client has no session in the shard or `seq` is higher than its session's, add `amount` to the counter and reply `ok` with the new value.",
    hint: 'Keep the counters and sessions of each shard apart, and change them only for a new add or a newer install.',
  },
  retry: {
    says: "If `seq` equals the session's, reply `ok` with the session's value and change nothing.",
    hint: 'Store the result in the session, since the counter may have changed. Sessions must survive crashes and moves.',
  },
  old: {
    says: "If `seq` is lower than the session's, change nothing.",
    hint: 'A delayed request can arrive after its successor, so a lower seq is a duplicate too.',
  },
  reply: {
    says: "Send each reply once, from the request's handler, to its sender and with the same `shard` and `seq`.",
    hint: 'Follow every path through the add handler.',
  },
  freeze: {
    says: "On a `move` with a new epoch, stop serving the shard, and don't serve it again until a later `install` brings it back.",
    hint: 'Sync the freeze before you send the shard, and remember its epoch even after you delete the data.',
  },
  send: {
    says: 'Answer that `move` and every repetition of it from its handler, by sending `install` to `to` with the same `shard` and `epoch`.',
    hint: 'The controller repeats a move because a message was lost, so a repetition needs an answer too.',
  },
  contents: {
    says: "The `install` lists exactly that shard's counters and sessions, once each and in any order.",
    hint: 'Send every counter and session, without evicting any, and keep them on the disk until installed arrives for this epoch.',
  },
  finish: {
    says: 'Once `installed` has answered your `install`, send `moved` to `ctl`, at the latest when the `move` is repeated.',
    hint: 'The controller is waiting for moved, with the shard and epoch of its move.',
  },
  early: {
    says: "Never send `moved` for an epoch whose `installed` hasn't arrived.",
    hint: 'Wait for an installed with the same epoch, because the install may have been lost.',
  },
  late: {
    says: "A `move` or `installed` from an earlier epoch than the shard's latest changes nothing.",
    hint: 'The shard may have come back since. Compare the epochs.',
  },
  install: {
    says: "On an `install` with a higher epoch than any that this server has seen for the shard, replace the shard's counters and sessions and start serving it.",
    hint: "Store the install's rows, sessions and epoch before you reply, and serve the shard from then on.",
  },
  durable: {
    says: 'Everything above holds across crashes.',
    hint: 'Compare the data with the replies before the crash. Each handler must store all its changes in one sync, before it sends anything.',
  },
  duplicate: {
    says: 'Any other `install` changes nothing.',
    hint: 'Install only if the epoch is higher than the one that you have stored. A duplicate can arrive after further writes, or after the shard has moved on.',
  },
  acknowledge: {
    says: 'Reply to every `install` from its handler, with one `installed` that has the same `shard` and `epoch`.',
    hint: 'Acknowledge a duplicate or old install too. If the first installed was lost, the old owner is still waiting.',
  },
}

/** A rule that can break in several ways has an entry for each cause that a run can tell apart. */
export const rules = {
  ...stated,
  replace: {
    says: stated.install.says,
    hint: "A counter from the shard's earlier visit came back. An install omits counters that are 0, so it has to replace all your rows instead of being merged with them.",
  },
  names: {
    says: stated.contents.says,
    hint: 'Shard names and keys can contain any separator. Encode a disk key that has both with JSON.stringify, or store one record for each shard.',
  },
  accept: {
    says: stated.install.says,
    hint: 'The server acts as if the shard had never arrived. Accept every install with a higher epoch than yours, which can skip numbers.',
  },
}

export type Rule = (typeof rules)[keyof typeof rules]
