/** The `incident` command, which lists the incidents or opens one. */

import { ownValue } from '../../../src/core/base/ownValue.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { plain } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { indentBy } from '../../../src/core/draw/wrap.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { ticketQuote } from '../../../src/lessons/format/incident/incident.ts'
import { assignedIncidents, loadIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { MAX_SEED } from '../../../src/lessons/incident/mystery.ts'
import type { Course } from '../../course/course.ts'
import { handedOutEvidence, isHandedOut } from '../../course/incidents/incidentHandout.ts'
import { type OpenIncident, openAssigned, openIncident } from '../../course/incidents/openIncident.ts'
import { InvalidFiles, UnknownName, UsageProblem } from '../../errors.ts'
import { alignedLines, type CliCommand, EXIT, type Io, type Options, print } from '../command.ts'
import { numberOf } from '../options/numberOption.ts'
import { useCourse } from '../useCourse.ts'

export const incident: CliCommand = {
  usage: 'incident [name]',
  says: 'find the cause of a failure from a ticket and logs, reproduce it, and choose a fix. With no name, list the incidents',
  summary: 'find the cause of a failure from its logs',
  options: [
    ['--seed <n>', 'investigate another night, which may have another cause (default: your last one, or 1)'],
    ['--student <id>', 'for an assigned incident: your ID in the class'],
  ],
  run: (io, [word], options) =>
    useCourse(io, async (course) => {
      if (word === undefined) return list(io, course, options)
      const opened = open(word.toLowerCase(), course, options)
      if (io.interactive) return (await import('../../screens/ui.tsx')).showIncident(course, opened, io)
      if (course.saveWarning !== null) io.err(`${course.saveWarning}\n`)
      await (await import('./plainIncident.ts')).plainIncident(io, opened)
      return EXIT.good
    }),
}

function list(io: Io, { progress, lessons }: Course, options: Options): number {
  if ((options['seed'] ?? options['student']) !== undefined)
    throw new UsageProblem(
      '--seed and --student need the name of an incident',
      `${programName()} incident lists them`,
    )
  const { incidents, problems } = loadIncidents()
  const assigned = assignedIncidents(currentCourse())
  const place = (id: string): number => lessons.findIndex((lesson) => lesson.id === id)
  const listed = incidents
    .filter(({ id }) => !assigned.includes(id))
    .sort((a, b) => place(a.lesson) - place(b.lesson))
  const rows = listed.map(({ id, title, lesson }) => {
    const work = ownValue(progress.incidents ?? {}, id)
    return [work === undefined ? ' ' : work.solved ? '✓' : '◐', id, title, t('lesson {lesson}', { lesson })]
  })
  rows.push(...assigned.map((id) => [' ', id, t('assigned'), '']))
  const next =
    rows.length === 0
      ? t('This course has no incidents.')
      : t('To open one: {program} incident {name}', { program: programName(), name: rows[0]![1]! })
  // With the tickets, the top of the list would scroll off a terminal.
  const quoted = io.interactive ? [] : listed
  const quotes = quoted.map((one) => indentBy(5, renderMarkdown(ticketQuote(one), io.columns - 5)))
  print(io, [...alignedLines(io, rows).flatMap((line, i) => [line, ...(quotes[i] ?? [])]), plain(next)])
  if (problems.length > 0) throw new InvalidFiles(problems.map(({ message }) => message))
  return EXIT.good
}

function open(id: string, course: Course, options: Options): OpenIncident {
  if (isHandedOut(id)) {
    if (options['seed'] !== undefined)
      throw new UsageProblem(`${id} is assigned, so you have one night of your own`, 'omit --seed')
    const student = options['student'] ?? ownValue(course.progress.incidents ?? {}, id)?.student
    if (typeof student !== 'string')
      throw new UsageProblem(
        `${id} is assigned, and each student has their own`,
        'add --student ID, with your ID in this class',
      )
    return openAssigned(handedOutEvidence(id, student), student, course)
  }
  const { incidents, problems } = loadIncidents()
  const found = incidents.find((one) => one.id === id)
  const broken = problems.filter(({ file }) => file.endsWith(`/${id}.md`))
  if (broken.length > 0) throw new InvalidFiles(broken.map(({ message }) => message))
  const names = [...incidents.map((one) => one.id), ...assignedIncidents(currentCourse())].filter(
    (name) => name !== id,
  )
  if (found === undefined)
    throw new UnknownName(
      `no incident is called "${id}"`,
      suggest(id, names, `${programName()} incident lists them all`),
    )
  if (options['student'] !== undefined)
    throw new UsageProblem(
      "--student is for an assigned incident in the students' copy of a course",
      'omit it, or give the handout with --course',
    )
  return openIncident(
    found,
    course,
    options['seed'] === undefined ? undefined : numberOf(options, 'seed', 1, 0, MAX_SEED),
  )
}
