/** Defines the input to the lesson exporters and the wording shared by all formats. */

import { phrase, say, t } from '../../core/base/text/language.ts'
import { andList, sentences } from '../../core/base/text/phrasing.ts'
import type { View } from '../../core/base/views/view.ts'
import { stripCell, stripLesson } from '../../lessons/format/comments/lessonComments.ts'
import { isWrittenAsFigure } from '../../lessons/format/figure/figureSpec.ts'
import { cellsOf, type LabCell, type Lesson } from '../../lessons/format/lesson.ts'
import type { CellState } from '../../lessons/run/cellState.ts'
import { cellsOfProof, claimWords } from '../../lessons/run/claimWords.ts'
import type { FigureVariants } from '../../lessons/run/figure/recordFigure.ts'
import { shownOutput } from '../../lessons/run/figure/shownOutput.ts'
import { recordedWords } from '../../lessons/run/labOutput.ts'

/**
 * A lesson and the results of its cells. A cell that has not run has no output and cannot support a claim.
 */
export interface ExportInput {
  readonly lesson: Lesson
  readonly cells: readonly CellState[]
  /** The figures for every setting of the cells that have controls, by the id of the cell. */
  readonly variants?: ReadonlyMap<string, FigureVariants>
  /** Whether this is a worksheet, which reveals no answers, verdicts or solutions. See `withoutAnswers`. */
  readonly isTaskSheet?: boolean
  /** Whether this is a page of the website or a notebook's live page, where a script adds controls. */
  readonly isLive?: boolean
  /** The folder, relative to a Markdown document, that has its cells' pictures and data as files to link to. */
  readonly figureFolder?: string
  /** For a single figure, the setting that it opens with in place of its author's. */
  readonly opening?: readonly string[]
}

/** Every exporter starts with this, so that none shows or embeds an author's comments. */
export function stripInput(input: ExportInput): ExportInput {
  const lesson = stripLesson(input.lesson)
  const stripped = cellsOf(lesson)
  const cells = new Map(cellsOf(input.lesson).map((cell, i) => [cell, stripped[i]!]))
  return {
    ...input,
    lesson,
    cells: input.cells.map((state) => ({ ...state, cell: cells.get(state.cell) ?? stripCell(state.cell) })),
  }
}

export function stateOf({ cells }: ExportInput, id: string): CellState {
  const state = cells.find((one) => one.cell.id === id)
  if (state === undefined) throw new RangeError(`no cell is called "${id}"`)
  return state
}

/** Returns whether the cell is on a worksheet without its output, because it answers a question. */
export function isTask(input: ExportInput, id: string): boolean {
  return input.isTaskSheet === true && stateOf(input, id).status === 'idle'
}

/** Returns the summary of the evidence that follows a claim's verdict. */
export function proofWords({ cell, status, unproven }: CellState): string {
  if (cell.kind !== 'claim') return ''
  if (status === 'done') return sentences(claimWords(cell))
  return status === 'failed'
    ? t('But the cells do not show it: {gaps}.', { gaps: say(unproven.join('; ')) })
    : t('Run {cells} to see it.', { cells: andList(cellsOfProof(cell)) })
}

export function labCaption(cell: LabCell, { isTaskSheet }: ExportInput): string {
  const isTask = isTaskSheet === true && cell.expected === null
  return isTask
    ? t('To see it, run this on real servers:')
    : t('Lab {id}, {recorded}:', { id: cell.id, recorded: recordedWords(cell) })
}

/** Flattens an output into its individual diagrams and texts. */
export function partsOf(output: View | null): readonly View[] {
  if (output === null) return []
  return output.kind === 'stack' ? output.views.flatMap(partsOf) : [output]
}

/** Formats that can't play a figure get its timeline instead, if no command of the cell draws the run. */
export function partsWithPicture({ cell, output, figure }: CellState, lesson?: Lesson): readonly View[] {
  const parts = partsOf(output)
  if (cell.kind === 'scenario' && figure?.scenes[0]?.shown) return shownOutput(cell, figure, parts)
  const isDrawn = parts.some(({ kind }) => ['timeline', 'picture', 'board', 'verdict'].includes(kind))
  const isFigure = cell.kind === 'scenario' && (lesson?.isNotebook || isWrittenAsFigure(cell))
  return isFigure && !isDrawn && figure?.timeline ? [figure.timeline, ...parts] : parts
}

/** The prompt shown below a claim on a worksheet. */
export const VERDICT_CHOICES = phrase('True, true only if ..., not precise, or false? Why?')

/** On a worksheet, the caption for the commands that answer the preceding question. */
export const TRY_IT = phrase('To see it, run this:')
