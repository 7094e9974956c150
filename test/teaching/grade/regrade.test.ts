/** Tests which marks a regrade replaces, what late work loses, and tables that a spreadsheet has saved again. */

import { afterAll, describe, expect, test } from 'vitest'
import { accountsWarnings } from '../../../cli/commands/grade/accounting.ts'
import { studentPage } from '../../../cli/lines/class/studentPage.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import { type StudentResult, studentsOf } from '../../../src/teaching/grade/classResult.ts'
import { fillCanvas, fillMoodle } from '../../../src/teaching/grade/index.ts'
import { feedbackComment } from '../../../src/teaching/grade/platforms/feedbackComment.ts'
import type { Regrading } from '../../../src/teaching/grade/platforms/gradebook.ts'
import { withComments } from '../../../src/teaching/grade/platforms/moodleFeedback.ts'
import { PointsHistory } from '../../../src/teaching/grade/platforms/pointsHistory.ts'
import { csvText, parseCsv } from '../../../src/teaching/grade/reports/csv.ts'
import { totalsTable } from '../../../src/teaching/grade/reports/totalsTable.ts'
import { readPlatformName, type Student } from '../../../src/teaching/grade/submissions/student.ts'
import { EXERCISE, reportOf } from '../../cli/fakes.ts'
import { AnswerFolder } from '../../exercises/answers.ts'

const HW: Assignment = { id: 'hw1', title: 'Clocks', due: null, showsSolution: true, exercises: [] }
const ANN = readPlatformName('Ann_1_assignsubmission_file')!.student
const HEAD = ['Identifier', 'Full name', 'Status', 'Grade', 'Maximum grade', 'Feedback comments']

/** Returns a result with 10 of 10 points, or 2 if it doesn't pass. */
function result(passes: boolean, student: Student = ANN, assignment = HW): StudentResult {
  const grade = { kind: 'graded', report: reportOf(passes), secret: [] } as const
  return studentsOf(
    [{ student, exercise: EXERCISE, problem: null, grade, similar: [] }],
    [EXERCISE],
    assignment,
  )[0]!
}

const sheet = (mark: string, comment = '', status = 'Submitted', head = HEAD): string =>
  csvText([head, ['Participant 1', 'Ann', status, mark, '20.00', comment]], ',')

/** Returns the mark and the comment as Moodle's next download has them. */
function regrade(table: string, one: StudentResult, regrading?: Regrading): [string, string] {
  const filled = fillMoodle(table, [one], undefined, regrading)
  const [, row] = parseCsv(
    withComments(filled, (student, isKept) => feedbackComment(student, false, isKept))!,
  )
  return [row![3]!, row![5]!.replace(/<[^>]*>/g, '')]
}

describe('an existing mark', () => {
  const EARLIER = 'Automatic feedback on Clocks: 2 of\n10 points. End of the automatic feedback.'

  test.each([
    ['4.00', EARLIER, '20'],
    ['4,000', EARLIER, '20'],
    ['-', '', '20'],
    ['0.00', `Copied. ${EARLIER}`, '0.00'],
    ['4.50', EARLIER, '4.50'],
    ['4.00', '', '4.00'],
  ])('%s with the comment %j becomes %s', (mark, comment, expected) => {
    expect(regrade(sheet(mark, comment), result(true))[0]).toBe(expected)
    expect(regrade(sheet(mark, comment), result(true), { overwrites: true })[0]).toBe('20')
  })

  test('stays with the instructor after a run that happened to agree with it', () => {
    const [, comment] = regrade(sheet(''), result(true))
    const agreed = regrade(sheet('4.00', comment), result(false))
    expect(agreed[1]).toContain('Your mark was set by hand')
    expect(regrade(sheet(...agreed), result(true))[0]).toBe('4.00')
    expect(regrade(sheet('', agreed[1]), result(true))).toEqual(['20', comment])
  })

  test('is explained by the history only if there is no automatic comment', () => {
    const history = { earlierPoints: () => [{ earned: 5, most: 10 }] }
    expect(regrade(sheet('10'), result(true), history)[0]).toBe('20')
    expect(regrade(sheet('10', EARLIER), result(true), history)[0]).toBe('10')
  })
})

describe('a zero that Moodle has skipped', () => {
  const ZERO = { ...result(false), points: { earned: 0, most: 10 } }
  const comment = (earned: number): string =>
    `Automatic feedback on Clocks: ${earned} of 10 points. End of the automatic feedback.`
  const history = { earlierPoints: () => [{ earned: 5, most: 10 }] }

  test("leaves an earlier run's mark, which a regrade replaces", () => {
    expect(regrade(sheet('10', comment(0)), result(true), history)[0]).toBe('20')
    expect(regrade(sheet('10', comment(0)), ZERO, history)[1]).not.toContain('by hand')
  })

  test("doesn't explain a mark that no run gave, even if this one agrees with it", () => {
    expect(regrade(sheet('7', comment(0)), result(true), history)[0]).toBe('7')
    expect(regrade(sheet('20', comment(0)), result(true), history)[1]).toContain('by hand')
  })

  test.each([
    ['', ZERO, true],
    ['10.00', ZERO, true],
    ['0.00', ZERO, false],
    ['7.00', ZERO, false],
    ['', result(false), false],
  ])('is announced if it would change the mark: case %#', (mark, one, isNamed) => {
    const filling = fillMoodle(sheet(mark, comment(mark === '0.00' ? 0 : 5)), [one])
    const warningsFor = (platform: 'moodle' | 'canvas'): readonly string[] =>
      accountsWarnings({
        assigned: [],
        students: [one],
        ignored: [],
        gradebooks: [{ platform, file: '', ...filling }],
      })
    expect(warningsFor('moodle').some((text) => /zero.*: Ann\.$/.test(text))).toBe(isNamed)
    expect(warningsFor('canvas').join()).not.toContain('zero')
  })
})

describe('a feedback page', () => {
  const pageOf = (table: string, one = result(true), regrading?: Regrading): string =>
    studentPage(one, false, fillMoodle(table, [one], undefined, regrading).handMarks.get(one))

  test('leads with a mark that was set by hand, unless it is overwritten', () => {
    expect(pageOf(sheet('4.50'))).toMatch(/Clocks: 4.5 of 20 points<.*set by hand.*come to 10 of 10 points/s)
    expect(pageOf(sheet('4.50'), result(true), { overwrites: true })).not.toContain('by hand')
    for (const mark of ['', '20.00']) expect(pageOf(sheet(mark))).toContain('Clocks: 10 of 10 points<')
  })

  test('shows the mark of a submission that could not be graded, and of a locked row', () => {
    expect(pageOf(sheet('7'), { ...result(true), points: null })).toContain('Clocks: 7 of 20 points<')
    const locked = sheet('7', 'No', 'Submitted', HEAD.with(5, 'Grade can be changed'))
    expect(pageOf(locked)).toContain('Clocks: 7 of 20 points<')
  })

  test("doesn't show one member's mark to the whole team", () => {
    const page = studentPage(result(true), false, [{ mark: '13', maximum: 20 }, null])
    expect(page).toContain("Some of your team's marks were set by hand")
    expect(page).not.toContain('13 of 20')
  })
})

describe('the history', () => {
  const folder = new AnswerFolder()
  afterAll(() => folder.remove())
  const open = (name: string, assignment?: string) =>
    new PointsHistory([`${folder.folder}/${name}`], { assignment, exercises: [EXERCISE.id], most: 10 })

  test('has the points of every run, for each assignment', () => {
    for (const passes of [false, true, true])
      folder.write('a/history.json', open('a', 'hw1').textWith([result(passes)]))
    expect(open('a', 'hw1').pointsOf(ANN)).toMatchObject([{ earned: 2 }, { earned: 10 }])
    expect(open('a', 'hw2').pointsOf(ANN)).toEqual([])
  })

  test('is recovered from the tables of a folder that has none', () => {
    folder.write(
      'b/totals.csv',
      `\ufeffstudent;number;late;${EXERCISE.id};points;most\r\nAnn;1;;2,5;2,5;10\r\n`,
    )
    folder.write('b/grades.csv', `student,number,exercise,points,most\r\nAnn,1,${EXERCISE.id},3,10\r\n`)
    expect(open('b', 'hw1').pointsOf(ANN)).toMatchObject([{ earned: 2.5, most: 10 }])
    expect(open('b').pointsOf(ANN)).toMatchObject([{ earned: 3, most: 10 }])
  })
})

describe('late work', () => {
  test.each([
    ['Submitted for grading - 5 mins 3 secs late', 1],
    ['Submitted for grading - 2 days late - Graded', 2],
    ['Submitted for grading - 1 day 2 hours late - Extension granted until: 3 March 2027', 2],
    ['Remis pour évaluation - En retard de 3 jours 1 heure', 4],
    ['Submitted for grading – 1 day 2 hours late', 2],
    ['Submitted for grading\u00a0-\u00a01 year 3 days late - Released -  - ', 368],
    ['Zur Bewertung abgegeben - 2 Tage 1 Stunde später - Bewertet', 3],
    ['Submitted for grading - late', null],
    ['Submitted for grading; 2 days late', null],
    ['Submitted for grading - 2 weeks late', null],
    ['Submitted for grading - 1.5 days late', null],
    ['Zur Bewertung abgegeben - 2 Tage verspätet', null],
    ['已提交请评分 - 1 天 2 小时之后', null],
    ['', null],
  ])('%s is %s days late', (status, days) => {
    expect(fillMoodle(sheet('', '', status), [result(true)]).late).toMatchObject([{ days }])
  })

  test.each([
    'Submitted for grading',
    'Draft (not submitted) - Submission changes not allowed',
    'Submitted for grading - Graded - follow up submission received -  - ',
    'No submission - Assignment is overdue by: 3 days 2 hours',
  ])('%s is not late', (status) => {
    expect(fillMoodle(sheet('', '', status), [result(true)]).late).toEqual([])
  })

  test('an unread status leaves the mark blank only if there is a penalty', () => {
    const student = { ...ANN, hasUnreadStatus: true }
    expect(result(true, student, { ...HW, latePenalty: { percent: 30, isPerDay: false } }).points).toBeNull()
    expect(result(true, student, HW).points).toEqual({ earned: 10, most: 10 })
  })

  test.each([
    [false, { late: true, daysLate: 3 }, 7],
    [true, { late: true, daysLate: 2 }, 4],
    [true, { late: true, daysLate: 9 }, 0],
    [true, { late: true }, 7],
    [true, { late: true, daysLate: 0 }, 10],
    [true, { late: false }, 10],
  ])('with 30 percent, per day: %s, %j earns %s', (isPerDay, lateness, earned) => {
    const one = result(true, { ...ANN, ...lateness }, { ...HW, latePenalty: { percent: 30, isPerDay } })
    expect(one.points).toEqual({ earned, most: 10 })
    expect(feedbackComment(one, false).includes('was deducted')).toBe(earned < 10)
    const [, row] = parseCsv(totalsTable([one], [EXERCISE], ','))
    expect(row!.slice(-3, -1)).toEqual([earned < 10 ? `${10 - earned}` : '', `${earned}`])
  })
})

describe('a table that was saved again', () => {
  test('gets back the headings that Moodle imports', () => {
    const table = sheet(
      '',
      '',
      'Submitted',
      HEAD.map((name) => ` ${name.toUpperCase()} `),
    )
    const [head, row] = parseCsv(fillMoodle(table, [result(true)]).text)
    expect([head, row![3]]).toEqual([HEAD.with(4, 'MAXIMUM GRADE'), '20'])
  })

  test.each([
    ['Moodle', fillMoodle, `${sheet('')}   \nTotal,,,85,,\n`, 4],
    [
      'Canvas',
      fillCanvas,
      'STUDENT, id ,Section,Ring (7) \nPOINTS POSSIBLE,,,20\nAnn,1,S,\n  \nTotal,,,85\n',
      5,
    ],
  ])('has no student in a row of totals or spaces: %s', (_, fill, table, row) => {
    const { rows, note } = fill(table, [result(true)])
    expect([rows.map(({ mark }) => mark), note]).toEqual([['20'], expect.stringContaining(`row ${row}.`)])
  })
})

test('a name cannot become a formula in a gradebook', () => {
  const moodle = fillMoodle(`${HEAD}\nParticipant 1,=1+1,-,,20,- good`, []).text
  expect(parseCsv(moodle)[1]).toEqual(['Participant 1', "'=1+1", '-', '', '20', '- good'])
  const canvas = fillCanvas('Student,ID,Section,Ring (7)\nPoints Possible,,,20\n@SUM(A1),1,S,', []).text
  expect(parseCsv(canvas)[2]![0]).toBe("'@SUM(A1)")
})
