/** The `new` command, which scaffolds a course, lesson, exercise or protocol without overwriting files. */

import { join } from 'node:path'
import { protocols } from '../../../src/core/protocols/index.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { UsageProblem } from '../../errors.ts'
import type { CliCommand, Io } from '../command.ts'
import { explore, settings } from '../run/search.ts'
import { newCourse, newProtocol } from './newCourse.ts'
import { exerciseFromProtocol } from './newFromProtocol.ts'
import { newIncident } from './newIncident.ts'
import { newLesson } from './newLesson.ts'
import { newVariant } from './newVariant.ts'
import { nextFreeNumber, numberFor } from './numberFor.ts'
import type { SearchRequest } from './searchRequest.ts'
import { exerciseFiles, type Subject } from './templates/exercise.ts'
import { withLies } from './withLies.ts'
import { linkExercise, printSteps, requireNew, writeNew } from './writeNew.ts'

const SEARCH_OPTIONS = explore.options!.filter(([flag]) =>
  /^--(?:after|crashes|drops|dups|timeouts|may-crash|byzantine|lies|states) /.test(flag),
)

export const newFiles: CliCommand = {
  usage: 'new <kind> <name>',
  says: 'for authors: create an exercise or a lesson, such as: new exercise 46-tickets. "new course FOLDER" creates a course of your own, "new protocol NAME" a protocol in it, "new incident NAME" an incident, and "new variant EXERCISE" a copy of a built-in exercise to change for grading',
  summary: 'for authors: create a lesson, an exercise or a course',
  options: [
    [
      '--protocol <name>',
      'generate the lesson, exercise or incident from this protocol; its properties become checks, and its faulty variants become controls and suspects',
    ],
    ['--card', "with --protocol, also draft the lesson's algorithm card"],
    ...SEARCH_OPTIONS,
  ],
  choosesCourse: ([kind]) => kind === 'course',
  run(io, [kind, word], options) {
    const takesNoProtocol = ['course', 'protocol', 'variant'].includes(kind!)
    if (options['protocol'] !== undefined && takesNoProtocol)
      io.err(`--protocol applies only to a lesson, an exercise or an incident, so new ${kind} ignores it.\n`)
    const words = settings(SEARCH_OPTIONS, options)
    if (words.length > 0 && (options['protocol'] === undefined || takesNoProtocol))
      throw new UsageProblem(
        `--${words[0]!.split('=')[0]} guides the search of a protocol`,
        `use it as in: ${programName()} new ${takesNoProtocol ? 'lesson' : kind} NAME --protocol PROTOCOL`,
      )
    const hasCard = options['card'] === true
    if (hasCard && (kind !== 'lesson' || options['protocol'] === undefined))
      throw new UsageProblem(
        '--card drafts the card of a lesson about a protocol',
        `use it as in: ${programName()} new lesson NAME --protocol PROTOCOL --card`,
      )
    if (kind === 'course') return newCourse(io, word!)
    if (kind === 'variant') return newVariant(io, word!)
    if (kind === 'protocol') return newProtocol(io, word!)
    const protocol = typeof options['protocol'] === 'string' ? protocolByName(options['protocol']) : null
    const request = protocol && {
      protocol,
      after: String(options['after'] ?? '')
        .split(';')
        .map((line) => line.trim())
        .filter(Boolean),
      budgets: words.filter((one) => !one.startsWith('after=')),
    }
    if (kind === 'incident') return newIncident(io, word!, request)
    const subject = parseName(withNumber(word!))
    switch (kind) {
      case 'exercise':
        return request === null ? newExercise(io, subject) : newFromProtocol(io, subject, request)
      case 'lesson':
        return newLesson(io, subject, request, hasCard)
      default:
        throw new UsageProblem(
          `new creates a course, a protocol, a lesson, an exercise, an incident or a variant, not "${kind}"`,
          `try: ${programName()} new exercise ${subject.name}, or: ${programName()} new lesson ${subject.name}`,
        )
    }
  },
}

/** Adds a number to a name that lacks one. The number is optional only in an instructor's course. */
function withNumber(word: string): string {
  return currentCourse().id === null || !/^[a-z][a-z0-9-]*$/.test(word) ? word : `${numberFor(word)}-${word}`
}

function parseName(name: string): Subject {
  const [, slug] = /^\d{2,}-([a-z][a-z0-9]*(?:-[a-z0-9]+)*)$/.exec(name) ?? []
  if (slug === undefined)
    throw new UsageProblem(
      `"${name}" is not a valid name: use at least two digits, a dash, and a slug of lowercase letters, digits and dashes`,
      `such as ${nextFreeNumber()}-tickets; an exercise has the number of its lesson`,
    )
  const words = slug.replaceAll('-', ' ')
  return { name, slug, title: words[0]!.toUpperCase() + words.slice(1) }
}

function protocolByName(word: string): Protocol {
  const found = protocols.find(({ name }) => name === word.toLowerCase())
  if (found !== undefined) return found
  const names = protocols.map(({ name }) => name)
  const next = suggest(word, names, `${programName()} repl, then: help cluster`)
  throw new UsageProblem(`there is no protocol named "${word}"`, next)
}

async function newFromProtocol(io: Io, subject: Subject, request: SearchRequest): Promise<number> {
  const folder = join('exercises', subject.name)
  // Generating is slow, so find out first whether the result can be written.
  requireNew(io, [join(folder, 'task.md')])
  const { files, notes, steps } = await exerciseFromProtocol(io, subject, await withLies(io, request))
  return printSteps(
    io,
    writeFiles(io, folder, files),
    [`Generated from ${request.protocol.name}.`, ...notes, ''].join(' '),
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
    `find bugs that the checks miss: ${programName()} audit ${slug} --mutate`,
  ]
}

/** Writes the files into the folder and returns their paths. */
function writeFiles(io: Io, folder: string, texts: { readonly [path: string]: string }): readonly string[] {
  const files = Object.entries(texts).map(([path, text]) => [join(folder, path), text])
  return writeNew(io, Object.fromEntries(files))
}
