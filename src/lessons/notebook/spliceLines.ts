/** Replaces whole lines of a file, and keeps every other byte. */
import type { LineRange } from './parseNotebook.ts'

const LINE = /[^\r\n]*(?:\r\n?|\n)|[^\r\n]+$/g
const ENDING = /(?:\r\n?|\n)$/

/** Returns the lines without their endings. */
export function bareLines(source: string): string[] {
  return linesWithEndings(source).map((line) => line.replace(ENDING, ''))
}

/** A line that stays the same keeps its ending, and a new one gets that of the file's first line. */
export function spliceLines(source: string, { from, to }: LineRange, added: readonly string[]): string {
  const mark = source.startsWith('\ufeff') ? '\ufeff' : ''
  const [ending = '\n'] = /\r\n?|\n/.exec(source) ?? []
  const lacksLastEnding = source !== mark && !ENDING.test(source)
  const lines = linesWithEndings(lacksLastEnding ? source + ending : source)
  const replaced = Map.groupBy(lines.slice(from, to), (line) => line.replace(ENDING, ''))
  const written = added.map((line) => replaced.get(line)?.shift() ?? line + ending)
  const text = [mark, ...lines.slice(0, from), ...written, ...lines.slice(to)].join('')
  return lacksLastEnding ? text.replace(ENDING, '') : text
}

function linesWithEndings(source: string): string[] {
  return source.replace(/^\ufeff/, '').match(LINE) ?? []
}
