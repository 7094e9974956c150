/** Parses a lesson from Markdown. */

import type { Token, Tokens } from 'marked'
import { attempt, catchError } from '../../core/base/errors.ts'
import { type FrontMatter, FrontMatterProblem, readFrontMatter } from '../../core/base/formats/frontMatter.ts'
import { findExcess } from '../../core/base/formats/markdownLimits.ts'
import { phrase } from '../../core/base/text/language.ts'
import { lookalikeIn, lookalikeText } from '../../core/base/text/lookalike.ts'
import { DrawingProblem, parseDrawing } from '../../core/draw/declared/parseDrawing.ts'
import { dropComments, findComments, stripComments } from '../../core/draw/markdown/comments.ts'
import { isFoldTag } from '../../core/draw/markdown/extensions.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { rowAt } from '../../core/draw/markdown/placeTokens.ts'
import { nearest } from '../../core/scenario/words.ts'
import { CellProblem } from './cellProblem.ts'
import { drawingsOf } from './figure/drawings.ts'
import { numberDrawings } from './figure/figureNumbers.ts'
import { type Cell, isNamed, isRun, type Lesson, mustHold, type Part } from './lesson.ts'
import { lessonMinutes } from './lessonMinutes.ts'
import { markInjectedBugs } from './markInjectedBugs.ts'
import { isFamily, parseFamily } from './problem/parseFamily.ts'
import { familiesOf, withVersions } from './problem/versionCells.ts'
import { parseVersions } from './problem/versionsFile.ts'
import { isCell, readCell } from './readCell.ts'
import { evidenceFile, evidenceLineAfter, placeOf, splitSource } from './structure/evidence.ts'
import { balanceParts, outlineOf } from './structure/outline.ts'

/** A syntax error in a lesson file. The message gives the location and a suggested fix. */
export class LessonProblem extends Error {
  override readonly name = 'LessonProblem'
  constructor(
    readonly file: string,
    readonly line: number,
    readonly reason: string,
  ) {
    super(`${file}:${line}: ${reason}`)
  }
}

/**
 * Parses `source`, the contents of a file named `NN-slug.md`, optionally joined with its evidence. Throws
 * `LessonProblem` at the first error. `versions` is the text of its `versionsFile`.
 */
export function parseLesson(file: string, source: string, versions: string | null = null): Lesson {
  const name = /^(\d{2,})-([a-z0-9-]+)\.md$/.exec(file)
  if (name === null)
    throw new LessonProblem(file, 1, 'a lesson is called NN-slug.md, such as 09-two-phase-commit.md')
  const [own, evidence] = splitSource(source)
  const text = checkedText(file, own)
  const { front, body, bodyLine } = splitFront(file, text)
  const main = withVersions(partsOf(file, stripComments(body), bodyLine), parseVersions(versions) ?? [])
  const place = { file, ...(evidence !== null && { evidenceLine: evidenceLineAfter(text) }) }
  try {
    const parts = evidence === null ? main : [...main, ...evidenceParts(file, evidence, place.evidenceLine!)]
    checkNames(file, parts)
    const lesson = { id: name[2]!, number: name[1]!, ...place, parts, ...frontOf(file, front, main) }
    return numberDrawings(markInjectedBugs(lesson))
  } catch (error) {
    if (!(error instanceof LessonProblem) || error.file !== file) throw error
    const at = placeOf(place, error.line)
    throw new LessonProblem(at.file, at.line, error.reason)
  }
}

/** Returns the text with Unix line endings, if it is within the limits of what can be rendered. */
export function checkedText(file: string, source: string): string {
  const text = source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  const excess = findExcess(text)
  if (excess !== null) throw new LessonProblem(file, excess.line, excess.message)
  return text
}

/** Parses a file of evidence into one collapsible section, which takes its title from the first line. */
function evidenceParts(file: string, source: string, line: number): Part[] {
  const text = stripComments(checkedText(evidenceFile(file), source))
  const title = /^# +(\S.*)/.exec(text)
  if (title === null)
    throw new LessonProblem(file, line, 'evidence begins with its title; write "# Further evidence" here')
  const body = text.slice(title[0].length)
  const parts = partsOf(file, body, line)
  const fold = outlineOf(parts).find(({ role }) => role === 'fold')
  if (fold !== undefined)
    throw new LessonProblem(file, fold.line, 'evidence has no collapsible sections; use a "###" heading')
  const [family] = familiesOf({ parts })
  if (family !== undefined)
    throw new LessonProblem(file, family.line, 'evidence has no problems; move this one into the lesson')
  const unnamed = parts.find((part) => part.kind === 'cell' && !isNamed(part.cell.id))
  if (unnamed !== undefined)
    throw new LessonProblem(file, unnamed.line, 'a cell of evidence needs an id; add id=NAME to this line')
  const end = line + body.split('\n').length
  return [
    { kind: 'prose', markdown: `<details>\n<summary>${title[1]}</summary>\n\n`, line },
    // A stray tag must not end the fold around the evidence.
    ...balanceParts(parts),
    { kind: 'prose', markdown: '</details>\n', line: end },
  ]
}

export function splitFront(
  file: string,
  text: string,
): { front: FrontMatter; body: string; bodyLine: number } {
  try {
    const front = readFrontMatter(text)
    if (front.whole !== '')
      return { front, body: text.slice(front.whole.length), bodyLine: front.whole.split('\n').length }
  } catch (error) {
    if (error instanceof FrontMatterProblem) throw new LessonProblem(file, error.line, error.message)
    throw error
  }
  const found = lookalikeIn(text.split('\n', 1)[0]!)
  const next = found === null ? 'start with the lines "---", "title: TITLE" and "---"' : lookalikeText(found)
  throw new LessonProblem(
    file,
    1,
    `a lesson begins with its front matter between two lines of three dashes; ${next}`,
  )
}

const DEFAULT_UNIT = phrase('Lessons')

const FIELDS = ['title', 'unit', 'minutes', 'needs', 'exercises', 'sources', 'readFirst'] as const

function frontOf(
  file: string,
  { fields, lineOf }: FrontMatter,
  parts: readonly Part[],
): Pick<Lesson, (typeof FIELDS)[number]> {
  const unknownField = Object.keys(fields).find((field) => !FIELDS.some((one) => one === field))
  if (unknownField !== undefined) {
    const near = nearest(unknownField, FIELDS)
    const suggestion = near === null ? `it may have ${FIELDS.join(', ')}` : `did you mean "${near}"?`
    throw new LessonProblem(
      file,
      lineOf(unknownField),
      `the front matter has "${unknownField}", which is not a field; ${suggestion}`,
    )
  }
  const text = (field: string): string => {
    const value = fields[field]
    if (typeof value !== 'string')
      throw new LessonProblem(
        file,
        lineOf(field),
        `the front matter needs "${field}", a text; write it as in: ${field}: Quorums`,
      )
    return dropComments(value)
  }
  const list = (field: string): string[] => {
    const value = fields[field] ?? []
    if (!Array.isArray(value))
      throw new LessonProblem(file, lineOf(field), `"${field}" is a list, such as: ${field}: [first, second]`)
    return value.map(entryText).map(dropComments)
  }
  const minutes = fields['minutes'] ?? lessonMinutes(parts)
  if (typeof minutes !== 'number')
    throw new LessonProblem(
      file,
      lineOf('minutes'),
      '"minutes" is not a number; if you leave it out, it is computed',
    )
  const readFirst = list('sources').findIndex((_, i) => fields['readFirst'] === i + 1) + 1
  if (readFirst === 0 && fields['readFirst'] !== undefined)
    throw new LessonProblem(
      file,
      lineOf('readFirst'),
      '"readFirst" is not the number of a source; count the entries of "sources" from 1',
    )
  return {
    title: text('title'),
    unit: (fields['unit'] ?? null) === null ? DEFAULT_UNIT : text('unit'),
    minutes,
    needs: list('needs'),
    exercises: list('exercises'),
    sources: list('sources'),
    ...(readFirst > 0 && { readFirst }),
  }
}

/** Converts a list entry to text. `String` throws on a mapping with a key named `toString`. */
function entryText(entry: unknown): string {
  return attempt(() => String(entry), String({}))
}

/** The fields of a token that a dialect needs. Our declarations can't name marked's types, because it is bundled. */
export interface RawBlock {
  readonly type: string
  readonly raw: string
  readonly lang?: string | undefined
  readonly text?: string
}

/** How a document treats its fenced blocks. */
interface Dialect {
  /** Returns the info string that a fence is read with. */
  infoOf(written: string): string
  definesProtocol(info: string): boolean
  /** Returns the part that replaces a malformed block, or throws. */
  malformed(problem: LessonProblem, block: RawBlock, line: number): Part
}

const LESSON: Dialect = {
  infoOf: (written) => written,
  definesProtocol: () => false,
  malformed(problem) {
    throw problem
  },
}

export function partsOf(file: string, body: string, bodyLine: number, dialect: Dialect = LESSON): Part[] {
  const parts: Part[] = []
  let line = bodyLine
  let cells = 0
  const add = (token: Token): void => {
    const info = token.type === 'code' ? dialect.infoOf(token.lang ?? '') : ''
    if (token.type === 'code' && dialect.definesProtocol(token.lang ?? ''))
      parts.push({ kind: 'prose', markdown: token.raw, line, protocol: token.text })
    else if (token.type === 'code' && isFamily(info, token.text)) {
      const family = parseAt(file, line, () => parseFamily(info, dropComments(token.text), line))
      parts.push({ kind: 'prose', markdown: token.raw, line, family })
    } else if (token.type === 'code' && isCell(info, token.text)) {
      const cell = parseAt(file, line, () => readCell(info, token.text, line, cells + 1))
      // These always have an id, so adding one doesn't shift the generated ids below it.
      if (!['question', 'lab', 'algorithm'].includes(cell.kind)) cells++
      parts.push({ kind: 'cell', cell, line })
    } else if (token.type === 'html' && /^<!--\s*solution/.test(token.raw))
      addSolution(file, line, token.raw, parts)
    else {
      if (token.type === 'code') checkDrawing(file, line, token as Tokens.Code)
      addProse(parts, token.raw, line)
    }
  }
  // In CommonMark, the text from a fold's tag to the next blank line is HTML, so it has no cells.
  let isBelowTag = false
  // A notebook still has its comments, and a cell inside one is only text.
  const commented = findComments(body).map(({ from, to }) =>
    [from, to].map((at) => bodyLine + rowAt(body, at)),
  )
  // Parse only the block structure here. Inline markup is parsed at render time.
  for (const token of lexBlocks(body)) {
    isBelowTag = isFoldTag(token) || (isBelowTag && token.type !== 'space')
    const problem =
      isBelowTag || commented.some(([first, last]) => first! <= line && line <= last!)
        ? addProse(parts, token.raw, line)
        : catchError(LessonProblem, () => add(token))
    if (problem instanceof LessonProblem) parts.push(dialect.malformed(problem, token, line))
    line += token.raw.split('\n').length - 1
  }
  return parts.filter((part) => part.kind === 'cell' || part.markdown.trim() !== '')
}

function parseAt<T>(file: string, line: number, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    if (error instanceof CellProblem) throw new LessonProblem(file, line + error.row, error.message)
    throw error
  }
}

function checkDrawing(file: string, line: number, fence: Tokens.Code): void {
  try {
    parseDrawing(fence)
  } catch (error) {
    if (error instanceof DrawingProblem) throw new LessonProblem(file, line + error.line, error.message)
    throw error
  }
}

function addProse(parts: Part[], raw: string, line: number): void {
  const last = parts.at(-1)
  if (last?.kind === 'prose' && (last.family ?? last.problem ?? last.protocol) === undefined)
    parts[parts.length - 1] = { ...last, markdown: last.markdown + raw }
  else parts.push({ kind: 'prose', markdown: raw, line })
}

/** Attaches a `<!-- solution: ... -->` comment to the preceding challenge. */
function addSolution(file: string, line: number, raw: string, parts: Part[]): void {
  const at = parts.findLastIndex((part) => part.kind === 'cell')
  const part = parts[at]
  if (part?.kind !== 'cell' || part.cell.kind !== 'challenge')
    throw new LessonProblem(file, line, 'a solution must follow its challenge')
  const solution = raw
    .replace(/^<!--\s*solution:?/, '')
    .replace(/-->\s*$/, '')
    .split('\n')
    .map((l) => l.trim())
    .filter((l) => l !== '')
  parts[at] = { ...part, cell: { ...part.cell, solution } }
}

export function checkNames(file: string, parts: readonly Part[]): void {
  const cells = parts.flatMap((part) => (part.kind === 'cell' ? [part.cell] : []))
  const targets = [...cells, ...parts.flatMap(drawingsOf).map(({ drawing }) => drawing)]
  const seen = new Set<string>()
  for (const cell of cells) {
    if (seen.has(cell.id)) throw new LessonProblem(file, cell.line, `two cells are called "${cell.id}"`)
    seen.add(cell.id)
    if (cell.kind === 'challenge' && cell.solution.length === 0)
      throw new LessonProblem(
        file,
        cell.line,
        'a challenge needs a solution after it: <!-- solution: ... -->',
      )
    if ('see' in cell && typeof cell.see === 'string' && !targets.some(({ id }) => id === cell.see))
      throw new LessonProblem(
        file,
        cell.line,
        `the question ${cell.id} has see=${cell.see}, but no cell has this name; ${suggestCell(cell.see, cells)}`,
      )
  }
  for (const part of parts)
    for (const { drawing, line } of drawingsOf(part)) {
      if (seen.has(drawing.id))
        throw new LessonProblem(
          file,
          line,
          `a cell or another drawing is called "${drawing.id}"; choose another id`,
        )
      seen.add(drawing.id)
    }
  for (const cell of cells)
    if (cell.kind === 'claim') {
      for (const { cell: name } of [...cell.proof, ...(cell.flaws ?? [])])
        if (!cells.some((other) => isRun(other) && other.id === name))
          throw new LessonProblem(
            file,
            cell.line,
            `claim ${cell.id} names the cell "${name}", but no cell that runs has this name; ${suggestCell(name, cells)}`,
          )
      const held = cell.proof.filter(mustHold).map((proof) => proof.cell)
      const useless = cell.flaws?.find((flaw) => !held.includes(flaw.cell))
      if (useless !== undefined)
        throw new LessonProblem(
          file,
          cell.line,
          `claim ${cell.id} has a flaw for the cell "${useless.cell}", which does not have to hold; ${held.length === 0 ? 'no cell of this claim has to' : `name ${[...new Set(held)].join(' or ')} instead`}`,
        )
    }
}

/** Suggests the cell with the closest name, or lists all runnable cells if none is close. */
function suggestCell(name: string, cells: readonly Cell[]): string {
  const names = cells.filter(isRun).map(({ id }) => id)
  const near = nearest(name, names)
  if (near !== null) return `did you mean "${near}"?`
  return names.length === 0 ? 'the lesson has none yet' : `the lesson has ${names.join(', ')}`
}
