/**
 * Matches saved results to the lesson's current cells, since the lesson may have changed after
 * they were saved.
 */

import { withFixedIds } from '../../migrations/cells/fixedResults.ts'
import { rewordedAnswer } from '../../migrations/cells/rewordedAnswer.ts'
import { cellsOf, type Lesson } from '../format/lesson.ts'
import { applyEdits } from './applyEdits.ts'
import { type SavedResults, withScratch } from './savedResults.ts'

/**
 * Assigns each entry to the cell with the same text, even if that cell was renamed. If no text matches, the
 * entry stays with the cell that has the same id and is shown as stale. All remaining entries move to
 * `older`. If the learner edited a cell that no longer exists, the edit becomes a scratch cell.
 * Scratch cells follow the cell above them when it is renamed.
 */
export function migrateResults(stored: SavedResults, lesson: Lesson): SavedResults {
  const saved = withFixedIds(stored, lesson)
  const changes = matchEntries(saved.changed, cellsOf(lesson))
  const rehomed = changes.rest.reduce(
    (all, { text, language }) => withScratch(all, '', text, language).kept,
    saved,
  )
  const own = { ...rehomed, changed: changes.found }
  const { found, rest, ids } = matchEntries(
    [...saved.cells, ...saved.older].map((cell) => rewordedAnswer(lesson, cell)),
    cellsOf(applyEdits(lesson, own)),
  )
  const follow = (below: string): string => {
    const edit = saved.changed.find(({ id }) => id === below)
    const result = saved.cells.find(({ id }) => id === below)
    const renamed = (edit && changes.ids.get(edit)) ?? (result && ids.get(result))
    // A scratch cell with the same text as a deleted cell must not become its own anchor.
    return renamed === undefined || own.scratch.some(({ id }) => id === renamed) ? below : renamed
  }
  const scratch = own.scratch.map((cell) => ({ ...cell, below: follow(cell.below) }))
  return { ...own, scratch, cells: found, older: rest }
}

interface Entry {
  readonly id: string
  readonly source: string
}

/** Gives each entry the id of the cell that it now belongs to. Each cell receives at most one entry. */
function matchEntries<T extends Entry>(
  entries: readonly T[],
  cells: readonly Entry[],
): { found: T[]; rest: T[]; ids: ReadonlyMap<T, string> } {
  const free = new Map(cells.map((cell) => [cell.id, cell]))
  const found = new Map<T, string>()
  const pass = (idFor: (entry: T) => string | undefined): void => {
    for (const entry of entries) {
      const id = found.has(entry) ? undefined : idFor(entry)
      if (id === undefined || !free.delete(id)) continue
      found.set(entry, id)
    }
  }
  pass((entry) => (free.get(entry.id)?.source === entry.source ? entry.id : undefined))
  pass((entry) => [...free.values()].find((cell) => cell.source === entry.source)?.id)
  pass((entry) => entry.id)
  return {
    found: entries.flatMap((entry) => {
      const id = found.get(entry)
      return id === undefined ? [] : [id === entry.id ? entry : { ...entry, id }]
    }),
    rest: entries.filter((entry) => !found.has(entry)),
    ids: found,
  }
}
