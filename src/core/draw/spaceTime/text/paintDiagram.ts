/** Draws a space-time diagram as rows of text, with time running down. */

import { say } from '../../../base/text/language.ts'
import { commaList } from '../../../base/text/phrasing.ts'
import type { Arrow, Note, Period, SpaceTime } from '../../../base/views/spaceTime.ts'
import type { Line, Tone } from '../../../base/views/view.ts'
import { markSpan } from '../../pictures/nodeMarks.ts'
import { MARKS } from '../../timeline/marks.ts'
import { textWidth } from '../../wrap.ts'
import type { DiagramEvent } from '../events.ts'
import { arrowText, FATE_HUES, noteText, noteTone } from '../spaceTimeWords.ts'
import { type ArrowStep, orderStrokes, type Stroke } from './orderStrokes.ts'
import { arrowLabel, bar, extentOf, noteLabel, paintRow, type TextFrame, type Write } from './rowParts.ts'

/** Values that are longer than this together get a row each. */
const MAX_JOINED_VALUES = 44

export interface DiagramRow {
  /** The index of the step in which the row appears. */
  readonly step: number
  readonly strokes: readonly Stroke[]
  /** The notes in this row. Those of one stroke may take several rows. */
  readonly notes?: readonly Note[]
  /** Whether it only continues the text of the row above. */
  readonly isContinuation: boolean
  /** The sum for its texts. See `Write`. */
  readonly misfit: number
  /** Paints the row, with a label in the columns before `TextFrame.left`. */
  paint(label: string): Line
  /** Paints only the lanes, as they are above this row. */
  paintLanes(): Line
}

/** Takes a diagram from `saySpaceTime`. `ends` has the time at which each step ends. */
export function paintDiagram(
  diagram: SpaceTime,
  ends: readonly number[],
  frame: TextFrame,
  arrowStep: ArrowStep = 'arrival',
): DiagramRow[] {
  return paintStrokes(diagram, orderStrokes(diagram, ends, arrowStep), frame)
}

export function paintStrokes(diagram: SpaceTime, strokes: readonly Stroke[], frame: TextFrame): DiagramRow[] {
  const painter = new DiagramPainter(diagram, frame)
  for (const stroke of strokes) painter.add(stroke)
  return painter.rows.map(({ step, parts, lanes, rails }) => ({
    step,
    misfit: parts.flatMap(({ writes }) => writes).reduce((sum, { misfit = 0 }) => sum + misfit, 0),
    isContinuation: parts[0]!.isContinuation === true,
    strokes: parts.flatMap(({ stroke }) => stroke ?? []),
    notes: parts.flatMap(({ notes }) => notes ?? []),
    paint: (label) => paintRow(frame, label, [...lanes, ...rails, ...parts.flatMap(({ writes }) => writes)]),
    paintLanes: () => paintRow(frame, '', lanes),
  }))
}

interface Row {
  readonly step: number
  readonly lanes: readonly Write[]
  readonly rails: readonly Write[]
  readonly parts: Part[]
}

/** What one stroke puts into a row. */
interface Part {
  /** Null for the name of a phase, and for a further line of a text. */
  readonly stroke: Stroke | null
  readonly isContinuation?: boolean
  readonly notes?: readonly Note[]
  /** The lanes on which something happens. */
  readonly lanes: readonly string[]
  readonly writes: readonly Write[]
}

class DiagramPainter {
  readonly rows: Row[] = []
  /** The column of each message that is on a rail. */
  private readonly rails = new Map<Arrow, number>()
  /** The time of the latest notes on each lane, which says whether the lane is down. */
  private readonly times = new Map<string, number>()
  private readonly namedPhases = new Set<string>()
  private readonly isHistory: boolean
  /** The periods of each lane that may still matter, latest first. */
  private readonly periods: ReadonlyMap<string, Period[]>

  constructor(
    private readonly diagram: SpaceTime,
    private readonly frame: TextFrame,
  ) {
    this.isHistory = diagram.notes.some(({ mark }) => mark === 'ask')
    this.periods = Map.groupBy(
      diagram.periods.toSorted((a, b) => b.from - a.from),
      ({ lane }) => lane,
    )
  }

  add(stroke: Stroke): void {
    if (stroke.kind === 'notes') this.addNotes(stroke, stroke.event)
    else if (stroke.kind === 'landing') this.addLanding(stroke, stroke.arrow)
    else this.addSending(stroke)
  }

  private addNotes(stroke: Stroke, { lane, at, notes }: DiagramEvent): void {
    const lanes = lane === '' ? this.diagram.lanes : [lane]
    const room = this.frame.width - this.x(lane) - 2
    const facts = notes.filter(({ kind }) => kind !== 'violation')
    for (const { group, text } of noteTexts(facts, Math.min(room, MAX_JOINED_VALUES))) {
      const note = group.at(-1)!
      const { sign, tone } = MARKS[note.mark ?? 'write']
      const part = { stroke, notes: group, lanes }
      if (lane === '') {
        this.put(stroke, {
          ...part,
          writes: this.banner(text, note.kind === 'wait' ? 'dim' : noteTone(note)),
        })
        continue
      }
      const look = {
        sign,
        tone: note.kind === 'value' ? noteTone(note) : tone,
        wraps: note.kind === 'output' || note.mark === 'doubt',
      }
      const [first, ...rest] = noteLabel(this.frame, lane, text, look)
      this.put(stroke, { ...part, writes: [first!] })
      this.continue(stroke, rest)
    }
    const note = notes.find(({ kind }) => kind === 'violation')
    if (note) this.put(stroke, { stroke, notes: [note], lanes, writes: this.violation(lane) })
    // A wait comes before everything else that has its time, such as a restart.
    const isAhead = notes[0]?.kind === 'wait'
    if (!isAhead) for (const one of lanes) this.times.set(one, at)
  }

  private addSending(stroke: Stroke & { kind: 'sending' }): void {
    const { direct, railed } = stroke
    const shown = direct.find(({ fate }) => fate !== 'lost') ?? railed[0] ?? direct[0]!
    this.namePhase(stroke, shown)
    // A message shows its fate only where it meets it.
    const { text, tone } = direct.includes(shown) ? lookOf(shown) : lookOf({ ...shown, fate: 'plain' })
    const lanes = [shown.from, ...direct.map(({ to }) => to)]
    if (direct.some(({ from, to }) => from === to)) {
      const look = { sign: '●', tone, wraps: true }
      const [first, ...rest] = noteLabel(
        this.frame,
        shown.from,
        `${arrowText(shown)} ${say('(to itself)')}`,
        look,
      )
      this.put(stroke, { stroke, lanes, writes: [first!] })
      this.continue(stroke, rest)
      return
    }
    const from = this.x(shown.from)
    const heads = direct.map((arrow) => this.head(arrow, from))
    const turns: number[] = []
    for (const arrow of railed) turns.push(this.freeRail(arrow, turns))
    const stops = [...heads.map(({ x }) => x), ...turns]
    const [low, high] = [Math.min(from, ...stops), Math.max(from, ...stops)]
    const corner = (x: number): string => {
      if (x === low) return '╭'
      return x === high ? '╮' : '┬'
    }
    const [first, ...rest] = arrowLabel(this.frame, from, stops, text, tone)
    const writes = [
      bar(low, high, tone),
      first!,
      ...turns.map((x) => ({ x, text: corner(x), tone })),
      ...heads,
      { x: from, text: '●', tone },
    ]
    this.put(stroke, { stroke, lanes, writes })
    for (const [i, arrow] of railed.entries()) this.rails.set(arrow, turns[i]!)
    this.continue(stroke, rest)
  }

  private addLanding(stroke: Stroke, arrow: Arrow): void {
    const rail = this.rails.get(arrow)!
    const head = this.head(arrow, rail)
    const { text, tone } = lookOf(arrow)
    const [first, ...rest] = arrowLabel(this.frame, rail, [head.x], text, tone)
    const writes = [bar(rail, head.x, tone), first!, head, { x: rail, text: head.x > rail ? '╰' : '╯', tone }]
    this.put(stroke, { stroke, lanes: [arrow.to], writes })
    this.rails.delete(arrow)
    this.continue(stroke, rest)
  }

  /** Gives each further line of a text a row of its own. */
  private continue(stroke: Stroke, lines: readonly Write[]): void {
    const { lanes } = this.diagram
    for (const line of lines)
      this.put({ ...stroke, startsRow: true }, { stroke: null, isContinuation: true, lanes, writes: [line] })
  }

  private namePhase(stroke: Stroke, { phase }: Arrow): void {
    if (phase === undefined || this.namedPhases.has(phase)) return
    this.namedPhases.add(phase)
    this.put(stroke, { stroke: null, lanes: this.diagram.lanes, writes: this.banner(phase, 'warn') })
  }

  /** A text about the whole system is on a line across all lanes, or it would read as the first lane's. */
  private banner(text: string, tone: Tone): Write[] {
    if (this.frame.hasMarginNotes) return [{ x: this.frame.left, text: ` ${text} `, tone }]
    const { lanes } = this.diagram
    const [first, last] = [this.x(lanes[0]!), this.x(lanes.at(-1)!)]
    const [dash, ruleTone] = tone === 'violation' ? (['━', 'bad'] as const) : (['╌', 'dim'] as const)
    const rails = [...this.rails.values()].map((x): Write => ({ x, text: '┆', tone: 'accent' }))
    const rule = { x: first, text: dash.repeat(last - first + 1), tone: ruleTone }
    return [rule, ...rails, { x: first + 2, text: ` ${text} `, tone }]
  }

  /** The exclamation mark stands on the lane. */
  private violation(lane: string): Write[] {
    const { text, tone } = markSpan('violation')
    if (lane === '') return this.banner(text, tone)
    return [{ x: Math.min(this.x(lane) - 1, this.frame.width - textWidth(text)), text, tone }]
  }

  private head(arrow: Arrow, from: number): Write {
    const to = this.x(arrow.to)
    const tip = from < to ? '▶' : '◀'
    return { x: to - Math.sign(to - from), text: arrow.fate === 'lost' ? '✗' : tip, tone: lookOf(arrow).tone }
  }

  /** Notes are written to the right of a lane, so a rail prefers the columns to the left of one. */
  private freeRail({ from, to }: Arrow, taken: readonly number[]): number {
    const { left, width, columns } = this.frame
    const best = Math.max(this.x(from), this.x(to)) - 3
    const used = [...this.rails.values(), ...taken]
    const isFree = (x: number): boolean =>
      !used.includes(x) && [...columns.values()].every((lane) => Math.abs(lane - x) > 1)
    for (let x = best; x >= left; x--) if (isFree(x)) return x
    for (let x = best + 1; x < width; x++) if (isFree(x)) return x
    return best
  }

  /** Adds a part to the last row if it has nothing to do with what is there, and otherwise to a new one. */
  private put({ step, startsRow }: Stroke, part: Part): void {
    const last = this.rows.at(-1)
    if (last?.step === step && !startsRow && last.parts.every((other) => areApart(other, part))) {
      last.parts.push(part)
      return
    }
    const lanes = this.diagram.lanes.filter((lane) => this.hasLine(lane))
    this.rows.push({
      step,
      lanes: lanes.map((lane) => ({ x: this.x(lane), text: '│', tone: 'dim' })),
      rails: [...this.rails.values()].map((x) => ({ x, text: '┆', tone: 'accent' })),
      parts: [part],
    })
  }

  /** A node has no line while it is down. In a history, a client has one only while it waits. */
  private hasLine(lane: string): boolean {
    const at = this.times.get(lane) ?? Number.NEGATIVE_INFINITY
    const periods = this.periods.get(lane) ?? []
    while ((periods.at(-1)?.to ?? Infinity) <= at) periods.pop()
    const begun = periods.slice(periods.findLastIndex(({ from }) => from > at) + 1)
    const current = begun.filter(({ to }) => to === null || at < to)
    if (current.some(({ kind }) => kind === 'down')) return false
    return current.some(({ kind }) => kind === 'waits') || !this.isHistory
  }

  private x(lane: string): number {
    return this.frame.columns.get(lane) ?? this.frame.left
  }
}

function areApart(a: Part, b: Part): boolean {
  const [first, second] = [extentOf(a.writes), extentOf(b.writes)]
  return (
    (first.end < second.start || second.end < first.start) && !a.lanes.some((lane) => b.lanes.includes(lane))
  )
}

/** The cross at the end of a lost message already says that it is lost. */
function lookOf(arrow: Arrow): { text: string; tone: Tone } {
  return {
    text: arrow.fate === 'lost' ? arrow.label.text : arrowText(arrow),
    tone: FATE_HUES[arrow.fate] ?? 'accent',
  }
}

/** Returns the text of each row of notes. The values that change together share a row, if they fit. */
function noteTexts(notes: readonly Note[], room: number): { group: Note[]; text: string }[] {
  const groups = Map.groupBy(notes, (note) => (note.kind === 'value' ? note.kind : note))
  return [...groups.values()].flatMap((group) => {
    const text = commaList(group.map(noteText))
    if (textWidth(text) <= room) return [{ group, text }]
    return group.map((note) => ({ group: [note], text: noteText(note) }))
  })
}
