/** Records where a design relies on something that is lost when the engine copies its state between handlers. */
import { isShared } from '../../core/base/canonical.ts'
import type { Slip } from '../../core/base/verdict.ts'
import { isStrictPrototype } from '../../core/node/strictData.ts'

export class SlipLog {
  readonly slips: Slip[] = []
  /** The objects that can be reached from a variable outside the nodes, or from a timer's argument. */
  readonly outside = new WeakSet<object>()

  /** The engine freezes a handler's inputs too, so a frozen object counts only if the design's `source` freezes any. */
  private readonly freezes: boolean

  /** A field that is undefined reads the same once it has been dropped, unless the `source` lists or tests keys. */
  private readonly seesKeys: boolean

  constructor(source: string) {
    this.seesKeys = /\bin\b|\.\.\.|\b(?:keys|values|entries|hasOwn\w*|assign|ownKeys|has|size|length)\b/.test(
      source,
    )
    this.freezes = /\b(?:freeze|seal|preventExtensions)\(/.test(source)
  }

  has(kind: Slip['kind'], name: string): boolean {
    return this.slips.some((slip) => slip.kind === kind && slip.name === name)
  }

  add(kind: Slip['kind'], name: string): void {
    if (!this.has(kind, name)) this.slips.push({ kind, name })
  }

  /** Call it inside the realm, once `copyData` has accepted the argument. */
  noteTimerArgument(value: unknown): void {
    if (typeof value !== 'object' || value === null) return
    this.outside.add(value)
    for (const part of Object.values(value)) this.noteTimerArgument(part)
  }

  /** Looks for whatever a copy would lose. Call it inside the realm, once `copyState` has accepted the state. */
  inspectState(state: object): void {
    const seen = new Set<object>()
    const inspect = (value: unknown, name: string): void => {
      if (value === undefined && this.seesKeys) this.add('undefined', name)
      if (Object.is(value, -0)) this.add('unusual', name)
      if (typeof value !== 'object' || value === null) return
      if (seen.has(value) || this.outside.has(value)) return this.add('shared', name)
      seen.add(value)
      const isFrozen = this.freezes && !Object.isExtensible(value) && !isInput(value)
      if (isFrozen || hasExtras(value)) this.add('unusual', name)
      if (value instanceof Map) for (const part of [...value].flat()) inspect(part, name)
      else if (value instanceof Set) for (const part of value) inspect(part, name)
      else
        for (const [key, part] of Object.entries(value))
          inspect(part, value === state ? `state.${key}` : name)
    }
    inspect(state, 'state')
  }
}

function isInput(value: object): boolean {
  return isShared(value) || isStrictPrototype(Object.getPrototypeOf(value))
}

function hasExtras(value: object): boolean {
  const keys = Reflect.ownKeys(value).length
  if (Array.isArray(value)) return keys > value.length + 1
  if (value instanceof Map || value instanceof Set) return keys > 0
  return keys > Object.keys(value).length || Object.getPrototypeOf(value) === null
}
