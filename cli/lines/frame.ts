/** Renders the frame around every screen: the title bar, rules, notices and key hints. */

import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { cutLine, justify, lineWidth, mergeCells, wrapSpans } from '../../src/core/draw/wrap.ts'
import { programName } from '../../src/host/files/programName.ts'
import { type Binding, shownKey } from '../terminal/keys.ts'

export interface Size {
  readonly columns: number
  readonly rows: number
}

const MIN_SIZE: Size = { columns: 40, rows: 10 }

/**
 * Returns the number of rows available to the body. `bar` is the height of any prompt between the body and
 * the footer.
 */
export function bodyHeight(size: Size, bar: number): number {
  return Math.max(1, size.rows - (isRoomy(size) ? 4 : 2) - bar)
}

/** Renders breadcrumbs such as `09 Two-phase commit · links`, with the status aligned right. */
export function titleLine(where: readonly string[], status: Line, width: number): Line {
  const [first = '', ...others] = where.length > 1 && where[0] === NAME ? where.slice(1) : where
  const title: Line = first === NAME ? LOGO : toned('strong', first)
  const upTo = (count: number): Line => [
    ...plain(' '),
    ...title,
    ...others.slice(0, count).flatMap((part): Line => [...toned('dim', ' · '), ...plain(part)]),
  ]
  // Drop trailing breadcrumbs to make room for the status, since the page shows them too.
  let count = others.length
  while (count > 0 && status.length > 0 && lineWidth(upTo(count)) + lineWidth(status) + 2 > width) count--
  return justify(upTo(count), [...status, ...plain(' ')], width)
}

const NAME = 'Splitbrain'

/** The logo, split like a partitioned cluster. */
const LOGO: Line = [...toned('strong', 'Split'), ...toned('fault', '¦'), ...toned('strong', 'brain')]

/** Renders a horizontal rule with an optional label. */
export function ruleLine(words: string | Line, width: number): Line {
  const label = cutLine(typeof words === 'string' ? toned('dim', words) : words, width - 8)
  const text =
    lineWidth(label) === 0 || width < 12 ? [] : [...toned('dim', '─── '), ...label, ...toned('dim', ' ')]
  return mergeCells([...text, ...toned('dim', '─'.repeat(width - lineWidth(text)))])
}

/**
 * Renders as many key hints as fit. The first hint describes what Enter currently does, and is always shown,
 * with its key in reverse video. Right-aligned hints have the next highest priority, starting with the
 * rightmost one, which opens the menu.
 */
export function footerLine(bindings: readonly Binding[], width: number): Line {
  const [first, ...others] = bindings.filter(({ label = '' }) => label !== '')
  if (first === undefined) return []
  let room = width - 2 - lineWidth(firstKey(first))
  const fitting = (from: readonly Binding[]): Line[] =>
    from.map(keyAndLabel).filter((next) => {
      const fits = lineWidth(next) + GAP.length <= room
      if (fits) room -= lineWidth(next) + GAP.length
      return fits
    })
  const right = fitting(others.filter((binding) => binding.isRight).reverse()).reverse()
  const left = fitting(others.filter((binding) => !binding.isRight))
  return justify(
    [...plain(' '), ...joinItems([firstKey(first), ...left])],
    [...joinItems(right), ...plain(' ')],
    width,
  )
}

const GAP = '   '

function joinItems(items: readonly Line[]): Line {
  return items.flatMap((item, i) => (i === 0 ? item : [...plain(GAP), ...item]))
}

/**
 * Wraps a notice to at most three lines. The notice is drawn in place of the bottom rule and, if needed, the
 * last lines of the body.
 */
export function noticeLines(notice: Line, width: number): Line[] {
  const margin = plain(' ')
  return wrapSpans(notice, width - 1, { first: margin, rest: margin }).slice(0, 3)
}

function firstKey(binding: Binding): Line {
  return [...toned('go', `[${shownKey(binding)}]`), ...plain(` ${t(binding.label ?? '')}`)]
}

function keyAndLabel(binding: Binding): Line {
  return [...toned('code', shownKey(binding)), ...plain(` ${t(binding.label ?? '')}`)]
}

export function isTooSmall(size: Size): boolean {
  return size.columns < MIN_SIZE.columns || size.rows < MIN_SIZE.rows
}

/** Renders the message shown when the terminal is too small for any screen. */
export function tooSmallLines({ columns, rows }: Size): Line[] {
  const says = t(
    'This terminal has {columns} columns and {rows} rows; the course needs {minColumns} by {minRows}. Enlarge it, or leave with Ctrl-C and run: {program} start --plain',
    { columns, rows, minColumns: MIN_SIZE.columns, minRows: MIN_SIZE.rows, program: programName() },
  )
  return wrapSpans(plain(says), Math.max(2, columns))
    .slice(0, rows)
    .map((line) => cutLine(line, columns))
}

/** Returns true if the terminal is tall enough for rules above and below the body. */
export function isRoomy(size: Size): boolean {
  return size.rows >= 16
}
