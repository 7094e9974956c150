/** Normalizes keys and values for a model, and rejects keyed histories if the model has no keys. */
import type { Json } from '../../base/canonical.ts'
import { shortText } from '../history.ts'
import { ANONYMOUS, type ForeignEvent } from './event.ts'
import { isPair, isSame } from './fields.ts'
import { preview, problemAt } from './problem.ts'
import type { Reading } from './reading.ts'

/** The names that key-value stores use for a deletion, which the models treat as a write of null. */
export const DELETES: readonly string[] = ['delete', 'del', 'remove']

const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['put', 'write'],
  ['set', 'write'],
  ['get', 'read'],
])

/** Returns the name that the models use for an operation. */
export function standardName(f: string): string {
  return SYNONYMS.get(f) ?? f
}

/**
 * Gives operations their standard names. If `keyed` is set, every value becomes `[key, value]`, even if the
 * file has a separate `key` field. Otherwise throws `ForeignProblem` if the history has several keys.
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
  // A list that starts with the key may be a coincidence, unless every argument has that form.
  const withArgument = events.filter(
    ({ type, key, value }) => type === 'invoke' && key !== undefined && value !== null,
  )
  const repeatsKey = withArgument.length > 0 && withArgument.every(startsWithKey)
  const invokedKeys = new Map<ForeignEvent['process'], Json | undefined>()
  return events.map((event) => {
    const f = model === 'set' && event.f === 'broadcast' ? 'add' : standardName(event.f)
    if (!keyed) return f === event.f ? event : { ...event, f }
    if (event.type === 'invoke') invokedKeys.set(event.process, event.key)
    const key = event.key ?? invokedKeys.get(event.process)
    const named = { ...event, f, ...(key !== undefined && { key }) }
    return { ...named, value: keyedValue(named, repeatsKey) }
  })
}

/**
 * Returns whether the values are strings that start out empty. This is inferred from an `append`, or from a
 * `get` that returns an empty string that no `put` wrote.
 */
export function holdsStrings(events: readonly ForeignEvent[]): boolean {
  const isEmpty = ({ value }: ForeignEvent) => value === '' || (isPair(value) && value[1] === '')
  const isWrite = ({ type, f }: ForeignEvent) => type === 'invoke' && standardName(f) === 'write'
  return (
    events.some(({ f }) => f === 'append') ||
    (events.some((event) => event.f === 'get' && event.type === 'ok' && isEmpty(event)) &&
      !events.some((event) => isWrite(event) && isEmpty(event)))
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
 * Returns whether the values of a set, counter or queue are `[key, value]` pairs, in a history where no
 * invocation reveals that. A single record holds what a read found, instead of `[key nil]`.
 */
export function pairsAreKeyed(events: readonly ForeignEvent[], model: string, reading: Reading): boolean {
  const invoked = events.filter(({ type }) => type === 'invoke')
  const [first] = invoked
  if (first === undefined || !invoked.every(({ value }) => isPair(value))) return false
  if (model === 'queue')
    return reading.isOtherwise('pairs', {
      question: `${preview(first.value)} at ${first.location} is one element or [key value]`,
      remedy: 'put a key in "key", or put what a dequeue returned in "result"',
      onlyIfBroken: true,
    })
  // If the members of a set were pairs, a read would return a list of pairs.
  const isKeyedRead = ({ f, value }: ForeignEvent): boolean =>
    standardName(f) === 'read' && isPair(value) && !Array.isArray(value[0]) && Array.isArray(value[1])
  return model === 'counter' || (model === 'set' && invoked.some(isKeyedRead))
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

const WITHOUT_ARGUMENT = ['read', 'get', 'dequeue', 'drain', 'acquire']

function keyedValue(event: ForeignEvent, repeatsKey: boolean): Json {
  const { type, key, value, location } = event
  if (key !== undefined) return repeatsKey && startsWithKey(event) ? value : [key, value]
  if (type !== 'invoke' || isPair(value)) return value
  throw problemAt(
    location,
    `expected [key, value], found ${shortText(JSON.stringify(value))}; --model cas-register judges a single register`,
  )
}

function startsWithKey({ f, key, value }: ForeignEvent): boolean {
  return isPair(value) && isSame(value[0], key) && (f !== 'cas' || Array.isArray(value[1]))
}
