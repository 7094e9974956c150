/** Defines how a node describes itself in the picture that `show cluster` draws. */
import type { LiveRecord } from '../base/views/liveView.ts'

/**
 * One node's part of the cluster picture. Every field is optional. The picture adds the node's name, crashes,
 * pauses, partitions and incoming messages by itself.
 */
export interface NodePicture {
  /** A few words after the node's name, such as `leader, term 2`. */
  readonly status?: string
  /** Whether to mark the node with a star, as a leader or the holder of a lock. */
  readonly leads?: boolean
  /** The node's term, ballot, epoch or view. `watch` shows it on the node's tile, in the term's color. */
  readonly term?: number
  /** Whether the node is blocked until another one acts, like a participant that is in doubt. */
  readonly waits?: boolean
  /** Whether the node only plays dead, as in a model of fail-stop crashes. Figures draw it as down. */
  readonly isStopped?: boolean
  /** The time on the node's own clock at which its status expires, such as the end of a lease. */
  readonly expiresMs?: number
  /** The node's log, drawn in line with the other nodes' logs. Null is a gap. */
  readonly log?: readonly (PictureEntry | null)[]
  /** The index of the first entry in `log`. Default: 1. */
  readonly logStart?: number
  /** The node's row in a table, keyed by column. With more than 12 nodes, the table becomes a grid. */
  readonly values?: { readonly [column: string]: string | number | boolean | null }
  /** More values, which appear only in a figure whose `# Show:` names them. */
  readonly details?: { readonly [name: string]: string }
  /** Data that a crash would erase. Tiles show it after `values`, and `show cluster` leaves it out. */
  readonly inMemory?: string
  /** The keys that the node replicates, for live views that draw each one. A null value is a tombstone. */
  readonly records?: readonly LiveRecord[]
  /** The points of a hash ring, each in [0, 1). */
  readonly ring?: readonly { readonly at: number; readonly owner: string }[]
}

/** An entry of a log, as a picture draws it. */
export interface PictureEntry {
  readonly text: string
  /** The term, ballot, epoch or view in which the entry was written. */
  readonly term?: number
  readonly committed?: boolean
}
