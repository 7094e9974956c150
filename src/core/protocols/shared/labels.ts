/** Builds a protocol's `label` from a table, and names the requests and replies that many protocols share. */
import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import type { Label } from '../../base/label.ts'
import type { Body } from '../../node/node.ts'

/** A protocol's `label`. */
export type Labeler = (body: Body, fits?: (by: string, value: Json, signature: Json) => boolean) => Label

/**
 * Returns a `label` that looks up the type of a message or an output in `table`. An entry is a label, or a function that
 * returns one. Any other type goes to `otherwise`, which by default knows `put`, `get_ok`, `read_ok` and `error`.
 */
export function labelBy(
  table: { readonly [type: string]: Label | Labeler },
  otherwise: Labeler = labelCommon,
): Labeler {
  return (body, fits) => {
    const entry = Object.hasOwn(table, body.type) ? table[body.type]! : otherwise
    return typeof entry === 'function' ? entry(body, fits) : entry
  }
}

function labelCommon({ type, ...fields }: Body): Label {
  const { key, value, text, code } = fields
  if (type === 'error')
    return ['error:', ...(typeof text === 'string' ? text.split(/[:,;] /) : [`code ${code}`])]
  if (type === 'put' && value !== undefined)
    return [type, key === undefined ? valuePart(value) : `${key}=${formatValue(value)}`]
  if ((type === 'get_ok' || type === 'read_ok') && value !== undefined) return ['returns', valuePart(value)]
  return type.endsWith('_ok') && Object.keys(fields).length === 0 ? [type.replaceAll('_', ' ')] : type
}

/** Writes a value for a label. An empty string has quotes, because it differs from a missing value. */
export function formatValue(value: unknown): string {
  if (value === null) return EMPTY_TEXT
  if (Array.isArray(value)) return value.map(formatValue).join(' ') || EMPTY_TEXT
  return typeof value === 'string' && value !== '' ? value : String(JSON.stringify(value))
}

/** Like `formatValue`, for a value that is a part of its own, where a number needs a noun. */
export function valuePart(value: unknown): string {
  return typeof value === 'number' ? `value ${value}` : formatValue(value)
}
