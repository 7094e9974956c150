/** Types and rendering helpers shared by all kinds of lesson cell. */

import { t } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, plain, type Tone, toned, type View } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { justify } from '../../../src/core/draw/wrap.ts'
import type { BreakingFigure } from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import { type Cell, isNamed, isRun } from '../../../src/lessons/format/lesson.ts'
import type { CellState, ChallengeState } from '../../../src/lessons/run/cellState.ts'
import type { Judgment } from '../../../src/lessons/run/judgments.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import type { Figure } from '../figure/describeFigure.ts'
import type { Passage } from '../passage.ts'

/** All inputs to a cell's rendering except the width. */
export interface CellProps {
  readonly state: CellState
  /** The cell as a figure, if it is runnable. */
  readonly figure?: Figure | null
  /** The figure's run. A cell from a saved notebook has only its output until it is recorded again. */
  readonly recording?: FigureRun | undefined
  /** Whether the figure needs no run: it appears whole if it fits, and is played otherwise. */
  readonly isAutomatic?: boolean
  /** For an open prediction, the first frame of the figure that it hides. */
  readonly preview?: FigureRun | null
  /** The height of the screen, if the cell is on one. */
  readonly height?: number
  /** Whether a figure shows its commands too, and a claim its evidence, as they do during a search. */
  readonly showsCommands?: boolean
  readonly isRunning: boolean
  /** Whether the cell was run or proven during an earlier visit. */
  readonly ranBefore: boolean
  /** The lines entered at the prompt under the cell, with their results. */
  readonly exchanges: readonly Exchange[]
  /** For a claim, the ids of the supporting cells that have not run yet. */
  readonly missing: readonly string[]
  /** The progress of a challenge, or null if it has not been started. */
  readonly goal: ChallengeState | null
  /** Whether a challenge's solution was shown before the learner had solved it. */
  readonly isRevealed?: boolean
  /**
   * The learner's verdict on a claim, or `asking` while the claim waits for one. Absent if it was skipped.
   */
  readonly judgment?: Judgment | 'asking' | undefined
  /** Whether the learner has asked for the answer to an interview question. */
  readonly showsAnswer?: boolean
  /** For an interview question, the sentence that names the run behind its answer. */
  readonly pointer?: string | null
  /** For an algorithm, the figure that breaks each line. */
  readonly breaking?: ReadonlyMap<number, BreakingFigure>
  /** For a long algorithm on a screen, whether each of its parts is open. */
  readonly openParts?: readonly boolean[]
  /** The `breakingKey` of each line that the learner has broken. */
  readonly broken?: readonly string[] | undefined
  isOpenQuestion?(id: string): boolean
  /** The state of a lab's live run, if the learner has started one. */
  readonly lab?: LiveLab | undefined
  readonly isInNotebook?: boolean | undefined

  /** Whether the output is plain text, which has no key hints. */
  readonly isPlain: boolean
}

export type LiveLab =
  | { readonly status: 'running' }
  | { readonly status: 'failed'; readonly problem: string }
  | { readonly status: 'same' | 'different'; readonly version: string; readonly output: View }

/** A rendered cell. `resultAt` is the index of the line where its latest result begins. */
export interface CellLines extends Passage {
  readonly resultAt: number
  readonly prefersResult?: boolean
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

/** Says whether the learner's answer to a claim or a prediction was right. */
export function gradeLine(isRight: boolean): Line {
  return isRight ? toned('good', `✓ ${t('Correct.')}`) : toned('bad', `✗ ${t('Incorrect.')}`)
}

/** A two-column indent for wrapped text. */
export const INDENTED = { first: plain('  '), rest: plain('  ') }

/** Renders Markdown as a single line, which the caller wraps. */
export function inlineMarkdown(markdown: string): Line {
  return renderMarkdown(markdown.replace(/\s+/g, ' '), 10_000)[0] ?? []
}
