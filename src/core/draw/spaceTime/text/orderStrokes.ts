/**
 * Orders the parts of a diagram for text, where an arrow can't slant. A message takes a single row if that keeps the
 * rules in `events.ts`. Otherwise it leaves onto a *rail*, a dotted vertical line, and arrives in a later row.
 */
import type { Arrow, SpaceTime } from '../../../base/views/spaceTime.ts'
import { type DiagramEvent, eventsOf, isSpontaneous, stepAt } from '../events.ts'

type Content =
  | { readonly kind: 'notes'; readonly event: DiagramEvent }
  /** The copies of one message. The `direct` ones end in the same row, and the others go onto rails. */
  | { readonly kind: 'sending'; readonly direct: readonly Arrow[]; readonly railed: readonly Arrow[] }
  /** The end of a rail, where its message arrives or is lost. */
  | { readonly kind: 'landing'; readonly arrow: Arrow }

/** Something to draw. It appears in the step with the index `step`. */
export type Stroke = Content & { readonly step: number; readonly startsRow: boolean }

/** The step that draws a message that takes a single row. A trace lists arrivals, but a narration tells of the sending. */
export type ArrowStep = 'sending' | 'arrival'

/** `ends` has the time at which each step ends. Messages that stay in flight are left out. */
export function orderStrokes(diagram: SpaceTime, ends: readonly number[], arrowStep: ArrowStep): Stroke[] {
  const arrows = diagram.arrows.filter(({ ended }) => ended !== null)
  return new StrokeOrder({ ...diagram, arrows }, ends, arrowStep).all()
}

class StrokeOrder {
  private readonly strokes: Stroke[] = []
  private readonly events: readonly DiagramEvent[]
  /** The messages that have been sent but not drawn, with their events. They wait in the hope of a single row. */
  private readonly waiting = new Map<Arrow, DiagramEvent>()
  private readonly onRails = new Set<Arrow>()
  /** The messages that are drawn up to their receiver in the step that sent them. */
  private readonly ahead = new Set<Arrow>()
  /** The index of the first event that isn't completely drawn. */
  private next = 0
  private step = 0

  constructor(
    private readonly diagram: SpaceTime,
    private readonly ends: readonly number[],
    private readonly arrowStep: ArrowStep,
  ) {
    this.events = eventsOf(diagram)
  }

  all(): Stroke[] {
    const losses = this.diagram.arrows
      .filter(({ fate }) => fate === 'lost')
      .sort((a, b) => a.ended! - b.ended!)
    for (const event of this.events) {
      while (losses.length > 0 && precedes(losses[0]!, event)) this.addLoss(losses.shift()!)
      this.addEvent(event)
      this.next++
    }
    for (const arrow of losses) this.addLoss(arrow)
    return this.strokes
  }

  private addEvent(event: DiagramEvent): void {
    this.moveTo(event.at)
    const startsRow = isSpontaneous(event, this.diagram)
    for (const [arrow, source] of this.waiting)
      if (this.mustPrecede(source, event) || this.skipsStep(arrow))
        this.addSendings(this.waitingOn(arrow.from), [])
    for (const arrow of event.received) this.addEnd(arrow)
    if (event.notes.length > 0) this.add({ kind: 'notes', event }, this.step, startsRow)
    for (const arrow of event.sent) this.waiting.set(arrow, event)
  }

  private addLoss(arrow: Arrow): void {
    this.moveTo(arrow.ended!)
    this.addEnd(arrow)
  }

  /** Enters the step that includes a time, and first draws the messages that show in an earlier one. */
  private moveTo(at: number): void {
    this.step = stepAt(this.ends, at)
    for (const { from, sent } of this.waiting.keys()) {
      const own = this.waitingOn(from)
      if (stepAt(this.ends, sent) < this.step && own.every((arrow) => this.showsEarly(arrow)))
        this.addSendings(own, [])
    }
  }

  /** Returns whether the waiting messages of `source` have to leave above `event`. */
  private mustPrecede(source: DiagramEvent, event: DiagramEvent): boolean {
    if (event.lane === '') return true
    if (event.received.some((arrow) => source.sent.includes(arrow))) return false
    if (event.lane === source.lane) return true
    // A message that was drawn later would hide that it was in flight during a timeout, a fault or a request.
    if (isSpontaneous(event, this.diagram)) return true
    // A request that was drawn later would seem to follow operations with which it is concurrent.
    return isInvisible(source) && isSpontaneous(source, this.diagram)
  }

  /** Returns whether a message was sent in an earlier step of the narration, and stays in flight throughout this one. */
  private skipsStep({ sent, ended }: Arrow): boolean {
    return (
      sent > this.diagram.start &&
      stepAt(this.ends, sent) < this.step &&
      this.step < stepAt(this.ends, ended!)
    )
  }

  /** Draws the arrival or loss of a message. If it hasn't left yet, its whole broadcast leaves now. */
  private addEnd(arrow: Arrow): void {
    if (this.waiting.has(arrow)) {
      const own = this.waitingOn(arrow.from)
      const copies = own.filter((one) => one.label.text === arrow.label.text)
      this.addSendings(copies.some(({ from, to }) => from === to) ? own : copies, [])
    }
    if (!this.onRails.delete(arrow)) return
    if (arrow.fate !== 'lost') this.addSendings(this.waitingOn(arrow.to), [])
    this.add({ kind: 'landing', arrow }, this.step, false)
  }

  /** Draws messages of one event. No arrow may end on a `busy` lane, whose own messages have yet to be drawn. */
  private addSendings(arrows: readonly Arrow[], busy: readonly string[]): void {
    const source = arrows[0] && this.waiting.get(arrows[0])
    if (source === undefined) return
    const direct = arrows.filter((arrow) => this.canEndNow(arrow) && !busy.includes(arrow.to))
    for (const arrow of arrows) this.waiting.delete(arrow)
    const receivers = direct.filter(({ fate }) => fate !== 'lost').map(({ to }) => to)
    for (const lane of receivers) this.addSendings(this.waitingOn(lane), [...busy, source.lane, ...receivers])

    const startsRow = isInvisible(source) && isSpontaneous(source, this.diagram)
    for (const row of rowsOf(arrows, direct)) {
      const railed = row.filter((arrow) => !direct.includes(arrow))
      for (const arrow of railed) this.onRails.add(arrow)
      const whole = row.filter((arrow) => direct.includes(arrow))
      const step = whole.every((arrow) => this.showsEarly(arrow)) ? stepAt(this.ends, source.at) : this.step
      if (step < this.step) for (const arrow of whole) this.ahead.add(arrow)
      this.add({ kind: 'sending', direct: whole, railed }, step, startsRow)
    }
  }

  /** An unusual fate mustn't be given away, and no step has sent a message that is in flight from the start. */
  private showsEarly({ fate, sent }: Arrow): boolean {
    return this.arrowStep === 'sending' && fate === 'plain' && stepAt(this.ends, sent) > 0
  }

  /** Returns whether the end of a message may move up to the current row, past the events before it. */
  private canEndNow(arrow: Arrow): boolean {
    if (stepAt(this.ends, arrow.ended!) !== this.step) return false
    const isRequest = isInvisible(this.waiting.get(arrow)!)
    for (let i = this.next; i < this.events.length; i++) {
      const event = this.events[i]!
      if (event.received.includes(arrow) || precedes(arrow, event)) return true
      if (event.lane === arrow.to && !this.isDrawn(event)) return false
      if (isSpontaneous(event, this.diagram) && !(isRequest && isInvisible(event))) return false
    }
    return true
  }

  /** Returns whether an event is only the arrival of messages that are already drawn. */
  private isDrawn({ received, notes, sent }: DiagramEvent): boolean {
    return notes.length === 0 && sent.length === 0 && received.every((arrow) => this.ahead.has(arrow))
  }

  private waitingOn(lane: string): Arrow[] {
    return [...this.waiting.keys()].filter(({ from }) => from === lane)
  }

  private add(content: Content, step: number, startsRow: boolean): void {
    this.strokes.push({ ...content, step: Math.max(step, this.strokes.at(-1)?.step ?? 0), startsRow })
  }
}

/** Returns whether nothing shows an event but the arrows that leave it, as for a client's request. */
function isInvisible({ received, notes }: DiagramEvent): boolean {
  return received.length === 0 && notes.length === 0
}

/** Returns whether a message ends before an event. Of those at the same time, only a violation follows a loss. */
function precedes({ ended }: Arrow, { at, notes }: DiagramEvent): boolean {
  return ended! < at || (ended === at && notes[0]?.kind === 'violation')
}

/** Groups copies into rows. Rails come first, and a message that its own sender receives comes last, by itself. */
function rowsOf(arrows: readonly Arrow[], direct: readonly Arrow[]): Arrow[][] {
  const isLoop = (arrow: Arrow): boolean => arrow.from === arrow.to && direct.includes(arrow)
  // A rail shows its fate where it lands, and a lost copy ends in a cross, so neither needs a label of its own.
  const hasOwnLabel = (arrow: Arrow): boolean => direct.includes(arrow) && arrow.fate !== 'lost'
  const labelOf = (arrow: Arrow): string => `${arrow.label.text}:${hasOwnLabel(arrow) ? arrow.fate : 'plain'}`
  const rows: Arrow[][] = []
  for (const arrow of [...arrows.filter((one) => !direct.includes(one)), ...direct]) {
    if (isLoop(arrow)) continue
    const row = rows.find((others) =>
      others.every(
        (one) => labelOf(one) === labelOf(arrow) && !(one.to === arrow.to && direct.includes(one)),
      ),
    )
    if (row === undefined) rows.push([arrow])
    else row.push(arrow)
  }
  return [...rows, ...arrows.filter(isLoop).map((arrow) => [arrow])]
}
