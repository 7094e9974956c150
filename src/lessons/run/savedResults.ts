/**
 * Defines the format of a results file, and the functions that read and update it.
 *
 * The file stores cell outputs, answers to predictions and lines typed at prompts, each with the source of
 * its cell. It also stores the cells that the learner has edited or added. If the lesson has changed since
 * the file was saved, `migrateResults` matches each entry to its current cell. `applyEdits` merges the
 * learner's edits into the lesson.
 */

import * as v from 'valibot'
import { attempt } from '../../core/base/errors.ts'
import { marking } from '../../core/base/formats/schema.ts'
import type { Marking } from '../../core/base/text/localizableText.ts'
import { isValidView } from '../../core/base/views/validateView.ts'
import type { Line, View } from '../../core/base/views/view.ts'
import type { Offer } from '../../core/scenario/problem.ts'
import { migrateSavedLines } from '../../migrations/scenario/savedLines.ts'
import type { RunCell } from '../format/lesson.ts'
import type { CellState, ChallengeState } from './cellState.ts'

/** A line typed at the prompt below a cell, and its result. */
export interface Exchange {
  readonly line: string
  readonly output: View | null
  readonly note: string | null
  /** The parts of the note. */
  readonly marking?: Marking | undefined
  readonly problem: readonly Line[] | null
  /** The lines to try next, such as those that replace a failed one. They are never saved. */
  readonly offers?: readonly Offer[]
}

export function withoutResult(line: string): Exchange {
  return { line, output: null, note: null, problem: null }
}

/** The result of a cell, with the source that produced it. */
export interface SavedCell {
  readonly id: string
  /** The source of the cell at the time it was run or answered. */
  readonly source: string
  /** The source of all earlier cells in the same run. */
  readonly above: string
  readonly status: CellState['status']
  readonly output: View | null
  readonly summary?: View | undefined
  readonly verdicts: CellState['verdicts']
  readonly problem: string | null
  /** For a prediction, the text of the chosen answer. */
  readonly answer: string | null
  readonly goal: ChallengeState | null
  readonly typed: readonly Exchange[]
}

/** The language of a runnable cell. */
export type Language = RunCell['kind']

/** A lesson cell that the learner has edited. */
export interface ChangedCell {
  readonly id: string
  readonly language: Language
  readonly text: string
  /** The original source that the edit replaced. */
  readonly source: string
}

/** A cell that the learner has added. */
export interface ScratchCell {
  readonly id: string
  readonly language: Language
  /** The id of the preceding cell. If that cell does not exist, this one goes at the end of the lesson. */
  readonly below: string
  readonly text: string
}

export interface SavedResults {
  readonly schemaVersion: 1
  /** Missing in a file from before 2.0, whose lines ignored their surplus words. */
  readonly language?: 2
  readonly cells: readonly SavedCell[]
  readonly changed: readonly ChangedCell[]
  readonly scratch: readonly ScratchCell[]
  /** Results for cells that are no longer in the lesson. */
  readonly older: readonly SavedCell[]
  /** In the cache of a notebook, the id of the piece that had the focus. */
  readonly focus?: string | undefined
  /** In that cache, the hashes of the cells that the learner has run at a prompt since the notebook was last opened. */
  readonly prompted?: readonly string[] | undefined
}

export const NO_RESULTS: SavedResults = {
  schemaVersion: 1,
  language: 2,
  cells: [],
  changed: [],
  scratch: [],
  older: [],
}

/**
 * Parses a results file. Returns null if the text is not one, or has an unsupported schema version.
 */
export function readResults(text: string): SavedResults | null {
  return readStoredResults(text).notebook
}

/** The result of parsing a results file. */
interface StoredResults {
  /** The entries that could be parsed, or null if the file is unusable. */
  readonly notebook: SavedResults | null
  /**
   * The file's condition. It is `damaged` if any part is invalid, and `newer` if a later version of the
   * program wrote it.
   */
  readonly state: 'whole' | 'damaged' | 'newer'
}

export function readStoredResults(text: string): StoredResults {
  const value = attempt((): unknown => JSON.parse(text, withoutControls), undefined)
  if (value === undefined) return { notebook: null, state: 'damaged' }
  if (v.is(NEWER, value)) return { notebook: null, state: 'newer' }
  if (!v.is(NOTEBOOK, value)) return { notebook: null, state: 'damaged' }
  const cells = entriesOf(value.cells, WORK).map(dropUnreadableOutput)
  const older = entriesOf(value.older, WORK).map(dropUnreadableOutput)
  const changed = entriesOf(value.changed, CHANGED)
  const scratch = entriesOf(value.scratch, SCRATCH)
  const lists = { cells, changed, scratch, older }
  const isWhole = LISTS.every((name) => lists[name].length === value[name].length)
  return { notebook: migrateSavedLines({ ...value, ...lists }), state: isWhole ? 'whole' : 'damaged' }
}

const LISTS = ['cells', 'changed', 'scratch', 'older'] as const

function entriesOf<T>(list: readonly unknown[], schema: v.GenericSchema<unknown, T>): readonly T[] {
  return list.filter((one): one is T => v.is(schema, one))
}

/** Removes control characters, which a terminal would interpret. */
function withoutControls(_: string, value: unknown): unknown {
  return typeof value === 'string' ? value.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/g, '') : value
}

/** If any output of a cell can't be read, the cell keeps the learner's work, and waits to run again. */
function dropUnreadableOutput(saved: v.InferOutput<typeof WORK>): SavedCell {
  const [whole] = entriesOf([saved], CELL)
  if (whole !== undefined) return whole
  const { id, source, above, answer, goal } = saved
  const typed = saved.typed.map((one) => entriesOf([one], EXCHANGE)[0] ?? withoutResult(one.line))
  const work = { id, source, above, answer, typed, goal: v.is(GOAL, goal) ? goal : null }
  return { ...work, status: 'idle', output: null, verdicts: [], problem: null }
}

const NEWER = v.looseObject({ schemaVersion: v.pipe(v.number(), v.minValue(2)) })

const named = v.array(v.looseObject({ id: v.string() }))

const NOTEBOOK = v.looseObject({
  schemaVersion: v.literal(1),
  cells: named,
  changed: named,
  scratch: named,
  older: named,
})

const LANGUAGE = v.picklist(['scenario', 'ts'] satisfies Language[])
const text = v.string()
const maybeText = v.nullable(text)
const VIEW = v.custom<View>(isValidView)

const CHANGED: v.GenericSchema<unknown, ChangedCell> = v.looseObject({
  id: text,
  language: LANGUAGE,
  text,
  source: text,
})

const LINES = v.array(v.array(v.looseObject({ text })))

const EXCHANGE: v.GenericSchema<unknown, Exchange> = v.looseObject({
  line: text,
  output: v.nullable(VIEW),
  note: maybeText,
  marking,
  problem: v.nullable(v.custom<readonly Line[]>((value) => v.is(LINES, value))),
})

/** The part of a saved cell that running it again can't bring back. */
const WORK = v.looseObject({
  id: text,
  source: text,
  above: text,
  answer: maybeText,
  typed: v.array(v.looseObject({ line: text })),
})

const GOAL = v.looseObject({ steps: v.number(), done: v.boolean(), says: text })

const CELL: v.GenericSchema<unknown, SavedCell> = v.looseObject({
  ...WORK.entries,
  status: v.picklist(['idle', 'done', 'failed'] satisfies CellState['status'][]),
  output: v.nullable(VIEW),
  summary: v.optional(VIEW),
  verdicts: v.array(
    v.looseObject({
      property: text,
      kind: v.picklist(['held', 'broken', 'gaveUp']),
      steps: v.nullable(v.number()),
    }),
  ),
  problem: maybeText,
  goal: v.nullable(GOAL),
  typed: v.array(EXCHANGE),
})

const SCRATCH: v.GenericSchema<unknown, ScratchCell> = v.looseObject({
  id: text,
  language: LANGUAGE,
  below: text,
  text,
})

export function resultsText(notebook: SavedResults): string {
  return `${JSON.stringify(notebook, null, 1)}\n`
}

/** Stores the result of a cell. */
export function withCell(notebook: SavedResults, cell: SavedCell): SavedResults {
  const others = notebook.cells.filter((one) => one.id !== cell.id)
  return { ...notebook, cells: [...others, cell] }
}

/** Removes the result of a cell. */
export function withoutCell(notebook: SavedResults, id: string): SavedResults {
  return { ...notebook, cells: notebook.cells.filter((one) => one.id !== id) }
}

/** Adds a scratch cell directly below the cell `below`. Returns the new results and the new cell's id. */
export function withScratch(
  notebook: SavedResults,
  below: string,
  text: string,
  language: Language,
): { readonly kept: SavedResults; readonly id: string } {
  const numbers = notebook.scratch.map((cell) => Number(/^mine-(\d+)$/.exec(cell.id)?.[1] ?? 0))
  const id = `mine-${Math.max(0, ...numbers) + 1}`
  return { kept: { ...notebook, scratch: [{ id, language, below, text }, ...notebook.scratch] }, id }
}

/**
 * Replaces the text of a cell. `seen` is the version that the learner started editing from. If another
 * process has changed the cell in the meantime, that process's version is preserved as a scratch cell.
 */
export function withText(
  notebook: SavedResults,
  { id, language, text, source, seen }: ChangedCell & { readonly seen: string },
): SavedResults {
  const scratchCell = notebook.scratch.find((one) => one.id === id)
  const stored = scratchCell?.text ?? notebook.changed.find((one) => one.id === id)?.text ?? null
  const safe =
    stored !== null && stored !== seen && stored !== text
      ? withScratch(notebook, id, stored, language).kept
      : notebook
  if (scratchCell !== undefined)
    return { ...safe, scratch: safe.scratch.map((one) => (one.id === id ? { ...one, text } : one)) }
  const others = safe.changed.filter((one) => one.id !== id)
  return { ...safe, changed: text === source ? others : [...others, { id, language, text, source }] }
}

/**
 * Deletes a scratch cell, or reverts an edited cell to the lesson's text. Does nothing if the cell's text no
 * longer matches `seen`, which means that another process has changed it.
 */
export function withoutText(notebook: SavedResults, id: string, seen: string): SavedResults {
  const stays = (one: ScratchCell | ChangedCell): boolean => one.id !== id || one.text !== seen
  const removed = notebook.scratch.find((one) => !stays(one))
  const scratch = notebook.scratch
    .filter(stays)
    .map((one) => (removed !== undefined && one.below === id ? { ...one, below: removed.below } : one))
  const left = { ...notebook, scratch, changed: notebook.changed.filter(stays) }
  return removed === undefined ? left : withoutCell(left, id)
}
