/** The `status` command, which lists the exercises and assignments with the learner's results. */

import { ownValue } from '../../../src/core/base/ownValue.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { checksVersion } from '../../../src/exercises/format/checksVersion.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { pointsIn } from '../../../src/exercises/format/privateChecks.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import {
  exerciseStatusOf,
  failsNewerChecks,
  NOT_TRIED,
  type Standing,
} from '../../../src/learner/workspace/progress.ts'
import type { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { answerFile, hasAnswer, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { exercisesOfAssignment } from '../../course/exercises/findAssignment.ts'
import { originalExercises } from '../../course/exercises/readExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { assignmentHeading } from '../../lines/exercise/assignmentLines.ts'
import {
  alignColumns,
  alignedLines,
  type CliCommand,
  dimLine,
  EXIT,
  type Io,
  print,
  printJson,
} from '../command.ts'
import { incidentAnswers } from '../incident/incidentAnswers.ts'
import { openProgress } from '../openProgress.ts'
import { resumeCommand } from './nextCommand.ts'

export const status: CliCommand = {
  usage: 'status',
  says: 'list exercises and assignments with your results',
  summary: 'show your results and assignments',
  options: [['--json', 'print JSON']],
  run(io, _, options) {
    const folder = workspaceFolder(io.workspace)
    const progressFile = openProgress(io)
    const exercises = originalExercises()
    const all = exercises.map((exercise) => entryOf(exercise, progressFile, folder))
    const assignments = (currentCourse().assignments ?? []).map((one) => ({
      assignment: one,
      parts: partsOf(one, exercises, all),
    }))
    if (options['json'] === true) {
      const listed = assignments.map(({ assignment: { id, title, due }, parts }) => ({
        id,
        title,
        due,
        exercises: parts.map(({ id, weight, privateChecks }) => ({ id, weight, privateChecks })),
      }))
      printJson(io, { workspace: folder, exercises: all, ...(listed.length > 0 && { assignments: listed }) })
      return EXIT.good
    }
    print(io, [dimLine(`${t('workspace')}  ${displayPath(folder)}`), plain('')])
    const rows = all.map((one, i) => [
      exerciseNumber(exercises[i]!),
      one.id,
      say(statusText(one.standing, one)),
    ])
    print(io, io.interactive ? briefLines(io, all, rows) : alignedLines(io, rows))
    if (io.interactive) print(io, courseLines(io, progressFile.progress))
    for (const { assignment, parts } of assignments)
      print(
        io,
        assignmentLines(assignment, parts, progressFile.progress).map((line) => cutLine(line, io.columns)),
      )
    const stale = all.find((one) => one.standing === 'stale')
    const next =
      resumeCommand(progressFile.progress) ??
      (stale === undefined ? null : `${programName()} check ${stale.id} --watch`)
    if (next !== null) print(io, [plain(''), dimLine(`${t('next')}  ${next}`)])
    return EXIT.good
  },
}

function entryOf(exercise: Exercise, progressFile: ProgressFile, folder: string) {
  const progress = progressFile.progress.exercises[exercise.id]
  const version = checksVersion(exercise)
  const { held, earned, gaveUp } = progress ?? NOT_TRIED
  return {
    id: exercise.id,
    number: exercise.number,
    title: exercise.title,
    standing: exerciseStatusOf(progress, version, hasAnswer({ folder }, exercise)),
    held,
    checks: progress?.checks || exercise.checks.length,
    earned,
    points: progress?.points || pointsIn(exercise.checks),
    gaveUp,
    ...(failsNewerChecks(progress, version) && { passedEarlier: true }),
    answer: answerFile({ folder }, exercise),
  }
}

type Entry = ReturnType<typeof entryOf>

/** The most exercises that leave room on a small terminal for the lines around them. */
const MAX_ROWS = 13

/** Lists the exercises that were begun, without the passed ones if there are too many, and ends with the totals. */
function briefLines(io: Io, all: readonly Entry[], rows: readonly (readonly string[])[]): Line[] {
  const total = (standing: Standing): number => all.filter((one) => one.standing === standing).length
  const [passed, left] = [total('passed'), total('not started')]
  const folded = all.length - left > MAX_ROWS ? ['not started', 'passed'] : ['not started']
  const listed = rows.filter((_, i) => !folded.includes(all[i]!.standing))
  const totals = t('{passed} of {all} exercises passed, {left} not started. --plain lists them all.', {
    passed,
    left,
    all: all.length,
  })
  return [...alignedLines(io, listed), ...wrapSpans(toned('strong', totals), io.columns)]
}

/** Sums up the lessons and the incidents. */
function courseLines(io: Io, progress: Progress): Line[] {
  const lessons = readLessons().lessons.map(({ id }) => ownValue(progress.lessons, id)?.finished)
  const [done, begun] = [true, false].map((state) => lessons.filter((one) => one === state).length)
  const incidents = practiceIncidents()
  const solved = incidents.filter(({ id }) => ownValue(progress.incidents ?? {}, id)?.solved).length
  const totals = [
    t('{done} of {all} lessons done, {begun} begun.', { done: done!, begun: begun!, all: lessons.length }),
    incidents.length > 0 ? t('{solved} of {all} incidents solved.', { solved, all: incidents.length }) : '',
  ]
  return wrapSpans(toned('strong', totals.join(' ').trim()), io.columns)
}

/** An exercise of an assignment. */
interface Part extends Entry {
  readonly weight: number
  readonly privateChecks: number
}

function partsOf(
  assignment: Assignment,
  exercises: readonly Exercise[],
  entries: readonly Entry[],
): readonly Part[] {
  return exercisesOfAssignment(assignment, exercises).map((exercise, i) => {
    const { checks = 0, points = 0 } = privatePartOf(exercise) ?? {}
    return {
      ...entries[exercises.indexOf(exercise)]!,
      weight: assignment.exercises[i]!.weight ?? pointsIn(exercise.checks) + points,
      privateChecks: checks,
    }
  })
}

function assignmentLines(
  assignment: Assignment,
  parts: readonly Part[],
  progress: Progress,
): readonly Line[] {
  const rows = parts.map((part) => [
    part.id,
    `worth ${part.weight}`,
    part.standing === 'stale' ? 'stale: check it again' : statusText(part.standing, part),
    part.privateChecks === 0 ? '' : `(${count(part.privateChecks, 'private check')} not run)`,
  ])
  return [
    plain(''),
    toned('strong', assignmentHeading(assignment)),
    ...alignColumns(rows.map((row) => row.map(say))).map((row) => plain(`  ${row}`)),
    ...incidentAnswers(assignment, progress).map(({ id, summary }) =>
      plain(say(`  incident ${id}: ${summary}`)),
    ),
    dimLine(`  hand it in: ${programName()} submit ${assignment.id}`),
  ]
}

function statusText(standing: Standing, { earned, points, gaveUp, passedEarlier }: Entry): string {
  const shown = gaveUp ? ', the solution was shown' : ''
  switch (standing) {
    case 'not started':
      return `not started${shown}`
    case 'started':
      return `${earned}/${points} points${passedEarlier ? ', passed the earlier checks' : ''}${shown}`
    case 'passed':
      return `${t('passed')}${shown}`
    case 'stale':
      return `stale: its checks have changed; check it again${shown}`
  }
}
