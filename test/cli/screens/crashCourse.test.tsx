/** The crash course: its progress, its placement test, and the order of its sections. */
import { expect, test } from 'vitest'
import { piecesOf } from '../../../cli/lines/lesson/pieces.ts'
import { PLAN_END, planStart, withPlanEnd } from '../../../cli/lines/lesson/planSection.ts'
import { findSection } from '../../../cli/lines/lesson/sectionStart.ts'
import { placesOf } from '../../../cli/screens/places.ts'
import { CrashCourse } from '../../../cli/screens/review/CrashCourse.tsx'
import { placementFlashcards, studyPlan } from '../../../src/learner/review/studyPlan.ts'
import { NO_PROGRESS } from '../../../src/learner/workspace/progress.ts'
import { NO_REVIEWS } from '../../../src/learner/workspace/reviews.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { chosenPath } from '../../../src/lessons/format/course/paths.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const { lessons } = loadCourse('lessons')
const path = chosenPath('crash-course', lessons)
const cards = placementFlashcards(path)

test('earlier progress still counts, and a topic is done only once all of its interview questions are', {
  tags: 'full',
}, () => {
  const doneWith = (done: string[]) =>
    studyPlan(path, { ...NO_PROGRESS, lessons: { base: { done } } }, NO_REVIEWS, new Date())
      .filter(({ isDone }) => isDone)
      .map(({ heading }) => heading)
  expect(doneWith(['lww-counter', 'lost', 'base-or-acid'])).toEqual(['Lost updates'])
  const questions = cellsOf(path.lessons.find(({ id }) => id === 'base')).filter(
    ({ kind }) => kind === 'question',
  )
  expect(doneWith(questions.map(({ id }) => id))).toEqual(['Takeaways'])
})

test('the interview path has consensus and the crash course, and every lesson follows those that it needs', () => {
  const interview = chosenPath('interview', lessons).lessons
  const ids = interview.map(({ id }) => id)
  expect(ids).toEqual(expect.arrayContaining(['paxos', 'zab', 'zookeeper', 'three-phase-commit']))
  expect(ids).toEqual(expect.arrayContaining(path.lessons.map(({ id }) => id)))
  for (const [i, { needs }] of interview.entries())
    expect(ids.slice(0, i)).toEqual(expect.arrayContaining(needs))
})

test('it starts with the test, and then opens the sections that were missed first', {
  tags: 'full',
}, async () => {
  const course = fakeCourse(lessons, [])
  course.record((progress) => ({ ...progress, path: path.id }))
  const screen = await Mounted.open(<CrashCourse course={course} path={path} />)
  expect(screen.text).toContain('[Enter] take the test: 17 questions')
  expect(screen.text).toContain('Leaves out Paxos')
  await screen.type('<enter>')
  await screen.sees(/Placement test.*1 of 17/s)
  for (const { options, lesson } of cards) {
    const isRight = lesson.id !== 'kafka'
    await screen.type(`${options.findIndex(({ right }) => right === isRight) + 1}`)
    await screen.type('n')
  }
  expect(screen.text).toMatch(/You knew 16 of 17.*see your plan/s)
  await screen.type('<enter>')
  expect(screen.text).toMatch(/You missed these[^\n]*\n[^\n]*37 Kafka.*You got these right[^\n]*\n[^\n]*01 /s)
  await screen.type('<enter>')
  await screen.sees(/Definitions.*unclean leader election: /s)
  await screen.type('<esc>')
  await screen.sees(/✓ Definitions/)
  await screen.type('<enter>')
  expect(screen.visited).toMatchObject([{ kind: 'lesson', id: 'kafka', section: 'The partitioned log' }])
  const size = ({ reviews }) => studyPlan(path, course.progress, reviews, new Date()).length
  expect(size(course.reviews())).toBe(size({ reviews: NO_REVIEWS }))
})

test('Enter leads from section to section, and shows nothing outside the plan', {
  tags: 'full',
}, async () => {
  const course = fakeCourse(lessons, [])
  const plan = () => studyPlan(path, course.progress, NO_REVIEWS, new Date())
  const screen = await Mounted.open(<CrashCourse course={course} path={path} />, undefined, placesOf(course))
  const second = path.lessons[1]
  const pages: string[] = []
  await screen.type('<down><enter>')
  while (!screen.lines[0].includes(second.title) && pages.length < 80) {
    await screen.sees(/\[(Enter\] (read on|play|next|show)|1-\d\] answer)/)
    pages.push(screen.text)
    await screen.type(screen.lines.at(-1).includes('] answer') ? '1' : '<enter>')
  }
  expect(pages.join()).toMatch(/Next in your plan.*Interview question/s)
  expect(pages.join()).not.toMatch(/Challenge|isn't done/)
  await screen.type('<esc>')
  await screen.sees('Your plan')
  expect(plan().find(({ isDone }) => !isDone).lesson).toBe(second)
})

test('every section of the plan starts at its heading, and ends after its own cells', {
  tags: 'full',
}, () => {
  for (const { lesson, heading, parts } of studyPlan(path, NO_PROGRESS, NO_REVIEWS, new Date())) {
    if (heading === null) continue
    const start = planStart(findSection(lesson, heading))
    const pieces = withPlanEnd(piecesOf(lesson), start)
    const [from, to] = [start, PLAN_END].map((id) => pieces.findIndex((one) => one.id === id))
    const cells = pieces
      .slice(from, to)
      .filter(({ kind, fold }) => kind === 'cell' && fold === pieces[from].fold)
    expect(from).toBeLessThan(to)
    expect(
      cells.map(({ id }) => id),
      heading,
    ).toEqual(parts.flatMap(({ cell }) => cell?.id ?? []))
  }
})
