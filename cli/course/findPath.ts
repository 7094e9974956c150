/** Resolves a name given on the command line to a path or a lesson. */

import { nearest } from '../../src/core/scenario/words.ts'
import { programName } from '../../src/host/files/programName.ts'
import { lessonsNamed, type Path, pathsOf, routeTo } from '../../src/lessons/format/course/paths.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import { UnknownName, UsageProblem } from '../errors.ts'
import { findLesson, readLessons } from './readLessons.ts'

/** Returns the lessons of a path, or a single lesson. Throws `UsageProblem` with suggestions otherwise. */
export function findLessons(word: string): readonly Lesson[] {
  const { lessons } = readLessons()
  return lessonsNamed(word.toLowerCase(), lessons) ?? [lessonOrSuggestion(word, lessons)]
}

/** Returns a path, or the route to a lesson. Throws `UsageProblem` with suggestions otherwise. */
export function findPath(word: string): Path {
  const { lessons } = readLessons()
  const path = pathsOf(lessons).find(({ id }) => id === word.toLowerCase())
  return path ?? routeTo(lessonOrSuggestion(word, lessons), lessons)
}

function lessonOrSuggestion(word: string, lessons: readonly Lesson[]): Lesson {
  try {
    return findLesson(word)
  } catch (error) {
    if (!(error instanceof UnknownName)) throw error
    const paths = pathsOf(lessons).map(({ id }) => id)
    const near = nearest(word.toLowerCase(), [...paths, ...lessons.map(({ id }) => id)])
    const all = `the paths are ${paths.join(', ')}`
    throw new UsageProblem(
      `no path or lesson is called "${word}"`,
      near === null ? `${all}; ${programName()} lessons lists the lessons` : `did you mean ${near}?`,
    )
  }
}
