/** The elements of a `ts app` block that its first script hands to the bundle that runs it. */
import type { BlockData } from '../../teaching/figure/app/shownBlock.ts'
import type { AppFigure } from './appFigure.ts'

export interface BlockControls {
  readonly data: BlockData
  readonly element: HTMLElement
  readonly code: HTMLElement
  readonly figure: AppFigure
  readonly runButton: HTMLButtonElement
  readonly editButton: HTMLButtonElement
  readonly takeOverButton: HTMLButtonElement
  /** The first is beside Run, and the second beside Take over. */
  readonly status: HTMLElement
  readonly footerStatus: HTMLElement
}
