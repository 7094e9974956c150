/** Tests the output formats for spreadsheets, learning platforms and CI systems. */
import { describe, expect, test } from 'vitest'
import { studentPage } from '../../../cli/lines/class/studentPage.ts'
import { type GradedAnswer, studentsOf } from '../../../src/teaching/grade/classResult.ts'
import { fillCanvas, fillMoodle } from '../../../src/teaching/grade/index.ts'
import { classroom50Result } from '../../../src/teaching/grade/platforms/classroom50.ts'
import { gradescopeResults } from '../../../src/teaching/grade/platforms/gradescope.ts'
import { junitXml } from '../../../src/teaching/grade/platforms/junit.ts'
import { csvText, parseCsv, spreadsheetText } from '../../../src/teaching/grade/reports/csv.ts'
import { gradesTable } from '../../../src/teaching/grade/reports/gradesTable.ts'
import { EXERCISE, reportOf } from '../../cli/fakes.ts'

function answerOf(name: string, number: string | null, grade: Partial<GradedAnswer>): GradedAnswer {
  return {
    student: { name, number, late: false },
    exercise: EXERCISE,
    problem: null,
    grade: { kind: 'graded', report: reportOf(true), secret: [] },
    similar: [],
    ...grade,
  }
}

const failed = { kind: 'graded', report: reportOf(false), secret: [] } as const
const TOKEN = failed.report.checks[1]!.trace!.token
const ANSWERS = [
  answerOf('=HYPERLINK("x")', '0012', { grade: failed }),
  answerOf('Doe, Jane', '13', {
    similar: [{ student: { name: 'Max', number: null, late: false }, share: 0.96 }],
  }),
  answerOf('Lost & <b>', '14', { grade: { kind: 'notGraded', why: 'the judge has ended (SIGKILL)' } }),
]
const STUDENTS = studentsOf(ANSWERS)

describe('the CSV table', () => {
  test('escapes names and leaves the points of ungraded answers blank', () => {
    const text = gradesTable(ANSWERS, ';')
    expect(text.startsWith('\ufeffstudent;number;')).toBe(true)
    const rows = parseCsv(text).map((row) => row.slice(0, 7))
    expect(rows).toEqual([
      ['student', 'number', 'late', 'exercise', 'status', 'points', 'most'],
      [`'=HYPERLINK("x")`, "'0012", '', 'two-phase-commit', 'failed', '2', '10'],
      ['Doe, Jane', '13', '', 'two-phase-commit', 'passed', '10', '10'],
      ['Lost & <b>', '14', '', 'two-phase-commit', 'not graded', '', ''],
    ])
    expect(text).toContain('Max 96 %')
  })

  test.each([
    '=1+1',
    '+1',
    '-1',
    '@home',
    ' =1',
    '\tx',
    '007',
    '1e5',
    '3-4',
    '1/2',
    '12:30',
    '1234567890123',
  ])('prefixes %j with an apostrophe', (text) => expect(spreadsheetText(text)).toBe(`'${text}`))

  test.each(['Jane', '12', 'O=1', '1 of 2', '0'])('leaves %j unchanged', (text) =>
    expect(spreadsheetText(text)).toBe(text),
  )

  test('round-trips through the parser', () => {
    const rows = [
      ['a', '', 'with "quotes", and\nlines', ''],
      ['', 'é;x', ' blank ', '""'],
    ]
    for (const separator of [',', ';', '\t'])
      expect(parseCsv(csvText(rows, separator), separator)).toEqual(rows)
  })
})

describe("Moodle's worksheet", () => {
  const sheet = (grade: string): string =>
    `\ufeffIdentifier,"Full name",${grade},"Maximum Grade","Last modified (grade)"\n` +
    'Participant 12,Anna,,100.00,-\n"Participant 13","Doe, Jane",5.00,100.00,-\nParticipant 14,Lost,3.00,100.00,-\n'

  test('scales the points to the maximum and preserves all other cells', () => {
    const { text, filled, missing } = fillMoodle(sheet('Grade'), STUDENTS, 'Grade', { overwrites: true })
    expect(parseCsv(text).map((row) => row[2])).toEqual(['Grade', '', '100', '3.00'])
    expect(parseCsv(text).map((row) => row.toSpliced(2, 1))).toEqual(
      parseCsv(sheet('Grade')).map((row) => row.toSpliced(2, 1)),
    )
    // The id 0012 must not match 12.
    expect([filled, missing.map(({ student }) => student.number)]).toEqual([1, ['0012']])
  })

  test('supports localized headers', () => {
    expect(() => fillMoodle(sheet('Bewertung'), STUDENTS)).toThrow('the table has no column "Grade"')
    expect(() => fillMoodle('', STUDENTS)).toThrow('it has no columns')
    expect(fillMoodle(sheet('Bewertung'), STUDENTS, 'Bewertung', { overwrites: true }).filled).toBe(1)
  })
})

describe('the Canvas gradebook', () => {
  const book = (columns: string): string =>
    `Student,ID,SIS Login ID,Section,${columns},Final Score\n    Points Possible,,,,20,20,(read only)\n` +
    '"Doe, Jane",13,jane,One,1,2,3\nRoe,99,roe,One,4,5,6\n'

  test('includes only the student columns and the assignment column', () => {
    const { text } = fillCanvas(book('Ring (7),Paxos (8)'), STUDENTS, 'Paxos', { overwrites: true })
    expect(parseCsv(text)).toEqual([
      ['Student', 'ID', 'SIS Login ID', 'Section', 'Paxos (8)'],
      ['    Points Possible', '', '', '', '20'],
      ['Doe, Jane', '13', 'jane', 'One', '20'],
      ['Roe', '99', 'roe', 'One', '5'],
    ])
  })

  test('requires a column name if there are several assignments', () => {
    expect(() => fillCanvas(book('Ring (7),Paxos (8)'), STUDENTS)).toThrow('nothing says which column')
    expect(() => fillCanvas('a,b\n1,2\n', STUDENTS)).toThrow('this is not a gradebook of Canvas')
  })
})

test('the Gradescope result lists points per check, and is null for an ungraded answer', () => {
  const { score, tests } = JSON.parse(gradescopeResults(STUDENTS[0]!)!)
  expect(score).toBe(2)
  expect(tests.map((one: { score: number; max_score: number }) => [one.score, one.max_score])).toEqual([
    [2, 2],
    [0, 3],
    [0, 5],
  ])
  expect(tests[1].output).toContain(`debug ${TOKEN}`)
  expect(gradescopeResults(STUDENTS[2]!)).toBeNull()
})

test("the Classroom 50 result takes its metadata from the runner's environment", () => {
  const env = {
    CLASSROOM: 'cs1',
    ASSIGNMENT: 'commit',
    USERNAME: 'jane',
    SUBMISSION_TAG: 'submit/2026-06-01T14-32-05Z-a1b2c3d',
    COMMIT_URL: 'https://example.org/c',
    RELEASE_URL: 'https://example.org/r',
  }
  const result = JSON.parse(classroom50Result(STUDENTS[0]!, env, new Date(0))!)
  expect(result).toMatchObject({
    schema: 'classroom50/result/v1',
    assignment_type: 'individual',
    owner: 'jane',
    review: 'https://example.org/c',
    datetime: '2026-06-01T14:32:05Z',
    score: 2,
    'max-score': 10,
  })
  expect(result.tests[0]).toEqual({
    'test-name': EXERCISE.checks[0]!.name,
    passed: true,
    score: 2,
    'max-score': 2,
  })
  expect(classroom50Result(STUDENTS[2]!, env, new Date(0))).toBeNull()
})

test('the JUnit report has unique test names, and an error for an ungraded answer', () => {
  const xml = junitXml(ANSWERS)
  expect(xml).toContain(
    'name="Lost &amp; &lt;b&gt; (14): two-phase-commit" tests="1" failures="0" errors="1" skipped="0"',
  )
  const names = [...xml.matchAll(/<testcase (classname="[^"]*" name="[^"]*")/g)].map(([, name]) => name)
  expect(names).toHaveLength(7)
  expect(new Set(names).size).toBe(7)
})

test('only the instructor sees the token of a secret seed', () => {
  const secret = answerOf('Eve', null, {
    grade: { ...failed, secret: failed.report.checks.map(({ name }) => name) },
  })
  const [eve] = studentsOf([secret])
  const [known] = studentsOf([answerOf('Eve', null, { grade: failed })])
  expect(studentPage(known!)).toContain(TOKEN)
  for (const text of [studentPage(eve!), gradescopeResults(eve!)!, junitXml([secret])])
    expect(text).not.toContain(TOKEN)
  expect(gradesTable([secret], ',')).toContain(TOKEN)
})

test("a student's page does not reveal internal errors", () => {
  const page = studentPage(STUDENTS[2]!)
  expect(page).toContain('<h1>Lost &amp; &lt;b&gt;</h1>')
  expect(page).toContain('This answer is not graded yet.')
  expect(page).not.toContain('judge')
})
