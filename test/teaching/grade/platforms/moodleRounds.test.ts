/** Tests what one run of `grade` leaves for the next, and what it tells the instructor about the worksheet. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { writeGrades } from '../../../../cli/commands/grade/writeGrades.ts'
import { studentsOf } from '../../../../src/teaching/grade/classResult.ts'
import { EXERCISE, reportOf } from '../../../cli/fakes.ts'
import { quietIo } from '../../../cli/quietIo.ts'
import { AnswerFolder } from '../../../exercises/answers.ts'

const files = new AnswerFolder()
afterAll(() => files.remove())

const HEAD = 'Identifier,Full name,Status,Grade,Maximum Grade,Feedback comments'

/** Grades an answer that earns nothing. */
function grade(name: string, worksheet: string, column?: string) {
  const checks = reportOf(false).checks.map((check) => ({ ...check, earned: 0 }))
  const grade = { kind: 'graded', report: { ...reportOf(false), checks }, secret: [] } as const
  const student = { name: 'Bob', number: '2', late: false }
  const students = studentsOf(
    [{ student, exercise: EXERCISE, problem: null, grade, similar: [] }],
    [EXERCISE],
    {
      id: 'hw1',
      title: 'Commit',
      due: null,
      showsSolution: true,
      exercises: [],
    },
  )
  const folder = join(files.folder, name)
  const { messages, gradebooks } = writeGrades(
    quietIo(files.folder),
    { folder, usual: folder },
    { students, assigned: [EXERCISE] },
    ',',
    {
      moodle: files.write(`${name}.csv`, worksheet),
      canvas: null,
      column,
      feedbackColumn: undefined,
      overwritesMarks: false,
      revealsPrivate: false,
      gradescope: null,
      classroom50: null,
      visibility: 'visible',
    },
  )
  return { messages, row: gradebooks[0]!.rows[0], csv: readFileSync(join(folder, 'moodle.csv'), 'utf8') }
}

test('a mark that only its comment explained is still ours after Moodle has skipped the zero that replaced it', () => {
  const worksheet = (mark: number, commented: number): string =>
    `${HEAD}\nParticipant 2,Bob,Submitted,${mark},100,Automatic feedback on Commit: ${commented} of 10 points. End of the automatic feedback.`
  expect(grade('zero', worksheet(40, 4)).row).toMatchObject({ status: 'filled', mark: '0' })
  const again = grade('zero', worksheet(40, 0))
  expect(again.row).toMatchObject({ status: 'filled', mark: '0' })
  expect(again.csv).not.toContain('by hand')
  expect(grade('zero', worksheet(45, 0)).row).toMatchObject({ status: 'kept' })
})

test('a worksheet in another language gets the option that names its comments', () => {
  const german = 'ID,Name,Status,Bewertung,Bestwertung,Feedback als Kommentar\nTeilnehmer/in 2,Bob,-,,100,'
  const advice = grade('german', german, 'Bewertung').messages.at(-1)
  expect(advice).toContain("--feedback-column 'Feedback als Kommentar'")
  expect(advice).not.toContain('Turn on')
  const english = 'Identifier,Full name,Status,Grade,Maximum Grade\nParticipant 2,Bob,-,,100'
  expect(grade('english', english).messages.at(-1)).toContain('Turn on that feedback type')
})
