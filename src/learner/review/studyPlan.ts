/** Orders the sections of a crash course by what the learner missed in its placement test. */

import type { Path } from '../../lessons/format/course/paths.ts'
import { type TopicSection, topicSections } from '../../lessons/format/digest/topicSections.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { NOT_BEGUN, type Progress, withLesson } from '../workspace/progress.ts'
import { historyOf, type Reviews } from '../workspace/reviews.ts'
import { type Flashcard, flashcardsOf } from './flashcards.ts'

/** The results of the placement test for a topic, in the order in which to study. */
const RESULTS = ['missed', 'untested', 'known'] as const

export interface PlannedSection extends TopicSection {
  readonly lesson: Lesson
  readonly result: (typeof RESULTS)[number]
  /** Whether the learner has done the section's runs and questions or, if it has none, has opened it. */
  readonly isDone: boolean
}

/** Returns one prediction for each topic of the path. Empty for a path of whole lessons. */
export function placementFlashcards({ lessons, digest }: Path): readonly Flashcard[] {
  const flashcards = flashcardsOf(lessons)
  return (digest?.topics ?? []).flatMap(({ lesson, test }) =>
    flashcards.filter(({ id }) => id === `${lesson}/${test}`),
  )
}

/** The latest answer to a topic's flashcard counts, whether it was given in the test or in a review. */
export function studyPlan(
  path: Path,
  progress: Progress,
  reviews: Reviews,
  now: Date,
): readonly PlannedSection[] {
  const sections = (path.digest?.topics ?? []).flatMap((topic) => {
    const { lesson: id, test } = topic
    const lesson = path.lessons.find((one) => one.id === id)
    if (lesson === undefined) return []
    const rating = historyOf(reviews, `${id}/${test}`, now).at(-1)?.rating
    const result = rating === undefined ? 'untested' : rating === 'again' ? 'missed' : 'known'
    const { done, finished } = progress.lessons[id] ?? NOT_BEGUN
    const all = topicSections(topic, lesson)
    const isOver = finished || all.flatMap(tasksIn).every((task) => done.includes(task))
    return all.map((section): PlannedSection => {
      const tasks = tasksIn(section)
      const isRead = isOver || done.includes(section.id)
      const isDone = tasks.length === 0 ? isRead : tasks.every((task) => done.includes(task))
      return { ...section, lesson, result, isDone }
    })
  })
  return RESULTS.flatMap((result) => sections.filter((section) => section.result === result))
}

/** Records that the learner has opened a section, if that is all that it asks for. */
export function withSectionRead(progress: Progress, section: PlannedSection): Progress {
  const { done } = progress.lessons[section.lesson.id] ?? NOT_BEGUN
  if (tasksIn(section).length > 0 || done.includes(section.id)) return progress
  return withLesson(progress, section.lesson.id, { done: [...done, section.id] })
}

function tasksIn({ parts }: TopicSection): string[] {
  return parts.flatMap((part) =>
    part.kind === 'cell' && ['scenario', 'predict', 'question'].includes(part.cell.kind) ? part.cell.id : [],
  )
}

export function isUntested(plan: readonly PlannedSection[]): boolean {
  return plan.every(({ result }) => result === 'untested')
}
