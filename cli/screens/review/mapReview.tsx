/** A hook that connects the course map to review, without loading any of it before the first frame. */
import { use, useEffect, useState } from 'react'
import { tn } from '../../../src/core/base/text/language.ts'
import type { Course } from '../../course/course.ts'
import { useIsFront } from '../../hooks/front.ts'
import { FrontContext, useNavigation } from '../../hooks/navigation.ts'
import type { Notify } from '../../hooks/notice.ts'

interface MapReview {
  /** The number of flashcards that are due, in words. Empty if there is none. */
  readonly hint: string
  open(): void
}

export function useReview(course: Course, notify: Notify): MapReview {
  const { show } = useNavigation()
  const isFront = useIsFront()
  const activation = use(FrontContext)
  const [due, setDue] = useState(0)
  const [warned, setWarned] = useState<string | null>(null)
  useEffect(() => {
    if (activation === 0) return
    void Promise.all([
      import('../../../src/learner/review/flashcards.ts'),
      import('../../../src/learner/review/dueFlashcards.ts'),
    ]).then(([{ flashcardsOf }, { dueFlashcards }]) => {
      if (!isFront()) return
      const { reviews, warning } = course.reviews()
      setDue(dueFlashcards(flashcardsOf(course.lessons), course.progress, reviews, new Date()).length)
      if (warning === null || warning === warned) return
      setWarned(warning)
      notify(warning)
    })
  }, [course, activation, isFront, notify, warned])
  const open = async (): Promise<void> => {
    const [{ Review }, { startReview }] = await Promise.all([
      import('./Review.tsx'),
      import('../../course/startReview.ts'),
    ])
    const session = await startReview(course, 'due')
    if (isFront()) show(<Review first={session} />)
  }
  const hint = due === 0 ? '' : tn(due, '{n} flashcard to review', '{n} flashcards to review')
  return { hint, open: () => void open() }
}
