/** Finds the mistakes that a previewed page shows: those in its own source, and those that keep a file out of the site. */

import { catchError, messageOf } from '../../../src/core/base/errors.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { incidentsIn } from '../../../src/lessons/format/incident/loadIncidents.ts'
import {
  exercisePageName,
  incidentPageName,
  lessonPageName,
} from '../../../src/lessons/format/pages/siteNames.ts'
import { LessonProblem } from '../../../src/lessons/format/parseLesson.ts'
import { isProblem, type LessonIssue } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { generateMystery } from '../../../src/lessons/incident/generateMystery.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { readLessons } from '../../course/readLessons.ts'
import { InvalidFiles } from '../../errors.ts'
import { issueText, sourceIssues, taskFile } from '../audit/checkCourse.ts'
import type { Edition } from '../lesson/siteEdition.ts'
import type { Mistake } from './builderMessages.ts'

/** Every page shows the problems of the files that have no page, such as `course.yaml`. */
export function sourceMistakes(page: string): readonly Mistake[] {
  const { incidents } = incidentsIn(currentCourse().folder)
  const pages = new Map([
    ...readLessons().lessons.map((one) => [one.file, lessonPageName(one)] as const),
    ...incidents.map((one) => [one.file, incidentPageName(one)] as const),
    ...listExercises().map((one) => [taskFile(one), exercisePageName(one)] as const),
  ])
  const issues = sourceIssues((owner) => (pages.get(owner) ?? page) === page)
  // One night shows whether an incident's script runs at all.
  const errors = incidents
    .filter((incident) => incidentPageName(incident) === page)
    .map((incident) => catchError(LessonProblem, () => generateMystery(incident, 1, SESSION_INPUT)))
    .filter((night) => night instanceof LessonProblem)
  return [
    ...issues.filter((issue) => pages.has(issue.owner) || isProblem(issue)).map(mistakeOf),
    ...mistakesOf(errors.map(({ message }) => `lessons/${message}`)),
  ]
}

/** An instructor's task also shows the export's notes, such as why it has no editor. */
export function taskNotes(
  page: string,
  exercises: readonly Exercise[],
  edition: Edition,
): readonly Mistake[] {
  const isOwnTask = currentCourse().id !== null && exercises.some((one) => exercisePageName(one) === page)
  return isOwnTask ? mistakesOf([...edition.undecided(), ...edition.notes()], true) : []
}

export function mistakeOf(issue: LessonIssue): Mistake {
  return { text: issueText(issue), isAdvice: !isProblem(issue) }
}

export function mistakesIn(error: unknown): readonly Mistake[] {
  const next = error instanceof Error && 'next' in error && error.next ? `; ${error.next}` : ''
  const texts = error instanceof InvalidFiles ? error.problems : [messageOf(error) + next]
  return mistakesOf(texts)
}

export function mistakesOf(texts: readonly string[], isAdvice = false): readonly Mistake[] {
  return texts.map((text) => ({ text: text.replaceAll(`${currentCourse().folder}/`, ''), isAdvice }))
}
