/** Draws a history with one lane per client and a bracket from each invocation to its response. */

import type { Json } from '../base/canonical.ts'
import { say } from '../base/text/language.ts'
import { data, type LocalizableText, label, sentence } from '../base/text/localizableText.ts'
import { termHue } from '../base/views/scene.ts'
import type { LaneSpan, SpansPicture } from '../base/views/statePicture.ts'
import type { TimelineRow, TimelineView } from '../base/views/view.ts'
import { type History, type HistoryOperation, shortText, valueText } from '../history/history.ts'
import { NO_LABEL, numberLabel } from './timeline/rowLabels.ts'
import { safeLine } from './wrap.ts'

/** A longer history leaves its bars no room for their labels. */
const MAX_SPAN_EVENTS = 16
const COMMITTED = label('committed')

interface TimedEvent {
  readonly at: number
  readonly operation: HistoryOperation
  /** The timeline rows for this event. Only the first row is labeled with the event number. */
  readonly rows: readonly (readonly ['ask' | 'within' | 'answer', LocalizableText])[]
}

export function historyView(history: History): TimelineView {
  const events = history.flatMap((operation): TimedEvent[] => {
    const rows = invocationTexts(operation).map(
      (text, i) => [i === 0 ? 'ask' : 'within', data(text)] as const,
    )
    const invocation: TimedEvent = { at: operation.invoke, operation, rows }
    if (operation.return === null) return [invocation]
    return [invocation, { at: operation.return, operation, rows: [['answer', responseText(operation)]] }]
  })
  events.sort((a, b) => a.at - b.at)
  const rows = events.flatMap(({ operation, rows }, step) =>
    rows.map(([mark, text], i): TimelineRow => {
      const label = i === 0 ? numberLabel(step + 1) : NO_LABEL
      return { ...label, step, what: { kind: 'mark', lane: oneLine(operation.process), mark, ...text } }
    }),
  )
  const open = history.filter(({ outcome }) => outcome === 'info')
  const last = Math.max(0, events.length - 1)
  for (const operation of open)
    rows.push({
      label: '',
      step: last,
      what: { kind: 'mark', lane: oneLine(operation.process), mark: 'doubt', text: 'no response' },
    })
  return {
    kind: 'timeline',
    lanes: [...new Set(history.map((operation) => oneLine(operation.process)))],
    rows,
  }
}

/**
 * A history doesn't say when a transaction's reads happen, so `historyView` lists them at its start. That makes a read
 * of a concurrent commit look dirty. This moves such a read, and the rest of its transaction, below that commit.
 */
export function withReadsAfterCommits(view: TimelineView): TimelineView {
  const rows = [...view.rows]
  const answerOf = (index: number): number =>
    rows.findIndex(
      (row, i) =>
        i > index && markOf(row)?.mark === 'answer' && markOf(row)?.lane === markOf(rows[index])?.lane,
    )
  for (const row of view.rows.filter(
    (one) => markOf(one)?.mark === 'within' && one.what.text.startsWith('read '),
  )) {
    const read = rows.indexOf(row)
    const commit = answerOf(
      rows.findIndex(({ what }) => what.text === row.what.text.replace('read', 'write')),
    )
    if (commit < read || commit >= answerOf(read) || rows[commit]!.what.text !== COMMITTED.text) continue
    const moved = rows.splice(read, rows.slice(read).filter(({ step }) => step === row.step).length)
    rows.splice(commit + 1 - moved.length, 0, ...moved)
  }
  return { ...view, rows }
}

function markOf(row: TimelineRow | undefined): (TimelineRow['what'] & { kind: 'mark' }) | null {
  return row?.what.kind === 'mark' ? row.what : null
}

/** Redraws a translated `historyView` with a bar for each operation. Returns null for any other timeline. */
export function historySpans({ lanes, rows }: TimelineView): SpansPicture | null {
  const marks = rows.flatMap(({ step, what }) => (what.kind === 'mark' ? [{ step, ...what }] : []))
  const isHistory = rows[0]?.label === '1' && marks.length === rows.length && marks[0]!.mark === 'ask'
  if (!isHistory || marks.at(-1)!.step >= MAX_SPAN_EVENTS) return null
  const spansOf = (name: string): LaneSpan[] => {
    const own = marks.filter(({ lane }) => lane === name)
    return own.flatMap(({ mark, step: from }, i) => {
      if (mark !== 'ask') return []
      const asked = own.filter(({ step, mark }) => step === from && mark !== 'doubt').map(({ text }) => text)
      const next = own[i + asked.length]
      const answer = next?.mark === 'answer' ? next : null
      const result = answer?.text === 'ok' ? [] : [answer?.text ?? say('no response')]
      const text = [asked.join(', '), ...result].join(' → ')
      return {
        kind: 'operation',
        text,
        from,
        to: answer?.step ?? null,
        hue: termHue(1 + lanes.indexOf(name)),
      }
    })
  }
  // The time from an invocation to the next response is stretched, so that a label fits into its bar.
  const asks = [...Map.groupBy(marks, ({ step }) => step).values()].map(([first]) => first!.mark === 'ask')
  const timesMs = [0]
  for (const [i, isAsk] of asks.slice(1).entries())
    timesMs.push(timesMs[i]! + (asks[i] === isAsk ? 2 : isAsk ? 1 : 8))
  return {
    shape: 'spans',
    timesMs,
    lanes: lanes.map((name) => ({ name, spans: spansOf(name), events: [] })),
    omitted: 0,
    violation: null,
    marks: [],
  }
}

function invocationTexts({ f, key, value }: HistoryOperation): readonly string[] {
  if (f === 'txn') return (value as readonly (readonly [string, string, Json])[]).map(stepText)
  if (f === 'read' || (WITHOUT_ARGUMENT.includes(f) && value === null))
    return [key === null ? f : `${f} ${oneLine(key)}`]
  return [key === null ? `${f} ${formatValue(value)}` : `${f} ${oneLine(key)}=${formatValue(value)}`]
}

/** Formats one operation of a transaction. A read with an unknown result is shown without a value. */
export function stepText([verb, key, value]: readonly [string, string, Json?]): string {
  const of = oneLine(key)
  if (value === undefined) return `${verb} ${of}`
  return verb === 'append' ? `append ${formatValue(value)} to ${of}` : `${verb} ${of}=${formatValue(value)}`
}

function responseText({ f, outcome, result }: HistoryOperation): LocalizableText {
  if (outcome === 'fail') return f === 'txn' ? label('aborted') : label('failed')
  if (f === 'send') return sentence`offset ${formatValue(result)}`
  if (f === 'add' && typeof result === 'number') return data(formatValue(result))
  return WITH_RESULT.includes(f) ? data(formatValue(result)) : f === 'txn' ? COMMITTED : data('ok')
}

/** Operations that take no argument. */
const WITHOUT_ARGUMENT = ['generate', 'dequeue', 'acquire', 'release']
/** Operations whose response carries a value. */
const WITH_RESULT = ['read', 'dequeue', 'echo', 'generate', 'poll', 'list_committed_offsets']

/** Formats a value, leaving strings unquoted. */
function formatValue(value: Json): string {
  return typeof value === 'string' ? oneLine(value) : oneLine(valueText(value))
}

/** Sanitizes and shortens text for display, since an imported history may contain anything. */
function oneLine(text: string): string {
  return shortText(safeLine(text))
}
