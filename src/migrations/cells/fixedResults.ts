/** Migrates a lesson's saved results, translating their positional cell ids to fixed ids. */
import type { Lesson } from '../../lessons/format/lesson.ts'
import { currentId } from './fixedId.ts'
import { AMBIGUOUS_CELL, type Release } from './releasedCells.ts'

interface Entry {
  readonly id: string
  readonly source: string
}

/** The part of the saved results that refers to cells. */
interface CellResults {
  readonly cells: readonly Entry[]
  readonly changed: readonly Entry[]
  readonly older: readonly Entry[]
  readonly scratch: readonly { readonly below: string }[]
}

/**
 * Replaces the positional ids from earlier releases with fixed ids. If an id is ambiguous, the entry's source
 * text shows which release stored it.
 */
export function withFixedIds<Results extends CellResults>(saved: Results, lesson: Lesson): Results {
  const idOf = (id: string, source = ''): string => currentId(lesson, id, releaseOf(id, source))
  const rename = <T extends Entry>(entries: readonly T[]): T[] =>
    entries.map((entry) => ({ ...entry, id: idOf(entry.id, entry.source) }))
  return {
    ...saved,
    cells: rename(saved.cells),
    changed: rename(saved.changed),
    older: rename(saved.older),
    scratch: saved.scratch.map((cell) => ({
      ...cell,
      below: idOf(cell.below, saved.cells.find(({ id }) => id === cell.below)?.source),
    })),
  }
}

function releaseOf(id: string, source: string): Release | null {
  if (id !== AMBIGUOUS_CELL.id) return null
  const releases = ['first', 'second'] as const
  return releases.find((release) => source.startsWith(AMBIGUOUS_CELL[release].opening)) ?? null
}
