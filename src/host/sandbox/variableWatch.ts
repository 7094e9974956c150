/**
 * Detects changes to the variables that outlive a handler. They aren't part of the global state, so a search never
 * restores them when it tries another schedule.
 */
import { attempt } from '../../core/base/errors.ts'
import type { SlipLog } from './slipLog.ts'
import { types } from './valueKinds.ts'

/** The compiler generates `read`, which only returns the variable's value. */
export interface Variable {
  readonly name: string
  read(): unknown
}

/** A variable, or an object that can be reached from one, with what it held at first. */
interface Watched {
  readonly name: string
  readonly first: readonly unknown[]
  list(): readonly unknown[]
}

/** The average number of values to compare after a call. A design with more is compared less often. */
const VALUES_PER_CALL = 40
/** A short search is compared after each of its calls, however large the design is. */
const FREE_VALUES = 500_000

export class VariableWatch {
  private readonly watched: Watched[] = []
  private size = 0
  private allowance = FREE_VALUES

  /** The variables that change are added to `log`. No guest code runs here. */
  constructor(
    variables: readonly Variable[],
    private readonly log: SlipLog,
  ) {
    // A variable can't be read if its scope ended before its declaration.
    for (const { name, read } of variables) this.add(name, () => [attempt(read, null)])
    const seen = new Set<unknown>()
    // A generator function's prototype looks like a generator.
    const prototypes = new Set<unknown>()
    // The list grows as it is traversed, so each object is named after the nearest variable.
    for (const { name, first } of this.watched)
      for (const value of first) {
        if (seen.has(value) || !isInspectable(value)) continue
        seen.add(value)
        log.outside.add(value)
        // Its entries can't be listed, so a change would go unnoticed.
        if ([WeakMap.prototype, WeakSet.prototype].includes(Object.getPrototypeOf(value)))
          log.add('weak', name)
        if (typeof value === 'function')
          prototypes.add(Object.getOwnPropertyDescriptor(value, 'prototype')?.value)
        if (isIterator(value) && !prototypes.has(value)) log.add('iterator', name)
        this.add(name, () => listContents(value))
      }
  }

  noteCall(): void {
    this.allowance += VALUES_PER_CALL
    if (this.allowance < this.size) return
    this.allowance -= this.size
    this.compare()
  }

  compare(): void {
    for (const { name, first, list } of this.watched) {
      if (this.log.has('mutated', name)) continue
      const now = list()
      if (now.length !== first.length || now.some((value, i) => !Object.is(value, first[i])))
        this.log.add('mutated', name)
    }
  }

  private add(name: string, list: Watched['list']): void {
    const first = list()
    this.size += first.length + 1
    this.watched.push({ name, first, list })
  }
}

/** The built-in functions are frozen, and lead only to other frozen objects. */
function isInspectable(value: unknown): value is object {
  if (Object(value) !== value || types.isProxy(value)) return false
  return typeof value !== 'function' || !Object.isFrozen(value)
}

function isIterator(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value)
  return prototype === Iterator.prototype || (isInspectable(prototype) && isIterator(prototype))
}

function listContents(value: object): unknown[] {
  const contents: unknown[] = []
  for (const key of Reflect.ownKeys(value))
    contents.push(key, Object.getOwnPropertyDescriptor(value, key)!.value)
  if (types.isMap(value)) Map.prototype.forEach.call(value, (item, key) => contents.push(key, item))
  if (types.isSet(value)) Set.prototype.forEach.call(value, (item) => contents.push(item))
  return contents
}
