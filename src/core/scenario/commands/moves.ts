/** Lists the possible moves, each with the command that selects it by number. */

import { data, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, toned, type View } from '../../base/views/view.ts'
import { labelOf } from '../../draw/labels.ts'
import { timerLabel } from '../../draw/moveLabels.ts'
import { lineWidth, padLine } from '../../draw/wrap.ts'
import { apply } from '../../world/apply.ts'
import type { Session } from '../session.ts'
import { numberedMoves } from './messages.ts'

/** The number of moves above which the list has two columns. */
const MAX_SINGLE = 4
const COLUMN = 38

export function movesView(session: Session): View {
  const { model } = session.current
  const lines = numberedMoves(session).map((move, i) => {
    const what =
      move.kind === 'deliver'
        ? `${move.parcel.from} ─${labelOf(model, move.parcel.body)}─▶ ${move.parcel.to}`
        : `${move.node} ○ ${timerLabel({ name: move.timer, arg: move.arg })}`
    const text = `${`${move.kind} ${i + 1}`.padEnd(10)} ${what}`
    const isBlocked = apply(model, session.world, move).kind === 'refused'
    return isBlocked ? toned('dim', sentence`${text} (blocked)`) : toned('plain', data(text))
  })
  if (lines.length === 0) return linesView(toned('dim', 'No message is in flight, and no timer is armed.'))
  return linesView(...(lines.length > MAX_SINGLE ? pairLines(lines) : lines))
}

/** Puts consecutive lines side by side if both fit in a column. */
function pairLines(lines: readonly Line[]): Line[] {
  const rows: Line[] = []
  for (const line of lines) {
    const left = rows.at(-1)
    if (left === undefined || Math.max(lineWidth(left), lineWidth(line)) >= COLUMN) rows.push(line)
    else rows[rows.length - 1] = [...padLine(left, COLUMN), ...line]
  }
  return rows
}
