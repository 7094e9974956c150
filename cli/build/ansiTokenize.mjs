/**
 * Wraps ansi-tokenize with a cache of parsed lines. Ink parses every line on the screen for each frame, even
 * though most lines haven't changed.
 */
import * as library from '#ansi-tokenize'

export * from '#ansi-tokenize'

/** About ten full screens. */
const MAX_LINES = 600

/** @type {Map<string, library.Token[]>} */
const tokensByText = new Map()
/** @type {WeakMap<library.Token[], library.StyledChar[]>} */
const charactersByTokens = new WeakMap()

/** @type {typeof library.tokenize} */
export function tokenize(text, endChar) {
  if (endChar !== undefined) return library.tokenize(text, endChar)
  let tokens = tokensByText.get(text)
  if (tokens === undefined) {
    if (tokensByText.size >= MAX_LINES) tokensByText.clear()
    tokens = library.tokenize(text)
    tokensByText.set(text, tokens)
  }
  return tokens
}

/** @type {typeof library.styledCharsFromTokens} */
export function styledCharsFromTokens(tokens) {
  let characters = charactersByTokens.get(tokens)
  if (characters === undefined) {
    characters = library.styledCharsFromTokens(tokens)
    charactersByTokens.set(tokens, characters)
  }
  return characters
}
