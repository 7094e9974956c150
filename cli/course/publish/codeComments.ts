/** Removes the comments from an exercise's checks, which students receive only so that they can run them. */
import { parse, type Token, tokTypes } from 'acorn'
import { dropComments } from '../../../src/core/draw/markdown/comments.ts'
import { applyEdits, type Edit } from '../../../src/core/draw/markdown/placeTokens.ts'
import { esbuild } from '../../../src/host/compiler/esbuild.ts'
import { sourcePlatform } from '../../../src/host/protocolLoader/nodeSourcePlatform.ts'

/** A type may contain a string too, and acorn never sees that one. */
const STRING_OR_COMMENT = /(['"`])(?:\\.|(?!\1)[^\\])*\1|[ \t]*(\/\/[^\r\n]*|\/\*.*?\*\/)/gs
const LITERALS = [tokTypes.string, tokTypes.template, tokTypes.regexp]

/** The fields of a check's `meta` whose strings are Markdown. */
const PROSE_FIELDS = ['hints', 'expected', 'why']

/** Takes TypeScript or JavaScript. The lines keep their numbers, unless the code has syntax such as an enum. */
export function stripCodeComments(source: string): string {
  const { script } = sourcePlatform.stripTypes(source)
  // Node puts spaces in place of types, so only then do the positions of the two texts agree.
  if (script.length !== source.length)
    return stripCodeComments(esbuild().transformSync(source, { loader: 'ts', legalComments: 'none' }).code)
  const tokens: Token[] = []
  parse(script, { ecmaVersion: 'latest', sourceType: 'module', onToken: tokens })
  const literals = tokens.filter(({ type }) => LITERALS.includes(type) || type === tokTypes.backQuote)
  const masked = applyEdits(
    source,
    literals.map(({ start, end }) => ({ from: start, to: end, text: 'x'.repeat(end - start) })),
  )
  const comments = [...masked.matchAll(STRING_OR_COMMENT)].flatMap(({ 0: whole, 2: comment, index }) => {
    if (comment === undefined) return []
    const to = index + whole.length
    const gap = /\S/.test(source[to] ?? '') ? ' ' : ''
    return { from: index, to, text: comment.replace(/[^\r\n]/g, '') + gap }
  })
  return applyEdits(source, [...comments, ...proseEdits(source, tokens)])
}

function proseEdits(source: string, tokens: readonly Token[]): Edit[] {
  const textOf = (token: Token | undefined): string => source.slice(token?.start ?? 0, token?.end ?? 0)
  // The number of open brackets in such a field's value, or -1 outside one.
  let depth = -1
  return tokens.flatMap((token, i) => {
    const text = textOf(token)
    if (depth < 0) depth = text === ':' && PROSE_FIELDS.includes(textOf(tokens[i - 1])) ? 0 : -1
    else if (token.type === tokTypes.template)
      return { from: token.start, to: token.end, text: dropComments(text) }
    else if (token.type === tokTypes.string)
      return { from: token.start + 1, to: token.end - 1, text: dropComments(text.slice(1, -1)) }
    else if (/^\$?[([{]$/.test(text)) depth++
    else if (/^[)\]}]$/.test(text) || (text === ',' && depth === 0)) depth--
    return []
  })
}
