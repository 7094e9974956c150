/** The course map screen, which lists all lessons and exercises with the learner's progress. */

import { type ReactElement, use, useMemo, useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { cutLine, indentBy, padLine, wrapSpans } from '../../src/core/draw/wrap.ts'
import type { Progress } from '../../src/learner/workspace/progress.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { runsOfUnits } from '../../src/lessons/format/lesson.ts'
import { Frame, Lines } from '../components/Frame.tsx'
import { Panes } from '../components/Panes.tsx'
import type { Course } from '../course/course.ts'
import { useIsFront } from '../hooks/front.ts'
import { useKeys } from '../hooks/keys.tsx'
import { FrontContext, type Place, useNavigation } from '../hooks/navigation.ts'
import { useNotebookStorage } from '../hooks/notebookStorage.ts'
import { useNotice } from '../hooks/notice.ts'
import { useProgress } from '../hooks/progress.ts'
import { useRoom } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { assignmentRows } from '../lines/exercise/assignmentLines.ts'
import { itemDetail, previewTitle } from '../lines/map/itemDetail.ts'
import { type MapPlan, mapColumns, planMap, selectableItems } from '../lines/map/mapColumns.ts'
import { isSameItem, listedItems, type MapItem, mapItems } from '../lines/map/mapItems.ts'
import { openLabel } from '../lines/map/mapLines.ts'
import { isDone, itemAfter, nextItem } from '../lines/map/mapProgress.ts'
import { duration, minutesOf } from '../lines/map/pathLines.ts'
import { beside, markSelected, pane } from '../lines/panes.ts'
import { relabelBindings } from '../terminal/keys.ts'
import { ChoosePath } from './ChoosePath.tsx'
import { Glossary } from './Glossary.tsx'
import type { LanguageSwitch } from './languageSwitch.ts'
import { showSearch } from './places.ts'
import { useReview } from './review/mapReview.tsx'

interface CourseMapProps {
  readonly course: Course
  /** The initially selected item, or null to select the first unfinished one. */
  readonly start: Place | null
  readonly language?: LanguageSwitch | undefined
}

/** The width from which the list has a preview beside it, and the limit of the preview's width. */
const TWO_PANES = 112
const MAX_PREVIEW = 52
const TOOL_TITLE_WIDTH = 16

/** A row below the last unit. */
interface Tool {
  readonly title: string
  readonly about: string
  open(): void
}

export function CourseMap({ course, start, language }: CourseMapProps) {
  const progress = useProgress(course)
  const { show, visit, browse, load, leave } = useNavigation()
  const [notice, notify] = useNotice(
    course.problems[0] ?? course.saveWarning ?? language?.notice ?? emptyNotice(course),
  )
  const review = useReview(course, notify)
  const storage = useNotebookStorage()
  const showOnceLoaded = useShowOnceLoaded()
  const { width } = useRoom()
  // The map lies under the first screen, whose first frame shouldn't wait for it.
  const hasBeenInFront = useHasBeenInFront()
  const items = useMemo(() => mapItems({ ...course, progress }), [course, progress])
  const listed = useMemo(() => listedItems(items, start), [items, start])

  const openPrompt = (): void =>
    load(
      import('./repl/sessionScreen.tsx').then(({ sessionScreen }) => sessionScreen(course, storage, notify)),
    )
  const openNotebooks = (): void => browse(notebooksScreen(course))
  const tools: Tool[] = [
    { title: t('Flashcards'), about: review.hint, open: review.open },
    { title: t('Notebooks'), about: t('Your own notes and experiments'), open: openNotebooks },
    { title: t('Prompt'), about: t('Type commands to any protocol'), open: openPrompt },
  ].filter(({ about }) => about !== '')
  const { at, markAt } = useMarkedItem(listed, tools.length, start, progress.path)
  const marked = listed[at]
  const size = useMapSize(progress)
  const plan = planMap(listed, size.listWidth, size.listHeight - tools.length - 1, size.hasPreview)
  // The open unit is that of the marked item, unless the keys have moved the mark, so that no row moves with it.
  const [moved, setMoved] = useState<{ readonly to: number; readonly opened: MapItem | undefined } | null>(
    null,
  )
  const opened = moved?.to === at ? listed.find((item) => isSameItem(item, moved.opened ?? null)) : marked
  const stops = [
    ...selectableItems(plan, opened).map((item) => listed.indexOf(item)),
    ...tools.map((_, i) => listed.length + i),
  ]
  const moveTo = (index: number): void => {
    setMoved({ to: index, opened })
    markAt(index)
  }
  const moveBy = (rows: number): void =>
    moveTo(stops[Math.max(0, Math.min(stops.length - 1, stops.findLastIndex((stop) => stop <= at) + rows))]!)
  const isInClosedUnit = marked !== undefined && marked.unit !== opened?.unit && plan.detail !== 'everything'
  const isOnUnit = isInClosedUnit && (plan.detail === 'nothing' || marked.kind !== 'lesson')
  const open = (): void => {
    if (marked === undefined) return tools[at - listed.length]?.open()
    setMoved(null)
    if (isOnUnit) return
    markAt(at)
    visit(marked)
  }
  useKeys(
    'map',
    {
      open,
      up: () => moveBy(-1),
      down: () => moveBy(1),
      unit: ({ name }) =>
        name !== 'tab' && isInClosedUnit ? setMoved(null) : moveTo(unitStart(listed, at, 1)),
      unitBefore: () => moveTo(unitStart(listed, at, -1)),
      pageUp: () => moveBy(-10),
      pageDown: () => moveBy(10),
      first: () => moveTo(0),
      // The first row after the units has the flashcards, if any are due.
      last: () => moveTo(listed.length),
      find: () => showSearch(course, { browse }),
      incidents: () => showSearch(course, { browse }, t('Incident')),
      path: () => show(<ChoosePath course={course} target={marked?.lesson} />),
      quit: leave,
      language: () => language?.next(marked ?? null),
      review: review.open,
      notebooks: openNotebooks,
      prompt: openPrompt,
      cheatSheet: () => showOnceLoaded(cheatSheetScreen(items)),
      gallery: () => showOnceLoaded(galleryScreen(course)),
      glossary: () => show(<Glossary course={course} />),
    },
    {
      says: {
        ...(language === undefined && { language: '' }),
        ...(!items.some(({ kind }) => kind === 'incident') && { incidents: '' }),
      },
      typed: (text) => /^\d+$/.test(text) && showSearch(course, { browse }, text),
    },
  )

  const languageKey = language === undefined ? '' : `[L] ${language.label}`
  const reviewKey = review.hint === '' ? '' : `[End] ${review.hint}`
  const enter = marked === undefined ? 'open' : isOnUnit ? t('open this unit') : openLabel(marked, width)
  return (
    <Frame
      where={[t(currentCourse().title)]}
      status={courseStatus(items, width)}
      keys={relabelBindings('map', { open: enter })}
      notice={notice}
      below={[reviewKey, languageKey].filter(Boolean).join(' · ')}
      hasPanes={width >= TWO_PANES}
    >
      {hasBeenInFront && (
        <MapPanes
          all={items}
          listed={listed}
          tools={tools}
          at={at}
          opened={opened}
          plan={plan}
          size={size}
          note={reviewKey}
          keys={languageKey}
        />
      )}
    </Frame>
  )
}

function emptyNotice({ lessons }: Course): string | null {
  return lessons.length === 0 ? t('This course has no lessons yet.') : null
}

function useHasBeenInFront(): boolean {
  const isInFront = use(FrontContext) > 0
  const [hasBeenInFront, setHasBeenInFront] = useState(isInFront)
  if (isInFront && !hasBeenInFront) setHasBeenInFront(true)
  return hasBeenInFront
}

/**
 * Tracks the index of the selected row, which follows the learner. The `toolCount` rows of the tools come after
 * the items. Choosing another path selects its next item.
 */
function useMarkedItem(
  items: readonly MapItem[],
  toolCount: number,
  start: Place | null,
  path: Progress['path'],
): { readonly at: number; markAt(index: number): void } {
  const [chosen, choose] = useState(() => items.find((item) => isSameItem(item, start)) ?? nextItem(items))
  const [tool, setTool] = useState<number | null>(null)
  const [previousPath, setPreviousPath] = useState(path)
  if (previousPath !== path) {
    setPreviousPath(path)
    setTool(null)
    choose(nextItem(items))
  }
  const left = useNavigation().lastLeft()
  const [before, setBefore] = useState({ left, items })
  if (before.left !== left) {
    setBefore({ left, items })
    setTool(null)
    // The item as it was before the visit tells `markedAt` whether the visit has completed it.
    choose(before.items.find((item) => isSameItem(item, left)) ?? chosen)
  }
  return {
    at: tool === null ? markedAt(items, chosen) : items.length + Math.min(tool, toolCount - 1),
    markAt(index) {
      setTool(index < items.length ? null : index - items.length)
      choose(items[Math.max(0, Math.min(items.length - 1, index))])
    },
  }
}

/** Returns a function that shows a screen when its code has loaded, unless the learner has left by then. */
function useShowOnceLoaded(): (screen: Promise<ReactElement>) => void {
  const { show } = useNavigation()
  const isFront = useIsFront()
  return (screen) => void screen.then((loaded) => isFront() && show(loaded))
}

/** Summarizes the lessons of the learner's path or, without a path, of the whole course. */
async function cheatSheetScreen(items: readonly MapItem[]): Promise<ReactElement> {
  const { CheatSheet } = await import('./CheatSheet.tsx')
  const all = items.filter((item) => item.kind === 'lesson')
  const onPath = all.filter(({ isOnPath }) => isOnPath)
  return <CheatSheet lessons={(onPath.length > 0 ? onPath : all).map(({ lesson }) => lesson)} />
}

async function galleryScreen({ lessons, saveStory }: Course): Promise<ReactElement> {
  const { Gallery } = await import('./Gallery.tsx')
  const { galleryOf } = await import('../../src/lessons/gallery/galleryOf.ts')
  return <Gallery gallery={galleryOf(lessons)} lessons={lessons} saveStory={saveStory} />
}

async function notebooksScreen(course: Course): Promise<ReactElement> {
  const { Notebooks } = await import('./notebook/Notebooks.tsx')
  return <Notebooks course={course} />
}

interface MapPanesProps {
  readonly all: readonly MapItem[]
  readonly listed: readonly MapItem[]
  readonly tools: readonly Tool[]
  /** The index of the marked row, among the listed items and then the tools. */
  readonly at: number
  readonly opened: MapItem | undefined
  readonly plan: MapPlan
  readonly size: ReturnType<typeof useMapSize>
  /** The label in the list's bottom border. */
  readonly note: string
  /** The keys that are listed under the preview. */
  readonly keys: string
}

function useMapSize(progress: Progress) {
  const { width, height, paneHeight } = useRoom()
  const hasPreview = width >= TWO_PANES
  const previewWidth = Math.min(MAX_PREVIEW, Math.floor(width * 0.3))
  const textWidth = hasPreview ? previewWidth - 4 : width - 2
  const due = assignmentRows(currentCourse().assignments ?? [], progress, textWidth)
  const listWidth = hasPreview ? width - previewWidth - 2 : width
  const listHeight = hasPreview ? paneHeight - 2 : Math.max(1, height - due.length)
  return { hasPreview, previewWidth, textWidth, due, listWidth, listHeight, paneHeight }
}

function MapPanes({ all, listed, tools, at, opened, plan, size, note, keys }: MapPanesProps) {
  const { hasPreview, previewWidth, textWidth, due, listWidth, listHeight, paneHeight } = size
  const [marked, tool] = [listed[at], tools[at - listed.length]]
  const layout = mapColumns(
    plan,
    { marked, opened, teased: hasPreview ? undefined : nextItem(listed) },
    listWidth,
  )
  const units = layout.columns.reduce(
    (left: readonly Line[], column, i) => beside(left, i * layout.columnWidth, column),
    [],
  )
  const rows = [...units, [], ...tools.map((one) => toolRow(one, one === tool, listWidth))]
  const row = tool === undefined ? layout.markedRow : units.length + 1 + tools.indexOf(tool)
  // The row below the marked one may describe it, so it stays in view too.
  const top = useTop(Math.max(0, row), rows.length - 1, listHeight - 1)
  const shown = rows.slice(top, top + listHeight)
  if (!hasPreview) return <Lines lines={[...indentBy(1, due), ...shown]} />

  const frame = { title: t('Everything'), note, width: listWidth + 2, height: paneHeight }
  const list = pane(shown, { ...frame, tone: 'you', padding: 0 })
  const room = Math.max(0, paneHeight - 2 - (due.length > 0 ? due.length + 1 : 0))
  const detail = marked
    ? itemDetail(marked, all, textWidth, room)
    : wrapSpans(plain(tool?.about ?? ''), textWidth)
  const preview = pane([...Array.from({ length: room + 1 }, (_, i) => detail[i] ?? []), ...due], {
    title: marked ? previewTitle(marked) : (tool?.title ?? ''),
    note: keys,
    width: previewWidth,
    height: paneHeight,
  })
  return <Panes left={list} right={preview} />
}

function toolRow({ title, about }: Tool, isMarked: boolean, width: number): Line {
  const name = padLine(plain(` ${isMarked ? '▸' : ' '} ${title}`), TOOL_TITLE_WIDTH)
  const row = cutLine([...name, ...toned('dim', about)], width)
  return isMarked ? markSelected(row, width) : row
}

/**
 * Returns the index of the selected item. If the learner has completed that item since selecting it, returns
 * the index of the next unfinished one.
 */
function markedAt(items: readonly MapItem[], chosen: MapItem | undefined): number {
  if (chosen === undefined) return 0
  const at = items.findIndex((item) => isSameItem(item, chosen))
  const now = items[at]
  if (now === undefined) return 0
  const isNewlyDone = isDone(now) && !isDone(chosen)
  if (!isNewlyDone) return at
  const next = now.isOnPath ? itemAfter(items, chosen) : items.slice(at).find((item) => !isDone(item))
  return next === undefined ? at : items.indexOf(next)
}

/** Returns the index of the first item in the next or previous unit. */
function unitStart(items: readonly MapItem[], at: number, by: 1 | -1): number {
  const starts = runsOfUnits(items).map((unit) => items.findIndex((item) => unit.items.includes(item)))
  const current = starts.findLastIndex((start) => start <= at)
  return starts[current + by] ?? starts[current] ?? 0
}

/** Returns the lessons of the learner's path or, once they are done, of the whole course. */
function countedLessons(all: readonly MapItem[]): readonly Extract<MapItem, { kind: 'lesson' }>[] {
  const lessons = all.filter((item) => item.kind === 'lesson')
  const onPath = lessons.filter(({ isOnPath }) => isOnPath)
  return onPath.every(isDone) ? lessons : onPath
}

/** Formats a status such as `9 of 34 lessons · 6 of 33 exercises · 14 h left`. */
function courseStatus(all: readonly MapItem[], width: number): string {
  const lessons = countedLessons(all)
  const exercises = all.filter((item) => item.kind === 'exercise' && item.exercise.stage === undefined)
  const done = (items: readonly MapItem[]): string =>
    t('{part} of {all}', { part: items.filter(isDone).length, all: items.length })
  if (width < 60) return done(lessons)
  const minutes = minutesOf(lessons.filter((item) => !isDone(item)).map(({ lesson }) => lesson))
  const time = minutes === 0 ? t('all read') : t('{time} left', { time: duration(minutes) })
  if (lessons.length > 0 && lessons.every(({ isOnPath }) => isOnPath))
    return t('your path: {lessons} lessons · {time} without exercises', { lessons: done(lessons), time })
  if (!exercises.some(isDone)) return t('{lessons} lessons · {time}', { lessons: done(lessons), time })
  return t('{lessons} lessons · {exercises} exercises · {time}', {
    lessons: done(lessons),
    exercises: done(exercises),
    time,
  })
}
