/** Wraps text with a hanging indent. */
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { lineWidth, padLine, wrapSpans } from '../../src/core/draw/wrap.ts'

/** Starts with `prefix`, such as a bullet or some spaces, and indents the remaining lines by its width. */
export function wrapAfter(prefix: Line | string, spans: Line, width: number): Line[] {
  const first = typeof prefix === 'string' ? plain(prefix) : prefix
  return wrapSpans(spans, width, { first, rest: plain(' '.repeat(lineWidth(first))) })
}

/** Lists commands beside what they do. `column` is the width of the longest command. */
export function definitionLines(
  rows: readonly (readonly [command: string, says: string])[],
  width: number,
  column: number,
): Line[] {
  return rows.flatMap(([command, says]) =>
    wrapAfter(padLine(toned('code', `  ${command}`), column + 4), plain(says), width),
  )
}
