/** The messages and the rules of the task. A rule that can be broken in several ways has a hint for each. */
import { labelBy } from 'splitbrain/checks'

export type Values = { readonly [key: string]: number | null }
export type Writes = { readonly [shard: string]: Values }
export type Keys = { readonly [shard: string]: readonly string[] }

export type AnyMessage = { readonly tx: string } & (
  | { readonly type: 'write'; readonly writes: Writes }
  | { readonly type: 'prepare'; readonly values: Values }
  | { readonly type: 'prepared'; readonly at: number }
  | { readonly type: 'commit'; readonly at: number }
  | { readonly type: 'write_ok'; readonly at: number }
  | { readonly type: 'read'; readonly keys: Keys }
  | { readonly type: 'get'; readonly at: number; readonly keys: readonly string[] }
  | { readonly type: 'got'; readonly values: Values }
  | { readonly type: 'read_ok'; readonly values: Values }
)

const REVEALS =
  'No `write_ok` or `got` reveals a transaction until the true time is greater than its commit timestamp.'
const SNAPSHOT =
  'For each key, `got` has the value with the highest commit timestamp at or below `at`, or null. Transactions that commit after you answer count too.'

export const rules = {
  start: {
    says: 'A commit timestamp is at least the true time at which the `write` arrived.',
    hint: 'Your clock may be slow by ε. What is the latest that the true time could be?',
    section: 'Read-write transactions',
  },
  abovePrepares: {
    says: 'A commit timestamp is at least every prepare timestamp of its transaction.',
    hint: 'Keep the timestamp of every prepared, and include the highest when the last one has arrived.',
    section: 'Read-write transactions',
  },
  commitWait: {
    says: REVEALS,
    hint: 'Your clock may be fast by ε, and the timestamp may be above your own latest. Wait until ctx.now() - ε is strictly greater than the timestamp.',
    section: 'Commit wait',
  },
  hidden: {
    says: REVEALS,
    hint: 'Commit wait applies to readers too, at every shard. When do you apply the write, and when do the participants?',
    section: 'Commit wait',
  },
  snapshot: {
    says: SNAPSHOT,
    hint: 'Keep every version under its commit timestamp, and choose by timestamp, including one that equals at. Versions can arrive out of order, and a value can be 0 or null.',
    section: 'Commit wait',
  },
  safeTime: {
    says: SNAPSHOT,
    hint: "This transaction was prepared or in commit wait when you answered. Hold a read while any transaction that isn't applied yet could commit at or below its timestamp.",
    section: 'Safe time',
  },
  promise: {
    says: SNAPSHOT,
    hint: 'This transaction got its timestamp after you had answered. Remember the highest timestamp at which you were read, and keep later prepare and commit timestamps strictly above it.',
    section: 'Safe time',
  },
  answer: {
    says: 'Answer a `get` within 10ε, including any commit wait. While the shard awaits a `prepared` for any transaction, or the `commit` of one that it prepared at or below `at`, the read may wait, and the 10ε begin when that wait ends.',
    hint: "Look at all waiting reads again whenever you apply a transaction. One that was prepared above a read's timestamp can't affect that read.",
    section: 'Safe time',
  },
  progress: {
    says: 'Send every other message within 10ε of receiving the messages that it depends on.',
    hint: 'Does each transaction have its own timer, and is its timestamp close to the current time? The fields must be those in the table.',
    section: 'Commit wait',
  },
}

export const readRule = {
  says: 'A read has one timestamp for all shards, which is at least the true time at which the `read` arrived.',
  hint: "The reader's clock may be slow by ε too. Choose the latest that the true time could be, once for each read.",
  section: 'Commit wait',
}

export function valuesText(values: unknown): string {
  return Object.entries(values ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(' ')
}

export const label = labelBy({
write: ({ tx, writes }) => ['write', `${tx}`, Object.values(writes as object).map(valuesText).join(' ')],
got: ({ values }) => ['returns', valuesText(values)],
read_ok: ({ values }) => ['returns', valuesText(values)],
get: ({ tx, at }) => ['read', `at ts ${at}`, `for ${tx}`],
}, ({ type, tx, at }) => [type.replace('_', ' '), at === undefined ? `${tx}` : `${tx}, ts ${at}`])
