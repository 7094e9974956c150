/** Records the events on the lanes of a space-time diagram: faults, picks, timers that had a visible effect, and outputs. */

import { label, sentence, shortened } from '../../base/text/localizableText.ts'
import type { Arrow, Note } from '../../base/views/spaceTime.ts'
import type { TimelineRow } from '../../base/views/view.ts'
import { actorOf } from '../../world/actors.ts'
import type { StepRecord } from '../../world/draft.ts'
import { hasFaultyLink } from '../../world/faults/links.ts'
import type { World } from '../../world/world.ts'
import type { Trace } from '../live/chronicle.ts'
import { withPicks } from '../timeline/forScreen.ts'
import { timelineOf } from '../timeline/timeline.ts'
import { isLeftToArrows } from './recordArrows.ts'
import { rowNote } from './timelineDiagram.ts'
import { MAX_NOTE_LENGTH } from './valueNotes.ts'

/** The contents of a diagram so far. */
export interface Drawn {
  readonly from: number
  readonly to: number
  /** Whether the author has chosen what to show. */
  readonly isSelected: boolean
  readonly hasAllTimers: boolean
  readonly arrows: readonly Arrow[]
  readonly values: readonly Note[]
}

/** A row of the run's timeline, with the step that drew it. */
interface Event {
  readonly row: TimelineRow
  readonly step: StepRecord
  /** The number of the step. */
  readonly at: number
  readonly before: World
}

export function eventNotes({ model, worlds, moments }: Trace, drawn: Drawn): Note[] {
  const { from, to } = drawn
  const { rows } = withPicks(timelineOf(model, moments.slice(from, to), { labels: 'time' }))
  const events = rows.map((row): Event => {
    const index = from + row.step
    return { row, step: moments[index]!, at: index + 1, before: worlds[index]! }
  })
  return [
    ...model.cluster.names.flatMap((lane) => openingFault(worlds[from]!, lane, from) ?? []),
    ...events.filter((event) => isWorthNoting(event, drawn)).map((event) => noteOf(event, drawn)),
  ]
}

/** Returns the fault that a running node already has when the diagram opens. */
function openingFault({ nodes, traitors }: World, lane: string, at: number): Note | null {
  const note = { at, lane, kind: 'event', hue: 'bad' } as const
  const { up, paused } = nodes[lane]!
  if (!up) return null
  if (paused) return { ...note, mark: 'pause', label: label('paused'), hue: 'warn' }
  return traitors.includes(lane) ? { ...note, mark: 'lie', label: label('Byzantine') } : null
}

function isWorthNoting(event: Event, drawn: Drawn): boolean {
  const { what, effect } = event.row
  const { choice } = event.step
  if (what.kind === 'message' || (what.kind === 'note' && isLeftToArrows(choice.kind))) return false
  if (what.kind === 'note' && what.about === 'repair') return hasFaults(event.before)
  // A lie is an arrow too, unless it withholds a message.
  if (choice.kind === 'lie') return choice.body === null
  if (what.kind === 'mark' && what.mark === 'timer')
    return drawn.hasAllTimers || hasVisibleEffect(event, drawn)
  // A row that is no handler's effect is the step's own fault, or else its pick.
  if (effect === undefined) return what.kind !== 'mark' || what.mark !== 'log' || !drawn.isSelected
  return !drawn.isSelected && what.kind === 'mark' && what.mark !== 'log'
}

function hasFaults(state: World): boolean {
  return hasFaultyLink(state) || Object.values(state.nodes).some(({ up, paused }) => !up || paused)
}

function hasVisibleEffect(event: Event, drawn: Drawn): boolean {
  const showsOutput = !drawn.isSelected && event.step.outputs.length > 0
  return (
    showsOutput ||
    drawn.values.some(({ at }) => at === event.at) ||
    drawn.arrows.some(({ sent }) => sent === event.at)
  )
}

function noteOf({ row: { what }, step, at }: Event, { isSelected, hasAllTimers }: Drawn): Note {
  const note = rowNote(what, at)
  let text = note.label
  // A timer's name is internal, so a figure that chooses what to show leaves it out.
  if (note.kind === 'timer')
    text = isSelected && !hasAllTimers ? sentence`timer fires` : sentence`timer: ${text}`
  // The arrow alone would suggest that the message was processed.
  const isInterrupted = note.mark === 'crash' && step.choice.kind === 'deliver'
  if (isInterrupted && !step.lostWrites) text = sentence`crash midway`
  return {
    ...note,
    label: what.kind === 'note' ? text : shortened(text, MAX_NOTE_LENGTH),
    lane: note.lane || (actorOf(step.choice) ?? ''),
  }
}
