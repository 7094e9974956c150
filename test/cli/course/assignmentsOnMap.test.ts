/** Tests how the course map shows assignments. */
// @module-tag full
// isolated: it sets the current course
import { expect, test } from 'vitest'
import { assignmentRows } from '../../../cli/lines/exercise/assignmentLines.ts'
import { itemDetail } from '../../../cli/lines/map/itemDetail.ts'
import { mapItems } from '../../../cli/lines/map/mapItems.ts'
import { itemLine } from '../../../cli/lines/map/mapLines.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { NO_PROGRESS, withExercise } from '../../../src/learner/workspace/progress.ts'
import { builtInCourse } from '../../../src/lessons/format/course/courseFolder.ts'
import { setCurrentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { EXERCISE } from '../fakes.ts'

const assignments = [EXERCISE.id, 'b', 'c', 'd', 'e'].map((id, i) => ({
  id: `hw${i + 1}`,
  title: 'Clocks',
  due: `2027-03-0${i + 1}`,
  showsSolution: true,
  exercises: [{ id, weight: null, line: 1 }],
}))

test('an assigned exercise shows its assignment and due date', () => {
  setCurrentCourse({ ...builtInCourse(), assignments })
  const [item] = mapItems({ lessons: [], exercises: [EXERCISE], progress: NO_PROGRESS })
  expect(lineText(itemLine(item!, false, 44))).toMatch(/hw1 +\d+ min$/)
  expect(lineText(itemLine(item!, false, 30))).toMatch(/… hw1 +\d+ min$/)
  expect(itemDetail(item!, [], 32, 10).map(lineText)).toContain('hw1: Clocks, due 2027-03-01')
})

test('the overview moves on to the first unfinished assignment', () => {
  const progress = withExercise(NO_PROGRESS, EXERCISE.id, { passed: true })
  expect(assignmentRows(assignments, progress, 26).map(lineText)).toEqual([
    'hw2 due 2027-03-02  0 of 1',
    'hw3 due 2027-03-03  0 of 1',
    'hw4 due 2027-03-04  0 of 1',
  ])
})
