/** Parses the text of `roster.yaml`, and names the line and the cause of whatever is wrong or suspicious in it. */
import { isMap, isScalar, isSeq, LineCounter, type Node, parse, parseDocument, type Scalar } from 'yaml'
import { expandAliases } from '../../../src/core/base/yaml/expandAliases.ts'
import { plainSpacing, withPlainSpaces } from '../../../src/core/base/yaml/plainSpacing.ts'
import { CourseProblem } from '../../../src/lessons/format/course/courseFolder.ts'
import { normalName, spelledName } from './incidentHandout.ts'

const MIN_SECRET = 16
export const STUDENTS_EXAMPLE = 'students: [ID, [ID, NAME ON YOUR PLATFORM], ...]'
/** The guide's example, which every student can read. */
const PLACEHOLDER = 'at least 16 random characters'
/** YAML reads these as part of a name, although a person means them to separate names. */
const SEPARATOR = /[,;，、；\t\n]/

export interface ParsedRoster {
  readonly secret: string
  /** Each student's ID, followed by any other names or numbers under which they submit. */
  readonly students: readonly (readonly string[])[]
  readonly warnings: readonly string[]
}

interface Name {
  readonly text: string
  /** The name as it appears in the file, with its line breaks. */
  readonly source: string
  readonly place: string
}

/** Throws `CourseProblem`. `newSecret` is offered only to a roster that has none, since the nights depend on it. */
export function parseRoster(file: string, text: string, newSecret: string): ParsedRoster {
  try {
    return new RosterParser(file, text).parse(newSecret)
  } catch (error) {
    // Only a roster that would be refused is tidied, so that an accepted one never changes its meaning.
    if (!(error instanceof CourseProblem) || tidied(text) === text) throw error
    return new RosterParser(file, tidied(text)).parse(newSecret)
  }
}

/** Undoes what editors and input methods do to the layout. Every line keeps its number. */
function tidied(text: string): string {
  return plainSpacing(withPlainSpaces(text)).replace(
    /^(secret|students) *(?:: |:$|： ?)/gim,
    (_, key: string) => `${key.toLowerCase()}: `,
  )
}

class RosterParser {
  private readonly lines = new LineCounter()

  constructor(
    private readonly file: string,
    private readonly text: string,
  ) {}

  parse(newSecret: string): ParsedRoster {
    // The failsafe schema keeps the leading zeros of a student number.
    const document = parseDocument(this.text, {
      schema: 'failsafe',
      lineCounter: this.lines,
      prettyErrors: false,
    })
    if (document.errors.length === 0) expandAliases(document)
    const [error] = document.errors
    if (error !== undefined)
      throw new CourseProblem(
        `${this.file}:${this.lineAt(error.pos[0])}`,
        error.message,
        `write the list as "${STUDENTS_EXAMPLE}"`,
      )
    const secret: unknown = document.get('secret', true)
    if (!isScalar<string>(secret) || secret.value.length < MIN_SECRET)
      throw new CourseProblem(
        this.placeOf(secret),
        `it needs a secret of at least ${MIN_SECRET} characters`,
        `write the line "secret: ${newSecret}"`,
      )
    const students = this.students(document.get('students', true))
    refuseRepeats(students)
    const warnings = students.flat().flatMap(warningsOf)
    if (secret.value === PLACEHOLDER)
      warnings.unshift(
        `${this.placeOf(secret)}: the secret is the guide's example, so students can work out their nights; change it before the first handout`,
      )
    return {
      secret: secret.value,
      students: students.map((names) => names.map(({ text }) => text)),
      warnings,
    }
  }

  private students(list: unknown): Name[][] {
    if (isSeq(list) && list.items.length > 0) return list.items.map((entry) => this.names(entry))
    if (isScalar<string>(list) && list.value.trim() !== '') return this.pastedRows(list)
    throw new CourseProblem(this.placeOf(list), 'it needs a list of students', `write "${STUDENTS_EXAMPLE}"`)
  }

  /** Reads a column from a spreadsheet: a student on each line, whose names are separated by tabs. */
  private pastedRows(list: Scalar<string>): Name[][] {
    const firstLine = this.lineOf(list)
    return rowsOf(list, this.sourceOf(list)).flatMap((row, i) => {
      const place = `${this.file}:${firstLine + i}`
      const names = row
        .split('\t')
        .map((one) => one.trim())
        .filter(Boolean)
      return names.length === 0 ? [] : [names.map((text) => checked({ text, source: text, place }))]
    })
  }

  private names(entry: unknown): Name[] {
    if (isScalar<string>(entry)) {
      const place = this.placeOf(entry)
      if (isBlock(entry)) return [checked({ text: entry.value.trim(), source: entry.value.trim(), place })]
      return [checked({ text: entry.value, source: this.sourceOf(entry), place })]
    }
    if (isSeq(entry) && entry.items.length > 0) return entry.items.flatMap((one) => this.names(one))
    if (isMap(entry) && entry.items.length === 1)
      return [entry.items[0]!.key, entry.items[0]!.value].flatMap((one) => this.names(one))
    throw new CourseProblem(this.placeOf(entry), "this entry isn't one student", 'write ID, or [ID, NAME]')
  }

  private sourceOf({ range }: Scalar): string {
    return this.text.slice(range?.[0], range?.[1])
  }

  private placeOf(node: unknown): string {
    return `${this.file}:${this.lineOf(node)}`
  }

  private lineOf(node: unknown): number {
    return this.lineAt((node as Node | null | undefined)?.range?.[0] ?? 0)
  }

  private lineAt(offset: number): number {
    return this.lines.linePos(Math.min(offset, this.text.trimEnd().length)).line || 1
  }
}

function isBlock({ type }: Scalar): boolean {
  return type === 'BLOCK_LITERAL' || type === 'BLOCK_FOLDED'
}

/** Returns the text on each line of a scalar. Its value won't do, because YAML joins the lines with spaces. */
function rowsOf(scalar: Scalar<string>, source: string): readonly string[] {
  if (scalar.type === 'PLAIN') return source.split('\n')
  // The first line is a header, such as `|2 # pasted`.
  if (isBlock(scalar)) return source.split('\n').with(0, '')
  // Within quotes, YAML drops the first of several line breaks, so one more preserves them all.
  const value: string = parse(source.replace(/\n\s*/g, '\n$&'), { schema: 'failsafe' })
  return value.split('\n')
}

function checked(name: Name): Name {
  if (normalName(name.text) !== '') return name
  throw new CourseProblem(name.place, 'this name has no letter or digit', 'complete the entry, or delete it')
}

function refuseRepeats(students: readonly (readonly Name[])[]): void {
  const owners = new Map<string, readonly Name[]>()
  for (const names of students)
    for (const { text, place } of names) {
      if ((owners.get(spelledName(text)) ?? names) !== names)
        throw new CourseProblem(place, `two students are called "${text}"`, 'use their numbers instead')
      owners.set(spelledName(text), names)
    }
}

function warningsOf({ text, source, place }: Name): string[] {
  const isQuoted = /^["']/.test(source)
  if (isQuoted || !SEPARATOR.test(source)) return []
  return [
    `${place}: "${text}" is read as one name; write "[ann, bob]" for two students, "[[ID, NAME]]" for one with two names, or quote it`,
  ]
}
