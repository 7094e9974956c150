/** Tests that a cell whose stored output can't be read runs again with the lines that were typed under it. */
import { expect, test } from 'vitest'
import { LessonModel } from '../../../cli/screens/lesson/lessonModel.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { type SavedCell, withCell, withoutResult } from '../../../src/lessons/run/savedResults.ts'
import { fakeCourse } from '../fakes.ts'

test('running it brings back the outputs of its typed lines', async () => {
  const text = '---\ntitle: A\nunit: U\n---\n\n```scenario id=one\ncluster deposit shop bank\n```\n'
  const lesson = parseLesson('01-a.md', text)
  const course = fakeCourse([lesson], [])
  const { id, source } = cellsOf(lesson)[0]!
  const work = { id, source, above: '', answer: null, goal: null, typed: [withoutResult('show state')] }
  const cell = { ...work, status: 'done', output: { kind: 'hologram' }, verdicts: [], problem: null }
  course.results(lesson).change((saved) => withCell(saved, cell as unknown as SavedCell))

  const model = new LessonModel(lesson, course)
  model.run(id)
  await expect.poll(() => model.isRunning).toBe(false)
  model.close()
  expect(course.results(lesson).read().cells).toMatchObject([
    { status: 'done', typed: [{ line: 'show state', output: expect.anything() }] },
  ])
})
