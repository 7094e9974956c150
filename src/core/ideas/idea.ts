/** Defines the picture of the idea behind a family of protocols, which figures, the player and `watch` draw. */
import type { StatePicture } from '../base/views/statePicture.ts'

export const MAX_COLUMNS = 8

export interface Idea {
  /** In the reader's language. The picture is in English, because a cell's output is stored. */
  readonly title: string
  readonly picture: StatePicture
  /** Whether it only lists the tiles' earlier values, which a tour in the terminal has no room for. */
  readonly isHistory?: boolean
}
