/** Summarizes each step of a trace, listing the nodes, messages and faults involved. */

import { type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { Mark } from '../base/views/view.ts'
import { actorOf } from '../world/actors.ts'
import { disturbs } from '../world/choiceKinds.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import { listEffects, receiversFrom } from '../world/stepEffects.ts'
import { messageLabel, shownOutputs } from './labels.ts'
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
    const { choice, threw, crashed } = step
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
      isSeen: shownOutputs(model, step).length > 0 || threw !== null || crashed.length > 0 || toClient,
      did: actionsOf(model, step, node),
    }
  })
}

export function isFaultChoice(choice: StepRecord['choice']): boolean {
  return choice.kind !== 'request' && disturbs(choice)
}

/** Consecutive sends of the same message become one action. */
function actionsOf(model: Model, record: StepRecord, actor: string | null): StepSummary['did'] {
  // A message that a fault adds, such as a duplicate, comes from the network and not from its sender.
  if ('parcel' in record.choice && record.choice.kind !== 'deliver') return []
  const effects = listEffects(record)
  return effects.flatMap((one, effect): StepSummary['did'] => {
    if (one.list === 'wrote' && isShownWrite(one.effect))
      return [{ node: one.node, mark: 'write', ...diskEffectText(one.effect), effect }]
    if (one.list !== 'sent' || (one.from !== actor && model.nodes[one.from] === undefined)) return []
    const receivers = receiversFrom(effects, effect)
    const text = sentence`sends ${messageLabel(model, one.body)} to ${receivers.join(', ')}`
    return receivers.length === 0 ? [] : [{ node: one.from, mark: 'log', ...text, effect }]
  })
}
