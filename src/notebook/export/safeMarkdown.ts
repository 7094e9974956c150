/** Sanitizes exported Markdown, which other programs will render as HTML. */
import { marked } from 'marked'
import { stripControls } from '../../draw/controlCharacters.ts'
import { ALLOWED_TAGS } from './htmlWriter.ts'

/** Matches a `<` that could open a tag, unless it starts an allowed tag, a comment or a web autolink. */
const TAG = `<(?![\\s\\d=]|!--|/?(?:${ALLOWED_TAGS})>|https?://[^\\s<>\`]*>)`

/**
 * Matches the `(` or `:` that introduces a link target, unless the target is a web address, an email address
 * or a plain path.
 */
const TARGET = String.raw`(?<=\])[(:](?!\s*(?:https?:|mailto:|[\w./%#?=-]+(?:[\s)]|$)))`

const UNSAFE = new RegExp(`${TAG}|${TARGET}`, 'gi')

/** Control characters are stripped first, so these placeholders can't occur in the text. */
const PLACEHOLDER = /\u0001(\d+)\u0002/g

/**
 * Removes control characters. Raw HTML and unsafe links, such as `javascript:` URLs, are escaped so that they
 * are displayed as text. Code spans and code blocks are not escaped.
 */
export function safeMarkdown(markdown: string): string {
  // Parse the text with the unsafe characters masked, because escaping them can change where code begins and ends.
  const unsafe: string[] = []
  const masked = stripControls(markdown).replace(
    UNSAFE,
    (character) => `\u0001${unsafe.push(character) - 1}\u0002`,
  )
  const inCode = new Set<string>()
  marked.walkTokens(marked.lexer(masked), (token) => {
    if (token.type === 'code' || token.type === 'codespan')
      for (const [placeholder] of token.raw.matchAll(PLACEHOLDER)) inCode.add(placeholder)
  })
  return masked.replace(PLACEHOLDER, (placeholder, index: string) => {
    const character = unsafe[Number(index)]!
    if (inCode.has(placeholder)) return character
    return character === '<' ? '&lt;' : `\\${character}`
  })
}
