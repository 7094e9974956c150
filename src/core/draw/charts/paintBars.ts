/** Draws a bar chart in characters. Labels and notes wrap, because their ends are often what tells them apart. */
import { say } from '../../base/text/language.ts'
import { type BarsView, type Line, plain, type Span, toned } from '../../base/views/view.ts'
import { lineWidth, mergeCells, textWidth, wrapSpans } from '../wrap.ts'
import { amountsOf, type Bar, barExtent, groupIndex, headingAbove, noteOf } from './barFacts.ts'
import { seriesTone } from './seriesColors.ts'

const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉']
/** Labels, and then notes, move to rows of their own rather than leave the longest bar fewer columns than this. */
const MIN_BAR_COLUMNS = 10
/** The columns of a row that are reserved for the spaces around its bar. */
const PADDING = 4
const INDENT = '  '

export function paintBars(view: BarsView, width: number, ascii: boolean): Line[] {
  const { bars } = view
  if (bars.length === 0) return [toned('dim', say('nothing to show'))]
  const [low, high] = barExtent(view)
  // A number right after its bar would be in the way of a whisker, or on the wrong side of zero.
  const isAligned = low < 0 || bars.some(({ shown, range }) => shown ?? range)
  const given = amountsOf(view)
  const amountWidth = widest(given)
  const amounts = given.map((text) => (isAligned ? ' '.repeat(amountWidth - textWidth(text)) + text : text))
  const notes = bars.map(noteOf)
  const whole = amounts.map((amount, i) => [amount, notes[i]].filter(Boolean).join('  '))
  const hasRoomForNotes = widest(whole) + PADDING + MIN_BAR_COLUMNS <= width
  const rest = width - widest(hasRoomForNotes ? whole : amounts) - PADDING
  const labels = bars.map(({ label, group }) => (group === undefined ? label : INDENT + label))
  const labelWidth = widest(labels) <= Math.min(width / 2, rest - MIN_BAR_COLUMNS) ? widest(labels) : 0
  const room = Math.max(1, rest - labelWidth)
  const columnsOf = (value: number): number => (high === low ? 0 : (value / (high - low)) * room)

  return bars.flatMap((bar, i) => {
    const heading = headingAbove(view, i)
    const [label, note] = [labels[i]!, notes[i]!]
    const tone = bar.tone ?? seriesTone(groupIndex(view, bar) ?? 0)
    const drawn = isAligned
      ? alignedBar({ ...bar, tone }, columnsOf, low, room, ascii)
      : toned(tone, barText(columnsOf(bar.value), ascii))
    const beside = labelWidth === 0 ? '' : label + ' '.repeat(labelWidth - textWidth(label))
    const row = [
      ...plain(beside + INDENT),
      ...drawn,
      ...plain(`${lineWidth(drawn) > 0 ? ' ' : ''}${amounts[i]}`),
      ...(hasRoomForNotes && note !== '' ? toned(bar.remarks ? 'dim' : 'plain', `  ${note}`) : []),
    ]
    const margin = { first: plain(INDENT), rest: plain(INDENT) }
    return [
      ...(heading === undefined ? [] : wrapSpans(plain(heading), width)),
      ...(labelWidth > 0 || label === ''
        ? []
        : wrapSpans(plain(bar.label), width, bar.group ? margin : undefined)),
      ...(lineWidth(row) <= width ? [row] : wrapSpans(row, width, margin)),
      ...(hasRoomForNotes || note === '' ? [] : wrapSpans(toned('dim', note), width, margin)),
    ]
  })
}

/** Fills exactly `room` columns. Whole columns leave no gap between a bar and its whisker. */
function alignedBar(
  { value, range, tone = 'accent', isOpenEnded }: Bar,
  columnsOf: (value: number) => number,
  low: number,
  room: number,
  ascii: boolean,
): Line {
  const [block, line, start, end, arrow, axis] = ascii ? '#-||>|' : '█─├┤▸│'
  const cells = new Array<Span>(room).fill({ text: ' ', tone: 'plain' })
  // Without negative values, zero is just left of the first column.
  const zero = low < 0 ? Math.min(room - 1, Math.max(1, Math.round(columnsOf(-low)))) : -1
  const columnOf = (one: number): number =>
    Math.max(
      Math.min(zero, 0),
      Math.min(room - 1, zero + Math.sign(one) * Math.ceil(columnsOf(Math.abs(one)))),
    )
  const fill = (from: number, to: number, span: Span): void =>
    void cells.fill(span, Math.max(0, Math.min(from, to)), Math.max(from, to) + 1)
  if (range !== undefined) {
    const [first, last] = [columnOf(range[0]), columnOf(range[1])]
    fill(first, last, { text: line!, tone: 'dim' })
    fill(first, first, { text: start!, tone: 'dim' })
    fill(last, last, { text: isOpenEnded ? arrow! : end!, tone: 'dim' })
  }
  fill(zero, columnOf(value), { text: block!, tone })
  fill(zero, zero, { text: axis!, tone: 'dim' })
  return mergeCells(cells)
}

/** Returns a bar of the given width. A positive value always gets a visible bar. */
export function barText(columns: number, ascii: boolean): string {
  if (columns === 0) return ''
  if (ascii) return '#'.repeat(Math.max(1, Math.round(columns)))
  const eighths = Math.max(1, Math.round(columns * 8))
  return '█'.repeat(Math.floor(eighths / 8)) + EIGHTHS[eighths % 8]!
}

function widest(texts: readonly string[]): number {
  return Math.max(...texts.map(textWidth))
}
