/** Migrates progress saved by an earlier release, translating its positional cell ids to fixed ids. */
import * as v from 'valibot'
import { objectOf } from '../../core/base/formats/schema.ts'
import { fixedId } from './fixedId.ts'
import { AMBIGUOUS_CELL, RELEASED_CELLS, type Release } from './releasedCells.ts'

/** The part of a lesson's progress that refers to cells. */
export interface CellProgress {
  /** The ids of the cells that were run, answered or reached, in the order in which they were recorded. */
  readonly done: readonly string[]
  /** The index of the chosen option for each prediction. */
  readonly chosen: { readonly [cell: string]: number }
  /**
   * The release that stored the ambiguous positional id. Present only if the progress contains that id. It is
   * determined once and then stored, because saving and merging destroy the evidence.
   */
  readonly storedBy?: Release | 'unknown' | undefined
}

/** Matches a file that only the first release has written. Later ones add `hinted` to every exercise. */
const FIRST_RELEASE = v.looseObject({
  exercises: v.pipe(
    objectOf(v.looseObject({ hinted: v.optional(v.never()) })),
    v.check((exercises) => Object.keys(exercises).length > 0),
  ),
})

/** `stored` is the file from which `progress` was read, without any defaults. */
export function migrateProgress<T extends { readonly lessons: { readonly [id: string]: CellProgress } }>(
  progress: T,
  stored: unknown,
): T {
  const isFirstRelease = v.is(FIRST_RELEASE, stored)
  const lessons = Object.entries(progress.lessons).map(
    ([id, lesson]) => [id, migrateLessonProgress(id, lesson, isFirstRelease)] as const,
  )
  return { ...progress, lessons: Object.fromEntries(lessons) }
}

/**
 * Copies each entry with a positional id to the cell's fixed id, unless the fixed id already has an entry.
 * The positional entries are preserved, because some match no current question, and an instructor's lesson
 * with the same name may still use them. `isFirstRelease` is true if no later release has ever written the
 * file.
 */
function migrateLessonProgress<T extends CellProgress>(
  lesson: string,
  stored: T,
  isFirstRelease: boolean,
): T {
  if (!Object.hasOwn(RELEASED_CELLS, lesson)) return stored
  const { id: ambiguous } = AMBIGUOUS_CELL
  const isUndecided =
    lesson === AMBIGUOUS_CELL.lesson &&
    stored.storedBy === undefined &&
    (stored.done.includes(ambiguous) || Object.hasOwn(stored.chosen, ambiguous))
  const storedBy = isUndecided ? (isFirstRelease ? 'first' : releaseFromOrder(stored.done)) : undefined
  const fixed = (id: string): string | null =>
    fixedId(lesson, id, id === ambiguous ? knownRelease(storedBy) : null)
  // If a question was answered in both releases, sort the answer from the second release last, so that it
  // wins.
  const isSecond = (id: string): number => Number(fixedId(lesson, id, 'second') === fixed(id))
  const answers = Object.entries(stored.chosen)
    .sort(([a], [b]) => isSecond(a) - isSecond(b))
    .flatMap(([id, answer]) => {
      const to = fixed(id)
      return to === null || Object.hasOwn(stored.chosen, to) ? [] : [[to, answer] as const]
    })
  const done = new Set(stored.done.flatMap((id) => fixed(id) ?? []))
  return {
    ...stored,
    done: [...stored.done, ...[...done].filter((id) => !stored.done.includes(id))],
    chosen: { ...stored.chosen, ...Object.fromEntries(answers) },
    ...(storedBy !== undefined && { storedBy }),
  }
}

/**
 * Attributes the ambiguous id to the second release if it was recorded after a cell that only the second
 * release had, and the progress contains no cell that only the first release had. Otherwise the release is
 * unknown. Cells from the first release don't prove that it stored the id, because the learner may have
 * upgraded and answered again.
 */
function releaseFromOrder(done: readonly string[]): Release | 'unknown' {
  const has = (ids: readonly string[], release: Release): boolean =>
    AMBIGUOUS_CELL[release].ownCells.split(' ').some((id) => ids.includes(id))
  const before = done.slice(0, Math.max(0, done.indexOf(AMBIGUOUS_CELL.id)))
  return has(before, 'second') && !has(done, 'first') ? 'second' : 'unknown'
}

function knownRelease(storedBy: CellProgress['storedBy']): Release | null {
  return storedBy === undefined || storedBy === 'unknown' ? null : storedBy
}

/** Returns the release to assume for a positional id in this progress, or null if it is unknown. */
export function releaseOf({ storedBy }: CellProgress, id: string): Release | null {
  return id === AMBIGUOUS_CELL.id ? knownRelease(storedBy) : null
}
