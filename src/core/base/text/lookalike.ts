/** Detects Unicode lookalikes that input methods and word processors substitute for ASCII characters. */
import { type LocalizableText, sentence } from './localizableText.ts'

interface Lookalike {
  readonly at: number
  /** The character that was found. */
  readonly sign: string
  /** Its ASCII equivalent, or an empty string if the character is invisible. */
  readonly plain: string
}

/** Returns the first ASCII lookalike or invisible character in a string, or null. */
export function lookalikeIn(text: string): Lookalike | null {
  const found =
    /[\uff01-\uff5e\u2018-\u201f\u2010-\u2015\u2212\u3001\u3002\u00ab\u00bb\u00ad\u200b\u200e\u200f\u2060]/.exec(
      text,
    )
  return found === null ? null : { at: found.index, sign: found[0], plain: plainOf(found[0]) }
}

/** Describes a lookalike, for example `＝ (U+FF1D) only looks like =`. */
export function lookalikeText(found: Lookalike): string {
  return lookalikeSentence(found).text
}

export function lookalikeSentence({ sign, plain }: Lookalike): LocalizableText {
  const code = `U+${sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
  return plain === ''
    ? sentence`an invisible character (${code}) appears here`
    : sentence`${sign} (${code}) only looks like ${plain}`
}

/** Suggests a fix. Invisible characters usually come from text copied from a web page or a chat. */
export function lookalikeRemedy({ plain }: Lookalike): string {
  return plain === '' ? 'delete this word and type it again' : `write ${plain} here`
}

/** Returns the lookalike quoted in a compiler error such as `Expected ";" but found "；"`, or null. */
export function lookalikeInError(message: string): Lookalike | null {
  const [, code, sign = ''] = /(?:found|Unexpected) "(?:\\u([0-9a-f]{4})|(.))/.exec(message) ?? []
  return lookalikeIn(code === undefined ? sign : String.fromCharCode(Number.parseInt(code, 16)))
}

function plainOf(sign: string): string {
  // Full-width forms are in the same order as ASCII.
  if (sign >= '\uff01') return String.fromCharCode(sign.charCodeAt(0) - 0xfee0)
  return PLAIN.find(([signs]) => signs.includes(sign))?.[1] ?? ''
}

const PLAIN = [
  ['\u2018\u2019\u201a\u201b', "'"],
  ['\u201c\u201d\u201e\u201f\u00ab\u00bb', '"'],
  ['\u2010\u2011\u2012\u2013\u2014\u2015\u2212', '-'],
  ['\u3001', ','],
  ['\u3002', '.'],
] as const
