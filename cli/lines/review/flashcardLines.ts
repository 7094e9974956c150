/** Renders the current flashcard of a review, and the summary at its end. */

import { phrase, t, tn } from '../../../src/core/base/text/language.ts'
import { type Line, lineText, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { cutLine, indentBy, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Flashcard } from '../../../src/learner/review/flashcards.ts'
import type { ReviewSession } from '../../../src/learner/review/reviewSession.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { feedbackBeforeRule, feedbackOn, hasWorking } from '../../../src/lessons/format/problem/feedback.ts'
import { indent, inlineMarkdown } from '../lesson/cellParts.ts'
import { inOneRow, problemLines } from '../lesson/problemLines.ts'
import { packLines } from '../panes.ts'

export interface Layout {
  readonly width: number
  readonly aloud: boolean
}

/** The learner's words for `RATINGS`, in the same order. */
const RATING_WORDS = [phrase('I missed it'), phrase('partly'), phrase('I knew it'), phrase('it was easy')]

export function promptLines({ title, question, generated }: Flashcard, layout: Layout): Line[] {
  const picture = problemLines(generated?.version.picture, layout.width, layout.aloud)
  return [toned('strong', title), ...prose(question, layout), ...picture]
}

export function optionLines({ options, generated }: Flashcard, { width, aloud }: Layout): Line[] {
  if (options.length === 0) return note(t('Answer it aloud, then press Enter to compare.'), width)
  const lines = options.flatMap(({ text }, i) =>
    wrapSpans(inlineMarkdown(text), width, { first: toned('code', `  [${i + 1}] `), rest: plain('      ') }),
  )
  return generated && !aloud ? inOneRow(lines, width) : lines
}

/** Renders the answer. `chosen` is the learner's option, or null for an interview question. */
export function answerLines(flashcard: Flashcard, chosen: number | null, layout: Layout): Line[] {
  const given = chosen === null ? undefined : flashcard.options[chosen]
  if (given === undefined) return [toned('strong', t('Answer')), ...prose(flashcard.answer, layout)]
  const option = (label: Line, text: string, feedback: readonly string[]): Line[] => [
    ...wrapSpans([...label, ...inlineMarkdown(text)], layout.width, { first: [], rest: plain('  ') }),
    ...feedback.flatMap((paragraph) => prose(paragraph, layout)),
  ]
  // The working has to leave room for the picture, and the right option's reason is the general rule.
  const gap = hasWorking(flashcard) ? [] : [[]]
  const [yes, no] = layout.aloud ? ['', ''] : ['✓ ', '✗ ']
  const verdict = given.right
    ? option(toned('good', `${yes}${t('Correct: ')}`), given.text, feedbackOn(flashcard, given))
    : [
        ...option(
          toned('bad', `${no}${t('Wrong. You chose: ')}`),
          given.text,
          feedbackBeforeRule(flashcard, given),
        ),
        ...flashcard.options
          .filter(({ right }) => right)
          .flatMap(({ text, reason }) => [
            ...gap,
            ...option(toned('good', `${yes}${t('The answer: ')}`), text, reason === '' ? [] : [reason]),
          ]),
        ...problemLines(flashcard.generated?.version.witness, layout.width, layout.aloud),
      ]
  return flashcard.answer === '' ? verdict : [...verdict, [], ...prose(flashcard.answer, layout)]
}

export function ratingLines(width: number): Line[] {
  const items = RATING_WORDS.map((words, i) => [...toned('code', `[${i + 1}] `), ...plain(t(words))])
  return indentBy(2, packLines(items, plain('  '), width - 2))
}

/** Renders the result of a round, or the reason why it had no flashcards. */
export function summaryLines(session: ReviewSession, { width }: Layout): Line[] {
  const { ratings, missed, toRevisit, flashcards, mode, skipped } = session
  const text = (sentence: string): Line[] => wrapSpans(plain(sentence), width)
  if (flashcards.length === 0 && session.following === null)
    return text(t('These lessons have no claims, interview questions or predictions to review.'))
  const score = tn(ratings.size, 'You knew {known} of {n} answer.', 'You knew {known} of {n} answers.', {
    known: ratings.size - missed.length,
  })
  const headline =
    flashcards.length === 0 ? t('Nothing is due.') : ratings.size === 0 ? t('No answers yet.') : score
  const revisit = toRevisit.flatMap((lesson, i) => [
    ...wrapSpans(plain(`${lessonNumber(lesson)} ${lesson.title}`), width, {
      first: toned('code', i < 9 ? `  [${i + 1}] ` : '      '),
      rest: plain('      '),
    }),
    ...missed
      .filter((flashcard) => flashcard.lesson.id === lesson.id)
      .map(({ question }) => cutLine(toned('dim', `      ${lineText(inlineMarkdown(question))}`), width)),
  ])
  return [
    [...toned('strong', headline), ...plain(skipped > 0 ? ` ${t('You skipped {n}.', { n: skipped })}` : '')],
    ...(revisit.length === 0 ? [] : [[], toned('strong', t('Lessons to revisit')), ...revisit]),
    [],
    ...text(mode === 'placement' ? t('Your plan starts with the topics that you missed.') : outlook(session)),
    ...(mode === 'due' && session.following === 'interview' ? [[], ...text(t(INTERVIEW_OFFER))] : []),
  ]
}

const INTERVIEW_OFFER = phrase(
  'Preparing for an interview? A mock interview asks up to ten questions across topics, whether or not you have taken the lessons, and then lists the lessons to study.',
)

function outlook({ due, daysToNext }: ReviewSession): string {
  if (due.length > 0)
    return tn(
      due.length,
      '{n} flashcard is still due for review.',
      '{n} flashcards are still due for review.',
    )
  if (daysToNext === null)
    return t('Flashcards become due when you answer them in a lesson, or finish the lesson.')
  return daysToNext === 1
    ? t('Your next review is due tomorrow.')
    : t('Your next review is due in {n} days.', { n: daysToNext })
}

export function note(text: string, width: number): Line[] {
  return indent(wrapSpans(toned('dim', text), width - 2))
}

export function prose(markdown: string, { width, aloud }: Layout): Line[] {
  return aloud
    ? markdownForScreenReader(markdown, width).slice(0, -1)
    : indent(renderMarkdown(markdown, width - 2))
}
