/** Converts a timeline, which has a row for each delivery, to a space-time diagram. */

import { data } from '../../base/text/localizableText.ts'
import type { Arrow, Note, Period, SpaceTime } from '../../base/views/spaceTime.ts'
import type { Mark, TimelineRow, TimelineView } from '../../base/views/view.ts'

/** A shorter wait is about as long as a message takes, and doesn't break the time axis. */
export const MIN_WAIT_MS = 10

const LOOKS: { readonly [mark in Mark]?: Pick<Note, 'kind' | 'hue'> } = {
  crash: { kind: 'crash', hue: 'bad' },
  throw: { kind: 'crash', hue: 'bad' },
  lie: { kind: 'event', hue: 'bad' },
  pause: { kind: 'event', hue: 'warn' },
  doubt: { kind: 'event', hue: 'warn' },
  timer: { kind: 'timer', hue: 'warn' },
  output: { kind: 'output', hue: 'plain' },
}

export function rowNote(what: TimelineRow['what'], at: number): Note {
  const label = { text: what.text, marking: what.marking }
  if (what.kind !== 'mark') return { at, lane: '', kind: 'event', label, hue: 'warn' }
  return {
    at,
    lane: what.lane,
    mark: what.mark,
    label,
    ...(LOOKS[what.mark] ?? { kind: 'event', hue: 'plain' }),
  }
}

/** The marks that begin and end a period. */
const PERIODS = [
  ['crash', 'restart', 'down'],
  ['pause', 'resume', 'paused'],
  ['ask', 'answer', 'waits'],
] as const

/** Takes a timeline from `sayView`. Step numbers go before the texts, and a time is shown after each wait. */
export function timelineDiagram(view: TimelineView): SpaceTime {
  const times = rowTimes(view.rows)
  const waits: Note[] = []
  let lastMs = 0
  const rows = view.rows.map((row, i) => {
    const { label, labelValue, what } = row
    if (labelValue?.kind === 'number') return { ...row, what: { ...what, text: `${label}. ${what.text}` } }
    const ms = labelValue?.ms ?? lastMs
    // A request has no row of its own. If it is the first to arrive after a wait, it was also sent after that.
    const sent = sendingTime(view.rows, times, i)
    const at = sent > (times[i - 1] ?? 0) && (row.stepsInFlight ?? 0) <= 1 ? sent : times[i]!
    if (ms - lastMs >= MIN_WAIT_MS)
      waits.push({ at, lane: '', kind: 'wait', label: data(label), hue: 'plain' })
    lastMs = ms
    return row
  })
  const diagram = bareDiagram({ ...view, rows })
  return { ...diagram, notes: [...waits, ...diagram.notes].sort((a, b) => a.at - b.at) }
}

/** Like `timelineDiagram`, but leaves the rows' labels out. */
export function bareDiagram({ lanes, rows }: TimelineView): SpaceTime {
  const times = rowTimes(rows)
  const arrows: Arrow[] = []
  const notes: Note[] = []
  for (const [i, { what }] of rows.entries()) {
    if (what.kind !== 'message') notes.push(rowNote(what, times[i]!))
    else
      arrows.push({
        from: what.from,
        to: what.to,
        label: data(what.text),
        sent: sendingTime(rows, times, i),
        ended: times[i]!,
        fate: what.fate === 'lost' ? 'lost' : 'plain',
      })
  }
  arrows.sort((a, b) => a.sent - b.sent)
  const start = Math.min(rows[0]?.step ?? 0, ...arrows.slice(0, 1).map(({ sent }) => sent))
  return { direction: 'down', lanes, start, arrows, notes, periods: periodsOf(rows, times) }
}

/**
 * Gives each row a time between its step and the next. The marks that follow an arrival or another mark on the same
 * lane share its time, so that they form one event.
 */
function rowTimes(rows: readonly TimelineRow[]): number[] {
  const tick = 1 / (rows.length + 1)
  const times: number[] = []
  for (const [i, { step, what }] of rows.entries()) {
    const [previous, time = Number.NEGATIVE_INFINITY] = [rows[i - 1], times[i - 1]]
    const continues =
      previous?.step === step &&
      what.kind === 'mark' &&
      laneOf(previous) === what.lane &&
      !endsEvent(previous)
    times.push(continues ? time : Math.max(time, step) + tick)
  }
  return times
}

/** Returns the lane on which a row's event happens, if any. */
function laneOf({ what }: TimelineRow): string | null {
  if (what.kind === 'message') return what.fate === 'lost' ? null : what.to
  return what.kind === 'mark' ? what.lane : null
}

function endsEvent({ what }: TimelineRow): boolean {
  return what.kind === 'mark' && what.mark === 'crash'
}

/** A message leaves its sender's event in the step that sent it. If that step is unknown, it leaves just before it ends. */
function sendingTime(rows: readonly TimelineRow[], times: readonly number[], index: number): number {
  const { step, stepsInFlight, what } = rows[index]!
  if (!stepsInFlight || what.kind !== 'message')
    return (Math.max(step, times[index - 1] ?? step) + times[index]!) / 2
  const sentIn = step - stepsInFlight
  const source = rows.findIndex((row) => row.step === sentIn && laneOf(row) === what.from)
  return Math.min(times[source] ?? sentIn + 1, step)
}

/** A repair ends every period, and a client that makes a request is no longer down. */
export function periodsOf(rows: readonly TimelineRow[], times: readonly number[]): Period[] {
  const periods: { -readonly [field in keyof Period]: Period[field] }[] = []
  let open: typeof periods = []
  for (const [i, { what }] of rows.entries()) {
    const ends = ({ lane, kind }: Period): boolean =>
      what.kind === 'mark'
        ? lane === what.lane &&
          (what.mark === 'ask' || PERIODS.some((one) => one[1] === what.mark && one[2] === kind))
        : what.kind === 'note' && what.about === 'repair'
    for (const period of open.filter(ends)) period.to = times[i]!
    open = open.filter(({ to }) => to === null)
    const [, , kind] = PERIODS.find(([first]) => what.kind === 'mark' && what.mark === first) ?? []
    if (what.kind !== 'mark' || kind === undefined) continue
    periods.push({ lane: what.lane, kind, from: times[i]!, to: null })
    open.push(periods.at(-1)!)
  }
  return periods
}
