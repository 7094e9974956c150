/** Renders source code as highlighted lines that wrap with a hanging indent. */
import { type Line, lineText, plain, toned } from '../../core/base/views/view.ts'
import { highlight } from '../../core/draw/markdown/highlight.ts'
import { LISTING_WIDTH, lineWidth, wrapSpans } from '../../core/draw/wrap.ts'
import type { SourceFunction } from './outline.ts'

/** Code is wrapped to fit a cell of a lesson, because wrapping it later would lose its indentation. */
export const WIDTH = LISTING_WIDTH

/**
 * Returns the highlighted lines, each with its index in `text`. A comment that continues over several lines
 * becomes one line, so that it can be wrapped to another width.
 */
export function highlightLines(text: readonly string[]): { readonly index: number; readonly line: Line }[] {
  const lines: { index: number; line: Line }[] = []
  for (const [index, line] of highlight(text.join('\n'), 'ts').entries()) {
    const rest = /^\s*\/\/( (?!\d+\. ).*)/.exec(text[index] ?? '')?.[1]
    const last = lines.at(-1)
    if (rest === undefined || last === undefined || !/^\s*\/\//.test(text[index - 1]!))
      lines.push({ index, line })
    else last.line = [...last.line, ...toned('dim', rest)]
  }
  return lines
}

/** Wraps a line of code after `gutter`, keeping its indentation. `hang` indents the continued lines further. */
export function wrapCode(line: Line, width: number, gutter: Line = [], hang = '    '): Line[] {
  return asCode(wrapRows(line, width, gutter, hang))
}

/** Marks quoted code and its comments as data. */
export function asCode(lines: readonly Line[]): Line[] {
  return lines.map((line) => line.map((span) => ({ ...span, marking: 'data' })))
}

function wrapRows(line: Line, width: number, gutter: Line, hang: string): Line[] {
  if (lineWidth(gutter) + lineWidth(line) <= width) return [[...gutter, ...line]]
  const text = lineText(line)
  const indent = ' '.repeat(Math.max(0, text.search(/\S/)))
  const hanging = text.trimStart().startsWith('//') ? toned('dim', '// ') : plain(hang)
  return wrapSpans(line, width, {
    first: [...gutter, ...plain(indent)],
    rest: [...plain(' '.repeat(lineWidth(gutter)) + indent), ...hanging],
  })
}

/** Returns a heading such as `coordinator.on.vote  commit/twoPhaseCommit.ts`. */
export function headingOf(name: string, { file }: Pick<SourceFunction, 'file'>): Line {
  return [...toned('strong', name), ...plain('  '), ...toned('dim', file)]
}
