/** Decides whether an operation succeeded, from the many ways in which programs record that. */
import type { Json } from '../../base/canonical.ts'
import { type Field, isSame, type NamedRecord, normalizeKeyword, QUERIES } from './fields.ts'
import { preview, problemAt } from './problem.ts'
import type { Reading } from './reading.ts'

export type Outcome = 'ok' | 'fail' | 'info'

/** Maps the outcome names of other tools to Jepsen's. */
const OUTCOMES: ReadonlyMap<Json | undefined, Outcome> = new Map([
  ...['ok', 'success', 'succeeded', 'committed'].map((word) => [word, 'ok'] as const),
  ...['fail', 'failed', 'aborted'].map((word) => [word, 'fail'] as const),
  ...['info', 'unknown', 'timeout', 'error'].map((word) => [word, 'info'] as const),
])

export function outcomeNamed(word: Json | undefined): Outcome | undefined {
  return OUTCOMES.get(normalizeKeyword(word))
}

const FLAGS: ReadonlyMap<Json | undefined, boolean> = new Map<Json, boolean>([
  ...[true, 1, 'true', 't', 'yes', 'y', '1'].map((word) => [word, true] as const),
  ...[false, 0, 'false', 'f', 'no', 'n', '0'].map((word) => [word, false] as const),
])

/** Returns the truth value of a field such as `success`, or undefined if it has none. */
export function flagOf(given: Json | undefined): boolean | undefined {
  return FLAGS.get(normalizeKeyword(given))
}

/** Like `flagOf`, but only for `true` and `false`, because a result of 0 or `"n"` is usually data. */
function booleanOf(given: Json | undefined): boolean | undefined {
  return typeof given === 'boolean' || (typeof given === 'string' && /^(?:true|false)$/i.test(given))
    ? flagOf(given)
    : undefined
}

/** Returns whether the `result` field of a file holds words such as `ok`, rather than the values read. */
export function resultsAreOutcomes(records: readonly NamedRecord[]): boolean {
  const isWord = (given: Json | undefined): boolean => (outcomeNamed(given) ?? booleanOf(given)) !== undefined
  return (
    records.some(({ fields }) => isWord(fields.result)) &&
    records.every(({ fields }) => (fields.result ?? null) === null || isWord(fields.result)) &&
    !records.some(({ fields }) => [fields.value].flat().some(isWord))
  )
}

const NO_ERROR = /^(?:|-|0|false|ok|none|null|nil|<nil>)$/i
const NOT_FOUND = /^(?:err)?(?:key)?(?:notfound|nokey|nosuchkey|doesnotexist)$/
/** The operations for which a result of false means that nothing happened. */
const CONDITIONAL = ['cas', 'acquire', 'release', 'enqueue', 'txn']
/** The operations for which false only says whether the element was present. */
const IDEMPOTENT = ['add', 'delete', 'del', 'remove']

export interface Response {
  readonly outcome: Outcome
  /** What the operation returned, if the record has that apart from its `value`. */
  readonly result: Json | undefined
  /** The fields that were taken into account. */
  readonly read: readonly Field[]
}

/**
 * Interprets the response in a record. `declared` is the outcome that the record states outright, if any. An
 * error means that the outcome is unknown, because a request that timed out may still take effect. Throws
 * `ForeignProblem` if the fields cannot be understood or contradict each other.
 */
export function responseOf(
  { location, fields, layout }: NamedRecord,
  f: string,
  declared: Outcome | undefined,
  resultIsOutcome: boolean,
  reading: Reading,
): Response {
  const isQuery = QUERIES.includes(f)
  const read: Field[] = ['result']
  /** The outcomes other than `ok` that some field reports. */
  const doubts: (readonly [Field, Outcome])[] = []
  let { result } = fields
  let isAbsent = false
  const unclear = (field: Field, expected: string): Error =>
    problemAt(location, `"${layout.names[field]}" is ${expected}, not ${preview(fields[field])}`)

  for (const field of ['ok', 'success', 'unknown', 'found'] as const) {
    if ((fields[field] ?? null) === null || (field === 'found' && !isQuery)) continue
    const flag = flagOf(fields[field])
    // `found: 1` may be the value that was found.
    if (field === 'found' && booleanOf(fields.found) === undefined) continue
    if (flag === undefined && declared !== undefined) continue
    if (flag === undefined) throw unclear(field, 'true or false')
    read.push(field)
    if (field === 'found') isAbsent = !flag
    else if (flag === (field === 'unknown')) doubts.push([field, 'info'])
  }
  const stated = outcomeNamed(fields.outcome)
  if (stated !== undefined) read.push('outcome')
  if (stated !== undefined && stated !== 'ok') doubts.push(['outcome', stated])
  if ((fields.http ?? null) !== null && declared === undefined) {
    if (!/^(?:0|[1-5]\d\d)$/.test(preview(fields.http).replaceAll('"', '')))
      throw unclear('http', 'an HTTP status')
    const status = Number(fields.http)
    read.push('http')
    if (status === 404 && isQuery) isAbsent = true
    else if (status < 200 || status >= 300 || status === 202) doubts.push(['http', 'info'])
  }
  if (declared === undefined) {
    const { error = null } = fields
    const text = typeof error === 'object' ? JSON.stringify(error) : String(error)
    read.push('error')
    if (isQuery && NOT_FOUND.test(text.toLowerCase().replace(/[\s:_-]/g, ''))) isAbsent = true
    else if (!NO_ERROR.test(text)) doubts.push(['error', 'info'])
  }

  const isEcho = isSame(result, fields.value)
  if (resultIsOutcome || (!isQuery && !isEcho)) {
    const isFalse = booleanOf(result) === false
    const said = isFalse ? (CONDITIONAL.includes(f) ? 'fail' : 'info') : outcomeNamed(result)
    if (!isFalse || !IDEMPOTENT.includes(f)) {
      if (said !== undefined && said !== 'ok') doubts.push(['result', said])
      if (resultIsOutcome || said !== undefined || booleanOf(result) === true) result = undefined
    }
  }
  // Some programs put the answer to a cas in the `value` of its response.
  if (f === 'cas' && booleanOf(fields.value) === false) doubts.push(['value', 'fail'])

  const [doubt] = doubts
  const isRefusal =
    CONDITIONAL.includes(f) && doubts.every(([field]) => field !== 'outcome' && field !== 'unknown')
  if (declared === 'ok' && doubt !== undefined && !isRefusal)
    throw problemAt(
      location,
      `the outcome is ok, but "${layout.names[doubt[0]]}" is ${preview(fields[doubt[0]])}; record an operation that had no effect as fail, and one that may have had as info`,
    )
  const outcome = combined(declared, doubts, isAbsent)
  if (f === 'cas' && outcome === 'fail' && stated !== 'fail' && declared !== 'fail')
    reading.note(
      'cas',
      'A cas that returned false counts as having no effect. Its comparison is not checked.',
    )
  const isSettled =
    declared !== undefined || read.includes('ok') || read.includes('success') || outcome !== 'ok'
  if (f === 'cas' && !isSettled && !isEcho && (result ?? '') !== '')
    throw unclear('result', 'true or false for a cas')
  return { outcome, result: isAbsent ? null : result, read }
}

function combined(
  declared: Outcome | undefined,
  doubts: readonly (readonly [Field, Outcome])[],
  isAbsent: boolean,
): Outcome {
  if (declared === 'ok') return doubts.length === 0 ? 'ok' : 'fail'
  if (declared !== undefined) return declared
  // A read of a missing key has succeeded, even if the program also set `success` to false.
  if (doubts.every(([field]) => isAbsent && (field === 'ok' || field === 'success'))) return 'ok'
  const isUnknown = doubts.some(([field]) => field === 'error' || field === 'unknown')
  return !isUnknown && doubts.some(([, outcome]) => outcome === 'fail') ? 'fail' : 'info'
}
