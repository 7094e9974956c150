/** Statically checks a course's `course.yaml`, lessons and glossary. */

import { existsSync } from 'node:fs'
import { join, parse } from 'node:path'
import { readCourseText } from '../../../host/files/courseFiles.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { type Course, loadLessonsOf } from '../course/course.ts'
import {
  COURSE_FILE,
  type CourseFolder,
  CourseProblem,
  idOf,
  lessonFiles,
  slugOf,
  unlistedLessons,
} from '../course/courseFolder.ts'
import { GLOSSARY_FILE, readGlossary, type Term } from '../glossary.ts'
import { INCIDENTS } from '../incident/incident.ts'
import { cellsOf, type Lesson } from '../lesson.ts'
import { lessonNames } from '../lessonNames.ts'
import type { LessonProblem } from '../parseLesson.ts'
import { assignmentIssues } from './assignmentRules.ts'
import { IssueReporter, type LessonIssue } from './lessonIssue.ts'
import { claimIssues, lessonIssues } from './lessonRules.ts'
import { pathIssues } from './pathRules.ts'

/**
 * Returns all issues in a course. `exercises` lists the exercise ids that lessons may refer to. Built-in
 * lessons included in an instructor's course are not checked again, and nor are those that `isChecked` rejects.
 */
export function courseIssues(
  course: CourseFolder,
  exercises: readonly string[],
  isChecked: (lesson: Lesson) => boolean = () => true,
): readonly LessonIssue[] {
  const { lessons, problems, texts } = loadLessonsOf(course)
  const builtIn = join(packageRoot(), 'lessons')
  const others =
    course.id === null ? [] : lessonNames(builtIn).filter((one) => !lessons.some(({ id }) => id === one.id))
  const own = ownLessons(course, lessons)
  return [
    ...planIssues(course, lessons),
    ...shuffleIssues(course, lessons),
    ...pathIssues(course, lessons),
    ...assignmentIssues(course.assignments ?? [], exercises),
    ...problems.map(formatIssue),
    ...own.filter(isChecked).flatMap((lesson) =>
      lessonIssues(lesson, texts[lesson.file]!, {
        lessons,
        builtIn: lessons.filter((one) => !own.includes(one)),
        others,
        exercises,
        folder: join(course.folder, 'lessons'),
        allowsLongLines: course.id !== null,
      }),
    ),
    ...claimIssues(lessons),
    ...ownGlossaryIssues(course, [...lessons, ...others]),
  ]
}

/** Returns the lessons whose files are in the course's own folder. */
export function ownLessons(course: CourseFolder, lessons: Course['lessons']): readonly Lesson[] {
  const folder = join(course.folder, 'lessons')
  const own = lessonFiles(course).files.filter((one) => one.folder === folder)
  return lessons.filter(({ file }) => own.some((one) => one.file === file))
}

/** Converts a parse error to an issue. Most parser messages end with a remedy after a semicolon. */
export function formatIssue({ file, line, reason }: LessonProblem): LessonIssue {
  const [says = '', ...remedy] = reason.split('; ')
  const page = file.startsWith(`${INCIDENTS}/`) ? 'incident-format' : 'lesson-format'
  const fallback = `see "splitbrain manual reference/${page}"`
  return { file, line, rule: 'format', message: says, remedy: remedy.join('; ') || fallback }
}

function planIssues(course: CourseFolder, lessons: readonly Lesson[]): readonly LessonIssue[] {
  const plan = course.plan ?? []
  const report = new IssueReporter(COURSE_FILE)
  const dated = plan.filter(({ date }) => date !== null)
  const own = ownLessons(course, lessons)
  const { missing, repeated } = lessonFiles(course)
  return [
    ...missing.map(({ lesson, line, near }) =>
      report.issue(
        line,
        'course',
        `there is no lesson "${lesson}"`,
        near === null ? `create it with "new lesson ${lesson}"` : `did you mean ${near}?`,
      ),
    ),
    ...repeated.map(({ lesson, line }) =>
      report.issue(line, 'course', `"${lesson}" is listed twice`, 'remove one of the two'),
    ),
    ...dated
      .filter(({ date }, i) => i > 0 && date! < dated[i - 1]!.date!)
      .map(({ lesson, line }) =>
        report.advice(
          line,
          'course',
          `"${lesson}" is taken before the lesson above it`,
          'correct the date, or the order',
        ),
      ),
    ...plan.flatMap(({ lesson: name, line }) => {
      const lesson = lessons.find(({ id, number }) => [id, `${number}-${id}`].includes(name))
      if (lesson === undefined || own.includes(lesson)) return []
      return lesson.needs
        .filter((id) => !lessons.slice(0, lessons.indexOf(lesson)).some((one) => one.id === id))
        .map((id) =>
          report.advice(
            line,
            'needs',
            `"${lesson.id}" builds on "${id}", which the class has not taken by then`,
            `add "- ${id}" above this line, or leave it out if the class knows it`,
          ),
        )
    }),
    ...listingAdvice(unlistedLessons(course), lessons).map(([file, remedy]) =>
      report.advice(1, 'course', `lessons/${file} is not in the course`, remedy),
    ),
  ]
}

/** A file with another kind of name needs an unused number and id first, or listing it would break the course. */
function listingAdvice(
  files: readonly string[],
  lessons: readonly Lesson[],
): [file: string, remedy: string][] {
  const taken = [...lessons, ...lessonNames(join(packageRoot(), 'lessons'))]
  const ids = new Set([...taken.map(({ id }) => id), ...files.filter(isWellNamed).map(slugOf)])
  const numbers = [...taken.map(({ number }) => number), ...files.filter(isWellNamed)]
  let number = Math.max(...numbers.map((one) => Number.parseInt(one, 10)))
  return files.map((file) => {
    if (isWellNamed(file)) return [file, `add "- ${parse(file).name}" to "lessons", where the class takes it`]
    number++
    const slug = idOf(parse(file).name.replace(/^(?:\d*(?:[\W_]|$))+/, '') || 'notes')
    const id = ids.has(slug) ? `${slug}-${number}` : slug
    ids.add(id)
    return [
      file,
      `rename it to lessons/${number}-${id}.md, give it front matter with a "title", and add "- ${number}-${id}" to "lessons"`,
    ]
  })
}

const isWellNamed = (file: string): boolean => /^\d{2,}-[a-z0-9-]+\.md$/.test(file)

function shuffleIssues(
  { shuffle, folder }: CourseFolder,
  lessons: readonly Lesson[],
): readonly LessonIssue[] {
  const isUndecided = lessons
    .flatMap(cellsOf)
    .some((cell) => cell.kind === 'predict' && cell.shuffle === undefined)
  if (shuffle !== undefined || !isUndecided) return []
  const message = 'predictions show their options in the written order, so position can give the answer away'
  const remedy = existsSync(join(folder, COURSE_FILE))
    ? 'add "shuffle: true", or "shuffle: false" to keep that order'
    : 'create this file with the lines "title: TITLE" and "shuffle: true"'
  return [{ file: COURSE_FILE, line: 1, rule: 'course', message, remedy, isAdvice: true }]
}

function ownGlossaryIssues(
  { folder }: CourseFolder,
  lessons: readonly Pick<Lesson, 'id'>[],
): readonly LessonIssue[] {
  const file = join(folder, 'lessons', GLOSSARY_FILE)
  if (folder === packageRoot() || !existsSync(file)) return []
  const text = readCourseText(file)
  const known = lessons.map(({ id }) => id)
  try {
    const terms = readGlossary().filter(({ term }) => lineOfTerm(text, term) > 0)
    return glossaryIssues(text, terms, known)
  } catch (error) {
    if (!(error instanceof CourseProblem)) throw error
    return [{ file: GLOSSARY_FILE, line: 1, rule: 'glossary', message: error.reason, remedy: error.next }]
  }
}

function lineOfTerm(text: string, term: string): number {
  return text.split(/\r?\n/).findIndex((line) => line.replace(/^- *term: *|["']/g, '').trim() === term) + 1
}

/**
 * Checks that the terms are unique and sorted, that each has a one-sentence definition, and that the lessons
 * they refer to exist.
 */
export function glossaryIssues(
  text: string,
  terms: readonly Term[],
  lessons: readonly string[],
): readonly LessonIssue[] {
  const report = new IssueReporter(GLOSSARY_FILE)
  const issues: LessonIssue[] = []
  for (const { term, says, lessons: named } of terms) {
    const line = lineOfTerm(text, term)
    const add = (message: string, remedy: string): void => {
      issues.push(report.issue(line, 'glossary', `"${term}" ${message}`, remedy))
    }
    if (!/^[A-Z].*\.$/.test(says) || /[.!?] /.test(says))
      add(
        'is not explained in one sentence',
        'begin with a capital letter, end with a full stop, and have no other',
      )
    if (named.length === 0) add('names no lesson', 'add the lesson that introduces it: lessons: [ID]')
    if (new Set(named).size < named.length) add('names a lesson twice', 'remove one of the two')
    for (const id of named)
      if (!lessons.includes(id)) add(`names the lesson "${id}", which does not exist`, 'correct its id')
  }
  const words = [...text.matchAll(/^- *term: *(.+?)\s*$/gm)].map(([, word]) =>
    word!.replace(/^["']|["']$/g, ''),
  )
  for (const [i, word] of words.entries()) {
    const before = words[i - 1]?.toLowerCase() ?? ''
    if (word.toLowerCase() > before || i === 0) continue
    const message = word.toLowerCase() === before ? 'appears twice' : `comes after "${words[i - 1]}"`
    const remedy = 'keep the order of the alphabet, with each word once'
    issues.push(report.issue(lineOfTerm(text, word), 'glossary', `"${word}" ${message}`, remedy))
  }
  return issues
}
