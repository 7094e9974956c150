/** Renders how far a round of review has come. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import type { Flashcard } from '../../../src/learner/review/flashcards.ts'
import type { ReviewSession } from '../../../src/learner/review/reviewSession.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { pane } from '../panes.ts'

const MAX_SIGNS = 20

/** Renders one symbol per flashcard and a space, or nothing for a long round. */
export function roundSigns(session: ReviewSession): Line {
  const { flashcards } = session
  return flashcards.length > MAX_SIGNS
    ? []
    : [...flashcards.flatMap((flashcard) => signOf(flashcard, session)), ...plain(' ')]
}

/** Lists the flashcards by their lessons, because a question could give away an earlier answer. */
export function roundPane(session: ReviewSession, width: number, height: number): Line[] {
  const lines = session.flashcards.map((flashcard) => [
    ...signOf(flashcard, session),
    ...toned('dim', ` ${lessonNumber(flashcard.lesson)} `),
    ...toned(flashcard === session.flashcard ? 'strong' : 'plain', flashcard.lesson.title),
  ])
  const top = Math.max(0, Math.min(session.at - (height >> 1), lines.length - height + 2))
  return pane(lines.slice(top), { title: t('This round'), width, height })
}

function signOf(flashcard: Flashcard, { ratings, flashcard: current }: ReviewSession): Line {
  const rating = ratings.get(flashcard)
  if (rating !== undefined) return rating === 'again' ? toned('fault', '✗') : toned('good', '✓')
  return flashcard === current ? toned('you', '●') : toned('dim', '○')
}
