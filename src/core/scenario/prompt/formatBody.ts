/** Writes a message or an output with its real type and labeled values, as in `AppendEntries term=1`. */
import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { attempt } from '../../base/errors.ts'
import { labelOf } from '../../draw/labels.ts'
import { withoutHiddenFields } from '../../node/hiddenField.ts'
import type { Body } from '../../node/node.ts'
import type { Model } from '../../world/model.ts'

/** A list or an object that takes more characters than this is only counted, or left out. */
const MAX_COMPOUND_LENGTH = 22

/** Returns the type, and then every field that isn't empty. This suits a request, whose fields the user chose. */
export function listRequestWords({ type, client: _signature, ...fields }: Body): string[] {
  const given = Object.entries(withoutHiddenFields(fields)).filter(([, value]) => !isEmpty(value))
  return [type, ...given.map(([name, value]) => `${name}=${formatValue(value)}`)]
}

/** Returns the type, and then every field. An empty value is an answer too. */
export function listReplyWords({ type, ...fields }: Body): string[] {
  const all = Object.entries(withoutHiddenFields(fields))
  return [type, ...all.map(([name, value]) => `${name}=${formatValue(value)}`)]
}

/**
 * Returns the type, and then the fields that matter, most important first. The protocol's author has chosen those for
 * its diagrams, so they are the ones on which the label depends. If it depends on none, they all count. A field that
 * a request has too, such as `tx`, follows them, because it tells requests apart.
 */
export function listMessageWords(model: Model, body: Body): string[] {
  const { type, signature: _signature, ...fields } = withoutHiddenFields(body)
  const label = labelOf(model, body)
  const ranked = Object.entries(fields).flatMap(([name, value]) => {
    const text = summarizeValue(value)
    if (text === null) return []
    const otherLabel = attempt(() => labelOf(model, { ...body, [name]: alterValue(value) }), '')
    return [{ name, word: `${name}=${text}`, position: findDifference(label, otherLabel) }]
  })
  const labeled = ranked
    .filter(({ position }) => position !== Infinity)
    .sort((a, b) => a.position - b.position)
  const requests = Object.values(model.protocol.requests ?? {})
  const identifying = ranked.filter(({ name }) => requests.some((request) => name in request.fields))
  const chosen = new Set(labeled.length > 0 ? [...labeled, ...identifying] : ranked)
  if (chosen.size === 0 && 'value' in fields) return [type, `value=${formatValue(fields['value']!)}`]
  return [type, ...Array.from(chosen, ({ word }) => word)]
}

/** Joins the words, leaving out the last fields until they fit into `room` characters. The type always stays. */
export function fitWords(words: readonly string[], room: number): string {
  const whole = words.join(' ')
  if (whole.length <= room || words.length === 1) return whole
  const kept = words.slice(0, -1)
  while (kept.length > 1 && kept.join(' ').length + 2 > room) kept.pop()
  return `${kept.join(' ')} …`
}

export function formatValue(value: Json): string {
  if (value === null || value === '') return EMPTY_TEXT
  if (typeof value === 'string') return /[\s="]/.test(value) ? JSON.stringify(value) : value
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(formatValue).join(' ')}]`
  const fields = Object.entries(value).map(([name, field]) => `${name}=${formatValue(field)}`)
  return `{${fields.join(' ')}}`
}

/** Returns null for a value that isn't worth its room. */
function summarizeValue(value: Json): string | null {
  if (isEmpty(value)) return null
  const text = formatValue(value)
  if (typeof value !== 'object' || text.length <= MAX_COMPOUND_LENGTH) return text
  return Array.isArray(value) ? `[${value.length} ${value.length === 1 ? 'item' : 'items'}]` : null
}

function isEmpty(value: Json): boolean {
  return value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)
}

/** Returns another value of the same type. */
function alterValue(value: Json): Json {
  if (typeof value === 'number') return value + 1
  if (typeof value === 'boolean') return !value
  if (typeof value === 'string') return `?${value}`
  return Array.isArray(value) ? [] : {}
}

/** Returns the index of the first character that differs, or Infinity if the texts are equal. */
function findDifference(a: string, b: string): number {
  if (a === b) return Infinity
  let at = 0
  while (a[at] === b[at]) at++
  return at
}
