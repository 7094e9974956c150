/** Draws a selection of a trace's steps on the lanes that they use, with a summary line for each gap. */
import { phrase, say, sayEvent, t } from '../../../src/core/base/text/language.ts'
import { data } from '../../../src/core/base/text/localizableText.ts'
import { count } from '../../../src/core/base/verdict.ts'
import {
  type Line,
  lineText,
  type Mark,
  plain,
  type TimelineView,
  type Tone,
  toned,
} from '../../../src/core/base/views/view.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { withSendRemark } from '../../../src/core/draw/timeline/earlierSends.ts'
import { MARKS } from '../../../src/core/draw/timeline/marks.ts'
import { cutLine, lineWidth, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import {
  type DrawnStep,
  isCrash,
  isDiskNote,
  isLate,
  lanesIn,
  lanesOfEvent,
  type RowEvent,
  type TimelineFocus,
} from './drawnSteps.ts'

export const WRONG_SIGN = '✗'
const MARKED_SIGN = '▶'
const OWN_LABELS = [phrase('(your code)'), phrase('(you)')]

/** The distance between two lanes, in columns. */
const LANE_GAP = { min: 10, max: 28 }
/** The gutter holds a sign, a space, the step's label and another space. */
const GUTTER_WITHOUT_LABEL = 3
const MIN_LABEL_WIDTH = 2
const RIGHT_MARGIN = 2
/** The gutter and the right margin together, as estimated before the labels are known. */
const USUAL_MARGINS = 9
/** The number of further rows for a long text. A specification's texts are long because every field counts. */
const MAX_CONTINUED = { protocol: 1, specification: 3 }
const CONTINUED_INDENT = 2

/**
 * This timeline points out one mistake, so it departs from the usual `MARKS`: only the mistake is red, and an output
 * looks like a value in a lesson's figure, because it may be the mistake. The marks that aren't listed look like a
 * log entry.
 */
const FAILURE_MARKS: { readonly [mark in Mark]?: { readonly sign: string; readonly tone: Tone } } = {
  crash: { ...MARKS.crash, tone: 'fault' },
  lie: { ...MARKS.lie, tone: 'fault' },
  output: { sign: '■', tone: 'plain' },
  restart: { ...MARKS.restart, tone: 'plain' },
  pause: { ...MARKS.pause, tone: 'fault' },
  resume: { ...MARKS.resume, tone: 'plain' },
  timer: { ...MARKS.timer, tone: 'plain' },
  throw: MARKS.throw,
}

/** What happens to a text that is too long for its row. The marked step's texts always wrap. */
type LongTexts = 'wrap' | 'cut'

/** The part of a row that is free for its text. */
interface Room {
  readonly x: number
  readonly width: number
  readonly isRightAligned: boolean
  readonly isOnArrow?: boolean
}

export function maxLanes(width: number): number {
  return 1 + Math.floor((width - USUAL_MARGINS) / LANE_GAP.min)
}

export class StepGrid {
  /** The column of each lane. */
  private readonly columns: ReadonlyMap<string, number>
  /** The column after the gutter. */
  private readonly left: number
  private readonly maxContinued: number

  constructor(
    view: TimelineView,
    private readonly chosen: readonly DrawnStep[],
    private readonly focus: TimelineFocus,
    /** Whether a gap gets no row of its own, so that only the labels show it. */
    private readonly isDense = false,
  ) {
    const lanes = lanesIn(view, chosen, focus)
    const isSpecification = view.gap !== undefined
    this.left = GUTTER_WITHOUT_LABEL + Math.max(MIN_LABEL_WIDTH, ...chosen.map(({ label }) => label.length))
    this.maxContinued = isSpecification ? MAX_CONTINUED.specification : MAX_CONTINUED.protocol
    const room = focus.width - this.left - RIGHT_MARGIN
    const gap = Math.min(view.gap ?? LANE_GAP.max, Math.floor(room / Math.max(1, lanes.length - 1)))
    this.columns = new Map(lanes.map((lane, i) => [lane, this.left + i * gap]))
  }

  /** Draws the chosen steps, and summarizes the rest of `all` between them. */
  lines(all: readonly DrawnStep[], longTexts: LongTexts): Line[] {
    const lines = [this.heading()]
    let gapStart = 0
    for (const one of this.chosen) {
      const index = all.findIndex(({ step }) => step === one.step)
      lines.push(...this.gapSummary(all, gapStart, index))
      lines.push(...one.rows.flatMap((_, i) => this.row(one, i, longTexts)))
      gapStart = index + 1
    }
    return [...lines, ...this.gapSummary(all, gapStart, all.length)]
  }

  /** Summarizes `all.slice(start, end)`, as in `… 7 steps, n1 crashes`. */
  private gapSummary(all: readonly DrawnStep[], start: number, end: number): Line[] {
    const hidden = all.slice(start, end)
    const last = hidden.at(-1)
    if (last === undefined || this.isDense) return []
    // Subtracting the numbers also counts the steps that have no rows.
    const steps = last.step - (all[start - 1]?.step ?? 0)
    if (steps <= 0) return []
    const late = hidden.filter(isLate).length
    const crash = hidden.flatMap(({ rows }) => rows).find(isCrash)
    const summary = [
      ...plain(' '.repeat(this.left)),
      ...toned('dim', `… ${say(count(steps, 'step'))}`),
      ...toned('fault', crash ? t(', {node} crashes', { node: crash.lane }) : ''),
      ...toned('dim', late > 0 ? t(', {n} late', { n: late }) : ''),
    ]
    return [cutLine(summary, this.focus.width)]
  }

  /** Names the lanes, with the longest label for the learner's that leaves every name whole. */
  private heading(): Line {
    const headings = [...OWN_LABELS.map((label) => t(label)), ''].map((label) => this.laneNames(label))
    const fitting = headings.find((names) => names.every(({ name, room }) => lineWidth(name) <= room))
    const canvas = new Canvas(this.focus.width, 1)
    for (const { name, x, room } of fitting ?? headings.at(-1)!)
      canvas.put(x, 0, cutLine(name, Math.max(2, room)))
    return canvas.lines()[0]!
  }

  private laneNames(label: string): { readonly name: Line; readonly x: number; readonly room: number }[] {
    const { own = [], width } = this.focus
    const placed = [...this.columns].map(([lane, x]) => {
      const name = own.includes(lane) ? toned('you', `${lane} ${label}`.trim()) : toned('strong', lane)
      return { name, x: Math.min(x, width - lineWidth(name)) }
    })
    return placed.map((one, i) => ({ ...one, room: (placed[i + 1]?.x ?? Infinity) - one.x - 1 }))
  }

  private row(one: DrawnStep, index: number, longTexts: LongTexts): Line[] {
    const english = withLossNamed(one.rows[index]!)
    const what = sayEvent(english)
    const isFirst = index === 0
    const isCause = isDiskNote(what) && [this.focus.wrong, this.focus.handler].includes(one.step)
    const tone = isCause || (isFirst && one.step === this.focus.wrong) ? 'bad' : toneOf(what)
    const canvas = new Canvas(this.focus.width, 1)
    for (const x of this.columns.values()) canvas.set(x, 0, '│', 'dim')
    if (isFirst) canvas.put(0, 0, this.gutter(one))
    const room =
      what.kind === 'message' ? this.paintArrow(canvas, what, tone) : this.paintSign(canvas, what, tone, one)

    // The writes that a crash lost explain what follows, so they are never shortened.
    const isLostWrite = isDiskNote(english) && isCrash(one.rows[index - 1])
    const wraps = longTexts === 'wrap' || one.step === this.focus.wrong || isDiskNote(english)
    const text = remarked(sayEvent(withoutCaret(english)), room.width)
    const { head, rest } = wraps ? splitText(text, room.width) : cutText(text, room.width)
    this.paintText(canvas, head, room, tone)
    return [...canvas.lines(), ...this.continued(rest, tone, isLostWrite ? Infinity : this.maxContinued)]
  }

  private gutter({ step, label }: DrawnStep): Line {
    const padded = label.padStart(this.left - GUTTER_WITHOUT_LABEL)
    return step === this.focus.wrong ? toned('bad', `${MARKED_SIGN} ${padded}`) : toned('dim', `  ${padded}`)
  }

  /** Paints a text on its arrow, or else with a space on either side, which separates it from the lanes under it. */
  private paintText(canvas: Canvas, text: string, room: Room, tone: Tone): void {
    const spare = room.width - textWidth(text)
    const inset = room.isOnArrow && spare > 1 ? 1 : 0
    const x = room.x + (room.isRightAligned ? spare - inset : inset)
    canvas.put(x, 0, toned(tone, text))
    if (room.isOnArrow) return
    if (x > this.left) canvas.set(x - 1, 0, ' ', tone)
    canvas.set(x + textWidth(text), 0, ' ', tone)
  }

  /** Wraps the rest of a text into at most `maxRows` rows. */
  private continued(text: string, tone: Tone, maxRows: number): Line[] {
    if (text === '') return []
    const { width } = this.focus
    const margin = plain(' '.repeat(this.left + CONTINUED_INDENT))
    const lines = wrapSpans(toned(tone, text), width, { first: margin, rest: margin })
    if (lines.length <= maxRows) return lines
    // Overfilling the last row makes `cutLine` end it with an ellipsis.
    const overfull = [...lines[maxRows - 1]!, ...toned(tone, ' '.repeat(width))]
    return [...lines.slice(0, maxRows - 1), cutLine(overfull, width)]
  }

  /** Paints an arrow, and returns the room for its text: on the arrow if it fits there, or else beside it. */
  private paintArrow(canvas: Canvas, what: RowEvent & { kind: 'message' }, tone: Tone): Room {
    const [from, to] = [this.columns.get(what.from)!, this.columns.get(what.to)!]
    const [low, high] = from < to ? [from, to] : [to, from]
    for (let x = low + 1; x < high; x++) canvas.set(x, 0, canvas.at(x, 0) === '│' ? '┼' : '─', tone)
    const head = from < to ? '▶' : '◀'
    canvas.set(to + Math.sign(from - to), 0, what.fate === 'lost' ? '✗' : head, tone)
    canvas.set(from, 0, '●', tone)
    const inside = { x: low + 2, width: high - low - 3, isRightAligned: from > to, isOnArrow: true }
    const rooms = [inside, ...this.beside(low, high)]
    return bestRoom(rooms, remarked(what, Math.max(...rooms.map(({ width }) => width))))
  }

  /** Paints a mark's sign, and returns the room for its text. A note has no sign. */
  private paintSign(
    canvas: Canvas,
    what: Exclude<RowEvent, { kind: 'message' }>,
    tone: Tone,
    one: DrawnStep,
  ): Room {
    if (what.kind === 'note') return this.noteRoom(what, one)
    const x = this.columns.get(what.lane) ?? this.left
    canvas.set(x, 0, lookOf(what.mark).sign, tone)
    return bestRoom(this.beside(x, x), what.text)
  }

  /** A note about a disk goes beside the lane of the step's node, if it fits. Any other gets the whole row. */
  private noteRoom(note: RowEvent, { rows: [event] }: DrawnStep): Room {
    const wholeRow = { x: this.left, width: this.focus.width - this.left, isRightAligned: false }
    const x = this.columns.get(lanesOfEvent(event!).at(-1) ?? '')
    // A note would otherwise cover all there is of a single lane.
    if (this.columns.size === 1) return this.beside(this.left, this.left)[0]!
    if (!isDiskNote(note) || x === undefined) return wholeRow
    return bestRoom([...this.beside(x, x), wholeRow], note.text)
  }

  /** Returns the rooms to the right and to the left of the columns from `low` to `high`. */
  private beside(low: number, high: number): Room[] {
    return [
      { x: high + 2, width: this.focus.width - high - 2, isRightAligned: false },
      { x: this.left, width: low - 1 - this.left, isRightAligned: true },
    ]
  }
}

/** The note's own text is what `replay` prints, where it has no lane to say whose crash it was. */
function withLossNamed(what: RowEvent): RowEvent {
  if (what.kind !== 'note' || what.lostWrites === undefined) return what
  return { ...what, ...data(t('the crash loses “{writes}”', { writes: what.lostWrites })) }
}

/** A remark is drawn on its lane here, so a caret would point at nothing. */
function withoutCaret(what: RowEvent): RowEvent {
  return what.kind === 'mark' && what.remark !== undefined ? { ...what, text: what.remark } : what
}

/** Adds that a message was sent earlier than its row suggests, unless that would cost a part of its label. */
function remarked(what: RowEvent, width: number): string {
  const text = what.kind === 'message' && what.isSentEarlier ? withSendRemark(what.text) : what.text
  return textWidth(text) <= width ? text : what.text
}

/** Returns the first room in which the text fits, or else the widest. */
function bestRoom(rooms: readonly Room[], text: string): Room {
  const widest = rooms.reduce((a, b) => (b.width > a.width ? b : a))
  return rooms.find(({ width }) => width >= textWidth(text)) ?? widest
}

/** The `head` of a text goes on its own row, and the `rest` on further rows. */
interface FittedText {
  readonly head: string
  readonly rest: string
}

function cutText(text: string, width: number): FittedText {
  if (textWidth(text) <= width) return { head: text, rest: '' }
  return { head: `${splitText(text, width - 1).head}…`, rest: '' }
}

function splitText(text: string, width: number): FittedText {
  const [first = [], ...others] = wrapSpans(plain(text), width)
  if (others.length === 0) return { head: lineText(first), rest: '' }
  const whole = text.trim()
  const head = withoutPartialWord(lineText(first), whole)
  return { head, rest: whole.slice(head.length).trim() }
}

/** If `head` ends inside a name such as `AppendResult`, shortens it to the end of a word in that name. */
function withoutPartialWord(head: string, text: string): string {
  const endsInWord = /^[a-z]/.test(text.slice(head.length))
  return endsInWord ? head.replace(/(?<=[a-z])[A-Z][a-z]*$/, '') : head
}

function toneOf(what: RowEvent): Tone {
  if (what.kind === 'message') return what.fate === 'lost' ? 'fault' : 'accent'
  return what.kind === 'note' ? 'dim' : lookOf(what.mark).tone
}

function lookOf(mark: Mark): { readonly sign: string; readonly tone: Tone } {
  return FAILURE_MARKS[mark] ?? MARKS.log
}
