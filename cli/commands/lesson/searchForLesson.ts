/** Searches the course for a word that `learn` was given, but that names no lesson. */

import { nearest } from '../../../src/core/scenario/words.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { openSearch } from '../../../src/lessons/search/openSearch.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { UnknownName } from '../../errors.ts'
import type { Io } from '../command.ts'
import { useCourse } from '../useCourse.ts'

/** Opens the results if `isBrowsing`, and otherwise throws `error` with the best of them as its suggestion. */
export async function searchForLesson(
  io: Io,
  word: string,
  error: UnknownName,
  isBrowsing: boolean,
): Promise<number> {
  const { lessons } = readLessons()
  // The error already says what is wrong with a number, or with a misspelled name.
  const ids = lessons.map(({ id }) => id)
  if (/^\d+(-|$)/.test(word) || nearest(word.toLowerCase(), ids) !== null) throw error
  const search = openSearch({ lessons, exercises: readExercises(), incidents: practiceIncidents() })
  const { results, unmatched } = search.search(word)
  const best = results.find(({ entry }) => entry.kind === 'lesson')
  const lesson = lessons.find(({ id }) => id === best?.entry.id)
  if (lesson === undefined || unmatched.length > 0) throw error
  if (!isBrowsing) throw new UnknownName(error.message, `did you mean ${lessonNumber(lesson)}-${lesson.id}?`)
  return useCourse(io, async (course) => (await import('../../screens/ui.tsx')).showResults(course, word, io))
}
