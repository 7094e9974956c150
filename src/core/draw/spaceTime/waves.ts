/** Groups the messages of a space-time diagram into waves, each of which is caused by the one before. */
import type { Arrow, Note, SpaceTime } from '../../base/views/spaceTime.ts'

/** The `lane` of a note that concerns every lane, such as a wait. */
const WHOLE_SYSTEM = ''

/** Wave `n` lies between the boundaries `n` and `n + 1`. */
type Span = readonly [from: number, to: number]

/** The name of a phase, or the label of a wave, which is known from time `at`. */
export interface Heading {
  readonly text: string
  readonly at: number
  readonly span: Span
  readonly isPhase: boolean
}

export interface Waves {
  readonly count: number
  /** The phases come first. */
  readonly headings: readonly Heading[]
  /** Each named phase, and each wave that belongs to none. */
  readonly phases: readonly Span[]
  readonly spans: ReadonlyMap<Arrow, Span>
  /** Returns the boundary that a lane has reached at a time. For `WHOLE_SYSTEM`, it is the furthest of any lane. */
  boundary(lane: string, at: number): number
  /** Returns whether the heading of its wave says too little about a message. */
  needsLabel(arrow: Arrow): boolean
}

export function wavesOf(diagram: SpaceTime): Waves {
  const { spans, boundary } = lamportTimes(diagram)
  const count = Math.max(1, ...[...spans.values()].map(([, to]) => to))
  const waves = Array.from({ length: count }, (_, wave) =>
    diagram.arrows.filter((arrow) => spans.get(arrow)?.[0] === wave),
  )
  const heads = waves.map(headOf)
  const phases = phasesOf(heads)
  const unlabeled = new Set(waves.filter((_, wave) => heads[wave]?.text === '').flat())
  const needsLabel = (arrow: Arrow): boolean =>
    unlabeled.has(arrow) || (arrow.fate !== 'plain' && arrow.fate !== 'lost')
  return { count, headings: headingsOf(heads, phases), phases, spans, boundary, needsLabel }
}

/**
 * A boundary is a Lamport timestamp: a request goes from 0 to 1, and its reply from 1 to 2. An event that no message
 * causes, such as a timer, comes after all earlier ones.
 */
function lamportTimes(diagram: SpaceTime): Pick<Waves, 'spans' | 'boundary'> {
  const reached: Reached[] = []
  const systemBoundary = (at: number): number => furthest(reached, at)
  const boundary = (lane: string, at: number): number => {
    if (lane === WHOLE_SYSTEM) return systemBoundary(at)
    const ofLane = reached.filter((one) => one.lane === lane)
    return furthest(ofLane, at)
  }
  const lanesOf = ({ lane }: Note): readonly string[] => (lane === WHOLE_SYSTEM ? diagram.lanes : [lane])
  const spans = new Map<Arrow, Span>()
  for (const { at, arrived, sent, notes } of momentsOf(diagram)) {
    for (const arrow of arrived) {
      const [from] = spans.get(arrow)!
      const to = Math.max(from + 1, boundary(arrow.to, at))
      spans.set(arrow, [from, to])
      reached.push({ lane: arrow.to, at, boundary: to })
    }
    const isCaused = arrived.length > 0 || notes.every(({ kind }) => kind === 'value' || kind === 'output')
    if (!isCaused)
      for (const lane of notes.flatMap(lanesOf)) reached.push({ lane, at, boundary: systemBoundary(at) })
    for (const arrow of sent) {
      // A lane that sends before anything has reached it, such as a second client, follows all earlier waves.
      const isUnprompted = boundary(arrow.from, at) === 0 && arrived.length === 0
      const from = isUnprompted ? systemBoundary(at) : boundary(arrow.from, at)
      spans.set(arrow, [from, from + 1])
    }
  }
  return { spans, boundary }
}

/** Records that a lane has reached a boundary at a time. */
interface Reached {
  readonly lane: string
  readonly at: number
  readonly boundary: number
}

function furthest(reached: readonly Reached[], at: number): number {
  return Math.max(0, ...reached.filter((one) => one.at <= at).map(({ boundary }) => boundary))
}

/** The label that all messages of a wave have, if any, and their phase. */
interface Head extends Pick<Heading, 'text' | 'at'> {
  readonly phase: string
}

/** A wave belongs to the phase of its most common message. */
function headOf(wave: readonly Arrow[]): Head {
  const byLabel = [...Map.groupBy(wave, ({ label }) => label.text).values()].sort(
    (a, b) => b.length - a.length,
  )
  const typical = byLabel[0]?.[0]
  const text = byLabel.length === 1 ? (typical?.label.text ?? '') : ''
  return { text, phase: typical?.phase ?? '', at: wave[0]?.sent ?? 0 }
}

/** Joins neighboring waves that have the same named phase. */
function phasesOf(heads: readonly Head[]): Span[] {
  const starts = heads.flatMap(({ phase }, i) => (phase === '' || phase !== heads[i - 1]?.phase ? [i] : []))
  return starts.map((from, i) => [from, starts[i + 1] ?? heads.length])
}

/** The name of a phase that has a single wave replaces that wave's label. */
function headingsOf(heads: readonly Head[], phases: readonly Span[]): Heading[] {
  const names = phases.map((span): Heading => ({ text: heads[span[0]]!.phase, at: 0, span, isPhase: true }))
  const labels = heads
    .map(({ text, at }, i): Heading => ({ text, at, span: [i, i + 1], isPhase: false }))
    .filter(({ span }) => !names.some((name) => name.text !== '' && name.span.join() === span.join()))
  return [...names, ...labels].filter(({ text }) => text !== '')
}

/**
 * Returns the messages that can't be drawn as leaving just before they arrive, because that would hide a delay.
 * Such a flat arrow moves the sending past everything that happened while the message was in flight.
 */
export function heldArrows({ arrows, notes }: SpaceTime): Set<Arrow> {
  const isHeld = (arrow: Arrow): boolean => {
    if (arrow.ended === null || arrow.fate === 'lost') return false
    return (
      arrow.fate === 'late' ||
      notes.some((note) => mustFollowSending(note, arrow)) ||
      arrows.some((other) => overtakesOrCrosses(other, arrow))
    )
  }
  return new Set(arrows.filter(isHeld))
}

function isInFlight({ sent, ended }: Arrow, at: number | null): boolean {
  return at !== null && ended !== null && sent < at && at < ended
}

/** Returns whether the diagram would mislead if it showed the note before the message leaves. */
function mustFollowSending({ at, lane, kind }: Note, arrow: Arrow): boolean {
  // A wait, such as "50 ms later", is drawn before the arrivals that have the same time.
  if (kind === 'wait') return isInFlight(arrow, at) || at === arrow.ended
  // A node that sends and crashes in one step would seem to send while it is down.
  if (kind === 'crash' && lane === arrow.from && at === arrow.sent) return true
  if (!isInFlight(arrow, at)) return false
  // A sender that changes its value would seem to send the new one.
  if (lane === arrow.from) return true
  // A receiver would seem to crash or time out before its message was even sent.
  return lane === arrow.to && (kind === 'crash' || kind === 'timer')
}

/** Returns whether `other` arrives first, and either left later for the same lane or goes the opposite way. */
function overtakesOrCrosses(other: Arrow, arrow: Arrow): boolean {
  if (other.fate === 'lost' || !isInFlight(arrow, other.ended)) return false
  if (other.to === arrow.to) return other.sent > arrow.sent
  return other.to === arrow.from && other.from === arrow.to
}

export interface Moment {
  readonly at: number
  readonly arrived: readonly Arrow[]
  readonly notes: readonly Note[]
  readonly sent: readonly Arrow[]
}

/** Returns what happens at each time, in order. */
export function momentsOf({ arrows, notes, periods }: SpaceTime): Moment[] {
  const times = [
    ...arrows.flatMap(({ sent, ended }) => [sent, ended ?? sent]),
    ...notes.map(({ at }) => at),
    ...periods.flatMap(({ from, to }) => [from, to ?? from]),
  ]
  return [...new Set(times)]
    .sort((a, b) => a - b)
    .map((at) => ({
      at,
      arrived: arrows.filter(({ ended, fate }) => ended === at && fate !== 'lost'),
      notes: notes.filter((note) => note.at === at),
      sent: arrows.filter(({ sent }) => sent === at),
    }))
}
