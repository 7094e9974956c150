/** Offers to start an exercise from the learner's earlier answer, before the exercise screen opens. */
import { type ReactNode, useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { wrapSpans } from '../../src/core/draw/wrap.ts'
import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { exerciseNumber } from '../../src/lessons/format/course/exerciseOrder.ts'
import { Frame } from '../components/Frame.tsx'
import { Page } from '../components/Page.tsx'
import type { Course } from '../course/course.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useRoom } from '../hooks/room.ts'
import { relabelBindings } from '../terminal/keys.ts'
import type { AnswerChecks } from './answerChecks.ts'

interface ContinueOfferProps {
  readonly checks: AnswerChecks
  readonly course: Course
  /** The exercise screen, which appears once the learner has chosen, or at once if there is nothing to offer. */
  readonly children?: ReactNode
}

export function ContinueOffer({ checks, course, children }: ContinueOfferProps) {
  const { session } = checks
  const [earlier, setEarlier] = useState(() =>
    session.exercise.extends === undefined ? null : session.offeredAnswer(course),
  )
  return earlier === null ? (
    children
  ) : (
    <Offer checks={checks} earlier={earlier} done={() => setEarlier(null)} />
  )
}

interface OfferProps {
  readonly checks: AnswerChecks
  readonly earlier: Exercise
  readonly done: () => void
}

function Offer({ checks, earlier, done }: OfferProps) {
  const { session } = checks
  const { exercise } = session
  const { height, textWidth } = useRoom(0)
  const [isCopying, setCopying] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  useKeys(
    'confirm',
    {
      async yes() {
        setCopying(true)
        const says = await session.startFrom(earlier)
        setCopying(false)
        setProblem(says)
        if (says !== null) return
        // A check that has already run was about the starter code.
        if (checks.run > 0) checks.start()
        done()
      },
      no: done,
    },
    { isActive: !isCopying },
  )
  return (
    <Frame
      where={[`${exerciseNumber(exercise)} ${exercise.title}`, t('exercise')]}
      status={isCopying ? t('copying') : ''}
      keys={relabelBindings('confirm', { yes: t('my answer'), no: t('starter code') })}
      notice={problem === null ? null : toned('bad', problem)}
    >
      <Page lines={offerLines(earlier, textWidth)} top={0} height={height} />
    </Frame>
  )
}

function offerLines({ title }: Exercise, width: number): readonly Line[] {
  const choice = (key: string, says: string): readonly Line[] => [
    plain(''),
    ...wrapSpans(plain(says), width, { first: toned('accent', `${key}  `), rest: plain('   ') }),
  ]
  return [
    toned('strong', t('Start from your own answer?')),
    plain(''),
    ...wrapSpans(plain(t('This exercise extends "{title}", which you have passed.', { title })), width),
    ...choice(
      'y',
      t(
        'Start from a copy of your answer, with the new message types, stubs for the new handlers, and a list of what to adapt. The original stays as it is.',
      ),
    ),
    ...choice('n', t('Start from the usual starter code.')),
  ]
}
