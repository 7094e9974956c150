/** Renders the source around a compile error. */
import { type Line, plain, toned } from '../../core/base/views/view.ts'
import { cutLine, safeLine } from '../../core/draw/wrap.ts'
import { wrapCode } from '../../lessons/code/listing.ts'
import { dedent } from '../../lessons/code/outline.ts'
import type { ProblemSource } from '../format/exercise.ts'

export function problemSource({ first, lines, line, column }: ProblemSource, width: number): Line[] {
  const digits = String(first + lines.length - 1).length
  return dedent(lines.map(safeLine)).flatMap((text, i) => {
    const isWrong = first + i === line
    const number = toned('dim', String(first + i).padStart(digits))
    const gutter = [...number, ...toned('bad', isWrong ? ' ✗ ' : '   ')]
    const rows = wrapCode(cutLine(toned(isWrong ? 'bad' : 'plain', text), 2 * width), width, gutter, '  ')
    // Compilers disagree about columns outside ASCII, and column 1 stands for an unknown one.
    if (!isWrong || rows.length > 1 || column === 1 || /[^\t -~]/.test(lines[i]!)) return rows
    const before = Math.max(0, text.length - safeLine(lines[i]!.slice(column - 1)).length)
    return [...rows, [...plain(' '.repeat(digits + 3 + before)), ...toned('bad', '^')]]
  })
}
