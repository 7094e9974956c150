/** Defines histories, which record the invocations and responses of client operations in real-time order. */

import { byText, canonicalText, type Json } from '../base/canonical.ts'
import { EMPTY_TEXT } from '../base/emptyText.ts'
import { grouped } from '../base/text/localizableText.ts'

/**
 * A client operation. `invoke` and `return` are positions in a single sequence of events, so `a` precedes `b`
 * in real time if and only if `a.return < b.invoke`. Only their relative order matters.
 *
 * The outcomes are:
 * - `ok`: the operation took effect exactly once, between `invoke` and `return`.
 * - `fail`: it definitely did not take effect. Checkers ignore it.
 * - `info`: the outcome is unknown. It may take effect once at any time after `invoke`, or never. `return` is
 *   null and `result` is meaningless.
 */
export interface HistoryOperation {
  readonly process: string
  /** The sequence number within the process, starting at 1. `process` and `n` identify the operation. */
  readonly n: number
  readonly invoke: number
  readonly return: number | null
  readonly outcome: 'ok' | 'fail' | 'info'
  /** The kind of operation, such as `read`, `write`, `cas`, `enqueue`, `dequeue` or `add`. */
  readonly f: string
  /** The key, if the object is a map of registers. Null if there is only one object. */
  readonly key: string | null
  /** The argument: a value, `[from, to]` for `cas`, or null for `read` and `dequeue`. */
  readonly value: Json
  /** The result of a `read`, a `dequeue`, or an `add` that returns the counter's value. Otherwise null. */
  readonly result: Json
}

/** The operations of all clients, in any order. */
export type History = readonly HistoryOperation[]

/** Thrown for a malformed history. The message names the offending operation and what was expected. */
export class HistoryProblem extends Error {
  override readonly name = 'HistoryProblem'
  constructor(
    readonly where: string,
    readonly problem: string,
  ) {
    super(`${where}: ${problem}`)
  }
}

/** Returns an operation's name for use in messages, such as `c1.3`. */
export function operationName(operation: Pick<HistoryOperation, 'process' | 'n'>): string {
  return `${operation.process}.${operation.n}`
}

type Tense = 'present' | 'past'

const VERBS: { readonly [f: string]: { readonly present: string; readonly past?: string } } = {
  read: { present: 'reads', past: 'read' },
  write: { present: 'writes', past: 'wrote' },
  enqueue: { present: 'enqueues', past: 'enqueued' },
  dequeue: { present: 'dequeues', past: 'dequeued' },
  add: { present: 'adds', past: 'added' },
  append: { present: 'appends', past: 'appended' },
  send: { present: 'sends' },
  poll: { present: 'polls' },
}

/** Phrases for operations that take no argument. */
const NULLARY: { readonly [f: string]: Record<Tense, string> } = {
  acquire: { present: 'acquires the lock', past: 'acquired the lock' },
  release: { present: 'releases the lock', past: 'released the lock' },
}

/** Operations that are described by their result rather than their argument. */
const QUERIES = ['read', 'dequeue', 'poll', 'list_committed_offsets']

/** Describes an operation, for example `c1 writes x=1`, `c2 reads 1` or `c3 changes 1 to 2`. */
export function operationText(operation: HistoryOperation, tense: Tense = 'present'): string {
  const { process: who, f, key, value, result, outcome } = operation
  const of = key === null ? '' : `${key}=`
  const uncertainty = outcome === 'info' ? ' (outcome unknown)' : ''
  if (f === 'cas' && Array.isArray(value)) {
    const [from, to] = [valueText(value[0]), valueText(value[1])]
    const verb = tense === 'past' ? 'changed' : 'changes'
    return `${who} ${verb} ${key === null ? '' : `${key} from `}${from} to ${to}${uncertainty}`
  }
  if (value === null && Object.hasOwn(NULLARY, f))
    return `${who} ${NULLARY[f]![tense]}${key === null ? '' : ` ${key}`}${uncertainty}`
  const verb = Object.hasOwn(VERBS, f) ? (VERBS[f]![tense] ?? VERBS[f]!.present) : f
  if (f === 'add' && outcome === 'ok' && typeof result === 'number')
    return `${who} ${verb} ${of}${valueText(value)} and ${tense === 'past' ? 'got' : 'gets'} ${result}`
  if (!QUERIES.includes(f)) return `${who} ${verb} ${of}${valueText(value)}${uncertainty}`
  return outcome === 'info'
    ? `${who} ${verb} ${key ?? ''}`.trim() + uncertainty
    : `${who} ${verb} ${of}${valueText(result)}`
}

/** Formats a value for a message: `1`, `"a"`, or `EMPTY_TEXT` for null. Long values are abbreviated. */
export function valueText(value: Json | undefined): string {
  if (value === null || value === undefined) return EMPTY_TEXT
  const text = canonicalText(value)
  if (text.length <= MAX_LENGTH || !Array.isArray(value) || value.length <= 2 * ITEMS_PER_END)
    return shortText(text)
  const some = (items: readonly Json[]) => items.map((item) => shortText(canonicalText(item))).join(',')
  return `[${some(value.slice(0, ITEMS_PER_END))},… ${value.length - 2 * ITEMS_PER_END} more …,${some(value.slice(-ITEMS_PER_END))}]`
}

/** The length above which a value is abbreviated in a message. */
const MAX_LENGTH = 80
/** The number of items shown at each end of an abbreviated list. */
const ITEMS_PER_END = 3

/** Matches a trailing high surrogate, left behind when truncation splits a surrogate pair. */
const TRAILING_SURROGATE = /[\ud800-\udbff]$/

/** Truncates a long string and appends its original length. */
export function shortText(text: string): string {
  if (text.length <= MAX_LENGTH) return text
  return `${text.slice(0, MAX_LENGTH / 2).replace(TRAILING_SURROGATE, '')}… (${grouped(text.length)} letters)`
}

/** Compares operations by invocation time, then by process and sequence number. */
export function byInvoke(a: HistoryOperation, b: HistoryOperation): number {
  return a.invoke - b.invoke || byText(a.process, b.process) || a.n - b.n
}

/** Returns one element of a pair, such as the `[from to]` of a `cas`, or null if there is none. */
export function pairElement(value: Json, index: 0 | 1): Json {
  return Array.isArray(value) ? (value[index] ?? null) : null
}
