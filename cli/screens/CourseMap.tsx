/** The course map screen, which lists all lessons and exercises with the learner's progress. */

import { Box } from 'ink'
import { useMemo, useState } from 'react'
import { type Line, plain, toned } from '../../src/base/view.ts'
import { textWidth } from '../../src/draw/wrap.ts'
import { currentCourse } from '../../src/lesson/currentCourse.ts'
import { Frame, Lines } from '../components/Frame.tsx'
import { ItemList } from '../components/ItemList.tsx'
import type { Course } from '../course/course.ts'
import { useIsFront } from '../hooks/front.ts'
import { useKeys } from '../hooks/keys.tsx'
import { type Place, useNavigation } from '../hooks/navigation.ts'
import { useNotice } from '../hooks/notice.ts'
import { useProgress } from '../hooks/progress.ts'
import { useRoom } from '../hooks/room.ts'
import { assignmentRows } from '../lines/exercise/assignmentLines.ts'
import { itemDetail } from '../lines/map/itemDetail.ts'
import {
  isDone,
  isSameItem,
  itemAfter,
  type MapItem,
  mapItems,
  nextItem,
  openLabel,
  type Unit,
  unitSigns,
  unitsOf,
} from '../lines/map/mapItems.ts'
import { duration, minutesOf } from '../lines/map/pathLines.ts'
import { progressLine } from '../lines/progressLine.ts'
import { labelled } from '../terminal/keys.ts'
import { ChoosePath } from './ChoosePath.tsx'
import { Glossary } from './Glossary.tsx'
import { Help } from './Help.tsx'
import { showSearch } from './places.ts'
import { useReview } from './review/mapReview.tsx'

interface CourseMapProps {
  readonly course: Course
  /** The initially selected item, or null to select the first unfinished one. */
  readonly start: Place | null
}

/**
 * The width of the unit column. It has room for each unit's name and symbols, and for a short preview below
 * the list of units.
 */
const UNITS_WIDTH = 35
const LIST_WIDTH = 45

export function CourseMap({ course, start }: CourseMapProps) {
  const progress = useProgress(course)
  const { show, visit, browse, leave } = useNavigation()
  const [notice, say] = useNotice(course.problems[0] ?? course.saveWarning)
  const review = useReview(course, say)
  const isFront = useIsFront()
  const { width, height } = useRoom()
  const all = useMemo(() => mapItems({ ...course, progress }), [course, progress])
  const [chosen, choose] = useState(() => all.find((item) => isSameItem(item, start)) ?? nextItem(all))
  const [path, setPath] = useState(progress.path)
  if (path !== progress.path) {
    setPath(progress.path)
    choose(nextItem(all))
  }

  const items = all
  const at = markedAt(items, chosen)
  const marked = items[at]
  const go = (to: number) => (): void => choose(items[Math.max(0, Math.min(items.length - 1, to))])
  const open = (): void => {
    if (marked === undefined) return say('This course has no lessons yet.')
    choose(marked)
    visit(marked)
  }
  const showCheatSheet = async (): Promise<void> => {
    const { CheatSheet } = await import('./CheatSheet.tsx')
    const lessons = all.filter((item) => item.kind === 'lesson')
    const onPath = lessons.filter(({ isOnPath }) => isOnPath)
    const chosen = (onPath.length > 0 ? onPath : lessons).map(({ lesson }) => lesson)
    if (isFront()) show(<CheatSheet lessons={chosen} />)
  }

  useKeys(
    'map',
    {
      open,
      up: go(at - 1),
      down: go(at + 1),
      unit: go(unitStart(items, at, 1)),
      unitBefore: go(unitStart(items, at, -1)),
      pageUp: go(at - 10),
      pageDown: go(at + 10),
      first: go(0),
      last: go(items.length - 1),
      find: () => showSearch(course, { browse }),
      path: () => show(<ChoosePath course={course} target={marked?.lesson} />),
      quit: leave,
      review: review.open,
      cheatSheet: () => void showCheatSheet(),
      glossary: () => show(<Glossary course={course} />),
      help: () => show(<Help about={['map', 'courseSearch']} />),
    },
    { typed: (text) => /^\d+$/.test(text) && showSearch(course, { browse }, text) },
  )

  const hasUnits = width >= UNITS_WIDTH + LIST_WIDTH
  const listWidth = hasUnits ? Math.min(width - UNITS_WIDTH, Math.max(LIST_WIDTH, 50)) : width
  const detailWidth = width - UNITS_WIDTH - listWidth
  const isWide = detailWidth >= 30
  const due = assignmentRows(currentCourse().assignments ?? [], progress, UNITS_WIDTH - 3)
  const overview = [
    ...unitsOf(all).map((unit) => unitLine(unit, marked)),
    ...(due.length === 0 ? [] : [[], ...due.map(indented)]),
  ]
  const detail =
    marked === undefined
      ? []
      : isWide
        ? itemDetail(marked, detailWidth - 3, height)
        : itemDetail(marked, UNITS_WIDTH - 3, height - overview.length - 1)
  const label = marked === undefined ? 'open' : openLabel(marked, width)
  return (
    <Frame
      where={[currentCourse().title]}
      status={courseStatus(all, width)}
      progress={lessonLine(all, width)}
      below={width < 60 ? review.hint : `${review.hint} · c: cheat sheet`}
      keys={labelled('map', { open: label })}
      notice={notice}
    >
      <Box height={height}>
        {hasUnits && (
          <Box flexDirection="column" width={UNITS_WIDTH} height={height}>
            <Lines lines={overview} />
            {!isWide && <Lines lines={[[], ...detail.map(indented)]} />}
          </Box>
        )}
        <ItemList items={items} marked={marked} width={listWidth} height={height} hasSigns={!hasUnits} />
        {isWide && (
          <Box flexDirection="column" width={detailWidth} height={height} paddingLeft={2}>
            <Lines lines={detail} />
          </Box>
        )}
      </Box>
    </Frame>
  )
}

/**
 * Returns the index of the selected item. If the learner has completed that item since selecting it, returns
 * the index of the next one.
 */
function markedAt(items: readonly MapItem[], chosen: MapItem | undefined): number {
  const at = items.findIndex((item) => chosen !== undefined && isSameItem(item, chosen))
  const wasOpen = chosen !== undefined && !isDone(chosen)
  const isNewlyDone = wasOpen && at >= 0 && isDone(items[at]!)
  if (!isNewlyDone) return Math.max(0, at)
  const next = items[at]!.isOnPath ? itemAfter(items, chosen) : undefined
  return next === undefined ? Math.min(at + 1, items.length - 1) : items.indexOf(next)
}

/** Returns the index of the first item in the next or previous unit. */
function unitStart(items: readonly MapItem[], at: number, by: 1 | -1): number {
  const units = unitsOf(items)
  const now = units.findIndex((unit) => unit.items.includes(items[at]!))
  const unit = units[Math.max(0, Math.min(units.length - 1, now + by))]
  return unit === undefined ? 0 : items.indexOf(unit.items[0]!)
}

function unitLine(unit: Unit, marked: MapItem | undefined): Line {
  const name = toned(
    marked !== undefined && unit.items.includes(marked) ? 'strong' : 'plain',
    ` ${unit.name}`,
  )
  const gap = ' '.repeat(Math.max(1, 25 - textWidth(unit.name) - 1))
  return [...name, ...plain(gap), ...unitSigns(unit)]
}

function indented(line: Line): Line {
  return [...plain(' '), ...line]
}

/** Returns the lessons of the learner's path or, once they are done, of the whole course. */
function countedLessons(all: readonly MapItem[]): readonly Extract<MapItem, { kind: 'lesson' }>[] {
  const lessons = all.filter((item) => item.kind === 'lesson')
  const onPath = lessons.filter(({ isOnPath }) => isOnPath)
  return onPath.every(isDone) ? lessons : onPath
}

function lessonLine(all: readonly MapItem[], width: number): Line {
  const lessons = countedLessons(all)
  const next = lessons.findIndex((item) => !isDone(item))
  return progressLine(
    lessons.map((item) => (isDone(item) ? 'done' : 'open')),
    next < 0 ? null : next,
    width,
  )
}

/** Formats a status such as `9 of 34 lessons · 6 of 33 exercises · 14 h left`. */
function courseStatus(all: readonly MapItem[], width: number): string {
  const lessons = countedLessons(all)
  const exercises = all.filter((item) => item.kind === 'exercise')
  const done = (items: readonly MapItem[]): string => `${items.filter(isDone).length} of ${items.length}`
  if (width < 60) return done(lessons)
  const minutes = minutesOf(lessons.filter((item) => !isDone(item)).map(({ lesson }) => lesson))
  const time = minutes === 0 ? 'all read' : `${duration(minutes)} left`
  if (lessons.length > 0 && lessons.every(({ isOnPath }) => isOnPath))
    return `your path: ${done(lessons)} lessons · ${time} without exercises`
  return `${done(lessons)} lessons · ${done(exercises)} exercises · ${time}`
}
