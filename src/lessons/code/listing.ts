/** Renders source code as highlighted lines that wrap with a hanging indent. */
import { type Line, lineText, plain, toned } from '../../core/base/view.ts'
import { highlight } from '../../core/draw/markdown/highlight.ts'
import { LISTING_WIDTH, lineWidth, textWidth, wrapSpans } from '../../core/draw/wrap.ts'
import type { SourceFunction } from './outline.ts'

/** Code is wrapped to fit a cell of a lesson, because wrapping it later would lose its indentation. */
export const WIDTH = LISTING_WIDTH
const BETWEEN_NAMES = /(?<=[([<,])(?=[\w'"`])|(?<![.?])(?=\??\.[a-z_])/i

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

/** Like `wrapCode`, but breaks a chain that is longer than a row before a dot or after a bracket. */
export function wrapBetweenNames(line: Line, width: number, gutter: Line, hang: string): Line[] {
  const text = lineText(line)
  const indent = Math.max(0, text.search(/\S/))
  const room = width - lineWidth(gutter) - indent - hang.length
  const words = text.slice(indent).split(/(?<= )/)
  const isLong = (word: string): boolean => textWidth(word.trimEnd()) > room
  if (!words.some(isLong) || text.startsWith('//', indent)) return wrapCode(line, width, gutter, hang)
  const breaks = new Set<number>()
  let [at, free] = [indent, room + hang.length]
  for (const piece of words.flatMap((word) => (isLong(word) ? word.split(BETWEEN_NAMES) : word))) {
    if (at > indent && piece !== ' ' && textWidth(piece.trimEnd()) > free) {
      breaks.add(at)
      free = room
    }
    at += piece.length
    free -= textWidth(piece)
  }
  let start = 0
  const broken = line.map((span) => {
    const own = span.text.replace(/./g, (one, i: number) => (breaks.has(start + i) ? `\n${one}` : one))
    start += span.text.length
    return { ...span, text: own }
  })
  return wrapCode(broken, width, gutter, hang)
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
