/**
 * Finds the handlers and invariants of a design whose results depend on the order of a collection. The engine sorts
 * collections between handlers, whereas JavaScript keeps their insertion order, so such code behaves differently here.
 */
import { canonical, canonicalText, sameCanonical } from '../base/canonical.ts'
import { attempt } from '../base/errors.ts'
import type { StepInput } from '../node/input.ts'
import type { Effect } from '../node/node.ts'
import {
  countEntries,
  listPermutations,
  listSplits,
  type Permute,
  reorder,
  reorderInputs,
  reverse,
} from '../node/reorder.ts'
import { commitResult, handlerName, run, type StepResult } from '../node/step.ts'
import { type Mirror, valueAt } from './invariants/mirror.ts'
import type { Model } from './model.ts'
import type { AnyProperty } from './property.ts'

type Order = readonly [ofState: Permute, ofInputs: Permute | null]

/** Searches and random runs copy their model, but the copies share its nodes. */
const found = new WeakMap<Model['nodes'], Set<string>>()

/** Returns the names that this thread has found so far, such as `replica.timers.close`. */
export function listOrderDependent({ nodes }: Model): Set<string> {
  if (!found.has(nodes)) found.set(nodes, new Set())
  return found.get(nodes)!
}

/** Repeats a step in other orders, and notes its handler if that changes the `result`. */
export function testHandlerOrder(model: Model, input: StepInput, result: StepResult): void {
  const name = `${model.cluster.roleOf[input.identity.self]}.${handlerName(input.event)}`
  if (result.kind === 'threw' || listOrderDependent(model).has(name)) return
  const isFifo = model.options.wire === 'fifo'
  const isIndependent = listOrders(input).every(([ofState, ofInputs]) =>
    varyPicks(input.picks, result.arities).some((picks) => {
      const raw = reorderInputs(ofInputs, () => run({ ...input, picks }, (state) => reorder(state, ofState)))
      return isEquivalent(
        result,
        commitResult(raw, input.event, (state) => canonical(state, 'state')),
        isFifo,
      )
    }),
  )
  if (!isIndependent) listOrderDependent(model).add(name)
}

/** Some orders change only the state, because two values that are reordered alike still print alike. */
function listOrders({ state, event, disk, identity }: StepInput): Order[] {
  const payload = 'body' in event ? event.body : 'arg' in event ? event.arg : null
  // Code seldom iterates over the fields of these records themselves, so their number adds no orders.
  const fields = [state, payload, disk.keys, disk.logs, identity.config].flatMap((record) =>
    record instanceof Map ? [record] : Object.values(record ?? {}),
  )
  const alike = listPermutations(countEntries(fields))
  return [
    ...[reverse, ...listSplits(state)].map((permute): Order => [permute, null]),
    ...alike.map((permute): Order => [permute, permute]),
    ...listSplits(payload).map((permute): Order => [reverse, permute]),
  ]
}

/** Evaluates a property with one node reordered at a time, and notes it if that changes its result. */
export function testPropertyOrder(model: Model, { name, readState }: AnyProperty, mirror: Mirror): void {
  const { holds, down, reads } = readState!(mirror, model.cluster)
  if (down !== null || listOrderDependent(model).has(name)) return
  for (const [node, own] of Map.groupBy(reads, (read) => read.node)) {
    const size = countEntries(own.map((read) => valueAt(read, mirror[node]!)))
    for (const permute of size > 1 ? [...listPermutations(size), ...listSplits(mirror[node])] : []) {
      const reordered = { ...mirror, [node]: reorder(mirror[node]!, permute) }
      if (attempt(() => readState!(reordered, model.cluster).holds, null) !== holds)
        listOrderDependent(model).add(name)
    }
  }
}

/** A pick among the members of a set finds the same member at another index, so each index is tried in turn. */
function* varyPicks(picks: readonly number[], arities: readonly number[]): Generator<readonly number[]> {
  const taken = arities.map((_, i) => picks[i] ?? 0)
  yield taken
  for (const [i, arity] of arities.entries())
    for (let index = 0; index < arity; index++) yield taken.with(i, index)
}

function isEquivalent(a: StepResult, b: StepResult, isFifo: boolean): boolean {
  if (a.kind !== 'done' || b.kind !== 'done') return a.kind === b.kind
  const byTarget = (effects: readonly Effect[]): string =>
    canonicalText(
      canonical(
        Map.groupBy(
          effects.filter(({ kind }) => kind !== 'log'),
          (effect) => nameTarget(effect, isFifo),
        ),
        'effects',
      ),
    )
  return (
    sameCanonical(a.state, b.state) &&
    (sameCanonical(a.effects, b.effects) || byTarget(a.effects) === byTarget(b.effects))
  )
}

/** The order of two effects matters only if they have the same target. */
function nameTarget(effect: Effect, isFifo: boolean): string {
  if (effect.kind === 'send') return isFifo ? `to:${effect.to}` : canonicalText(effect)
  if ('timer' in effect) return `timer:${effect.timer}:${canonicalText(effect.arg)}`
  if ('key' in effect) return `key:${effect.key}`
  return 'log' in effect ? `log:${effect.log}` : effect.kind
}
