/** Renders the hash ring, logs and values of a live view's nodes, whose statuses are already on their tiles. */
import { say, sayLabel } from '../../base/text/language.ts'
import type { LiveNode, LiveView } from '../../base/views/liveView.ts'
import { type Line, lineText, plain, type RingView, termTone, toned } from '../../base/views/view.ts'
import { ringParts } from '../paint/paintChart.ts'
import { cell, stackBlocks, wallText } from '../pictures/cells.ts'
import { cutLine, lineWidth, padLine, safeLine, wrapSpans } from '../wrap.ts'
import { LOOKS } from './paintTiles.ts'

const MAX_ENTRY = 14
/** The height of a hash ring, and the width from which there is room for a larger one. */
const RING = { rows: 7, largeRows: 11, largeFrom: 44 }

interface Column {
  readonly head: Line
  readonly cells: readonly Line[]
}

type StateRow = Pick<LiveNode, 'name' | 'mood' | 'side' | 'log' | 'logStart' | 'values'>

export interface LogRow extends Pick<LiveNode, 'mood' | 'log' | 'logStart'> {
  /** Whether the row is the part of a log that a message carries, which no snapshot precedes. */
  readonly isExcerpt?: boolean
}

interface StateView extends Pick<LiveView, 'ring' | 'blockedSide' | 'notes'> {
  readonly nodes: readonly StateRow[]
}

export function paintState(view: StateView, width: number): Line[] {
  const nodes = view.nodes.toSorted((a, b) => a.side - b.side)
  const names = nodes.map(({ name, mood }) =>
    cutLine(toned(LOOKS[mood].tone, `${LOOKS[mood].sign.padEnd(2)}${safeLine(name)}`), 14),
  )
  const left = Math.max(5, ...names.map(lineWidth)) + 2
  const table = (title: string, columns: readonly Column[], gap: number): Line[] => {
    const row = (start: Line, cells: readonly Line[]): Line => [
      ...padLine(start, left),
      ...cells.flatMap((one, c) => padLine(one, widthOf(columns[c]!) + (c < cells.length - 1 ? gap : 0))),
    ]
    const head = row(
      toned('strong', title),
      columns.map((column) => column.head),
    )
    const label = view.blockedSide === null ? 'partition' : 'one-way partition'
    const wall = toned('fault', wallText(label, Math.max(20, lineWidth(head))))
    const rows = nodes.flatMap(({ side }, i) => [
      ...(i > 0 && side !== nodes[i - 1]!.side ? [wall] : []),
      row(
        names[i]!,
        columns.map(({ cells }) => cells[i]!),
      ),
    ])
    return [head, ...rows]
  }
  const values = valueColumns(nodes)
  const fits = values.reduce((sum, column) => sum + widthOf(column) + 2, left - 2) <= width
  const hasLogs = nodes.some(({ log }) => log !== null)
  const isEmpty = nodes.every((node) => node.values.every(({ text }) => text === ''))
  const blocks = [
    view.ring === null ? [] : ringLines(view.ring, width),
    hasLogs ? table(sayLabel('Logs'), logColumns(nodes, width - left), 1) : [],
    (hasLogs || view.ring !== null) && isEmpty
      ? []
      : fits
        ? table(sayLabel('State'), values, 2)
        : valueList(nodes, names, left, width),
    view.notes.flatMap((note) => wrapSpans(toned('fault', note), width)),
  ].filter((block) => block.length > 0)
  return stackBlocks(blocks).map((line) => cutLine(line, width))
}

/** Draws the ring beside its title and as many of its owners as fit. */
function ringLines(ring: RingView, width: number): Line[] {
  const rows = width >= RING.largeFrom ? RING.largeRows : RING.rows
  const { drawn, words } = ringParts(ring, rows, false)
  const owners =
    words.length < rows
      ? words
      : [...words.slice(0, rows - 2), toned('dim', say(`and ${words.length - rows + 2} more`))]
  const legend = [toned('strong', ring.title), ...owners]
  return drawn.map((line, i) => [...line, ...plain('  '), ...(legend[i] ?? [])])
}

/** Returns one column per log index, as many of the last ones as fit. */
export function logColumns(nodes: readonly LogRow[], room: number): Column[] {
  const last = Math.max(
    0,
    ...nodes.map(({ log, logStart }) => (log === null ? 0 : logStart + log.length - 1)),
  )
  const first = Math.min(1, ...nodes.map(({ logStart }) => logStart))
  if (last < first)
    return [{ head: [], cells: nodes.map(({ log }) => toned('dim', log === null ? '' : sayLabel('empty'))) }]
  const columns: Column[] = []
  for (let index = last, used = -1; index >= first; index--) {
    const column = { head: toned('dim', ` ${index}`), cells: nodes.map((node) => entryCell(node, index)) }
    used += widthOf(column) + 1
    if (used > room && columns.length > 0) break
    columns.unshift(column)
  }
  return columns
}

function entryCell({ mood, log, logStart, isExcerpt = false }: LogRow, index: number): Line {
  if (log !== null && index < logStart && !isExcerpt) return toned('dim', sayLabel('[snapshot]'))
  const entry = log?.[index - logStart]
  if (entry === undefined) return []
  if (entry === null) return toned('dim', ' ·')
  const { term, committed = false } = entry
  const text = lineText(cell('plain', term === undefined ? entry.text : `${term} ${entry.text}`, MAX_ENTRY))
  return toned(
    mood === 'down' ? 'dim' : termTone(term ?? 1, committed),
    committed ? `[${text}]` : `(${text})`,
  )
}

function valueColumns(nodes: readonly StateRow[]): Column[] {
  const heads = new Set(nodes.flatMap(({ values }) => values.map(({ column }) => column)))
  return [...heads].map((head) => ({
    head: toned('dim', safeLine(head)),
    cells: nodes.map(({ values }) => {
      const value = values.find(({ column }) => column === head)
      return value?.text ? toned(value.tone, safeLine(value.text)) : toned('dim', '·')
    }),
  }))
}

/** Lists each node's own values, for nodes that have too many, or too few in common, for a table. */
function valueList(nodes: readonly StateRow[], names: readonly Line[], left: number, width: number): Line[] {
  const rows = nodes.flatMap(({ values }, i) => {
    const lines: Line[] = []
    for (const { column, text, tone } of values.filter((value) => value.text !== '')) {
      const pair = [...toned('dim', `${column}: `), ...toned(tone, text)]
      const last = lines.at(-1)
      if (last === undefined || lineWidth(last) + 2 + lineWidth(pair) > width - left)
        lines.push(...wrapSpans(pair, width - left))
      else lines[lines.length - 1] = [...last, ...plain('  '), ...wrapSpans(pair, width - left).flat()]
    }
    return (lines.length > 0 ? lines : [toned('dim', '·')]).map((line, row) => [
      ...padLine(row === 0 ? names[i]! : [], left),
      ...line,
    ])
  })
  return [toned('strong', sayLabel('State')), ...rows]
}

function widthOf({ head, cells }: Column): number {
  return Math.max(lineWidth(head), ...cells.map(lineWidth))
}
