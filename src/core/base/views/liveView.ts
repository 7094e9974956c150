/** Defines the view of a running cluster, as plain data that a terminal or a browser can animate. */

import type { Marking } from '../text/localizableText.ts'
import type { ClusterNode, RingView, Tone } from './view.ts'

/** A cluster at one instant, which may lie between two steps. All times are true times. */
export interface LiveView {
  readonly timeUs: number
  /** The nodes, in the order of the cluster. */
  readonly nodes: readonly LiveNode[]
  /** Whether clients take part in the run, or could. */
  readonly hasClients: boolean
  /** The hash ring, if a node declares one. */
  readonly ring: RingView | null
  /** If a one-way partition splits the nodes, the `side` whose messages can't cross it. Otherwise null. */
  readonly blockedSide: number | null
  readonly inFlight: readonly LiveMessage[]
  /** The latest message that each link has recently lost to a fault that still lasts, while the run goes on. */
  readonly lost: readonly LiveMessage[]
  /** The latest events, oldest first. */
  readonly events: readonly LiveEvent[]
  /** The cut links that the sides don't explain, and any errors in the nodes' pictures. */
  readonly notes: readonly string[]
}

export interface LiveNode extends Pick<ClusterNode, 'name' | 'side' | 'log' | 'logStart'> {
  /** The node's role in the protocol, such as `participant`. */
  readonly role: string
  /** The node's status without its term, such as `leader`. It may be empty. */
  readonly status: string
  readonly mood: 'plain' | 'leads' | 'waits' | 'expired' | 'paused' | 'byzantine' | 'down'
  /** Set if the node still runs, but its protocol treats it as failed. */
  readonly isStopped?: true
  /** The term, ballot, epoch or view, and its text, such as `term 2`. Its `letter` is for a place that has no room for that. */
  readonly term: { readonly number: number; readonly text: string; readonly letter?: string } | null
  /** The lease that the node holds, or else the timer that fires next. */
  readonly timer: LiveTimer | null
  readonly values: readonly LiveValue[]
  /** The keys that the node replicates, which `values` only has as text. */
  readonly records: readonly LiveRecord[]
}

/** A replicated key, as a picture draws it. */
export interface LiveRecord {
  readonly key: string
  /** Null for a tombstone. */
  readonly value: string | null
  /** The write's timestamp and its author. Two replicas have the same write if both are equal. */
  readonly version: { readonly at: number; readonly by: string }
}

export interface LiveTimer {
  readonly name: string
  readonly startUs: number
  readonly dueUs: number
  /** The longest delay that a timer of this name has had so far, so that equal bars mean equal times. */
  readonly longestUs: number
}

export interface LiveValue {
  readonly column: string
  /** Whether the column is named after data, such as a key, rather than being a heading. */
  readonly isKey?: boolean | undefined
  /** Set if the node has the value only in memory. */
  readonly isVolatile?: true
  /** Empty while the node has no value for the column. */
  readonly text: string
  readonly tone: Tone
}

export interface LiveMessage {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly label: string
  readonly marking?: Marking | undefined
  readonly term: number | null
  /** Whether the message is periodic traffic, such as a heartbeat, that its link has carried before. */
  readonly isRepeat: boolean
  /** The step that sent it. See `MessageDetails`. */
  readonly sentAt: number
  readonly sentUs: number
  readonly dueUs: number
  /** What becomes of the message unless something changes: it arrives, or its link is cut or receiver down. */
  readonly fate: 'arrives' | 'cut' | 'down'
}

export interface LiveEvent {
  readonly timeUs: number
  /** The number of steps taken when the event happened. */
  readonly at: number
  /** The subjects of the sentence. The same event at several nodes is listed once. */
  readonly nodes: readonly string[]
  /** The rest of the sentence, such as `is in doubt`. */
  readonly says: string
  readonly marking?: Marking | undefined
  /** Set if `says` follows its subjects without a space, as `: lease expires` does. */
  readonly isDetail?: true
  /** Replaces `says` after several subjects, such as `are in doubt`. */
  readonly plural?: string
  readonly tone: Tone
  /** 2 for a fault or a turning point, 1 for progress, and 0 for detail, which a short list drops first. */
  readonly weight: 0 | 1 | 2
}

/** Formats a time in whole milliseconds. */
export function roundedTime(timeUs: number): string {
  return `${Math.round(timeUs / 1000)} ms`
}
