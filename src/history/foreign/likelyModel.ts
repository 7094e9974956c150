/** Guesses the model of a history from the names of its operations. */
import type { Json } from '../../base/canonical.ts'
import type { ForeignEvent } from './foreign.ts'
import { hasKeys } from './keys.ts'

/** Returns a key of `FOREIGN_MODELS` or a transaction model, or null if no model has these operations. */
export function likelyModel(events: readonly ForeignEvent[]): string | null {
  const names = new Set(events.map(({ f }) => f))
  const has = (...some: readonly string[]) => some.some((name) => names.has(name))
  const only = (...all: readonly string[]) => [...names].every((name) => all.includes(name))
  if (only('txn')) return events.some(hasAppend) ? 'list-append' : 'rw-register'
  if (only('enqueue', 'dequeue', 'drain')) return 'queue'
  if (only('acquire', 'release')) return 'mutex'
  const isKeyed = hasKeys(events)
  if (only('add', 'read') && has('add')) {
    const found = events.filter(({ f, type }) => f === 'read' && type === 'ok').map(({ value }) => value)
    const lists = isKeyed ? found.map((pair) => (Array.isArray(pair) ? pair[1] : pair)) : found
    return lists.some(Array.isArray) ? 'set' : 'counter'
  }
  if (!only('read', 'write', 'cas', 'get', 'put', 'append')) return null
  if (isKeyed || has('get', 'put', 'append')) return 'kv'
  return has('cas') ? 'cas-register' : 'register'
}

function hasAppend({ value }: ForeignEvent): boolean {
  return (
    Array.isArray(value) &&
    value.some((step: Json) => Array.isArray(step) && /^:?append$/.test(String(step[0])))
  )
}
