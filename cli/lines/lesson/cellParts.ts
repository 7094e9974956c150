/** Types and rendering helpers shared by all kinds of lesson cell. */

import { type Line, plain, type Tone } from '../../../src/base/view.ts'
import { justify } from '../../../src/draw/wrap.ts'
import { type Cell, isNamed, isRun } from '../../../src/lesson/lesson.ts'
import type { CellState, ChallengeState } from '../../../src/notebook/cellState.ts'
import type { Exchange } from '../../../src/notebook/savedNotebook.ts'
import type { TextBox } from './textBox.ts'

/** All inputs to a cell's rendering except the width. */
export interface CellProps {
  readonly state: CellState
  readonly isRunning: boolean
  /** Whether the cell was run or proven during an earlier visit. */
  readonly ranBefore: boolean
  /** The lines entered at the prompt under the cell, with their results. */
  readonly exchanges: readonly Exchange[]
  /** For a claim, the ids of the supporting cells that have not run yet. */
  readonly missing: readonly string[]
  /** The progress of a challenge, or null if it has not been started. */
  readonly goal: ChallengeState | null
  /** The editor state while the cell is being edited, or null. */
  readonly box: TextBox | null
  /** Whether the output is plain text, which has no key hints. */
  readonly isPlain: boolean
}

/** A rendered cell. `resultAt` is the index of the line where its latest result begins. */
export interface CellLines {
  readonly lines: readonly Line[]
  readonly resultAt: number
}

/** Returns a cell's title. A runnable cell that has a name uses that name, and any other cell uses `kind`. */
export function nameOf(cell: Cell, kind: string): string {
  return isRun(cell) && isNamed(cell.id) ? cell.id : kind
}

/** Renders a cell's first line, with a symbol, a title and a right-aligned status. */
export function titleLine(mark: string, tone: Tone, text: string, status: Line, width: number): Line {
  const sign: Line = mark === '' ? [] : [{ text: `${mark} `, tone }]
  return justify([...sign, { text, tone: 'strong' }], status, width)
}

export function indent(lines: readonly Line[]): Line[] {
  return lines.map((line) => (line.length === 0 ? line : [...plain('  '), ...line]))
}

/** A two-column indent for wrapped text. */
export const INDENTED = { first: plain('  '), rest: plain('  ') }
