/** Splits lessons, tasks and the glossary into the entries that a search can find. */

import type { Token, Tokens } from 'marked'
import type { Algorithm } from '../../core/base/views/algorithm.ts'
import { namedText } from '../../core/draw/algorithm/algorithmAtStep.ts'
import { drawingIn } from '../../core/draw/declared/parseDrawing.ts'
import { lex } from '../../core/draw/markdown/lexer.ts'
import { isFormula } from '../../core/draw/media/formulaSyntax.ts'
import { formulaText } from '../../core/draw/media/formulaText.ts'
import { lessonNumber } from '../format/course/currentCourse.ts'
import type { Term } from '../format/glossary.ts'
import { genericTicket, type Incident } from '../format/incident/incident.ts'
import type { Cell, Lesson } from '../format/lesson.ts'
import { withoutEvidence } from '../format/structure/evidence.ts'
import { plainHeading } from '../format/structure/headings.ts'
import { outlineOf } from '../format/structure/outline.ts'
import { CLAIM_PREFIX } from './claimPrefix.ts'

/** A section of a lesson or web page, the task of an exercise, or a glossary term. */
export interface Entry {
  readonly kind: 'lesson' | 'exercise' | 'incident' | 'glossary'
  /** The id of the lesson or exercise, or the term. */
  readonly id: string
  /** The id of the lesson that the entry belongs to. Null for a glossary term or a page. */
  readonly lesson: string | null
  /** Where the entry is, such as `08 Locks`, `Exercise` or `Glossary`. */
  readonly source: string
  /** The heading, fold title, question, exercise title or term. Empty for the text before a lesson's first heading. */
  readonly section: string
  /** The number of earlier sections of the lesson that have the same heading. */
  readonly repeat: number
  readonly paragraphs: string[]
  /** Text that is searched but never quoted, because it would give away an answer. */
  readonly spoilers: string[]
  /** The phrases in bold, which is how a lesson introduces a term. */
  readonly bold: string[]
}

export interface Task {
  readonly id: string
  readonly title: string
  /** The id of the exercise's lesson. */
  readonly lesson: string
  /** The task description in Markdown, including its title. */
  readonly task: string
}

const BOLD = /\*\*([^*]+)\*\*/g

/** Returns an entry for each heading, fold and interview question. For a worksheet, `hidesAnswers` leaves out every answer. */
export function lessonEntries(lesson: Lesson, hidesAnswers = false): Entry[] {
  const source = `${lessonNumber(lesson)} ${lesson.title}`
  return sectionsOf(
    { kind: 'lesson', id: lesson.id, lesson: lesson.id, source },
    withoutEvidence(lesson).parts,
    hidesAnswers,
  )
}

/** Returns an entry for each section of a Markdown page on the website. They rank like a lesson's. */
export function pageEntries(id: string, title: string, markdown: string): Entry[] {
  return sectionsOf(
    { kind: 'lesson', id, lesson: null, source: title },
    [{ kind: 'prose', markdown, line: 1 }],
    false,
  )
    .filter(({ section, paragraphs }) => section !== '' || paragraphs.length > 0)
    .map((entry) => (entry.section === title ? { ...entry, section: '' } : entry))
}

function sectionsOf(
  place: Pick<Entry, 'kind' | 'id' | 'lesson' | 'source'>,
  parts: Lesson['parts'],
  hidesAnswers: boolean,
): Entry[] {
  const entries: Entry[] = []
  const begin = (section: string): Entry => {
    const repeat = entries.filter((entry) => entry.section === section).length
    entries.push({ ...place, section, repeat, paragraphs: [], spoilers: [], bold: [] })
    return entries.at(-1)!
  }
  let current = begin('')
  const outsideFolds: Entry[] = []
  // The first paragraph after a prediction usually states its answer.
  let followsPrediction = false
  // Cards aside, was the latest cell a prediction? Then a heading opens the section with its answer.
  let isOpenQuestion = false
  const addProse = (markdown: string): void => {
    for (const token of lex(markdown)) {
      const paragraphs = paragraphsOf(token)
      if (token.type !== 'code') current.bold.push(...[...token.raw.matchAll(BOLD)].map(([, text]) => text!))
      current[followsPrediction ? 'spoilers' : 'paragraphs'].push(...paragraphs)
      if (paragraphs.some((text) => !text.endsWith(':'))) followsPrediction = false
    }
  }
  for (const segment of outlineOf(parts))
    switch (segment.role) {
      case 'cell': {
        const { cell } = segment
        addCell(cell.kind === 'question' ? begin(plainHeading(cell.question)) : current, cell, hidesAnswers)
        followsPrediction ||= cell.kind === 'predict'
        if (cell.kind !== 'algorithm') isOpenQuestion = cell.kind === 'predict'
        break
      }
      case 'heading':
        current = begin(plainHeading(segment.title))
        followsPrediction &&= isOpenQuestion
        break
      case 'fold':
        outsideFolds.push(current)
        current = begin(plainHeading(segment.summary ?? 'More'))
        break
      case 'foldEnd':
        current = outsideFolds.pop() ?? current
        break
      case 'text':
        addProse(segment.markdown)
    }
  return entries
}

function addCell({ paragraphs, spoilers }: Entry, cell: Cell, hidesAnswers: boolean): void {
  if (cell.kind === 'predict') paragraphs.push(textOf(cell.question))
  if (cell.kind === 'challenge') paragraphs.push(textOf(cell.says))
  // Many claims are false, so a quotation must not present one as a fact.
  if (cell.kind === 'claim') paragraphs.push(`${CLAIM_PREFIX}${textOf(cell.statement)}`)
  if (hidesAnswers) return
  if (cell.kind === 'algorithm') paragraphs.push(...algorithmParagraphs(cell.algorithm))
  if (cell.kind === 'claim') spoilers.push(textOf(cell.conclusion ?? ''))
  if (cell.kind === 'question')
    paragraphs.push(
      textOf(cell.answer),
      ...[cell.followUp ?? []].flat().map(({ question, answer }) => textOf(`${question} ${answer}`)),
    )
}

/** Each block is a paragraph, so that a line is quoted with its heading. */
function algorithmParagraphs({ title, parts = [], blocks }: Algorithm): string[] {
  const texts = blocks.map(
    ({ heading, lines }) => `${heading.text}: ${lines.map((line) => namedText(line)).join('; ')}`,
  )
  return [title, ...parts.map(({ summary }) => summary), ...texts].map((text) => text.replaceAll('`', ''))
}

export function taskEntry({ id, title, lesson, task }: Task): Entry {
  const paragraphs = lex(task).flatMap(paragraphsOf)
  return {
    kind: 'exercise',
    id,
    lesson,
    source: 'Exercise',
    section: title,
    repeat: 0,
    paragraphs,
    spoilers: [],
    bold: [],
  }
}

/** Only the ticket is searched, because the debrief names the causes. */
export function incidentEntry(incident: Incident): Entry {
  const { id, title, lesson } = incident
  return {
    ...taskEntry({ id, title, lesson, task: genericTicket(incident) }),
    kind: 'incident',
    source: 'Incident',
  }
}

export function termEntry({ term, says }: Term): Entry {
  return {
    kind: 'glossary',
    id: term,
    lesson: null,
    source: 'Glossary',
    section: term,
    repeat: 0,
    paragraphs: [says],
    spoilers: [],
    bold: [],
  }
}

function textOf(markdown: string): string {
  return lex(markdown).flatMap(paragraphsOf).join(' ')
}

/** Returns the plain text of each paragraph, list item, table row and drawing in a block, but no code. */
function paragraphsOf(token: Token): string[] {
  switch (token.type) {
    case 'paragraph':
    case 'text':
      return [inlineText([token]).replace(/\s+/g, ' ').trim()].filter((text) => text !== '')
    case 'blockquote':
      return (token as Tokens.Blockquote).tokens.flatMap(paragraphsOf)
    case 'list':
      return (token as Tokens.List).items.flatMap(({ tokens }) => tokens.flatMap(paragraphsOf))
    case 'table': {
      const { header, rows } = token as Tokens.Table
      const cells = [header, ...rows].map((row) => row.map(({ tokens }) => inlineText(tokens)))
      return cells.map((row) => row.filter((text) => text !== '').join('; '))
    }
    case 'code': {
      const texts = drawingIn(token as Tokens.Code)?.texts.map(({ shown }) =>
        shown.replace(/\*\*| \/(?= )/g, ''),
      )
      return texts === undefined ? [] : [texts.join('; ')]
    }
    default:
      return []
  }
}

function inlineText(tokens: readonly Token[]): string {
  return tokens
    .map((token) => {
      if (token.type === 'html' || token.type === 'br') return ' '
      if (isFormula(token)) return formulaText(token)
      if ('tokens' in token && token.tokens !== undefined) return inlineText(token.tokens)
      return 'text' in token ? String(token.text) : ''
    })
    .join('')
}
