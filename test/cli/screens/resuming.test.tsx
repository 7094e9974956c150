/** Tests that the course leads back to where the learner was, and on to a lesson's incident. */
// @module-tag full
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { partingLines } from '../../../cli/commands/lesson/partingLines.ts'
import { NotebookStorage } from '../../../cli/course/notebookStorage.ts'
import { lastItem } from '../../../cli/lines/map/mapProgress.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { showNotebook } from '../../../cli/screens/notebook/Notebooks.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { createNotebook } from '../../../src/learner/workspace/notebooks/shelf.ts'
import {
  progressText,
  readStoredProgress,
  withExercise,
  withLesson,
} from '../../../src/learner/workspace/progress.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { EXERCISE, type FakeCourse, fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const lesson = (file: string, title: string, body = '') =>
  parseLesson(file, `---\ntitle: ${title}\nunit: Tools\nminutes: 20\n---\n\nAn incident is a story.\n${body}`)
const QUESTION = '\n```predict id=guess\nWhy?\n- [ ] No :: Wrong.\n- [x] Yes :: Right.\n```\n'
const LESSONS = [
  lesson('01-first.md', 'First', QUESTION),
  lesson('09-two-phase-commit.md', 'Two-phase commit'),
  lesson('10-recovery.md', 'Recovery', QUESTION),
]
const INCIDENT = { kind: 'incident', id: 'half-a-transfer' } as const

function newCourse(exercises: FakeCourse['exercises'] = []): FakeCourse {
  const incidents = practiceIncidents().filter(({ id }) => id === INCIDENT.id)
  return Object.assign(fakeCourse(LESSONS, exercises), { incidents })
}

function onMap(course: FakeCourse, storage?: NotebookStorage): Promise<Mounted> {
  return Mounted.open(<CourseMap course={course} start={null} />, undefined, placesOf(course), storage)
}

test('the course resumes in an incident, and the farewell names it', async () => {
  const course = newCourse()
  const screen = await onMap(course)
  await screen.stack.open(INCIDENT)
  await screen.sees('Half a transfer')
  await screen.type('<enter>a')
  screen.close()
  expect(lastItem(course)).toEqual(INCIDENT)
  expect(partingLines({ ...course, unsaved: [] }, '/work').map(lineText)).toContain(
    'Next: the incident Half a transfer',
  )

  const again = await onMap(course)
  await again.stack.open(INCIDENT)
  await again.sees('your alibi')
  await again.stack.open({ kind: 'lesson', id: 'recovery' })
  await again.sees('Why?')
  await expect.poll(() => lastItem(course)).toEqual({ kind: 'lesson', id: 'recovery' })
})

test('without the incident, as in an earlier release, the course resumes in its lesson', () => {
  const last = { kind: 'lesson', id: 'two-phase-commit', incident: INCIDENT.id } as const
  const { progress, state } = readStoredProgress(progressText({ ...fakeCourse().progress, last }))
  expect(state).toBe('whole')
  expect(lastItem({ ...newCourse(), progress })).toEqual(INCIDENT)
  expect(lastItem({ ...fakeCourse(), progress })).toEqual({ kind: 'lesson', id: 'two-phase-commit' })
})

test('a notebook never takes the place of the lesson, even if an earlier release recorded one', async () => {
  const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  onTestFinished(() => rmSync(workspace, { recursive: true }))
  const [course, storage] = [newCourse(), new NotebookStorage({ workspace })]
  const screen = await onMap(course, storage)
  showNotebook(screen.stack, course, storage, createNotebook(workspace, 'My quorums'))
  await screen.sees('My quorums')
  expect(course.progress.last).toBeNull()

  const last = { kind: 'lesson', id: 'recovery', notebook: 'my-quorums.md' } as const
  const { progress, state } = readStoredProgress(progressText({ ...course.progress, last }))
  expect([state, lastItem({ ...course, progress })]).toEqual(['whole', { kind: 'lesson', id: 'recovery' }])
})

test('the map selects a lesson that was opened from the search', async () => {
  const screen = await onMap(newCourse())
  for (const move of ['', '<home>']) {
    await screen.type(`${move}10`)
    await screen.sees('open the lesson here')
    await screen.type('<enter>')
    await screen.sees('Why?')
    await screen.type('<esc><esc>')
    expect(screen.text).toMatch(/▸ . 10 Recovery/)
  }
})

test('after a visit that finishes a lesson, the map selects the next unfinished item', async () => {
  const course = newCourse([{ ...EXERCISE, lesson: 'recovery' }])
  course.record((progress) => withExercise(progress, EXERCISE.id, { passed: true }))
  const screen = await onMap({
    ...course,
    lessons: [LESSONS[2]!, LESSONS[0]!],
    get progress() {
      return course.progress
    },
  })
  await screen.stack.open({ kind: 'lesson', id: 'recovery' })
  await screen.sees('Why?')
  await screen.type('2')
  course.record((progress) => withLesson(progress, 'recovery', { finished: true }))
  await screen.type('<esc>')
  expect(screen.text).toMatch(/▸ . 01 First/)
})

test.each(['/incidents', '?/incid<enter>'])('%s on the map lists the incidents first', async (keys) => {
  const screen = await onMap(newCourse())
  await screen.type(keys)
  await screen.sees('▸ Incident · Half a transfer')
})

test('the end of a lesson lists its incident', async () => {
  const screen = await onMap(newCourse())
  await screen.stack.open({ kind: 'lesson', id: 'two-phase-commit' })
  await screen.type('<end>')
  await screen.sees(/▸ 10 Recovery.*Incident: Half a transfer/s)
  await screen.type('<down><enter>')
  expect(screen.visited.at(-1)).toMatchObject(INCIDENT)
})
