/** Tests the offer to start an exercise from the learner's earlier answer. */
import { Text } from 'ink'
import { expect, test, vi } from 'vitest'
import { AnswerChecks } from '../../../cli/screens/answerChecks.ts'
import { ContinueOffer } from '../../../cli/screens/ContinueOffer.tsx'
import { EXERCISE, fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

async function open(problem: string | null = null) {
  const course = fakeCourse()
  const startFrom = vi.fn(async () => problem)
  const session = course.openExercise({ ...EXERCISE, extends: 'earlier' })
  const checks = new AnswerChecks({ ...session, offeredAnswer: () => EXERCISE, startFrom }, course)
  const screen = await Mounted.open(
    <ContinueOffer checks={checks} course={course}>
      <Text>the exercise screen</Text>
    </ContinueOffer>,
  )
  expect(screen.text).toContain('Start from your own answer?')
  return { screen, startFrom }
}

test.each([
  ['y', 1],
  ['n', 0],
])('%s opens the exercise after %i copies', async (key, copies) => {
  const { screen, startFrom } = await open()
  await screen.type(key)
  await screen.sees('the exercise screen')
  expect(startFrom).toHaveBeenCalledTimes(copies)
})

test('stays open and gives the reason if the answer cannot be copied', async () => {
  const { screen } = await open('nothing was copied')
  await screen.type('y')
  await screen.sees('nothing was copied')
  expect(screen.text).not.toContain('the exercise screen')
})
