/** Translates the check names and versions in a learner's progress after an exercise has been reworded. */
import { join } from 'node:path'
import { EXERCISES, exerciseFolders } from '../../exercises/format/exerciseFolders.ts'
import { latestName, type Renames, readRenames, versionOfHash } from '../../exercises/format/renames.ts'
import { CourseFileProblem } from '../../host/files/courseFiles.ts'
import { currentCourse } from '../../lessons/format/currentCourse.ts'
import type { ExerciseProgress, Progress } from './progress.ts'

/** Returns the renames of the exercise with this id, or null if they are unknown. */
export type RenamesById = (id: string) => Renames | null

/** Returns the progress as if every result had been stored with today's wording. */
export function withCurrentChecks(progress: Progress, renamesOf: RenamesById): Progress {
  if (Object.keys(progress.exercises).length === 0) return progress
  const exercises = Object.entries(progress.exercises).map(([id, result]) => {
    const renames = renamesOf(id)
    return [id, renames === null ? result : translated(result, renames)] as const
  })
  return { ...progress, exercises: Object.fromEntries(exercises) }
}

function translated(result: ExerciseProgress, renames: Renames): ExerciseProgress {
  const hinted = new Map<string, number>()
  for (const [stored, count] of Object.entries(result.hinted)) {
    const name = latestName(renames, stored)
    hinted.set(name, Math.max(count, hinted.get(name) ?? 0))
  }
  return {
    ...result,
    edition: versionOfHash(renames, result.edition),
    passedEditions: [...new Set(result.passedEditions.map((hash) => versionOfHash(renames, hash)))],
    failing: result.failing && latestName(renames, result.failing),
    hinted: Object.fromEntries(hinted),
    gaveUpAt: result.gaveUpAt && latestName(renames, result.gaveUpAt),
  }
}

/**
 * Returns a look-up for the current course, in which an instructor's exercise replaces a built-in one. It reads
 * a file only when asked, and only once.
 */
export function courseRenames(): RenamesById {
  let folders: ReturnType<typeof exerciseFolders> | undefined
  const known = new Map<string, Renames | null>()
  const read = (id: string): Renames | null => {
    try {
      const course = currentCourse()
      folders ??= [
        ...(course.id === null ? [] : exerciseFolders(join(course.folder, 'exercises'))),
        ...exerciseFolders(EXERCISES),
      ]
      const exercise = folders.find((one) => one.id === id)
      return exercise === undefined ? null : readRenames(exercise)
    } catch (error) {
      // Loading the exercise reports this. The rest of the progress must still open.
      if (error instanceof CourseFileProblem) return null
      throw error
    }
  }
  return (id) => {
    if (!known.has(id)) known.set(id, read(id))
    return known.get(id)!
  }
}
