/** One run of an application check as a player needs it: the servers after each step, and what may happen next. */

import type { SourceLine } from '../sourceLine.ts'
import type { LocalizableText } from '../text/localizableText.ts'
import type { View } from '../views/view.ts'
import type { ReplayPath } from './appResult.ts'
import type { Race } from './race.ts'

export interface Playback {
  readonly trail: ReplayPath
  readonly race: Race
  /** The first frame is the state in which the requests begin, and the last is the end of the replay path. */
  readonly frames: readonly Frame[]
  readonly outcome: Outcome
  /** The moves after the last frame that need no fault. */
  readonly moves: readonly NamedMove[]
  /** The faults that may strike instead, by the request or worker that they hit. Those that hit none come last. */
  readonly faults: readonly { readonly actor: string | null; readonly moves: readonly NamedMove[] }[]
  /** Such as `1 crash`. */
  readonly faultsLeft: readonly LocalizableText[]
}

export interface Frame {
  /** The number of moves so far. The race's events up to this `step` have happened. */
  readonly step: number
  /** The move that has led here, such as `ann runs line 9: COMMIT`. */
  readonly caption: LocalizableText
  readonly actor: string | null
  readonly place: SourceLine | null
  readonly panels: readonly Panel[]
  /** Such as `bob waits for a lock that ann holds`. */
  readonly waits: readonly LocalizableText[]
}

/** A table, the keys of a Redis, a queue, the fields of a `fakeApi`, or shared variables. */
export interface Panel {
  readonly title: LocalizableText
  readonly view: View
  /** Whether it differs from the previous frame. */
  readonly hasChanged: boolean
}

export interface NamedMove {
  readonly text: LocalizableText
  /** A detail that the text doesn't reveal, such as `will wait for ann`. */
  readonly note: LocalizableText | null
  /** The request or worker. It is null for time and for a server. */
  readonly actor: string | null
  readonly place: SourceLine | null
  /** Play this replay path to make the move. */
  readonly trail: ReplayPath
}

/** A run that has `ended` may still have moves, such as the late arrival of a call. */
export type Outcome =
  | { readonly kind: 'open' }
  | { readonly kind: 'ended' | 'violated' | 'error'; readonly text: LocalizableText }

/** Returns the replay path that ends at one of a run's frames. */
export function cutPath({ trail, frames }: Playback, frame: number): ReplayPath {
  return { ...trail, path: trail.path.slice(0, frames[frame]!.step) }
}
