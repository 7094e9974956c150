/** Shows a hand-typed drawing that is wider than the terminal in windows, because wrapping would scramble it. */
import { t } from '../../base/text/language.ts'
import { type Line, plain, toned } from '../../base/views/view.ts'
import { Canvas } from '../paint/canvas.ts'
import { widest } from '../pictures/cells.ts'
import { indentBy, wrapSpans } from '../wrap.ts'

/** Returns whether the text has columns, lines or bars. */
export function isAligned(text: string): boolean {
  return /\S {3,}\S|[─-▟]/.test(text)
}

/** `pan` counts the windows that the reader has scrolled by. Without it, they are shown one below the other. */
export function paintWindows(lines: readonly Line[], width: number, pan?: number): Line[] {
  const room = width - 2
  const hidden = widest(lines) - room
  // Windows overlap by at least a quarter, so that a label is whole in one of them.
  const count = Math.ceil(hidden / (0.75 * room)) + 1
  const windowAt = (i: number): Line[] => {
    const canvas = new Canvas(room, lines.length)
    for (const [y, line] of lines.entries()) canvas.put(-Math.round((i * hidden) / (count - 1)), y, line)
    const place = { n: i + 1, count }
    const note =
      pan === undefined ? t('part {n} of {count}', place) : t('part {n} of {count}; ? scrolls it', place)
    return indentBy(2, [...canvas.lines(), ...wrapSpans(toned('dim', note), room)])
  }
  if (pan !== undefined) return windowAt(((pan % count) + count) % count)
  return Array.from({ length: count }, (_, i) => [...(i > 0 ? [plain('')] : []), ...windowAt(i)]).flat()
}
