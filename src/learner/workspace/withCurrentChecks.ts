/** Translates the check names and versions in a learner's progress after an exercise has been reworded. */
import { join } from 'node:path'
import { EXERCISES, exerciseFolders } from '../../exercises/format/exerciseFolders.ts'
import {
  latestName,
  NO_RENAMES,
  type Renames,
  readRenames,
  versionOfHash,
} from '../../exercises/format/renames.ts'
import { CourseFileProblem } from '../../host/files/courseFiles.ts'
import { currentCourse } from '../../lessons/format/course/currentCourse.ts'
import type { ExerciseProgress, Progress } from './progress.ts'

/** Returns the renames of the exercise with this id. */
export type RenamesById = (id: string) => Renames

/**
 * Returns the progress as if every result had been stored with today's wording. Fields are translated when they
 * are read, because the first frame needs none of them and shouldn't wait for a file per exercise.
 */
export function withCurrentChecks(progress: Progress, renamesOf: RenamesById): Progress {
  if (Object.keys(progress.exercises).length === 0) return progress
  const exercises = Object.entries(progress.exercises).map(
    ([id, result]) => [id, renameChecks(result, () => renamesOf(id))] as const,
  )
  return { ...progress, exercises: Object.fromEntries(exercises) }
}

function renameChecks(result: ExerciseProgress, renames: () => Renames): ExerciseProgress {
  const { edition, passedEditions, failing, hinted, gaveUpAt } = result
  return {
    ...result,
    get edition() {
      return versionOfHash(renames(), edition)
    },
    get passedEditions() {
      return [...new Set(passedEditions.map((hash) => versionOfHash(renames(), hash)))]
    },
    get failing() {
      return failing && latestName(renames(), failing)
    },
    get hinted() {
      const counts = new Map<string, number>()
      for (const [stored, count] of Object.entries(hinted)) {
        const name = latestName(renames(), stored)
        counts.set(name, Math.max(count, counts.get(name) ?? 0))
      }
      return Object.fromEntries(counts)
    },
    get gaveUpAt() {
      return gaveUpAt && latestName(renames(), gaveUpAt)
    },
  }
}

/**
 * Returns a look-up for the current course, in which an instructor's exercise replaces a built-in one. It reads
 * a file only when asked, and only once.
 */
export function courseRenames(): RenamesById {
  let folders: ReturnType<typeof exerciseFolders> | undefined
  const known = new Map<string, Renames>()
  const read = (id: string): Renames => {
    try {
      const course = currentCourse()
      folders ??= [
        ...(course.id === null ? [] : exerciseFolders(join(course.folder, 'exercises'))),
        ...exerciseFolders(EXERCISES),
      ]
      const exercise = folders.find((one) => one.id === id)
      return exercise === undefined ? NO_RENAMES : readRenames(exercise)
    } catch (error) {
      // Loading the exercise reports this. The rest of the progress must still open.
      if (error instanceof CourseFileProblem) return NO_RENAMES
      throw error
    }
  }
  return (id) => {
    return known.getOrInsertComputed(id, () => read(id))
  }
}
