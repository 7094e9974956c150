/** Picks a picture for the map's preview from a lesson's recorded output, so that no cell has to run. */
import { type Line, type Tone, termTone, toned } from '../../../src/core/base/views/view.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { cellsOf, isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'

/** The rows of a cluster picture, below an optional row of headings. */
const CLUSTER = /^(?: +\S.*\n)?(?:(?:[●★✗] \S+ |╌╌ partition ).*(?:\n|$)){2,}/gm
/** The names of a timeline's lanes, and its rows. */
const TIMELINE = /^ {6,}\w[^│●✓\n]*\n(?:.*[│●✓].*(?:\n|$)){3,}/gm
/** The fewest rows, including the names, that make the start of a timeline worth showing. */
const MIN_TIMELINE = 4

/** Returns the first cluster picture that fits, or else the start of a timeline, or else no lines. */
export function lessonPicture(lesson: Lesson, width: number, height: number): Line[] {
  const fits = (rows: readonly string[]): boolean =>
    rows.length <= height && rows.every((row) => textWidth(row) <= width)
  for (const rows of findRecordedRows(lesson, 'cluster', CLUSTER)) {
    const cluster = rows.map((row) =>
      row.replace(/ +◀ \d+$/, '').replace(/^╌.*/, (wall) => wall.slice(0, width)),
    )
    if (fits(cluster)) return cluster.map(colorRow)
  }
  for (const rows of findRecordedRows(lesson, 'timeline', TIMELINE)) {
    const start = timelineStart(rows, width, height)
    if (start.length >= MIN_TIMELINE) return start.map(colorRow)
  }
  return []
}

/** Returns the rows of each picture that `show WHAT` drew, except in the cells that answer a prediction. */
function findRecordedRows(lesson: Lesson, what: string, picture: RegExp): string[][] {
  const cells = cellsOf(lesson).filter((cell) => isRun(cell) || cell.kind === 'predict')
  return cells.flatMap((cell, i) => {
    if (cell.kind !== 'scenario' || cells[i - 1]?.kind === 'predict') return []
    if (!cell.commands.some(({ text }) => text.trim().startsWith(`show ${what}`))) return []
    return (cell.expected?.match(picture) ?? []).map((text) => text.trimEnd().split('\n'))
  })
}

/** Drops the times, and moves the lanes together until as many of the first rows fit as possible. */
function timelineStart(rows: readonly string[], width: number, height: number): string[] {
  const margin = rows[0]!.search(/\S/)
  const untimed = rows.map((row) => row.slice(margin))
  const lanes = [...untimed[0]!.matchAll(/\S+/g)].map(({ index }) => index)
  if (lanes.length < 2) return []
  let best: string[] = []
  for (let by = 0; by < lanes[1]!; by++) {
    const narrow = untimed.slice(0, Math.max(0, height)).map((row) => narrowRow(row, lanes, by))
    const end = narrow.findIndex((row) => row === null || textWidth(row) > width)
    const start = narrow.slice(0, end < 0 ? undefined : end).filter((row) => row !== null)
    if (start.length > best.length) best = start
  }
  return best.some((row) => /─▶|◀─/.test(row)) ? best : []
}

/** Takes `by` columns out of the gap after each lane. Returns null if a label needs them. */
function narrowRow(row: string, lanes: readonly number[], by: number): string | null {
  let result = ''
  for (const [i, from] of lanes.entries()) {
    const to = lanes[i + 1]
    if (to === undefined || row.length <= to) return result + row.slice(from)
    let gap = row.slice(from, to)
    for (let n = 0; n < by; n++) gap = gap.replace(/([ ─])\1(?!.*\1\1)/, '$1')
    if (gap.length > to - from - by) return null
    result += gap
  }
  return result
}

/** The parts of a row that have a color: a log entry, a message, a leader, a fault, an output and a lane. */
const PARTS = /([[(]\d+ [^\])]*[\])]|●─[^▶✗]*[▶✗]|◀[^●]*●|★ \S+|✗ \S+|╌.*|✓|[│·])/

/** Recorded output has no colors, so they are restored from its symbols. */
function colorRow(row: string, index: number): Line {
  if (index === 0 && !/^[●★✗]/.test(row)) return toned('dim', row)
  return row
    .split(PARTS)
    .flatMap((text, i) => (text === '' ? [] : toned(i % 2 ? toneOf(text) : 'plain', text)))
}

const TONES: { readonly [symbol: string]: Tone } = {
  '●': 'accent',
  '◀': 'accent',
  '★': 'lead',
  '✗': 'bad',
  '╌': 'fault',
  '✓': 'good',
  '│': 'dim',
  '·': 'dim',
}

function toneOf(part: string): Tone {
  return TONES[part[0]!] ?? termTone(Number.parseInt(part.slice(1), 10), part[0] === '[')
}
