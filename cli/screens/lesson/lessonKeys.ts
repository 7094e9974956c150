/** lessonKeys: the keys that a lesson shows now. The first one is what Enter does. */
import { isRun } from '../../../src/lesson/lesson.ts'
import { type Binding, labelled } from '../../terminal/keys.ts'
import type { LessonModel } from './lessonModel.ts'
import type { Stop } from './lessonPage.ts'
import { surprisesIn } from './lessonSummary.ts'

export function lessonKeys(
  lesson: LessonModel,
  current: Stop | null,
  enter: string,
  nextLesson: string | null,
): readonly Binding[] {
  const cell = current?.kind === 'cell' ? current.cell : null
  const state = cell === null ? null : lesson.state(cell.id)
  const hasRun = cell !== null && isRun(cell) && state?.status === 'done'
  const isOwn = cell !== null && isRun(cell) && cell.own !== null
  // Before the whole question was on the screen, Enter reads on.
  const isQuestion = cell?.kind === 'predict' && enter === 'answer'
  const keys = labelled('lesson', {
    run: enter,
    world: hasRun && !lesson.isHistory(cell.id) ? 'walk through it' : '',
    rerun: hasRun ? 'run again' : '',
    change: isOwn ? 'change' : '',
    remove: isOwn ? 'remove' : '',
    // Enter goes to what is left of this lesson, or to its exercise, before it goes to the next one.
    nextLesson:
      current?.kind === 'end' && nextLesson !== null && !enter.includes(nextLesson)
        ? `next: ${nextLesson}`
        : '',
    surprise: current?.kind === 'end' && surprisesIn(lesson).length > 0 ? 'surprise' : '',
    ...(current?.kind === 'end' && { prompt: '', runAll: '' }),
    next: isQuestion ? 'skip' : current?.kind === 'end' ? '' : 'next cell',
  })
  if (!isQuestion) return keys
  const answer = keys.find(({ action }) => action === 'answer')!
  const shown = `1-${cell.answers.length}`
  return [
    { ...answer, shown, label: 'answer' },
    ...keys.filter(({ action }) => action !== 'run' && action !== 'answer'),
  ]
}
