/**
 * Divides a space-time diagram into events, from which both the text and the SVG are laid out. Both keep four rules:
 *
 * - **Order:** the events of a lane are drawn in their real order.
 * - **Origin:** an arrow leaves the event that sent it, and ends at the one that received it.
 * - **Clock:** a spontaneous event is never above an earlier event of any lane. Otherwise a stale read could look
 *   concurrent with the write that it misses.
 * - **Steps:** no step of the narration is above an earlier one. In text, a figure's arrow may reach its receiver early.
 */
import type { Arrow, Note, SpaceTime } from '../../base/views/spaceTime.ts'

/** Everything that one lane does at one time. An event with an empty `lane` concerns the whole system. */
export interface DiagramEvent {
  readonly lane: string
  readonly at: number
  readonly received: Arrow[]
  readonly notes: Note[]
  readonly sent: Arrow[]
}

/** The order of the events that have the same time. A handler runs before the crash that interrupts it. */
const PHASES = ['wait', 'system', 'handler', 'crash', 'violation'] as const
type Phase = (typeof PHASES)[number]

/** Returns the events in the order in which they happened. */
export function eventsOf({ arrows, notes }: SpaceTime): DiagramEvent[] {
  const events = new Map<string, DiagramEvent & { readonly rank: number }>()
  const eventAt = (lane: string, at: number, phase: Phase): DiagramEvent => {
    const key = `${at} ${phase} ${lane}`
    const event = events.get(key) ?? {
      lane,
      at,
      rank: PHASES.indexOf(phase),
      received: [],
      notes: [],
      sent: [],
    }
    events.set(key, event)
    return event
  }
  for (const arrow of arrows)
    if (arrow.ended !== null && arrow.fate !== 'lost')
      eventAt(arrow.to, arrow.ended, 'handler').received.push(arrow)
  for (const note of notes) eventAt(note.lane, note.at, findPhase(note, notes)).notes.push(note)
  for (const arrow of arrows) eventAt(arrow.from, arrow.sent, 'handler').sent.push(arrow)
  return [...events.values()].sort((a, b) => a.at - b.at || a.rank - b.rank)
}

/** A violation on a lane belongs to that lane's last event at its time. */
function findPhase({ kind, lane, at }: Note, all: readonly Note[]): Phase {
  if (kind === 'violation' && lane !== '')
    return all.some((one) => one.kind === 'crash' && one.lane === lane && one.at === at) ? 'crash' : 'handler'
  if (kind === 'wait' || kind === 'crash' || kind === 'violation') return kind
  return lane === '' ? 'system' : 'handler'
}

/** Returns whether no arrow causes the event, as for a request, a timer or a fault. The opening state is no event. */
export function isSpontaneous({ received, at }: DiagramEvent, { start }: SpaceTime): boolean {
  return received.length === 0 && at > start
}

/** Returns the index of the step that includes a time. `ends` has the time at which each step ends. */
export function stepAt(ends: readonly number[], at: number): number {
  const index = ends.findIndex((end) => at <= end)
  return index < 0 ? ends.length : index
}
