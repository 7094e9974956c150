/** Tests that marks reach the right rows of a gradebook, and that the output files stay well-formed. */
import { describe, expect, test } from 'vitest'
import { type GradedAnswer, type StudentResult, studentsOf } from '../../../src/teaching/grade/classResult.ts'
import { fillCanvas, fillMoodle } from '../../../src/teaching/grade/index.ts'
import type { Filling } from '../../../src/teaching/grade/platforms/gradebook.ts'
import { gradescopeResults } from '../../../src/teaching/grade/platforms/gradescope.ts'
import { junitXml } from '../../../src/teaching/grade/platforms/junit.ts'
import { parseCsv } from '../../../src/teaching/grade/reports/csv.ts'
import { gradesTable } from '../../../src/teaching/grade/reports/gradesTable.ts'
import { readPlatformName } from '../../../src/teaching/grade/submissions/student.ts'
import { EXERCISE, reportOf } from '../../cli/fakes.ts'

/** Returns an answer under a platform's file name. It earns 10 of 10 points, or 2 if it doesn't pass. */
function answer(file: string, passes = true): GradedAnswer {
  const grade = { kind: 'graded', report: reportOf(passes), secret: [] } as const
  return { student: readPlatformName(file)!.student, exercise: EXERCISE, problem: null, grade, similar: [] }
}

const moodle = (prefix: string, passes = true): StudentResult =>
  studentsOf([answer(`${prefix}_assignsubmission_file`, passes)])[0]!
const canvas = (prefix: string): StudentResult => studentsOf([answer(`${prefix}_start.ts`)])[0]!
const marks = ({ rows }: Filling): readonly string[] => rows.map(({ mark, status }) => mark ?? status)
const lost = ({ missing }: Filling): readonly string[] => missing.map(({ why }) => why)

describe('Moodle', () => {
  const HEAD = 'Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed\n'
  const teams = (head: string, groups: readonly string[]): string =>
    `${head}\n${groups.map((group, i) => `Participant ${i + 1},Student ${i + 1},-,${group},,"100,00"`).join('\n')}`
  const TEAM_HEAD = 'Identifier,Full name,Status,Group,Grade,Maximum Grade'

  test.each([
    [TEAM_HEAD, 'Grade'],
    ['ID,Name,Status,Gruppe,Bewertung,Bestwertung', 'Bewertung'],
  ])("every member gets the team's mark: %s", (head, column) => {
    const sheet = teams(head, ['Team A', 'R&D: b_2', 'R&D: b_2', 'Team A', 'Default group', 'Team C'])
    const filled = fillMoodle(
      sheet,
      [moodle('Team A_3'), moodle('Ramp;D b 2_4', false), moodle('Default group')],
      column,
    )
    expect(marks(filled)).toEqual(['100', '20', '20', '100', '100', 'noSubmission'])
    expect(parseCsv(filled.text).map((row) => row[4])).toEqual([column, '100', '20', '20', '100', '100', ''])
  })

  test('groups that cannot be told apart get no mark', () => {
    expect(lost(fillMoodle(teams(TEAM_HEAD, ['A_1', 'A 1']), [moodle('A 1_7')]))).toHaveLength(1)
    const twice = fillMoodle(teams(TEAM_HEAD, ['A']), [moodle('A_7'), moodle('A_8', false)])
    expect([marks(twice), twice.missing.length]).toEqual([['ambiguous'], 2])
  })

  test('an id counts only if the name agrees', () => {
    const sheet = `${HEAD}Participant 3,Seán O'Neil,-,,100,Yes`
    expect(lost(fillMoodle(sheet, [moodle('Team A_3')]))).toEqual([
      "the row with the id 3 belongs to Seán O'Neil",
    ])
    for (const name of ['Seán ONeil', 'Participant', 'Team A-Seán ONeil'])
      expect(marks(fillMoodle(sheet, [moodle(`${name}_3`)]))).toEqual(['100'])
  })

  test('handles locked grades, short rows and a maximum with three decimals', () => {
    const filled = fillMoodle(`${HEAD}Participant 1,A,-,,6.666,No\nParticipant 2,B`, [
      moodle('A_1'),
      moodle('B_2'),
    ])
    expect([marks(filled), lost(filled)]).toEqual([
      ['locked', '6.666'],
      ['the grade is locked or overridden in Moodle'],
    ])
  })

  test.each([
    ['Participant 1,A,-,,"Fail\nPass",Yes', 'graded on a scale'],
    ['Participant 1,A,-,,,Yes', 'row 2: the maximum grade is ""'],
    ['Participant 1,A,-,,0x10,Yes', 'row 2: the maximum grade is "0x10"'],
    ['Participant 1,A,-,,0,Yes', 'row 2: the maximum grade is "0"'],
    ['Participant 1,Doe, A,-,,100,Yes', 'row 2 has more cells'],
    ['Participant 1,"A,-,,100,Yes\nParticipant 2,B,-,,100,Yes', 'line 2 has a misplaced or unclosed'],
  ])('refuses %j', (row, message) => expect(() => fillMoodle(HEAD + row, [])).toThrow(message))

  const SHEET = `${HEAD}Participant 1,Paweł Wałęsa,-,,100,Yes\n`

  test.each([
    ['a sep= line', `sep=,\r\n${SHEET}`],
    ['a sep= line with another separator', `sep=|\n${SHEET.replaceAll(',', '|')}`],
    ['a title', `Homework 1\n\n${SHEET}`],
    ['a title with commas, padded by a spreadsheet', `Grades, week 1, 2027,,,\n,,,,,\n${SHEET}`],
    ['a title and semicolons', `"Homework 1, ""retries"" (2027)";;;;;\n${SHEET.replaceAll(',', ';')}`],
  ])('a worksheet with %s is filled in like the clean one', (_, sheet) => {
    const filled = `${HEAD}Participant 1,Paweł Wałęsa,-,100,100,Yes\n`.replaceAll('\n', '\r\n')
    expect(fillMoodle(sheet, [moodle('Paweł Wałęsa_1')]).text).toBe(filled)
  })

  test('the id decides if the archive spells the name in a code page', () => {
    expect(marks(fillMoodle(SHEET, [moodle('Pawe%88 Wa%88%A9sa_1')]))).toEqual(['100'])
  })
})

describe('Canvas', () => {
  test('a title and a sep= line above the header are dropped', () => {
    const clean = book('"Doe, Jane",1,A,\n')
    const fill = (table: string): string => fillCanvas(table, [canvas('doejane_1_9')]).text
    expect(fill(`sep=,\nSpring term,,,\n${clean}`)).toBe(fill(clean))
  })

  const book = (rows: string, possible = '20.00'): string =>
    `Student,ID,Section,Ring (7)\n,,,Manual Posting\n    Points Possible,,,${possible}\n${rows}`

  test('keeps EX and N/A, and names the marks that it replaces', () => {
    const students = ['a_1', 'b_2', 'c_3', 'd_4'].map((name) => canvas(`${name}_900`))
    const filled = fillCanvas(book('A,1,S,15.00\nB,2,S,EX\nC,3,S,N/A\nD,4\nE,5,S,3'), students, undefined, {
      overwrites: true,
    })
    expect(
      parseCsv(filled.text)
        .slice(3)
        .map((row) => row[3]),
    ).toEqual(['20', 'EX', 'N/A', '20', '3'])
    expect(marks(filled)).toEqual(['20', 'excused', 'locked', '20', 'noSubmission'])
    expect(filled.rows[0]!.note).toBe('20 replaces the existing mark 15.00')
    expect(filled.missing.map(({ student }) => student.name)).toEqual(['c'])
  })

  test('tells a numbered group from a numbered file', () => {
    const rows = book('"Doe, Jane",1,S,\nRoe,100,S,')
    expect(marks(fillCanvas(rows, [canvas('team_2_100_9001')]))).toEqual(['noSubmission', '20'])
    expect(marks(fillCanvas(rows, [canvas('doejane_1_100_2027')]))).toEqual(['20', 'noSubmission'])
  })

  test("doesn't trust another platform's id", () => {
    expect(lost(fillCanvas(book('Roe,1,S,'), [moodle('Jane Doe_1')]))).toEqual([
      'the row with the id 1 belongs to Roe',
    ])
  })

  test('scales to the maximum, and refuses one that is no positive number', () => {
    expect(marks(fillCanvas(book('A,1,S,', '"1,000.00"'), [canvas('a_1_9')]))).toEqual(['1000'])
    for (const possible of ['', '0.00', 'many'])
      expect(() => fillCanvas(book('', possible), [])).toThrow('cannot be scaled')
  })

  test('refuses a column name that two assignments share', () => {
    expect(() => fillCanvas('Student,ID,Section,Ring (7),Ring (8)', [], 'Ring')).toThrow(
      '2 columns called "Ring"',
    )
  })
})

test('the total is over the assigned exercises, including one that nobody submitted', () => {
  const [student] = studentsOf([answer('a_1_9_start.ts')], [EXERCISE, { ...EXERCISE, id: 'other' }])
  expect(student!.points).toEqual({ earned: 10, most: 20 })
  expect(JSON.parse(gradescopeResults(student!)!).tests.at(-1)).toMatchObject({
    name: 'other',
    score: 0,
    max_score: 10,
  })
})

test('no output file contains control characters or code points that XML forbids', () => {
  const hostile = '\u001b=1\u001b]0;x\u0007\u009b\uffff\ufffe\ud800 😀'
  const student = { name: hostile, number: '1', late: false }
  const answers = [
    { ...answer('a_1_9_start.ts'), student, grade: { kind: 'notGraded', why: hostile } } as const,
  ]
  const sheet = fillMoodle(`Identifier,Full name,Grade,Maximum Grade\nParticipant 1,${hostile},,10`, []).text
  for (const text of [gradesTable(answers, ','), junitXml(answers), sheet]) {
    expect(text).not.toMatch(/[\u0007\u001b\u009b\ufffe\uffff\ud800]/u)
    expect(text).toContain('😀')
  }
  expect(parseCsv(gradesTable(answers, ','))[1]![0]).toMatch(/^'=1/)
})
