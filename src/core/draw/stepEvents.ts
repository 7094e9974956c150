/** Says what a step did, as typed events. Every medium that describes a run only filters, merges and shortens these. */
import { sameCanonical } from '../base/canonical.ts'
import type { LocalizableText } from '../base/text/localizableText.ts'
import type { Body } from '../node/node.ts'
import { actorOf } from '../world/actors.ts'
import type { Choice, Parcel } from '../world/choice.ts'
import { isFaultKind } from '../world/choiceKinds.ts'
import type { DiskEffect } from '../world/disk.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import { listEffects, type StepEffect } from '../world/stepEffects.ts'
import type { Envelope } from '../world/world.ts'
import { fullLabel, outputLabel } from './labels.ts'

/** The event that begins a step. `envelope` is null for a message that was never in the network. */
type Cause =
  | { readonly kind: 'delivered'; readonly message: Parcel; readonly envelope: Envelope | null }
  | { readonly kind: 'lost'; readonly message: Parcel; readonly envelope: Envelope | null }
  | { readonly kind: 'fired'; readonly node: string; readonly timer: string }
  /** A request, a repair, the passage of time, or a fault other than a loss. */
  | { readonly kind: 'chosen'; readonly choice: Choice }

/** `effect` is the place among the step's effects, by which a medium can merge rows. */
type Effect = { readonly effect: number } & (
  | {
      readonly kind: 'sent'
      readonly message: Envelope
      /** A request and a fault, such as a duplicate, put a message into the network without a handler. */
      readonly by: 'handler' | 'request' | 'fault'
      /** The receivers of the broadcast that this message begins. It is empty for the broadcast's other messages. */
      readonly receivers: readonly string[]
    }
  | {
      readonly kind: 'reported'
      readonly node: string
      readonly body: Body
      /** Empty if the protocol hides this output. */
      readonly label: LocalizableText
      /** False if it is hidden, or if the node has also sent a message whose arrow says the same. */
      readonly isNews: boolean
    }
  | { readonly kind: 'wrote'; readonly node: string; readonly write: DiskEffect }
  | { readonly kind: 'logged'; readonly node: string; readonly text: string }
)

type Failure =
  /** A boot runs every node's handler, so its error has no node. */
  | { readonly kind: 'threw'; readonly node: string | null; readonly text: string }
  | { readonly kind: 'crashed'; readonly node: string; readonly lostWrites: boolean }

export type StepEvent = Cause | Effect | Failure
export type EventOf<Kind extends StepEvent['kind']> = Extract<StepEvent, { readonly kind: Kind }>

/** Returns the cause, the further messages that a fault has lost, the effects in their order, and then any failure. */
export function listStepEvents(model: Model, step: StepRecord): [Cause, ...StepEvent[]] {
  const { choice, removed = [], threw, crashed, lostWrites } = step
  const effects = listEffects(step)
  return [
    readCause(step),
    ...removed.map((message): StepEvent => ({ kind: 'lost', message, envelope: message })),
    ...effects.map((_, effect) => readEffect(model, step, effects, effect)),
    ...(threw === null ? [] : [{ kind: 'threw', node: actorOf(choice), text: threw.message } as const]),
    ...crashed.map((node): StepEvent => ({ kind: 'crashed', node, lostWrites })),
  ]
}

export function filterEvents<Kind extends StepEvent['kind']>(
  events: readonly StepEvent[],
  kind: Kind,
): EventOf<Kind>[] {
  return events.filter((event): event is EventOf<Kind> => event.kind === kind)
}

/** Returns the outputs that are worth a place in a picture. */
export function listReports(events: readonly StepEvent[]): EventOf<'reported'>[] {
  return filterEvents(events, 'reported').filter(({ isNews }) => isNews)
}

function readCause({ choice, envelope }: StepRecord): Cause {
  if (choice.kind === 'deliver') return { kind: 'delivered', message: choice.parcel, envelope }
  if (choice.kind === 'drop') return { kind: 'lost', message: choice.parcel, envelope }
  if (choice.kind === 'fire') return { kind: 'fired', node: choice.node, timer: choice.timer }
  return { kind: 'chosen', choice }
}

function readEffect(
  model: Model,
  { choice, sent }: StepRecord,
  effects: readonly StepEffect[],
  effect: number,
): Effect {
  const one = effects[effect]!
  switch (one.list) {
    case 'logs':
      return { kind: 'logged', effect, node: one.node, text: one.text }
    case 'wrote':
      return { kind: 'wrote', effect, node: one.node, write: one.effect }
    case 'sent': {
      const by = choice.kind === 'request' ? 'request' : isFaultKind(choice.kind) ? 'fault' : 'handler'
      return { kind: 'sent', effect, message: one, by, receivers: listReceivers(effects, effect) }
    }
    case 'outputs': {
      const { node, body } = one
      const label = outputLabel(model, body)
      const isEchoed = sent.some(
        (other) =>
          other.from === node &&
          other.body.type === body.type &&
          fullLabel(model, other.body) === fullLabel(model, body),
      )
      return { kind: 'reported', effect, node, body, label, isNews: label.text !== '' && !isEchoed }
    }
  }
}

/** A broadcast is a run of sends with the same sender and body. */
function listReceivers(effects: readonly StepEffect[], index: number): string[] {
  const first = effects[index] as StepEffect & { list: 'sent' }
  const isSame = (other: StepEffect | undefined): other is typeof first =>
    other?.list === 'sent' && other.from === first.from && sameCanonical(other.body, first.body)
  if (isSame(effects[index - 1])) return []
  const end = effects.findIndex((other, i) => i > index && !isSame(other))
  return effects
    .slice(index, end < 0 ? undefined : end)
    .filter(isSame)
    .map(({ to }) => to)
}
