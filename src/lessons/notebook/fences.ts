/** Keeps the text that goes into a notebook from swallowing what is written below it. */
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { maskLines } from './maskLines.ts'

/** Uses a fence that is longer than any in the text. */
export function fenced(info: string, text: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2)
  const fence = '`'.repeat(longest + 1)
  return `${fence}${info}\n${text}\n${fence}`
}

/** Returns false if the Markdown leaves a fence, a comment or the like open. */
export function isClosed(markdown: string): boolean {
  return lexBlocks(`${maskLines(markdown).lines.join('\n')}\n\n# end`).at(-1)?.type === 'heading'
}

/** Escapes the marks with which a note, such as `~~~ second try ~~~`, would open a block that it never closes. */
export function closedNote(markdown: string): string {
  return isClosed(markdown) ? markdown : markdown.replace(/^ *(?=[`~<$\\])/gm, '$&\\')
}
