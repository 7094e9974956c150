/** Tests the review screen, and the way to it from the course map. */
// @module-tag full
import { expect, test } from 'vitest'
import { startReview } from '../../../cli/course/startReview.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { Review } from '../../../cli/screens/review/Review.tsx'
import { withLesson } from '../../../src/learner/workspace/progress.ts'
import { day, RETRIES } from '../../learner/review/lessons.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

async function open(finished: boolean) {
  const course = fakeCourse([RETRIES], [])
  course.record((progress) => withLesson(progress, 'retries', { finished }))
  const session = await startReview(course, 'due', null, () => day(1))
  return { course, screen: await Mounted.open(<Review first={session} kernelFor={course.kernel} />) }
}

test('a round asks each kind of card, shows the run after a mistake, and ends with the lessons', async () => {
  const { course, screen } = await open(true)
  await screen.type('s<enter>7')
  expect(screen.text).toMatch(/1 of 3.*\[2\] Twice.*Press a number from 1 to 2/s)
  expect(course.reviews().reviews.cards).toEqual({})
  await screen.type('1')
  expect(screen.text).toMatch(/You chose: Once.*The answer: Twice.*Press s to see the run/s)
  await screen.type('s')
  await screen.sees(/the run careless.*> explore EffectOnce dups=1.*EffectOnce/s)
  await screen.type('<esc><enter>2')
  expect(screen.text).toMatch(/Correct: False.*Only with deduplication/s)
  await screen.type('<enter>')
  expect(screen.text).not.toContain('idempotent')
  await screen.type('<enter>')
  expect(screen.text).toMatch(/When it is idempotent.*How well did you know it\?.*\[3\] I knew it/s)
  await screen.type('3')
  expect(screen.text).toMatch(/You knew 2 of 3.*Lessons to revisit[\s│]+\[1\] 42 Retries.*due tomorrow/s)
  const ratings = Object.values(course.reviews().reviews.cards).map(([first]) => first!.rating)
  expect(ratings).toEqual(['good', 'good', 'again'])
  await screen.type('1')
  expect(screen.visited).toEqual([{ kind: 'lesson', id: 'retries' }])
})

test('a learner who has taken no lesson is offered a mock interview', async () => {
  const { screen } = await open(false)
  expect(screen.text).toMatch(/Nothing is due.*\[Enter\] start a mock interview/s)
  await screen.type('<enter>')
  expect(screen.text).toMatch(/Mock interview.*1 of 3.*When is a retry safe\?/s)
})

test('the map counts the due cards, and again after a review', async () => {
  const course = fakeCourse([RETRIES], [])
  course.record((progress) => withLesson(progress, 'retries', { finished: true }))
  const map = await Mounted.open(<CourseMap course={course} start={null} />)
  await map.sees('[End] 3 flashcards to review')
  await map.type('<end><enter>')
  await map.sees('How often is it applied?')
  await map.type('2qq')
  await map.sees('2 flashcards to review')
})

test("the cards that the learner never reached don't count as skipped", async () => {
  const { screen } = await open(true)
  await screen.type('2<enter><tab><esc>')
  expect(screen.text).toContain('You knew 1 of 1 answer. You skipped 1.')
})
