/**
 * Computes short hashes of the states in a trace, to detect whether a program's behavior has changed.
 *
 * A hash covers the folds of all properties that the program had when the trace was recorded, but doesn't
 * identify those properties. Properties only observe a run, so adding one doesn't change the program's
 * behavior. A recorded hash is therefore accepted if it can be reproduced with some subset of the current
 * properties.
 */
import { primitives } from '#primitives'
import { canonicalText } from '../../base/canonical.ts'
import { ORDER_FIELD, withoutFields } from '../../node/hiddenField.ts'
import { begin } from '../../world/apply.ts'
import type { Choice } from '../../world/choice.ts'
import type { Model } from '../../world/model.ts'
import { type NodeSlot, slotText, textBeforeFolds, type World } from '../../world/world.ts'
import { replay } from '../replay.ts'
import type { Story } from './token.ts'

/**
 * Hashes the node states, timers, disks, messages in flight, clients, property folds and virtual time. The
 * hash has 48 bits, which is enough to distinguish two versions of a step and short enough for one line of a
 * file.
 */
export function stateHash(state: World): string {
  return hasherFactory()(state)([])
}

/**
 * Returns one hash of all the states that a trace passes through from the initial state, or undefined if the
 * trace does not replay to its end. The hash has 32 bits to keep tokens short.
 */
export function traceHash(model: Model, trace: readonly Choice[]): string | undefined {
  const { worlds, stopped } = replay(model, begin(model).world, trace)
  const hasherOf = hasherFactory()
  return stopped === null ? pathHash(worlds.map((state) => hasherOf(state)([]))) : undefined
}

/** Returns whether a complete replay passed through different states than the original run. */
export function hasDiverged({ met }: Pick<Story, 'met'>, states: readonly World[]): boolean {
  if (met === undefined) return false
  const hashers = states.map(hasherFactory())
  return !possibleAdditions(states).some((added) => met === pathHash(hashers.map((hash) => hash(added))))
}

/**
 * Returns the index of the first recorded hash that the replayed states don't reproduce, or null if all
 * hashes match.
 */
export function firstDifference(recorded: readonly string[], states: readonly World[]): number | null {
  const hashers = states.map(hasherFactory())
  let furthest = 0
  for (const added of possibleAdditions(states)) {
    const at = recorded.findIndex((hash, i) => hash !== hashers[i]?.(added))
    if (at < 0) return null
    furthest = Math.max(furthest, at)
  }
  return furthest
}

/** The indexes of the properties that were added after a trace was recorded. */
type Added = readonly number[]

/** Hashes a state without the folds of some properties. */
type Hasher = (added: Added) => string

/** A step changes one node and few folds, so the states of a trace share the texts of the others. */
function hasherFactory(): (state: World) => Hasher {
  const nodeText = memoized(textWithoutOrder)
  const foldText = memoized(canonicalText)
  return (state) => {
    const hash = primitives.sha256After(`${textBeforeFolds(state, false, false, nodeText)}\n`)
    const folds = state.folds.map(foldText)
    const deadlines = Object.values(state.nodes).flatMap((slot) => slot.timers.map((timer) => timer.dueUs))
    const end = `${canonicalText(state.spent)}\n${state.timeUs} ${deadlines.join()}`
    return (added) => hash(`[${folds.filter((_, i) => !added.includes(i)).join()}]\n${end}`).slice(0, 12)
  }
}

/** Bounds the memory for a long trace. */
const MAX_TEXTS = 256

function memoized<T>(textOf: (value: T) => string): (value: T) => string {
  const texts = new Map<T, string>()
  return (value) => {
    if (texts.size > MAX_TEXTS) texts.clear()
    if (!texts.has(value)) texts.set(value, textOf(value))
    return texts.get(value)!
  }
}

/** Released tokens don't record the order of an answer's collections, so it counts only through its effects. */
function textWithoutOrder(slot: NodeSlot): string {
  return slotText({ ...slot, state: withoutFields(slot.state, [ORDER_FIELD]) })
}

/**
 * Limits the number of hashes computed. If the behavior really has changed, no subset of the properties
 * matches, so all of them would be tried.
 */
const MAX_HASHES = 100_000

/**
 * Lists the sets of properties that may have been added, most likely first. The list starts with the empty
 * set and every contiguous range of properties. As many other sets as `MAX_HASHES` allows follow, smallest
 * first.
 */
function possibleAdditions(states: readonly World[]): readonly Added[] {
  const all = states[0]?.folds.map((_, i) => i) ?? []
  const adjacent = all.flatMap((last) =>
    all.slice(0, all.length - last).map((_, i, before) => before.slice(-1 - i)),
  )
  const sets: Added[] = [[]]
  for (let i = 0; i < sets.length && sets.length * states.length < MAX_HASHES; i++) {
    const set = sets[i]!
    sets.push(...all.slice((set.at(-1) ?? -1) + 1).map((next) => [...set, next]))
  }
  return [[], ...adjacent, ...sets.filter((set) => set.some((index, i) => index !== set[0]! + i))]
}

function pathHash(hashes: readonly string[]): string {
  return primitives.sha256After('')(hashes.join()).slice(0, 8)
}
