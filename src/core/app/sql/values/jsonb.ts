/** `jsonb` values, kept as the text that PostgreSQL prints, so that equal values are equal strings. */
import type { Json } from '../../../base/canonical.ts'
import { isRecord } from '../../../base/collections.ts'
import { attempt } from '../../../base/errors.ts'
import { ownValue } from '../../../base/ownValue.ts'
import { sentence } from '../../../base/text/localizableText.ts'
import { exceedLimit, refuse } from '../../refusal.ts'
import { MAX_NESTING } from '../limits.ts'
import { compareStrings, limitLength } from './strings.ts'

/** Returns null if the text isn't JSON. */
export function parseJsonb(text: string): string | null {
  const value = attempt<Json | undefined>(() => JSON.parse(text), undefined)
  if (value === undefined) return null
  // PostgreSQL keeps numbers such as 1.50 exactly, and rejects some characters that JavaScript allows.
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|-?\d[-+.\de]*/gi)) {
    const isKept = token.startsWith('"')
      ? !/[\0\p{Surrogate}]/u.test(JSON.parse(token))
      : String(Number(token)) === token && !token.includes('e')
    if (!isKept) refuse(`jsonb '${token}'`)
  }
  return formatJsonb(value)
}

function formatJsonb(value: Json, depth = 0): string {
  if (depth > MAX_NESTING) exceedLimit(sentence`${MAX_NESTING} levels of nesting`)
  if (Array.isArray(value)) return `[${value.map((item) => formatJsonb(item, depth + 1)).join(', ')}]`
  if (!isRecord<Json>(value)) return JSON.stringify(value)
  const keys = Object.keys(value).sort((a, b) => countBytes(a) - countBytes(b) || compareStrings(a, b))
  return `{${keys.map((key) => `${JSON.stringify(key)}: ${formatJsonb(value[key]!, depth + 1)}`).join(', ')}}`
}

function countBytes(text: string): number {
  return encodeURI(text).replace(/%../g, '.').length
}

/** Implements `->`. PostgreSQL stores a scalar as an array of one element, so index 0 finds it. */
export function getMember(text: string, key: string | number): string | null {
  const value: Json = JSON.parse(text)
  let member: Json | undefined
  if (isRecord<Json>(value)) member = typeof key === 'string' ? ownValue(value, key) : undefined
  else if (typeof key === 'number') member = listElements(value).at(key)
  return member === undefined ? null : formatJsonb(member)
}

/** Implements `->>`. */
export function getMemberText(text: string, key: string | number): string | null {
  const member = getMember(text, key)
  if (member === null || member === 'null') return null
  return member.startsWith('"') ? JSON.parse(member) : member
}

/** Implements `||`, which merges two objects and otherwise joins arrays. */
export function concatenateJsonb(left: string, right: string): string {
  const [a, b]: [Json, Json] = [JSON.parse(left), JSON.parse(right)]
  const joined =
    isRecord<Json>(a) && isRecord<Json>(b) ? { ...a, ...b } : [...listElements(a), ...listElements(b)]
  return limitLength(formatJsonb(joined))
}

function listElements(value: Json): readonly Json[] {
  return Array.isArray(value) ? value : [value]
}
