/** Lists a course's lessons, exercises and incidents in the order of the course map, and assigns them to units. */

import { ownValue } from '../../../src/core/base/ownValue.ts'
import { t } from '../../../src/core/base/text/language.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import {
  type ExerciseProgress,
  highestStage,
  type LessonProgress,
  type Progress,
} from '../../../src/learner/workspace/progress.ts'
import { unitQuestion } from '../../../src/lessons/format/course/courseRoute.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { exercisesOf, lessonOf } from '../../../src/lessons/format/course/exerciseOrder.ts'
import type { Week } from '../../../src/lessons/format/course/parsePaths.ts'
import { EVERYTHING } from '../../../src/lessons/format/course/parsePaths.ts'
import { mappedPath, weekTitle } from '../../../src/lessons/format/course/paths.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { IncidentWork } from '../../../src/lessons/incident/incidentWork.ts'

/** The part of a course that the map shows. */
export interface MapContent {
  readonly lessons: readonly Lesson[]
  readonly exercises: readonly Exercise[]
  readonly stages?: readonly Exercise[]
  readonly incidents?: readonly Incident[]
  readonly progress: Progress
}

interface Place {
  readonly unit: string
  readonly isOnPath: boolean
  /** The index of its week, if it is on a path that has weeks. */
  readonly week?: number
}

export type MapItem = { readonly id: string } & Place &
  (
    | {
        readonly kind: 'lesson'
        readonly lesson: Lesson
        readonly progress: LessonProgress | null
      }
    | {
        readonly kind: 'exercise'
        readonly exercise: Exercise
        /** The lesson that the exercise belongs to. */
        readonly lesson: Lesson | undefined
        readonly progress: ExerciseProgress | null
        /** The later stage whose pass counts for this one, if this one has no pass of its own. */
        readonly passedWith?: number
        /** For a stage, the lesson after which the learner is ready for it. */
        readonly after?: Lesson | undefined
      }
    | {
        readonly kind: 'incident'
        readonly incident: Incident
        readonly lesson: Lesson
        readonly progress: IncidentWork | null
        /** Whether the course may continue past it, as it does on every path but that of the incidents. */
        readonly isOptional: boolean
      }
  )

/**
 * Returns the lessons in order, each followed by its exercises. The chosen path comes first, as a unit of its
 * own or one for each week. Exercises without a lesson come last, and so does the final project, unless the path leads up to it.
 */
export function mapItems(content: MapContent): MapItem[] {
  const { lessons, exercises, stages = [], progress } = content
  const path = mappedPath(progress.path, lessons)
  const course: CourseOnPath = {
    ...content,
    path,
    pathLessons: path.id === EVERYTHING ? [] : path.lessons,
    highestPassedStage: highestStage([...exercises, ...stages], progress),
  }
  const ordered = [...new Set([...course.pathLessons, ...lessons])]
  const all = [
    ...ordered.flatMap((lesson) => itemsOfLesson(lesson, course)),
    ...exercisesWithoutLesson(content).map((exercise) => exerciseItem(exercise, undefined, course)),
  ]
  if (path.weeks !== undefined) return inWeeks(all, path.weeks)
  return [...all.filter(({ isOnPath }) => isOnPath), ...all.filter(({ isOnPath }) => !isOnPath)]
}

/** Moves each week's items into a unit. Other exercises of its lessons follow the rest of the course. */
function inWeeks(items: readonly MapItem[], weeks: readonly Week[]): MapItem[] {
  const isIn = (week: Week, item: MapItem): boolean =>
    item.kind === 'exercise' ? week.exercises.includes(item.id) : week.lessons.includes(item.lesson.id)
  const planned = weeks.flatMap((week, i) =>
    items
      .filter((item) => isIn(week, item))
      .map((item) => ({ ...item, unit: weekTitle(week, weeks), isOnPath: true, week: i })),
  )
  const others = items.filter((item) => !weeks.some((week) => isIn(week, item)))
  const unassigned = others
    .filter(({ isOnPath }) => isOnPath)
    .map((item) => ({ ...item, unit: t('More exercises'), isOnPath: false }))
  return [...planned, ...others.filter(({ isOnPath }) => !isOnPath), ...unassigned]
}

interface CourseOnPath extends MapContent {
  readonly path: ReturnType<typeof mappedPath>
  /** The lessons that form the path's own unit. Empty if the learner takes the whole course. */
  readonly pathLessons: readonly Lesson[]
  readonly highestPassedStage: number
}

function itemsOfLesson(lesson: Lesson, course: CourseOnPath): MapItem[] {
  const { lessons, exercises, incidents = [], progress, path } = course
  const place = lessonPlace(lesson, course)
  const incidentItem = (incident: Incident): MapItem => ({
    kind: 'incident',
    id: incident.id,
    ...place,
    incident,
    lesson,
    progress: ownValue(progress.incidents ?? {}, incident.id) ?? null,
    isOptional: path.hasIncidents !== true,
  })
  return [
    { kind: 'lesson', id: lesson.id, ...place, lesson, progress: progress.lessons[lesson.id] ?? null },
    ...exercisesOf(lesson, exercises, lessons).map((exercise) => exerciseItem(exercise, lesson, course)),
    ...incidents.filter((incident) => incident.lesson === lesson.id).map(incidentItem),
  ]
}

function exerciseItem(exercise: Exercise, lesson: Lesson | undefined, course: CourseOnPath): MapItem {
  const { id, stage } = exercise
  const progress = course.progress.exercises[id] ?? null
  const isStage = stage !== undefined
  const place = isStage && lesson === undefined ? projectPlace(course) : lessonPlace(lesson, course)
  const item = { kind: 'exercise', id, ...place, exercise, lesson, progress } as const
  if (!isStage) return item
  const after = course.lessons.find((one) => one.id === exercise.lesson)
  const isCovered = stage < course.highestPassedStage && progress?.passed !== true
  return isCovered ? { ...item, after, passedWith: course.highestPassedStage } : { ...item, after }
}

function lessonPlace(lesson: Lesson | undefined, { path, pathLessons }: CourseOnPath): Place {
  if (lesson !== undefined && pathLessons.includes(lesson)) return { unit: path.title, isOnPath: true }
  return { unit: lesson?.unit ?? t('More exercises'), isOnPath: false }
}

function projectPlace({ path }: CourseOnPath): Place {
  return path.hasProject
    ? { unit: path.title, isOnPath: true }
    : { unit: t('Final project'), isOnPath: false }
}

/** The final project's stages come last, in order. */
function exercisesWithoutLesson({ lessons, exercises, stages = [], progress }: MapContent): Exercise[] {
  // An instructor's course shows the whole project only to learners who have gone beyond its own stages.
  const showsProject = currentCourse().id === null || stages.some(({ id }) => id in progress.exercises)
  const unplaced = exercises.filter((one) => lessonOf(one, lessons) === undefined)
  return [...unplaced, ...(showsProject ? stages : [])].sort((a, b) => (a.stage ?? 0) - (b.stage ?? 0))
}

/** A newcomer sees only the lessons, without their exercises and incidents, unless there is homework. */
export function listedItems(
  items: readonly MapItem[],
  start: Pick<MapItem, 'kind'> | null,
): readonly MapItem[] {
  const hasBegun = items.some(({ progress }) => progress !== null) || (start?.kind ?? 'lesson') !== 'lesson'
  if (hasBegun || (currentCourse().assignments ?? []).length > 0) return items
  return items.filter((item) => item.kind === 'lesson' || item.lesson === undefined || item.isOnPath)
}

export function isSameItem(a: Pick<MapItem, 'kind' | 'id'>, b: Pick<MapItem, 'kind' | 'id'> | null): boolean {
  return a.kind === b?.kind && a.id === b.id
}

export function isOptional(item: MapItem): boolean {
  return item.kind === 'incident' && item.isOptional
}

export interface Unit {
  readonly name: string
  readonly items: readonly MapItem[]
}

/** Returns the learner's path if the item is on it, or else all of the item's unit. */
export function unitOf(item: Pick<MapItem, 'kind' | 'id'>, content: MapContent): Unit | undefined {
  const shown = mapItems(content)
  const found = shown.find((one) => isSameItem(one, item))
  if (found === undefined) return undefined
  const all = found.isOnPath ? shown.filter(({ isOnPath }) => isOnPath) : itemsWithoutPath(content)
  return { name: found.unit, items: all.filter((one) => one.unit === found.unit && !isOptional(one)) }
}

/** A path takes its lessons out of their units, so only the map without a path has every unit complete. */
function itemsWithoutPath(content: MapContent): MapItem[] {
  return mapItems({ ...content, progress: { ...content.progress, path: EVERYTHING } })
}

/** Returns the question that a unit answers. A path has none, because it crosses several units. */
export function questionOf(items: readonly MapItem[]): string | null {
  return unitQuestion(items.flatMap((item) => (item.kind === 'lesson' && !item.isOnPath ? item.lesson : [])))
}
