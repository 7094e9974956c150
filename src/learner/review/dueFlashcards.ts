/** Decides which flashcards are due, and in which order to ask them. */

import { versionsOf } from '../../lessons/format/problem/versionCells.ts'
import { outlineOf } from '../../lessons/format/structure/outline.ts'
import { hasOpened, type Progress } from '../workspace/progress.ts'
import { historyOf, type Reviews } from '../workspace/reviews.ts'
import { claimOption, type Flashcard } from './flashcards.ts'

/**
 * Returns the flashcards that are due today. Mistakes come first, whether made in the lesson or in the last review,
 * then the most overdue flashcards, then new ones. A flashcard is new once the learner has answered it in its lesson or
 * finished that lesson, unless it is in an optional part that they never opened.
 */
export function dueFlashcards(
  flashcards: readonly Flashcard[],
  progress: Progress,
  reviews: Reviews,
  now: Date,
): readonly Flashcard[] {
  const ranked = flashcards.flatMap((flashcard) => {
    const last = historyOf(reviews, flashcard.id, now).at(-1)
    if (last !== undefined) {
      const due = new Date(last.due)
      const rank = last.rating === 'again' ? 1 : 2
      return daysUntil(due, now) > 0 ? [] : [{ flashcard, rank, due: due.getTime() }]
    }
    const chosen = lessonAnswer(flashcard, progress)
    if (chosen === undefined && !isStudied(flashcard, progress)) return []
    const isWrong = flashcard.options.some(({ index, right }) => index === chosen && !right)
    return [{ flashcard, rank: isWrong || missedVersion(flashcard, progress) ? 0 : 3, due: 0 }]
  })
  return ranked.sort((a, b) => a.rank - b.rank || a.due - b.due).map(({ flashcard }) => flashcard)
}

/** Returns the number of days until the next reviewed flashcard is due, or null if none is scheduled. */
export function daysToNextFlashcard(
  flashcards: readonly Flashcard[],
  reviews: Reviews,
  now: Date,
): number | null {
  const days = flashcards
    .flatMap(({ id }) => historyOf(reviews, id, now).at(-1) ?? [])
    .map(({ due }) => daysUntil(new Date(due), now))
  return days.length === 0 ? null : Math.min(...days)
}

/** Counts local calendar days, so that a flashcard answered in the evening is due in the morning. */
function daysUntil(time: Date, now: Date): number {
  const day = (date: Date): number => Date.UTC(date.getFullYear(), date.getMonth(), date.getDate())
  return (day(time) - day(now)) / 86_400_000
}

/** A lesson asks several versions of a problem, and a miss on any of them counts. */
function missedVersion(flashcard: Flashcard, { lessons }: Progress): boolean {
  const chosen = lessons[flashcard.lesson.id]?.chosen ?? {}
  return versionsOf(flashcard).some(({ id, answers }) => answers[chosen[id] ?? -1]?.right === false)
}

function isStudied({ lesson, cell }: Flashcard, { lessons }: Progress): boolean {
  const progress = lessons[lesson.id]
  if (progress?.finished !== true) return false
  if (hasOpened(progress, cell)) return true
  return outlineOf(lesson.parts).some((one) => one.kind === 'cell' && one.cell.id === cell && one.folds === 0)
}

/** Returns the written position of the option that the learner chose in the lesson. */
function lessonAnswer({ kind, lesson, cell }: Flashcard, { lessons }: Progress): number | undefined {
  if (!Object.hasOwn(lessons, lesson.id)) return undefined
  const { chosen, judged = {} } = lessons[lesson.id]!
  if (kind === 'predict' && Object.hasOwn(chosen, cell)) return chosen[cell]
  return kind === 'claim' && Object.hasOwn(judged, cell) ? claimOption(judged[cell]!) : undefined
}
