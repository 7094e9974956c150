/** Parses and validates the front matter of an exercise's `task.md`. */
import * as v from 'valibot'
import { type FrontMatter, FrontMatterProblem, readFrontMatter } from '../../core/base/formats/frontMatter.ts'
import { findExcess } from '../../core/base/formats/markdownLimits.ts'
import { dropComments, stripComments } from '../../core/draw/markdown/comments.ts'
import type { Exercise } from './exercise.ts'

export interface Task
  extends Pick<
    Exercise,
    'kind' | 'lesson' | 'minutes' | 'firstGoal' | 'notShown' | 'noScenarios' | 'extends' | 'changes'
  > {
  /** The text of the task without the front matter. */
  readonly task: string
}

/** An error in `task.md`, with its 1-based line number. */
export class TaskProblem extends Error {
  override readonly name = 'TaskProblem'
  constructor(
    readonly line: number,
    message: string,
    readonly next: string,
  ) {
    super(message)
  }
}

/** For each field, its schema and the error message to show if the value is invalid. */
const FIELDS = {
  kind: {
    schema: v.optional(v.literal('app')),
    problem: '"kind" is not "app"',
    next: 'write kind: app if the answer is a piece of an application, and otherwise leave the field out',
  },
  lesson: {
    schema: v.optional(v.string()),
    problem: '"lesson" is not the name of a lesson',
    next: 'such as lesson: cap',
  },
  minutes: {
    schema: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
    problem: '"minutes" is not a positive whole number',
    next: 'write a number such as minutes: 45, or leave the field out to have the time estimated',
  },
  firstGoal: {
    schema: v.optional(v.pipe(v.string(), v.nonEmpty())),
    problem: '"firstGoal" is not a sentence',
    next: 'write one sentence that says what to make work first; quote it if it has a colon in it',
  },
  notShown: {
    schema: v.optional(v.array(v.string())),
    problem: '"notShown" is not a list of sentences',
    next: 'write each sentence on a line of its own after a dash; quote a sentence that has a colon in it',
  },
  noScenarios: {
    schema: v.nullish(v.string()),
    problem: '"noScenarios" is not a sentence',
    next: 'write one sentence that says why learners cannot write scenarios for this exercise',
  },
  extends: {
    schema: v.optional(v.pipe(v.string(), v.regex(/^\S+$/))),
    problem: '"extends" is not the name of an exercise',
    next: 'name one earlier exercise, such as extends: raft-election',
  },
  changes: {
    schema: v.optional(v.array(v.string())),
    problem: '"changes" is not a list of sentences',
    next: 'write each sentence on a line of its own after a dash; quote a sentence that has a colon in it',
  },
} as const
const NO_CLUSTER = 'Its answer is a piece of an application, and not a node of a cluster.'
const NEXT =
  'the front matter of task.md may have kind:, lesson:, minutes:, firstGoal:, notShown:, noScenarios:, extends: and changes:'

/**
 * Parses a task file. The front matter is at the top, between two `---` lines. Throws `TaskProblem` if the
 * task is invalid.
 */
export function parseTask(id: string, text: string): Task {
  const excess = findExcess(text)
  if (excess !== null) throw new TaskProblem(excess.line, excess.message, 'make the text of the task simpler')
  const { fields, lineOf, whole } = read(text)
  const stray = findStrayFields(text, whole)
  if (stray !== null)
    throw new TaskProblem(
      stray.line,
      `"${stray.words}" is not read as front matter`,
      'put it between two lines of three dashes, the first of them the first line of the file',
    )
  const unknownField = Object.keys(fields).find((name) => !Object.hasOwn(FIELDS, name))
  if (unknownField !== undefined)
    throw new TaskProblem(
      lineOf(unknownField),
      `the front matter has "${unknownField}", which is not a field`,
      NEXT,
    )
  for (const [name, { schema, problem, next }] of Object.entries(FIELDS))
    if (!v.is(schema, fields[name])) throw new TaskProblem(lineOf(name), problem, next)
  const { kind, lesson = id, minutes, notShown = [], noScenarios = null } = fields as Partial<Task>
  const { extends: earlier, changes, firstGoal } = fields as Partial<Task>
  if (earlier === id)
    throw new TaskProblem(lineOf('extends'), 'an exercise cannot extend itself', FIELDS.extends.next)
  if (changes !== undefined && earlier === undefined)
    throw new TaskProblem(lineOf('changes'), '"changes" needs "extends"', FIELDS.extends.next)
  return {
    ...(kind !== undefined && { kind }),
    lesson,
    ...(minutes !== undefined && { minutes }),
    ...(firstGoal !== undefined && { firstGoal: dropComments(firstGoal) }),
    notShown: notShown.map(dropComments),
    noScenarios: kind === 'app' ? NO_CLUSTER : noScenarios && dropComments(noScenarios),
    ...(earlier !== undefined && { extends: earlier }),
    ...(changes !== undefined && { changes: changes.map(dropComments) }),
    task: stripComments(text.slice(whole.length)).trimStart(),
  }
}

function read(text: string): FrontMatter {
  try {
    return readFrontMatter(text)
  } catch (error) {
    if (!(error instanceof FrontMatterProblem)) throw error
    throw new TaskProblem(error.line, error.message, 'quote a sentence that has a colon in it')
  }
}

/**
 * Finds front matter that is unterminated, follows other text, or was turned into a heading by a formatter.
 */
function findStrayFields(
  text: string,
  whole: string,
): { readonly line: number; readonly words: string } | null {
  // Existing tasks may have a line of prose that starts with one of the newer fields.
  const names = Object.keys(FIELDS)
    .filter((name) => !['kind', 'minutes', 'firstGoal', 'extends', 'changes'].includes(name))
    .join('|')
  const stray =
    new RegExp(`^#+ *(?:${names}):.*`, 'm').exec(text) ??
    (whole === '' ? (/^---/.exec(text) ?? new RegExp(`^(?:${names}):.*`, 'm').exec(text)) : null)
  return stray && { line: text.slice(0, stray.index).split('\n').length, words: stray[0].trimEnd() }
}
