/** Defines the state in which a screen shows a figure: its run, its step and its controls. */
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import type { ControlPanel } from './controlLines.ts'
import type { Figure } from './describeFigure.ts'

/** From this height on, a figure also has room for its card, its other setting and the violated property. */
export const ROOMY_HEIGHT = 30

export interface Playing {
  readonly run: FigureRun
  /** The index of the current step. */
  readonly index: number
  readonly panel: ControlPanel
  /** Where the figure is, if not on a slide. On a lesson's page it stands still, so it needs no spare rows. */
  readonly place?: 'page' | 'player'
  /** The lines under the caption. */
  readonly intro?: readonly Line[]
  /** The sentence about the setup, which follows them if there is room. */
  readonly situation?: readonly Line[]
  /** Whether the verdict's rows stay empty, because the reader hasn't reached the outcome. */
  readonly hidesVerdict?: boolean
  /** Replaces the verdict while the run belongs to an earlier setting. */
  readonly waiting?: string | null
}

/** A figure in the room that it has. */
export interface Player {
  readonly figure: Figure
  readonly playing: Playing
  readonly width: number
  readonly height: number
  /** Whether the caller draws the caption and the card. */
  readonly hasCardBeside: boolean
}

/** Dims a part of a run that belongs to an earlier setting. */
export function dimIfWaiting({ waiting = null }: Playing, lines: Line[]): Line[] {
  return waiting === null ? lines : lines.map(dimLine)
}

export function dimLine(line: Line): Line {
  return line.map(({ text }) => ({ text, tone: 'dim' }))
}
