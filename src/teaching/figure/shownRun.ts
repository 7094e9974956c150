/** Defines what a page needs to play a figure. Its text is already in the page's language. */

import type { FigureRun, FigureStep, FigureVerdict } from '../../core/base/views/figure.ts'
import type { FigureAlgorithm } from '../../core/draw/algorithm/algorithmAtStep.ts'
import type { Control } from '../../lessons/format/figure/controls.ts'
import type { ForkWords } from '../../lessons/run/figure/forkWords.ts'

/** The data inside a figure of the website. */
export interface FigureData {
  readonly controls: readonly Control[]
  /** The caption of the cell as written. */
  readonly caption: string
  readonly card?: FigureAlgorithm
  /** By `settingKey`. The run that the page opens with has null `panels`, because they are in its HTML. */
  readonly runs: { readonly [setting: string]: Omit<ShownRun, 'panels'> & { readonly panels: Panels | null } }
}

export interface ShownRun
  extends Pick<FigureRun, 'picture' | 'scenes' | 'rest' | 'fork' | 'spans' | 'token'> {
  readonly algorithm?: FigureRun['algorithm']
  readonly spaceTime?: FigureRun['spaceTime']
  /** Set if the run isn't the cell's as written. */
  readonly caption?: string | undefined
  /** `quote` is HTML. */
  readonly forkWords: ForkWords | null
  readonly steps: readonly ShownStep[]
  readonly verdicts: readonly ShownVerdict[]
  /** Describes `spans` for a screen reader. */
  readonly spanWords: string | null
  /** The properties that the run violates, which the player has to watch. */
  readonly violated: readonly string[]
  /** The index of the first step that violates a property, or null. */
  readonly violatedAt: number | null
  readonly panels: Panels
}

/** The HTML of the parts that are the same at every step. An empty part is left out. */
export interface Panels {
  readonly views: string
  readonly timeline: string
  readonly commands: string
}

export interface ShownStep extends Pick<FigureStep, 'scene' | 'at'> {
  readonly lit?: FigureStep['lit']
  /** HTML, in which the names of nodes are bold. */
  readonly sentence: string
  /** Why the step violates a property, unless its author has narrated it. */
  readonly reason: string | null
}

export interface ShownVerdict {
  readonly kind: FigureVerdict['kind']
  readonly headline: string
  /** The reason or the bound, and the properties with their names. */
  readonly detail: string
}
