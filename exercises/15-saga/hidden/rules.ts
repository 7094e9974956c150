/** The rules of the task, each with the first hint for an answer that breaks it. */
import type { TaskRule } from 'splitbrain/checks'

const stated = {
  order: {
    says: 'Call the services in order, each one only after the previous one has replied `done`.',
    hint: 'Replies can be late or duplicated. Check that a reply is for this saga and comes from the service that you are waiting for.',
    section: 'Steps and compensations',
    card: 'if step `i` is done',
  },
  cause: {
    says: 'Compensate only after a refusal, a timeout or a crash.',
    hint: 'Does a reply about another saga, or a duplicate, change the direction of this one?',
    section: 'Steps and compensations',
    card: 'if it is refused',
  },
  reverse: {
    says: 'Send `undo` to a service only after every later service that you called has replied `undone` or `refused`.',
    hint: 'Only undone or refused from that very service settles its step. A timeout, a duplicate or a late done does not.',
    section: 'Steps and compensations',
    card: 'if it is undone: call `undo i-1`',
  },
  noReturn: {
    says: 'Once you have begun to compensate, never call a new step, even after a crash.',
    hint: 'Sync the change of direction before the first undo, and ignore a late done from then on.',
    section: 'The saga log',
    card: 'first write it to `log`',
  },
  pivot: {
    says: 'Once you have called the pivot, never compensate unless the pivot refuses.',
    hint: 'From the pivot on, a timeout can only mean that you call the same step again.',
    after: {
      crash:
        'From the pivot on, a timeout or a restart can only mean a retry. Sync before you call the pivot.',
    },
    section: 'The pivot and forward recovery',
    card: 'otherwise: resend the call, and restart the timer',
  },
  completed: {
    says: 'Report `completed` only after the last service has replied `done`, and never compensate a completed saga.',
    hint: 'Sync the outcome before you report it, and ignore replies and timers for a saga that has ended.',
    section: 'The saga log',
  },
  compensated: {
    says: 'Report `compensated` only after every service that you called has replied `undone` or `refused`.',
    hint: 'Only undone or refused from that very service settles its step, so wait for one of them before you report.',
    section: 'Timeouts and empty compensation',
  },
  retry: {
    says: "Until a saga's outcome is output, send a request for it at least every 2 seconds, including after a restart.",
    hint: 'Give each saga its own timer of at most 2 seconds, and arm it with every do and every undo.',
    section: 'The saga algorithm',
    card: 'unless ended: send the call, saying whether it is after the pivot, and restart the timer',
  },
  atOnce: {
    says: "It doesn't wait for a timer to move a saga on: the next request leaves from the handler of `begin`, or of the reply that it was waiting for.",
    hint: 'Send the next do or undo from the handler of the reply, in both directions, also after a retry or a restart.',
  },
  reply: {
    says: 'When a saga ends, reply to its client.',
    hint: 'Store from and op of each begin under the ID of its saga, and use them for both outcomes.',
  },
  ends: {
    says: 'Every saga that has called a service ends within 20 seconds of the last fault.',
    hint: 'Which request does the orchestrator keep repeating, and why does it ignore the reply?',
    section: 'The saga algorithm',
  },
}

/** A rule that can break in several ways has an entry for each cause that a run can tell apart. */
export const rules = {
  ...stated,
  unanswered: {
    says: stated.reverse.says,
    hint: 'Start compensating at the last service that you called. Its step may be in effect even if no reply has arrived.',
    section: 'Timeouts and empty compensation',
    card: 'of `do i` before the pivot',
  },
  calledBeforeCrash: {
    says: stated.reverse.says,
    hint: 'A do from before the crash may be in effect, even the very first one. Sync the step before you call it, and after a restart repeat it or undo it.',
    section: 'The saga log',
    card: 'first write it to `log`',
  },
  backoff: {
    says: stated.retry.says,
    hint: 'The delay between retries kept growing until it passed 2 seconds. Cap the backoff.',
    section: 'The saga algorithm',
  },
  keepRetrying: {
    says: stated.retry.says,
    hint: 'The retries stopped. Arm the timer again after each one, at most 2 seconds ahead and with no limit on the attempts.',
    section: 'The saga algorithm',
    card: 'otherwise: resend the call, and restart the timer',
  },
  resume: {
    says: stated.retry.says,
    hint: 'The saga was not resumed after the restart. Sync its step and direction before each call, and in start resume every open saga, however many or old they are.',
    section: 'The saga log',
    card: "for each saga that hasn't ended",
  },
  outputAgain: {
    says: stated.retry.says,
    hint: 'A crash can come between the last sync and the output, so output the outcome of every finished saga again in start.',
    section: 'The saga log',
  },
  exactId: {
    says: stated.retry.says,
    hint: 'An ID can contain any separator, even at its start or end. Recover it exactly: cut a fixed prefix off the disk key, or store the ID in the value.',
    section: 'The saga log',
  },
}

/** Returns the rule to blame if no request follows the attempts at these times. */
export function ruleForSilence(timesMs: readonly number[]): TaskRule {
  const [earlierMs, latestMs] = timesMs.slice(-3).flatMap((ms, i, last) => (i > 0 ? [ms - last[i - 1]!] : []))
  if (earlierMs === undefined) return rules.retry
  return latestMs !== undefined && latestMs > earlierMs + 1 ? rules.backoff : rules.keepRetrying
}
