/** The elements of a cell that the lesson's first script hands to the bundle that runs it. */
import type { LiveRun } from '../../teaching/export/index.ts'
import type { LiveFigure } from '../figure/liveFigure.ts'

export interface CellControls {
  readonly run: LiveRun
  readonly figure: LiveFigure
  readonly status: HTMLElement
  readonly runButton: HTMLButtonElement
  readonly editButton: HTMLButtonElement
  readonly takeOverButton: HTMLButtonElement
}
