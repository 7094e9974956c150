/** Formats the names, rows and unit summaries of the items on the course map. */

import { t, tn } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, justify, lineWidth, textWidth } from '../../../src/core/draw/wrap.ts'
import { exerciseMinutes } from '../../../src/exercises/format/exerciseMinutes.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { lessonLabel } from '../../../src/lessons/format/course/courseRoute.ts'
import { currentCourse, lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import type { MapItem, Unit } from './mapItems.ts'
import { cellsDone, INCIDENT_MINUTES, isDone, isInProgress, minutesLeft } from './mapProgress.ts'

export function numberOf(item: MapItem): string {
  return item.kind === 'exercise' ? exerciseNumber(item.exercise) : lessonNumber(item.lesson)
}

export function titleOf(item: MapItem): string {
  if (item.kind === 'lesson') return item.lesson.title
  return item.kind === 'exercise' ? item.exercise.title : item.incident.title
}

const NONE_DONE = { done: 0, of: 0 }

/** On a narrower map, exercises and incidents aren't indented under their lesson. */
const MIN_WIDTH_TO_INDENT = 40
/** The tags of assignments leave this many columns for the rest of the row, unless they would get too narrow. */
const WIDTH_BESIDE_TAGS = 32
const MIN_TAGS_WIDTH = 6

/** Renders a row of the map, such as `✓ 09 Two-phase commit   25 min`. Only the title is ever shortened. */
export function itemLine(item: MapItem, isMarked: boolean, width: number): Line {
  const [sign, tone] = signOf(item)
  const isLesson = item.kind === 'lesson'
  const isIndented = !isLesson && item.lesson !== undefined && width >= MIN_WIDTH_TO_INDENT
  const left: Line = [
    ...plain(`${isMarked ? '▸' : ' '} ${isIndented ? '  ' : ''}`),
    ...toned(tone, `${sign} `),
    ...toned('dim', isLesson ? `${lessonLabel(item.lesson).padEnd(2)} ` : `${kindOf(item)}: `),
    ...plain(titleOf(item)),
  ]
  const assignments = isLesson ? [] : assignmentsWith(item.id, currentCourse().assignments)
  const time = toned('dim', progressLabel(item))
  const tags = assignments.flatMap(({ id }) => toned('accent', `${id}  `))
  const right = [...cutLine(tags, Math.max(MIN_TAGS_WIDTH, width - WIDTH_BESIDE_TAGS)), ...time]
  return justify(cutLine(left, width - lineWidth(right) - 1), right, width)
}

function kindOf(item: MapItem): string {
  if (item.kind !== 'exercise') return t('Incident')
  const { stage } = item.exercise
  return stage === undefined ? t('Exercise') : t('Stage {stage}', { stage })
}

export function signOf(item: MapItem): readonly [string, Tone] {
  if (isDone(item)) return ['✓', 'good']
  return isInProgress(item) ? ['◐', 'warn'] : ['○', 'dim']
}

function progressLabel(item: MapItem): string {
  if (item.kind === 'incident') return t('{n} min', { n: INCIDENT_MINUTES })
  if (item.kind === 'exercise') return exerciseLabel(item)
  // Counting cells parses the whole lesson, so only do it for lessons in progress.
  const { done, of } = isInProgress(item) ? cellsDone(item) : NONE_DONE
  return done > 0
    ? t('{n} min left', { n: minutesLeft(item.lesson, done / of) })
    : t('{n} min', { n: item.lesson.minutes })
}

function exerciseLabel({
  exercise,
  progress,
  passedWith,
  after,
}: Extract<MapItem, { kind: 'exercise' }>): string {
  if (passedWith !== undefined) return t('with stage {stage}', { stage: passedWith })
  if (after !== undefined && progress === null) return t('after {number}', { number: lessonNumber(after) })
  if (progress === null || progress.checks === 0) return t('{n} min', { n: exerciseMinutes(exercise) })
  return t('{part} of {all}', { part: progress.held, all: progress.checks })
}

/** Returns the label for the Enter key, including the item's name if there is room. */
export function openLabel(item: MapItem, width: number): string {
  const { short, named } = openLabels(item)
  return textWidth(named) > width / 2 ? short : named
}

function openLabels(item: MapItem): { readonly short: string; readonly named: string } {
  const name = nameOf(item)
  if (isDone(item)) return { short: t('open'), named: t('open {name}', { name }) }
  if (isInProgress(item)) return { short: t('go on'), named: t('continue with {name}', { name }) }
  return { short: t('begin'), named: t('begin {name}', { name }) }
}

/** Returns a display name such as `10 Recovery` or `the exercise Ask the others`. */
export function nameOf(item: MapItem): string {
  if (item.kind === 'lesson') return `${numberOf(item)} ${titleOf(item)}`
  if (item.kind === 'incident') return t('the incident {title}', { title: item.incident.title })
  const { stage, title } = item.exercise
  return stage === undefined
    ? t('the exercise {title}', { title })
    : t('stage {stage}, {title}', { stage, title })
}

/** The number of symbols that fit beside a unit's name. */
const MAX_SIGNS = 9

/**
 * Renders one status symbol per lesson, or a solid line once all of the unit's lessons and exercises are
 * done. A longer unit, such as a path, gets a count instead.
 */
function unitSigns({ items }: Unit): Line {
  const lessons = items.filter((item) => item.kind === 'lesson')
  const shown = lessons.length === 0 ? items : lessons
  if (shown.length > MAX_SIGNS)
    return toned('dim', t('{part} of {all}', { part: shown.filter(isDone).length, all: shown.length }))
  return items.every(isDone)
    ? plain('━'.repeat(shown.length))
    : shown.flatMap((item): Line => {
        const [sign, tone] = signOf(item)
        return toned(tone, sign)
      })
}

/** Renders a summary such as `Atomic commit  ✓○○○  1 of 4 lessons, 1 of 4 exercises`. */
export function unitSummary(unit: Unit): Line {
  const counts = (['lesson', 'exercise'] as const).flatMap((kind) => {
    const items = unit.items.filter((item) => item.kind === kind)
    if (items.length === 0) return []
    const values = { done: items.filter(isDone).length }
    if (kind === 'lesson') return tn(items.length, '{done} of {n} lesson', '{done} of {n} lessons', values)
    return items.every((item) => item.kind === 'exercise' && item.exercise.stage)
      ? tn(items.length, '{done} of {n} stage', '{done} of {n} stages', values)
      : tn(items.length, '{done} of {n} exercise', '{done} of {n} exercises', values)
  })
  const hasSigns = unit.items.filter(({ kind }) => kind === 'lesson').length <= MAX_SIGNS
  const signs = hasSigns ? [...unitSigns(unit), ...plain('  ')] : []
  return [...toned('strong', `${unit.name}  `), ...signs, ...plain(commaList(counts))]
}
