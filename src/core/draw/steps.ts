/** Summarizes each step of a trace, listing the nodes, messages and faults involved. */

import { type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { Mark } from '../base/views/view.ts'
import { actorOf } from '../world/actors.ts'
import { disturbs } from '../world/choiceKinds.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import { messageLabel } from './labels.ts'
import { listReports, listStepEvents, type StepEvent } from './stepEvents.ts'
import { diskEffectText, isShownWrite } from './timeline/effectRows.ts'

export interface StepSummary {
  /**
   * The node or client at which the step happens. For a delivery, this is the recipient. Null for client
   * requests, network faults, healing, a full repair and the passage of time.
   */
  readonly node: string | null
  /** The nodes involved in the step. */
  readonly who: readonly string[]
  /** The message types involved in the step. */
  readonly types: readonly string[]
  /** Whether the step is a fault or a repair. */
  readonly isFault: boolean
  /**
   * Whether the step is externally visible: it produces an output that the timeline shows, throws an error,
   * crashes a node, or acts on an in-flight message to a client.
   */
  readonly isSeen: boolean
  /**
   * The step's sends, disk writes and syncs, in order. The timeline lists these separately, because it draws
   * a message's arrow only when the message is delivered or lost.
   */
  readonly did: readonly (LocalizableText & {
    readonly node: string
    readonly mark: Mark
    /** See `TimelineRow`. */
    readonly effect: number
  })[]
}

export function stepsOf(model: Model, steps: readonly StepRecord[]): StepSummary[] {
  return steps.map((step) => {
    const { choice } = step
    const events = listStepEvents(model, step)
    const hasFailed = events.some(({ kind }) => kind === 'threw' || kind === 'crashed')
    const message = 'parcel' in choice ? choice.parcel : null
    const node = actorOf(choice)
    const endpoints = message === null ? [] : [message.from, message.to]
    const requested = choice.kind === 'request' ? [choice.to] : []
    const links = choice.kind === 'cut' ? choice.links.flatMap((link) => link.split('>')) : []
    const who = new Set([...(node === null ? [] : [node]), ...endpoints, ...requested, ...links])
    const toClient = message !== null && model.nodes[message.to] === undefined
    return {
      node,
      who: [...who].filter((name) => model.nodes[name] !== undefined),
      types: message === null ? (choice.kind === 'request' ? [choice.body.type] : []) : [message.body.type],
      isFault: isFaultChoice(choice),
      isSeen: listReports(events).length > 0 || hasFailed || toClient,
      did: events.flatMap((event) => describeAction(model, event) ?? []),
    }
  })
}

export function isFaultChoice(choice: StepRecord['choice']): boolean {
  return choice.kind !== 'request' && disturbs(choice)
}

/** A broadcast is one action. A check may send a request in the name of a node, which then counts as that node's. */
function describeAction(model: Model, event: StepEvent): StepSummary['did'][number] | null {
  if (event.kind === 'wrote' && isShownWrite(event.write))
    return { node: event.node, mark: 'write', ...diskEffectText(event.write), effect: event.effect }
  if (event.kind !== 'sent' || event.by === 'fault' || event.receivers.length === 0) return null
  const { message, receivers, effect, by } = event
  if (by === 'request' && model.nodes[message.from] === undefined) return null
  return {
    node: message.from,
    mark: 'log',
    ...sentence`sends ${messageLabel(model, message.body)} to ${receivers.join(', ')}`,
    effect,
  }
}
