/** Lays out the main pane of the review screen. */
import { t } from '../../../src/core/base/text/language.ts'
import type { ReviewSession } from '../../../src/learner/review/reviewSession.ts'
import type { CellLines } from '../lesson/cellParts.ts'
import { answeredProblem } from '../lesson/problemLines.ts'
import { answerLines, note, optionLines, promptLines, prose, summaryLines } from './flashcardLines.ts'

/** The pane starts at `resultAt`, as far as the lines below it fill its `height`. */
export function reviewPage(session: ReviewSession, width: number, height: number): CellLines {
  const { flashcard, phase, chosen } = session
  const layout = { width, aloud: false }
  if (flashcard === null) return { lines: summaryLines(session, layout), resultAt: 0 }
  // The pane's border shows the flashcard's title.
  const prompt = [[], ...promptLines(flashcard, layout).slice(1), []]
  if (phase === 'asking') return { lines: [...prompt, ...optionLines(flashcard, layout)], resultAt: 0 }
  const offersRun = flashcard.run !== null && session.ratings.get(flashcard) === 'again'
  const offer = offersRun ? [[], ...note(t('Press s to see the run that shows why.'), width)] : []
  const answer = [...answerLines(flashcard, chosen, layout), ...offer]
  if (flashcard.generated === undefined) return { lines: [...prompt, ...answer], resultAt: 0 }
  const question = [[], ...prose(flashcard.question, layout)]
  return answeredProblem(question, flashcard.generated.version.picture, answer, { width, height })
}
