/** Defines the drawings that an author declares in a `flow` or `lanes` block, for what no run can produce. */
import type { Hue } from '../../base/views/scene.ts'
import type { SpansPicture } from '../../base/views/statePicture.ts'

export interface DeclaredDrawing {
  readonly id: string
  /** Such as `9.4`, or null outside the main text of a lesson. */
  readonly number: string | null
  readonly caption: string
  readonly picture: Flow | SpansPicture
  /** The caption and the labels as the author wrote them, and in the reader's language. */
  readonly texts: readonly { readonly original: string; readonly shown: string }[]
}

export interface Flow {
  readonly shape: 'flow'
  readonly boxes: readonly FlowBox[]
  readonly arrows: readonly FlowArrow[]
  readonly groups: readonly FlowGroup[]
}

/** A bold title above lines of detail. Either may be empty. */
export interface FlowLabel {
  readonly title: string
  readonly details: readonly string[]
  readonly hue: Hue
}

export interface FlowBox extends FlowLabel {
  readonly row: number
  readonly column: number
  /** A note has no border. */
  readonly isNote: boolean
  readonly isDown?: boolean
}

/** `from` and `to` are indexes of boxes. A sign with `x` is a message that gets lost. */
export interface FlowArrow extends FlowLabel {
  readonly from: number
  readonly to: number
  readonly sign: '->' | '<->' | '--' | '-x'
}

export interface FlowGroup extends FlowLabel {
  readonly members: readonly number[]
}
