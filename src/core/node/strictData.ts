/**
 * Makes it an error to use a field that an object lacks. The check is in the object's prototype, which only a missing
 * field reaches, so the object can still be spread, cloned, stored and tested with `in`.
 */
import { nearest } from '../base/text/text.ts'

/** Called for a missing field. It throws, or returns to let the access proceed. */
type OnMissing = (field: string, owner: object) => void

/** `JSON.stringify` and `canonical` look for these in every object. */
const PROBED = ['toJSON', 'type']

const prototypes = new WeakSet<object>()

/** Returns a prototype that reports reads of missing fields, and assignments to them if `onAssign` is given. */
export function strictPrototype(onRead: OnMissing, onAssign?: OnMissing): object {
  // All of the target is frozen, because sandboxed code can reach it.
  const prototype: object = new Proxy(Object.freeze(Object.create(null)), {
    has: (_target, key) => key in Object.prototype,
    get(_target, key, owner) {
      if (typeof key === 'string' && !(key in Object.prototype) && !PROBED.includes(key)) onRead(key, owner)
      return Reflect.get(Object.prototype, key, owner)
    },
    set(target, key, value, owner) {
      if (typeof key === 'string') onAssign?.(key, owner)
      return Reflect.set(target, key, value, owner)
    },
  })
  prototypes.add(prototype)
  return prototype
}

export function isStrictPrototype(prototype: object): boolean {
  return prototypes.has(prototype)
}

/** Returns a frozen, shallow copy with this prototype. */
export function strictCopy<T extends object>(value: T, prototype: object): T {
  return Object.freeze(Object.setPrototypeOf({ ...value }, prototype))
}

/** Suggests the name in `known` that `name` may be a misspelling of. Otherwise lists them, and adds the `advice`. */
export function suggestion(name: string, known: readonly string[], advice?: string): string {
  const meant = nearest(name, known, true)
  if (meant !== null) return `did you mean "${meant}"?`
  const listed = known.length === 0 ? 'it has none' : `it has ${known.join(', ')}`
  return advice === undefined ? listed : `${listed}; ${advice}`
}

/** Throws `TypeError` if a definition has a field that isn't in `known`. */
export function requireKnownFields(what: string, definition: object, known: readonly string[]): void {
  const unknown = Object.keys(definition).find((field) => !known.includes(field))
  if (unknown === undefined) return
  const meant = nearest(unknown, known, true)
  const advice = meant === null ? `it may have ${known.join(', ')}` : `did you mean "${meant}"?`
  throw new TypeError(`${what} has an unknown field "${unknown}"; ${advice}`)
}
