/**
 * Matches a saved notebook's entries to the lesson's current cells, since the lesson may have changed after
 * the notebook was saved.
 */

import { cellsOf, type Lesson } from '../lesson/lesson.ts'
import { applyEdits } from './applyEdits.ts'
import { type SavedNotebook, withScratch } from './savedNotebook.ts'

/**
 * Assigns each entry to the cell with the same text, even if that cell was renamed. If no text matches, the
 * entry stays with the cell that has the same id and is shown as stale. All remaining entries move to
 * `older`. If the learner edited a cell that no longer exists, the edit becomes a scratch cell.
 */
export function migrateNotebook(saved: SavedNotebook, lesson: Lesson): SavedNotebook {
  const changes = matchEntries(saved.changed, cellsOf(lesson))
  const rehomed = changes.rest.reduce(
    (all, { text, language }) => withScratch(all, '', text, language).kept,
    saved,
  )
  const own = { ...rehomed, changed: changes.found }
  const { found, rest } = matchEntries([...saved.cells, ...saved.older], cellsOf(applyEdits(lesson, own)))
  return { ...own, cells: found, older: rest }
}

/** Gives each entry the id of the cell that it now belongs to. Each cell receives at most one entry. */
function matchEntries<T extends { readonly id: string; readonly source: string }>(
  entries: readonly T[],
  cells: readonly { readonly id: string; readonly source: string }[],
): { found: T[]; rest: T[] } {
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
  }
}
