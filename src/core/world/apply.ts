/** Creates the initial state of a model and computes successor states. */
import { sentence } from '../base/text/localizableText.ts'
import type { Choice, PicksByNode } from './choice.ts'
import { EMPTY_DISK } from './disk.ts'
import { Draft, type StepRecord } from './draft.ts'
import { advanceArmed } from './faults/armedFaults.ts'
import type { Model } from './model.ts'
import { take } from './take.ts'
import { downNode, NOTHING_SPENT, type World } from './world.ts'

/** The result of `apply`. */
export type Applied =
  | { readonly kind: 'applied'; readonly world: World; readonly moment: StepRecord }
  | { readonly kind: 'refused'; readonly why: string }

/** Returns the initial state and the startup steps that produced it. The nodes start in cluster order. */
export function begin(
  model: Model,
  picksByNode?: PicksByNode,
): { readonly world: World; readonly moments: readonly StepRecord[] } {
  const draft = new Draft(model, {
    timeUs: 0,
    next: 1,
    nodes: Object.fromEntries(model.cluster.names.map((name) => [name, downNode(EMPTY_DISK)])),
    clients: {},
    wire: [],
    cut: [],
    traitors: [],
    heard: [],
    folds: model.properties.map((p) => p.first),
    spent: NOTHING_SPENT,
    draws: {},
  })
  const steps: StepRecord[] = []
  for (const name of model.cluster.names) {
    draft.run(name, { kind: 'start', boot: 'first' }, { picks: picksByNode?.[name] ?? [] })
    steps.push(draft.moment({ kind: 'restart', node: name }, null))
  }
  for (const client of Object.keys(model.clients)) draft.next(client)
  if (picksByNode === undefined && steps.some(({ arities }) => arities.some((options) => options > 1)))
    draft.world.hasOpenPicks = true
  return { world: draft.finish(), moments: steps }
}

/** Applies a choice and returns the next state, or the reason why the choice isn't enabled. */
export function apply(model: Model, state: World, choice: Choice): Applied {
  const draft = new Draft(model, state)
  const result = take(draft, choice)
  if (typeof result === 'string') return { kind: 'refused', why: result }
  const moment = draft.moment(choice, result.envelope)
  const why = describeInvalidPick(choice, moment)
  if (why !== null) return { kind: 'refused', why }
  const world = draft.finish()
  if (world.armed === undefined) return { kind: 'applied', moment, world }
  return { kind: 'applied', moment, world: { ...world, armed: advanceArmed(world, moment) } }
}

/** A pick can be out of range if it was typed, or if it was recorded in another state or under another rule. */
function describeInvalidPick(choice: Choice, { arities }: StepRecord): string | null {
  if (!('picks' in choice) || choice.picks === undefined) return null
  const index = choice.picks.findIndex((pick, i) => pick >= (arities[i] ?? Number.POSITIVE_INFINITY))
  if (index < 0) return null
  return sentence`pick ${choice.picks[index]!} is out of range; the last option is ${arities[index]! - 1}`
    .text
}
