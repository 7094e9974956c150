/** Resolves the optional PATH or LESSON argument of `cheatsheet` and `review`. */

import { t } from '../../src/core/base/text/language.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { EVERYTHING } from '../../src/lessons/format/course/parsePaths.ts'
import { chosenPath, type Path, pathsOf } from '../../src/lessons/format/course/paths.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import { findLessons } from '../course/findPath.ts'
import { readLessons } from '../course/readLessons.ts'
import type { Io } from './command.ts'
import { openProgress } from './openProgress.ts'

export interface Selection {
  /** The title of the path, the lesson or the course. */
  readonly name: string
  readonly lessons: readonly Lesson[]
}

/** Selects the learner's chosen path if `word` is undefined. Reports any lessons that failed to load. */
export function selectLessons(io: Io, word: string | undefined): Selection {
  const { lessons, problems } = readLessons()
  const path =
    word === undefined
      ? storedPath(io, lessons)
      : pathsOf(lessons).find(({ id }) => id === word.toLowerCase())
  if (path === undefined) {
    const found = findLessons(word!)
    return { name: found[0]!.title, lessons: found }
  }
  for (const problem of problems) io.err(`splitbrain: ${problem}\n`)
  return { name: path.id === EVERYTHING ? t(currentCourse().title) : path.title, lessons: path.lessons }
}

function storedPath(io: Io, lessons: readonly Lesson[]): Path {
  return chosenPath(openProgress(io).progress.path, lessons)
}
