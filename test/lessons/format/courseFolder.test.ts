/** Tests that `course.yaml` determines a course's lessons and that its errors are reported with a line. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { CourseFileProblem } from '../../../src/host/files/courseFiles.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadLessonsOf } from '../../../src/lessons/format/course/course.ts'
import {
  builtInCourse,
  CourseProblem,
  lessonFiles,
  readCourseFolder,
} from '../../../src/lessons/format/course/courseFolder.ts'
import { courseIssues } from '../../../src/lessons/format/rules/courseRules.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-course-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

let courses = 0
function course(files: { readonly [path: string]: string }): string {
  const home = join(folder, `course-${++courses}`)
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, path)), { recursive: true })
    writeFileSync(join(home, path), text)
  }
  return home
}

const lesson = (title: string) => `---\ntitle: ${title}\nunit: Tools\nsources: [a book]\n---\n\nSome words.\n`

test("lessons follow the listed order, and a course's lesson overrides a built-in one of the same name", () => {
  const home = course({
    'course.yaml': 'title: Mine\nlessons:\n  - order\n  - 40-tickets: 2027-02-15\n  - cap\n',
    'lessons/40-tickets.md': lesson('Tickets'),
    'lessons/05-cap.md': lesson('My own CAP'),
    'lessons/README.md': 'no lesson',
  })
  const read = readCourseFolder(home)
  expect(read).toMatchObject({ title: 'Mine', id: `course-${courses}` })
  expect(loadLessonsOf(read).lessons.map(({ title }) => title)).toEqual([
    'Logical clocks',
    'Tickets',
    'My own CAP',
  ])
  expect(lessonFiles(read).files.map(({ date }) => date)).toEqual([null, '2027-02-15', null])
})

test('a course without a lesson list or course.yaml includes every lesson in its folder', () => {
  const files = { 'lessons/02-b.md': lesson('B'), 'lessons/01-a.md': lesson('A') }
  for (const home of [course(files), course({ ...files, 'course.yaml': 'title: Mine' })])
    expect(loadLessonsOf(readCourseFolder(home)).lessons.map(({ title }) => title)).toEqual(['A', 'B'])
})

test('ignores files left by editors and archivers', () => {
  const home = course({ 'lessons/01-a.md': lesson('A'), 'lessons/._01-a.md': '\0' })
  // Emacs creates this lock file while a buffer has unsaved changes.
  symlinkSync('jane@laptop.4711', join(home, 'lessons', '.#01-a.md'))
  const { lessons, problems } = loadLessonsOf(readCourseFolder(home))
  expect([lessons.map(({ title }) => title), problems]).toEqual([['A'], []])
})

test('reports an unreadable lesson and loads the others', () => {
  const home = course({ 'lessons/01-a.md': lesson('A'), 'lessons/02-b.md/note.txt': '' })
  const { lessons, problems } = loadLessonsOf(readCourseFolder(home))
  expect(lessons.map(({ title }) => title)).toEqual(['A'])
  expect(problems.map(({ message }) => message)).toEqual([
    expect.stringContaining('02-b.md:1: this is a folder'),
  ])
})

test('reports the path if course.yaml is a folder or lessons/ is a file', () => {
  const read = (home: string) => () => loadLessonsOf(readCourseFolder(home))
  const withFolder = course({ 'course.yaml/note.txt': '' })
  const withFile = course({ 'course.yaml': 'title: Mine', lessons: '' })
  expect(read(withFolder)).toThrow(CourseFileProblem)
  expect(read(withFolder)).toThrow(`${join(withFolder, 'course.yaml')}: this is a folder`)
  expect(read(withFile)).toThrow(`${join(withFile, 'lessons')}: this is a file`)
})

test('loads the built-in course like any other', () => {
  expect(readCourseFolder(packageRoot())).toEqual(builtInCourse())
  expect(loadLessonsOf(builtInCourse()).lessons[0]).toMatchObject({ id: 'first-faults', number: '01' })
})

test.each([
  ['lessons: []', 1, 'the course has no title', 'title: '],
  ['title: A\nlesons: []', 2, '"lesons" is not a field', 'write lessons:'],
  ['title: A\nlessons: cap', 2, '"lessons" is not a list', 'after a dash'],
  ['title: A\nlessons:\n  - cap: 2027-02-30', 3, '"2027-02-30" is not a date', '- cap: 2027-02-15'],
  ['title: A\nid: My course', 2, 'the id "My course" names a folder', 'write id: my-course'],
  ['title: "A', 1, 'invalid YAML', 'correct this line'],
  ['title: A: b', 1, 'invalid YAML: a value that contains a colon needs quotes', 'correct this line'],
  ['title: A\nlessons:\n  - cap\n - order', 4, 'invalid YAML: this line is not aligned with', 'correct'],
  ['title: A\nlessons:\n  - cap\n- order', 4, 'invalid YAML: this line is not aligned with', 'correct'],
  ['', 1, 'the file has no fields', 'title: '],
])('rejects %j', (text, line, message, next) => {
  const home = course({ 'course.yaml': text })
  try {
    readCourseFolder(home)
    expect.unreachable('the file is valid')
  } catch (error) {
    expect(error).toBeInstanceOf(CourseProblem)
    const problem = error as CourseProblem
    expect(problem.message).toContain(`course.yaml:${line}: ${message}`)
    expect(problem.next).toContain(next)
  }
})

test('the audit reports problems in the lesson list with their lines', () => {
  const home = course({
    'course.yaml':
      'title: Mine\nlessons:\n  - tickets\n  - 40-tickets\n  - ordre\n  - first-faults: 2027-03-01\n  - histories: 2027-02-01\n',
    'lessons/40-tickets.md': lesson('Tickets'),
    'lessons/41-draft.md': lesson('Draft'),
  })
  const issues = courseIssues(readCourseFolder(home), [])
  expect(issues.map(({ line, message, isAdvice = false }) => [line, message, isAdvice])).toEqual([
    [5, 'there is no lesson "ordre"', false],
    [4, '"40-tickets" is listed twice', false],
    [7, '"histories" is taken before the lesson above it', true],
    [7, '"histories" builds on "order", which the class has not taken by then', true],
    [1, 'lessons/41-draft.md is not in the course', true],
    [1, expect.stringContaining('options in the written order'), true],
  ])
})
