/** Reads a course folder, which holds lessons, exercises, protocols and an optional `course.yaml`. */

import { existsSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { isMap, isScalar, isSeq, LineCounter, type Node, parseDocument } from 'yaml'
import { yamlProblem } from '../../../core/base/yaml/yamlProblem.ts'
import { nearest } from '../../../core/scenario/words.ts'
import {
  courseFileNames,
  hasCourseFile,
  inNumberOrder,
  readCourseText,
} from '../../../host/files/courseFiles.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { tryReadTree } from '../../../host/files/tryRead.ts'
import { IGNORED_COURSE_FIELDS } from '../../../migrations/courseFields.ts'
import { languageNamed } from '../language/languageWords.ts'
import type { Assignment } from './assignments.ts'
import { courseYamlText, isDate, textOf } from './courseYaml.ts'
import { parseAssignments } from './parseAssignments.ts'
import { type PlannedPath, parsePaths } from './parsePaths.ts'
import { type ProtocolAccess, parseProtocolAccess } from './parseProtocolAccess.ts'
import type { Field, Source } from './yamlSource.ts'

export interface CourseFolder {
  /** The name of the course's subfolder in a workspace. Null for the built-in course, which uses the root. */
  readonly id: string | null
  readonly title: string
  readonly folder: string
  /** The language in which the course opens, unless the learner has chosen one. */
  readonly language?: string
  /** Whether the options of predictions are shuffled, in built-in lessons too. If unset, they aren't. */
  readonly shuffle?: boolean
  /** Whether a mistake in what readers see fails the audit too. */
  readonly strict?: boolean
  /** The lessons in course order, or null to use all lessons in the folder, ordered by number. */
  readonly plan: readonly PlannedLesson[] | null
  /** The paths that `course.yaml` defines. */
  readonly paths?: readonly PlannedPath[]
  /** The assignments that `course.yaml` defines. */
  readonly assignments?: readonly Assignment[]
  readonly protocols?: ProtocolAccess
  /** The paths of other files that students may read although they give away a solution. */
  readonly public?: readonly string[]
}

/**
 * An entry in the lesson list of `course.yaml`. It names either a lesson of this course or a built-in one.
 */
interface PlannedLesson {
  readonly lesson: string
  /** The date on which the lesson is taught, such as `2027-02-15`, or null if none is given. */
  readonly date: string | null
  /** The 1-based line number in `course.yaml`. */
  readonly line: number
}

/** Thrown if `course.yaml` is invalid or a folder is not a course. */
export class CourseProblem extends Error {
  override readonly name = 'CourseProblem'
  constructor(
    /** The location of the problem: a file and line, or a folder. */
    readonly place: string,
    readonly reason: string,
    readonly next: string,
  ) {
    super(`${place}: ${reason}`)
  }
}

export const COURSE_FILE = 'course.yaml'

/** Returns the built-in course. */
export function builtInCourse(): CourseFolder {
  return {
    id: null,
    title: 'Splitbrain',
    folder: packageRoot(),
    shuffle: true,
    plan: null,
  }
}

/**
 * Reads the course in `folder`. `course.yaml` is optional if the folder contains `lessons/`. Throws
 * `CourseProblem` if the course is invalid.
 */
export function readCourseFolder(folder: string): CourseFolder {
  if (folder === packageRoot()) return builtInCourse()
  const file = join(folder, COURSE_FILE)
  if (hasCourseFile(file)) return parseCourse(folder, courseYamlText(readCourseText(file)))
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new CourseProblem(folder, 'there is no such folder', 'create a course with: new course FOLDER')
  if (!existsSync(join(folder, 'lessons')))
    throw new CourseProblem(
      folder,
      `this folder is not a course: it contains neither ${COURSE_FILE} nor lessons/`,
      'name the folder that contains them, or create a course with: new course FOLDER',
    )
  return { id: idOf(basename(folder)), title: basename(folder), folder, plan: null }
}

/**
 * Reduces a name to lowercase letters, digits and dashes, so that it is safe to use as a folder name on any
 * platform.
 */
export function idOf(name: string): string {
  const id = name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
  return id === '' ? 'course' : id
}

const FIELDS = [
  'title',
  'id',
  'language',
  'shuffle',
  'strict',
  'lessons',
  'paths',
  'assignments',
  'protocols',
  'public',
]

function parseCourse(folder: string, text: string): CourseFolder {
  const counter = new LineCounter()
  const document = parseDocument(text, { lineCounter: counter })
  const lineOf = (node: unknown): number => {
    const range = (node as Node | null)?.range
    return range ? counter.linePos(range[0]).line : 1
  }
  const problem = (line: number, message: string, next: string): CourseProblem =>
    new CourseProblem(`${join(folder, COURSE_FILE)}:${line}`, message, next)
  const [error] = document.errors
  if (error !== undefined)
    throw problem(
      counter.linePos(error.pos[0]).line,
      `invalid YAML: ${yamlProblem(error)}`,
      'correct this line',
    )
  const { contents } = document
  if (!isMap(contents))
    throw problem(1, 'the file has no fields', 'start it with a line such as title: Distributed systems')
  const fields = new Map(contents.items.map(({ key, value }) => [String(key), { key, value }]))
  for (const [name, { key }] of fields)
    if (!FIELDS.includes(name) && !IGNORED_COURSE_FIELDS.includes(name)) {
      const near = nearest(name, FIELDS)
      throw problem(
        lineOf(key),
        `"${name}" is not a field`,
        near === null ? `the valid fields are ${FIELDS.join(', ')}` : `write ${near}:`,
      )
    }
  const stringField = (name: string): string | null => {
    const field = fields.get(name)
    if (field === undefined) return null
    const value = isScalar(field.value) ? field.value.value : null
    if (typeof value === 'string' || typeof value === 'number') return String(value)
    throw problem(
      lineOf(field.key),
      `"${name}" needs a text value`,
      `write it on the same line, as in ${name}: ...`,
    )
  }
  const title = stringField('title')
  if (title === null)
    throw problem(1, 'the course has no title', 'add a line such as title: Distributed systems')
  const id = stringField('id') ?? idOf(basename(folder))
  if (id !== idOf(id))
    throw problem(
      lineOf(fields.get('id')?.key),
      `the id "${id}" names a folder in each workspace, so it may contain only lowercase letters, digits and dashes`,
      `write id: ${idOf(id)}`,
    )
  const written = stringField('language')
  const language = written === null ? undefined : languageNamed(written)
  if (language === null)
    throw problem(
      lineOf(fields.get('language')?.key),
      `"${written}" is not a language`,
      'write a tag such as language: zh-CN',
    )
  const shuffle = booleanOf(fields.get('shuffle'), { lineOf, problem })
  const strict = booleanOf(fields.get('strict'), { lineOf, problem })
  const access = fields.get('protocols')
  const allowed = fields.get('public')
  const settings = {
    ...(language && { language }),
    ...(shuffle !== undefined && { shuffle }),
    ...(strict && { strict }),
    ...(access && { protocols: parseProtocolAccess(access, folder, { lineOf, problem }) }),
    ...(allowed && { public: pathsOf(allowed, { lineOf, problem }) }),
  }
  const paths = parsePaths(fields.get('paths'), { lineOf, problem })
  const assignments = parseAssignments(fields.get('assignments'), { lineOf, problem })
  const list = fields.get('lessons')
  if (list === undefined) return { id, title, folder, ...settings, paths, assignments, plan: null }
  if (!isSeq(list.value))
    throw problem(
      lineOf(list.key),
      '"lessons" is not a list',
      'write each lesson on its own line after a dash, or omit the field to include every lesson in the folder',
    )
  const plan = list.value.items.map((item): PlannedLesson => {
    const line = lineOf(isMap(item) ? item.items[0]?.key : item)
    if (isScalar(item) && item.value !== null) return { lesson: String(item.value), date: null, line }
    const [pair, ...more] = isMap(item) ? item.items : []
    const date = isScalar(pair?.value) ? String(pair.value.value) : ''
    if (pair === undefined || more.length > 0)
      throw problem(
        line,
        'this entry must name exactly one lesson',
        'write "- LESSON", or "- LESSON: 2027-02-15" to add a date',
      )
    if (!isDate(date))
      throw problem(line, `"${date}" is not a date`, `write it as year-month-day: - ${pair.key}: 2027-02-15`)
    return { lesson: String(pair.key), date, line }
  })
  return { id, title, folder, ...settings, paths, assignments, plan }
}

function pathsOf({ key, value }: Field, source: Source): readonly string[] {
  if (isSeq(value)) return value.items.map((item) => textOf({ key: item, value: item }, 'a path', source))
  throw source.problem(source.lineOf(key), `"${key}" is not a list`, `write ${key}: [pages/answer.ts]`)
}

/** Also accepts `yes` and `no`, as a cell does. */
function booleanOf(field: Field | undefined, { lineOf, problem }: Source): boolean | undefined {
  if (field === undefined) return undefined
  const value = isScalar(field.value) ? String(field.value.value) : ''
  if (['true', 'yes'].includes(value)) return true
  if (['false', 'no'].includes(value)) return false
  throw problem(lineOf(field.key), `"${field.key}" must be true or false`, `write ${field.key}: true`)
}

/** The location of a lesson file. */
export interface LessonFile {
  readonly file: string
  readonly folder: string
  readonly date: string | null
}

/** A lesson that is listed in `course.yaml` but does not exist. */
interface MissingLesson extends PlannedLesson {
  /** The id of a lesson with a similar name, to offer as a suggestion. */
  readonly near: string | null
}

/** Lists the lesson files in course order, without reading them. */
export function lessonFiles({ folder, plan }: CourseFolder): {
  readonly files: readonly LessonFile[]
  readonly missing: readonly MissingLesson[]
  /** Duplicate entries in `course.yaml`. */
  readonly repeated: readonly PlannedLesson[]
} {
  const own = filesIn(join(folder, 'lessons'))
  if (plan === null) return { files: own, missing: [], repeated: [] }
  const all = [...own, ...filesIn(join(packageRoot(), 'lessons'))]
  const files: LessonFile[] = []
  const missing: MissingLesson[] = []
  const repeated: PlannedLesson[] = []
  for (const planned of plan) {
    const { lesson, date } = planned
    const found = all.find(({ file }) => [file, nameOf(file), slugOf(file)].includes(lesson))
    if (found !== undefined) {
      if (files.some(({ file }) => file === found.file)) repeated.push(planned)
      else files.push({ ...found, date })
    } else
      missing.push({
        ...planned,
        near: nearest(
          lesson.replace(/^\d+-/, ''),
          all.map(({ file }) => slugOf(file)),
        ),
      })
  }
  return { files, missing, repeated }
}

/** Returns the Markdown files below an instructor's `lessons/` that the course doesn't use, except its guides. */
export function unlistedLessons(course: CourseFolder): readonly string[] {
  if (course.id === null) return []
  const { files } = lessonFiles(course)
  return tryReadTree(join(course.folder, 'lessons'))
    .filter((file) => /\.(?:md|markdown)$/i.test(file))
    .filter((file) => !/^(?:evidence|incidents)\/|\b(?:README|LICEN[CS]E)\./i.test(file))
    .filter((file) => !files.some((listed) => listed.file === file))
    .sort(new Intl.Collator('en', { numeric: true }).compare)
}

/** Lists the lesson files in a folder, in course order. */
export function filesIn(folder: string): readonly LessonFile[] {
  const files = inNumberOrder(courseFileNames(folder)).filter(isLessonFile)
  const ordered = folder === join(packageRoot(), 'lessons') ? withReviewLast(files) : files
  return ordered.map((file) => ({ file, folder, date: null }))
}

export const FINAL_REVIEW = '34-claims-court.md'

/** Moves the built-in course's final review to the end, because later lessons have higher numbers. */
export function withReviewLast(files: readonly string[]): readonly string[] {
  const rank = (file: string): number => Number(file === FINAL_REVIEW)
  return files.toSorted((a, b) => rank(a) - rank(b))
}

/** Returns true for Markdown files other than guides such as `README.md`, which have uppercase names. */
export function isLessonFile(file: string): boolean {
  return file.endsWith('.md') && !/^[A-Z]+\.md$/.test(file)
}

/** Strips the extension, leaving a name such as `09-two-phase-commit`. */
const nameOf = (file: string): string => file.replace(/\.md$/, '')
/** Strips the number and extension, leaving a slug such as `two-phase-commit`. */
export const slugOf = (file: string): string => nameOf(file).replace(/^\d+-/, '')
