/**
 * Earlier releases identified cells by position. This module maps those positional ids to the fixed ids that
 * the built-in lessons use now.
 */
import { cellsOf, isNamed, type Lesson } from '../../lessons/format/lesson.ts'
import { RELEASED_CELLS, type Release } from './releasedCells.ts'

/**
 * Returns the fixed id of the cell that had the positional id `id` in `release`. If `release` is null
 * (unknown), the id must refer to the same cell in every release that used it. Returns null if the id is
 * ambiguous or the cell no longer exists.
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
 * Translates a stored cell id to the id that the cell now has in `lesson`. Returns `id` unchanged if there is
 * no translation. An instructor's lesson may have the same name as a built-in lesson, so an id that already
 * exists in `lesson` is never translated.
 */
export function currentId(lesson: Lesson, id: string, release: Release | null): string {
  const fixed = fixedId(lesson.id, id, release)
  if (fixed === null) return id
  const ids = cellsOf(lesson).map((cell) => cell.id)
  return ids.includes(fixed) && !ids.includes(id) ? fixed : id
}
