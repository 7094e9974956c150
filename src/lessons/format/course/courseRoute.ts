/** Describes the route through the course for both maps: the question of each unit, and the lessons' labels. */
import { phrase, t } from '../../../core/base/text/language.ts'
import type { Lesson } from '../lesson.ts'
import { FINAL_REVIEW } from './courseFolder.ts'
import { currentCourse, lessonNumber } from './currentCourse.ts'

/** By the file of a built-in unit's first lesson, because a unit's name is translated. */
const QUESTIONS = new Map([
  ['01-first-faults.md', phrase('What can go wrong?')],
  ['05-cap.md', phrase('What does a network failure cost you?')],
  ['09-two-phase-commit.md', phrase('How do two databases commit as one?')],
  ['13-outbox.md', phrase("What if you can't hold the locks?")],
  ['16-leases.md', phrase('Who is alive, and who owns what?')],
  ['20-paxos.md', phrase('How does a majority choose one value?')],
  ['23-raft-election.md', phrase('How do replicas keep the same log?')],
  ['30-percolator.md', phrase('Can a transaction span many shards?')],
  ['31-oral-messages.md', phrase('What if a node lies?')],
  ['35-caching.md', phrase('Where does all this show up at work?')],
  ['41-broadcast.md', phrase('Can every node see one order of events?')],
  ['43-concurrent-requests.md', phrase('What can happen at every await?')],
  [FINAL_REVIEW, phrase('Which common claims survive a run?')],
])

/** Returns the question that the unit with these lessons answers, or null for an instructor's own unit. */
export function unitQuestion(lessons: readonly Lesson[]): string | null {
  const question = lessons.map(({ file }) => QUESTIONS.get(file)).find(Boolean)
  return question === undefined ? null : t(question)
}

/** Returns a lesson's number, or a star for the final review, whose number would look out of order in a list. */
export function lessonLabel(lesson: Lesson): string {
  return currentCourse().id === null && lesson.file === FINAL_REVIEW ? '★' : lessonNumber(lesson)
}
