/** Tests that the welcome screen shows a real run and fits any terminal size. */
import { expect, test } from 'vitest'
import { ELECTED } from '../../../cli/lines/map/firstStart.ts'
import { FirstStart } from '../../../cli/screens/FirstStart.tsx'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { sessionAfter } from '../lostCoordinator.ts'
import { Mounted } from './mounted.tsx'

test('the hard-coded cluster matches a real run of its commands', () => {
  const { current } = sessionAfter(ELECTED.commands)
  expect(liveViewOf(current, current.moments.length)).toMatchObject(ELECTED.view)
})

test('one key crashes the leader, and the opening or the way back leads to the first lesson', async () => {
  const course = fakeCourse()
  const screen = await Mounted.open(<FirstStart course={course} />)
  expect(screen.text).toMatch(/★ leader.*▸ Crash the leader now.*\[Enter\] crash n1/s)
  await screen.type('<enter>')
  await screen.sees('✗ down')
  await screen.type('<esc>')
  expect(screen.text).toContain(`[Enter] begin with 09 ${LESSON.title}`)
  await screen.type('1')
  await screen.sees('✗ down')
  await screen.type('<enter>'.repeat(5))
  expect(screen.visited).toEqual([{ kind: 'lesson', id: LESSON.id }])
  expect(course.progress.path).toBeUndefined()
})

test('asks for a path, and begins with its first lesson', async () => {
  const course = fakeCourse(currentLessons(), [])
  const screen = await Mounted.open(<FirstStart course={course} />)
  expect(screen.text).toMatch(/★ leader.*First steps.*Interview preparation +\d+ lessons +\d+ h.*Everything/s)
  await screen.type('<down><down>')
  expect(screen.text).toContain('The most-asked topics')
  await screen.type('<enter>')
  expect(course.progress.path).toBe('interview')
  expect(screen.visited).toEqual([{ kind: 'lesson', id: 'first-faults' }])
})

test('offers three paths, and Tab shows the others', async () => {
  const course = fakeCourse(currentLessons(), [])
  const screen = await Mounted.open(<FirstStart course={course} />)
  const paths = () => screen.lines.filter((line) => /\d (?:lesson|topic)/.test(line))
  expect(paths()).toHaveLength(3)
  expect(screen.text).toContain('[Tab] 7 more paths')
  await screen.type('<tab>')
  expect(paths()).toHaveLength(10)
  await screen.type('<down><enter>')
  expect(course.progress.path).toBe('backend')
})

test.each([
  [40, 10],
  [40, 20],
  [80, 24],
  [120, 40],
])('in %i columns and %i rows the selection stays in view', { tags: 'full' }, async (columns, rows) => {
  const course = fakeCourse(currentLessons(), [])
  const screen = await Mounted.open(<FirstStart course={course} />, { columns, rows })
  expect(screen.text).toContain('▸ Crash the leader')
  await screen.type('jjjjjjjjj')
  expect(screen.text).toContain('▸ On call')
  await screen.type('kkkkkk')
  expect(screen.text).toContain('▸ Everything')
  expect(screen.lines).toHaveLength(rows)
  expect(screen.text).not.toContain('…')
  for (const line of screen.lines) expect(line.length).toBeLessThanOrEqual(columns)
})
