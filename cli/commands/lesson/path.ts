/** The `path` command, which lists the paths through the course or selects one. */

import { t, tn } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { isUntested, type PlannedSection, studyPlan } from '../../../src/learner/review/studyPlan.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { ReviewFile } from '../../../src/learner/workspace/reviewFile.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { EVERYTHING } from '../../../src/lessons/format/course/parsePaths.ts'
import { chosenPath, type Path, pathsOf } from '../../../src/lessons/format/course/paths.ts'
import { proseOf } from '../../../src/lessons/format/digest/topicSections.ts'
import { otherStages, readExercises } from '../../course/exercises/readExercises.ts'
import { findPath } from '../../course/findPath.ts'
import { readLessons } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { type MapItem, mapItems } from '../../lines/map/mapItems.ts'
import { firstUnfinished, isDone } from '../../lines/map/mapProgress.ts'
import { duration, lessonsLeft, minutesOf, pathSize, pathTime } from '../../lines/map/pathLines.ts'
import { minutesToGo, planStatus } from '../../lines/map/planLines.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { alignColumns, type CliCommand, EXIT, type Io, print, printJson } from '../command.ts'
import { commandFor } from '../exercise/nextCommand.ts'

type Plan = readonly PlannedSection[]

export const path: CliCommand = {
  usage: 'path [name]',
  says: 'list the paths through the course, or follow one. Name a lesson to follow the shortest route to it',
  summary: 'list or choose a path, such as interview',
  options: [['--json', 'print JSON']],
  run(io, [name], options) {
    const { lessons, problems } = readLessons()
    const wanted = name === undefined ? null : findPath(name)
    const file = new ProgressFile(io.workspace)
    if (wanted !== null) {
      file.record((before) => ({ ...before, path: wanted.id }))
      if (file.problem !== null) throw new UsageProblem('the path was not saved', file.problem)
    }
    if (file.warning !== null) io.err(`${file.warning}\n`)
    const { progress } = file
    const chosen = chosenPath(progress.path, lessons)
    if (progress.path !== undefined && progress.path !== chosen.id)
      io.err(`The course no longer has your path "${progress.path}", so you are following all of it.\n`)
    const named = pathsOf(lessons)
    const paths = named.some(({ id }) => id === chosen.id) ? named : [...named, chosen]
    const planOf = (one: Path): Plan =>
      studyPlan(one, progress, new ReviewFile(io.workspace).reviews, new Date())
    if (options['json'] === true)
      printJson(io, {
        chosen: chosen.id,
        paths: paths.map((one) => ({ ...jsonOf(one, progress), ...(one.digest && planJson(planOf(one))) })),
      })
    else if (wanted?.digest !== undefined) print(io, planLines(chosen, planOf(chosen), io))
    else print(io, wanted === null ? listLines(paths, chosen, progress, io) : pathLines(chosen, progress, io))
    if (problems.length > 0) throw new InvalidFiles(problems)
    return EXIT.good
  },
}

function jsonOf(one: Path, progress: Progress): { readonly [name: string]: unknown } {
  const left = lessonsLeft(one, progress)
  return {
    id: one.id,
    title: one.title,
    goal: one.goal,
    lessons: one.lessons.map(({ id }) => id),
    ...(one.weeks && { weeks: one.weeks.map((week) => ({ ...week, title: t(week.title) })) }),
    minutes: minutesOf(one.lessons),
    minutesLeft: minutesOf(left),
    next: left[0]?.id ?? null,
  }
}

function planJson(plan: Plan): { readonly [name: string]: unknown } {
  return {
    minutes: plan.reduce((sum, { minutes }) => sum + minutes, 0),
    minutesLeft: minutesToGo(plan),
    next: plan.find(({ isDone }) => !isDone)?.lesson.id ?? null,
    sections: plan.flatMap(({ lesson, heading, minutes, result, isDone }) =>
      heading === null ? [] : { lesson: lesson.id, heading, minutes, result, done: isDone },
    ),
  }
}

function planLines({ title, goal, digest }: Path, plan: Plan, io: Io): Line[] {
  const rows = plan.map(({ lesson, title, minutes, result, isDone }) => [
    lessonNumber(lesson),
    title,
    isDone ? t('done') : duration(minutes, io.aloud),
    { untested: '', missed: t('missed'), known: t('known') }[result],
  ])
  const section = plan.find(({ isDone, heading }) => !isDone && heading !== null)
  const definitions = plan
    .slice(0, section && plan.indexOf(section))
    .filter(({ lesson, heading }) => lesson === section?.lesson && heading === null)
    .flatMap((one) => [
      ...renderMarkdown(`**${one.lesson.title}**\n\n${proseOf(one)}`, io.columns),
      plain(''),
    ])
  // The plan's own screen leads from one section to the next.
  const read =
    section && (io.interactive ? 'start' : `learn ${section.lesson.id} --section "${section.heading}"`)
  return [
    ...wrapSpans(
      toned('strong', t('Your path is now {path}: {size}.', { path: title, size: planStatus(plan) })),
      io.columns,
    ),
    ...wrapSpans(plain(goal), io.columns),
    ...wrapSpans(plain(t(digest!.omits)), io.columns),
    plain(''),
    ...tableOf(rows, io).map(plain),
    plain(''),
    ...(isUntested(plan) ? [] : definitions),
    plain(
      t('Next: {program} {command}', {
        program: programName(),
        command: isUntested(plan) ? 'review --placement' : (read ?? 'review --interview'),
      }),
    ),
  ]
}

function listLines(paths: readonly Path[], chosen: Path, progress: Progress, io: Io): Line[] {
  const rows = paths.map((one) => [
    one.id,
    one.title,
    pathSize(one),
    pathTime(one, progress, io.aloud),
    one.id === chosen.id ? t('your path') : '',
  ])
  const margin = io.aloud ? '' : '  '
  return [
    ...tableOf(rows, io).flatMap((row, i) => [
      ...wrapSpans(toned('strong', row), io.columns),
      ...(paths[i]!.goal === '' ? [] : wrapAfter(margin, plain(paths[i]!.goal), io.columns)),
    ]),
    plain(''),
    plain(t('To follow a path: {program} path NAME', { program: programName() })),
    plain(t('For the shortest route to a lesson: {program} path LESSON', { program: programName() })),
  ]
}

function pathLines(chosen: Path, progress: Progress, io: Io): Line[] {
  const steps = stepsOf(chosen, progress)
  const size = tn(chosen.lessons.length, '{n} lesson, {time}', '{n} lessons, {time}', {
    time: pathTime(chosen, progress, io.aloud),
  })
  const table = tableOf(
    steps.map((step) => stepRow(step, io)),
    io,
  )
  const rows = steps.flatMap(({ unit, week }, i) => {
    const opensWeek = week !== steps[i - 1]?.week
    return [...(opensWeek ? [plain(''), toned('strong', unit)] : []), plain(table[i]!)]
  })
  const next = firstUnfinished(steps)
  return [
    ...wrapSpans(
      toned('strong', t('Your path is now {path}: {size}.', { path: chosen.title, size })),
      io.columns,
    ),
    ...(chosen.goal === '' ? [] : wrapSpans(plain(chosen.goal), io.columns)),
    ...(chosen.omits === undefined ? [] : wrapSpans(plain(t(chosen.omits)), io.columns)),
    ...(chosen.weeks === undefined ? [plain('')] : []),
    ...rows,
    plain(''),
    plain(
      next === undefined
        ? t('You have finished this path. To choose another: {program} path', { program: programName() })
        : t('Next: {name}', { name: commandFor(next) }),
    ),
  ]
}

/** Returns the lessons of the learner's path, with their exercises if the path includes those. */
function stepsOf({ id, hasExercises, weeks }: Path, progress: Progress): readonly MapItem[] {
  const exercises = hasExercises ? readExercises() : []
  const stages = weeks === undefined ? [] : otherStages(exercises)
  const items = mapItems({ lessons: readLessons().lessons, exercises, stages, progress })
  return items.filter((item) => item.isOnPath || id === EVERYTHING)
}

function stepRow(item: MapItem, { aloud }: Io): string[] {
  const time = (minutes: number): string => (isDone(item) ? t('done') : duration(minutes, aloud))
  if (item.kind !== 'exercise')
    return [lessonNumber(item.lesson), item.lesson.title, time(item.lesson.minutes)]
  const { stage, title } = item.exercise
  const name =
    stage === undefined
      ? t('Exercise: {title}', { title })
      : t('Project, stage {stage}: {title}', { stage, title })
  return ['', name, time(exerciseMinutes(item.exercise))]
}

/** Aligns the rows in columns or, for a screen reader, turns each into a sentence. */
function tableOf(rows: readonly (readonly string[])[], { aloud }: Io): string[] {
  return aloud ? rows.map((row) => `${row.filter((cell) => cell !== '').join(', ')}.`) : alignColumns(rows)
}
