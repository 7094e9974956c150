/**
 * Describes the memory of a process as text, to tell whether it has changed. JavaScript hides a closure's variables and
 * an object's private fields, so the compiled code reports how to read them.
 */
import { findHiddenLabel } from './hiddenValues.ts'

export interface Variable {
  /** Empty for a library's variable. */
  readonly name: string
  read(): unknown
}

export interface HeapImage {
  /** The value of each variable, and the contents of each object. `#3` refers to `objects[3]`. */
  readonly values: readonly string[]
  readonly contents: readonly string[]
  readonly objects: readonly object[]
  /** Whether some state may be missing: that of an iterator, or the closure of a function that `earlier` lacked. */
  readonly isPartial: boolean
}

interface ImageOptions {
  /** Its objects keep their numbers, and are described even if no variable leads to them any more. */
  readonly earlier?: HeapImage
  readonly includesClients?: boolean
}

const UNREADABLE = /(?:Generator|Iterator|Iterator Helper|ArrayBuffer|DataView)\]$/

export class Heap {
  /** All variables that can outlive a synchronous call, oldest first. */
  readonly variables: Variable[] = []
  private readonly hidden = new WeakMap<object, (() => unknown)[]>()
  private readonly clients = new WeakMap<object, () => unknown[]>()

  /** Adds state that reflection can't reach, such as private fields, to every later description of `object`. */
  reveal(object: object, read: () => unknown): void {
    this.hidden.set(object, [...(this.hidden.get(object) ?? []), read])
  }

  /** Marks one of our own clients. Its state matters to a loop's identity, but isn't the application's memory. */
  revealClient(client: object, readListeners: () => unknown[]): void {
    this.clients.set(client, readListeners)
    this.reveal(client, readListeners)
  }

  /** Returns the fields and listeners that have been added to a client. */
  listAttachments(client: object): unknown[] {
    return [...Object.entries(client).filter(([key]) => key !== 'release'), ...this.clients.get(client)!()]
  }

  isClient(object: object): boolean {
    return this.clients.has(object)
  }

  /** Describes all that is reachable from `variables`. To compare two images, pass the first as `earlier`. */
  takeImage(
    variables: readonly Variable[],
    { earlier, includesClients = false }: ImageOptions = {},
  ): HeapImage {
    const objects = [...(earlier?.objects ?? [])]
    const numbers = new Map(objects.map((object, i) => [object, i]))
    let isPartial = false
    const refer = (value: unknown): string => {
      if (typeof value === 'string') return JSON.stringify(value).replaceAll('#', '\\x23')
      if (!isObject(value)) return `${typeof value} ${Object.is(value, -0) ? '-0' : String(value)}`
      if (findHiddenLabel(value) !== undefined) return `hidden ${refer(findHiddenLabel(value))}`
      if (!numbers.has(value)) {
        numbers.set(value, objects.push(value) - 1)
        isPartial ||= typeof value === 'function' && earlier !== undefined
      }
      return `#${numbers.get(value)}`
    }
    const values = variables.map(({ read }) => refer(tryToRead(read)))
    const contents: string[] = []
    while (contents.length < objects.length) {
      // Describing an object may add others.
      for (let i = contents.length; i < objects.length; i++) {
        const object = objects[i]!
        isPartial ||= UNREADABLE.test(getTag(object))
        const isOmitted = !includesClients && this.clients.has(object)
        contents.push(isOmitted ? '' : this.listParts(object).map(refer).join())
      }
      // A weak collection can't be enumerated, so we look up each object that has been found so far.
      for (const [i, weak] of objects.slice(0, contents.length).entries())
        if (weak instanceof WeakMap || weak instanceof WeakSet)
          contents[i] = listEntries(weak, objects).map(refer).join()
    }
    return { values, contents, objects, isPartial }
  }

  /** Frozen functions and prototypes are taken to be the sandbox's own, which never change, and aren't explored. */
  private listParts(object: object): unknown[] {
    if (typeof object === 'function' && Object.isFrozen(object)) return []
    const prototype: object | null = Object.getPrototypeOf(object)
    const parts: unknown[] = [Object.isFrozen(prototype) ? prototype?.constructor?.name : prototype]
    for (const key of Reflect.ownKeys(object)) {
      if (key === 'stack' && object instanceof Error) continue
      // A generator function's prototype has the tag of a generator, and would make the image partial.
      if (key === 'prototype' && getTag(object) === '[object GeneratorFunction]') continue
      const { value, get } = Object.getOwnPropertyDescriptor(object, key) ?? {}
      parts.push(key, get ?? value)
    }
    const builtIn = tryToRead(() => listBuiltInParts(object))
    return parts.concat(builtIn, ...(this.hidden.get(object) ?? []).map(tryToRead))
  }
}

function getTag(object: object): string {
  return Object.prototype.toString.call(object)
}

function listBuiltInParts(object: object): unknown[] {
  if (object instanceof Map || object instanceof Set) return [...object.entries()].flat()
  if (object instanceof Date) return [object.getTime()]
  return object instanceof RegExp ? [String(object)] : []
}

function listEntries(weak: WeakMap<WeakKey, unknown> | WeakSet<WeakKey>, keys: readonly object[]): unknown[] {
  return keys.filter((key) => weak.has(key)).flatMap((key) => [key, weak instanceof WeakMap && weak.get(key)])
}

/** Returns undefined if reading throws, as it does before a variable or a field is initialized. */
export function tryToRead(read: () => unknown): unknown {
  try {
    return read()
  } catch {
    return undefined
  }
}

export function isObject(value: unknown): value is object {
  return Object(value) === value
}
