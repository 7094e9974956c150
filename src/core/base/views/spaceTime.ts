/** Defines a space-time diagram as plain data. Its times are numbers of steps that the run has taken. */

import type { LocalizableText } from '../text/localizableText.ts'
import type { Hue } from './statePicture.ts'
import type { Mark } from './view.ts'

export interface SpaceTime {
  /** The direction in which time runs. */
  readonly direction: 'down' | 'across'
  readonly lanes: readonly string[]
  /** The headings that replace the names of some lanes, in a picture in which time runs down. */
  readonly headings?: ReadonlyMap<string, string>
  /** The time of the opening state. */
  readonly start: number
  /** In the order in which they were sent. */
  readonly arrows: readonly Arrow[]
  /** In the order of time. */
  readonly notes: readonly Note[]
  readonly periods: readonly Period[]
}

export interface Arrow {
  readonly from: string
  readonly to: string
  readonly label: LocalizableText
  readonly sent: number
  /** When the message was delivered or lost, or null if it stays in flight. */
  readonly ended: number | null
  /** A `late` message was overtaken by one sent later, or its delay causes a violation. A `refusal` is the reply to a `refused` one. */
  readonly fate: 'plain' | 'lost' | 'late' | 'duplicate' | 'lie' | 'corrupted' | 'refused' | 'refusal'
  /** The author's name for the phase that the message belongs to. */
  readonly phase?: string
}

/** A value or an event on a lane. One with an empty `lane` concerns the whole system. */
export interface Note {
  readonly at: number
  readonly lane: string
  readonly kind: 'value' | 'output' | 'timer' | 'crash' | 'event' | 'wait' | 'violation'
  /** The sign that a terminal draws for an event. */
  readonly mark?: Mark
  /** The variable that has the value. */
  readonly name?: LocalizableText
  /** Whether the name is a role, and the label its term. */
  readonly isTerm?: boolean
  /** The length of a wait. */
  readonly ms?: number
  /** The description of a violated property. Pictures leave it to the verdict. */
  readonly says?: string
  readonly label: LocalizableText
  readonly hue: Hue
}

/** A lasting state of a lane. `cut` is a partition between this lane and the next. */
export interface Period {
  readonly lane: string
  readonly kind: 'down' | 'paused' | 'waits' | 'byzantine' | 'cut'
  readonly from: number
  readonly to: number | null
}

/** The options in a figure's `# Draw:` comment. */
export interface DrawOptions {
  readonly form: SpaceTime['direction'] | 'cards' | null
  readonly lanes: readonly string[]
  /** The types of the messages that their receivers refuse. */
  readonly refused: readonly string[]
  readonly phases: readonly { readonly name: string; readonly types: readonly string[] }[]
  /** What to leave out: timers and waits, the status that a node shows without being asked, or idle lanes. */
  readonly omitted?: readonly string[]
  /** Whether the arrows have every part of their labels. */
  readonly hasLongLabels?: boolean
}
