/** Tests the problem with the tallest picture at 80x24, in its lesson and in a review. */
// @module-tag full
import { expect, test } from 'vitest'
import { startReview } from '../../../cli/course/startReview.ts'
import { Review } from '../../../cli/screens/review/Review.tsx'
import { viewText } from '../../../src/core/draw/text.ts'
import { withLesson } from '../../../src/learner/workspace/progress.ts'
import { originalLesson } from '../../../src/lessons/format/course/course.ts'
import { cellsOf, type PredictCell } from '../../../src/lessons/format/lesson.ts'
import { feedbackBeforeRule } from '../../../src/lessons/format/problem/feedback.ts'
import { day } from '../../learner/review/lessons.ts'
import { fakeCourse } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'
import { Mounted } from './mounted.tsx'

const HISTORIES = originalLesson({ file: '03-histories.md' })
const LESSON = { ...HISTORIES, parts: HISTORIES.parts.filter((part) => part.cell?.generated) }

const squeezed = (text: string): string => text.replace(/[\s│┃`]/g, '')

function expectShown(screen: Mounted, texts: readonly string[]): void {
  for (const text of texts) expect(squeezed(screen.text), screen.text).toContain(squeezed(text))
}

/** Gives a wrong answer, and expects the picture both before and after it. */
async function answerWrongly(
  screen: Mounted,
  problem: Pick<PredictCell, 'generated' | 'answers' | 'question'>,
): Promise<void> {
  const { version } = problem.generated!
  const picture = viewText(version.picture, { width: 74 })
  expectShown(screen, [problem.question, picture, ...problem.answers.map(({ text }) => text)])
  const index = problem.answers.findIndex(({ right }) => !right)
  await screen.type(String(index + 1))
  expectShown(screen, [picture, ...feedbackBeforeRule(problem, { ...problem.answers[index]!, index })])
}

test('a lesson shows the working with its picture, and fills the page that has the rest', async () => {
  const screen = await inLesson(fakeCourse([LESSON], []), { columns: 80, rows: 24 })
  const [first, second] = cellsOf(LESSON)
  for (let page = 0; page < 3 && !screen.text.includes('[1]'); page++) await screen.type('<enter>')
  await answerWrongly(screen, first)
  expect(screen.text).toContain('↓ more')
  for (let page = 0; page < 4 && !screen.text.includes('Another case'); page++) {
    expect(screen.lines.filter((line) => line.trim() === '').length, screen.text).toBeLessThan(10)
    await screen.type('<enter>')
  }
  await answerWrongly(screen, second)
})

test('a review shows the working with its picture, and the question is still above it', async () => {
  const course = fakeCourse([LESSON], [])
  course.record((progress) => withLesson(progress, LESSON.id, { finished: true }))
  const session = await startReview(course, 'due', null, () => day(1))
  const screen = await Mounted.open(<Review first={session} />)
  const { generated, options, question } = session.flashcard!
  await answerWrongly(screen, { generated, question, answers: options })
  expect(screen.text).toMatch(/The answer: .*more line/s)
  await screen.type('<up>'.repeat(4))
  expectShown(screen, [question])
})
