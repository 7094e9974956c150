/** Writes a class's grades to files for the instructor, the students and the learning platform. */

import { dirname, join } from 'node:path'
import { catchError } from '../../../src/core/base/errors.ts'
import { count } from '../../../src/core/base/verdict.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { hasCourseFile } from '../../../src/host/files/courseFiles.ts'
import { explainFileErrors } from '../../../src/host/files/fileErrors.ts'
import { backUp } from '../../../src/host/files/writeAtomically.ts'
import type { Answer, StudentResult } from '../../../src/teaching/grade/index.ts'
import {
  CLASSROOM50_NEEDS,
  classroom50Result,
  feedbackArchive,
  feedbackComment,
  fillCanvas,
  fillMoodle,
  gradescopeResults,
  gradesTable,
  HISTORY_FILE,
  junitXml,
  keyOf,
  noCommentsAdvice,
  PointsHistory,
  printable,
  type Regrading,
  TableProblem,
  totalsTable,
  type Visibility,
  withComments,
  worthOf,
} from '../../../src/teaching/grade/index.ts'
import { UsageProblem } from '../../errors.ts'
import { studentPage } from '../../lines/class/studentPage.ts'
import type { Io } from '../command.ts'
import { requireText } from '../command.ts'
import type { FilledGradebook } from './accounting.ts'

/** The platform-specific files named on the command line. */
export interface PlatformFiles {
  /** Paths of the gradebooks that the instructor downloaded from Moodle and Canvas. */
  readonly moodle: string | null
  readonly canvas: string | null
  /** The heading of the gradebook column that receives the points. */
  readonly column: string | undefined
  /** The heading of the Moodle column that receives the comments. */
  readonly feedbackColumn: string | undefined
  /** Whether to replace the marks that were set by hand too. */
  readonly overwritesMarks: boolean
  /** Whether students see the details of private checks. */
  readonly revealsPrivate: boolean
  /** Paths where the Gradescope and Classroom 50 autograders expect a single student's results. */
  readonly gradescope: string | null
  readonly classroom50: string | null
  readonly visibility: Visibility
}

interface Written {
  /** One line for each file that was written or left out. */
  readonly messages: readonly string[]
  readonly gradebooks: readonly FilledGradebook[]
  /** Whether a Gradescope result was the only platform file written. It may merely explain a mistake. */
  readonly isReported: boolean
}

interface Folders {
  readonly folder: string
  /** Where the results go by default, which may hold earlier ones. */
  readonly usual: string
}

interface Results {
  readonly students: readonly StudentResult[]
  readonly assigned: readonly Exercise[]
}

/** Writes all result files. */
export function writeGrades(
  io: Io,
  { folder, usual }: Folders,
  { students, assigned }: Results,
  separator: string,
  platform: PlatformFiles,
): Written {
  const answers = students.flatMap((student) => student.answers)
  const regrading = recordPoints(io, { folder, usual }, { students, assigned }, platform)
  io.writeFile(join(folder, 'grades.csv'), gradesTable(answers, separator))
  io.writeFile(join(folder, 'junit.xml'), junitXml(answers))
  const { column, gradescope, classroom50, visibility, revealsPrivate } = platform
  const isAssignment = students.some(({ assignment }) => assignment !== undefined)
  if (isAssignment) io.writeFile(join(folder, 'totals.csv'), totalsTable(students, assigned, separator))
  const feedback: string[] = []
  const gradebooks = (['moodle', 'canvas'] as const).flatMap((name): FilledGradebook[] => {
    const table = platform[name]
    if (table === null) return []
    const fill = name === 'moodle' ? fillMoodle : fillCanvas
    const filled = fillFrom(io, table, (read) => fill(read, students, column, regrading))
    const { text, ...filling } = filled
    const file = join(folder, `${name}.csv`)
    let commented: string | null = null
    if (name === 'moodle' && isAssignment) {
      commented = withComments(
        filled,
        (one, isKept) => feedbackComment(one, revealsPrivate, isKept),
        platform.feedbackColumn,
      )
      const archive = join(folder, 'moodle-feedback.zip')
      io.writeFile(
        archive,
        feedbackArchive(filling, (one) => studentPage(one, revealsPrivate, filling.handMarks.get(one))),
      )
      feedback.push(
        `${archive}: their pages, to upload as feedback files`,
        ...(commented === null ? [noCommentsAdvice(text)] : []),
      )
    }
    io.writeFile(file, commented ?? text)
    return [{ platform: name, file, ...filling, hasComments: commented !== null }]
  })
  const names = pageNames(students)
  for (const [i, student] of students.entries()) {
    const marks = gradebooks
      .map(({ handMarks }) => handMarks.get(student))
      .find((rows) => rows?.some(Boolean))
    io.writeFile(join(folder, 'students', names[i]!), studentPage(student, revealsPrivate, marks))
  }
  const result = gradescope === null ? null : gradescopeResults(students[0]!, visibility, revealsPrivate)
  const messages = [
    `${folder}: ${isAssignment ? 'totals.csv, ' : ''}grades.csv, junit.xml, and ${count(students.length, 'page')} in students`,
    ...gradebooks.map(
      ({ file, filled, hasComments }) =>
        `${file}: the points ${hasComments ? 'and comments ' : ''}of ${count(filled, 'student')}`,
    ),
    ...feedback,
    ...(gradescope === null ? [] : writeResult(io, gradescope, result)),
    ...(result !== null && students[0]!.points === null
      ? ['It gives no points for the ungraded answer, and tells the student what to submit.']
      : []),
    ...(classroom50 === null
      ? []
      : writeResult(io, classroom50, classroom50Result(students[0]!, process.env, new Date()))),
  ]
  return {
    messages,
    gradebooks,
    isReported: result !== null && gradebooks.length === 0 && classroom50 === null,
  }
}

/** Adds this run's points to the history. Call it before the tables are replaced, since it may read them. */
function recordPoints(
  io: Io,
  { folder, usual }: Folders,
  { students, assigned }: Results,
  platform: PlatformFiles,
): Regrading {
  const tables = [platform.moodle ?? [], platform.canvas ?? []].flat()
  const hasFilled = ['moodle.csv', 'canvas.csv'].some((name) => hasCourseFile(join(folder, name)))
  if (tables.length === 0 && !hasFilled) return {}
  const { assignment } = students[0]!
  const history = new PointsHistory([folder, usual, ...tables.map((table) => dirname(table))], {
    assignment: assignment?.id,
    exercises: assigned.map(({ id }) => id),
    most: worthOf(assigned, assignment),
  })
  const file = join(folder, HISTORY_FILE)
  if (history.damaged.includes(file)) {
    const backup = explainFileErrors(file, () => backUp(file, new Date()))
    io.err(
      `${file} was damaged, so marks from earlier runs count as set by hand. The old file is now ${backup}.\n`,
    )
  }
  // If Moodle skips a zero, the old mark stays but loses the comment that identified it as automatic.
  const { moodle, column } = platform
  const zeroed =
    moodle === null ? [] : fillFrom(io, moodle, (text) => fillMoodle(text, students, column)).zeroed
  io.writeFile(file, history.textWith([...zeroed, ...students]))
  return { overwrites: platform.overwritesMarks, earlierPoints: ({ student }) => history.pointsOf(student) }
}

/**
 * Throws `UsageProblem` if a platform file could not be produced, so that the command fails before grading
 * starts. `students` is the number of students who submitted work.
 */
export function checkPlatformFiles(io: Io, platform: PlatformFiles, students: number): void {
  const { moodle, canvas, column, gradescope, classroom50 } = platform
  const forOne = gradescope ?? classroom50
  if (forOne !== null && students !== 1)
    throw new UsageProblem(
      `${forOne} is for one student, and there are ${students}`,
      'give the folder of one student, as the autograder of the platform has it',
    )
  for (const result of [gradescope, classroom50]) if (result !== null) io.requireWritable(result)
  if (moodle !== null)
    fillFrom(io, moodle, (text) =>
      withComments(fillMoodle(text, [], column), () => '', platform.feedbackColumn),
    )
  if (canvas !== null) fillFrom(io, canvas, (text) => fillCanvas(text, [], column))
  const missing = classroom50 === null ? [] : CLASSROOM50_NEEDS.filter((name) => !process.env[name])
  if (missing.length > 0)
    throw new UsageProblem(
      `--classroom50 needs ${missing.join(', ')} in the environment`,
      'use it in the autograder.py of a classroom, whose runner sets them',
    )
}

/** Marks the answers that the Moodle worksheet lists as late. Moodle's file names don't show that. */
export function withLateness(
  io: Io,
  answers: readonly Answer[],
  { moodle, column }: PlatformFiles,
): readonly Answer[] {
  if (moodle === null) return answers
  const students = [...new Map(answers.map(({ student }) => [keyOf(student), student])).values()]
  const results = students.map(
    (student): StudentResult => ({ student, answers: [], skipped: [], points: null }),
  )
  const { late = [] } = fillFrom(io, moodle, (text) => fillMoodle(text, results, column))
  const marked = new Map(
    late.map(({ student, days }) => [
      keyOf(student),
      { ...student, ...(days === null ? { hasUnreadStatus: true } : { late: true, daysLate: days }) },
    ]),
  )
  return answers.map((one) => ({ ...one, student: marked.get(keyOf(one.student)) ?? one.student }))
}

function fillFrom<Filled>(io: Io, table: string, fill: (text: string) => Filled): Filled {
  const text = requireText(io, table, 'give the table that you have downloaded')
  const filled = catchError(TableProblem, () => fill(text))
  if (filled instanceof TableProblem) throw new UsageProblem(`${table}: ${filled.message}`, filled.next)
  return filled
}

function writeResult(io: Io, file: string, text: string | null): readonly string[] {
  if (text === null) return [`${file} is not written, because the answer is not graded`]
  io.writeFile(file, text)
  return [file]
}

/**
 * Returns a unique file name for each student, such as `Jane Doe.html`. Collisions are resolved by appending
 * the student number and then a counter.
 */
function pageNames(students: readonly StudentResult[]): readonly string[] {
  const used = new Set<string>()
  return students.map(({ student }) => {
    const name = fileName(student.name)
    const numbered = student.number === null ? name : `${name} ${fileName(student.number)}`
    let free = name
    for (let n = 1; used.has(free.toLowerCase()); n++) free = n === 1 ? numbered : `${numbered} ${n}`
    used.add(free.toLowerCase())
    return `${free}.html`
  })
}

function fileName(text: string): string {
  const safe = printable(text)
    .replace(/[\\/:*?"<>|\t\r\n]/g, '_')
    .replace(/^[. ]+|[. ]+$/g, '')
  // File systems limit a name to 255 bytes, which must also hold the student number and a temporary suffix.
  const characters = [...safe.slice(0, 160)].slice(0, 80)
  while (Buffer.byteLength(characters.join('')) > 100) characters.pop()
  return characters.join('') || 'student'
}
