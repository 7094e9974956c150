/** Defines a puzzle, which a learner solves one move at a time, and the board that both front ends draw. */
import type { Hue, Scene } from '../../../core/base/views/scene.ts'
import type { SpaceTime } from '../../../core/base/views/spaceTime.ts'
import type { View } from '../../../core/base/views/view.ts'
import type { ShowItem } from '../../../core/draw/shown/selection.ts'
import type { Session } from '../../../core/scenario/session.ts'
import type { Fault } from '../../../core/world/choiceKinds.ts'
import type { Move } from '../../format/lesson.ts'

/** Plain data. A learner can always deliver messages, fire timers, and end a fault. */
export interface Puzzle {
  /** The scenario commands that lead to the opening position. */
  readonly setup: readonly string[]
  /** The faults on offer, each in its plain form (see `MOVE_KINDS`). */
  readonly faults: readonly Fault[]
  /** Whether a node may crash between two effects of a handler. */
  readonly crashesMidway: boolean
  /** The nodes that may lie. */
  readonly traitors: readonly string[]
  /** Further moves, such as requests. Each is offered whenever its command can run. */
  readonly extras: readonly Move[]
  /** The most steps that a solution may take, or null. */
  readonly limit: number | null
  /** The commands of a solution, whose length is par. May be empty. */
  readonly solution: readonly string[]
  readonly look?: PuzzleLook | undefined
}

/** The settings that a puzzle borrows from a figure's `# Show:` and `# Draw:`. The names are in the learner's language. */
export interface PuzzleLook {
  readonly items: readonly ShowItem[]
  readonly lanes: readonly string[]
}

/** Judges a run whose first `start` steps are the setup. `says` is a sentence for the learner, or empty. */
export type Judge = (session: Session, start: number) => Standing

export interface Standing {
  readonly steps: number
  readonly done: boolean
  readonly says: string
}

/** A position, as plain data in the learner's language. */
export interface PuzzlePosition extends Standing {
  /** The commands that led here from the setup, without any that failed or changed nothing. */
  readonly moves: readonly string[]
  /** The rest of the solution, or nothing if `moves` depart from it. */
  readonly ahead: readonly string[]
  /** Such as "3 of 4 steps". It adds par once the puzzle is solved. */
  readonly score: string
  readonly par: number | null
  /** Set by the puzzle's host if the solution was shown, so that reaching the goal doesn't solve the puzzle. */
  readonly isRevealed?: boolean
  readonly limit: number | null
  readonly extent: Extent
  readonly scene: Scene
  /** The scene before the last step. */
  readonly before: Scene
  /** The run so far, which has taken `at` steps with its setup. Null unless the puzzle has a look. */
  readonly diagram: (SpaceTime & { readonly at: number }) | null
  /** The clients that have a reply, or one waiting. */
  readonly clients: readonly string[]
  /** A sentence for each of the learner's steps. */
  readonly story: readonly string[]
  /** Empty once the puzzle is solved. */
  readonly offers: readonly Offer[]
  /** Replays the whole run. */
  readonly token: string
  /** The last command's output, and its error if it failed. */
  readonly output: View | null
  readonly problem: string | null
}

/** The most room that a position of the solution needs, so that a layout can stay the same from move to move. */
export interface Extent {
  /** The values on one tile, including its status and its log. */
  readonly values: number
  /** The timers of one node. */
  readonly timers: number
  /** The messages in flight, where a broadcast counts once. */
  readonly arrows: number
  /** The clients that send or receive a message. */
  readonly clients: readonly string[]
}

/** A waiting message, an armed timer, or something else that the learner can act on. */
export interface Offer<Act = Move> {
  readonly kind: 'message' | 'timer' | 'fault' | 'extra'
  /** The node or client that it waits beside, or null. */
  readonly at: string | null
  /** The ID of a message. Offers with the same ID are the outcomes of its handler's random choice. */
  readonly id: number | null
  readonly label: string
  /** Such as "from tm". */
  readonly detail: string
  readonly hue: Hue
  /** The move for a tap, with a label that stands alone. Null if it is blocked, or only has `more`. */
  readonly move: Act | null
  readonly drop: Act | null
  readonly more: readonly (Act & Partway)[]
  /** The handler's effects, which the crashes in `more` lie between. */
  readonly effects: readonly string[]
  /** Whether the move crashes its node, or brings it back. */
  readonly isPower?: boolean
}

export interface Partway {
  /** Set if the node crashes after this many effects. `disk` describes what survives, and may be empty. */
  readonly crash?: { readonly after: number; readonly disk: string }
}

/** The fields of an offer that has no moves yet. */
export const BARE = {
  id: null,
  detail: '',
  hue: 'plain',
  move: null,
  drop: null,
  more: [],
  effects: [],
} as const
