/** Defines a scene: a cluster after one step, as the plain data that figures and the player draw. */

import { EMPTY_TEXT } from '../emptyText.ts'
import type { Marking } from '../text/localizableText.ts'
import type { LiveMessage, LiveNode, LiveValue } from './liveView.ts'
import type { Hue, NodeMark, StatePicture, VotesPicture } from './statePicture.ts'

export type { Hue }

const TERM_HUES = 6

/** Maps a term, ballot or epoch to its color. */
export function termHue(term: number): Hue {
  return term < 1 ? 'plain' : `c${(Math.floor(term) - 1) % TERM_HUES}`
}

/** Pink is left out, because it is too close to the red of what is wrong. */
const VALUE_HUES: readonly Hue[] = ['c0', 'c3', 'c5', 'c2', 'c1']

/**
 * Maps a value such as `A` to its color, which is the same in every figure. Neighbors such as `A` and `B`, or `x=1` and
 * `x=2`, get different ones. `hueTone` gives the terminal's color.
 */
export function valueHue(value: string): Hue {
  if (value === '' || value === EMPTY_TEXT) return 'plain'
  if (/^(?:yes|no)$/i.test(value)) return value.toLowerCase() === 'yes' ? 'c1' : 'c2'
  return VALUE_HUES[
    [...value].reduce((hash, char) => (2 * hash + char.codePointAt(0)!) % VALUE_HUES.length, 0)
  ]!
}

/** Every list and text in a scene has a maximum length, whatever the run. */
export interface Scene {
  readonly timeMs: number
  /** The nodes, in the order of the cluster. */
  readonly nodes: readonly SceneNode[]
  /** The clients that have sent a request so far. */
  readonly clients: readonly SceneClient[]
  readonly messages: readonly SceneMessage[]
  /** The links that a partition has cut. Both ends are nodes. */
  readonly cuts: readonly SceneCut[]
  /** The slow links, as `from>to`, grouped by their extra delay. */
  readonly slow?: readonly { readonly links: readonly string[]; readonly ms: number }[]
  /** Set in a figure, from its first violation on, unless its votes, spans or tree mark that. */
  readonly isViolated?: true
  /** The rounds so far, in a figure whose picture is `quorums`. */
  readonly votes?: VotesPicture
  /** Set where a step ends, in a figure whose picture is `idea`. */
  readonly ideaPicture?: StatePicture
  /** The search so far, in a figure whose picture is `levels`. */
  readonly levels?: SceneLevels
  /** Set if `# Show:` has reduced the scene. `log` names the logs, and `letter` precedes an entry's term. */
  readonly shown?: { readonly log: string | null; readonly letter: string }
  /** Whether its log entries are drawn in words, as on a screen. Printed text has the short notation. */
  readonly isSpelledOut?: boolean
}

export interface SceneLevels {
  /** `counts[n]` is the number of new states that the search found `n` steps from its start. */
  readonly counts: readonly number[]
  /** The deepest level that the scene shows. */
  readonly reached: number
  /** Whether the search stopped at a violation in its last level. */
  readonly isViolated: boolean
}

/** `role` is empty if all nodes have the same one. */
export interface SceneNode
  extends Pick<
    LiveNode,
    'name' | 'role' | 'status' | 'mood' | 'term' | 'side' | 'log' | 'logStart' | 'isStopped'
  > {
  readonly hue: Hue
  /** Set where a step of a figure ends. */
  readonly marks?: readonly NodeMark[]
  /** An empty text means that the node has no value for the column. */
  readonly values: readonly SceneValue[]
}

export interface SceneValue extends Omit<LiveValue, 'tone'> {
  readonly hue: Hue
  /** Set if the column is a key whose record is a tombstone. */
  readonly isDeleted?: true
  /** Whether the text lists the messages that the node has just received. */
  readonly isMessage?: boolean
  /** Whether the text names a committed entry that conflicts with another node's. */
  readonly conflicts?: boolean
}

/** A client with its latest request, such as `put A`. `reply` is null while the client waits. */
export interface SceneClient {
  readonly name: string
  /** The node that the request went to. */
  readonly to: string
  readonly request: string
  readonly reply: string | null
  readonly markings?: { readonly request: Marking | undefined; readonly reply: Marking | undefined }
  /** `bad` if the reply violated a property. */
  readonly hue: Hue
}

export interface SceneMessage
  extends Pick<LiveMessage, 'id' | 'from' | 'to' | 'label' | 'marking' | 'sentAt'> {
  readonly hue: Hue
  /** Whether it will arrive, can't because its link is `cut` or its receiver `down`, or has just been `lost`. */
  readonly fate: LiveMessage['fate'] | 'lost'
  readonly carries?: CarriedEntries
}

/** The log entries in a message. */
export interface CarriedEntries {
  /** The index of the first entry. */
  readonly start: number
  readonly entries: readonly { readonly text: string; readonly term?: number }[]
  /** The term that the receiver's entry before `start` must have, like Raft's `prevLogTerm`. */
  readonly afterTerm?: number
}

/** If the cut is one-way, only the messages from `from` to `to` are lost. */
export interface SceneCut {
  readonly from: string
  readonly to: string
  readonly isOneWay: boolean
}
