/** Renders the course map's preview of the selected lesson or exercise. */

import type { Token } from 'marked'
import { t, tn } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { withoutFootnotes } from '../../../src/core/draw/markdown/footnotes.ts'
import { decodeEntities, isComment } from '../../../src/core/draw/markdown/htmlTags.ts'
import { allTokens, childrenOf, lexBlocks, lexInline } from '../../../src/core/draw/markdown/lexer.ts'
import { isFormula } from '../../../src/core/draw/media/formulaSyntax.ts'
import { formulaText } from '../../../src/core/draw/media/formulaText.ts'
import { textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { currentCourse, dateOf, lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { genericTicket } from '../../../src/lessons/format/incident/incident.ts'
import { cellsOf, isProblemCell } from '../../../src/lessons/format/lesson.ts'
import { assignmentHeading } from '../exercise/assignmentLines.ts'
import { lessonOutline } from './lessonOutline.ts'
import { lessonPicture } from './lessonPicture.ts'
import type { MapItem } from './mapItems.ts'
import { numberOf, titleOf } from './mapLines.ts'
import { cellsDone, INCIDENT_MINUTES, isInProgress, minutesLeft } from './mapProgress.ts'

/**
 * Renders the preview in at most `height` lines, dropping whole sentences that don't fit. `all` is the whole
 * map, which has the state of the related lessons and exercises.
 */
export function itemDetail(item: MapItem, all: readonly MapItem[], width: number, height: number): Line[] {
  const assignments = item.kind === 'exercise' ? assignmentsWith(item.id, currentCourse().assignments) : []
  // The pane's border shows the title, but may have to shorten it.
  const title = previewTitle(item)
  const head = [
    ...(textWidth(title) > width - 2 ? wrapSpans(toned('strong', title), width) : []),
    ...assignments.flatMap((one) => wrapSpans(toned('accent', assignmentHeading(one)), width)),
    ...wrapSpans(toned('dim', factsOf(item)), width),
    [],
  ].slice(0, Math.max(0, height))
  const picture = pictureOf(item, all, width, height - head.length)
  const rest = height - head.length - picture.length
  const outline = lessonOutline(item, all, width, rest - Math.min(MIN_OPENING, rest))
  const opening = fitting(openingOf(item), width, rest - outline.length)
  const claim = item.kind === 'lesson' ? openClaim(item) : null
  const question =
    claim === null
      ? []
      : [
          [],
          toned('dim', t('Is it true that')),
          ...wrapSpans(toned('accent', t('"{claim}"?', { claim })), width),
        ]
  const room = rest - opening.length - outline.length
  return [...head, ...opening, ...picture, ...(question.length <= room ? question : []), ...outline]
}

/** The lines that the outline leaves for the opening sentences. */
const MIN_OPENING = 8
/** The lines that the picture leaves for the outline, which is enough for its short form. */
const MIN_OUTLINE = 7
const MAX_PICTURE = 8

/** Returns a lesson's picture after an empty line, if it fits beside the opening and a short outline. */
function pictureOf(item: MapItem, all: readonly MapItem[], width: number, height: number): Line[] {
  if (item.kind !== 'lesson') return []
  const room = height - MIN_OPENING - lessonOutline(item, all, width, MIN_OUTLINE).length - 1
  const picture = lessonPicture(item.lesson, width, Math.min(MAX_PICTURE, room))
  return picture.length === 0 ? [] : [[], ...picture]
}

export function previewTitle(item: MapItem): string {
  return item.kind === 'lesson' ? `${numberOf(item)} ${titleOf(item)}` : titleOf(item)
}

function factsOf(item: MapItem): string {
  if (item.kind === 'incident') return `${t('incident')} · ${t('about {n} min', { n: INCIDENT_MINUTES })}`
  if (item.kind === 'exercise') {
    const kind = item.exercise.stage === undefined ? t('exercise') : t('final project')
    const after =
      item.after === undefined
        ? ''
        : `\n${t('After lesson {lesson}', { lesson: `${lessonNumber(item.after)} ${item.after.title}` })}`
    return `${kind} · ${t('about {n} min', { n: exerciseMinutes(item.exercise) })}${after}\n${t('{n} checks', { n: item.exercise.checks.length })}`
  }
  const date = dateOf(item.lesson)
  return `${date === null ? '' : `${date} · `}${timeOf(item)}`
}

function timeOf(item: Extract<MapItem, { kind: 'lesson' }>): string {
  const open = openProblems(item)
  if (open > 0)
    return tn(open, '{n} problem at its end is still to try.', '{n} problems at its end are still to try.')
  const { done, of } = cellsDone(item)
  if (!isInProgress(item) || done === 0) return t('about {n} min', { n: item.lesson.minutes })
  return t('{n} min left', { n: minutesLeft(item.lesson, done / of) })
}

/** Counts the unanswered problems of a finished lesson. */
function openProblems({ lesson, progress }: Extract<MapItem, { kind: 'lesson' }>): number {
  if (progress?.finished !== true) return 0
  return cellsOf(lesson).filter((cell) => isProblemCell(cell) && !Object.hasOwn(progress.chosen, cell.id))
    .length
}

/** Returns the lesson's first unfinished claim, without its quotation marks and final period. */
function openClaim({ lesson, progress }: Extract<MapItem, { kind: 'lesson' }>): string | null {
  const claims = lesson.parts.flatMap((part) =>
    part.kind === 'cell' && part.cell.kind === 'claim' ? [part.cell] : [],
  )
  const open = claims.find(({ id }) => progress?.done.includes(id) !== true)
  const words = open?.statement.replace(/\s+/g, ' ').trim()
  return words?.replace(/^["“]|[.。]?["”]?[.。]?$/g, '') ?? null
}

/**
 * Returns the first paragraph of a lesson or task as a list of plain-text sentences. Sentences that end in a
 * colon are omitted, because they introduce a diagram.
 */
export function openingOf(item: MapItem): string[] {
  const markdown =
    item.kind === 'exercise'
      ? item.exercise.task
      : item.kind === 'incident'
        ? genericTicket(item.incident)
        : (item.lesson.parts.find((part) => part.kind === 'prose')?.markdown ?? '')
  const paragraphs = allTokens(lexBlocks(withoutFootnotes(markdown))).filter(
    ({ type }) => type === 'paragraph' || type === 'text',
  )
  const texts = paragraphs.values().map(({ raw }) => inlineText(lexInline(raw)).replace(/\s+/g, ' ').trim())
  return (texts.find((text) => text !== '') ?? '')
    .split(/(?:(?<=[.?!]["”]?) (?=[A-Z"“])|(?<=[。？！]”?)(?![”）]))(?![^“]*”)/)
    .filter((sentence) => !/[:：]$/.test(sentence))
}

function inlineText(tokens: readonly Token[]): string {
  const texts = tokens.map((token) => {
    if (isFormula(token)) return formulaText(token)
    if (token.type === 'image' || isComment(token)) return ''
    if (token.type === 'codespan' || token.type === 'escape') return token['text']
    if (childrenOf(token).length === 0) return decodeEntities(token.raw)
    const text = inlineText(childrenOf(token))
    // Lessons quote speech in italics, which plain text can't show.
    return token.type === 'em' && /[.?!。？！]$/.test(text) ? `“${text}”` : text
  })
  return texts.join('')
}

/** Wraps as many of the sentences as fit. */
function fitting(opening: readonly string[], width: number, height: number): Line[] {
  for (let count = opening.length; count > 0; count--) {
    const lines = wrapSpans(plain(sentences(opening.slice(0, count))), width)
    if (lines.length <= height) return lines
  }
  return []
}
