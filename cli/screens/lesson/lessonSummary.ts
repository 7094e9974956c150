/** Summarizes the learner's results in a lesson and suggests what to do next. */

import { t, tn } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { type Cell, cellsOf, isProblemCell } from '../../../src/lessons/format/lesson.ts'
import { citedEvidence } from '../../../src/lessons/format/structure/evidence.ts'
import type { Course } from '../../course/course.ts'
import type { Place } from '../../hooks/navigation.ts'
import type { EndRow, LessonSummary, NextPlace } from '../../lines/lesson/lessonEnd.ts'
import { listClosingFolds, type Piece, sectionOf, sectionsOf } from '../../lines/lesson/pieces.ts'
import { openingOf } from '../../lines/map/itemDetail.ts'
import { isOptional, isSameItem, type MapItem, mapItems } from '../../lines/map/mapItems.ts'
import { numberOf, titleOf } from '../../lines/map/mapLines.ts'
import { INCIDENT_MINUTES, isDone, itemAfter } from '../../lines/map/mapProgress.ts'
import type { DocumentModel } from './documentModel.ts'
import type { LessonModel } from './lessonModel.ts'

export function summaryOf(lesson: LessonModel, pieces: readonly Piece[]): LessonSummary {
  const { lessons, progress } = lesson.course
  const isCourseDone = lessons.every(({ id }) => progress.lessons[id]?.finished === true)
  return {
    title: lesson.lesson.title,
    isDone: missingCells(lesson).length === 0,
    farewell: isCourseDone
      ? tn(
          lessons.length,
          'You have done all {n} lesson of the course.',
          'You have done all {n} lessons of the course.',
        )
      : null,
    rows: listEndRows(lesson, pieces),
  }
}

export function listEndRows(lesson: LessonModel, pieces: readonly Piece[]): EndRow[] {
  return [
    ...nextPlaces(lesson, lesson.course).map((place): EndRow => ({ kind: 'place', place })),
    ...listCellRows(lesson, pieces),
    ...listClosingFolds(pieces).map(({ id, title }): EndRow => ({ kind: 'fold', id, title })),
  ]
}

/** Each row leads to the first cell of its kind: one that is unfinished, a wrong prediction, or an open problem. */
function listCellRows(lesson: LessonModel, pieces: readonly Piece[]): EndRow[] {
  const sections = sectionsOf(pieces)
  const sectionAround = (id: string): string => sectionOf(id, sections) ?? lesson.lesson.title
  const cells = cellsOf(lesson.text)
  const answered = cells.filter(({ id, kind }) => kind === 'predict' && lesson.state(id).chosen !== null)
  const [missing, ...othersMissing] = missingCells(lesson)
  const misses = surprisesIn(lesson)
  const problems = cells.filter((cell) => isProblemCell(cell) && !answered.includes(cell))
  const rows: EndRow[] = []
  if (missing !== undefined) {
    const title = t('Left: {cell}', { cell: missingText(lesson, missing, sectionAround(missing)) })
    const size = othersMissing.length > 0 ? t('+{n} more', { n: othersMissing.length }) : ''
    rows.push({ kind: 'cell', id: missing, title, size })
  }
  if (misses[0] !== undefined) {
    const title = t('First miss: {section}', { section: sectionAround(misses[0]) })
    const size = t('{right} of {n} predictions right', {
      right: answered.length - misses.length,
      n: answered.length,
    })
    rows.push({ kind: 'cell', id: misses[0], title, size })
  }
  if (problems[0] !== undefined) {
    const title = tn(problems.length, '{n} problem to try', '{n} problems to try')
    rows.push({ kind: 'cell', id: problems[0].id, title, size: '' })
  }
  return rows
}

function missingText(lesson: DocumentModel, id: string, section: string): string {
  const { kind } = lesson.state(id).cell
  if (kind === 'predict') return t('the question in "{section}"', { section })
  if (kind === 'challenge') return t('the challenge in "{section}"', { section })
  return lesson.figureName(id) ?? t('the run in "{section}"', { section })
}

/** Returns the ids of the required cells that are not done yet. */
export function missingCells(lesson: LessonModel): readonly string[] {
  return lesson.counted.filter((id) => !lesson.isDone(id))
}

/** Returns the ids of the predictions that the learner got wrong. */
export function surprisesIn(lesson: DocumentModel): readonly string[] {
  return cellsOf(lesson.text).flatMap((cell) => {
    const { chosen } = lesson.state(cell.id)
    return cell.kind === 'predict' && chosen !== null && !cell.answers[chosen]!.right ? [cell.id] : []
  })
}

/** Returns the suggestions at a lesson's end. Its unsolved incidents come last, unless the learner's path has them. */
export function nextPlaces({ lesson: { id } }: DocumentModel, course: Course): readonly NextPlace[] {
  const items = mapItems(course)
  const incidents = items.filter((item) => item.kind === 'incident' && item.lesson.id === id && !isDone(item))
  const onPath = incidents.filter((item) => !isOptional(item))
  return [...new Set([...onPath, ...nextItems(id, items), ...incidents])].map(placeOf)
}

/**
 * Returns the lesson's unfinished exercises, followed by one more suggestion. That suggestion is the next
 * unfinished lesson or, if all lessons are done, the next unfinished exercise. If everything is done, it is
 * simply the following lesson. The next step of the learner's path comes before the exercises.
 */
function nextItems(id: string, items: readonly MapItem[]): readonly MapItem[] {
  const here = { kind: 'lesson', id } as const
  const exercises = items.filter(
    (item) => item.kind === 'exercise' && item.lesson?.id === id && !isDone(item),
  )
  const lessons = items.filter(({ kind }) => kind === 'lesson')
  const others = items.filter((item) => !exercises.includes(item))
  const next =
    itemAfter(lessons, here) ??
    itemAfter(others, here) ??
    lessons[lessons.findIndex((item) => isSameItem(item, here)) + 1]
  if (next === undefined) return exercises
  const following = itemAfter(items, here)
  if (following?.week !== undefined) return [...new Set([following, ...exercises, next])]
  const staysOnPath = next.isOnPath && !isDone(next)
  return staysOnPath ? [next, ...exercises] : [...exercises, next]
}

/** Returns the following lesson on the map, regardless of progress. */
export function followingLesson({ lesson }: DocumentModel, course: Course): Place | null {
  const lessons = mapItems(course).filter(({ kind }) => kind === 'lesson')
  const following = lessons[lessons.findIndex(({ id }) => id === lesson.id) + 1]
  return following === undefined ? null : { kind: 'lesson', id: following.id }
}

function placeOf(item: MapItem): NextPlace {
  const says = sentences(openingOf(item).slice(0, 2))
  return { kind: item.kind, id: item.id, ...titleAndSize(item), says }
}

function titleAndSize(item: MapItem): Pick<NextPlace, 'title' | 'size'> {
  const title = titleOf(item)
  switch (item.kind) {
    case 'lesson':
      return { title: `${numberOf(item)} ${title}`, size: t('{n} min', { n: item.lesson.minutes }) }
    case 'incident':
      return { title: t('Incident: {title}', { title }), size: t('{n} min', { n: INCIDENT_MINUTES }) }
    case 'exercise': {
      const counts = { checks: item.exercise.checks.length, n: exerciseMinutes(item.exercise) }
      return { title: t('Exercise: {title}', { title }), size: t('{checks} checks · {n} min', counts) }
    }
  }
}

/** Returns the id of the run that demonstrates the answer to a question or supports a claim, or null. */
export function runBehind({ text }: DocumentModel, cell: Cell | null): string | null {
  if (cell?.kind === 'claim') return citedEvidence(text, cell) ?? cell.proof[0]?.cell ?? null
  if (cell?.kind === 'predict') return cell.see ?? null
  if (cell?.kind !== 'question') return null
  // A drawing has a number to look for, but no run.
  return cellsOf(text).some(({ id }) => id === cell.see) ? cell.see : null
}
