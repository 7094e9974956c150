/** Gives the lines in a lesson's saved results the meaning that they had before 2.0. */
import { migrateLines } from './surplusWords.ts'

interface OwnCell {
  readonly language: string
  readonly text: string
}

interface CellResult {
  readonly typed: readonly { readonly line: string }[]
}

interface SavedLines {
  readonly language?: unknown
  readonly changed: readonly OwnCell[]
  readonly scratch?: readonly OwnCell[]
  readonly cells?: readonly CellResult[]
  readonly older?: readonly CellResult[]
  /** The website keeps a challenge's moves apart from its results. */
  readonly moves?: { readonly [challenge: string]: readonly string[] }
}

export function migrateSavedLines<T extends SavedLines>(saved: T): T & { readonly language: 2 } {
  const migrateCell = (cell: OwnCell): OwnCell =>
    cell.language === 'scenario' ? { ...cell, text: migrateLines(cell.text) } : cell
  const migrateResult = (cell: CellResult): CellResult => ({
    ...cell,
    typed: cell.typed.map((one) => ({ ...one, line: migrateLines(one.line) })),
  })
  const { changed, scratch, cells, older, moves } = saved
  const migrated = saved.language !== 2 && {
    changed: changed.map(migrateCell),
    ...(scratch && { scratch: scratch.map(migrateCell) }),
    ...(cells && { cells: cells.map(migrateResult) }),
    ...(older && { older: older.map(migrateResult) }),
    ...(moves && {
      moves: Object.fromEntries(Object.entries(moves).map(([id, lines]) => [id, lines.map(migrateLines)])),
    }),
  }
  return { ...saved, ...migrated, language: 2 }
}
