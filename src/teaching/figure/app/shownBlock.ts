/** The result of a `ts app` block as a page's script shows it. Every text is translated, and its HTML is escaped. */
import type { ReplayPath } from '../../../core/base/app/appResult.ts'

export interface ShownBlock {
  readonly checks: readonly ShownCheck[]
  /** Why the block has failed, or nothing. */
  readonly problemHtml: string
}

export interface ShownCheck {
  readonly name: string
  /** The verdict, with whatever it says besides its race. */
  readonly verdictHtml: string
  readonly run: ShownPlayback | null
}

export interface ShownPlayback {
  readonly trail: ReplayPath
  /** Whether the run is one of many in which the invariants hold. */
  readonly isExample: boolean
  readonly isViolated: boolean
  readonly raceHtml: string
  /** The step at which each row of the race appears. */
  readonly rowSteps: readonly number[]
  readonly frames: readonly ShownFrame[]
}

export interface ShownFrame {
  readonly step: number
  readonly caption: string
  readonly line: number | null
  /** The servers' data, and who waits for whom. */
  readonly stateHtml: string
}

/** The data that the export embeds in a block's figure. */
export interface BlockData {
  readonly id: string
  readonly source: string
  readonly block: ShownBlock
}
