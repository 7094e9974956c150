/** What cells of every kind share: how one looks, its first line, and its indented lines. */

import { type Line, plain, type Tone } from '../../../src/base/view.ts'
import { justify } from '../../../src/draw/wrap.ts'
import { type Cell, isNamed, isRun } from '../../../src/lesson/lesson.ts'
import type { CellState, ChallengeState } from '../../../src/notebook/cellState.ts'
import type { Exchange } from '../../../src/notebook/savedNotebook.ts'
import type { TextBox } from './textBox.ts'

/** Everything that decides how a cell looks, except its width. */
export interface CellLook {
  readonly state: CellState
  readonly isRunning: boolean
  /** It was run or proven on an earlier visit. */
  readonly ranBefore: boolean
  /** What was typed under it. */
  readonly exchanges: readonly Exchange[]
  /** For a claim: the cells that have not run. */
  readonly missing: readonly string[]
  /** How far a challenge is; null before it was begun. */
  readonly goal: ChallengeState | null
  /** Its text while it is being written, or null. */
  readonly box: TextBox | null
  /** Plain text has no keys. */
  readonly isPlain: boolean
}

/** The lines of a cell. The learner looks for what it gave last, from line `resultAt` on. */
export interface CellLines {
  readonly lines: readonly Line[]
  readonly resultAt: number
}

/** The name that stands above a run; a cell that shows none is called by its kind. */
export function nameOf(cell: Cell, kind: string): string {
  return isRun(cell) && isNamed(cell.id) ? cell.id : kind
}

/** The first line: a mark, a name, and how things stand at the right end. */
export function titleLine(mark: string, tone: Tone, text: string, status: Line, width: number): Line {
  const sign: Line = mark === '' ? [] : [{ text: `${mark} `, tone }]
  return justify([...sign, { text, tone: 'strong' }], status, width)
}

export function indent(lines: readonly Line[]): Line[] {
  return lines.map((line) => (line.length === 0 ? line : [...plain('  '), ...line]))
}

/** A margin of two columns for wrapped text. */
export const INDENTED = { first: plain('  '), rest: plain('  ') }
