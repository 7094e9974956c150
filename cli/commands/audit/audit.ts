/**
 * The `audit` command, which tests the lessons and exercises of a course.
 *
 * Cells must print their recorded output, and the checks must reject each wrong answer.
 */

import { dirname, join } from 'node:path'
import { catchError } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine } from '../../../src/core/draw/wrap.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import { type Audit, audit as auditExercise } from '../../../src/exercises/audit/audit.ts'
import { knownAnswerText } from '../../../src/exercises/audit/knownAnswers.ts'
import { type Mutation, mutate } from '../../../src/exercises/audit/mutate.ts'
import { placeChecks } from '../../../src/exercises/audit/placeChecks.ts'
import { mapConcurrently } from '../../../src/exercises/check/mapConcurrently.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { withPrivateChecks } from '../../../src/exercises/format/privateChecks.ts'
import { readHandoutRecord } from '../../../src/host/files/handoutFile.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { distrustBuiltIns } from '../../../src/host/sandbox/builtInTrust.ts'
import type { Mutant } from '../../../src/host/source/mutant.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { placeOf } from '../../../src/lessons/format/structure/evidence.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import { findByName } from '../../course/findByName.ts'
import { findLesson, unlistedProblem } from '../../course/readLessons.ts'
import { UsageProblem } from '../../errors.ts'
import { mutationLines } from '../../lines/exercise/mutation.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { alignColumns, alignedLines, type CliCommand, EXIT, type Io, print, printJson } from '../command.ts'
import { auditFlaws } from './auditFlaws.ts'
import { auditIncidents, incidentsToAudit } from './auditIncidents.ts'
import { playLabs } from './auditLabs.ts'
import {
  type AuditedLesson,
  fails,
  lessonLines,
  lessonsToAudit,
  lessonToJson,
  runLessons,
  withSourceIssues,
} from './auditLessons.ts'
import { taskFile } from './checkCourse.ts'
import { linkedLessons } from './linkedLessons.ts'
import { recordRewordings } from './recordRewordings.ts'

/**
 * The worker pool. Most of the time is spent starting processes, so adding more than two workers only slows
 * the audit down.
 */
const WORKERS = [1, 2]

export const audit: CliCommand = {
  usage: 'audit [name]',
  says: 'for authors: find mistakes in lessons, check that incidents are fair, and test the hidden checks of exercises against their known right and wrong answers. With no name, it tests everything in the course folder',
  summary: 'for authors: test lessons and exercises',
  options: [
    ['--strict', 'fail for every problem that readers would see, as "strict: true" in course.yaml does'],
    ['--lessons', 'audit only lessons'],
    ['--labs', 'audit only labs, by running them on real servers; with --update, record their output'],
    ['--update', 'record the output of each cell in the lesson file; review the diff afterward'],
    ['--mutate', 'mutate the solution, and list the mutants that no check detects'],
    ['--write <name>', 'print this wrong or right answer as a complete file, which check can run'],
    [
      '--reworded <before>',
      'record that only the wording of the checks has changed since an earlier copy of the course, or since a version, so that stored results and old names stay valid',
    ],
    ['--json', 'print JSON'],
  ],
  async run(io, [id], options) {
    distrustBuiltIns()
    if (typeof options['reworded'] === 'string')
      return recordRewordings(io, loadNamed(id), options['reworded'], options)
    if (typeof options['write'] === 'string') return writeAnswer(exercisesNamed(id), options['write'], io)
    if (options['mutate'] === true) return mutateAll(exercisesNamed(id), io, options['json'] === true)
    const updates = options['update'] === true
    const playsLabs = options['labs'] === true
    const onlyLessons = options['lessons'] === true || updates || playsLabs
    const incidents = onlyLessons ? [] : incidentsToAudit(id)
    const { lessons, exercises } = selectTargets(id, onlyLessons, incidents.length > 0)
    const { strict, folder } = currentCourse()
    // A handout lacks files on purpose, and its readers can't correct it.
    const isStrict = options['strict'] === true || (strict === true && readHandoutRecord(folder) === null)
    const audited = withSourceIssues(
      [...(await auditLessons(io, lessons, updates, playsLabs)), ...auditIncidents(io, incidents)],
      (file) =>
        exercises.map(taskFile).includes(file) ||
        (id === undefined && !/^(?:incidents|exercises)\//.test(file)),
    )
    if (options['json'] !== true) print(io, lessonLines(audited, isStrict, io.columns))
    const audits = exercises.length === 0 ? [] : await auditAll(exercises, io)
    if (options['json'] === true) {
      printJson(io, {
        lessons: audited.map((one) => lessonToJson(one, isStrict)),
        exercises: audits.map(jsonOf),
      })
      for (const { id, problems, advice } of audits)
        for (const sentence of [...problems, ...advice]) io.err(`${id}: ${sentence}\n`)
    } else if (audits.length > 0)
      print(io, [
        plain(''),
        ...(id === undefined ? [] : wrongLines(audits[0]!, io)),
        ...tableLines(audits, io),
      ])
    else if (audited.length === 0 && !onlyLessons)
      io.out(
        `${t('Checked course.yaml. The course has no lessons or exercises of its own; to audit a built-in one, name it.')}\n`,
      )
    const mistakes = audited.flatMap(({ issues }) => issues.filter((issue) => fails(issue, isStrict)))
    if (mistakes.some(({ rule, isAdvice }) => rule === 'format' && !isAdvice)) return EXIT.invalid
    return mistakes.length === 0 && audits.every(isGood) ? EXIT.good : EXIT.failed
  },
}

/**
 * Returns the lesson and the exercise with the given name. Without a name, returns all the lessons and
 * exercises that the course itself defines.
 */
function selectTargets(
  name: string | undefined,
  onlyLessons: boolean,
  isIncident: boolean,
): { readonly lessons: readonly Lesson[]; readonly exercises: readonly Exercise[] } {
  if (name === undefined)
    return { lessons: lessonsToAudit(), exercises: onlyLessons ? [] : exercisesNamed(undefined) }
  if (onlyLessons) return { lessons: [findLesson(name)], exercises: [] }
  const exercise = catchError(UsageProblem, () => findByName(listExercises(), name, 'exercise'))
  const lesson = catchError(UsageProblem, () => findLesson(name))
  if (exercise instanceof Error && lesson instanceof Error && !isIncident)
    throw unlistedProblem(name) ?? exercise
  return {
    lessons: lesson instanceof Error ? [] : [lesson],
    exercises: exercise instanceof Error ? [] : [withPrivateChecks(loadExercise(exercise.folder))],
  }
}

function exercisesNamed(name: string | undefined): readonly Exercise[] {
  return loadNamed(name).map(withPrivateChecks)
}

function loadNamed(name: string | undefined): readonly Exercise[] {
  const own = join(currentCourse().folder, 'exercises')
  const all = listExercises()
  const chosen =
    name === undefined
      ? all.filter(({ folder }) => dirname(folder) === own)
      : [findByName(all, name, 'exercise')]
  return chosen.map(({ folder }) => loadExercise(folder))
}

async function auditLessons(
  io: Io,
  lessons: readonly Lesson[],
  updates: boolean,
  playsLabs: boolean,
): Promise<readonly AuditedLesson[]> {
  const found = await (playsLabs ? playLabs : runLessons)(io, lessons, updates)
  return lessons.map((lesson) => ({
    id: lesson.id,
    file: lesson.file,
    cells: cellsOf(lesson).length,
    issues: (found.get(lesson.file) ?? []).map((issue) =>
      issue.file === lesson.file ? { ...issue, ...placeOf(lesson, issue.line) } : issue,
    ),
  }))
}

async function writeAnswer(chosen: readonly Exercise[], name: string, io: Io): Promise<number> {
  const [exercise, ...others] = chosen
  if (exercise === undefined || others.length > 0)
    throw new UsageProblem(
      '--write needs one exercise',
      `write: ${programName()} audit EXERCISE --write ${name}`,
    )
  const text = await knownAnswerText(exercise, name)
  if (text === null) {
    const known = [...exercise.wrong, ...exercise.right].map((one) => one.replace(/\.ts$/, ''))
    throw new UsageProblem(
      `${exercise.id} has no known answer called "${name}"`,
      suggest(name, known, `${programName()} audit ${exercise.id} lists them`),
    )
  }
  io.out(text)
  return EXIT.good
}

/**
 * Audits the exercises in parallel. If there is only one exercise, its answers are checked in parallel
 * instead.
 */
async function auditAll(exercises: readonly Exercise[], io: Io): Promise<readonly Audit[]> {
  const linked = linkedLessons(exercises)
  const workers = exercises.length === 1 ? WORKERS.length : 1
  let done = 0
  return mapConcurrently(exercises, WORKERS, async (exercise) => {
    const audited = await auditExercise(exercise, {
      lessons: linked,
      workers,
      allowsAnyOrder: allowsAnyOrder(),
    })
    const flaws = await auditFlaws(exercise)
    const found = {
      ...audited,
      problems: placeChecks(exercise, [...audited.problems, ...flaws.problems]),
      advice: placeChecks(exercise, [...audited.advice, ...flaws.advice]),
    }
    done++
    io.err(`${done} of ${exercises.length}  ${exercise.id}  ${isGood(found) ? 'ok' : 'not ok'}\n`)
    return found
  })
}

function withoutSource({ text: _text, edit: _edit, ...mutant }: Mutant): object {
  return mutant
}

/** Runs mutation testing on one exercise at a time, with several mutants in parallel. */
async function mutateAll(named: readonly Exercise[], io: Io, json: boolean): Promise<number> {
  const exercises = named.filter(({ kind }) => kind !== 'app')
  const skipped = named.filter(({ kind }) => kind === 'app').map(({ id }) => id)
  const refusal = t("--mutate can't change SQL, so it doesn't apply to an application exercise: {names}", {
    names: skipped.join(', '),
  })
  if (skipped.length > 0 && exercises.length === 0)
    throw new UsageProblem(
      refusal,
      t('write its wrong answers in hidden/wrong.md, and run "audit" without --mutate'),
    )
  if (skipped.length > 0) io.err(`${refusal}\n`)
  const found: Mutation[] = []
  for (const exercise of exercises)
    found.push(
      await mutate(exercise, {
        workers: WORKERS.length,
        onMutant({ file, line, change }, { kind }, done, all) {
          if (kind === 'passes' || done % 20 === 0 || done === all)
            io.err(
              `${exercise.id}  ${done} of ${all}${kind === 'passes' ? `  unnoticed: ${file}:${line}, ${change}` : ''}\n`,
            )
        },
      }),
    )
  if (json)
    printJson(io, {
      exercises: found.map(({ survivors, unrunnable, ...rest }) => ({
        ...rest,
        survivors: survivors.map(withoutSource),
        unrunnable: unrunnable.map(withoutSource),
      })),
    })
  else
    print(
      io,
      found.flatMap((one) => mutationLines(one, io.columns)),
    )
  return found.every(({ problems }) => problems.length === 0) ? EXIT.good : EXIT.failed
}

/** Only the built-in course requires that a wrong answer first fails the check that it names. */
function allowsAnyOrder(): boolean {
  return currentCourse().id !== null
}

function isCaught({ expected, actual }: Audit['wrong'][number]): boolean {
  return allowsAnyOrder() ? actual !== null : actual === expected
}

function isGood({ problems }: Audit): boolean {
  return problems.length === 0
}

/** Returns the `--json` form of an audit. The field names are a public interface and must not change. */
function jsonOf(audit: Audit): { readonly [name: string]: unknown } {
  const { id, start, solution, wrong, right, ms } = audit
  return { id, start, solution, wrong, right, ok: isGood(audit), ms }
}

/** Lists each wrong answer with the check that caught it. */
function wrongLines({ wrong }: Audit, io: Io): Line[] {
  const rows = wrong.map((answer) => [
    isCaught(answer) ? '✓' : '✗',
    answer.name.replace(/\.ts$/, ''),
    answer.actual ?? 'passes',
  ])
  return [...alignedLines(io, rows), plain('')]
}

function tableLines(audits: readonly Audit[], io: Io): Line[] {
  const rows = audits.map((audit) => {
    const { id, start, solution, wrong, right, ms } = audit
    const caught = wrong.filter(isCaught).length
    const passed = right.filter(({ verdict }) => verdict === 'passed').length
    return [
      isGood(audit) ? '✓' : '✗',
      id,
      start,
      solution,
      `${caught} of ${wrong.length}`,
      `${passed} of ${right.length}`,
      `${(ms / 1000).toFixed(1)} s`,
    ]
  })
  const [head, ...table] = alignColumns([
    ['', 'exercise', 'start', 'solution', 'wrong caught', 'right passed', 'took'],
    ...rows,
  ])
  return [
    cutLine(toned('dim', head!), io.columns),
    ...table.flatMap((row, i) => [
      cutLine(toned(isGood(audits[i]!) ? 'plain' : 'bad', row), io.columns),
      ...[...audits[i]!.problems, ...audits[i]!.advice.map((text) => `(advice) ${text}`)].flatMap((text) =>
        wrapAfter('   - ', plain(text), io.columns),
      ),
    ]),
  ]
}
