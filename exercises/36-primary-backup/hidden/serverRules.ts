/** The task's rules for the server, each with a hint. */

const REPLACEMENT = 'The first log of a view replaces yours, and after that only a longer one does.'

const stated = {
  view: {
    says: 'Adopt the view in a `view` or `replicate` message if its number is higher than yours, and never return to an older view, even after a crash.',
    hint: 'Compare the numbers in both handlers, and store the whole view, with its number and roles, in one sync before the handler returns.',
  },
  heartbeat: {
    says: 'Send a `heartbeat` at least every 100 ms.',
    hint: 'Keep a heartbeat timer of at most 100 ms running in every role, whatever timeoutMs is. Arming it again before it fires postpones it.',
  },
  synced: {
    says: "Its `synced` is the number of the last view in which you stored a primary's log, or 1 if there is none.",
    hint: "Knowing a view isn't the same as having its log. Save synced in the same sync as the log, and restore it in start.",
  },
  reject: {
    says: "Reply with `error` at once if you aren't the primary of your view, and only then.",
    hint: 'Check your role before anything else, for reads, writes and duplicates alike.',
  },
  append: {
    says: 'As the primary, append each request to the log exactly once, and never change or remove an entry, even after a crash.',
    hint: 'A request is a duplicate only if the log has an entry with the same client and n, however old.',
  },
  inherit: {
    says: 'A promoted backup continues the log that it stored.',
    hint: 'As the backup, store the log and synced in one sync before you acknowledge, and never empty the stored log first.',
  },
  resend: {
    says: "As the primary, send `replicate` to your backup at least every 200 ms while a request is waiting or the backup hasn't acknowledged your whole log in this view.",
    hint: 'Resend the log from a timer that runs from start on, until an ack for this view covers all of it.',
  },
  wait: {
    says: "Reply with `put_ok` or `get_ok` only after an `ack` for your current view has covered the request's entry.",
    hint: 'Reads and duplicates have to wait too, even after a restart. Check both the view number and the length of an ack.',
  },
  reply: {
    says: 'When such an `ack` arrives, reply at once to every waiting request that it covers.',
    hint: 'One ack can cover several requests, including duplicates and requests from before a change of backup.',
  },
  once: {
    says: 'Reply to each arrival of a request only once, except to repeat your last reply to it.',
    hint: 'Remove a request from the waiting list when you answer or reject it.',
  },
  value: {
    says: "A `get_ok` carries the value of the last `put` before the request's entry in the log.",
    hint: 'Later entries may not be replicated yet, and the empty string is a value like any other.',
  },
  fence: {
    says: 'Never acknowledge a `replicate` from an older view than yours.',
    hint: 'Compare the view numbers first, and make sure that your own survives a crash.',
  },
  ack: {
    says: 'Acknowledge any other `replicate` at once, after storing its log durably.',
    hint: 'Acknowledge duplicates too, since the first ack may have been lost.',
  },
}

/** A rule that can break in several ways has an entry for each cause that a run can tell apart. */
export const rules = {
  ...stated,
  deposed: {
    says: stated.reject.says,
    hint: 'When a view takes your role away, send error to every waiting request.',
  },
  deposedRetry: {
    says: stated.reject.says,
    hint: 'A retry that found its entry already in the log is waiting too, so it needs an error when you lose the role.',
  },
  keepLog: {
    says: stated.append.says,
    hint: 'Only ever add to the end of the log. Sync it before you send it, and restore it in start.',
  },
  newView: {
    says: stated.resend.says,
    hint: 'Each new view starts with nothing acknowledged, not even an empty log. Send the log again, and ignore an ack with another view number.',
  },
  ackLength: {
    says: stated.ack.says,
    hint: 'Store the log before you acknowledge it, and report its number of entries.',
  },
  replace: {
    says: REPLACEMENT,
    hint: 'The first log of a new view replaces yours even if yours is longer, because your extra entries are from an older view.',
  },
  longer: {
    says: REPLACEMENT,
    hint: 'Within one view, store a log only if it is longer than yours, because a shorter one is a delayed message.',
  },
}
