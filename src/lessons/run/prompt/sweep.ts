/** Calls a learner's function for each combination of settings, and collects its results as rows. */

import type { Value } from '../../../core/base/canonical.ts'
import { grouped } from '../../../core/base/text/localizableText.ts'
import { cellText, isRecord, type Row, rowLabel } from '../../../core/draw/records/recordTable.ts'
import type { GuestFunction } from '../../../host/sandbox/prompt.ts'
import { types } from '../../../host/sandbox/valueKinds.ts'
import { MAX_TRIALS, type Trials, TrialsEnded } from './trials.ts'

const RESERVED = ['row', 'commands']

/** Each row has its settings, its number, and the commands of the function's last trial. */
export function sweep(trials: Trials, settings: Value, measure: GuestFunction | null): Row[] {
  if (!isRecord(settings) || measure === null)
    throw new RangeError('it takes a record of lists, and a function')
  const combinations = combine(settings)
  const outer = trials.progress
  const progress = { runs: 0, total: combinations.length }
  trials.progress ??= progress
  /** The first setting that has led to each series of commands. */
  const earlier = new Map<string, Row>()
  try {
    const rows = combinations.flatMap((setting) => {
      const from = trials.played.length
      const records = recordsOf(trials, measure, setting)
      const played = trials.played.slice(from)
      if (records.length > 0 && records.every(admitsTimeout)) trials.excuseLate(from)
      const twin = earlier.get(played.join('\n'))
      if (twin === undefined) earlier.set(played.join('\n'), setting)
      else if (played.length > 0) trials.warn(unusedSetting(twin, setting))
      progress.runs++
      const commands = trials.last?.commands ?? ''
      return records.map((record) => ({
        ...setting,
        ...record,
        ...(played.length > 0 && { commands }),
      }))
    })
    return rows.map((row, i) => ({ row: i, ...row }))
  } finally {
    trials.progress = outer
  }
}

function recordsOf(trials: Trials, measure: GuestFunction, setting: Row): readonly Row[] {
  const result = inSetting(setting, () => measure.call(setting))
  // The function may have caught the error that stops a trial.
  trials.poll()
  const records: readonly Value[] = Array.isArray(result) ? result : [result]
  if (!records.every(isRecord))
    throw new RangeError(
      `the function must return a record, such as { term: 3 }, not ${result === null ? 'nothing' : cellText(result)}`,
    )
  const isTaken = ([name, value]: [string, Value]): boolean =>
    name === 'row' || (Object.hasOwn(setting, name) && cellText(setting[name]) !== cellText(value))
  const taken = records.flatMap((record) => Object.entries(record)).find(isTaken)
  if (taken !== undefined)
    throw new RangeError(`every row already has a column "${taken[0]}", so give the result another name`)
  return records
}

function admitsTimeout(record: Row): boolean {
  return Object.values(record).includes(null) || record['timedOut'] === true
}

function unusedSetting(twin: Row, setting: Row): string {
  const name = Object.keys(setting).find((one) => cellText(twin[one]) !== cellText(setting[one]))
  return name === undefined
    ? 'they repeat an earlier trial, because a list has the same value twice'
    : `they repeat an earlier trial, because the commands don't use ${name}`
}

/** The last setting varies fastest. `seed: 50` means the seeds 1 to 50. */
function combine(settings: Row): Row[] {
  let all: Row[] = [{}]
  for (const [name, given] of Object.entries(settings)) {
    const count = Array.isArray(given)
      ? given.length
      : name === 'seed' && Number.isInteger(given)
        ? Number(given)
        : 0
    if (RESERVED.includes(name))
      throw new RangeError(`every row already has a column "${name}", so give the setting another name`)
    if (count < 1) throw new RangeError(`${name} must be a list of values; only seed may be a count`)
    if (all.length * count > MAX_TRIALS)
      throw new TrialsEnded(
        `a sweep has at most ${grouped(MAX_TRIALS)} combinations; use fewer seeds or values`,
      )
    const values: readonly Value[] = Array.isArray(given)
      ? given
      : Array.from({ length: count }, (_, i) => i + 1)
    all = all.flatMap((one) => values.map((value) => ({ ...one, [name]: value })))
  }
  return all
}

/** Adds the setting to the message of an error, without running any guest code that the error may hold. */
function inSetting<T>(setting: Row, work: () => T): T {
  try {
    return work()
  } catch (error) {
    const own =
      types.isNativeError(error) && !types.isProxy(error)
        ? Object.getOwnPropertyDescriptor(error, 'message')
        : undefined
    if (own?.writable && typeof own.value === 'string')
      Reflect.defineProperty(error as object, 'message', {
        value: `${own.value} (with ${rowLabel(setting, Object.keys(setting))})`,
      })
    throw error
  }
}
