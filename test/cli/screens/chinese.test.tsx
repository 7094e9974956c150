/** Tests that the main screens fit 80 columns in Chinese. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { matchesIn } from '../../../cli/lines/lesson/searching.ts'
import { ChoosePath } from '../../../cli/screens/ChoosePath.tsx'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { FirstStart } from '../../../cli/screens/FirstStart.tsx'
import { Glossary } from '../../../cli/screens/Glossary.tsx'
import { Lesson } from '../../../cli/screens/lesson/Lesson.tsx'
import { LessonModel } from '../../../cli/screens/lesson/lessonModel.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { cheatSheetMarkdown, cheatSheetOf } from '../../../src/teaching/export/cheatSheet.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

beforeAll(() => setLanguage('zh-CN'))
afterAll(() => setLanguage('en'))

test('every row of the main screens fits, and every border lines up', { tags: 'full' }, async () => {
  const { lessons } = readLessons()
  const course = fakeCourse(lessons, [])
  const lesson = new LessonModel(lessons.find(({ id }) => id === 'two-phase-commit')!, course)
  const screens = [
    <FirstStart key="welcome" course={course} />,
    <CourseMap key="map" course={course} start={null} />,
    <ChoosePath key="paths" course={course} target={undefined} />,
    <Glossary key="glossary" course={course} />,
    <Lesson key="lesson" lesson={lesson} course={course} />,
  ]
  for (const element of screens) {
    const screen = await Mounted.open(element)
    expect(screen.text).toMatch(/\p{sc=Han}/u)
    expect(screen.lines, screen.text).toHaveLength(24)
    const misfits = screen.lines.filter((row) =>
      row.startsWith('╭') || /^[│╰].*[│╯]$/.test(row) ? textWidth(row) !== 80 : textWidth(row) > 80,
    )
    expect(misfits).toEqual([])
    screen.close()
  }
  const sheet = renderMarkdown(cheatSheetMarkdown(cheatSheetOf('', lessons)).join('\n\n'), 80).map(lineText)
  expect(sheet.filter((row) => textWidth(row) > 80)).toEqual([])
})

test('a search in a lesson finds a Chinese word across a line break', () => {
  expect(matchesIn([plain('这是两阶段'), plain('│ 提交协议')], '两阶段提交')).toHaveLength(1)
})

test('the lessons that a frame shows follow a change of language', async () => {
  expect(currentLessons()[0]!.title).toMatch(/\p{sc=Han}/u)
  await setLanguage('en')
  expect(currentLessons()[0]!.title).not.toMatch(/\p{sc=Han}/u)
  await setLanguage('zh-CN')
})

test("the glossary has only the reader's language", { tags: 'full' }, async () => {
  const open = () => Mounted.open(<Glossary course={fakeCourse(readLessons().lessons, [])} word="failover" />)
  expect((await open()).lines.slice(2, 8).join('\n')).toMatch(/^ 故障转移\n(?!.*fail)/s)
  await setLanguage('en')
  onTestFinished(() => setLanguage('zh-CN'))
  const { text } = await open()
  expect(text).toContain('also: fail over')
  expect(text).not.toMatch(/\p{sc=Han}/u)
})
