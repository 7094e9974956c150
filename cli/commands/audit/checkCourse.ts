/**
 * The one check for authors, which `audit`, `preview`, `export` and `handout` all run. It reports whatever the
 * program drops, or shows differently from how it was written.
 */

import { basename, dirname, join } from 'node:path'
import { catchError } from '../../../src/core/base/errors.ts'
import { stripComments } from '../../../src/core/draw/markdown/comments.ts'
import { NO_THROW } from '../../../src/core/run/judgeRun.ts'
import { CourseFileProblem, readCourseText } from '../../../src/host/files/courseFiles.ts'
import { algorithmsOf } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { commentIssues } from '../../../src/lessons/format/comments/commentIssues.ts'
import { COURSE_FILE } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { incidentsIn } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { setTranslator, translator } from '../../../src/lessons/format/language/translator.ts'
import { isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { lineOfProblem, mediaIssue, mediaOf } from '../../../src/lessons/format/media/mediaOf.ts'
import { readCoursePages } from '../../../src/lessons/format/pages/coursePages.ts'
import { LIST_PAGES } from '../../../src/lessons/format/pages/siteNames.ts'
import { courseIssues, formatIssue } from '../../../src/lessons/format/rules/courseRules.ts'
import { IssueReporter, isProblem, type LessonIssue } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { tagIssues } from '../../../src/lessons/format/rules/tagRules.ts'
import { placeOf } from '../../../src/lessons/format/structure/evidence.ts'
import { auditAlgorithm } from '../../../src/lessons/run/algorithm/auditAlgorithm.ts'
import { cellIssues, challengeIssues, proofIssues } from '../../../src/lessons/run/auditLesson.ts'
import { figureIssues } from '../../../src/lessons/run/figure/auditFigures.ts'
import type { LessonResults } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { builtInExercises, listExercises } from '../../course/exercises/listExercises.ts'
import { newLessonRun, SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { readLessons } from '../../course/readLessons.ts'
import type { Io } from '../command.ts'
import { catalogIssues } from './catalogIssues.ts'
import { expectationIssues } from './expectationIssues.ts'

/** `owner` is the lesson or incident that a file of evidence or a catalog belongs to, or else the file itself. */
export interface OwnedIssue extends LessonIssue {
  readonly owner: string
}

/** Checks the files whose owner `isChecked`, without running anything, and in their original language. */
export function sourceIssues(isChecked: (owner: string) => boolean = () => true): OwnedIssue[] {
  const translation = translator()
  setTranslator(null)
  try {
    const course = currentCourse()
    const { lessons } = readLessons()
    const exercises = listExercises()
    const ids = [...exercises, ...builtInExercises()].map(({ id }) => id)
    // The commands that need an unreadable incident report it themselves.
    const read = catchError(CourseFileProblem, () => incidentsIn(course.folder))
    const { incidents = [], problems = [] } = read instanceof Error ? {} : read
    const tasks = exercises.filter(({ folder }) => dirname(folder) === join(course.folder, 'exercises'))
    const site = readCoursePages({ ...course, lessons, exercises, lists: Object.values(LIST_PAGES) })
    const issues = [
      ...courseIssues(course, ids, ({ file }) => isChecked(file)),
      ...problems.map(formatIssue),
      // Only `export --all` needs the pages.
      ...site.issues.map((issue) => ({ ...issue, isAdvice: true, isBroken: true })),
      ...site.sources.flatMap((file) => textIssues(file).filter(({ rule }) => rule !== 'image')),
      ...incidents.flatMap(({ file, ticket, debrief }) =>
        isChecked(file) ? textIssues(file, [ticket, debrief]) : [],
      ),
      ...tasks.flatMap((one) => (isChecked(taskFile(one)) ? textIssues(taskFile(one)) : [])),
    ]
    const placed = issues.map((issue) => {
      const lesson = lessons.find(({ file }) => file === issue.file)
      return { ...issue, ...placeOf(lesson ?? issue, issue.line), owner: issue.file }
    })
    return [...placed, ...catalogIssues(lessons, isChecked)].filter(({ owner }) => isChecked(owner))
  } finally {
    setTranslator(translation)
  }
}

export function taskFile({ folder }: { readonly folder: string }): string {
  return `exercises/${basename(folder)}/task.md`
}

/** Checks the Markdown of a file, or only its `passages`. */
function textIssues(file: string, passages?: readonly string[]): LessonIssue[] {
  const path = join(currentCourse().folder, relativePath(file))
  const source = readCourseText(path).replace(/\r\n?/g, '\n')
  const texts = (passages ?? [source.replace(/^---\n.*?\n---\n/s, '')]).map((markdown) => ({
    markdown,
    line: source.slice(0, Math.max(0, source.lastIndexOf(markdown))).split('\n').length,
  }))
  const report = new IssueReporter(file)
  const shown = texts.map((text) => ({ ...text, markdown: stripComments(text.markdown) }))
  const issues = mediaOf(shown, passages ? undefined : dirname(path)).problems.map((one) =>
    mediaIssue(report, lineOfProblem(one, source), one),
  )
  return [...issues, ...tagIssues(file, source, texts), ...commentIssues(file, source)]
}

/** Names the Markdown of other tools in a notebook, which no audit covers. */
export function notebookDialects(notebook: Lesson): string[] {
  const source = readCourseText(notebook.notebook!.path).replace(/\r\n?/g, '\n')
  const shown = mediaOf([{ markdown: stripComments(source) }])
    .problems.filter(({ kind, isMinor }) => kind === 'markdown' && !isMinor)
    .map((one) => ({ line: lineOfProblem(one, source), message: one.problem, remedy: one.remedy }))
  return [...commentIssues(notebook.file, source), ...shown]
    .sort((a, b) => a.line - b.line)
    .map(({ line, message, remedy }) => `${notebook.file}:${line}: ${message}; ${remedy}`)
}

/** Checks a lesson whose cells have run. `audit` also tries each claim's bugs, which takes much longer. */
export function runIssues(lesson: Lesson, { cells, variants }: LessonResults): LessonIssue[] {
  // An exception explains the other issues, whose remedies would only record it.
  const exceptions = exceptionsIn(lesson, { cells, variants })
  if (exceptions.length > 0) return exceptions
  // A cell that fails explains why its claims are unproven.
  const hasFailed = cells.some(({ problem }) => problem !== null)
  const issues = cells
    .filter(({ status }) => status !== 'idle')
    .flatMap((state) => [
      ...cellIssues(lesson, state, false, true),
      ...figureIssues(lesson, state, SESSION_INPUT, variants.get(state.cell.id)),
      ...proofIssues(lesson, state.cell, hasFailed ? [] : state.unproven),
    ])
  // Some lines of a card light only in a figure's run, so a card can't be checked before all of those.
  const hasRun = cells.every(({ cell, status }) => !isRun(cell) || status !== 'idle')
  const cards = (hasRun ? algorithmsOf(lesson) : []).flatMap(
    (cell) => auditAlgorithm(lesson, cell, { cells, variants }, SESSION_INPUT).issues,
  )
  // The runs that cells have saved stay on the kernel's thread.
  const parts = lesson.parts.filter((part) => part.kind === 'cell' && !/^\s*load\b/m.test(part.cell.source))
  return [
    ...issues,
    ...cards,
    ...expectationIssues(lesson, cells),
    ...challengeIssues({ ...lesson, parts }, newLessonRun(lesson)),
  ]
    .sort((a, b) => a.line - b.line)
    .map((issue) => ({ ...issue, ...placeOf(lesson, issue.line) }))
}

/** Lists each error of a handler once, at the line that threw it. A cell that names `NoThrow` expects one. */
export function exceptionsIn(lesson: Lesson, { cells, variants }: LessonResults): LessonIssue[] {
  const thrown = cells.flatMap(({ cell, figure }) => {
    if (cell.source.includes(NO_THROW)) return []
    const runs = [figure, ...Object.values(variants.get(cell.id) ?? {})]
    return runs.flatMap((run) => run?.thrown ?? []).map((error) => ({ cell, error }))
  })
  const issues = new Map<string, LessonIssue>()
  for (const { cell, error } of thrown) {
    const key = JSON.stringify(error)
    if (issues.has(key)) continue
    const { file, line } = error.sourceLine ?? placeOf(lesson, cell.line)
    const message = `${error.reason}, in the cell ${cell.id}`
    issues.set(key, new IssueReporter(file).issue(line, 'run', message, 'correct the handler'))
  }
  return [...issues.values()]
}

/** Returns the path of an issue's file in the course folder. */
export function relativePath(file: string): string {
  return file === COURSE_FILE || /^(?:pages\b|exercises\/)|\.[cm]?[jt]s$/.test(file)
    ? file
    : `lessons/${file}`
}

export function issueText({ file, line, message, remedy }: LessonIssue): string {
  return `${relativePath(file)}:${line}: ${message}; ${remedy}`
}

/** Prints the problems, for a command that publishes the course despite them, and returns their texts. */
export function warnOfProblems(io: Io, issues: readonly LessonIssue[]): string[] {
  const texts = issues.filter(isProblem).map(issueText)
  for (const text of texts) io.err(`${text}\n`)
  return texts
}
