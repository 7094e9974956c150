/** Parses a script with luaparse, which reads bytes as Lua does. */
import luaparse, { type Statement, type StringLiteral } from 'luaparse'
import { reject } from '../../refusal.ts'
import { enforceLimit } from '../limits.ts'
import { refuseLua } from './values.ts'

/** A syntax error is a `Refusal` rather than a reply, because no schedule could make the script work. */
export function parseScript(source: string): Statement[] {
  // The parser would skip this line, whose flags change how Redis runs the script.
  if (source.startsWith('#!')) refuseLua('#!')
  limitParentheses(source)
  const bytes = Array.from(new TextEncoder().encode(source), (byte) => String.fromCharCode(byte)).join('')
  try {
    const { body } = luaparse.parse(bytes, { luaVersion: '5.1', encodingMode: 'pseudo-latin1' })
    limitNesting(body, 0)
    return body
  } catch (error) {
    if (error instanceof SyntaxError) reject(`ERR Error compiling script: ${error.message}`)
    // The parser's stack overflowed.
    if (error instanceof RangeError) enforceLimit('nesting', Infinity)
    throw error
  }
}

/** Refuses a literal whose escapes aren't valid UTF-8. */
export function decodeLiteral({ value, raw }: StringLiteral): string {
  // Lua normalizes the line breaks in a literal, and the parser doesn't.
  if (raw.includes('\r')) refuseLua(JSON.stringify(raw))
  try {
    return decodeURIComponent(value.replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`))
  } catch {
    refuseLua(raw)
  }
}

/** Parentheses leave no node in the tree, but Lua limits their depth too. */
function limitParentheses(source: string): void {
  let depth = 0
  for (const character of source) {
    if (character === '(') enforceLimit('nesting', ++depth)
    if (character === ')' && depth > 0) depth--
  }
}

function limitNesting(node: unknown, depth: number): void {
  if (typeof node !== 'object' || node === null) return
  enforceLimit('nesting', depth)
  for (const child of Object.values(node)) limitNesting(child, Array.isArray(node) ? depth : depth + 1)
}
