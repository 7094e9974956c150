/** Measures what every attempt at a downward layout has in common: the lanes, and the labels of each event. */
import type { Arrow, SpaceTime } from '../../../base/views/spaceTime.ts'
import { type DiagramEvent, eventsOf, stepAt } from '../events.ts'
import { DiagramLayout, type Label, noteLabel, textLabel } from './diagramLayout.ts'

const MAX_GAP = 230
const MAX_NAME = 130

export class DownPlan {
  readonly events: readonly DiagramEvent[]
  /** The distance between two lanes. */
  readonly gap: number
  readonly names: readonly Label[]
  /** The height of the lanes' names. */
  readonly top: number
  readonly sources = new Map<Arrow, DiagramEvent>()
  /** A message that never arrives has no entry. */
  readonly targets = new Map<Arrow, DiagramEvent>()
  /** The notes of each event, stacked downward from a height of 0. */
  readonly stacks = new Map<DiagramEvent, readonly Label[]>()

  constructor(
    readonly diagram: SpaceTime,
    readonly width: number,
    private readonly ends: readonly number[],
  ) {
    const layout = new DiagramLayout(width, 'y')
    this.events = eventsOf(diagram)
    this.gap = Math.min(MAX_GAP, width / diagram.lanes.length)
    this.names = diagram.lanes.map((lane) =>
      layout.drop(
        layout.centered(
          { ...textLabel(diagram.headings?.get(lane) ?? lane, 0, MAX_NAME), look: 'sd-name' },
          this.x(lane),
          1,
        ),
      ),
    )
    this.top = layout.bottom + 3
    for (const event of this.events) {
      for (const arrow of event.sent) this.sources.set(arrow, event)
      for (const arrow of event.received) this.targets.set(arrow, event)
      const stack: Label[] = []
      for (const label of this.labelsOf(event)) {
        const above = stack.at(-1)
        stack.push(layout.centered(label, this.x(event.lane), above ? above.y + above.h : 0))
      }
      this.stacks.set(event, stack)
    }
  }

  /** The whole system's events are centered. */
  x(lane: string): number {
    const { lanes } = this.diagram
    const offset = lanes.includes(lane) ? lanes.indexOf(lane) - (lanes.length - 1) / 2 : 0
    return Math.round(this.width / 2 + offset * this.gap)
  }

  stepAt(at: number): number {
    return stepAt(this.ends, at)
  }

  /** Notes that stand side by side keep to their own column, unless they would wrap too often. */
  private labelsOf(event: DiagramEvent): Label[] {
    const { gap, width } = this
    if (event.lane === '') return event.notes.map((note) => noteLabel(note, width - 8))
    const room = this.hasNeighbor(event) ? gap - 6 : 1.45 * gap
    return event.notes.map((note) => {
      const snug = noteLabel(note, Math.min(room, width - 2))
      return snug.lines.length <= 2 ? snug : noteLabel(note, Math.min(1.7 * gap, width - 2))
    })
  }

  /** The opening state is drawn side by side, and so are the receivers of a broadcast. */
  private hasNeighbor({ at, lane, received: [arrow] }: DiagramEvent): boolean {
    if (arrow === undefined) return at === this.diagram.start
    const isBeside = ({ to }: Arrow): boolean =>
      to !== lane && Math.abs(this.x(to) - this.x(lane)) < 1.5 * this.gap
    return this.sources.get(arrow)?.sent.some(isBeside) ?? false
  }
}
