/** The `grade` command, which grades a class's submissions and writes the results to files. */

import { count } from '../../../src/core/base/verdict.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { safeLine } from '../../../src/core/draw/wrap.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { withPrivateChecks } from '../../../src/exercises/format/privateChecks.ts'
import { refuseStrayChecks, strayCheckAdvice } from '../../../src/exercises/format/strayChecks.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { WorkQueue } from '../../../src/host/queue/workQueue.ts'
import { DEFAULT_LIMITS, type Limits } from '../../../src/host/sandbox/limits.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Answer, GradeOptions } from '../../../src/teaching/grade/index.ts'
import {
  type GradedAnswer,
  gradeClass,
  incidentExercise,
  keyOf,
  maxJudges,
  pointsOf,
  ResultCache,
  reasonOf,
  studentsOf,
  VISIBILITIES,
  type Visibility,
  whyUngradable,
  withRequiredPass,
} from '../../../src/teaching/grade/index.ts'
import { exercisesOfAssignment, findAssignment } from '../../course/exercises/findAssignment.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { UsageProblem } from '../../errors.ts'
import {
  type CliCommand,
  EXIT,
  type Io,
  interruptSignal,
  type Options,
  print,
  printJson,
} from '../command.ts'
import { reportToJson } from '../exercise/reportToJson.ts'
import { incidentGrader } from '../incident/classIncidents.ts'
import { numberOf } from '../options/numberOption.ts'
import { queueOf } from '../options/queueOption.ts'
import { accountsJson, accountsLines, accountsWarnings, isComplete } from './accounting.ts'
import { exerciseIds, findClass } from './findClass.ts'
import { gradeLines } from './gradeLines.ts'
import { resultsFolder } from './readSubmissions.ts'
import { submitterOf } from './submitterOf.ts'
import { checkPlatformFiles, type PlatformFiles, writeGrades } from './writeGrades.ts'

export const grade: CliCommand = {
  usage: 'grade <folder>',
  says: `for instructors: grade the answers of a class. Give a folder, or a zip archive from Moodle, Canvas or Gradescope, with a file, folder or git checkout for each student. Results are cached, so an interrupted run resumes. Answers run with your permissions, so grade untrusted code in a container: see SECURITY.md`,
  summary: 'for instructors: grade a class',
  options: [
    ['--assignment <name>', 'grade this assignment of course.yaml with its weights, and write feedback'],
    [
      '--exercise <name>',
      'without an assignment, the exercises: separate several with commas, or repeat the flag',
    ],
    ['-o, --output <folder>', 'where the results go (default: beside the answers, FOLDER-grades)'],
    ['--judges <n>', 'how many answers are graded at the same time'],
    ['--queue <url>', 'distribute the grading through this Redis server; see worker'],
    ['--seed <n>', 'the public seed for random runs (default: 1, as in check)'],
    ['--secret-seed <n>', 'a second seed; a check must pass with both'],
    ['--timeout <seconds>', 'time limit per answer (default: 120)'],
    ['--memory <mb>', 'memory limit per answer (default: 640)'],
    [
      '--run-programs',
      'also grade stores in Python, Go and other languages, OUTSIDE the sandbox; see SECURITY.md',
    ],
    ['--separator <sign>', 'the column separator in grades.csv: comma, semicolon or tab'],
    ['--moodle <file>', "fill in Moodle's grading worksheet"],
    ['--canvas <file>', 'fill in a gradebook that Canvas has exported'],
    ['--column <heading>', 'the column for the points in these tables'],
    ['--feedback-column <heading>', "the worksheet's column for comments (default: Feedback comments)"],
    ['--overwrite-marks', 'also replace the marks in these tables that were set by hand'],
    ['--reveal-private', 'show students the names and failures of private checks in their feedback'],
    ['--gradescope <file>', 'in a Gradescope autograder: write its results.json'],
    [
      '--visibility <when>',
      'when Gradescope shows the results: visible, after_due_date, after_published or hidden (default: visible, or after_published with --secret-seed or an incident)',
    ],
    ['--classroom50 <file>', 'in a Classroom 50 autograder: write its result.json'],
    ['--json', 'print JSON'],
  ],
  listOptions: ['--exercise'],
  async run(io, [folder], options) {
    const assignment = assignmentOf(options)
    const incidents = (assignment?.incidents ?? []).map(({ id }) => id)
    const gradeIncident = incidentGrader(incidents, (warning) => io.err(`${warning}\n`))
    const exercises = readExercises()
      .filter(({ id }) => !incidents.includes(id))
      .map(withPrivateChecks)
    const usual = resultsFolder(folder!)
    const output = textOf(options['output']) ?? usual
    const platform = platformFiles(options, incidents.length > 0)
    const settings = settingsOf(options)
    const list = textOf(options['exercise'])
    const listed = list === undefined ? null : exerciseIds(list, exercises)
    const only = assignment
      ? [...exercisesOfAssignment(assignment, exercises).map(({ id }) => id), ...incidents]
      : listed
    const { answers, ignored, assigned } = findClass(
      io,
      folder!,
      [...exercises, ...incidents.map(incidentExercise)],
      only,
      platform,
      assignment !== undefined,
    )
    const coded = assigned.filter(({ id }) => !incidents.includes(id))
    requirePrivateChecks(coded)
    if (assignment !== undefined) coded.forEach(refuseStrayChecks)
    else
      for (const one of assigned) for (const advice of strayCheckAdvice(one)) io.err(`${one.id}: ${advice}\n`)
    if (only === null) refuseToGuess(assigned)
    const students = new Set(answers.map(({ student }) => keyOf(student)))
    checkPlatformFiles(io, platform, students.size)
    // An autograder would take an earlier result for that of a run that fails or is killed.
    for (const result of [platform.gradescope, platform.classroom50])
      if (result !== null) io.removeFile(result)
    const queue = await openQueue(io, options)
    const cache = new ResultCache(output, io.writeFile)
    const code = answers.filter(({ exercise }) => !incidents.includes(exercise ?? ''))
    const judged = await gradeAll(io, code, exercises, { ...settings, cache, queue }).finally(() =>
      queue?.close(),
    )
    if (judged === null) return EXIT.interrupted
    const graded = io.compute(() =>
      answers.map((answer) =>
        withRequiredPass(
          judged[code.indexOf(answer)] ??
            gradeIncident(answer, submitterOf(answer.student, folder!, platform)),
          assignment,
        ),
      ),
    )
    const results = studentsOf(graded, assigned, assignment)
    const { messages, gradebooks, isReported } = writeGrades(
      io,
      { folder: output, usual },
      { students: results, assigned },
      settings.separator,
      platform,
    )
    const accounts = { assigned, assignment, students: results, ignored, gradebooks }
    if (options['json'] === true) {
      printJson(io, { answers: graded.map(jsonOf), ...accountsJson(accounts) })
      io.err([...messages, ...accountsWarnings(accounts)].map((line) => `${line}\n`).join(''))
    } else
      print(io, [
        ...gradeLines(graded, io.columns, assignment),
        plain(''),
        ...messages.map((line) => toned('dim', line)),
        plain(''),
        ...accountsLines(accounts, io.columns),
      ])
    return isComplete(accounts) || isReported ? EXIT.good : EXIT.gaveUp
  },
}

function assignmentOf(options: Options): Assignment | undefined {
  const word = textOf(options['assignment'])
  if (word !== undefined && options['exercise'] !== undefined)
    throw new UsageProblem(
      'an assignment already lists its exercises',
      'leave out --exercise or --assignment',
    )
  if (options['feedbackColumn'] !== undefined && (word === undefined || options['moodle'] === undefined))
    throw new UsageProblem('--feedback-column needs --assignment and --moodle', 'add them, or leave it out')
  return word === undefined ? undefined : findAssignment(word)
}

/** Refuses to grade with the students' copy of a course if that would leave out checks. */
function requirePrivateChecks(assigned: readonly Exercise[]): void {
  const partial = assigned.find((one) => one.privateChecks === undefined && privatePartOf(one) !== null)
  if (partial !== undefined)
    throw new UsageProblem(
      `this is the students' copy of the course, which lacks the private checks of ${partial.id}`,
      'give the original course: --course FOLDER',
    )
}

/** Without its weights and its list of exercises, an assignment would get the wrong marks. */
function refuseToGuess(assigned: readonly Exercise[]): void {
  const [found] = assigned.flatMap(({ id }) => assignmentsWith(id, currentCourse().assignments))
  if (found !== undefined)
    throw new UsageProblem(
      `these submissions include an exercise of the assignment ${found.id}`,
      `add --assignment ${found.id}, or name the exercises with --exercise to grade them without weights`,
    )
}

/** Grades the answers, printing a progress line for each. Returns null if interrupted. */
async function gradeAll(
  io: Io,
  answers: readonly Answer[],
  exercises: readonly Exercise[],
  settings: Settings & Pick<GradeOptions, 'cache' | 'queue'>,
): Promise<readonly GradedAnswer[] | null> {
  const all = answers.filter((answer) => whyUngradable(answer, settings.runsPrograms) === null).length
  const signal = interruptSignal(io)
  let done = 0
  let isRunning = false
  const work = gradeClass(answers, exercises, {
    ...settings,
    signal,
    onGrade({ student, exercise, unused }, found) {
      done++
      const points = pointsOf({ grade: found })
      const isWithheld = points?.earned === 0 && unused !== undefined
      const score = points === null || isWithheld ? 'not graded' : `${points.earned} of ${points.most}`
      if (isRunning) io.err(`${done} of ${all}  ${safeLine(student.name)}  ${exercise}  ${score}\n`)
    },
  })
  // `gradeClass` reports cached results synchronously, so at this point `done` counts only those.
  if (done > 0) io.err(`${count(done, 'answer')} of ${all} graded before\n`)
  isRunning = true
  const graded = await work
  io.onInterrupt(null)
  if (graded === null)
    io.err(`Stopped. ${done} of ${all} answers are graded. The same command grades the others.\n`)
  return graded
}

/** Opens the queue given by `--queue`, or returns undefined if the flag is absent. */
async function openQueue(io: Io, options: Options): Promise<WorkQueue | undefined> {
  const url = textOf(options['queue'])
  if (url === undefined) return undefined
  if (options['judges'] !== undefined)
    throw new UsageProblem(
      'with --queue, --judges is set on each worker',
      `${programName()} worker --queue URL --judges ${options['judges']}`,
    )
  return WorkQueue.open(queueOf(io, url), 'grade', (sentence) => io.err(`${safeLine(sentence)}\n`))
}

interface Settings {
  readonly judges: number
  readonly seeds: readonly number[]
  readonly limits: Limits
  readonly separator: string
  readonly runsPrograms: boolean
}

function settingsOf(options: Options): Settings {
  const seed = numberOf(options, 'seed', 1, 0, 1e15)
  const secret = options['secretSeed'] === undefined ? [] : [numberOf(options, 'secretSeed', 0, 0, 1e15)]
  if (secret[0] === seed)
    throw new UsageProblem(
      '--secret-seed is the same as the public seed',
      `choose a number other than ${seed}`,
    )
  const separator = SEPARATORS[textOf(options['separator']) ?? 'comma']
  if (separator === undefined)
    throw new UsageProblem(
      `the columns cannot be separated by "${options['separator']}"`,
      `choose one of ${Object.keys(SEPARATORS).join(', ')}`,
    )
  const runsPrograms = options['runPrograms'] === true
  if (runsPrograms && options['queue'] !== undefined)
    throw new UsageProblem(
      '--run-programs and --queue cannot be combined, because workers run only sandboxed code',
      'omit one of them',
    )
  return {
    runsPrograms,
    judges: numberOf(options, 'judges', maxJudges(), 1, 64),
    seeds: [seed, ...secret],
    limits: {
      ...DEFAULT_LIMITS,
      totalMs: numberOf(options, 'timeout', DEFAULT_LIMITS.totalMs / 1000, 5, 3600) * 1000,
      rssMb: numberOf(options, 'memory', DEFAULT_LIMITS.rssMb, 300, 16_384),
    },
    separator,
  }
}

const SEPARATORS: { readonly [name: string]: string | undefined } = { comma: ',', semicolon: ';', tab: '\t' }

function platformFiles(options: Options, hasIncidents: boolean): PlatformFiles {
  if (options['overwriteMarks'] === true && (options['moodle'] ?? options['canvas']) === undefined)
    throw new UsageProblem('--overwrite-marks needs --moodle or --canvas', 'add one, or leave it out')
  return {
    moodle: textOf(options['moodle']) ?? null,
    canvas: textOf(options['canvas']) ?? null,
    column: textOf(options['column']),
    feedbackColumn: textOf(options['feedbackColumn']),
    overwritesMarks: options['overwriteMarks'] === true,
    revealsPrivate: options['revealPrivate'] === true,
    gradescope: textOf(options['gradescope']) ?? null,
    visibility: visibilityOf(options, hasIncidents),
    classroom50: textOf(options['classroom50']) ?? null,
  }
}

function visibilityOf(options: Options, hasIncidents: boolean): Visibility {
  // Immediately visible results would let students probe the secret runs or an incident by resubmitting.
  const word =
    options['visibility'] ??
    (options['secretSeed'] === undefined && !hasIncidents ? 'visible' : 'after_published')
  const visibility = VISIBILITIES.find((one) => one === word)
  if (visibility === undefined)
    throw new UsageProblem(
      `Gradescope has no visibility "${word}"`,
      `choose one of ${VISIBILITIES.join(', ')}`,
    )
  if (options['visibility'] !== undefined && options['gradescope'] === undefined)
    throw new UsageProblem(
      '--visibility only applies to Gradescope',
      'add --gradescope FILE, or leave it out',
    )
  return visibility
}

function textOf(word: string | boolean | undefined): string | undefined {
  return typeof word === 'string' ? word : undefined
}

/** Returns the `--json` form of an answer. The field names are a public interface and must not change. */
function jsonOf(answer: GradedAnswer): { readonly [name: string]: unknown } {
  const { student, exercise, grade: found, similar } = answer
  const points = pointsOf(answer)
  return {
    student: student.name,
    number: student.number,
    late: student.late,
    exercise: exercise?.id ?? null,
    points: points?.earned ?? null,
    maxPoints: points?.most ?? null,
    reason: reasonOf(answer),
    similar: similar.map((one) => ({
      student: one.student.name,
      number: one.student.number,
      share: one.share,
    })),
    reference: answer.reference?.share ?? null,
    similarity: answer.similarity ?? null,
    notCompared: answer.notCompared ?? null,
    report: found.kind === 'graded' ? reportToJson(found.report) : null,
  }
}
