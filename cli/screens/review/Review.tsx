/** The review screen, which asks one flashcard at a time and ends with the lessons to revisit. */

import { useReducer, useState } from 'react'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { ReviewSession } from '../../../src/learner/review/reviewSession.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import { Frame, Lines } from '../../components/Frame.tsx'
import { Panes } from '../../components/Panes.tsx'
import { moreLines } from '../../components/Reading.tsx'
import { newKernel } from '../../course/kernels/newSession.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { type Notify, useNotice } from '../../hooks/notice.ts'
import { useRoom } from '../../hooks/room.ts'
import { scrollActions, useScroll } from '../../hooks/scroll.ts'
import { pane } from '../../lines/panes.ts'
import { ratingLines } from '../../lines/review/flashcardLines.ts'
import { reviewPage } from '../../lines/review/reviewPage.ts'
import { roundPane, roundSigns } from '../../lines/review/roundLines.ts'
import type { KeyPress } from '../../terminal/keyPresses.ts'
import { type Binding, type KeyLabels, relabelBindings, withDigits } from '../../terminal/keys.ts'
import { FlashcardRun } from './FlashcardRun.tsx'

interface ReviewProps {
  readonly first: ReviewSession
  /** Creates a kernel for the lesson as its author wrote it. The screen closes it. */
  readonly kernelFor?: (lesson: Lesson) => KernelClient
}

const TITLES = {
  due: phrase('Review'),
  interview: phrase('Mock interview'),
  placement: phrase('Placement test'),
} as const

/** The width from which the flashcards of the round are listed beside the current one. */
const TWO_PANES = 120
const MAX_TEXT_WIDTH = 96

export function Review({ first, kernelFor = newKernel }: ReviewProps) {
  const [session, setSession] = useState(first)
  const [notice, notify] = useNotice(session.input.store.warning)
  const { flashcard, flashcards, phase } = session

  const columns = useRoom().width
  const ratings = phase === 'rating' ? ratingLines(columns) : []
  const { paneHeight } = useRoom(ratings.length)
  const height = paneHeight - 2
  const listsRound = columns >= TWO_PANES && flashcards.length > 0
  const paneWidth = listsRound ? Math.max(82, columns - 64) : columns
  const { lines, resultAt } = reviewPage(session, Math.min(paneWidth - 4, MAX_TEXT_WIDTH), height)
  const [top, scroll] = useScroll(lines.length, height, `${session.mode} ${flashcard?.id} ${phase}`, resultAt)
  const below = lines.length - top - height

  const actions = useReviewActions({ session, setSession, kernelFor, notify })
  const scrolling = scrollActions(scroll, lines.length, height)
  useKeys(
    'review',
    { ...actions, ...scrolling, proceed: below > 0 ? scrolling.pageDown : actions.proceed },
    { says: menuLabels(session) },
  )

  const title = t(TITLES[session.mode])
  const ratingNote = phase === 'rating' ? t('How well did you know it?') : ''
  const flashcardPane = pane(lines.slice(top, top + height), {
    title: flashcard === null ? t('Summary') : flashcard.title,
    note: below > 0 ? moreLines(below) : ratingNote,
    width: paneWidth,
    height: paneHeight,
    tone: 'you',
  })
  return (
    <Frame
      where={
        flashcard === null ? [title] : [title, `${lessonNumber(flashcard.lesson)} ${flashcard.lesson.title}`]
      }
      status={flashcard === null ? '' : roundStatus(session)}
      hasPanes
      keys={footerKeys(session, below > 0)}
      notice={notice}
      bar={<Lines lines={ratings} />}
    >
      <Panes
        left={flashcardPane}
        right={listsRound ? roundPane(session, columns - paneWidth, paneHeight) : []}
      />
    </Frame>
  )
}

interface ReviewState {
  readonly session: ReviewSession
  /** Starts the next round. */
  setSession(session: ReviewSession): void
  kernelFor(lesson: Lesson): KernelClient
  readonly notify: Notify
}

/** Returns the handlers of the keys that answer flashcards, and that leave the summary after the last one. */
function useReviewActions({ session, setSession, kernelFor, notify }: ReviewState) {
  const { show, back, visit } = useNavigation()
  const [, redraw] = useReducer((turn: number) => turn + 1, 0)
  const { flashcard, choices } = session
  const { store } = session.input

  const askForChoice = (): void =>
    notify(t('Press a number from 1 to {n}, or Tab to skip this flashcard.', { n: choices }))
  const revisit = (lesson: Lesson | undefined): void => {
    if (lesson === undefined) notify(t('No lesson is listed with that number.'))
    else visit({ kind: 'lesson', id: lesson.id })
  }
  const leaveSummary = (): void => {
    if (session.following === null) back()
    else setSession(new ReviewSession(session.input, session.following))
  }
  return {
    proceed(): void {
      if (flashcard === null) leaveSummary()
      else if (session.proceed()) redraw()
      else askForChoice()
    },
    answer(key: KeyPress): void {
      const index = Number(key.name) - 1
      if (flashcard === null) return revisit(session.toRevisit[index])
      if (choices === 0) return notify(t('Press Enter to continue.'))
      const earlierWarning = store.warning
      if (!session.choose(index)) return askForChoice()
      if (store.warning !== earlierWarning) notify(store.warning)
      redraw()
    },
    evidence(): void {
      if (flashcard === null || session.phase === 'asking')
        return notify(t('Answer a flashcard first: its run gives the answer away.'))
      if (flashcard.run === null) return notify(t('No single run shows this, but the lesson explains it.'))
      const kernel = kernelFor(flashcard.lesson)
      show(<FlashcardRun kernel={kernel} run={flashcard.run} />, () => kernel.close())
    },
    lesson: () => revisit(flashcard?.lesson ?? session.toRevisit[0]),
    skip(): void {
      session.next()
      redraw()
    },
    back(): void {
      if (!hasResults(session)) return back()
      session.finish()
      redraw()
    },
  }
}

/** Whether leaving now would go to the summary, rather than close the screen. */
function hasResults({ flashcard, ratings }: ReviewSession): boolean {
  return flashcard !== null && ratings.size > 0
}

function canShowRun({ flashcard, phase }: ReviewSession): boolean {
  return flashcard !== null && flashcard.run !== null && phase !== 'asking'
}

/** Returns the menu entries that can't run now, with an empty text. */
function menuLabels(session: ReviewSession): KeyLabels<'review'> {
  return {
    ...(!canShowRun(session) && { evidence: '' }),
    ...(session.flashcard === null && { lesson: '', skip: '' }),
  }
}

function roundStatus(session: ReviewSession): Line {
  const place = t('{part} of {all}', { part: session.at + 1, all: session.flashcards.length })
  return [...roundSigns(session), ...toned('dim', place)]
}

/** An empty label hides a hint. */
function footerKeys(session: ReviewSession, hasMore: boolean): readonly Binding[] {
  const { flashcard, phase, choices } = session
  const digits = flashcard === null ? Math.min(9, session.toRevisit.length) : choices
  const keys = relabelBindings('review', {
    proceed: hasMore ? t('read on') : enterLabel(session),
    answer: digits === 0 ? '' : digitsLabel(session),
    menu: canShowRun(session) ? t('the run and more') : t('more'),
    skip: flashcard !== null && phase !== 'answered' ? t('skip') : '',
    back: hasResults(session) ? t('finish') : t('back'),
  })
  return withDigits(keys, digits)
}

function digitsLabel({ flashcard, phase }: ReviewSession): string {
  if (flashcard === null) return t('open a lesson')
  return phase === 'rating' ? t('rate') : t('answer')
}

function enterLabel(session: ReviewSession): string {
  if (session.flashcard === null) return followingLabel(session)
  if (session.choices > 0) return ''
  return session.phase === 'asking' ? t('show the answer') : t('next')
}

/** Names what follows the summary. */
function followingLabel({ mode, following }: ReviewSession): string {
  if (mode === 'placement') return t('see your plan')
  if (following === 'due') return t('review more')
  if (following !== 'interview') return t('close')
  return mode === 'due' ? t('start a mock interview') : t('another interview')
}
