/** `claims --mutate`, which reports the generated bugs that the cells of a lesson don't notice. */
import { join } from 'node:path'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import type { Bug } from '../../../src/lessons/run/mutation/bugCatalog.ts'
import { type BugNotes, readBugNotes } from '../../../src/lessons/run/mutation/bugNotes.ts'
import { type BugOutcome, mutateLesson } from '../../../src/lessons/run/mutation/mutateLesson.ts'
import { openMutation } from '../../../src/lessons/run/mutation/openMutation.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { EXIT, type Io, print, printJson } from '../command.ts'

interface MutationRequest {
  readonly chosen: readonly Lesson[]
  /** All lessons of the current course. */
  readonly lessons: readonly Lesson[]
  /** If set, only the bugs whose id or file contains one of these comma-separated texts are tested, and all of them are listed. */
  readonly only: string | undefined
  readonly json: boolean
  readonly threads: number
}

export async function mutateClaims(
  io: Io,
  { chosen, lessons: own, only, json, threads }: MutationRequest,
): Promise<number> {
  const folders = [...new Set([currentCourse().folder, packageRoot()])].map((one) => join(one, 'lessons'))
  const { notes, problems } = readBugNotes(folders)
  if (problems.length > 0) throw new InvalidFiles(problems)
  // A built-in protocol is tested by all built-in lessons, even if an instructor's course omits some.
  const builtIn = folders.length === 1 ? [] : loadCourse(folders[1]!).lessons
  const lessons = [...own, ...builtIn.filter(({ id }) => !own.some((one) => one.id === id))]
  const mutation = await openMutation(kitFile('.'), threads)
  const results = []
  const errors = new Set(staleNotes(notes, mutation.bugs, lessons))
  try {
    const isSelected = ({ id, at }: Bug): boolean =>
      (only ?? '').split(',').some((text) => `${id} ${at ?? ''}`.includes(text))
    for (const lesson of chosen) {
      const { outcomes, problems: more } = await mutateLesson(
        lesson,
        { ...mutation, notes, lessons },
        isSelected,
      )
      mutation.save()
      for (const problem of more) errors.add(problem)
      results.push({ lesson: lesson.id, outcomes })
      if (!json && (only === undefined || outcomes.length > 0))
        print(io, lessonLines(lesson, outcomes, only !== undefined, io.columns))
    }
  } finally {
    mutation.close()
  }
  const all = results.flatMap(({ outcomes }) => outcomes)
  if (only !== undefined && all.length === 0)
    throw new UsageProblem(`no bug has "${only}" in its id or file`, 'leave out --bug to test all of them')
  if (json) {
    const rows = results.map(({ lesson, outcomes }) => ({ lesson, bugs: outcomes.map(bugJson) }))
    printJson(io, { lessons: rows, problems: [...errors] })
  }
  for (const error of errors) io.err(`${error}\n`)
  if (!all.some(isUnexplained)) return errors.size === 0 ? EXIT.good : EXIT.invalid
  io.err(
    'Next: strengthen a cell, or add a test or a reason to lessons/bugs/NAME.yaml. See "splitbrain manual reference/lesson-format".\n',
  )
  return EXIT.failed
}

function isUnexplained({ status, missedBy }: BugOutcome): boolean {
  return status === 'survived' || missedBy.length > 0
}

/** Reports the notes about bugs or claims that don't exist. */
export function staleNotes(
  { harmless, unrelated }: BugNotes,
  bugs: readonly Bug[],
  lessons: readonly Lesson[],
): readonly string[] {
  const ids = new Set(bugs.map(({ id }) => id))
  const claims = new Set(
    lessons
      .flatMap(cellsOf)
      .filter(({ kind }) => kind === 'claim')
      .map(({ id }) => id),
  )
  return [
    ...[...harmless, ...unrelated].flatMap(({ at, bugs: named }) =>
      named
        .filter((id) => !ids.has(id))
        .map(
          (id) =>
            `${at}: there is no bug ${id}. If its line has changed, check that the reason still applies and use the new id.`,
        ),
    ),
    ...unrelated
      .filter(({ claim }) => !claims.has(claim))
      .map(({ at, claim }) => `${at}: there is no claim ${claim}`),
  ]
}

function bugJson({ bug: { id, kind, says, at, diff }, ...outcome }: BugOutcome): object {
  return { id, kind, says, at, diff, ...outcome }
}

const STATUS = {
  noticed: { text: 'Noticed by', tone: 'good' },
  elsewhere: { text: 'Noticed only by', tone: 'plain' },
  harmless: { text: 'Harmless:', tone: 'plain' },
  survived: { text: 'Survived: no cell and no protocol test notices it.', tone: 'bad' },
} as const

/** Formats the bugs that need attention, or all of them, followed by a summary. */
function lessonLines(
  lesson: Lesson,
  outcomes: readonly BugOutcome[],
  listsAll: boolean,
  width: number,
): Line[] {
  const indented = (line: Line): readonly Line[] =>
    wrapSpans(line, width, { first: plain('  '), rest: plain('  ') })
  const listed = outcomes.filter((one) => listsAll || one.status !== 'noticed' || isUnexplained(one))
  const details = [...listed.filter((one) => !isUnexplained(one)), ...listed.filter(isUnexplained)].flatMap(
    (outcome) => {
      const { bug, status, why, missedBy } = outcome
      const missed = `The cells of ${missedBy.join(' and ')} must notice it, because it is in the mechanism under test.`
      const isDetailed = listsAll || isUnexplained(outcome)
      const diff = bug.diff?.split('\n').slice(1) ?? []
      return [
        [{ text: bug.id, tone: 'strong' } as const],
        ...(isDetailed
          ? [
              ...indented(plain(bug.at === null ? bug.says : `${bug.at}: ${bug.says}`)),
              ...diff.map((line) => plain(`    ${line}`)),
            ]
          : []),
        ...indented([STATUS[status], ...plain(why === null ? '' : ` ${why}`)]),
        ...(missedBy.length === 0 ? [] : indented([{ text: missed, tone: 'bad' }])),
      ]
    },
  )
  const total = (status: BugOutcome['status']): number =>
    outcomes.filter((one) => one.status === status).length
  const unexplained = outcomes.filter(isUnexplained).length
  const summary: Line = [
    { text: lesson.id, tone: 'strong' },
    ...plain(
      `: ${count(outcomes.length, 'bug')}, ${total('noticed')} noticed by its cells, ${total('elsewhere')} elsewhere, ${total('harmless')} harmless, `,
    ),
    { text: `${unexplained} unexplained`, tone: unexplained === 0 ? 'good' : 'bad' },
  ]
  return [...details, ...wrapSpans(summary, width, { first: [], rest: plain('  ') }), []]
}
