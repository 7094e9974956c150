/** writeNew: writes the files that `new` creates into the course, and lists what is left to do. */

import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import process from 'node:process'
import { parseDocument } from 'yaml'
import { decodeText } from '../../../src/base/decodeText.ts'
import { plain } from '../../../src/base/view.ts'
import { wrapSpans } from '../../../src/draw/wrap.ts'
import { COURSE_FILE, lessonFiles } from '../../../src/lesson/courseFolder.ts'
import { currentCourse } from '../../../src/lesson/currentCourse.ts'
import { displayPath } from '../../../src/workspace/displayPath.ts'
import { programName } from '../../../src/workspace/programName.ts'
import { updateFile } from '../../../src/workspace/updateFile.ts'
import { UsageProblem } from '../../errors.ts'
import { EXIT, type Io, print } from '../command.ts'

/** Paths are relative to the folder of the course. */
interface NewFile {
  readonly path: string
  readonly text: string
}

/** Writes all files into the course, or none if one of them exists already. Returns their paths. */
export function writeNew(io: Io, files: readonly NewFile[]): readonly string[] {
  const { id, folder } = currentCourse()
  if (id === null && 'problem' in io.readFile(join(folder, 'src/README.md')))
    throw new UsageProblem(
      'lessons and exercises are written in a clone of the course, and this is the installed package',
      `clone the repository, run npm ci there, and then this command; or make a course of your own: ${programName()} new course FOLDER`,
    )
  // A link, as of "npm link", leads to a folder that stays.
  if (id !== null && realpathSync(folder).split(sep).includes('node_modules'))
    throw new UsageProblem(
      'this course is an installed package, and the next installation would delete what is new in it',
      'name the folder in which its author writes it: --course FOLDER',
    )
  return writeInto(io, folder, files)
}

/** The same for any folder. */
export function writeInto(io: Io, folder: string, files: readonly NewFile[]): readonly string[] {
  const existing = files.find(({ path }) => 'text' in io.readFile(join(folder, path)))
  if (existing !== undefined)
    throw new UsageProblem(`${existing.path} exists already`, 'nothing was written; choose another name')
  for (const { path, text } of files) io.writeFile(join(folder, path), text)
  return files.map(({ path }) => path)
}

export function printSteps(io: Io, files: readonly string[], what: string, steps: readonly string[]): number {
  print(io, [
    ...files.map((path) => plain(`wrote ${path}`)),
    ...(files.length === 0 ? [] : [plain('')]),
    ...wrapSpans(plain(`${what}Left to do, in this order:`), io.columns),
    ...steps.flatMap((step, i) =>
      wrapSpans(plain(step), io.columns, { first: plain(`${i + 1}. `), rest: plain('   ') }),
    ),
  ])
  return EXIT.good
}

/** The path as somebody in this folder would type it. */
export function shortPath(folder: string): string {
  const path = relative(process.cwd(), folder) || '.'
  return path.startsWith(join('..', '..')) ? displayPath(folder) : path
}

/**
 * Adds a lesson at the end of the list in `course.yaml`, unless the list has its name: it then takes the place of the lesson that
 * comes with splitbrain. Returns a sentence about it, which is empty if the course has no list.
 */
export function listLesson({ name, slug }: { readonly name: string; readonly slug: string }): string {
  const { folder, plan } = currentCourse()
  if (plan === null) return ''
  if (plan.some(({ lesson }) => lesson === name || lesson === slug))
    return `It takes the place of the lesson ${slug} that ${COURSE_FILE} lists. `
  const add = (text: string | null): string => {
    const document = parseDocument(text ?? '')
    document.addIn(['lessons'], document.createNode(name))
    const added = document.toString({ lineWidth: 0 }).replaceAll('\r\n', '\n')
    return text?.includes('\r\n') ? added.replaceAll('\n', '\r\n') : added
  }
  updateFile({ folder }, COURSE_FILE, add, new Date())
  return `It is the last lesson in ${COURSE_FILE}: move it to its place. `
}

/**
 * Adds an exercise to the front matter of the lesson that has its name. Returns false if the author has to do it.
 */
export function linkExercise(io: Io, exercise: { readonly name: string; readonly slug: string }): boolean {
  const course = currentCourse()
  const folder = join(course.folder, 'lessons')
  const own = lessonFiles(course).files.filter((one) => one.folder === folder)
  const found = own.find(({ file }) => file === `${exercise.name}.md`)
  if (found === undefined) return false
  const path = join(folder, found.file)
  const text = existsSync(path) ? decodeText(readFileSync(path)) : ''
  const linked = withExercise(text, exercise.slug)
  if (linked !== null && linked !== text) io.writeFile(path, linked)
  return linked !== null
}

/** Null if the field is written in a way that is left to the author. */
function withExercise(text: string, id: string): string | null {
  const [front] = /^---[ \t]*\r?\n[\s\S]*?\r?\n---/.exec(text) ?? []
  if (front === undefined) return null
  const list = /^exercises: *\[(.*)\]/m.exec(front)
  if (list === null) {
    if (/^exercises:/m.test(front)) return null
    return front.replace(/---$/, `exercises: [${id}]\n---`) + text.slice(front.length)
  }
  const ids = list[1]!.split(',').map((one) => one.trim())
  if (ids.includes(id)) return text
  const all = [...ids.filter((one) => one !== ''), id].join(', ')
  return front.replace(list[0], `exercises: [${all}]`) + text.slice(front.length)
}
