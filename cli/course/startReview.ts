/** Starts a review, a mock interview or a placement test on an open course. */

import { type ReviewMode, ReviewSession } from '../../src/learner/review/reviewSession.ts'
import { newScheduler } from '../../src/learner/review/scheduler.ts'
import { placementFlashcards } from '../../src/learner/review/studyPlan.ts'
import { chosenPath } from '../../src/lessons/format/course/paths.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import type { Course } from './course.ts'

/** If `only` is null, due cards come from the whole course, and a mock interview from the chosen path. */
export async function startReview(
  course: Course,
  mode: ReviewMode,
  only: readonly Lesson[] | null = null,
  now = (): Date => new Date(),
): Promise<ReviewSession> {
  const path = chosenPath(course.progress.path, course.lessons)
  const input = {
    lessons: only ?? course.lessons,
    interviewLessons: only ?? path.lessons,
    placement: mode === 'placement' ? placementFlashcards(path) : [],
    store: course.reviews(),
    schedule: await newScheduler(),
    progress: () => course.progress,
    now,
  }
  return new ReviewSession(input, mode)
}
