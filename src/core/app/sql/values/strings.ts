/** Operations on text, as in a UTF-8 database with the C collation. */
import { sentence } from '../../../base/text/localizableText.ts'
import { exceedLimit, refuse } from '../../refusal.ts'
import { fail } from '../../simulatedServer.ts'
import { MAX_VALUE_LENGTH } from '../limits.ts'

/** Compares by code point, which differs from JavaScript's order beyond the first plane. */
export function compareStrings(a: string, b: string): number {
  let i = 0
  while (i < a.length && a[i] === b[i]) i++
  return (a.codePointAt(i) ?? -1) - (b.codePointAt(i) ?? -1)
}

export function limitLength(text: string): string {
  return text.length > MAX_VALUE_LENGTH
    ? exceedLimit(sentence`${MAX_VALUE_LENGTH} characters in a value`)
    : text
}

/** An explicit cast truncates, whereas storing may drop only spaces. */
export function fitVarchar(text: string, length: number, isExplicit: boolean): string {
  const characters = [...text]
  if (!isExplicit && characters.slice(length).some((character) => character !== ' '))
    fail('22001', `value too long for type character varying(${length})`)
  return characters.slice(0, length).join('')
}

/** The case of other letters than ASCII's depends on the server's locale. */
export function changeCase(text: string, to: 'lower' | 'upper'): string {
  const change = (part: string): string => (to === 'lower' ? part.toLowerCase() : part.toUpperCase())
  const others = text.replace(/[\0-\x7f]/g, '')
  return change(others) === others ? change(text) : refuse(`${to}('${text}')`)
}

/** Tracks every prefix that the pattern can have matched, because a regular expression may backtrack for hours. */
export function matchLike(text: string, pattern: string): boolean {
  const characters = [...text]
  let isReached = [true, ...characters.map(() => false)]
  for (const [token] of pattern.matchAll(/\\?./gsu)) {
    if (token === '\\') refuse(`LIKE '${pattern}'`)
    const first = isReached.indexOf(true)
    const literal = token.replace(/^\\/, '')
    isReached = isReached.map((_, i, before) =>
      token === '%'
        ? first >= 0 && i >= first
        : before[i - 1] === true && (token === '_' || characters[i - 1] === literal),
    )
  }
  return isReached.at(-1)!
}
