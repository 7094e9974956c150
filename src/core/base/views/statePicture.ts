/** Defines the pictures that show how the state of a run has changed, as data without a layout. */
import type { LocalizableText } from '../text/localizableText.ts'

/** A color of the palette. Equal terms and equal values have the same `cN`. */
export type Hue = 'plain' | 'good' | 'warn' | 'bad' | `c${number}`

/** A picture's mark on a node. It has `restarted` within the step, and a `violation` began with one of its events. */
export type NodeMark = 'down' | 'restarted' | 'violation'

export interface StatePictureView {
  readonly kind: 'picture'
  readonly picture: StatePicture
}

export type StatePicture =
  LogsPicture | FieldsPicture | VotesPicture | SpansPicture | TreePicture | IdeaPicture

/** The nodes' logs at several points of a run. */
export interface LogsPicture {
  readonly shape: 'logs'
  readonly points: readonly { readonly name: string; readonly logs: readonly NodeLog[] }[]
}

export interface NodeLog {
  readonly node: string
  readonly up: boolean
  readonly leads: boolean
  /** The node's own description, such as `leader, term 2`. */
  readonly status?: string | undefined
  /** The index of the first entry. A snapshot has replaced the earlier ones. */
  readonly start: number
  readonly entries: readonly (LogCell | null)[]
}

export interface LogCell {
  readonly text: string
  readonly term: number | null
  readonly committed: boolean
  /** Whether the node still has the entry at the next point. A `lost` entry had been committed. */
  readonly fate: 'kept' | 'replaced' | 'lost'
}

/** Some fields of each node at several points of a run. A null value means that the node had no such field. */
export interface FieldsPicture {
  readonly shape: 'fields'
  readonly points: readonly string[]
  readonly rows: readonly {
    readonly node: string
    readonly field: string
    readonly values: readonly (string | null)[]
  }[]
}

/** A grid with one row per ballot, election or operation, and one column per voter. */
export interface VotesPicture {
  readonly shape: 'votes'
  readonly voters: readonly string[]
  readonly rounds: readonly VoteRound[]
  /** The number of earlier rounds that were left out. */
  readonly omitted: number
  /** Two rounds, by index, and the voters that are in the quorums of both. */
  readonly overlap: { readonly rounds: readonly number[]; readonly voters: readonly string[] } | null
  /** The property that the run violates, if a round is marked for it. */
  readonly violates: string | null
}

/** A node's action in a round. */
export type VoteKind = 'voted' | 'stored' | 'promised' | 'answered' | 'refused'

export interface VoteCell {
  readonly kind: VoteKind
  readonly value: string
  /** The earlier vote that the voter's promise reported. */
  readonly reported?: string | undefined
  /** Whether the voter had already promised a later round. */
  readonly isLate?: boolean | undefined
}

export interface VoteRound {
  readonly label: string
  readonly by: string
  /** One cell per voter, or null if it took no part. */
  readonly cells: readonly (VoteCell | null)[]
  readonly quorum: readonly string[]
  /** The quorum's result, or null if there is none. */
  readonly result: string | null
  readonly isWrong: boolean
}

/** Intervals and events on a common time axis. Both refer to the axis by an index into `timesMs`. */
export interface SpansPicture {
  readonly shape: 'spans'
  /** The true time of each point, in order. Steps that happen at the same time are separate points. */
  readonly timesMs: readonly number[]
  /** The run's step at each point, in a figure that plays. */
  readonly steps?: readonly number[]
  readonly lanes: readonly SpanLane[]
  /** The number of spans and events that were left out. */
  readonly omitted: number
  readonly violation: { readonly at: number; readonly property: string } | null
  /** Set on a declared drawing, whose axis has no unit. Its author's marks replace the milliseconds. */
  readonly marks?: readonly LaneEvent[]
  /** The quantity on the axis of a declared drawing, if not time. */
  readonly axisTitle?: string
}

export interface SpanLane {
  readonly name: string
  /** Whether the lane is that of partitions, whose name is a heading. */
  readonly isNetwork?: boolean
  readonly spans: readonly LaneSpan[]
  readonly events: readonly LaneEvent[]
}

export interface LaneEvent extends LocalizableText {
  readonly at: number
  readonly hue?: Hue
}

export interface LaneSpan extends LocalizableText {
  readonly kind: 'holds' | 'leads' | 'operation' | 'fault' | 'down'
  readonly from: number
  /** Null if the span has neither ended nor a deadline. */
  readonly to: number | null
  /** In a figure that plays, an operation's text before its response. */
  readonly request?: LocalizableText
  /** Replaces the color of its kind. */
  readonly hue?: Hue
}

/** A tree, flattened in depth-first order. */
export interface TreePicture {
  readonly shape: 'tree'
  readonly rows: readonly TreeRow[]
  /** The property that the tree's node violates. */
  readonly violates: string | null
}

export interface TreeRow {
  readonly depth: number
  readonly label: string
  readonly value: string
  readonly note: string
  readonly isByzantine: boolean
}

/** The shapes that only `show idea` draws. */
export type IdeaPicture = GridPicture | CrowdsPicture | PlacementPicture

/** Rows of small values. If they don't all fit, the first columns are left out. */
export interface GridPicture {
  readonly shape: 'grid'
  /** The heading of the rows' names, and then one per column. Empty if the cells don't form columns. */
  readonly heads: readonly LocalizableText[]
  readonly rows: readonly GridRow[]
  /** How to read the picture, or what it shows right now. */
  readonly legend?: LocalizableText | undefined
}

export interface GridRow {
  readonly name: LocalizableText
  /** Stands for the name in a list of several rows. */
  readonly shortName?: string | undefined
  readonly marks?: readonly NodeMark[] | undefined
  readonly note?: LocalizableText | undefined
  readonly cells: readonly (Chip | null)[]
  /** The lines that cut the row, each as the number of cells before it. */
  readonly cuts?: readonly number[] | undefined
}

export interface Chip extends LocalizableText {
  readonly hue: Hue
  readonly note?: LocalizableText | undefined
  /** Whether the value is tentative, or lies beyond a cut. */
  readonly isFaint?: boolean | undefined
}

/** Populations through which an update has spread for `round` rounds. */
export interface CrowdsPicture {
  readonly shape: 'crowds'
  readonly round: number
  readonly crowds: readonly Crowd[]
}

export interface Crowd {
  readonly name: string
  /** One character per node: it has the update (`#`), got it in this round (`+`), lacks it (`.`), or is down (` `). */
  readonly sites: string
  /** The number of nodes that have the update after each round, until it stops spreading. */
  readonly curve: readonly number[]
}

/** The nodes that own a set of keys. An `owner` is an index into `nodes`, and `at` is a fraction of a turn. */
export interface PlacementPicture {
  readonly shape: 'placement'
  readonly heading: LocalizableText
  /** Each dot is a share of a node's keys, given as their owner before the latest change. */
  readonly nodes: readonly {
    readonly name: string
    readonly note: LocalizableText
    readonly dots: readonly number[]
  }[]
  /** The node that has just joined. */
  readonly joined: number | null
  /** In clockwise order. Empty if there is no ring to draw. */
  readonly points: readonly { readonly at: number; readonly owner: number }[]
  /** A sample of keys, each with its owner before the latest change. */
  readonly keys: readonly PlacedKey[]
  readonly legend: LocalizableText
}

export interface PlacedKey {
  readonly at: number
  readonly owner: number
  readonly hasMoved: boolean
  readonly name?: string | undefined
}
