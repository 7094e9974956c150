/** Normalizes keys and values for a model, and rejects keyed histories if the model has no keys. */
import type { Json } from '../../base/canonical.ts'
import { shortText } from '../history.ts'
import { ANONYMOUS, type ForeignEvent } from './foreign.ts'
import { problemAt } from './problem.ts'

/** Synonyms used by key-value stores. */
const SYNONYMS: { readonly [f: string]: string } = { put: 'write', get: 'read' }

/**
 * Renames `put` and `get` to `write` and `read`. If `keyed` is set, every value becomes `[key, value]`, even
 * if the file has a separate `key` field. Otherwise throws `ForeignProblem` if the history has several keys.
 */
export function withKeys(
  events: readonly ForeignEvent[],
  model: string,
  keyed: boolean,
): readonly ForeignEvent[] {
  const anonymous = events.find((event) => event.process === ANONYMOUS)
  if (anonymous !== undefined)
    throw problemAt(anonymous.location, `"process" is missing, and a ${model} needs it`)
  if (!keyed) assertSingleKey(events, model)
  return events.map((event) => {
    const { f, value } = event
    return { ...event, f: SYNONYMS[f] ?? f, value: keyed ? keyedValue(event) : value }
  })
}

/**
 * Returns whether the values are strings that start out empty. This is inferred from an `append`, or from a
 * `get` that returns an empty string that no `put` wrote.
 */
export function holdsStrings(events: readonly ForeignEvent[]): boolean {
  const isEmpty = ({ value }: ForeignEvent) => value === '' || (isPair(value) && value[1] === '')
  return (
    events.some(({ f }) => f === 'append') ||
    (events.some((event) => event.f === 'get' && event.type === 'ok' && isEmpty(event)) &&
      !events.some((event) => event.f === 'put' && isEmpty(event)))
  )
}

/** Throws `ForeignProblem` if the history has several keys, which requires the `kv` model. */
function assertSingleKey(events: readonly ForeignEvent[], model: string): void {
  const hint = `a ${model} has no keys: --model kv judges each key`
  const first = events.find(({ key }) => key !== undefined)
  const other = events.find(({ key }) => key !== undefined && !isSame(key, first?.key))
  if (other !== undefined)
    throw problemAt(
      other.location,
      `the key ${JSON.stringify(other.key)} after ${JSON.stringify(first!.key)}, and ${hint}`,
    )
  const invoked = keyedInvocation(events)
  if (invoked !== undefined) throw problemAt(invoked.location, `values are [key value], and ${hint}`)
}

export function hasKeys(events: readonly ForeignEvent[]): boolean {
  return events.some(({ key }) => key !== undefined) || keyedInvocation(events) !== undefined
}

/**
 * Returns an invocation with the value `[key nil]`, provided that every invocation has a pair as its value.
 * This indicates a keyed history, because a read of a single object has no argument.
 */
function keyedInvocation(events: readonly ForeignEvent[]): ForeignEvent | undefined {
  const invoked = events.filter(({ type }) => type === 'invoke')
  if (!invoked.every(({ value }) => isPair(value))) return undefined
  return invoked.find(({ f, value }) => WITHOUT_ARGUMENT.includes(f) && isPair(value) && value[1] === null)
}

const WITHOUT_ARGUMENT = ['read', 'dequeue', 'acquire']

function keyedValue({ type, f, key, value, location }: ForeignEvent): Json {
  if (key === undefined) {
    if (type !== 'invoke' || isPair(value)) return value
    throw problemAt(
      location,
      `expected [key, value], found ${shortText(JSON.stringify(value))}; --model cas-register judges a single register`,
    )
  }
  const hasKey = isPair(value) && isSame(value[0], key) && (f !== 'cas' || Array.isArray(value[1]))
  return hasKey ? value : [key, value]
}

function isPair(value: Json): value is readonly [Json, Json] & Json {
  return Array.isArray(value) && value.length === 2
}

function isSame(a: Json, b: Json | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
