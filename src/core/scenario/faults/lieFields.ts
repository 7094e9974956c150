/** Names one of the messages that a Byzantine node could send by its fields, such as `order value=retreat chain.by=c,l1`. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import type { Body } from '../../node/node.ts'
import type { Changes } from '../commands/messages.ts'
import { jsonOf, writeValue } from '../words.ts'

/** A longer value, such as a signature, is written only if nothing else tells two messages apart. */
const MAX_READABLE = 16

/** A name with a dot reaches into a list or an object. It can select a message, but not change one. */
export function isNested({ name }: Changes[number]): boolean {
  return name.includes('.')
}

export function hasFields(body: Body, changes: Changes): boolean {
  return changes.every((change) =>
    isNested(change)
      ? listNestedFields(body).get(change.name) === String(jsonOf(change.value.text))
      : canonicalText(body[change.name] ?? null) === canonicalText(jsonOf(change.value.text)),
  )
}

/** Returns the body's type, and enough of its fields to tell it from the others. */
export function writeFields(body: Body, others: readonly Body[]): string {
  const own = listSettings(body)
  const isLong = (one: string): boolean => one.length - one.indexOf('=') > MAX_READABLE
  let rivals = others.filter(({ type }) => type === body.type).map(listSettings)
  const needed = own
    .toSorted((a, b) => Number(isLong(a)) - Number(isLong(b)))
    .filter((one) => {
      const before = rivals.length
      rivals = rivals.filter((rival) => rival.includes(one))
      return rivals.length < before
    })
  return [body.type, ...(needed.length > 0 ? needed : own.slice(0, 1))].join(' ')
}

/** The plain fields come first. */
function listSettings(body: Body): string[] {
  const plain = Object.entries(body).filter(([name, value]) => name !== 'type' && !isCompound(value))
  return [...plain, ...listNestedFields(body)].map(([name, value]) => `${name}=${writeValue(value)}`)
}

/** Commas join the values that the items of a list have at one path. */
function listNestedFields(body: Body): Map<string, string> {
  const fields = new Map<string, string>()
  const add = (path: string, value: Json): void => {
    fields.set(path, fields.has(path) ? `${fields.get(path)},${value}` : String(value))
  }
  const visit = (path: string, value: Json): void => {
    if (Array.isArray(value)) {
      add(`${path}.length`, value.length)
      for (const item of value) visit(isCompound(item) ? path : `${path}.items`, item)
    } else if (isCompound(value))
      for (const [name, inner] of Object.entries(value!)) visit(`${path}.${name}`, inner)
    else add(path, value)
  }
  for (const [name, value] of Object.entries(body)) if (isCompound(value)) visit(name, value)
  return fields
}

function isCompound(value: Json): boolean {
  return typeof value === 'object' && value !== null
}
