/** Describes the nodes and messages at one step of a run, as the typed data from which screens and moves are derived. */
import type { Json } from '../base/canonical.ts'
import type { LiveMessage } from '../base/views/liveView.ts'
import type { Parcel } from './choice.ts'
import type { StepRecord } from './draft.ts'
import { isCut, type Links } from './faults/links.ts'
import type { Model } from './model.ts'
import type { Envelope, NodeSlot, World } from './world.ts'

/** It holds no display text, is cheap to build, and can be sent to another process. */
export interface ClusterDetails extends Links {
  /** The nodes, in the order of the cluster. */
  readonly nodes: readonly NodeDetails[]
  /** The messages in flight, oldest first. */
  readonly wire: readonly MessageDetails[]
}

export const NODE_STATUSES = ['up', 'paused', 'down'] as const
export type NodeStatus = (typeof NODE_STATUSES)[number]

export interface NodeDetails {
  readonly name: string
  readonly status: NodeStatus
  readonly isByzantine: boolean
  /** The armed timers, in canonical order. */
  readonly timers: readonly TimerDetails[]
}

export interface TimerDetails {
  readonly name: string
  readonly arg: Json
  readonly dueUs: number
}

export interface MessageDetails extends Parcel {
  /** Identifies the message from one step to the next. */
  readonly id: number
  /** The step that sent the message, counted from 1. It is 0 if a node sent it when the cluster started. */
  readonly sentAt: number
  readonly dueUs: number
  readonly fate: LiveMessage['fate']
}

/** The states of a run. `worlds[at]` is the state after `at` steps, the last of which is `moments[at - 1]`. */
export interface States {
  readonly model: Model
  readonly worlds: readonly World[]
  readonly moments: readonly StepRecord[]
}

/** Describes the cluster after `at` steps. */
export function clusterAt(run: States, at: number): ClusterDetails {
  const state = run.worlds[at]!
  return {
    nodes: run.model.cluster.names.map((name) => nodeDetails(state, name)),
    wire: state.wire.map((envelope) => messageDetails(run, at, envelope)),
    cut: state.cut,
    ...(state.slow && { slow: state.slow }),
  }
}

/** Describes a state whose past is unknown, so that every `sentAt` is 0. */
export function clusterIn(model: Model, state: World): ClusterDetails {
  return clusterAt({ model, worlds: [state], moments: [] }, 0)
}

export function nodeDetails(state: World, name: string): NodeDetails {
  const slot = state.nodes[name]!
  return {
    name,
    status: statusOf(slot),
    isByzantine: state.traitors.includes(name),
    timers: slot.timers.map(({ timer, arg, dueUs }) => ({ name: timer, arg, dueUs })),
  }
}

/** Describes a message as it is after `at` steps. */
export function messageDetails({ worlds, moments }: States, at: number, envelope: Envelope): MessageDetails {
  const { id, from, to, body, op, dueUs } = envelope
  const state = worlds[at]!
  return {
    id,
    from,
    to,
    body,
    op,
    // A check can inject a message in the very step that delivers it.
    sentAt: id >= state.next ? at + 1 : sendingStep(moments, id),
    dueUs,
    fate: fateOf(state, envelope),
  }
}

/** Returns what becomes of a message unless something changes. */
export function fateOf(state: World, { from, to }: Pick<Envelope, 'from' | 'to'>): LiveMessage['fate'] {
  if (isCut(state, from, to)) return 'cut'
  return state.nodes[to]?.up === false ? 'down' : 'arrives'
}

function statusOf({ up, paused }: NodeSlot): NodeStatus {
  if (!up) return 'down'
  return paused ? 'paused' : 'up'
}

/**
 * Returns the step that sent a message, counted from 1, or 0 if it is older than all of `steps`. IDs only increase, so
 * this is a binary search. It must not look at states, because a long run recomputes its old ones on demand.
 */
export function sendingStep(steps: readonly StepRecord[], id: number): number {
  let low = 0
  let high = steps.length - 1
  while (low <= high) {
    const middle = Math.floor((low + high) / 2)
    let sender = middle
    while (sender > low && steps[sender]!.sent.length === 0) sender--
    const { sent } = steps[sender]!
    if (sent.some((message) => message.id === id)) return sender + 1
    if (sent.some((message) => message.id > id)) high = sender - 1
    else low = middle + 1
  }
  return 0
}
