/** Draws a handler's effects with a power failure between two of them, which the learner slides up and down. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cell } from '../../../src/core/draw/pictures/cells.ts'
import { indentBy, lineWidth } from '../../../src/core/draw/wrap.ts'
import { pane } from '../panes.ts'
import { wrapAfter } from '../wrapAfter.ts'
import type { BoardMove } from './pieces.ts'

export interface CrashSlider<Act extends BoardMove = BoardMove> {
  readonly title: string
  readonly effects: readonly string[]
  /** The crashes at each point, one for each disk that can survive there. */
  readonly points: readonly (readonly Act[])[]
  /** The indexes of the marked point and of its marked disk. */
  readonly point: number
  readonly disk: number
}

const MAX_WIDTH = 78
const MAX_DISK_ROWS = 2
const BORDER_ROWS = 2

/** Puts the pane below the `blocks`, and drops the first of them until everything fits in `height` lines. */
export function withCrashPane(
  blocks: readonly (readonly Line[])[],
  slider: CrashSlider,
  width: number,
  height: number,
): Line[] {
  const lines = [...blocks.flat(), ...crashPane(slider, width, height)]
  return lines.length <= height || blocks.length === 0
    ? lines
    : withCrashPane(blocks.slice(1), slider, width, height)
}

function crashPane(slider: CrashSlider, room: number, height: number): Line[] {
  const { title, effects, points, point, disk } = slider
  const width = Math.min(MAX_WIDTH, room - 2)
  const textWidth = width - 4
  const crash = points[point]![disk]!.crash!
  const rows = effectRows(effects, crash.after, textWidth)
  const footer = crash.disk === '' ? [] : [[], ...diskLines(slider, crash.disk, textWidth)]

  // The effects scroll so that the failure stays in the middle.
  const visible = Math.max(1, Math.min(rows.length, height - BORDER_ROWS - footer.length))
  const top = Math.max(0, Math.min(crash.after - Math.floor(visible / 2), rows.length - visible))
  const rowsBelow = rows.length - top - visible
  const lines = [...rows.slice(top, top + visible), ...footer]
  const note = rowsBelow > 0 ? t('↓ {n} more', { n: rowsBelow }) : ''
  const framed = pane(lines, { title, note, width, height: lines.length + BORDER_ROWS, tone: 'you' })
  return indentBy(Math.floor((room - width) / 2), framed)
}

/** Lists the effects, with the power failure after the first `done` of them. */
function effectRows(effects: readonly string[], done: number, width: number): Line[] {
  const words = toned('go', `✗ ${t('the power fails here')} `)
  return [
    ...effects.slice(0, done).map((effect) => [...toned('good', '✓ '), ...cell('plain', effect)]),
    [...words, ...toned('go', '╌'.repeat(Math.max(0, width - lineWidth(words))))],
    ...effects.slice(done).map((effect) => cell('dim', `  ${effect}`)),
  ]
}

function diskLines({ points, point, disk }: CrashSlider, contents: string, width: number): Line[] {
  const all = points[point]?.length ?? 1
  const head =
    all === 1 ? t('Left on its disk:') : t('Left on its disk ({at} of {all}):', { at: disk + 1, all })
  return wrapAfter(toned('dim', `${head} `), plain(contents), width).slice(0, MAX_DISK_ROWS)
}
