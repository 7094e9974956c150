/**
 * Selects the files of a course that students receive. A file is withheld unless a rule includes it, so that
 * stray copies of a solution, notes and grades stay with the instructor. So do the comments in those files.
 */

import { existsSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, posix, resolve, sep } from 'node:path'
import { isMap, isSeq, parseDocument, visit } from 'yaml'
import { decodeLeniently, decodeText } from '../../../src/core/base/formats/decodeText.ts'
import { startFiles } from '../../../src/exercises/format/answerFiles.ts'
import { bundleChecks } from '../../../src/exercises/format/bundleChecks.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { checksFile, ExerciseProblem } from '../../../src/exercises/format/exerciseFolders.ts'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import { bundlePicture, PICTURE_FILE } from '../../../src/exercises/format/pictureFile.ts'
import { PRIVATE_CHECKS } from '../../../src/exercises/format/privateChecks.ts'
import { publicRenames, renamesFile, renamesText } from '../../../src/exercises/format/renames.ts'
import { chooseReference, linkToReference } from '../../../src/exercises/format/taskReference.ts'
import { STAGES_FILE } from '../../../src/host/app/exerciseNames.ts'
import { courseFileNames, hasCourseFile, readCourseText } from '../../../src/host/files/courseFiles.ts'
import { readPublicFile, stripYaml } from '../../../src/lessons/format/comments/fileComments.ts'
import {
  COURSE_FILE,
  type CourseFolder,
  lessonFiles,
  slugOf,
} from '../../../src/lessons/format/course/courseFolder.ts'
import { courseYamlText } from '../../../src/lessons/format/course/courseYaml.ts'
import { GLOSSARY_FILE } from '../../../src/lessons/format/glossary.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { filesOfLesson } from '../../../src/lessons/format/lessonSource.ts'
import { readCoursePages } from '../../../src/lessons/format/pages/coursePages.ts'
import { gettingStarted } from '../../../src/lessons/format/pages/gettingStarted.ts'
import { LIST_PAGES } from '../../../src/lessons/format/pages/siteNames.ts'
import { versionsFile } from '../../../src/lessons/format/problem/versionsFile.ts'
import { isPrivateFile, quotingCell } from '../../course/protocols/privateProtocols.ts'
import { stripCodeComments } from '../../course/publish/codeComments.ts'
import { courseMedia } from '../../course/publish/courseMedia.ts'
import type { PublicFiles } from '../../course/publish/publicFiles.ts'
import { readLessons } from '../../course/readLessons.ts'
import { publicCatalogs } from './publicCatalogs.ts'
import { publicGlossary, publicPackage, publicVersions } from './rewriteFiles.ts'

/** File contents by their path in the course, with forward slashes. */
export type HandoutFiles = ReadonlyMap<string, Uint8Array>

interface Selection {
  readonly files: HandoutFiles
  /** The course's files that the copy lacks. A folder from which nothing is copied is listed as one path. */
  readonly omitted: readonly string[]
}

/** The folders, apart from `exercises`, that files are copied from. */
export const PUBLIC_FOLDERS = ['lessons', 'protocols', 'pages']
const PUBLIC_FILES = /^(?:package\.json|(?:LICEN[CS]E|COPYING)(?:\.\w+)?)$/

/** The exercises that the course defines itself, and all of those that students get. */
interface Exercises {
  /** Includes drafts, whose solutions must stay private too. */
  readonly authored: readonly Exercise[]
  readonly published: readonly Exercise[]
}

/** Throws `ExerciseProblem` if a public check needs a file that students must not have. */
export function selectFiles(
  course: CourseFolder,
  { authored, published }: Exercises,
  target: string,
  generated: readonly (readonly [path: string, bytes: Uint8Array])[],
  protocols: PublicFiles,
): Selection {
  const root = course.folder
  const { lessons } = readLessons()
  const general = [
    ...courseFileNames(root).flatMap((name) => (PUBLIC_FILES.test(name) ? join(root, name) : [])),
    ...publicLessonFiles(course),
    ...protocols.readable,
    ...pageFiles(root, lessons, published, protocols.privateFiles),
  ]
  const own = authored.filter((one) => published.includes(one))
  const needed = own.flatMap((one) => publicFiles(one, root))
  const { images, refused } = courseMedia({
    lessons,
    exercises: own,
    incidents: practiceIncidents(),
  })
  const paths = [
    ...general.filter((path) => !isPrivateFile(root, path)),
    ...needed,
    ...images.map(({ path }) => join(root, path)),
  ]
  const starters = own.flatMap(startFiles).map(({ path }) => path)
  const isCheck = (path: string): boolean =>
    needed.includes(path) && !starters.includes(path) && !path.startsWith(join(root, 'protocols', sep))
  const files = new Map<string, Uint8Array>(
    paths.map((path) => [
      portablePath(root, path),
      isCheck(path) ? readCheckFile(path) : readPublicFile(path),
    ]),
  )
  const rewrite = (path: string, textOf: (bytes: Uint8Array) => string): void => {
    if (files.has(path)) files.set(path, Buffer.from(textOf(files.get(path)!)))
  }
  rewrite('package.json', publicPackage)
  rewrite(`lessons/${GLOSSARY_FILE}`, (bytes) => publicGlossary(bytes, lessons))
  for (const lesson of lessons)
    rewrite(`lessons/${versionsFile(lesson.file)}`, (bytes) => publicVersions(bytes, lesson))
  for (const exercise of own.filter((one) => existsSync(renamesFile(one))))
    files.set(portablePath(root, renamesFile(exercise)), Buffer.from(renamesText(publicRenames(exercise))))
  // An empty file replaces an unsafe image, because a missing one would fail the audit of the copy.
  for (const path of refused) if (files.has(path)) files.set(path, new Uint8Array())
  for (const [path, bytes] of generated) files.set(path, bytes)
  const quoting = lessons.filter((lesson) => quotingCell(lesson) !== undefined)
  for (const { file } of quoting) for (const name of filesOfLesson(file)) files.delete(`lessons/${name}`)
  const leftOut = quoting.map(({ id }) => id)
  const catalogs = [
    ...lessons.flatMap(({ id }) => (leftOut.includes(id) ? [] : id)),
    ...practiceIncidents().flatMap(({ id, file }) => (files.has(`lessons/${file}`) ? `incident-${id}` : [])),
  ]
  for (const [path, bytes] of publicCatalogs(catalogs)) files.set(path, bytes)
  files.set(COURSE_FILE, Buffer.from(publicCourseFile(course, leftOut)))
  const omitted = omittedBelow(root, '', [...files.keys()]).filter((path) => resolve(root, path) !== target)
  files.set('README.md', Buffer.from(readme(course, published, leftOut)))
  for (const { file, title, text } of [{}, ...own].map(chooseReference))
    files.set(file, Buffer.from(`# ${title}\n\n${text}`))
  for (const exercise of own) {
    const path = portablePath(root, join(exercise.folder, 'task.md'))
    files.set(path, Buffer.from(decodeText(files.get(path)!) + linkToReference(chooseReference(exercise))))
  }
  return { files: new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1))), omitted }
}

/** Returns the listed lessons, the glossary, and the files in `lessons/` that those lessons name. */
function publicLessonFiles(course: CourseFolder): readonly string[] {
  const folder = join(course.folder, 'lessons')
  const listed = lessonFiles(course).files.flatMap((one) =>
    one.folder === folder
      ? filesOfLesson(one.file)
          .map((name) => join(folder, name))
          .filter(existsSync)
      : [],
  )
  const texts = listed.map((path) => decodeText(readPublicFile(path)))
  const isNeeded = (path: string): boolean =>
    path === join(folder, GLOSSARY_FILE) ||
    (!path.endsWith('.md') && isNamedIn(texts, portablePath(folder, path)))
  return [...listed, ...filesBelow(folder).filter(isNeeded)]
}

/** Returns the pages, and the files that they link to. */
function pageFiles(
  folder: string,
  lessons: readonly Lesson[],
  exercises: readonly Exercise[],
  privateFiles: readonly string[],
): readonly string[] {
  const isPrivate = (file: string): boolean =>
    privateFiles.some((one) => existsSync(one) && realpathSync(one) === file)
  const lists = Object.values(LIST_PAGES)
  const { sources, files } = readCoursePages({ folder, lessons, exercises, lists, isPrivate })
  return [...sources, ...[...files.keys()].map((name) => name.replace(/^files\//, ''))].map((path) =>
    join(folder, path),
  )
}

/** Unlike a starter or a protocol, the code of checks and pictures is not for students to read. */
function readCheckFile(path: string): Uint8Array {
  if (!/\.[cm]?[jt]s$/.test(path)) return readPublicFile(path)
  return Buffer.from(stripCodeComments(readCourseText(path)))
}

/** Returns true if a text has this file name as a whole, not merely as the end or start of another name. */
function isNamedIn(texts: readonly string[], name: string): boolean {
  const pattern = new RegExp(`(?<![\\w.-])${RegExp.escape(name)}(?![\\w-]|\\.\\w)`)
  return name.includes('.') && texts.some((text) => pattern.test(text))
}

/** Returns the task, the starter, the scenarios, the picture, the public checks, and the files that these refer to. */
function publicFiles(exercise: Exercise, root: string): readonly string[] {
  const { folder, scenarios } = exercise
  const checks = checksFile(exercise)
  const inputsOf = (file: string): readonly string[] =>
    existsSync(file) ? bundleChecks(file).inputs.map((path) => resolve(dirname(file), path)) : []
  const imported = inputsOf(checks)
  const privateInputs = inputsOf(join(dirname(checks), PRIVATE_CHECKS))
  const isWithheld = (path: string): boolean => isPrivateFile(root, path) || !path.startsWith(root + sep)
  const secret = imported.find(isWithheld)
  if (secret !== undefined)
    throw new ExerciseProblem(
      folder,
      `the public checks import ${portablePath(folder, secret)}, which students don't receive`,
      `move what they need into another file in hidden/, or move those checks to hidden/${PRIVATE_CHECKS}`,
    )
  const picture = bundlePicture(exercise)?.files ?? []
  // Students receive no file in hidden/ except what the public checks need.
  const isHidden = (path: string): boolean => portablePath(root, path).includes('/hidden/')
  const leak = picture.find((path) => isWithheld(path) || (isHidden(path) && !imported.includes(path)))
  if (leak !== undefined)
    throw new ExerciseProblem(
      folder,
      `${PICTURE_FILE} imports ${portablePath(folder, leak)}, which students don't receive`,
      `move what it needs into ${PICTURE_FILE}`,
    )
  const texts = [exercise.task, ...imported.map((path) => decodeLeniently(readCheckFile(path)))]
  const isAttachment = (path: string): boolean =>
    !/\.[cm]?[jt]s$|\.md$/.test(path) &&
    !isPrivateFile(root, path) &&
    !privateInputs.includes(path) &&
    isNamedIn(texts, basename(path))
  return [
    ...['task.md', ...scenarios].map((name) => join(folder, name)),
    ...startFiles(exercise).map(({ path }) => path),
    ...imported,
    ...(exercise.kind === 'app' ? [join(folder, STAGES_FILE)] : []),
    ...picture,
    ...[join(dirname(checks), '__snapshots__', `${basename(checks)}.snap`)].filter(existsSync),
    ...filesBelow(folder).filter(isAttachment),
  ]
}

/**
 * Adds the id if it is missing, because it would otherwise follow the name of each student's folder, and
 * removes the references to files that the copy lacks.
 */
function publicCourseFile({ folder, id, title }: CourseFolder, leftOut: readonly string[]): string {
  const file = join(folder, COURSE_FILE)
  const text = hasCourseFile(file)
    ? stripYaml(courseYamlText(readCourseText(file)))
    : `title: ${JSON.stringify(title)}\n`
  const document = parseDocument(text)
  if (document.has('id') && !document.has('protocols') && !document.has('public')) return text
  document.set('id', id)
  document.delete('protocols')
  document.delete('public')
  const isKept = (item: unknown): boolean =>
    !leftOut.includes(slugOf(String(isMap(item) ? item.items[0]?.key : item)))
  visit(document, {
    Pair(_, { key, value }) {
      if (String(key) === 'lessons' && isSeq(value)) value.items = value.items.filter(isKept)
    },
  })
  return document.toString({ lineWidth: 0 })
}

function readme(
  { folder, title, assignments }: CourseFolder,
  exercises: readonly Exercise[],
  leftOut: readonly string[],
): string {
  const own = courseFileNames(join(folder, 'pages')).find((name) =>
    /^(?:\d+-)?getting-started\.md$/.test(name),
  )
  if (own !== undefined) return decodeText(readPublicFile(join(folder, 'pages', own)))
  const [assignment] = assignments ?? []
  return gettingStarted({
    course: title,
    lesson: readLessons().lessons.find(({ id }) => !leftOut.includes(id))?.id,
    exercise: assignment?.exercises[0]?.id ?? exercises[0]?.id,
    assignment: assignment?.id,
  })
}

/** Lists the files at or below `path`, following links but skipping dotfiles and installed packages. */
export function filesBelow(path: string, ancestors: readonly string[] = []): readonly string[] {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats?.isFile()) return [path]
  if (!stats?.isDirectory() || basename(path) === 'node_modules') return []
  const real = realpathSync(path)
  if (ancestors.includes(real)) return []
  return courseFileNames(path).flatMap((name) => filesBelow(join(path, name), [...ancestors, real]))
}

function omittedBelow(root: string, folder: string, included: readonly string[]): readonly string[] {
  return courseFileNames(join(root, folder)).flatMap((name) => {
    const path = posix.join(folder, name)
    if (included.includes(path) || name === 'node_modules') return []
    if (included.some((one) => one.startsWith(`${path}/`))) return omittedBelow(root, path, included)
    return statSync(join(root, path), { throwIfNoEntry: false })?.isDirectory() ? `${path}/` : path
  })
}
