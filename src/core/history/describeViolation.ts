/** Explains in a sentence why no order of the operations is valid, naming the anomaly if it is a common one. */
import { canonicalText } from '../base/canonical.ts'
import { type History, type HistoryOperation, operationText, shortText, valueText } from './history.ts'
import type { SequentialModel } from './models.ts'
import type { Order } from './order.ts'
import type { DeadEnd } from './search.ts'

/** The maximum number of preceding operations that an explanation mentions. */
export const MAX_SHOWN = 4

export interface Violation {
  /** The points at which the search got stuck. Their indexes refer to `operations`. */
  readonly ends: readonly DeadEnd[]
  readonly operations: History
  readonly order: Order
  readonly model: SequentialModel
  /** The history before it was shrunk. */
  readonly history: History
}

export function describeViolation(violation: Violation): string {
  const { ends, operations } = violation
  if (ends.length === 0) return 'no order of the operations explains their responses'
  const rejected = [...new Set(ends.flatMap((end) => end.rejected))].map((i) => operations[i]!)
  const earlier = lastCompletedBefore(ends.flatMap((end) => end.rejected)[0]!, violation)
  const named =
    rejected.length === 1
      ? (staleReadText(rejected[0]!, earlier, violation) ?? lockMisuseText(rejected[0]!, violation))
      : missedWritesText(rejected, violation)
  return named ?? noValidOrderText(rejected, earlier, violation)
}

/** Describes an operation in the past tense, for example `c1 wrote x=1` or `c2 read an empty value`. */
export function pastText(operation: HistoryOperation): string {
  const { process: client, f, key, result, outcome } = operation
  if (f === 'read' && outcome === 'ok' && key === null && result === null)
    return `${client} read an empty value`
  return operationText(operation, 'past')
}

/** Returns the last operation of the first dead end that real time orders before the one at `index`. */
function lastCompletedBefore(
  index: number,
  { ends, operations, order: { from, until } }: Violation,
): HistoryOperation | undefined {
  const before = ends[0]!.path.filter((i) => until[i]! < from[index]!)
  if (before.length === 0) return undefined
  return operations[before.reduce((latest, i) => (until[i]! > until[latest]! ? i : latest))]
}

/**
 * A read is stale if `earlier` wrote or saw another value, and every possible source of the value read had
 * completed before `earlier` began.
 */
function staleReadText(
  read: HistoryOperation,
  earlier: HistoryOperation | undefined,
  { model, history }: Violation,
): string | null {
  if (!['register', 'cas-register'].includes(model.name) || read.f !== 'read') return null
  if (earlier?.outcome !== 'ok') return null
  const value = canonicalText(read.result)
  const valueAfter = ({ f, value, result }: HistoryOperation) =>
    f === 'read' ? result : f === 'cas' && Array.isArray(value) ? (value[1] ?? null) : value
  const newer = valueAfter(earlier)
  if (canonicalText(newer) === value) return null
  const sources = history.filter(
    (o) =>
      o.f !== 'read' &&
      o.outcome !== 'fail' &&
      o.invoke < read.return! &&
      canonicalText(valueAfter(o)) === value,
  )
  if (sources.length === 0 && value !== model.init) return null
  if (!sources.every((o) => o.outcome === 'ok' && o.return! < earlier.invoke)) return null
  const shown = `${earlier.key === null ? '' : `${earlier.key}=`}${valueText(newer)}`
  return earlier.f === 'read'
    ? `Stale read: ${pastText(read)}, but an earlier read by ${earlier.process} had already returned ${shown}`
    : `Stale read: ${pastText(read)}, but ${earlier.process} had already written ${shown}`
}

/** Two clients each write a key that nobody clears, and then find the other's key empty. */
function missedWritesText(reads: History, { model, history }: Violation): string | null {
  const isMissed = (read: HistoryOperation, other: HistoryOperation): boolean => {
    const writes = history.filter(({ f, key }) => f !== 'read' && key === read.key)
    return (
      read.f === 'read' &&
      read.result === null &&
      read.key !== other.key &&
      read.process !== other.process &&
      writes.every(({ f, value }) => f === 'write' && value !== null) &&
      writes.some((o) => o.process === other.process && o.outcome === 'ok' && o.return! < other.invoke)
    )
  }
  if (model.name !== 'key-value' || reads.length !== 2) return null
  if (!reads.every((read, i) => isMissed(read, reads[1 - i]!))) return null
  const [first, second] = reads.map(pastText)
  return `No valid order: ${first} and ${second}, each after writing the other key. Whichever write comes first, the other client must see it`
}

function lockMisuseText(operation: HistoryOperation, { model, ends, operations }: Violation): string | null {
  if (model.name !== 'mutex' || ends.length !== 1) return null
  if (operation.f === 'release') return `Invalid release: ${pastText(operation)} when it was not held`
  const last = operations[ends[0]!.path.at(-1) ?? -1]
  if (last?.f !== 'acquire' || last.outcome !== 'ok') return null
  return `Lock acquired while held: ${pastText(operation)} while ${last.process} still held it`
}

function noValidOrderText(
  rejected: History,
  earlier: HistoryOperation | undefined,
  { ends, operations, model }: Violation,
): string {
  const reasons = ends.map(({ path, states }) => {
    const holds = [...new Set(states.map((state) => shortText(model.says(state))))]
    const shown = holds.length > MAX_SHOWN ? [...holds.slice(0, MAX_SHOWN), '...'] : holds
    const before = path.slice(-MAX_SHOWN).map((i) => pastText(operations[i]!))
    const when = `after ${path.length > MAX_SHOWN ? '... ' : ''}${before.join(', then ')},`
    return `${path.length === 0 ? 'initially' : when} ${shown.join(', or ')}`
  })
  const realTime =
    earlier === undefined ? '' : `. ${rejected[0]!.process}'s operation began after ${pastText(earlier)}`
  return `No valid order: ${rejected.map(pastText).join(' and ')}, but ${reasons.join('; ')}${realTime}`
}
