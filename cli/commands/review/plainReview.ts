/** Conducts a review as a dialogue of plain lines, for `--plain`, pipes and screen readers. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Flashcard } from '../../../src/learner/review/flashcards.ts'
import { ReviewSession } from '../../../src/learner/review/reviewSession.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { newKernel } from '../../course/kernels/newSession.ts'
import {
  answerLines,
  type Layout,
  optionLines,
  promptLines,
  ratingLines,
  summaryLines,
} from '../../lines/review/flashcardLines.ts'
import { runLines } from '../../lines/review/runLines.ts'
import { type Io, print } from '../command.ts'

/** Asks until the flashcards or the input run out, or the learner types `q`. Every answer is saved at once. */
export async function plainReview(io: Io, first: ReviewSession): Promise<void> {
  const layout = { width: Math.min(io.columns, 80), aloud: io.aloud }
  const notify = (text: string): void => print(io, wrapSpans(plain(text), layout.width))
  let session = first
  const isOffer = (): boolean => session.flashcards.length === 0 && session.following === 'interview'
  print(io, stepLines(session, layout))
  if (session.flashcard === null && !isOffer()) return
  notify(instruction(session))
  for await (const line of io.lines('> ', () => [])) {
    const word = line.trim().toLowerCase()
    const { flashcard, phase } = session
    if (word === 'q' || word === 'quit') break
    if (word === 's' && flashcard !== null && phase !== 'asking') print(io, await runOf(flashcard, layout))
    else if (flashcard === null && word === '') {
      session = new ReviewSession(session.input, 'interview')
      print(io, [[], ...stepLines(session, layout)])
    } else if (flashcard === null || !apply(session, word))
      notify(t('"{word}" is not one of the choices.', { word: line.trim() }))
    else if (session.flashcard === null) break
    else if (session.flashcard !== flashcard || phase === 'asking')
      print(io, [[], ...stepLines(session, layout)])
    notify(instruction(session))
  }
  if (isOffer())
    return notify(t('To start one later: {program} review --interview', { program: programName() }))
  session.finish()
  print(io, [[], ...summaryLines(session, layout)])
  if (session.mode === 'placement')
    io.out(`${t('To see it: {program} path crash-course', { program: programName() })}\n`)
  const [lesson] = session.toRevisit
  if (lesson !== undefined)
    io.out(
      `${t('To open a lesson: {program} learn {lesson}', { program: programName(), lesson: lesson.id })}\n`,
    )
}

function apply(session: ReviewSession, word: string): boolean {
  if (word === '') return session.proceed()
  if (word !== 'n') return /^\d+$/.test(word) && session.choose(Number(word) - 1)
  session.next()
  return true
}

function stepLines(session: ReviewSession, layout: Layout): readonly Line[] {
  const { flashcard, flashcards, at, phase, chosen } = session
  if (flashcard === null) return summaryLines(session, layout)
  if (phase === 'answered') return answerLines(flashcard, chosen, layout)
  if (phase === 'rating')
    return [
      ...answerLines(flashcard, null, layout),
      [],
      plain(t('How well did you know it?')),
      ...ratingLines(layout.width),
    ]
  const place = t('Question {at} of {all}, from lesson {number}: {title}', {
    at: at + 1,
    all: flashcards.length,
    number: lessonNumber(flashcard.lesson),
    title: flashcard.lesson.title,
  })
  return [
    ...wrapSpans(toned('dim', place), layout.width),
    ...promptLines(flashcard, layout),
    [],
    ...optionLines(flashcard, layout),
  ]
}

function instruction({ flashcard, phase, choices }: ReviewSession): string {
  if (flashcard === null) return t('Press Enter to start a mock interview, or type q to stop.')
  const hasRun = phase !== 'asking' && flashcard.run !== null
  if (choices > 0)
    return hasRun
      ? t('Type a number from 1 to {choices}, s for the run that shows why, n to skip, or q to stop.', {
          choices,
        })
      : t('Type a number from 1 to {choices}, n to skip, or q to stop.', { choices })
  if (phase === 'asking') return t('Press Enter for the answer, or type n to skip or q to stop.')
  return hasRun
    ? t('Press Enter to continue, or type s for the run that shows why, or q to stop.')
    : t('Press Enter to continue, or type q to stop.')
}

async function runOf({ lesson, run }: Flashcard, layout: Layout): Promise<readonly Line[]> {
  if (run === null)
    return [plain(t('No single run shows this. See lesson {number}.', { number: lessonNumber(lesson) }))]
  const kernel = newKernel(lesson)
  try {
    const outcome = await new Promise<Outcome>((done) => kernel.ask({ kind: 'cell', id: run.id }, { done }))
    return [
      [],
      toned('strong', t('The run {name}', { name: run.id })),
      ...runLines(kernel.notebook, run, outcome, layout),
      [],
    ]
  } finally {
    kernel.close()
  }
}
