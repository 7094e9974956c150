/** Describes what the answer did in each step of a failed trace, for the screen that opens on the wrong step. */

import type { Value } from '../../../core/base/canonical.ts'
import { isRecord } from '../../../core/base/collections.ts'
import { attempt } from '../../../core/base/errors.ts'
import { data, type LocalizableText, MAX_SOURCE, sentence } from '../../../core/base/text/localizableText.ts'
import { ellipsize } from '../../../core/base/text/text.ts'
import type { ClusterView } from '../../../core/base/views/view.ts'
import { undelivered } from '../../../core/draw/figure/figureSteps.ts'
import { labelOf } from '../../../core/draw/labels.ts'
import { stepsOf } from '../../../core/draw/steps.ts'
import { withoutHiddenFields } from '../../../core/node/hiddenField.ts'
import { handlerOwnerOf } from '../../../core/world/actors.ts'
import { bodyText } from '../../../core/world/choice.ts'
import { sendingStep } from '../../../core/world/clusterDetails.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { sameTimer } from '../../../core/world/timers.ts'
import type { Timer, World } from '../../../core/world/world.ts'
import { soloIn } from '../conformance/soloModel.ts'
import { type HandlerCall, type ReplayedTrace, scriptedNodes } from '../trace.ts'
import { REACH } from './listSteps.ts'
import { partsOf, readable, type StateChange, stateChanges } from './readableState.ts'
import type { Effect, WrongStep } from './wrongStep.ts'

export interface Walkthrough {
  /** The number of the first step in `steps`, counted from 1. A long trace is described only in part. */
  readonly first: number
  readonly steps: readonly WalkthroughStep[]
  /** The nodes that run the answer, without those that the check plays. Older stored results lack them. */
  readonly ownNodes?: readonly string[] | undefined
  /** The wrong message or output, if there is one. */
  readonly effect: Effect | null
  /** The wrong message, or else the last that the wrong step sent, with all its fields. */
  readonly sent?: Omit<MessageInFlight, 'sent'> | undefined
  /** A message of the last step that stands for an output, such as a vote, if that step follows the wrong one. */
  readonly lastSent?: Walkthrough['sent']
  /** The messages from other nodes that the wrong step's node hasn't received yet. A timeline has only arrivals. */
  readonly inFlight?: readonly MessageInFlight[] | undefined
}

export interface MessageInFlight {
  readonly from: string
  readonly to: string
  readonly text: string
  /** The step that sent it, counted from 1. */
  readonly sent: number
}

/** A step, together with the handler call behind it. That call is earlier if the step delivers a reply. */
export interface WalkthroughStep {
  readonly handler: HandlerCall | null
  /** The node that ran the handler, or null if there is none. */
  readonly node: string | null
  /** The message that the handler received, with all its fields. */
  readonly received?: { readonly from: string; readonly message: string } | undefined
  readonly changes: readonly StateChange[]
  /** The fields of the state that stayed the same, such as `currentTerm 2`. */
  readonly unchanged: readonly string[]
  /** The handler's writes, syncs, messages and timers, such as `sends ok 2 to n1`. */
  readonly did: readonly LocalizableText[]
  /** The servers' logs after the step, if they describe themselves. */
  readonly logs?: ClusterView | undefined
}

const MAX_ITEMS = 12
const MAX_IN_FLIGHT = 3
const MAX_CHARACTERS = 120

export function buildWalkthrough(model: Model, replayed: ReplayedTrace, wrong: WrongStep): Walkthrough {
  const { worlds, moments, handlers, ownNodes } = replayed
  const first = Math.max(1, wrong.step - REACH)
  const steps = handlers.slice(first - 1, wrong.step + REACH).map((own, i): WalkthroughStep => {
    const isWrong = first + i === wrong.step
    // If the mistake shows outside the answer, such as at a deadline, its last handler is the one to read.
    const isIdle = isWrong && !ownNodes.includes(handlerOwnerOf(moments[wrong.step - 1]!.choice) ?? '')
    const handler =
      own ??
      (isIdle ? (handlers.slice(0, wrong.step).findLast((call, at) => call?.step === at + 1) ?? null) : null)
    const step = handler?.step ?? first + i
    const record = moments[step - 1]!
    const node = handlerOwnerOf(record.choice)
    if (node === null || !model.cluster.names.includes(node))
      return { handler, node: null, changes: [], unchanged: [], did: [] }
    const after = stateOf(model, worlds[step]!, node)
    // The crash has erased the memory, so `start` builds its state from nothing.
    const before = stateOf(model, worlds[step - 1]!, node) ?? {}
    const changes = after === undefined ? [] : stateChanges(before, after)
    const isChanged = (field: string): boolean => changes.some(({ name }) => name.split(/[.[]/)[0] === field)
    return {
      handler,
      node,
      received: receivedIn(record),
      changes: changes.slice(0, MAX_ITEMS).map((one) => ({
        name: shorten(one.name),
        before: one.before && shorten(one.before),
        after: one.after && shorten(one.after),
      })),
      unchanged: [...(partsOf(after) ?? [])]
        .filter(([field]) => !isChanged(field))
        .slice(0, MAX_ITEMS)
        .map(([field, value]) => shorten(`${field} ${readable(value)}`)),
      did: [
        ...stepsOf(model, [record])[0]!.did,
        ...(record.threw ? [sentence`throws an error`] : []),
        ...(after === undefined
          ? []
          : timerChanges(worlds[step - 1]!.nodes[node]!.timers, worlds[step]!.nodes[node]!.timers, record)),
      ]
        .slice(0, MAX_ITEMS)
        .map(({ text, marking }) => ({
          text: shorten(text),
          marking: text.length < MAX_SOURCE ? marking : undefined,
        })),
    }
  })
  const ranAt = steps[wrong.step - first]?.handler?.step ?? wrong.step
  // If another node's message is the wrong one, no statement of the answer produced it.
  const { sent, outputs } = moments[ranAt - 1]!
  const isOwn = [...sent, ...outputs].some(({ body }) => body.type === wrong.effect?.type)
  const inFlight = undelivered({ model, worlds, moments }, wrong.step)
    .filter(({ from, to }) => to === steps[wrong.step - first]?.node && model.cluster.names.includes(from))
    .slice(0, MAX_IN_FLIGHT)
    .map(({ from, to, id, body }) => ({
      from,
      to,
      text: shorten(labelOf(model, body)),
      sent: sendingStep(moments, id),
    }))
  return {
    first,
    steps,
    ownNodes: answeringNodes(model, replayed),
    sent: fieldsSent(model, moments[ranAt - 1]!, wrong.effect),
    ...(moments.length > wrong.step && { lastSent: sentAsOutput(model, moments.at(-1)!) }),
    ...(inFlight.length > 0 && { inFlight }),
    effect: isOwn || wrong.effect?.kind === 'write' ? wrong.effect : null,
  }
}

/** A node that starts without running any of the answer's statements still counts once it has run a handler. */
function answeringNodes(model: Model, { moments, handlers, ownNodes }: ReplayedTrace): string[] {
  const ran = moments.flatMap(({ choice }, i) => (handlers[i]?.step === i + 1 ? handlerOwnerOf(choice) : []))
  const scripted = scriptedNodes(model, moments)
  return model.cluster.names.filter(
    (node) => (ownNodes.includes(node) || ran.includes(node)) && !scripted.includes(node),
  )
}

function receivedIn({ choice }: StepRecord): WalkthroughStep['received'] {
  if (choice.kind !== 'deliver') return undefined
  return { from: choice.parcel.from, message: shorten(bodyText(choice.parcel.body)) }
}

/** The timeline already has every field of an output without a label, and of a specification's message. */
function fieldsSent(model: Model, { sent }: StepRecord, effect: Effect | null): Walkthrough['sent'] {
  if (effect?.kind === 'output' || soloIn(model.params) !== null) return undefined
  const one = sent.findLast(({ body }) => body.type === effect?.type) ?? sent.at(-1)
  if (one === undefined || bodyText(one.body) === one.body.type) return undefined
  return { from: one.from, to: one.to, text: shorten(bodyText(one.body)) }
}

function sentAsOutput(model: Model, record: StepRecord): Walkthrough['sent'] {
  const sent = record.sent.filter(({ body }) => record.outputs.some((one) => one.body.type === body.type))
  return fieldsSent(model, { ...record, sent }, null)
}

function timerChanges(
  before: readonly Timer[],
  after: readonly Timer[],
  { choice }: StepRecord,
): LocalizableText[] {
  const pending = before.filter((one) => choice.kind !== 'fire' || !sameTimer(one, choice.timer, choice.arg))
  const twinIn = (timers: readonly Timer[], { timer, arg }: Timer) =>
    timers.find((one) => sameTimer(one, timer, arg))
  const names = (timers: readonly Timer[]): LocalizableText[] =>
    [...new Set(timers.map(({ timer }) => timer))].map((name) => data(name))
  const disarmed = pending.filter((one) => twinIn(after, one) === undefined)
  const armed = after.filter((one) => twinIn(pending, one)?.order !== one.order)
  return [
    ...names(disarmed).map((name) => sentence`disarms timer ${name}`),
    ...names(armed).map((name) => sentence`arms timer ${name}`),
  ]
}

/** If the checks wrap the answer in a node of their own, its view returns the field that holds the answer's state. */
function stateOf({ protocol, cluster }: Model, { nodes }: World, node: string): Value | undefined {
  const { up, state } = nodes[node]!
  if (!up) return undefined
  // A view that is inherited from a built-in protocol may not fit the answer's state.
  const shown = attempt(() => protocol.view?.(state, cluster.roleOf[node]!), undefined)
  const inner = isRecord<Value>(state) ? Object.values(state).find((field) => field === shown) : undefined
  return withoutHiddenFields(inner ?? state)
}

function shorten(text: string): string {
  return ellipsize(text, MAX_CHARACTERS)
}
