/** Renders the picture of a race as character graphics. */
import type { RaceRow, RaceView } from '../../base/app/raceView.ts'
import { say } from '../../base/text/language.ts'
import { type Line, plain, type Span, toned } from '../../base/views/view.ts'
import { justify, lineWidth, mergeCells, padLine, safeLine, textWidth, wrapSpans } from '../wrap.ts'
import { chooseLaneTone, formatCaption, formatPlace, listSpans, SIGN_GLYPHS, showsActor } from './rowSpans.ts'

const RAIL_GLYPHS = { idle: ' ', running: '│', transaction: '┃', waiting: '╎' } as const
const CORNERS = { top: '╮', inside: '┤', bottom: '╯' } as const

/** The terminal's own table would draw a transaction like any other rail, and comes too late for the layout. */
const STAND_INS = [
  ['●', 'o'],
  ['○', '@'],
  ['┏', '/'],
  ['┣', '['],
  ['┗', '\\'],
  ['┃', '#'],
  ['│', '|'],
  ['╎⋮', ':'],
  ['‖', '='],
  ['✗', 'x'],
  ['↻', '^'],
  ['─', '-'],
  ['╮╭┤╯╰†', '+'],
  ['◀', '<'],
  ['▷▶▸»›', '>'],
  ['→', '->'],
  ['…', '...'],
  ['·', '.'],
] as const
const ASCII = new Map(STAND_INS.flatMap(([glyphs, ascii]) => Array.from(glyphs, (glyph) => [glyph, ascii])))

/** With fewer columns for a call, its actor and line number go above it. */
const MIN_ROOM = 30
/** A wider bracket would separate the labels from their calls. */
const MAX_WIDTH = 100
const CLAUSE = / (?=(?:WHERE|AND|OR|VALUES|ON CONFLICT|DO|RETURNING|ORDER BY|FOR UPDATE|FROM)\b|\(SELECT\b)/
/** A plain column, as ORMs write it: qualified, quoted, cast or aliased. An expression may matter, so it stays. */
const COLUMN = /[\w."`]+(?:::\w+)?(?: AS [\w."`]+)?/.source
const COLUMN_LIST = new RegExp(`(?<=^|\\()SELECT (?!DISTINCT)${COLUMN}(?:, ?${COLUMN}){2,} FROM`, 'gi')
const RETURNED_COLUMNS = new RegExp(`\\bRETURNING ${COLUMN}(?:, ?${COLUMN}){2,}$`, 'i')

export function paintRace(view: RaceView, width: number, ascii: boolean): Line[] {
  const painter = new RacePainter(view, Math.min(width, MAX_WIDTH), ascii)
  const caption = wrapSpans(painter.toGlyphs(toned('dim', formatCaption(view))), width)
  const notes = [...view.explanation, ...view.conclusion].flatMap((line) => painter.paintNote(line))
  return [
    ...(view.files.length === 0 ? [] : caption.map((line) => painter.alignRight(line))),
    ...(view.rows.length === 0 ? wrapSpans(toned('dim', say('Nothing has happened yet.')), width) : []),
    ...view.rows.flatMap((_, i) => painter.paintRow(i)),
    ...(notes.length === 0 ? [] : [plain(''), ...notes]),
  ]
}

class RacePainter {
  private readonly nameWidth: number
  private readonly placeWidth: number
  private readonly hasLanes: boolean
  private readonly isStacked: boolean
  /** The columns for a call and the bracket. */
  private readonly room: number

  constructor(
    private readonly view: RaceView,
    private readonly width: number,
    private readonly ascii: boolean,
  ) {
    const { rows, actors, current } = view
    const lanes = rows[0]?.rails.length ?? 0
    this.hasLanes = 2 * lanes <= width / 3
    this.nameWidth = Math.max(0, ...actors.map(textWidth))
    this.placeWidth = Math.max(3, ...rows.map(({ place }) => String(place?.line ?? '').length + 1))
    const rest = width - 2 * (this.hasLanes ? lanes : 1) - (current === undefined ? 0 : 2)
    const heading = this.nameWidth + this.placeWidth + 2
    this.isStacked = rest - heading < MIN_ROOM
    this.room = this.isStacked ? rest : rest - heading
  }

  toGlyphs(line: Line): Span[] {
    const convert = (text: string): string => text.replace(/[^ -~]/g, (glyph) => ASCII.get(glyph) ?? glyph)
    return line.map(({ text, tone }) => ({ text: safeLine(this.ascii ? convert(text) : text), tone }))
  }

  alignRight(line: Line): Line {
    return lineWidth(line) < this.width ? justify([], line, this.width) : line
  }

  /** Breaks between the values, if they are separate spans. */
  paintNote(line: Line): Line[] {
    const pieces: Span[] = []
    for (const span of this.toGlyphs(line)) {
      if (/^\s*[;；]?\s*$/.test(span.text) && pieces.length > 0)
        pieces.push({ ...pieces.at(-1)!, text: pieces.pop()!.text + span.text.trim() })
      else pieces.push(span)
    }
    return flow(pieces, this.width)
  }

  paintRow(index: number): Line[] {
    const { view } = this
    const row = view.rows[index]!
    const name = toned(chooseLaneTone(row.lane ?? 0), showsActor(view, index) ? (row.actor ?? '') : '')
    const place = formatPlace(view, row)
    const body = this.paintBody(row)
    if (this.isStacked && row.actor !== null) {
      const heading = this.toGlyphs([{ ...name[0]!, text: row.actor }, ...toned('dim', ` ${place}`)])
      body.unshift(...wrapSpans(heading, this.room - 2))
    }
    return body.map((text, i): Line => {
      const number = (place.endsWith('†') ? place : `${place} `).padStart(this.placeWidth)
      const heading = i === 0 ? [...padLine(name, this.nameWidth), ...toned('dim', ` ${number} `)] : []
      const cursor = toned('you', index === view.current && i === 0 ? '▸ ' : '  ')
      return this.toGlyphs([
        ...(view.current === undefined ? [] : cursor),
        ...this.paintLanes(row, i === 0),
        ...(this.isStacked ? [] : padLine(heading, this.nameWidth + this.placeWidth + 2)),
        ...this.addBracket(row, text, i === body.length - 1),
      ])
    })
  }

  private paintLanes({ rails, lane, sign, link }: RaceRow, isFirstLine: boolean): Line {
    const own: Span = { text: SIGN_GLYPHS[sign], tone: sign === 'fault' ? 'bad' : chooseLaneTone(lane ?? 0) }
    if (!this.hasLanes) return isFirstLine && lane !== null ? [own, ...plain(' ')] : plain('  ')
    const cells = rails.flatMap((rail, i) =>
      [RAIL_GLYPHS[rail], ' '].map((text): Span => ({ text, tone: chooseLaneTone(i) })),
    )
    if (!isFirstLine || lane === null) return mergeCells(cells)
    cells[2 * lane] = own
    if (link !== undefined) {
      const tone = chooseLaneTone(link.kind === 'call' ? link.lane : lane)
      for (let i = 2 * Math.min(lane, link.lane) + 1; i < 2 * Math.max(lane, link.lane); i++)
        if (cells[i]!.text === ' ') cells[i] = { text: '─', tone }
      const [left, right] = link.kind === 'call' ? '╭╮' : '◀▶'
      cells[2 * link.lane] = { text: link.lane < lane ? left! : right!, tone }
    }
    return mergeCells(cells)
  }

  /** Wraps at clauses, unless that takes more lines. The last line has room for the label. */
  private paintBody(row: RaceRow): Line[] {
    const room = this.room - (row.bracket === undefined ? 0 : 2)
    const spans = this.toGlyphs(listSpans(row))
    const split = (pattern: RegExp): Span[] =>
      spans.flatMap((span, i) => {
        if (row.parts[i]!.role !== 'call') return [span]
        const text = textWidth(span.text) > room ? dropColumns(span.text, this.ascii) : span.text
        return text.split(pattern).map((piece) => ({ ...span, text: piece }))
      })
    const [neat, tight] = [flow(split(CLAUSE), room), flow(split(/ (?! )/), room)]
    const lines = neat.length <= tight.length ? neat : tight
    if (row.label === undefined) return lines

    const label = this.toGlyphs(toned('warn', row.label.text))
    const fits = (line: Line): boolean => lineWidth(line) + lineWidth(label) + 3 <= room
    const last = lines.at(-1)!
    if (fits(last)) return lines
    for (let i = last.length - 1; i > 0; i--) {
      const moved = [...plain(' '), ...last.slice(i)]
      const isResult = spans.some(({ text, tone }) => tone === 'accent' && last[i]!.text === ` ${text}`)
      if (fits(moved) && (isResult || !last.slice(0, i).some(({ tone }) => tone === 'accent')))
        return [...lines.slice(0, -1), last.slice(0, i), moved]
    }
    const elbow = toned('warn', '  ╰')
    return fits(elbow) ? [...lines, elbow] : [...lines, ...wrapSpans(label, room), []]
  }

  private addBracket({ bracket, label }: RaceRow, text: Line, isLastLine: boolean): Line {
    if (bracket === undefined) return text
    if (label === undefined || !isLastLine)
      return bracket === 'top' ? text : [...padLine(text, this.room - 1), ...toned('warn', '│')]
    const end = this.toGlyphs(
      toned('warn', `${text.length === 0 ? '' : ` ${label.text} `}${CORNERS[bracket]}`),
    )
    const gap = text.length === 0 || text[0]!.text.endsWith('╰') ? '' : ' '
    const rule = gap.padEnd(this.room - lineWidth(text) - lineWidth(end), '─')
    return [...text, ...toned('warn', rule), ...end]
  }
}

/** Joins pieces with spaces, and breaks one only if it is longer than a line. Later lines are indented. */
function flow(pieces: readonly Span[], width: number): Span[][] {
  const indent = width < 12 ? '' : '  '
  const lines: Span[][] = []
  for (const piece of pieces) {
    const last = lines.at(-1)
    if (last !== undefined && lineWidth(last) + 1 + textWidth(piece.text) <= width)
      last.push({ ...piece, text: ` ${piece.text}` })
    else {
      const rest = indent === '' ? [] : plain(indent)
      lines.push(...wrapSpans([piece], width, { first: last ? rest : [], rest }).map((line) => [...line]))
    }
  }
  return lines
}

function dropColumns(sql: string, ascii: boolean): string {
  const ellipsis = ascii ? '...' : '…'
  return sql
    .replaceAll('"public".', '')
    .replace(RETURNED_COLUMNS, `RETURNING ${ellipsis}`)
    .replace(/^(INSERT INTO \S+) ?\([\w\s,"`]{24,}\)/i, `$1 (${ellipsis})`)
    .replace(COLUMN_LIST, `SELECT ${ellipsis} FROM`)
}
