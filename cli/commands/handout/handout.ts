/** The `handout` command, which writes and verifies the students' copy of a course. */

import { rmSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { refuseStrayChecks } from '../../../src/exercises/format/strayChecks.ts'
import { handoutTranslations } from '../../../src/exercises/translate/publicPhrases.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { readHandoutRecord } from '../../../src/host/files/handoutFile.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { temporaryFolder } from '../../../src/host/files/temporaryFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { lessonOf } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { exercisesOfAssignment } from '../../course/exercises/findAssignment.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { findBuiltInSolutions, findUndecided } from '../../course/publish/findLeaks.ts'
import { publicProtocols } from '../../course/publish/publicProtocols.ts'
import { publicRunPhrases } from '../../course/publish/publicRunPhrases.ts'
import { readLessons } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { sourceIssues, warnOfProblems } from '../audit/checkCourse.ts'
import { type CliCommand, EXIT, print, printJson } from '../command.ts'
import { incidentHandout } from '../incident/classIncidents.ts'
import { recordLessons } from './recordLessons.ts'
import { withCheckVersions } from './rewriteFiles.ts'
import { type HandoutFiles, selectFiles } from './selectFiles.ts'
import { verifyHandout } from './verifyHandout.ts'
import { changedStarters, requireReplaceable, writeHandout } from './writeHandout.ts'

export const handout: CliCommand = {
  usage: 'handout <folder>',
  says: "for instructors: write the students' copy of your course to this folder, without its solutions, known answers and private checks, and verify that the copy works. Run it again to update the copy",
  summary: "for instructors: write the students' copy",
  options: [['--json', 'print JSON']],
  async run(io, [word], options) {
    const course = currentCourse()
    if (course.id === null || readHandoutRecord(course.folder) !== null)
      throw new UsageProblem(
        course.id === null
          ? 'handout copies a course of your own, but the built-in course is selected'
          : `the selected course, ${displayPath(course.folder)}, is itself a handout`,
        'name your course with --course COURSE; the other folder is where the copy goes',
      )
    const target = resolve(word!)
    const exercises = readExercises()
    const assigned = new Set(
      (course.assignments ?? []).flatMap((one) => exercisesOfAssignment(one, exercises)),
    )
    // An exercise that belongs to no lesson and no assignment is a draft.
    const { lessons } = readLessons()
    const published = exercises.filter((one) => assigned.has(one) || lessonOf(one, lessons) !== undefined)
    const authored = exercises.filter(({ folder }) => dirname(folder) === join(course.folder, 'exercises'))
    const own = authored.filter((one) => published.includes(one))
    own.forEach(refuseStrayChecks)
    const protocols = publicProtocols(lessons, exercises, practiceIncidents())
    if (protocols.undecided.length > 0) throw new InvalidFiles(protocols.undecided)
    const incidents = io.compute(() =>
      incidentHandout(
        (id) => io.err(`generating each student's night of ${id}\n`),
        (warning) => io.err(`${warning}\n`),
      ),
    )
    const recordings = await recordLessons(lessons)
    const translations = await handoutTranslations(course.folder, own, (language) =>
      publicRunPhrases(language, protocols.published, lessons, practiceIncidents(), [...recordings.values()]),
    )
    const { files: selected, omitted } = selectFiles(
      course,
      { authored, published },
      target,
      [
        ...incidents,
        ...translations,
        ...[...recordings].map(([path, text]) => [path, Buffer.from(text)] as const),
      ],
      protocols,
    )
    const undecided = findUndecided(
      selected,
      own.filter((one) => assigned.has(one)),
      protocols.publishedFiles,
    )
    if (undecided.length > 0) throw new InvalidFiles(undecided)
    const warnings = warnOfProblems(io, sourceIssues())
    const restarted = changedStarters(target, course.folder, selected, own)
    const staging = temporaryFolder()
    let files: HandoutFiles
    let findings: Awaited<ReturnType<typeof verifyHandout>>
    try {
      const copy = join(staging, basename(course.folder))
      writeHandout(io, copy, selected, own)
      files = withCheckVersions(selected, copy, own, protocols.unusedFiles)
      requireReplaceable(io, target, course.folder, files)
      writeHandout(io, copy, files, own)
      findings = await verifyHandout(copy, own, (step) => io.err(`checking ${step}\n`))
    } finally {
      rmSync(staging, { recursive: true, force: true })
    }
    const { problems, advice } = findings
    for (const text of findings.figures.filter((one) => !warnings.includes(one))) {
      warnings.push(text)
      io.err(`${text}\n`)
    }
    const isGood = problems.length === 0
    if (isGood) writeHandout(io, target, files, own)
    const leaks = findBuiltInSolutions([...assigned], own)
    const list = (heading: string, items: readonly string[], tone: Tone): readonly Line[] =>
      items.length === 0
        ? []
        : [
            toned('strong', heading),
            ...items.flatMap((item) =>
              wrapSpans(toned(tone, safeLine(item)), io.columns, { first: plain('  '), rest: plain('    ') }),
            ),
            plain(''),
          ]
    if (options['json'] === true)
      printJson(io, {
        folder: target,
        ok: isGood,
        files: [...files.keys()],
        omitted,
        warnings: [...protocols.notes, ...leaks, ...advice, ...warnings],
        problems,
      })
    else if (isGood)
      print(io, [
        ...list('Handed out', [...files.keys()], 'plain'),
        ...list('Left out', omitted, 'plain'),
        ...list('Protocols', protocols.notes, 'warn'),
        ...list('Students can still find these', leaks, 'warn'),
        ...list('Unfinished exercises', advice, 'warn'),
        ...list(
          'Changed starter code',
          restarted.map(
            ({ id }) =>
              `Students keep their copy of ${id}. To get the new one, they run "reset ${id}", which backs up their work.`,
          ),
          'warn',
        ),
        toned('good', `Wrote ${count(files.size, 'file')} to ${displayPath(target)}`),
        ...wrapSpans(
          plain(
            'In the copy, your lessons run, your solutions pass and your starters fail. Share this folder; its README.md tells students how to begin. Keep the original for grading.',
          ),
          io.columns,
        ),
      ])
    else
      print(io, [
        ...list("The students' copy doesn't work, so nothing was written", problems, 'bad'),
        plain(`Check the original first: ${programName()} audit`),
      ])
    return isGood ? EXIT.good : EXIT.failed
  },
}
