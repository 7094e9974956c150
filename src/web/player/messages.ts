/** The plain data that the player's page and its engine exchange. Each request gets one reply. */
import type { LiveMessage, LiveTimer } from '../../core/base/views/liveView.ts'
import type * as Drawn from '../../core/base/views/scene.ts'
import type { SpaceTime } from '../../core/base/views/spaceTime.ts'
import type { StatePicture } from '../../core/base/views/statePicture.ts'
import type { Line, TimelineView } from '../../core/base/views/view.ts'
import type { PictureKind } from '../../core/draw/pictures/runPicture.ts'
import type { NodeFault } from '../../core/world/moveKinds.ts'
import type { TourScript } from '../../lessons/gallery/galleryEntry.ts'

/** The run to open. With neither `token` nor `lines`, it is the session's current run. `play` follows `lines`. */
export interface Start extends Partial<TourScript> {
  readonly token?: string
  /** Scenario commands. Unlike a token's lines, they aren't checked, so they must never come from a link. */
  readonly lines?: readonly string[]
  /** The commands of every part of the tour that the run belongs to. The tile diagram has room for them all. */
  readonly tour?: readonly (readonly string[])[]
  /** A number counts the steps already taken. Default: where `play` begins, or else `end`. */
  readonly at?: 'start' | 'end' | number
  /** How many client requests the engine sends by itself, each when the cluster has gone quiet. */
  readonly requests?: number
  /** The properties that the run is a counterexample for. Blocking is then reported only if it is one of them. */
  readonly properties?: readonly string[]
  /** The properties not to report, by protocol. */
  readonly ignored?: ReadonlyMap<string, readonly string[]>
}

/** The effect of a click on a node. A second click undoes it if it lasts; `oneWay` first reverses itself. */
export type Tool = Exclude<NodeFault, 'cut'> | 'isolate' | 'oneWay'

export type Action =
  | { readonly kind: Tool; readonly node: string }
  | { readonly kind: 'drop'; readonly id: number }
  | { readonly kind: 'request' | 'partition' | 'repair' }

export type PanelName = PictureKind | 'ring' | 'timeline' | 'properties'

export type PlayerRequest =
  | { readonly kind: 'open'; readonly start: Start }
  /** Plays for `ms` of real time at normal speed. */
  | { readonly kind: 'advance'; readonly ms: number; readonly speed: number }
  /** Jumps to the next step that has something to report. */
  | { readonly kind: 'skip' }
  | { readonly kind: 'step'; readonly by: 1 | -1 }
  | { readonly kind: 'seek'; readonly position: number }
  /** Acts at the playhead, which discards the steps after it. So does a command that changes the run. */
  | { readonly kind: 'act'; readonly action: Action }
  | { readonly kind: 'execute'; readonly line: string; readonly width: number }
  | { readonly kind: 'complete'; readonly line: string }
  | { readonly kind: 'panel'; readonly name: PanelName; readonly width: number }
  /** Searches random runs for one in which the run's faulty variant violates a property. */
  | { readonly kind: 'search' }
  | { readonly kind: 'share' }

export interface PlayerReply {
  readonly motion?: Motion
  /** Left out if it is the same as in the previous reply. */
  readonly scene?: PlayerScene
  /** Samples of a run that has just been opened or changed by a command, for the tile diagram's layout. */
  readonly preview?: readonly Drawn.Scene[]
  /** Why playback should stop here. */
  readonly stop?: 'violation' | 'end' | 'limit'
  /** Why the request failed, or a warning about the run. */
  readonly problem?: string
  readonly output?: readonly Output[]
  /** The typed line, with a lasting name in place of a number from a menu. */
  readonly line?: string
  readonly verdicts?: readonly PropertyVerdict[]
  /** The run up to the playhead, or the counterexample that a command found. */
  readonly token?: string
  /** The property that a search has found violated. */
  readonly properties?: readonly string[]
  /** The lines to try next at the prompt, or instead of one that has failed. */
  readonly offers?: readonly { readonly line: string; readonly says: string }[]
  readonly completions?: readonly string[]
}

export interface Connection {
  ask(request: PlayerRequest): Promise<PlayerReply>
  close(): void
}

/** What changes in every frame. */
export interface Motion {
  readonly timeUs: number
  /** The number of steps taken, plus the fraction of the way to the next one. */
  readonly position: number
  /** How far each of the scene's messages has traveled, from 0 to 1. */
  readonly progress: readonly number[]
}

/** What changes with a step. Its size is bounded, whatever the run. */
export interface PlayerScene extends Drawn.Scene {
  readonly program: string
  /** The faulty variants in effect, each as `rule=name`. */
  readonly rules: readonly string[]
  readonly at: number
  readonly steps: number
  /** Whether the run plays one step at a time, because its steps aren't in the order of their deadlines. */
  readonly isStepwise: boolean
  /** Whether nothing will happen without the visitor. */
  readonly isIdle: boolean
  readonly takesRequests: boolean
  readonly nodes: readonly SceneNode[]
  /** The messages in flight. */
  readonly messages: readonly SceneMessage[]
  readonly isPartitioned: boolean
  /** The sentence for this step of a tour, or an empty string. */
  readonly narration: string
  /** Newest first. */
  readonly events: readonly { readonly when: number; readonly text: string }[]
  readonly notes: readonly string[]
  /** The violations up to this step. One stands even if a later step has hidden it. */
  readonly violations: readonly Violation[]
  readonly history: History
  readonly panels: readonly PanelName[]
  readonly idea: { readonly title: string; readonly outputs: readonly Output[] } | null
}

export interface SceneNode extends Drawn.SceneNode {
  readonly timer: LiveTimer | null
  /** Whether a partition separates the node from the largest group. */
  readonly isCutOff: boolean
  readonly isSlow: boolean
}

export interface SceneMessage
  extends Drawn.SceneMessage,
    Pick<LiveMessage, 'sentUs' | 'dueUs' | 'isRepeat'> {}

export interface Violation {
  /** Null if a handler threw. */
  readonly property: string | null
  readonly says: string
  readonly why: string
  readonly step: number
  /** Whether a node is blocked, rather than wrong. */
  readonly isBlocking: boolean
}

/** The whole recording, for the scrubber. A stretch lasts until the next one begins. */
export interface History {
  readonly lanes: readonly (readonly Stretch[])[]
  readonly partitions: readonly { readonly from: number; readonly isOn: boolean }[]
  readonly violations: readonly number[]
}

export interface Stretch {
  readonly from: number
  readonly hue: Drawn.Hue
  readonly look: 'leads' | 'plain' | 'paused' | 'down'
}

/** The page draws a `picture` or a `diagram` itself, and shows an `svg` as an image, so that none can run a script. */
export type Output =
  | { readonly lines: readonly Line[] }
  | { readonly picture: StatePicture | TimelineView; readonly alt: string }
  | { readonly diagram: SpaceTime; readonly at: number; readonly since: number; readonly alt: string }
  | { readonly svg: string; readonly alt: string }

export interface PropertyVerdict {
  readonly name: string
  readonly says: string
  readonly kind: 'holds' | 'broken' | 'open'
  readonly why: string | null
}
