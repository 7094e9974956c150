/**
 * Draws a conformance run with two lanes, the node and its environment, which leaves room for the fields of
 * every message that the node receives or sends.
 */

import { canonicalText } from '../../../core/base/canonical.ts'
import { data, type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { Mark, TimelineRow, TimelineView } from '../../../core/base/views/view.ts'
import { fullLabel } from '../../../core/draw/labels.ts'
import { listStepEvents, type StepEvent } from '../../../core/draw/stepEvents.ts'
import { NO_LABEL, timeLabel } from '../../../core/draw/timeline/rowLabels.ts'
import type { Body } from '../../../core/node/node.ts'
import { begin } from '../../../core/world/apply.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { choiceSentence } from '../../../core/world/stepWording.ts'
import type { Solo } from './soloModel.ts'

type What = TimelineRow['what']
type Row = Pick<TimelineRow, 'what' | 'effect'>

const OTHERS = 'others'
/** The distance between the lanes, which is the most that fits in 80 columns. */
const GAP = 56
const MAX_LABEL = GAP - 4
/** The number of rows over which a long label may continue. */
const MAX_ROWS = 3

export function soloTimeline(model: Model, solo: Solo, steps: readonly StepRecord[]): TimelineView {
  const boot = begin(model).moments[0]!
  const rows: TimelineRow[] = []
  let shownUs = -1
  for (const [i, record] of [boot, ...steps].entries()) {
    if (i === 0 && steps[0]?.choice.kind === 'boot') continue
    const flag = i === steps.length ? solo.flag : null
    const cause: What[] = i === 0 ? [mark(solo, 'resume', 'start')] : causeOf(model, solo, record.choice)
    const own: Row[] = [...cause.map((what) => ({ what })), ...effectsOf(model, { ...solo, flag }, record)]
    for (const row of own) {
      const label = record.timeUs === shownUs ? NO_LABEL : timeLabel(Math.round(record.timeUs / 100) / 10)
      shownUs = record.timeUs
      // The start is drawn as part of the first step, but its effects are not that step's.
      rows.push({ ...label, step: Math.max(0, i - 1), ...(i === 0 ? { what: row.what } : row) })
    }
  }
  return { kind: 'timeline', lanes: [solo.self, OTHERS], rows, gap: GAP }
}

function causeOf(model: Model, solo: Solo, choice: Choice): What[] {
  switch (choice.kind) {
    case 'deliver':
      return arrow(solo, choice.parcel.from, fullLabel(model, choice.parcel.body), 'received')
    case 'fire':
      return [mark(solo, 'timer', choice.timer)]
    case 'restart':
      return [mark(solo, 'restart', 'restart')]
    case 'pause':
      return [mark(solo, 'pause', 'paused')]
    case 'resume':
      return [mark(solo, 'resume', 'resumed')]
    case 'boot':
    case 'clock':
      return [{ kind: 'note', ...choiceSentence(choice) }]
    default:
      return []
  }
}

/** Returns the rows for a step's effects, with the flag below the effect that it refers to. */
function effectsOf(model: Model, solo: Solo, record: StepRecord): Row[] {
  const { flag } = solo
  let isFlagged = flag === null || flag.text === ''
  const flagOf = (body: Body, receivers: readonly (string | null)[]): What[] => {
    if (isFlagged || flag?.body !== canonicalText(body) || !receivers.includes(flag.to)) return []
    isFlagged = true
    return [{ ...mark(solo, 'throw', `^ ${flag.text}`), remark: flag.text }]
  }
  const events = listStepEvents(model, record)
  const rowsOf = (one: StepEvent): What[] => {
    if (one.kind === 'logged') return [mark(solo, 'log', one.text)]
    if (one.kind === 'threw') return [mark(solo, 'throw', one.text)]
    if (one.kind === 'reported') {
      const text = fullLabel(model, one.body)
      return [...(text === '' ? [] : [mark(solo, 'output', text)]), ...flagOf(one.body, [null])]
    }
    if (one.kind !== 'sent' || one.receivers.length === 0) return []
    const { body } = one.message
    return [
      ...arrow(solo, one.receivers.join(' '), fullLabel(model, body), 'sent'),
      ...flagOf(body, one.receivers),
    ]
  }
  const rows = events.flatMap((one) =>
    rowsOf(one).map((what): Row => ({ what, ...('effect' in one && { effect: one.effect }) })),
  )
  if (!isFlagged) rows.push({ what: mark(solo, 'throw', flag!.text) })
  if (events.some(({ kind }) => kind === 'crashed')) rows.push({ what: mark(solo, 'crash', 'crash') })
  return rows
}

/** Returns a message's arrow, followed by the part of its label that doesn't fit on the arrow. */
function arrow(solo: Solo, peer: string, message: string, fate: 'received' | 'sent'): What[] {
  const named = (text: string): LocalizableText =>
    fate === 'sent' ? sentence`to ${peer}: ${text}` : sentence`from ${peer}: ${text}`
  const [text = '', ...rest] = named(message).text.match(
    new RegExp(`\\S.{0,${MAX_LABEL - 1}}(?= |$)|\\S{${MAX_LABEL}}`, 'g'),
  )!
  const [from, to] = fate === 'sent' ? [solo.self, OTHERS] : [OTHERS, solo.self]
  const continued = rest.slice(0, MAX_ROWS - 1)
  if (rest.length > continued.length) continued.push(`${continued.pop()}…`)
  return [
    { kind: 'message', from, to, text, marking: named(text.slice(named('').text.length)).marking, fate },
    ...continued.map((part) => ({
      ...mark(solo, 'log', ''),
      ...data(`  ${part}`),
      continuation: part.trim(),
    })),
  ]
}

function mark({ self }: Solo, kind: Mark, text: string): What & { kind: 'mark' } {
  return { kind: 'mark', lane: self, mark: kind, text }
}
