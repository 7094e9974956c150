/** Finds the step of a failed trace that its report marks. It never affects a verdict. */
import { canonicalText } from '../../../core/base/canonical.ts'
import type { Body } from '../../../core/node/node.ts'
import { handlerOwnerOf } from '../../../core/world/actors.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { choiceText } from '../../../core/world/stepWording.ts'
import { soloIn } from '../conformance/soloModel.ts'
import type { ReplayedTrace } from '../trace.ts'
import type { CheckFailure } from './checkFailure.ts'

export interface WrongStep {
  /** Counted from 1. */
  readonly step: number
  /** The message or output that was wrong, or null if something was left undone or nothing stands out. */
  readonly effect: Effect | null
}

export interface Effect {
  readonly kind: 'send' | 'output' | 'write'
  /** Empty for a write. */
  readonly type: string
  /** Set if the effect lacks a sync, so that its own statement is at fault. */
  readonly isUnsynced?: boolean | undefined
}

/** A message or output, with the step that produced it. */
interface Produced {
  readonly step: number
  readonly node: string
  /** Null for an output. */
  readonly to: string | null
  readonly isReply: boolean
  readonly body: Body
}

/**
 * Unless the step is known, marks the reply that ends the trace, or else the last chance of the nodes whose names
 * occur in the failure. Its wording doesn't matter. The trace must have a step.
 */
export function wrongStep(failure: CheckFailure, model: Model, replayed: ReplayedTrace): WrongStep {
  const known = knownStep(failure, model, replayed)
  if (known !== null) return known
  const { moments, ownNodes } = replayed
  const words = wordsOf(failure.symptom ?? failure.happened)
  // A node called "a" can't be told from the article.
  const named = ownNodes.includes('a') ? [] : ownNodes.filter((node) => words.includes(node))
  const suspects = named.length > 0 ? named : ownNodes
  const reply = replyIn(model, moments.at(-1)!)
  if (reply !== null && (suspects.includes(reply.from) || words.includes(reply.to)))
    return { step: moments.length, effect: { kind: 'send', type: reply.body.type } }
  return { step: lastChance(moments, suspects), effect: null }
}

/** Returns the step that the check passed, or the last if an invariant, a specification or an exception ended the trace. */
function knownStep(
  failure: CheckFailure,
  model: Model,
  { moments, ownNodes }: ReplayedTrace,
): WrongStep | null {
  const last = moments.length
  const inStep = (step: number, isWrong: (one: Produced) => boolean): WrongStep => {
    const reply = replyIn(model, moments[step - 1]!)
    const own = effectOf(producedIn(model, moments[step - 1]!, step).findLast(isWrong))
    return { step, effect: reply === null ? own : { kind: 'send', type: reply.body.type } }
  }
  if (failure.cause !== undefined) return { step: failure.step!, effect: null }
  if (failure.step !== undefined)
    return inStep(Math.max(1, Math.min(last, failure.step)), ({ body }) => body.type === failure.wrongType)
  if (failure.threw !== undefined) return { step: last, effect: null }
  if (failure.endless) return { step: lastOf(moments, ownNodes, () => true), effect: null }
  const solo = soloIn(model.params)
  if (solo !== null) return inStep(last, ({ body }) => canonicalText(body) === solo.flag?.body)
  const isInvariant = model.properties.find(({ name }) => name === failure.property)?.judge.kind === 'always'
  // Properties observe only outputs and replies.
  return isInvariant ? inStep(last, ({ to }) => to === null) : null
}

/**
 * Returns the last step in which a handler of one of the nodes could have done what is missing. An
 * event that only repeats an earlier one, such as a heartbeat, doesn't count.
 */
export function lastChance(steps: readonly StepRecord[], nodes: readonly string[]): number {
  const events = steps.map(({ choice }) => choiceText(choice))
  const firstOf = new Map(events.map((event, i) => [event, i] as const).reverse())
  return lastOf(steps, nodes, ({ choice, outputs, wrote }, i) => {
    const isRequested = choice.kind === 'deliver' && choice.parcel.op !== null
    return (
      isRequested ||
      choice.kind === 'restart' ||
      outputs.length + wrote.length > 0 ||
      firstOf.get(events[i]!) === i
    )
  })
}

/** Returns the last wanted step of one of the nodes. Falls back to the last step of the trace. */
function lastOf(
  steps: readonly StepRecord[],
  nodes: readonly string[],
  isWanted: (step: StepRecord, index: number) => boolean,
): number {
  const found = steps.findLastIndex(
    (step, i) => nodes.includes(handlerOwnerOf(step.choice) ?? '') && isWanted(step, i),
  )
  return found < 0 ? steps.length : found + 1
}

function replyIn(model: Model, { choice }: StepRecord) {
  return choice.kind === 'deliver' && !model.cluster.names.includes(choice.parcel.to) ? choice.parcel : null
}

function producedIn(model: Model, { choice, sent, outputs }: StepRecord, step: number): Produced[] {
  const actor = handlerOwnerOf(choice)
  if (actor === null || !model.cluster.names.includes(actor)) return []
  return [
    ...sent.map(({ from, to, body }) => ({
      step,
      node: from,
      to,
      isReply: !model.cluster.names.includes(to),
      body,
    })),
    ...outputs.map(({ node, body }) => ({ step, node, to: null, isReply: false, body })),
  ]
}

function effectOf(one: Produced | undefined): Effect | null {
  return one === undefined ? null : { kind: one.to === null ? 'output' : 'send', type: one.body.type }
}

function wordsOf(text: string): readonly string[] {
  return text.match(/[\w-]+/g) ?? []
}
