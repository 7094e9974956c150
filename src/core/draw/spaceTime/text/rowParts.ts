/** Places the texts and lines within one row of a diagram in text. */
import { type Line, lineText, plain, type Tone, toned } from '../../../base/views/view.ts'
import { Canvas } from '../../paint/canvas.ts'
import { cutLine, textWidth, wrapSpans } from '../../wrap.ts'

/** A row's label is aligned to the right of this many columns. */
const LABEL_ALIGNMENT = 6
/** The label of a message begins at most this many columns after the start of its arrow. */
const MAX_LEAD = 2
/** A label would hide all of a shorter arrow. */
const MIN_ROOM_ON_ARROW = 5
const MAX_LINES = 3
const MISFITS = { besideArrow: 2, overLane: 3, leftOfSign: 2, cut: 12 }

export interface TextFrame {
  readonly width: number
  /** The first column after the rows' labels. */
  readonly left: number
  /** The column of each lane. */
  readonly columns: ReadonlyMap<string, number>
  /** Whether a label beside an arrow prefers the side on which it covers no lane, whose label it would seem to be. */
  readonly sparesLanes?: boolean
  /** Whether a text about the whole system is written in the margin, as in a lab, whose lanes are mostly blank. */
  readonly hasMarginNotes?: boolean
}

/** A text at a column. It covers earlier ones, unless it is a bar, which crosses lanes and passes behind rails. */
export interface Write {
  readonly x: number
  readonly text: string
  readonly tone: Tone
  readonly isBar?: boolean
  /** How much harder the text is to read than in its usual place: on its arrow, or whole and right of its sign. */
  readonly misfit?: number
}

export function bar(from: number, to: number, tone: Tone): Write {
  return { x: Math.min(from, to), text: '─'.repeat(Math.abs(to - from) + 1), tone, isBar: true }
}

/** `end` is the first column after the writes. */
export function extentOf(writes: readonly Write[]): { start: number; end: number } {
  return {
    start: Math.min(...writes.map(({ x }) => x)),
    end: Math.max(...writes.map(({ x, text }) => x + textWidth(text))),
  }
}

/**
 * Returns the lines of a text beside its sign, one for each row. A text that only fits to the left would read as another
 * lane's, so it names its own if it can.
 */
export function noteLabel(
  { width, left, columns }: TextFrame,
  lane: string,
  text: string,
  { sign, tone, wraps }: { readonly sign: string; readonly tone: Tone; readonly wraps: boolean },
): Write[] {
  const x = columns.get(lane) ?? left
  const [roomOnRight, roomOnLeft] = [width - x - 2, x - left - 2]
  const fit = (room: number): string[] => (wraps ? breakText(text, room) : [cut(text, room)])
  if (textWidth(text) <= roomOnRight || roomOnLeft <= roomOnRight)
    return fit(roomOnRight).map((line, i) =>
      i === 0
        ? { x, text: `${sign} ${line} `, tone, misfit: !wraps && line !== text ? MISFITS.cut : 0 }
        : { x: x + 1, text: ` ${line} `, tone },
    )
  const owned = `${lane}: ${text}`
  return (textWidth(owned) <= roomOnLeft ? [owned] : fit(roomOnLeft)).map((line, i) => ({
    x: x - textWidth(line) - 2,
    text: ` ${line} ${i === 0 ? sign : ''}`,
    misfit: !wraps && textWidth(text) > roomOnLeft ? MISFITS.cut : MISFITS.leftOfSign,
    tone,
  }))
}

/** A place for a label, which grows from the column `x` in the `direction` 1 or -1. */
interface Room {
  readonly x: number
  readonly direction: number
  readonly size: number
  readonly isOnArrow: boolean
}

/**
 * Labels an arrow from the column `from` to its `stops`: on the arrow if that has room, and otherwise beside it. Returns
 * one line for each row.
 */
export function arrowLabel(
  { width, left, columns, sparesLanes }: TextFrame,
  from: number,
  stops: readonly number[],
  text: string,
  tone: Tone,
): Write[] {
  const onArrow = [1, -1].flatMap((direction): Room[] => {
    const ahead = stops.filter((x) => Math.sign(x - from) === direction).sort((a, b) => direction * (a - b))
    return ahead.map((stop, i) => {
      // An earlier stop may be an arrowhead, whose lane has to stay visible.
      const x = i === 0 ? from + direction : ahead[i - 1]! + 2 * direction
      return { x, direction, size: direction * (stop - x), isOnArrow: true }
    })
  })
  const [low, high] = [Math.min(from, ...stops), Math.max(from, ...stops)]
  const lanes = [...columns.values()]
  const before = lanes.includes(low - 1) ? low - 2 : low - 1
  const after = lanes.includes(high + 1) ? high + 2 : high + 1
  const rooms: Room[] = [
    ...onArrow.filter(({ size }) => size >= MIN_ROOM_ON_ARROW),
    { x: before, direction: -1, size: before - left - 1, isOnArrow: false },
    { x: after, direction: 1, size: width - after - 1, isOnArrow: false },
  ]
  const fitting = rooms.filter(({ size }) => size >= textWidth(text))
  const coversLane = ({ x, direction, isOnArrow }: Room): boolean =>
    !isOnArrow &&
    lanes.some((lane) => direction * (lane - x) >= 0 && Math.abs(lane - x) < textWidth(text) + 2)
  const room =
    fitting.find((one) => !(sparesLanes && coversLane(one))) ??
    fitting[0] ??
    rooms.reduce((a, b) => (b.size > a.size ? b : a))
  const lines = breakText(text, room.size)
  const lead = room.isOnArrow ? Math.min(MAX_LEAD, room.size - Math.max(...lines.map(textWidth))) : 0
  const misfit = room.isOnArrow ? 0 : coversLane(room) ? MISFITS.overLane : MISFITS.besideArrow
  return lines.map((line) => {
    const label = room.isOnArrow ? line : ` ${line} `
    return {
      x: room.direction > 0 ? room.x + lead : room.x - lead - textWidth(label) + 1,
      text: label,
      tone,
      misfit,
    }
  })
}

/** Breaks a label after a comma if both halves then fit, and otherwise between words. */
function breakText(text: string, room: number): string[] {
  if (textWidth(text) <= room) return [text]
  const halves = Array.from(text.matchAll(/, /g), ({ index }) => [
    text.slice(0, index + 1),
    text.slice(index + 2),
  ])
  const lines =
    halves.findLast((both) => both.every((half) => textWidth(half) <= room)) ??
    wrapSpans(plain(text), Math.max(1, room)).map(lineText)
  return lines.length <= MAX_LINES
    ? lines
    : [...lines.slice(0, MAX_LINES - 1), cut(lines.slice(MAX_LINES - 1).join(' '), room)]
}

export function paintRow({ width }: TextFrame, label: string, writes: readonly Write[]): Line {
  const canvas = new Canvas(width, 1)
  canvas.put(0, 0, toned('dim', label.padStart(LABEL_ALIGNMENT)))
  for (const write of writes) {
    const { x, text, tone } = write
    if (write.isBar) paintBar(canvas, write)
    // Most writes are the lanes' lines, which need no measuring.
    else if (text === '│') canvas.set(x, 0, text, tone)
    else canvas.put(x, 0, toned(tone, x + textWidth(text.trimEnd()) > width ? cut(text, width - x) : text))
  }
  return canvas.lines()[0]!
}

function paintBar(canvas: Canvas, { x: start, text, tone }: Write): void {
  for (let x = start; x < start + text.length; x++) {
    const below = canvas.at(x, 0)
    if (below !== '┆') canvas.set(x, 0, below === '│' ? '┼' : '─', tone)
  }
}

function cut(text: string, room: number): string {
  return lineText(cutLine(plain(text), Math.max(1, room)))
}
