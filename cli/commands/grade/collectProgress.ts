/** Collects each student's progress for `class`, from a progress file or else by checking their answers. */
import { basename, resolve } from 'node:path'
import { count } from '../../../src/core/base/verdict.ts'
import { safeLine } from '../../../src/core/draw/wrap.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Answer } from '../../../src/teaching/grade/index.ts'
import {
  findProgress,
  keyOf,
  PROGRESS_FILES,
  progressOf,
  studentsOf,
  withoutStarters,
} from '../../../src/teaching/grade/index.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { checkHomework, findHomework } from './checkHomework.ts'
import { readSubmissions } from './readSubmissions.ts'

interface Collected {
  readonly all: readonly Progress[]
  readonly problems: readonly { readonly student: string; readonly file: string; readonly why: string }[]
}

/** Prints what it leaves out. Returns null if interrupted, and throws `UsageProblem` if no student remains. */
export async function collectProgress(
  io: Io,
  folder: string,
  exercises: readonly Exercise[],
  only: Exercise | null,
  runsPrograms: boolean,
): Promise<Collected | null> {
  const owner = basename(resolve(folder)).replace(/\.zip$/i, '')
  const sent = findProgress(readSubmissions(folder, PROGRESS_FILES), owner, currentCourse().id)
  const homework = findHomework(folder, exercises, only)
  const answersOf = (key: string): readonly Answer[] =>
    homework.filter(({ student }) => keyOf(student) === key)
  const unchecked = homework.filter(
    ({ student, files, isUntouched }) =>
      files.length > 0 && !isUntouched && !sent.students.some(({ key }) => key === keyOf(student)),
  )
  const checked = await checkHomework(io, folder, unchecked, exercises, runsPrograms)
  if (checked === null) return null
  const recorded = sent.students.map(({ key, progress }) =>
    withoutStarters(progress, exercises, answersOf(key)),
  )
  const graded = studentsOf(checked.filter(({ grade }) => grade.kind === 'graded'))
  const all = [...recorded, ...graded.map(({ answers }) => progressOf(answers))]
  const hasHomework = (key: string): boolean => checked.some(({ student }) => keyOf(student) === key)
  const problems = [
    ...sent.problems.flatMap(({ key, ...problem }) =>
      hasHomework(key) && !/progress/i.test(problem.file) ? [] : problem,
    ),
    ...checked.flatMap(({ student, exercise, grade }) =>
      grade.kind === 'graded'
        ? []
        : { student: student.name, file: exercise?.id ?? 'an answer', why: grade.why },
    ),
  ]
  for (const { student, file, why } of problems) io.err(`${safeLine(`${student}, ${file}: ${why}`)}\n`)
  if (all.length === 0)
    throw new UsageProblem(
      `${folder} contains no student progress, and no answers that can be checked`,
      `each student makes a file with: ${programName()} progress export FILE`,
    )
  const starters = countResults(sent.students.map(({ progress }) => progress)) - countResults(recorded)
  if (starters > 0)
    io.err(
      `Not counted: ${count(starters, 'result')} with no sign of work beyond checking the starter code.\n`,
    )
  return { all, problems }
}

function countResults(students: readonly Progress[]): number {
  return students.flatMap(({ exercises }) => Object.keys(exercises)).length
}
