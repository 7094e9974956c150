/**
 * Checks that no glossary term is used before it is explained, because learners take the lessons in order.
 */
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { linkedLesson } from '../../src/draw/markdown.ts'
import { loadExercises } from '../../src/exercise/loadExercise.ts'
import { loadCourse } from '../../src/lesson/course.ts'
import { readGlossary } from '../../src/lesson/glossary.ts'
import type { Lesson } from '../../src/lesson/lesson.ts'
import { packageRoot } from '../../src/packageRoot.ts'

/** A paragraph, list, table or question. */
interface Paragraph {
  readonly line: number
  /** The index of its section. */
  readonly section: number
  /** The text without code or quotations, since a quotation is explained after it. */
  readonly text: string
  /** The bold and italic text. */
  readonly stressed: readonly string[]
  /** Names in code, such as a command or a property. */
  readonly names: readonly string[]
}

const { lessons } = loadCourse(join(packageRoot(), 'lessons'))
const paragraphs = new Map(lessons.map((lesson) => [lesson.id, paragraphsOf(lesson)]))
const terms = readGlossary().map((entry) => ({ ...entry, pattern: patternOf(entry.term) }))
const words = terms.map((entry) => ({
  ...entry,
  /** Longer terms that contain this one: "snapshot isolation" is not a use of "snapshot". */
  longer: terms.filter(({ term }) => term !== entry.term && entry.pattern.test(term)),
  /** The stems of its words, so that "the clock drifts" explains "clock drift". */
  stems: entry.term.split(/[ -]/).map((part) => new RegExp(`\\b${part.slice(0, 5)}`, 'i')),
}))
type Word = (typeof words)[number]

const placeOf = (id: string): number => lessons.findIndex((lesson) => lesson.id === id)

test('a term used before its lesson has a link to that lesson or an explanation', () => {
  const early = words
    .filter(({ earlier }) => earlier === undefined)
    .flatMap((word) =>
      lessons.slice(0, placeOf(word.lessons[0]!)).flatMap((lesson) => {
        const used = unexplained(paragraphs.get(lesson.id)!, word)
        return used === null || linksTo(used, word.lessons)
          ? []
          : [`${lesson.file}:${used.line}: "${word.term}" is explained only in ${word.lessons[0]}`]
      }),
    )
  expect(early).toEqual([])
})

test('the lesson that introduces a term highlights it in the first section that uses it', () => {
  const late = words.flatMap((word) => {
    const lesson = lessons[placeOf(word.lessons[0]!)]!
    const all = paragraphs.get(lesson.id)!
    const shown = all.find((one) => isNearlyStressed(one, word) || isNamed(one, word))
    if (shown === undefined) return [`${lesson.file}: "${word.term}" is not in bold anywhere`]
    const used = all.find((one) => isUsed(one, word))
    return used !== undefined && used.section < shown.section
      ? [`${lesson.file}:${used.line}: "${word.term}" is explained only in line ${shown.line}`]
      : []
  })
  expect(late).toEqual([])
})

test('a task uses only terms that it, its lesson or an earlier lesson explains', () => {
  const early = loadExercises().flatMap(({ task, lesson: id, folder }) => {
    const ownLesson = paragraphs.get(id ?? '') ?? []
    return words
      .filter((word) => word.earlier === undefined && placeOf(word.lessons[0]!) > placeOf(id ?? ''))
      .filter((word) => unexplained(proseOf(task, 1, 0), word) !== null)
      .filter((word) => !ownLesson.some((one) => isStressed(one, word)))
      .map((word) => `${basename(folder)}: "${word.term}" is explained only in ${word.lessons[0]}`)
  })
  expect(early).toEqual([])
})

test('a lesson says what each of its exercises is about', () => {
  const silent = lessons.flatMap(({ id, file, exercises }) =>
    exercises
      .filter((exercise) => !paragraphs.get(id)!.some(({ stressed }) => stressed.includes(exercise)))
      .map((exercise) => `${file}: **${exercise}** is not in the text`),
  )
  expect(silent).toEqual([])
})

/** Returns the first paragraph that uses a term before the term is highlighted, or null. */
function unexplained(all: readonly Paragraph[], word: Word): Paragraph | null {
  const used = all.findIndex((one) => isUsed(one, word))
  const isExplained = all.slice(0, used + 1).some((one) => isStressed(one, word))
  return used < 0 || isExplained ? null : all[used]!
}

function isStressed({ stressed }: Paragraph, { pattern }: Word): boolean {
  return stressed.some((one) => pattern.test(one))
}

function paragraphsOf({ parts }: Lesson): readonly Paragraph[] {
  let section = 0
  return parts.flatMap((part) => {
    if (part.kind === 'cell')
      return part.cell.kind === 'predict' ? [paragraphOf(part.cell.source, part.line, section)] : []
    const found = proseOf(part.markdown, part.line, section)
    section = found.at(-1)?.section ?? section
    return found
  })
}

function proseOf(markdown: string, firstLine: number, firstSection: number): readonly Paragraph[] {
  let [line, section] = [firstLine, firstSection]
  const found: Paragraph[] = []
  const prose = markdown.replace(/```[\s\S]*?```|<!--[\s\S]*?-->/g, (text) => text.replace(/[^\n]/g, ' '))
  for (const text of prose.split(/\n(?=\s*\n)/)) {
    const above = /^\s*/.exec(text)![0].split('\n').length - 1
    if (/^\s*## /.test(text)) section++
    if (!/^\s*#/.test(text)) found.push(paragraphOf(text, line + above, section))
    line += text.split('\n').length
  }
  return found
}

function paragraphOf(markdown: string, line: number, section: number): Paragraph {
  const text = markdown.replace(/`[^`]*`/g, ' ')
  return {
    line,
    section,
    text: text.replace(/"[^"]*"/g, ' '),
    stressed: [...text.matchAll(/\*\*([^*]+)\*\*|\*([^*]+)\*/g)].map(([, bold, italic]) => bold ?? italic!),
    names: [...markdown.matchAll(/`([A-Za-z]+)`/g)].map(([, name]) =>
      name!.replace(/([a-z])([A-Z])/g, '$1 $2'),
    ),
  }
}

function patternOf(term: string): RegExp {
  return new RegExp(`(?<![\\w-])${term.replace(/[ -]/g, '[ \\n-]+')}(s|es)?(?![\\w-])`, 'i')
}

function isUsed({ text }: Paragraph, { pattern, longer }: Word): boolean {
  if (!pattern.test(text)) return false
  const rest = longer.reduce((left, other) => left.replace(new RegExp(other.pattern, 'gi'), ' '), text)
  return pattern.test(rest.replace(/\]\([^)]*\)/g, ']'))
}

/** Whether one word of the term is highlighted and the others are nearby. */
function isNearlyStressed({ text, stressed }: Paragraph, { stems }: Word): boolean {
  return (
    stems.every((stem) => stem.test(text)) && stressed.some((one) => stems.some((stem) => stem.test(one)))
  )
}

function isNamed({ names }: Paragraph, { pattern }: Word): boolean {
  return names.some((name) => pattern.test(name))
}

function linksTo({ text }: Paragraph, ids: readonly string[]): boolean {
  return [...text.matchAll(/\]\(([^)]*)\)/g)].some(([, href]) => {
    const number = linkedLesson(href!)
    return lessons.some((lesson) => lesson.number === number && ids.includes(lesson.id))
  })
}
