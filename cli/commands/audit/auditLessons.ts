/** Validates and runs lessons for the `audit` command, and formats the issues found. */

import { join } from 'node:path'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { COURSE_FILE } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { changedFiles, readVersions } from '../../../src/lessons/format/lessonSource.ts'
import { versionsFile } from '../../../src/lessons/format/problem/versionsFile.ts'
import { ownLessons } from '../../../src/lessons/format/rules/courseRules.ts'
import { isProblem, type LessonIssue } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { auditProblems } from '../../../src/lessons/problem/auditProblems.ts'
import { auditLesson } from '../../../src/lessons/run/auditLesson.ts'
import { CellCache } from '../../../src/lessons/run/claims/cellCache.ts'
import { CellRunner } from '../../../src/lessons/run/claims/cellRunner.ts'
import { newKernel, SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { lessonFolder, readLessons } from '../../course/readLessons.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import type { Io } from '../command.ts'
import { rewriteFile } from '../rewriteFile.ts'
import { exceptionsIn, relativePath, sourceIssues } from './checkCourse.ts'
import { expectationIssues } from './expectationIssues.ts'

/** The thread count is low because a single search can use 2 GB of memory. */
const THREADS = 2

export interface AuditedLesson {
  /** The lesson id, or null for issues that concern the course as a whole. */
  readonly id: string | null
  readonly file: string
  readonly cells: number
  /** For an incident, the number of nights that were generated. */
  readonly nights?: number
  readonly issues: readonly LessonIssue[]
}

/** Returns the lessons to audit by default: those in the course's own folder. */
export function lessonsToAudit(): readonly Lesson[] {
  return ownLessons(currentCourse(), readLessons().lessons)
}

/** Adds the issues that need no run to `audited`, after an entry for each other file that `isChecked` and has some. */
export function withSourceIssues(
  audited: readonly AuditedLesson[],
  isChecked: (file: string) => boolean,
): readonly AuditedLesson[] {
  const isAudited = (file: string): boolean => audited.some((one) => one.file === file)
  const issues = Map.groupBy(
    sourceIssues((owner) => isAudited(owner) || isChecked(owner)),
    ({ owner }) => owner,
  )
  const others = [...issues.keys()].flatMap((file) =>
    isAudited(file) ? [] : { id: null, file, cells: 0, issues: [] },
  )
  // A problem with a mistake has no versions either, but `--update` can't help until the mistake is corrected.
  const isPremature = ({ rule }: LessonIssue, lesson: AuditedLesson): boolean =>
    rule === 'problem' && lesson.issues.some((found) => found.rule === rule && !found.isAdvice)
  return [...others, ...audited].map((one) => ({
    ...one,
    issues: [...(issues.get(one.file) ?? []).filter((issue) => !isPremature(issue, one)), ...one.issues].sort(
      (a, b) => a.file.localeCompare(b.file, 'en') || a.line - b.line,
    ),
  }))
}

/**
 * Runs the cells, claims and challenges in these lessons. If `updates` is set, writes each cell's output back
 * to its lesson file.
 */
export async function runLessons(
  io: Io,
  lessons: readonly Lesson[],
  updates: boolean,
): Promise<ReadonlyMap<string, readonly LessonIssue[]>> {
  const { texts } = readLessons()
  const runner = new CellRunner(newKernel, THREADS)
  const cache = new CellCache(kitFile('.'))
  const run = cache.cached((lesson, cell) => runner.run(lesson, cell))
  const found = new Map<string, readonly LessonIssue[]>()
  try {
    for (const [i, lesson] of lessons.entries()) {
      const source = texts[lesson.file]!
      const { issues, text, ...results } = await auditLesson(lesson, source, {
        input: SESSION_INPUT,
        entry: kitFile('kernel.js'),
        run,
        updates,
        // Authors also add lessons to a clone, and a rewording must not fail their audit.
        allowsRewording: true,
      })
      found.set(lesson.file, [
        ...exceptionsIn(lesson, results),
        ...issues,
        ...expectationIssues(lesson, results.cells),
        ...runProblems(io, lesson, updates),
      ])
      cache.save()
      for (const changed of updates ? changedFiles(lesson.file, source, text) : []) {
        rewriteFile(io, join(lessonFolder(lesson.file), changed.file), changed.text)
        io.err(`wrote the output of its cells into ${changed.file}\n`)
      }
      io.err(`${i + 1} of ${lessons.length}  ${lesson.id}\n`)
    }
  } finally {
    runner.close()
  }
  return found
}

function runProblems(io: Io, lesson: Lesson, updates: boolean): readonly LessonIssue[] {
  const folder = lessonFolder(lesson.file)
  const before = readVersions(folder, lesson.file)
  const { issues, text } = auditProblems(lesson, before, SESSION_INPUT, updates, ({ id, draws }) =>
    io.err(`solving ${count(draws, 'draw')} of the problem ${id}\n`),
  )
  if (updates && text !== null && text !== before) {
    io.writeFile(join(folder, versionsFile(lesson.file)), text)
    io.err(`wrote the versions of its problems into ${versionsFile(lesson.file)}\n`)
  }
  return issues
}

export function fails(issue: LessonIssue, isStrict: boolean): boolean {
  return isStrict ? isProblem(issue) : issue.isAdvice !== true
}

/** Lists each lesson and its issues, giving the location, rule, message and suggested fix for each issue. */
export function lessonLines(audited: readonly AuditedLesson[], isStrict: boolean, width: number): Line[] {
  const lines = audited.flatMap(({ id, file, cells, nights, issues }) => {
    const name =
      id === null ? file : `${id}  ${nights === undefined ? count(cells, 'cell') : count(nights, 'night')}`
    const passed = issues.some(isProblem) ? toned('warn', `!  ${name}`) : plain(`✓  ${name}`)
    return [
      issues.some((issue) => fails(issue, isStrict)) ? toned('bad', `✗  ${name}`) : passed,
      ...issues.flatMap((issue) => [
        ...wrapAfter(
          '   - ',
          plain(
            `${relativePath(issue.file)}:${issue.line}  ${issue.rule}${isProblem(issue) ? '' : ' (advice)'}`,
          ),
          width,
        ),
        ...wrapAfter('     ', plain(`${issue.message}; ${issue.remedy}`), width),
      ]),
    ]
  })
  const broken = audited.flatMap(({ issues }) => issues).filter(({ isBroken }) => isBroken).length
  if (isStrict || broken === 0) return lines
  const note = `${count(broken, 'problem')} would fail --strict, or "strict: true" in ${COURSE_FILE}.`
  return [...lines, plain(''), ...wrapAfter('', toned('warn', note), width)]
}

/** Returns the `--json` form of a lesson. The field names are a public interface and must not change. */
export function lessonToJson({ id, file, issues }: AuditedLesson, isStrict: boolean) {
  return {
    id,
    file: relativePath(file),
    ok: !issues.some((issue) => fails(issue, isStrict)),
    issues: issues.map((issue) => ({
      ...(issue.file !== file && { file: relativePath(issue.file) }),
      line: issue.line,
      rule: issue.rule,
      message: issue.message,
      remedy: issue.remedy,
      advice: !fails(issue, isStrict),
      problem: isProblem(issue),
    })),
  }
}
