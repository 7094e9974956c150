/** Summarizes each step of a trace, listing the nodes, messages and faults involved. */
import { count } from '../base/verdict.ts'
import type { Mark } from '../base/view.ts'
import type { Body } from '../node/node.ts'
import { bodyText, type Choice } from '../world/choice.ts'
import type { DiskEffect } from '../world/disk.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import { brief } from './state.ts'
import { labelOf, shownOutputs } from './timeline.ts'

export interface Step {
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
   * The step's sends, disk writes and syncs. The timeline lists these separately, because it draws a
   * message's arrow only when the message is delivered or lost.
   */
  readonly did: readonly { readonly node: string; readonly mark: Mark; readonly text: string }[]
}

export function stepsOf(model: Model, steps: readonly StepRecord[]): Step[] {
  return steps.map((step) => {
    const { choice, threw, crashed } = step
    const parcel = 'parcel' in choice ? choice.parcel : null
    const node = actorOf(choice)
    const endpoints = parcel === null ? [] : [parcel.from, parcel.to]
    const requested = choice.kind === 'request' ? [choice.to] : []
    const links = choice.kind === 'cut' ? choice.links.flatMap((link) => link.split('>')) : []
    const who = new Set([...(node === null ? [] : [node]), ...endpoints, ...requested, ...links])
    const toClient = parcel !== null && model.nodes[parcel.to] === undefined
    return {
      node,
      who: [...who].filter((name) => model.nodes[name] !== undefined),
      types: parcel === null ? (choice.kind === 'request' ? [choice.body.type] : []) : [parcel.body.type],
      isFault: isFault(choice),
      isSeen: shownOutputs(model, step).length > 0 || threw !== null || crashed.length > 0 || toClient,
      did: actionsOf(model, step, node),
    }
  })
}

/** Returns the node that handles the event or is affected by the fault, or null if there is no such node. */
function actorOf(choice: Choice): string | null {
  if (choice.kind === 'deliver') return choice.parcel.to
  return 'node' in choice ? choice.node : null
}

function isFault(choice: Choice): boolean {
  switch (choice.kind) {
    case 'deliver':
    case 'fire':
      return choice.crash !== undefined
    case 'request':
      return false
    case 'wait':
      return choice.rates !== undefined
    case 'restart':
    case 'crash':
    case 'drop':
    case 'duplicate':
    case 'cut':
    case 'heal':
    case 'delay':
    case 'corrupt':
    case 'traitor':
    case 'lie':
    case 'pause':
    case 'resume':
    case 'clock':
    case 'repair':
      return true
  }
}

function actionsOf(model: Model, { sent, wrote }: StepRecord, actor: string | null): Step['did'] {
  const writes = wrote.map(({ node, effect }) => ({ node, mark: 'write' as const, text: effectText(effect) }))
  const groups = new Map<string, { node: string; body: Body; to: string[] }>()
  for (const { from, to, body } of sent) {
    const key = `${from} ${bodyText(body)}`
    const group = groups.get(key) ?? { node: from, body, to: [] }
    group.to.push(to)
    groups.set(key, group)
  }
  const sends = [...groups.values()]
    .filter(({ node }) => node === actor || model.nodes[node] !== undefined)
    .map(({ node, body, to }) => ({
      node,
      mark: 'log' as const,
      text: `sends ${labelOf(model, body)} to ${to.join(', ')}`,
    }))
  return [...writes, ...sends]
}

function effectText(effect: DiskEffect): string {
  switch (effect.kind) {
    case 'write':
      return shortened(`writes ${effect.key}=${brief(effect.value)}`)
    case 'delete':
      return shortened(`deletes ${effect.key}`)
    case 'dropPrefix':
      return `drops the first ${count(effect.count, 'record')} of ${effect.log}`
    case 'append':
      return shortened(`appends to ${effect.log}: ${brief(effect.record)}`)
    case 'truncate':
      return `cuts ${effect.log} back to ${effect.length}`
    case 'sync':
      return 'syncs its disk'
  }
}

/** The maximum length of an effect's one-line description. The disk view shows the full values. */
const MAX_LENGTH = 500

function shortened(text: string): string {
  return text.length <= MAX_LENGTH ? text : `${text.slice(0, MAX_LENGTH - 1)}…`
}
