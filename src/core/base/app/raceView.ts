/** The picture of a race: lanes at the left, one row for each call, and a bracket at the right. */

import type { SourceLine } from '../sourceLine.ts'
import type { LocalizableText } from '../text/localizableText.ts'

export interface RaceView {
  readonly kind: 'race'
  /** The files of the rows' lines. A line of any but the first is marked with `†`. */
  readonly files: readonly string[]
  /** Every actor of the run, even if some rows are left out, so that the columns stay in place. */
  readonly actors: readonly string[]
  readonly rows: readonly RaceRow[]
  /** The index of the row that a player has reached. */
  readonly current?: number | undefined
  /** The two answers of each read in the bracket, or the rows behind a deadlock. */
  readonly explanation: readonly NoteLine[]
  /** The faults and choices that the run needs, and the values that broke the invariant. */
  readonly conclusion: readonly NoteLine[]
}

/** A `Line` with few tones, since the file that defines those imports this one. */
export type NoteLine = readonly (LocalizableText & { readonly tone: 'plain' | 'warn' | 'bad' })[]

export interface RaceRow {
  /** The last move that the row shows. */
  readonly step: number
  /** Null, like the `lane`, for time and for a server. */
  readonly actor: string | null
  readonly lane: number | null
  readonly place: SourceLine | null
  readonly sign: (typeof SIGNS)[number]
  /** The lane of the service that this row calls, or of the caller that it returns to. */
  readonly link?: { readonly kind: 'call' | 'return'; readonly lane: number } | undefined
  /** The state of every lane below the row. */
  readonly rails: readonly (typeof RAILS)[number][]
  readonly parts: readonly RowPart[]
  readonly bracket?: 'top' | 'inside' | 'bottom' | undefined
  /** The row's role in the bracket, such as `reads`. */
  readonly label?: LocalizableText | undefined
}

/** `begin`, `within` and `end` are the calls of a transaction. */
export const SIGNS = [
  'call',
  'begin',
  'within',
  'end',
  'fault',
  'retry',
  'timer',
  'wait',
  'resume',
  'log',
  'fold',
] as const

export const RAILS = ['idle', 'running', 'transaction', 'waiting'] as const

export interface RowPart extends LocalizableText {
  readonly role: (typeof PART_ROLES)[number]
}

/** A `note` is in parentheses, such as the answer that a read would have got later. An `aside` shares another event's row. */
export const PART_ROLES = [
  'call',
  'event',
  'quiet',
  'unfinished',
  'answer',
  'error',
  'note',
  'wait',
  'expiry',
  'fault',
  'aside',
] as const
