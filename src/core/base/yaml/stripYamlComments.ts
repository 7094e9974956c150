/** Removes the comments of a YAML document, and leaves its layout as it is. */
import { CST, Lexer } from 'yaml'

/** `stripValue` gets the source of each key and value, without its quotes. */
export function stripYamlComments(text: string, stripValue: (source: string) => string): string {
  let stripped = ''
  let previous: CST.TokenType | null = null
  let isLineDropped = false
  for (const token of new Lexer().lex(text)) {
    // The lexer announces a plain or block scalar, which may begin with any character.
    const type: CST.TokenType | null = previous === 'scalar' ? null : CST.tokenType(token)
    if (type === null) stripped += stripValue(token)
    else if (type.endsWith('quoted-scalar'))
      stripped += token[0] + stripValue(token.slice(1, -1)) + token.at(-1)
    else if (type === 'comment') stripped = stripped.replace(/[ \t]+$/, '')
    else if (!['scalar', 'doc-mode', 'flow-error-end'].includes(type) && !isLineDropped) stripped += token
    isLineDropped = type === 'comment' && /^$|\n/.test(stripped.slice(-1))
    previous = type
  }
  return stripped
}
