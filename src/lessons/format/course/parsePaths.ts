/** Parses the `paths` field of `course.yaml`. */
import { isMap, isSeq } from 'yaml'
import { knownFields, textOf } from './courseYaml.ts'
import type { Field, Source } from './yamlSource.ts'

/** A path as its author wrote it. Its lessons have not been looked up yet. */
export interface PlannedPath {
  readonly id: string
  readonly title: string
  /** One sentence that says who the path is for, or an empty string. */
  readonly goal: string
  /** The names of the lessons, each with its 1-based line in `course.yaml`. */
  readonly lessons: readonly { readonly lesson: string; readonly line: number }[]
  readonly line: number
  /** Whether the final project follows the lessons. Only a built-in path can set it. */
  readonly hasProject?: boolean
  /** Whether the incidents of its lessons are steps of the path. Only a built-in path can set it. */
  readonly hasIncidents?: boolean
  /** Whether the path lists its lessons' exercises among its steps. Only a built-in path can set it. */
  readonly hasExercises?: boolean
  /** Names the topics that a learner might expect of a path of whole lessons. Only a built-in path can set it. */
  readonly omits?: string
  /** Present if the path covers only some sections of its lessons. Only a built-in path can set it. */
  readonly digest?: Digest
  /** Divides the lessons into weeks, each with its homework. Only a built-in path can set it. */
  readonly weeks?: readonly Week[]
}

export interface Week {
  readonly title: string
  readonly lessons: readonly string[]
  /** The ids of the week's exercises, followed by its stage of the final project, if it has one. */
  readonly exercises: readonly string[]
}

/** A selection of sections, with a placement test that decides their order. */
interface Digest {
  /** The time allowed for the test and the sections together. */
  readonly minutes: number
  /** Says what that time doesn't include, and names the common topics that the path doesn't cover. */
  readonly omits: string
  readonly topics: readonly Topic[]
}

export interface Topic {
  readonly lesson: string
  /** The id of the prediction that the placement test asks. */
  readonly test: string
  /** The glossary's terms that open the topic: its subject, and then those that its sections use unexplained. */
  readonly terms: readonly string[]
  /** The English headings of the sections before the takeaways. The empty one stands for the introduction. */
  readonly sections: readonly string[]
  /** How many sections come before the terms, if there are too many terms to open with. By default, none. */
  readonly definitionsAt?: number
}

/** The id of the path that every course has, which covers all of its lessons. */
export const EVERYTHING = 'everything'

const FIELDS = ['title', 'goal', 'lessons']

/** Parses the field, which may be absent. Throws the error that `source.problem` returns if it is invalid. */
export function parsePaths(field: Field | undefined, source: Source): readonly PlannedPath[] {
  if (field === undefined) return []
  if (!isMap(field.value))
    throw source.problem(
      source.lineOf(field.key),
      '"paths" must map the name of each path to its fields',
      'write an indented name such as "exam:" below it, and "lessons: [cap, locks]" below the name',
    )
  return field.value.items.map((pair) => parsePath(pair, source))
}

function parsePath({ key, value }: Field, source: Source): PlannedPath {
  const { lineOf, problem } = source
  const id = String(key)
  const line = lineOf(key)
  if (!/^[a-z][a-z0-9-]*$/.test(id))
    throw problem(
      line,
      `"${id}" is not a valid name for a path`,
      'start with a lowercase letter, and use only lowercase letters, digits and dashes',
    )
  if (id === EVERYTHING)
    throw problem(line, `every course already has a path called "${id}"`, 'remove this path, or rename it')
  if (!isMap(value))
    throw problem(line, `the path "${id}" has no fields`, 'write "lessons: [cap, locks]" below it, indented')
  const fields = knownFields(value, FIELDS, 'a path', source)
  const optional = (name: string): string | null => {
    const pair = fields.get(name)
    return pair === undefined ? null : textOf(pair, `"${name}"`, source)
  }
  const list = fields.get('lessons')
  if (!isSeq(list?.value) || list.value.items.length === 0)
    throw problem(
      list === undefined ? line : lineOf(list.key),
      `the path "${id}" has no list of lessons`,
      'list them in the order in which to take them, as in lessons: [cap, locks]',
    )
  const lessons = list.value.items.map((item) => ({
    lesson: textOf({ key: item, value: item }, 'the name of a lesson', source),
    line: lineOf(item),
  }))
  return { id, title: optional('title') ?? id, goal: optional('goal') ?? '', lessons, line }
}
