/** Shared helpers for protocol tests, which build models with faulty rules and script runs step by step. */
import { alternatives } from '../../../src/core/protocols/index.ts'
import type { ExploreOptions } from '../../../src/core/run/explore/exploration.ts'
import { explore } from '../../../src/core/run/explore/explore.ts'
import { apply, begin } from '../../../src/core/world/apply.ts'
import { DEFAULT_BUDGETS } from '../../../src/core/world/budgets.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import { choices } from '../../../src/core/world/choices.ts'
import type { Model, ModelInput, Protocol } from '../../../src/core/world/model.ts'
import { makeModel, variant } from '../../../src/core/world/protocol.ts'
import { choiceText } from '../../../src/core/world/stepWording.ts'
import type { World } from '../../../src/core/world/world.ts'

/** Returns a model with the given rule variants, written as in lessons: `chooseValue=largest`. */
export function reading(protocol: Protocol, variants: readonly string[], input: ModelInput = {}): Model {
  const rules = variants.map((text) => {
    const [rule = '', name] = text.split('=')
    const found = alternatives.find((a) => a.protocol === protocol.name && a.rule === rule && a.name === name)
    if (found === undefined) throw new RangeError(`${protocol.name} has no alternative ${text}`)
    return [rule, found.is] as const
  })
  return makeModel(
    rules.length === 0 ? protocol : variant(protocol, variants.join(), Object.fromEntries(rules)),
    input,
  )
}

/** Explores one property and summarizes the verdict as `held`, `broken in 9` or `gave up: BUDGET`. */
export function searched(model: Model, property: string, options: ExploreOptions = {}): string {
  const [verdict] = explore(model, { ...options, properties: [property] }).verdicts
  if (verdict?.kind === 'broken') return `broken in ${verdict.trace.length}`
  return verdict?.kind === 'gaveUp' ? `gave up: ${verdict.budget}` : 'held'
}

/** Returns the shortest counterexample to a property, with one description per step. */
export function storyOf(model: Model, property: string, options: ExploreOptions = {}): string[] {
  const [verdict] = explore(model, { ...options, properties: [property] }).verdicts
  return verdict?.kind === 'broken' ? verdict.trace.map(choiceText) : [`it ${verdict?.kind}`]
}

/**
 * Applies a sequence of steps and returns the resulting state. A step is either a `Choice` or a prefix of its
 * description, such as `a1 receives prepare`, in which `..` matches any text. If several choices match, the
 * first in canonical order is taken.
 */
export function lead(
  model: Model,
  steps: readonly (string | Choice)[],
  from: World = begin(model).world,
): World {
  return steps.reduce<World>((state, step) => {
    const chosen = typeof step === 'string' ? find(model, state, step) : step
    const applied = apply(model, state, chosen)
    if (applied.kind === 'refused') throw new Error(`${choiceText(chosen)}: ${applied.why}`)
    traces.set(applied.world, [...traceTo(state), chosen])
    return applied.world
  }, from)
}

/** Returns the state without its messages in flight. */
export function silence(state: World): World {
  const silenced = { ...state, wire: [] }
  traces.set(silenced, [...traceTo(state), ...state.wire.map((parcel): Choice => ({ kind: 'drop', parcel }))])
  return silenced
}

const traces = new WeakMap<World, readonly Choice[]>()

/** Returns the steps by which `lead` has reached a state. Steps that were applied in another way are missing. */
export function traceTo(state: World): readonly Choice[] {
  return traces.get(state) ?? []
}

/** Returns the reason why an invariant is violated in `state`, or null if it holds. */
export function brokenIn(model: Model, state: World, property: string): string | null {
  const i = model.properties.findIndex((p) => p.name === property)
  const judge = model.properties[i]?.judge
  return judge?.kind === 'always' ? judge.broken(state.folds[i]!, model.cluster) : null
}

const EVERYTHING = { ...DEFAULT_BUDGETS, crashes: 100, drops: 100, duplicates: 100, timeouts: 1000 }

function find(model: Model, state: World, step: string): Choice {
  const all = choices(model, state, EVERYTHING)
  const parts = step.split('..')
  const found = all.find((choice) => {
    const text = choiceText(choice)
    let at = 0
    return parts.every((part, i) => {
      const place = text.indexOf(part, at)
      at = place + part.length
      return i === 0 ? place === 0 : place >= 0
    })
  })
  if (found === undefined)
    throw new Error(`"${step}" is not possible now; possible is:\n${all.map(choiceText).join('\n')}`)
  return found
}
