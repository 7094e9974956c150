/** migrateNotebook: matches the entries of a stored notebook with the cells of its lesson, which may have changed since. */

import { cellsOf, type Lesson } from '../lesson/lesson.ts'
import { applyEdits } from './applyEdits.ts'
import { type SavedNotebook, withScratch } from './savedNotebook.ts'

/**
 * An entry goes to the cell with the same text, even if the cell has another name now. If no cell has that text, the entry
 * stays with the cell of the same name and is marked as older. All other entries are put aside in `older`. If the learner has
 * changed a cell that no longer exists, the text becomes a cell of the learner's own.
 */
export function migrateNotebook(kept: SavedNotebook, lesson: Lesson): SavedNotebook {
  const changes = matchEntries(kept.changed, cellsOf(lesson))
  const rehomed = changes.rest.reduce(
    (all, { text, language }) => withScratch(all, '', text, language).kept,
    kept,
  )
  const own = { ...rehomed, changed: changes.found }
  const { found, rest } = matchEntries([...kept.cells, ...kept.older], cellsOf(applyEdits(lesson, own)))
  return { ...own, cells: found, older: rest }
}

/** Gives each entry the name of the cell that it belongs to now. No cell gets two. */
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
