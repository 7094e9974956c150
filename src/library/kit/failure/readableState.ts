/** Formats an answer's state, whose structure is unknown, so that nested records and changes are easy to read. */
import { canonicalText, sameCanonical, type Value } from '../../../core/base/canonical.ts'
import type { NodeFact, StepDetails } from '../../../core/draw/inspect.ts'
import { brief } from '../../../core/draw/state.ts'
import type { Model } from '../../../core/world/model.ts'
import type { World } from '../../../core/world/world.ts'

/** A part of a node's state that a step changed. `before` or `after` is null if the part was added or removed. */
export interface StateChange {
  /** The path of the part, such as `matchIndex.n2` or `log[3]`. */
  readonly name: string
  readonly before: string | null
  readonly after: string | null
}

/** Formats a value like a JavaScript literal without quotes, such as `[{command: a, term: 1}]`. */
export function readable(value: Value): string {
  if (typeof value === 'string') return /^$|\p{Cc}/u.test(value) ? JSON.stringify(value) : value
  if (value === null || typeof value !== 'object') return String(value)
  if (Array.isArray(value) || value instanceof Set) return `[${[...value].map(readable).join(', ')}]`
  return `{${[...partsOf(value)!].map(([key, part]) => `${key}: ${readable(part)}`).join(', ')}}`
}

/** Lists the smallest parts in which two states differ. */
export function stateChanges(before: Value | undefined, after: Value | undefined, name = ''): StateChange[] {
  if (before !== undefined && after !== undefined && sameCanonical(before, after)) return []
  const [old, now] = [partsOf(before), partsOf(after)]
  const text = (value: Value | undefined): string | null => (value === undefined ? null : readable(value))
  if (old === null || now === null || Array.isArray(before) !== Array.isArray(after))
    return [{ name: name || 'state', before: text(before), after: text(after) }]
  const pathOf = (key: string): string =>
    Array.isArray(after) ? `${name}[${key}]` : name === '' ? key : `${name}.${key}`
  const parts = [...new Set([...now.keys(), ...old.keys()])].flatMap((key) =>
    stateChanges(old.get(key), now.get(key), pathOf(key)),
  )
  // A collection that changed in most places is easier to read as a whole.
  const whole = { name, before: text(before), after: text(after) }
  const isRewritten = parts.length > 2 && 2 * parts.length > Math.max(old.size, now.size)
  return name !== '' && isRewritten ? [whole] : parts
}

/** Rewrites the facts that hold nested values, which the engine's compact format runs together. */
export function withReadableState(
  sight: StepDetails,
  model: Model,
  globalState: World,
  before: World,
): StepDetails {
  const rewrite = <Fact extends NodeFact>(
    fact: Fact,
    fieldsIn: (state: World) => Value | undefined,
  ): Fact => {
    const isGone = fact.change === '-'
    const value = partsOf(fieldsIn(isGone ? before : globalState))?.get(fact.name)
    if (value === undefined || !isNested(value)) return fact
    const prefix = isGone ? '(gone) ' : ''
    return fact.text === prefix + brief(value) ? { ...fact, text: prefix + readable(value) } : fact
  }
  const memoryIn = (node: string, { nodes }: World): Value | undefined => {
    const { up, state } = nodes[node]!
    return up ? (model.protocol.view?.(state, model.cluster.roleOf[node]!) ?? state) : undefined
  }
  return {
    ...sight,
    memory: sight.memory.map((fact) => rewrite(fact, (one) => memoryIn(fact.node, one))),
    disk: sight.disk.map((fact) => rewrite(fact, ({ nodes }) => nodes[fact.node]!.disk.current.keys)),
  }
}

function isNested(value: Value): boolean {
  const parts = value instanceof Set ? [...value] : [...(partsOf(value)?.values() ?? [])]
  return parts.some((part) => typeof part === 'object' && part !== null)
}

/** Returns the parts of a list, map or record by key, and null for any other value. */
export function partsOf(value: Value | undefined): ReadonlyMap<string, Value> | null {
  if (typeof value !== 'object' || value === null || value instanceof Set) return null
  if (!(value instanceof Map)) return new Map(Object.entries(value))
  return new Map([...value].map(([key, part]) => [typeof key === 'string' ? key : canonicalText(key), part]))
}
