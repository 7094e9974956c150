/** Parses the `assignments` field of `course.yaml`. */
import { isMap, isScalar, isSeq } from 'yaml'
import type { AssignedExercise, Assignment, LatePenalty } from './assignments.ts'
import { isDate, knownFields, textOf } from './courseYaml.ts'
import type { Field, Source } from './yamlSource.ts'

const FIELDS = ['title', 'due', 'latePenalty', 'solution', 'partialCredit', 'exercises', 'incidents']
const LIST_EXERCISES = 'write each on its own line below "exercises:", as in "- vector-clock: 60"'

/** Parses the field, which may be absent. Throws the error that `source.problem` returns if it is invalid. */
export function parseAssignments(field: Field | undefined, source: Source): readonly Assignment[] {
  if (field === undefined) return []
  if (!isMap(field.value))
    throw source.problem(
      source.lineOf(field.key),
      '"assignments" must map the name of each assignment to its fields',
      'write an indented name such as "hw1:" below it, and "exercises: [vector-clock]" below the name',
    )
  return field.value.items.map((pair) => parseAssignment(pair, source))
}

function parseAssignment({ key, value }: Field, source: Source): Assignment {
  const id = String(key)
  const line = source.lineOf(key)
  if (!/^[a-z][a-z0-9-]*$/.test(id))
    throw source.problem(
      line,
      `"${id}" is not a valid name for an assignment`,
      'start with a lowercase letter, and use only lowercase letters, digits and dashes, as in hw1',
    )
  const fields = isMap(value) ? knownFields(value, FIELDS, 'an assignment', source) : new Map<string, Field>()
  const [title, due, penalty, solution, credit, ...lists] = FIELDS.map((name) => fields.get(name))
  const [exercises = [], incidents = []] = lists.map((list) =>
    list === undefined ? [] : parseExercises(list, source),
  )
  checkEntries([...exercises, ...incidents], source)
  if (exercises.length + incidents.length === 0)
    throw source.problem(line, `the assignment "${id}" has no list of exercises`, LIST_EXERCISES)
  return {
    id,
    title: title === undefined ? id : textOf(title, '"title"', source),
    due: due === undefined ? null : parseDue(due, source),
    ...(penalty !== undefined && { latePenalty: parsePenalty(penalty, source) }),
    showsSolution: solution === undefined || parseSwitch(solution, source, 'turn off the solution command'),
    ...(credit !== undefined &&
      !parseSwitch(credit, source, 'require a full pass') && { needsFullPass: true }),
    exercises,
    ...(incidents.length > 0 && { incidents }),
  }
}

function parseDue(field: Field, source: Source): string {
  const text = textOf(field, '"due"', source)
  const [, date = '', time] = /^(\S{10})(?:[ T]((?:[01]\d|2[0-3]):[0-5]\d)(?::[0-5]\d)?)?$/.exec(text) ?? []
  if (isDate(date)) return time === undefined ? date : `${date} ${time}`
  throw source.problem(
    source.lineOf(field.key),
    `"${text}" is not a due date`,
    'write 2027-03-01, or 2027-03-01 17:00 without a time zone',
  )
}

function parsePenalty(field: Field, source: Source): LatePenalty {
  const text = textOf(field, '"latePenalty"', source)
  const [, number, perDay] = /^(\d+(?:\.\d+)?) ?%( per day)?$/i.exec(text) ?? []
  const percent = Number(number)
  if (percent > 0 && percent <= 100) return { percent, isPerDay: perDay !== undefined }
  throw source.problem(
    source.lineOf(field.key),
    `"${text}" is not a late penalty`,
    'write a percentage above 0 and up to 100, as in "latePenalty: 20%" or "latePenalty: 10% per day"',
  )
}

/** `effect` says what false does. */
function parseSwitch(field: Field, source: Source, effect: string): boolean {
  const word = textOf(field, `"${field.key}"`, source).toLowerCase()
  if (['true', 'on', 'yes'].includes(word)) return true
  if (['false', 'off', 'no'].includes(word)) return false
  throw source.problem(
    source.lineOf(field.key),
    `"${field.key}" must be true or false, not "${word}"`,
    `write ${field.key}: false to ${effect} for these exercises`,
  )
}

function parseExercises({ value }: Field, source: Source): readonly AssignedExercise[] {
  const { lineOf, problem } = source
  const entryOf = (item: unknown): Field => {
    if (!isMap(item)) return { key: item, value: undefined }
    if (item.items.length === 1) return item.items[0]!
    throw problem(lineOf(item), 'this entry is not one exercise with its weight', LIST_EXERCISES)
  }
  const entries: readonly Field[] = isMap(value) ? value.items : isSeq(value) ? value.items.map(entryOf) : []
  return entries.map((entry) => parseExercise(entry, source))
}

function checkEntries(exercises: readonly AssignedExercise[], { problem }: Source): void {
  for (const [i, { id, weight, line }] of exercises.entries()) {
    if (exercises.findIndex((one) => one.id === id) < i)
      throw problem(line, `"${id}" is listed twice`, 'remove one of the two')
    if (weight === null && exercises.some((one) => one.weight !== null))
      throw problem(line, `"${id}" has no weight, but other exercises do`, `give it one, as in "- ${id}: 40"`)
  }
}

function parseExercise({ key, value }: Field, source: Source): AssignedExercise {
  const line = source.lineOf(key)
  const id = textOf({ key, value: key }, 'the name of an exercise', source).replace(/^\d{2,}-/, '')
  if (value === undefined) return { id, weight: null, line }
  const written = isScalar(value) ? value.value : null
  const weight =
    typeof written === 'string' && /^\s*\d+(?:\.\d+)?\s*$/.test(written) ? Number(written) : written
  if (typeof weight === 'number' && weight >= 0.01 && weight <= 1e6) return { id, weight, line }
  throw source.problem(
    line,
    `the weight of "${id}" must be a positive number`,
    `write the points that it is worth, as in "- ${id}: 40"`,
  )
}
