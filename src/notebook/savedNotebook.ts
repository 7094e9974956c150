/**
 * SavedNotebook: the content of a notebook file.
 *
 * It has the outputs of cells, the answers to predictions and the lines typed at prompts, each with the text of its cell. It
 * also has the texts that the learner has written. If the lesson has changed since, `migrateNotebook` finds the cell that each
 * entry belongs to now. `applyEdits` puts the learner's texts into the lesson.
 */
import * as v from 'valibot'
import type { Line, View } from '../base/view.ts'
import type { RunCell } from '../lesson/lesson.ts'
import type { CellState, ChallengeState } from './cellState.ts'
import { isValidView } from './validateView.ts'

/** A line typed at the prompt below a cell, and its result. */
export interface Exchange {
  readonly line: string
  readonly output: View | null
  readonly note: string | null
  readonly problem: readonly Line[] | null
}

/** The result of a cell, with the text that gave it. */
export interface SavedCell {
  readonly id: string
  /** The text of the cell when it ran or was answered. */
  readonly source: string
  /** The text of all cells that ran before it in the same world. */
  readonly above: string
  readonly status: CellState['status']
  readonly output: View | null
  readonly verdicts: CellState['verdicts']
  readonly problem: string | null
  /** For predictions: the text of the chosen answer. */
  readonly answer: string | null
  readonly goal: ChallengeState | null
  readonly typed: readonly Exchange[]
}

/** The language of a cell that can run. */
export type Language = RunCell['kind']

/** A cell of the lesson that the learner has changed. */
export interface ChangedCell {
  readonly id: string
  readonly language: Language
  readonly text: string
  /** The text of the lesson that it replaced. */
  readonly source: string
}

/** A cell that the learner has added. */
export interface ScratchCell {
  readonly id: string
  readonly language: Language
  /** The id of the cell above it. If there is no such cell, this one is at the end of the lesson. */
  readonly below: string
  readonly text: string
}

export interface SavedNotebook {
  readonly schemaVersion: 1
  readonly cells: readonly SavedCell[]
  readonly changed: readonly ChangedCell[]
  readonly scratch: readonly ScratchCell[]
  /** Results of texts that the lesson no longer has. */
  readonly older: readonly SavedCell[]
}

export const EMPTY_NOTEBOOK: SavedNotebook = {
  schemaVersion: 1,
  cells: [],
  changed: [],
  scratch: [],
  older: [],
}

/** Reads the text of a notebook file. Null if it is not a notebook, or if another version of the program wrote it. */
export function readNotebook(text: string): SavedNotebook | null {
  return readStoredNotebook(text).notebook
}

/** What the text of a notebook file says. */
interface StoredNotebook {
  /** Everything that this version of the program understands; null if that is nothing. */
  readonly notebook: SavedNotebook | null
  /** `damaged`: something in the text is not understood. `newer`: a later version of the program has written it. */
  readonly state: 'whole' | 'damaged' | 'newer'
}

export function readStoredNotebook(text: string): StoredNotebook {
  let value: unknown
  try {
    value = JSON.parse(text, withoutControls)
  } catch {
    return { notebook: null, state: 'damaged' }
  }
  if (v.is(NEWER, value)) return { notebook: null, state: 'newer' }
  if (!v.is(NOTEBOOK, value)) return { notebook: null, state: 'damaged' }
  const cells = entriesOf(value.cells, CELL)
  const older = entriesOf(value.older, CELL)
  const changed = entriesOf(value.changed, CHANGED)
  const scratch = entriesOf(value.scratch, SCRATCH)
  const lists = { cells, changed, scratch, older }
  const isWhole = LISTS.every((name) => lists[name].length === value[name].length)
  return {
    // An output that cannot be drawn is no loss: the cell can run again.
    notebook: { ...value, ...lists, cells: cells.filter(isDrawable), older: older.filter(isDrawable) },
    state: isWhole ? 'whole' : 'damaged',
  }
}

const LISTS = ['cells', 'changed', 'scratch', 'older'] as const

function entriesOf<T>(list: readonly unknown[], schema: v.GenericSchema<unknown, T>): readonly T[] {
  return list.filter((one): one is T => v.is(schema, one))
}

/** Removes control characters, because a terminal would obey them. */
function withoutControls(_: string, value: unknown): unknown {
  return typeof value === 'string' ? value.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/g, '') : value
}

function isDrawable({ output, typed }: SavedCell): boolean {
  return [output, ...typed.map((one) => one.output)].every((view) => view === null || isValidView(view))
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
const maybeView = v.custom<View | null>((value) => typeof value === 'object')

const CHANGED: v.GenericSchema<unknown, ChangedCell> = v.looseObject({
  id: text,
  language: LANGUAGE,
  text,
  source: text,
})

const LINES = v.array(v.array(v.looseObject({ text })))

const EXCHANGE = v.looseObject({
  line: text,
  output: maybeView,
  note: maybeText,
  problem: v.nullable(v.custom<readonly Line[]>((value) => v.is(LINES, value))),
})

const CELL: v.GenericSchema<unknown, SavedCell> = v.looseObject({
  id: text,
  source: text,
  above: text,
  status: v.picklist(['idle', 'done', 'failed'] satisfies CellState['status'][]),
  output: maybeView,
  verdicts: v.array(
    v.looseObject({
      property: text,
      kind: v.picklist(['held', 'broken', 'gaveUp']),
      steps: v.nullable(v.number()),
    }),
  ),
  problem: maybeText,
  answer: maybeText,
  goal: v.nullable(v.looseObject({ steps: v.number(), done: v.boolean(), says: text })),
  typed: v.array(EXCHANGE),
})

const SCRATCH: v.GenericSchema<unknown, ScratchCell> = v.looseObject({
  id: text,
  language: LANGUAGE,
  below: text,
  text,
})

export function notebookText(kept: SavedNotebook): string {
  return `${JSON.stringify(kept, null, 1)}\n`
}

/** Stores the result of a cell. */
export function withCell(kept: SavedNotebook, cell: SavedCell): SavedNotebook {
  const others = kept.cells.filter((one) => one.id !== cell.id)
  return { ...kept, cells: [...others, cell] }
}

/** Removes the result of a cell. */
export function withoutCell(kept: SavedNotebook, id: string): SavedNotebook {
  return { ...kept, cells: kept.cells.filter((one) => one.id !== id) }
}

/** Adds a cell of the learner directly below another one, and returns its id too. */
export function withScratch(
  kept: SavedNotebook,
  below: string,
  text: string,
  language: Language,
): { readonly kept: SavedNotebook; readonly id: string } {
  const numbers = kept.scratch.map((cell) => Number(/^mine-(\d+)$/.exec(cell.id)?.[1] ?? 0))
  const id = `mine-${Math.max(0, ...numbers) + 1}`
  return { kept: { ...kept, scratch: [{ id, language, below, text }, ...kept.scratch] }, id }
}

/**
 * Replaces the text of a cell. `seen` is the text that the learner has edited. If another process has changed the cell in the
 * meantime, that other text becomes a cell of its own.
 */
export function withText(
  kept: SavedNotebook,
  { id, language, text, source, seen }: ChangedCell & { readonly seen: string },
): SavedNotebook {
  const mine = kept.scratch.find((one) => one.id === id)
  const theirs = mine?.text ?? kept.changed.find((one) => one.id === id)?.text ?? null
  const safe =
    theirs !== null && theirs !== seen && theirs !== text
      ? withScratch(kept, id, theirs, language).kept
      : kept
  if (mine !== undefined)
    return { ...safe, scratch: safe.scratch.map((one) => (one.id === id ? { ...one, text } : one)) }
  const others = safe.changed.filter((one) => one.id !== id)
  return { ...safe, changed: text === source ? others : [...others, { id, language, text, source }] }
}

/** Removes a cell that the learner has added, or restores the text of the lesson. Does nothing if another process has changed the cell. */
export function withoutText(kept: SavedNotebook, id: string, seen: string): SavedNotebook {
  const stays = (one: ScratchCell | ChangedCell): boolean => one.id !== id || one.text !== seen
  const gone = kept.scratch.find((one) => !stays(one))
  const scratch = kept.scratch
    .filter(stays)
    .map((one) => (gone !== undefined && one.below === id ? { ...one, below: gone.below } : one))
  const left = { ...kept, scratch, changed: kept.changed.filter(stays) }
  return gone === undefined ? left : withoutCell(left, id)
}
