/** Splits records that describe a whole operation, with `start` and `end`, into invocations and responses. */
import type { Json } from '../../base/canonical.ts'
import { byTime, timesOf } from './chronological.ts'
import { type Fields, normalizeKeyword, withNames } from './fields.ts'
import { type Located, problemAt } from './problem.ts'

interface Operation {
  readonly invocation: Located
  readonly response: Located
}

/** Returns whether some record has a `start` and none is an invocation. */
export function areWhole(records: readonly Located[]): boolean {
  return (
    records.some(({ form }) => (form as Fields)['start'] !== undefined) &&
    !records.some(({ form }) => normalizeKeyword((form as Fields)['type']) === 'invoke')
  )
}

/**
 * Returns the invocation and response of each record, sorted by time. Throws `ForeignProblem` if the times
 * are invalid.
 */
export function splitOperations(records: readonly Located[]): readonly Located[] {
  const operations = records.map(operationOf)
  const timesFor = (of: keyof Operation) =>
    operations.map((operation) => {
      const [time] = timesOf([operation[of]]) ?? []
      if (time !== undefined) return time
      throw problemAt(operation[of].location, '"start" and "end" are numbers or dates')
    })
  const [starts, ends] = [timesFor('invocation'), timesFor('response')]
  const byStart = [...operations.keys()].sort((a, b) => starts[a]! - starts[b]!)
  const last = new Map<Json | undefined, number>()
  for (const i of byStart) {
    const { location, form } = operations[i]!.invocation
    const client = (form as Fields)['process']
    const before = last.get(client)
    last.set(client, i)
    if (ends[i]! < starts[i]!) throw problemAt(location, 'the operation ended before it began')
    if (before !== undefined && ends[before]! > starts[i]!)
      throw problemAt(
        location,
        `process ${client} asks while its operation of ${operations[before]!.invocation.location} runs; a process has one operation at a time: give each thread a name of its own`,
      )
  }
  return byTime(
    byStart.flatMap((i) => [operations[i]!.invocation, operations[i]!.response]),
    byStart.flatMap((i) => [starts[i]!, ends[i]!]),
  )
}

/** Maps the outcome names of other tools to Jepsen's. */
const OUTCOMES: { readonly [word: string]: 'ok' | 'fail' | 'info' } = {
  ok: 'ok',
  success: 'ok',
  fail: 'fail',
  failed: 'fail',
  info: 'info',
  unknown: 'info',
  timeout: 'info',
  error: 'info',
}

function outcomeNamed(word: Json): 'ok' | 'fail' | 'info' | undefined {
  return OUTCOMES[String(normalizeKeyword(word))]
}

/** Splits one record. A record without a client gets a client of its own, so only its times order it. */
function operationOf({ location, form }: Located, i: number): Operation {
  const record = withInput(form as Fields)
  const {
    start = null,
    end = null,
    type = null,
    outcome = type,
    value = null,
    result = value,
    ...rest
  } = record
  if (start === null) throw problemAt(location, '"start" is missing: when the operation began')
  // Some tools use `type` for the name of the operation.
  const f = rest['f'] ?? (outcomeNamed(type) === undefined ? type : null)
  const declared = outcomeNamed(outcome)
  if (declared === undefined && outcome !== null && outcome !== f)
    throw problemAt(location, `the outcome is one of ok, fail, info, not ${JSON.stringify(outcome)}`)
  const operation = { ...rest, f, process: rest['process'] ?? `o${i + 1}` }
  const casFailed = f === 'cas' && result === false
  const responseType =
    end === null ? 'info' : casFailed ? 'fail' : (declared ?? (hasError(rest) ? 'info' : 'ok'))
  return {
    invocation: { location, form: { ...operation, type: 'invoke', value, time: start } },
    response: { location, form: { ...operation, type: responseType, value: result, time: end ?? start } },
  }
}

/** Flattens the `Input: {Op, Key, Value}` and `Output: {Value}` fields of Go programs that use Porcupine. */
function withInput(record: Fields): Fields {
  const { value, result, ...rest } = record
  if (!isRecord(value) || rest['f'] !== undefined) return record
  const output = isRecord(result) ? withNames(result)['value'] : result
  return { ...withNames(value), ...rest, ...(output !== undefined && { result: output }) }
}

function isRecord(value: Json | undefined): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Returns whether the record reports an error, in which case the outcome is unknown. */
function hasError({ error = null, ok = true, success = true }: Fields): boolean {
  return (error !== null && error !== false && error !== '') || ok === false || success === false
}
