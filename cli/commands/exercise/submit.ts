/** The `submit` command, which checks the answers to an assignment and packs them into the file to upload. */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { ignoreError } from '../../../src/core/base/errors.ts'
import { decodeLeniently } from '../../../src/core/base/formats/decodeText.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { checkExercise } from '../../../src/exercises/check/checker.ts'
import { misnamedAnswer } from '../../../src/exercises/format/answerFiles.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseTranslator } from '../../../src/exercises/format/exerciseTranslator.ts'
import { editedStarter, privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { isProgramEntry, storeEntry } from '../../../src/exercises/format/programStore.ts'
import type { SourceFile } from '../../../src/exercises/format/solution.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { explainFileErrors } from '../../../src/host/files/fileErrors.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { scopedFolder } from '../../../src/host/files/temporaryFolder.ts'
import { readZip, ZipProblem } from '../../../src/learner/archive/readZip.ts'
import { writeZip } from '../../../src/learner/archive/writeZip.ts'
import { recordCheck } from '../../../src/learner/workspace/recordCheck.ts'
import {
  answerFile,
  hasAnswer,
  openAnswer,
  workspaceFolder,
} from '../../../src/learner/workspace/workspace.ts'
import { type Assignment, isOverdue } from '../../../src/lessons/format/course/assignments.ts'
import { sourceFiles } from '../../../src/systems/runtime/standalone/lockstep/settings.ts'
import {
  readSubmittedFiles,
  roundPoints,
  scoreIn,
  submissionEntries,
  usedFiles,
} from '../../../src/teaching/grade/index.ts'
import { exercisesOfAssignment, findAssignment } from '../../course/exercises/findAssignment.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { UsageProblem } from '../../errors.ts'
import { assignmentHeading } from '../../lines/exercise/assignmentLines.ts'
import { firstFailure } from '../../lines/exercise/report.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { type CliCommand, EXIT, type Io, print, printJson } from '../command.ts'
import { incidentAnswers } from '../incident/incidentAnswers.ts'
import { openProgress } from '../openProgress.ts'
import { applyTimeout, TIMEOUT_OPTION } from '../options/timeoutOption.ts'
import { reportToJson } from './reportToJson.ts'

export const submit: CliCommand = {
  usage: 'submit [assignment]',
  says: 'check your answers to an assignment, and write the file to upload. It sends nothing, and writes the file even if checks fail',
  summary: 'write the file to hand in for an assignment',
  options: [
    ['-o, --output <file>', 'the zip archive to write (default: ASSIGNMENT.zip)'],
    TIMEOUT_OPTION,
    ['--json', 'print JSON'],
  ],
  async run(io, [word], options) {
    applyTimeout(options)
    const assignment = findAssignment(word)
    const exercises = exercisesOfAssignment(assignment, readExercises())
    const file = resolve(typeof options['output'] === 'string' ? options['output'] : `${assignment.id}.zip`)
    const incidents =
      assignment.incidents === undefined ? [] : incidentAnswers(assignment, openProgress(io).progress)
    requireTarget(io, file, [...exercises, ...incidents])
    const answers = exercises.map((exercise) => ({ exercise, files: readAnswer(io, exercise) }))
    if (exercises.length === 0 && incidents.every(({ files }) => files.length === 0))
      throw new UsageProblem(
        `there is nothing to submit for ${assignment.id}`,
        `start with: ${programName()} incident ${incidents[0]!.id} --student ID`,
      )
    if ([...answers, ...incidents].every(({ files }) => files.length === 0))
      throw new UsageProblem(
        `there is nothing to submit: you haven't changed the starter code of ${assignment.id} in ${displayPath(join(workspaceFolder(io.workspace), 'answers'))}`,
        `start with: ${programName()} check ${exercises[0]!.id} --watch`,
      )
    const show = (lines: readonly Line[]): void => print(io, options['json'] === true ? [] : lines)
    show([...wrapSpans(toned('strong', assignmentHeading(assignment)), io.columns), plain('')])
    const reports: (CheckReport | null)[] = []
    for (const { exercise, files } of answers) {
      exerciseTranslator().useChecks(exercise)
      reports.push(files.length === 0 ? null : await checkCopy(io, exercise, files))
      show(resultLines(exercise, assignment, reports.at(-1)!, io.columns))
    }
    for (const { id, isComplete, summary } of incidents)
      show(
        wrapSpans(
          toned(isComplete ? 'plain' : 'bad', `${isComplete ? '●' : '✗'} ${id}: ${safeLine(say(summary))}`),
          io.columns,
        ),
      )
    const entries = submissionEntries([
      ...answers.map(({ exercise, files }) => ({ id: exercise.id, files })),
      ...incidents,
    ])
    io.writeFile(file, writeZip(entries))
    const paths = Object.keys(entries)
    show(closingLines(assignment, file, paths, io.columns))
    if (options['json'] === true)
      printJson(io, {
        assignment: assignment.id,
        file,
        files: paths,
        exercises: exercises.map(({ id }, i) => ({ id, report: reports[i] && reportToJson(reports[i]) })),
        ...(incidents.length > 0 && {
          incidents: incidents.map(({ id, isComplete }) => ({ id, complete: isComplete })),
        }),
      })
    return reports.every((report) => report?.verdict === 'passed') &&
      incidents.every(({ isComplete }) => isComplete)
      ? EXIT.good
      : EXIT.failed
  },
}

/** Throws `UsageProblem` unless `file` is a new zip archive or an earlier submission of these exercises. */
function requireTarget(io: Io, file: string, exercises: readonly Pick<Exercise, 'id'>[]): void {
  if (!/\.zip$/i.test(file))
    throw new UsageProblem(`${displayPath(file)} doesn't end in .zip`, 'name a file such as -o hw1.zip')
  io.requireWritable(file)
  if (!existsSync(file)) return
  const entries = ignoreError(ZipProblem, () => readZip(explainFileErrors(file, () => readFileSync(file))))
  if (entries?.every(({ path }) => exercises.some(({ id }) => path.startsWith(`${id}/`)))) return
  throw new UsageProblem(
    `${displayPath(file)} exists, and isn't an earlier submission of this assignment`,
    'move it, or choose another name with -o FILE',
  )
}

/** Returns `start.ts` and the files that it imports, or nothing if the starter code is unchanged. */
function readAnswer(io: Io, exercise: Exercise): readonly SourceFile[] {
  const workspace = { folder: workspaceFolder(io.workspace) }
  const file = answerFile(workspace, exercise)
  // An unreadable answer must not pass for one that was never started.
  if (existsSync(file)) explainFileErrors(file, () => readFileSync(file))
  const misnamed = misnamedAnswer(exercise, file)
  if (misnamed !== null)
    throw new UsageProblem(
      `your answer is in ${displayPath(join(dirname(file), misnamed))}, but only start.ts is graded`,
      'rename it to start.ts',
    )
  const edited = editedStarter(exercise)
  if (edited !== undefined)
    io.err(
      `You changed ${displayPath(edited)}, which belongs to the course. Only ${displayPath(file)} is submitted, so make sure that your work is there.\n`,
    )
  else if (!hasAnswer(workspace, exercise)) return []
  const folder = dirname(openAnswer(workspace, exercise))
  if (isProgramEntry(file))
    return explainFileErrors(folder, () =>
      sourceFiles(folder).map((name) => ({ name, text: decodeLeniently(readFileSync(join(folder, name))) })),
    )
  const code = explainFileErrors(folder, () => readSubmittedFiles(folder)).files.filter(
    ({ text, problem }) => (text ?? problem) !== null,
  )
  const entry = code.find(({ path }) => path === 'start.ts')!
  // A link or an oversized file matters only if the answer needs it, and the check then reports the import.
  if (entry.problem !== null)
    throw new UsageProblem(
      `${displayPath(join(folder, entry.path))} cannot be submitted: ${entry.problem}`,
      'replace it with an ordinary file of at most 1 MB',
    )
  return usedFiles(
    Object.fromEntries(code.flatMap(({ path, text }) => (text === null ? [] : [[path, text]]))),
  )
}

/** Checks a copy of exactly the files to be submitted, so that the student sees what the grader will see. */
async function checkCopy(io: Io, exercise: Exercise, files: readonly SourceFile[]): Promise<CheckReport> {
  using folder = scopedFolder()
  for (const { name, text } of files) io.writeFile(join(folder.path, name), text)
  const report = await checkExercise(
    exercise,
    exercise.stage === undefined ? join(folder.path, 'start.ts') : storeEntry(folder.path),
    { types: false, hashesCode: true, inspects: false },
  )
  const warning = recordCheck(io.workspace, exercise, report)
  if (warning !== null) io.err(`${warning}\n`)
  return report
}

function resultLines(
  exercise: Exercise,
  assignment: Assignment,
  report: CheckReport | null,
  width: number,
): readonly Line[] {
  const lines = (isPassed: boolean, result: string, details: readonly string[]): readonly Line[] => [
    ...wrapSpans(
      toned(isPassed ? 'good' : 'bad', `${isPassed ? '✓' : '✗'} ${exercise.id}: ${say(result)}`),
      width,
    ),
    ...details.flatMap((text) => wrapAfter('  ', plain(safeLine(say(text))), width)),
  ]
  if (report === null) return lines(false, 'not started', ["It isn't in the file, and will earn no points."])
  const { problem, checks, verdict } = report
  if (problem !== null)
    return lines(false, "doesn't run, and will earn no points", [
      `${problem.place === null ? '' : `${problem.place}: `}${problem.message}`,
    ])
  const { earned, most } = scoreIn(checks)
  const failed = firstFailure(report)
  const unseen = privatePartOf(exercise)
  const total = most + (unseen?.points ?? 0)
  const weight = assignment.exercises.find(({ id }) => id === exercise.id)?.weight ?? total
  const scaled = (points: number): number => roundPoints((points * weight) / total)
  const passed = checks.filter((check) => check.verdict === 'passed').length
  const summary = `${passed} of ${count(checks.length, unseen ? 'public check' : 'check')} passed`
  const counted = assignment.needsFullPass && verdict !== 'passed' ? 0 : earned
  return lines(verdict === 'passed', `${summary}, for ${scaled(counted)} of ${weight} points`, [
    ...(failed === null
      ? []
      : [`It fails "${failed.name}". For details: ${programName()} check ${exercise.id}`]),
    ...(unseen === null
      ? []
      : [
          `Another ${count(scaled(unseen.points), 'point')} can be earned in ${count(unseen.checks, 'private check')}, run during grading.`,
        ]),
  ])
}

function closingLines(assignment: Assignment, file: string, paths: readonly string[], width: number): Line[] {
  return [
    plain(''),
    [...plain(`${t('Wrote')} `), ...toned('code', displayPath(file))],
    ...wrapSpans(toned('dim', say(`It contains ${safeLine(paths.join(', '))}.`)), width),
    ...wrapSpans(
      plain(say('Nothing has been sent. Upload this file to your course, without unpacking it.')),
      width,
    ),
    ...(isOverdue(assignment, new Date())
      ? [toned('warn', t('It was due on {date}.', { date: assignment.due! }))]
      : []),
  ]
}
