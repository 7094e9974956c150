/** The `new` command, which scaffolds a course, lesson, exercise or protocol without overwriting files. */

import { join } from 'node:path'
import { exerciseFolders } from '../../../src/exercise/exerciseFolders.ts'
import { currentCourse } from '../../../src/lesson/currentCourse.ts'
import { lessonNames } from '../../../src/lesson/lessonNames.ts'
import { packageRoot } from '../../../src/packageRoot.ts'
import { protocols } from '../../../src/protocols/index.ts'
import { nearest } from '../../../src/scenario/words.ts'
import { programName } from '../../../src/workspace/programName.ts'
import type { Protocol } from '../../../src/world/model.ts'
import { UsageProblem } from '../../errors.ts'
import type { CliCommand, Io } from '../command.ts'
import { newCourse, newProtocol } from './newCourse.ts'
import { exerciseFromProtocol } from './newFromProtocol.ts'
import { newLesson } from './newLesson.ts'
import { newVariant } from './newVariant.ts'
import { exerciseFiles, type Subject } from './templates/exercise.ts'
import { linkExercise, printSteps, writeNew } from './writeNew.ts'

export const newFiles: CliCommand = {
  usage: 'new <kind> <name>',
  says: 'for authors: create an exercise or a lesson, such as: new exercise 14-leases. "new course FOLDER" creates a course of your own, "new protocol NAME" a protocol in it, and "new variant EXERCISE" a copy of a built-in exercise to change for grading',
  summary: 'for authors: create a lesson, an exercise or a course',
  options: [
    [
      '--protocol <name>',
      'generate the lesson or exercise from this protocol; learners implement its roles, and its properties become checks',
    ],
  ],
  choosesCourse: ([kind]) => kind === 'course',
  run(io, [kind, word], options) {
    if (kind === 'course') return newCourse(io, word!)
    if (kind === 'variant') return newVariant(io, word!)
    if (kind === 'protocol') return newProtocol(io, word!)
    const subject = parseName(withNumber(word!))
    const protocol = typeof options['protocol'] === 'string' ? protocolByName(options['protocol']) : null
    switch (kind) {
      case 'exercise':
        return protocol === null ? newExercise(io, subject) : newFromProtocol(io, subject, protocol)
      case 'lesson':
        return newLesson(io, subject, protocol)
      default:
        throw new UsageProblem(
          `new creates a course, a protocol, a lesson, an exercise or a variant, not "${kind}"`,
          `try: ${programName()} new exercise ${subject.name}, or: ${programName()} new lesson ${subject.name}`,
        )
    }
  },
}

/**
 * Adds a number prefix to a name that lacks one. The prefix is optional only in an instructor's course. A
 * lesson and an exercise with the same name share a number. Any other name gets the next number after the
 * highest one in use, counting the built-in lessons.
 */
function withNumber(word: string): string {
  const course = currentCourse()
  if (course.id === null || !/^[a-z][a-z0-9-]*$/.test(word)) return word
  const own = [
    ...lessonNames(join(course.folder, 'lessons')),
    ...exerciseFolders(join(course.folder, 'exercises')),
  ]
  const same = own.find(({ id }) => id === word)
  const numbers = [...own, ...lessonNames(join(packageRoot(), 'lessons'))].map(({ number }) => Number(number))
  const number = same?.number ?? String(Math.max(...numbers) + 1).padStart(2, '0')
  return `${number}-${word}`
}

function parseName(name: string) {
  const [, slug] = /^\d\d-([a-z][a-z0-9]*(?:-[a-z0-9]+)*)$/.exec(name) ?? []
  if (slug === undefined)
    throw new UsageProblem(
      `"${name}" is not a valid name: use two digits, a dash, and a slug of lowercase letters, digits and dashes`,
      'such as 14-leases; an exercise has the number of its lesson',
    )
  const words = slug.replaceAll('-', ' ')
  return { name, slug, title: words[0]!.toUpperCase() + words.slice(1) }
}

function protocolByName(word: string): Protocol {
  const found = protocols.find(({ name }) => name === word.toLowerCase())
  if (found !== undefined) return found
  const near = nearest(
    word,
    protocols.map(({ name }) => name),
  )
  throw new UsageProblem(
    `there is no protocol named "${word}"`,
    near === null ? `${programName()} repl, then: help cluster` : `did you mean ${near}?`,
  )
}

async function newFromProtocol(io: Io, subject: Subject, protocol: Protocol): Promise<number> {
  const folder = join('exercises', subject.name)
  const { files, steps } = await exerciseFromProtocol(io, subject, protocol)
  return printSteps(
    io,
    writeFiles(io, folder, files),
    `Generated from ${protocol.name}. The checks expect the behavior that it showed in a few runs. `,
    [...steps, ...lastSteps(io, subject)],
  )
}

function newExercise(io: Io, subject: Subject): number {
  const folder = join('exercises', subject.name)
  const files = writeFiles(io, folder, exerciseFiles(subject))
  return printSteps(io, files, 'This is a complete example exercise for you to adapt. ', [
    `${folder}/task.md: describe what the learner implements and what the checks expect`,
    `${folder}/hidden/solution.ts: write the solution; ${folder}/start.ts: leave out what the learner should find`,
    `${folder}/hidden/checks.test.ts: write the checks, and a wrong answer for each in hidden/wrong.md`,
    `${folder}/hidden/right.md: write a correct answer that differs from the solution`,
    ...lastSteps(io, subject),
  ])
}

/** Links the exercise to its lesson, if there is one, and returns the final to-do items. */
function lastSteps(io: Io, exercise: Pick<Subject, 'name' | 'slug'>): string[] {
  const { slug } = exercise
  return [
    ...(linkExercise(io, exercise)
      ? []
      : [`add ${slug} to "exercises" in its lesson, and set "lesson" in task.md`]),
    `run: ${programName()} audit ${slug}`,
    `run: ${programName()} audit ${slug} --mutate`,
  ]
}

/** Writes the files into the folder and returns their paths. */
function writeFiles(io: Io, folder: string, texts: { readonly [path: string]: string }): readonly string[] {
  return writeNew(
    io,
    Object.entries(texts).map(([path, text]) => ({ path: join(folder, path), text })),
  )
}
