/** The parts that the pictures of several exercises share. */
import type { AnswerPicture, CardChange, Json, SeenStep } from 'splitbrain/checks'

export type Log = NonNullable<CardChange['log']>
export type Entry = NonNullable<Log[number]>
export type Fields = { readonly [field: string]: Json | undefined }

/** A wrong answer may name any index, and a log of that length has to fit in memory. */
const MAX_INDEX = 20_000

/** Returns `A`, `B` and so on, for values that tell requests apart. */
export function letter(n: number): string {
  return `${String.fromCharCode(65 + (n % 26))}${n < 26 ? '' : Math.floor(n / 26)}`
}

/** Returns the value as a list, which is empty if the answer sent something else. */
export function listOf<T = Fields>(value: Json | undefined): readonly T[] {
  return Array.isArray(value) ? value : []
}

/** Returns the value as an object, which is empty if the answer sent something else. */
export function fieldsOf(value: Json | undefined): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {}
}

/** Shows a register's value, which is null before the first write. */
export function shown(value: Json | undefined): Json {
  return value ?? '(empty)'
}

/** Sets a column, and removes the oldest ones so that at most `most` are left. */
export function recent(
  { card }: Pick<SeenStep, 'card'>,
  column: Json | undefined,
  value: Json,
  most = 3,
): Fields {
  const columns = [...new Set([...Object.keys(card.values), String(column)])]
  const dropped = columns.slice(0, -most).map((old) => [old, undefined])
  return { ...Object.fromEntries(dropped), [String(column)]: value }
}

/** Adds one to a column. */
export function counted({ card }: Pick<SeenStep, 'card'>, column: string): Fields {
  return { [column]: Number(card.values[column] ?? 0) + 1 }
}

/** Puts an entry at a 1-based index, leaving gaps before it if needed. */
export function withEntry(log: Log = [], index: Json | undefined, entry: Entry): Log {
  const at = Number(index)
  if (!Number.isInteger(at) || at < 1 || at > MAX_INDEX) throw new RangeError(`${index} is not a log index`)
  return Array.from({ length: Math.max(log.length, at) }, (_, i) => (i === at - 1 ? entry : (log[i] ?? null)))
}

/** Marks the first `length` entries as committed. */
export function committedTo(log: Log = [], length: Json | undefined): Log {
  const isNew = (entry: Entry | null, i: number): boolean =>
    entry !== null && !entry.committed && i < Number(length)
  return log.some(isNew)
    ? log.map((entry, i) => (isNew(entry, i) ? { ...entry!, committed: true } : entry))
    : log
}

/** A restarted node has to learn again which of its entries are committed. */
export function uncommitted(log: Log = []): Log {
  return log.map((entry) => entry && { ...entry, committed: false })
}

/** Alternates between writing a new value and reading it. */
export function putThenGet(writeTo: string, readFrom = writeTo): NonNullable<AnswerPicture['request']> {
  return (n) =>
    n % 2 === 0
      ? { to: writeTo, body: { type: 'put', value: letter(n / 2) } }
      : { to: readFrom, body: { type: 'get' } }
}

/** Submits a new command each time. */
export function submitTo(role: string): NonNullable<AnswerPicture['request']> {
  return (n) => ({ to: role, body: { type: 'submit', command: `x${n + 1}` } })
}
