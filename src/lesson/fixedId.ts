/** Maps the positional cell ids that earlier releases stored to the fixed ids of the built-in lessons. */
import { cellsOf, isNamed, type Lesson } from './lesson.ts'
import { RELEASED_CELLS, type Release } from './releasedCells.ts'

/**
 * Returns the fixed id of the cell that `release` called `id`. If the release is unknown (null), the releases
 * that used the id must agree on it. Returns null if they don't, or if there is no such cell anymore.
 */
export function fixedId(lesson: string, id: string, release: Release | null): string | null {
  if (isNamed(id) || !Object.hasOwn(RELEASED_CELLS, lesson)) return null
  const matches = RELEASED_CELLS[lesson]!.filter(
    ([, first, second]) =>
      (release !== 'second' && id === `cell-${first}`) || (release !== 'first' && id === `cell-${second}`),
  )
  return matches.length === 1 ? matches[0]![0] : null
}

/**
 * Returns the id under which `lesson` has the cell that was stored as `id`, or `id` if there is no better
 * one. An instructor's lesson may share its name with a built-in lesson, so its own ids take precedence.
 */
export function currentId(lesson: Lesson, id: string, release: Release | null): string {
  const fixed = fixedId(lesson.id, id, release)
  if (fixed === null) return id
  const ids = cellsOf(lesson).map((cell) => cell.id)
  return ids.includes(fixed) && !ids.includes(id) ? fixed : id
}
