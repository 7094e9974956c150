/** Statically checks the text of a lesson for mistakes. */

import { type FrontMatter, readFrontMatter } from '../../../core/base/formats/frontMatter.ts'
import { suggest } from '../../../core/scenario/words.ts'
import { commentIssues } from '../comments/commentIssues.ts'
import { currentCourse } from '../course/currentCourse.ts'
import { cellsOf, type Lesson } from '../lesson.ts'
import type { LessonContext } from '../lessonContext.ts'
import { textsOf } from '../media/mediaOf.ts'
import { splitSource } from '../structure/evidence.ts'
import { isTypoOf } from '../typos.ts'
import { cellAdvice } from './cellRules.ts'
import { labIssues } from './labRules.ts'
import { IssueReporter, type LessonIssue } from './lessonIssue.ts'
import { PointerRules } from './pointerRules.ts'
import { type Text, tagIssues } from './tagRules.ts'
import { TextRules } from './textRules.ts'

/** Returns the issues in a lesson, sorted by line. */
export function lessonIssues(lesson: Lesson, text: string, context: LessonContext): readonly LessonIssue[] {
  const source = text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  const front = readFrontMatter(source)
  const rules = new FrontMatterRules(lesson, front, context)
  const texts = new TextRules(lesson, context)
  const pointers = new PointerRules(lesson, context)
  const found = [
    ...rules.needs(),
    ...rules.unit(),
    ...rules.minutes(),
    ...rules.exercises(),
    ...rules.sources(),
    ...rules.number(),
    ...texts.cellKinds(),
    ...texts.cellEnds(),
    ...cellAdvice(lesson, text),
    ...unrecordedProblems(lesson),
    ...placeholderAdvice(lesson, source),
    ...labIssues(lesson, context),
    ...texts.links(),
    ...pointers.figures(),
    ...pointers.sections(),
    ...texts.media(text),
    ...(context.allowsLongLines ? [] : [...texts.width(text), ...texts.codeWidth()]),
    ...texts.flowWidth(),
    ...commentIssues(lesson.file, source),
    ...tagIssues(lesson.file, source, separateTexts(lesson, source, front)),
  ]
  return found.sort((a, b) => a.line - b.line)
}

function unrecordedProblems({ id, file, parts }: Lesson): LessonIssue[] {
  return parts.flatMap((part) => {
    if (part.kind === 'cell' || part.family === undefined) return []
    const message = `the problem ${part.family.id} has no versions for its script, so it is left out`
    return new IssueReporter(file).issue(part.line, 'problem', message, `run "audit ${id} --update"`)
  })
}

/** Matches what `new lesson` leaves for the author to write. */
const PLACEHOLDER = /(?<!\/\/ )\bTODO: /

function placeholderAdvice({ file }: Lesson, source: string): LessonIssue[] {
  const [own] = splitSource(source)
  const lines = own.split('\n').flatMap((line, i) => (PLACEHOLDER.test(line) ? i + 1 : []))
  if (lines.length === 0) return []
  const message = `readers will see a placeholder on ${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`
  return [new IssueReporter(file).advice(lines[0]!, 'markdown', message, 'replace it with your own text')]
}

/** Returns the texts within which tags must balance: the lesson, its evidence, and each field of a cell. */
function separateTexts(lesson: Lesson, source: string, { whole }: FrontMatter): Text[] {
  const [own, evidence] = splitSource(source)
  const fields = cellsOf(lesson).flatMap((cell) => {
    const { asked, answers } = textsOf(cell)
    return [...asked, ...answers].map((markdown) => ({ markdown, line: cell.line }))
  })
  return [
    { markdown: own.slice(whole.length), line: whole.split('\n').length },
    { markdown: evidence ?? '', line: lesson.evidenceLine ?? 1 },
    ...fields,
  ]
}

class FrontMatterRules extends IssueReporter {
  constructor(
    private readonly lesson: Lesson,
    private readonly front: FrontMatter,
    private readonly context: LessonContext,
  ) {
    super(lesson.file)
  }

  /**
   * Returns the line on which `entry` appears in a front matter field, falling back to the field's own line.
   */
  private lineOf(field: string, entry = ''): number {
    const from = this.front.lineOf(field)
    const lines = this.front.whole.split('\n').slice(from - 1)
    const at = entry === '' ? 0 : lines.findIndex((line) => line.includes(entry))
    return from + Math.max(0, at)
  }

  /** Returns the line of the list entry at `index`. In an inline list, all entries share the field's line. */
  private lineOfEntry(field: string, index: number): number {
    const from = this.front.lineOf(field)
    const lines = this.front.whole.split('\n').slice(from)
    const entries = lines.flatMap((line, i) => (/^\s*- ?/.test(line) ? [i] : []))
    return /\[/.test(this.front.whole.split('\n')[from - 1] ?? '') ? from : from + 1 + (entries[index] ?? -1)
  }

  *needs(): Generator<LessonIssue> {
    const { lesson, context } = this
    const own = context.lessons.findIndex(({ id }) => id === lesson.id)
    for (const id of lesson.needs) {
      const line = this.lineOf('needs', id)
      const at = context.lessons.findIndex((one) => one.id === id)
      if (id === lesson.id)
        yield this.issue(line, 'needs', 'the lesson needs itself', `remove ${id} from "needs"`)
      else if (at < 0 && !context.others.some((one) => one.id === id))
        yield this.issue(
          line,
          'needs',
          `there is no lesson "${id}"`,
          suggest(
            id,
            [...context.lessons, ...context.others].map((one) => one.id),
            'write the id of a lesson, as the command "lessons" lists it',
          ),
        )
      else if (at < 0)
        yield this.advice(
          line,
          'needs',
          `the lesson needs "${id}", which is not in this course`,
          `add ${id} to "lessons" in course.yaml`,
        )
      else {
        const cycle = findCycle(lesson, id, context.lessons)
        if (cycle !== null)
          yield this.issue(
            line,
            'needs',
            `these lessons need each other: ${cycle.join(' needs ')}`,
            'remove one of them from the "needs" of another',
          )
        else if (at > own)
          yield this.issue(
            line,
            'needs',
            `the lesson needs "${id}", which comes after it`,
            'change the order of the lessons',
          )
      }
    }
  }

  *unit(): Generator<LessonIssue> {
    const { unit } = this.lesson
    const line = this.lineOf('unit')
    if (unit.trim() === '')
      yield this.issue(
        line,
        'unit',
        'the unit is empty',
        'write the heading under which the map lists the lesson',
      )
    const uses = (name: string): number => this.context.lessons.filter((one) => one.unit === name).length
    const units = [...new Set(this.context.lessons.map((one) => one.unit))]
    const intended = units.find(
      (other) =>
        other !== unit &&
        isTypoOf(unit, other) &&
        (uses(other) > uses(unit) ||
          (uses(other) === uses(unit) && units.indexOf(other) < units.indexOf(unit))),
    )
    if (intended !== undefined)
      yield this.issue(
        line,
        'unit',
        `the map will have two units, "${intended}" and "${unit}"`,
        `write unit: ${intended}, or another name`,
      )
  }

  *minutes(): Generator<LessonIssue> {
    const { minutes } = this.lesson
    if (minutes < 1 || minutes > 600 || !Number.isInteger(minutes))
      yield this.issue(
        this.lineOf('minutes'),
        'minutes',
        `a lesson cannot take ${minutes} minutes`,
        'leave "minutes" out, and they are computed from the text',
      )
  }

  *exercises(): Generator<LessonIssue> {
    for (const id of this.lesson.exercises)
      if (!this.context.exercises.includes(id))
        yield this.issue(
          this.lineOf('exercises', id),
          'exercises',
          `there is no exercise "${id}"`,
          suggest(id, this.context.exercises, `create it with "new exercise ${this.lesson.number}-${id}"`),
        )
  }

  *sources(): Generator<LessonIssue> {
    const list = this.front.fields['sources'] ?? []
    const sources = Array.isArray(list) ? (list as readonly unknown[]) : []
    // An instructor's page needs only a title.
    if (sources.length === 0 && currentCourse().id === null)
      yield this.advice(
        this.lineOf('sources'),
        'sources',
        'the lesson names no source',
        'add author, title, year and section of what its facts come from, below "sources:"',
      )
    for (const [i, source] of sources.entries()) {
      const [first = ''] =
        source !== null && typeof source === 'object' ? Object.keys(source) : [String(source)]
      const line = this.lineOfEntry('sources', i)
      if (source !== null && typeof source === 'object')
        yield this.issue(
          line,
          'sources',
          `the source "${first}: ..." has a colon, and learners read "[object Object]"`,
          'put the whole source between quotation marks',
        )
      else if (source === null || String(source).trim() === '')
        yield this.issue(line, 'sources', 'a source is empty', 'write it after the dash, or remove the dash')
      else if (sources.indexOf(source) < i)
        yield this.issue(line, 'sources', `"${first}" is listed twice`, 'remove one of the two')
      else if (/^https?:/.test(first) && !URL.canParse(first))
        yield this.issue(line, 'sources', `"${first}" is not an address`, 'copy the whole address')
    }
  }

  *number(): Generator<LessonIssue> {
    const { lesson, context } = this
    const at = context.lessons.indexOf(lesson)
    // A built-in lesson may have the same number, because the course displays both by their position.
    const hasSameNumber = (one: Lesson): boolean =>
      Number(one.number) === Number(lesson.number) && context.builtIn?.includes(one) !== true
    const other = context.lessons.find((one, i) => i < at && (hasSameNumber(one) || one.id === lesson.id))
    if (other === undefined) return
    const what = other.id === lesson.id ? `name "${lesson.id}"` : `number ${lesson.number}`
    yield this.issue(
      1,
      'number',
      `${other.file} has the ${what} too, so commands and links cannot tell them apart`,
      'give the file another one',
    )
  }
}

/** Returns a cycle of prerequisites that starts with `lesson` and `next`, or null if there is none. */
function findCycle(lesson: Lesson, next: string, all: readonly Lesson[]): readonly string[] | null {
  const seen = new Set<string>()
  const walk = (id: string, path: readonly string[]): readonly string[] | null => {
    if (id === lesson.id) return [...path, id]
    if (seen.has(id)) return null
    seen.add(id)
    for (const needed of all.find((one) => one.id === id)?.needs ?? []) {
      const found = walk(needed, [...path, id])
      if (found !== null) return found
    }
    return null
  }
  return walk(next, [lesson.id])
}

/** Reports duplicate claim ids, which must be unique across the whole course. */
export function claimIssues(lessons: readonly Lesson[]): readonly LessonIssue[] {
  const seen = new Map<string, string>()
  return lessons.flatMap((lesson) =>
    cellsOf(lesson).flatMap((cell): LessonIssue[] => {
      if (cell.kind !== 'claim') return []
      const first = seen.get(cell.id)
      seen.set(cell.id, first ?? lesson.file)
      if (first === undefined) return []
      const message = `${first} has a claim "${cell.id}" too`
      return [
        { file: lesson.file, line: cell.line, rule: 'claim', message, remedy: 'give this one another id' },
      ]
    }),
  )
}
