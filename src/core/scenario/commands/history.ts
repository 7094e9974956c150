/** The `history` command, which builds a client history one event at a time. */

import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { attempt } from '../../base/errors.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { HistoryProblem } from '../../history/history.ts'
import { EXPECTED_PAIR, type HistoryEvent, historyOfEvents } from '../../history/read.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING } from '../session.ts'
import { endOf, jsonOf, oneOf, setting } from '../words.ts'

const OUTCOMES = ['ok', 'fail', 'info']
const OPERATIONS = ['read', 'write', 'txn']

export const history: Command = {
  name: 'history',
  lineEffect: 'none',
  usage:
    'history | history CLIENT read [KEY]|write [KEY=]VALUE|txn STEP... [ok [VALUE]|fail|info] | history CLIENT ok [VALUE]|fail|info',
  says: 'Builds a history by hand, one invocation or response at a time. Without arguments, starts a new history. An outcome on the same line completes the operation immediately. Use "judge" to check the history.',
  example: 'history ann write x=1 ok',
  details: [
    "The outcome `ok` means that the operation took effect, `fail` that it didn't, and `info` that the client doesn't know. To make operations overlap, give the invocation and its outcome on separate lines. A transaction lists its steps, as in `history ann txn read x=0 write y=1 ok`.",
  ],
  repeatsSettings: true,
  run(session, words) {
    if (words.length === 0) {
      session.written = []
      return { ...NOTHING, note: 'an empty history' }
    }
    const before = session.written ?? []
    const events = eventsOf(before, words)
    const after = before.concat(events)
    try {
      if (!extendsValidly(before, events)) historyOfEvents(after, isKeyed(after))
    } catch (error) {
      if (!(error instanceof HistoryProblem)) throw error
      throw new ScenarioProblem(
        words[0]!.column,
        error.problem.replace(
          EXPECTED_PAIR,
          'expected a key, such as x=1, as elsewhere in this history; found',
        ),
      )
    }
    session.written = after
    return { ...NOTHING, note: `${after.length} events` }
  },
  complete(session, before) {
    if (before.length === 0)
      return [...new Set((session.written ?? []).map(({ process }) => String(process)))]
    if (before.length === 1) return [...OPERATIONS, ...OUTCOMES]
    return before[1] === 'txn' ? ['read', 'write', ...OUTCOMES] : OUTCOMES
  },
}

/**
 * Returns true if appending `events` to a valid history is guaranteed to keep it valid. To avoid revalidating
 * the whole history, it checks the new events only against the client's pending operation and the form of the
 * first operation (plain, keyed or transactional).
 */
function extendsValidly(before: readonly HistoryEvent[], events: readonly HistoryEvent[]): boolean {
  const first = before.slice(0, 1)
  const last = before.findLast(({ process }) => process === events[0]!.process)
  const relevant = last?.type === 'invoke' ? [last, ...events] : events
  const mixesTransactions = relevant.some(({ f }) => (f === 'txn') !== (first[0]?.f === 'txn'))
  if (mixesTransactions || isKeyed(relevant) !== isKeyed(first)) return false
  return attempt(() => historyOfEvents(relevant, isKeyed(first)), null) !== null
}

/**
 * Returns whether any invocation names a register by key, as in `write x=1`. In a valid history, either all
 * reads and writes have a key or none do.
 */
export function isKeyed(events: readonly HistoryEvent[]): boolean {
  return events.some(({ type, f, value }) => type === 'invoke' && f !== 'txn' && Array.isArray(value))
}

function eventsOf(before: readonly HistoryEvent[], words: readonly Word[]): readonly HistoryEvent[] {
  const [client, first] = words as readonly [Word, Word | undefined]
  const verb = oneOf(first, [...OPERATIONS, ...OUTCOMES], 'event', endOf(words))
  const process = client.text
  if (OUTCOMES.includes(verb)) {
    const invocation = before.findLast((event) => String(event.process) === process)
    return [parseResponse(process, invocation?.type === 'invoke' ? invocation : null, words.slice(1))]
  }
  const at = words.findIndex((word, i) => i > 1 && OUTCOMES.includes(word.text))
  const end = at < 0 ? words.length : at
  const invocation: HistoryEvent = {
    type: 'invoke',
    process,
    f: verb,
    value: parseArgument(verb, words.slice(2, end), endOf(words)),
  }
  return at < 0 ? [invocation] : [invocation, parseResponse(process, invocation, words.slice(at))]
}

/** Parses the argument of an invocation, such as `1` or `x=1`. A keyed operation yields `[key, value]`. */
function parseArgument(verb: string, words: readonly Word[], end: number): Json {
  if (verb === 'txn') return stepsOf(words, end)
  const [word, more] = words
  if (more !== undefined)
    throw new ScenarioProblem(
      more.column,
      sentence`expected an outcome (${OUTCOMES.join(', ')}), found "${more.text}"`,
    )
  if (verb === 'read') return word === undefined ? null : [word.text, null]
  if (word === undefined) throw new ScenarioProblem(end, 'expected what is written, such as 1 or x=1', '1')
  const keyed = setting(word)
  return keyed === null ? writtenValue(word) : [keyed.name, writtenValue(keyed.value)]
}

/** Parses the operations of a transaction, such as `read x=0 write y=1`. */
function stepsOf(words: readonly Word[], end: number): Json {
  const steps: Json[] = []
  for (let i = 0; i < words.length; i += 2) {
    const verb = oneOf(words[i], ['read', 'write'], 'step', end)
    const what = words[i + 1]
    const keyed = what === undefined ? null : setting(what)
    if (keyed === null)
      throw new ScenarioProblem(
        what?.column ?? end,
        sentence`expected a key and a value, such as ${verb} x=1`,
        'x=1',
      )
    steps.push([verb, keyed.name, writtenValue(keyed.value)])
  }
  if (steps.length === 0)
    throw new ScenarioProblem(end, 'expected steps, such as: read x=0 write x=1', 'read x=0')
  return steps
}

function parseResponse(
  process: string,
  invocation: HistoryEvent | null,
  [outcome, value, more]: readonly Word[],
): HistoryEvent {
  const type = outcome!.text as 'ok' | 'fail' | 'info'
  const isRead = invocation?.f === 'read'
  const extra = type === 'ok' && isRead ? more : (value ?? more)
  if (extra !== undefined)
    throw new ScenarioProblem(
      extra.column,
      isRead
        ? 'expected one value, or none'
        : sentence`only the response to a read carries a value; found "${extra.text}"`,
    )
  const result = value === undefined ? null : writtenValue(value)
  const key = Array.isArray(invocation?.value) && isRead ? invocation.value[0]! : null
  return { type, process, f: invocation?.f ?? 'read', value: key === null ? result : [key, result] }
}

function writtenValue(word: Word): Json {
  return word.text === EMPTY_TEXT || word.text === 'nothing' ? null : jsonOf(word.text)
}
