/** Renders the course map's preview of the selected lesson or exercise. */

import { type Line, plain, toned } from '../../../src/base/view.ts'
import { wrapSpans } from '../../../src/draw/wrap.ts'
import { exerciseMinutes } from '../../../src/exercise/exerciseMinutes.ts'
import { assignmentsWith } from '../../../src/lesson/assignments.ts'
import { currentCourse, dateOf } from '../../../src/lesson/currentCourse.ts'
import { prerequisitesText } from '../../../src/lesson/prerequisites.ts'
import { assignmentHeading } from '../exercise/assignmentLines.ts'
import { cellsDone, isInProgress, type MapItem, numberOf, titleOf } from './mapItems.ts'

/** Renders the preview in at most `height` lines, dropping whole sentences that don't fit. */
export function itemDetail(item: MapItem, width: number, height: number): Line[] {
  const needs = item.kind === 'lesson' ? prerequisitesText(item.lesson) : null
  const assignments = item.kind === 'exercise' ? assignmentsWith(item.id, currentCourse().assignments) : []
  const head = [
    toned('strong', item.kind === 'lesson' ? `${numberOf(item)} ${titleOf(item)}` : titleOf(item)),
    ...assignments.flatMap((one) => wrapSpans(toned('accent', assignmentHeading(one)), width)),
    ...wrapSpans(toned('dim', factsOf(item)), width),
    ...(needs === null ? [] : wrapSpans(toned('dim', needs), width)),
  ].slice(0, Math.max(0, height))
  const opening = fitting(openingOf(item), width, height - head.length)
  const claim = item.kind === 'lesson' ? openClaim(item) : null
  const question =
    claim === null ? [] : [[], plain('Is it true that'), ...wrapSpans(plain(`"${claim}"?`), width)]
  const room = height - head.length - opening.length
  return [...head, ...opening, ...(question.length <= room ? question : [])]
}

function factsOf(item: MapItem): string {
  if (item.kind === 'exercise') {
    const points = item.exercise.checks.reduce((sum, check) => sum + check.points, 0)
    return `exercise · ${item.exercise.checks.length} checks · ${points} points · about ${exerciseMinutes(item.exercise)} min`
  }
  const date = dateOf(item.lesson)
  return `${date === null ? '' : `${date} · `}${timeOf(item)}`
}

function timeOf(item: Extract<MapItem, { kind: 'lesson' }>): string {
  const { done, of } = cellsDone(item)
  if (!isInProgress(item) || done === 0) return `about ${item.lesson.minutes} min`
  const left = Math.max(5, 5 * Math.round((item.lesson.minutes * (1 - done / of)) / 5))
  return `${done} of ${of} cells · about ${left} min left`
}

/** Returns the lesson's first unfinished claim, without its quotation marks and final period. */
function openClaim({ lesson, progress }: Extract<MapItem, { kind: 'lesson' }>): string | null {
  const claims = lesson.parts.flatMap((part) =>
    part.kind === 'cell' && part.cell.kind === 'claim' ? [part.cell] : [],
  )
  const open = claims.find(({ id }) => progress?.done.includes(id) !== true)
  const words = open?.statement.replace(/\s+/g, ' ').trim()
  return words?.replace(/^["“]|\.?["”]?\.?$/g, '') ?? null
}

/**
 * Returns the first paragraph of a lesson or task as a list of plain-text sentences. Sentences that end in a
 * colon are omitted, because they introduce a diagram.
 */
export function openingOf(item: MapItem): string[] {
  const markdown =
    item.kind === 'exercise'
      ? item.exercise.task
      : (item.lesson.parts.find((part) => part.kind === 'prose')?.markdown ?? '')
  const [paragraph = ''] = markdown
    .replace(/^#.*$/gm, '')
    .trim()
    .split(/\n\s*\n/)
  return paragraph
    .replace(/\s+/g, ' ')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/[*`]/g, '')
    .split(/(?<=[.?!]["”]?) (?=[A-Z"“])/)
    .filter((sentence) => !sentence.endsWith(':'))
}

/** Wraps as many of the sentences as fit. */
function fitting(sentences: readonly string[], width: number, height: number): Line[] {
  for (let count = sentences.length; count > 0; count--) {
    const lines = wrapSpans(plain(sentences.slice(0, count).join(' ')), width)
    if (lines.length <= height) return lines
  }
  return []
}
