/** The course map screen, which lists all lessons and exercises with the learner's progress. */

import { type ReactElement, use, useMemo, useState } from 'react'
import { phrase, t } from '../../src/core/base/language.ts'
import { type Line, plain, toned } from '../../src/core/base/view.ts'
import { justify, wrapSpans } from '../../src/core/draw/wrap.ts'
import type { Progress } from '../../src/learner/workspace/progress.ts'
import { currentCourse } from '../../src/lessons/format/currentCourse.ts'
import { runsOfUnits } from '../../src/lessons/format/lesson.ts'
import { Frame } from '../components/Frame.tsx'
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
import { mapColumns } from '../lines/map/mapColumns.ts'
import { isSameItem, type MapItem, mapItems } from '../lines/map/mapItems.ts'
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

/** The width from which the list has a preview beside it, and the limits of the preview's width. */
const TWO_PANES = 76
const PREVIEW = { min: 32, max: 52 }

/** The index of the row above the first lesson. */
const NOTEBOOKS_ROW = -1

export function CourseMap({ course, start, language }: CourseMapProps) {
  const progress = useProgress(course)
  const { show, visit, browse, load, leave } = useNavigation()
  const [notice, notify] = useNotice(course.problems[0] ?? course.saveWarning ?? language?.notice)
  const review = useReview(course, notify)
  const storage = useNotebookStorage()
  const showOnceLoaded = useShowOnceLoaded()
  const { width } = useRoom()
  // The map lies under the first screen, whose first frame shouldn't wait for it.
  const hasBeenInFront = useHasBeenInFront()
  const items = useMemo(() => mapItems({ ...course, progress }), [course, progress])
  const { at, markAt } = useMarkedItem(items, start, progress.path)
  const marked = items[at]

  const openPrompt = (): void =>
    load(
      import('./repl/sessionScreen.tsx').then(({ sessionScreen }) => sessionScreen(course, storage, notify)),
    )
  const openNotebooks = (): void => browse(notebooksScreen(course))
  const open = (): void => {
    if (at === NOTEBOOKS_ROW) return openNotebooks()
    if (marked === undefined) return notify(t('This course has no lessons yet.'))
    markAt(at)
    visit(marked)
  }
  useKeys(
    'map',
    {
      open,
      up: () => markAt(at - 1),
      down: () => markAt(at + 1),
      unit: () => markAt(unitStart(items, at, 1)),
      unitBefore: () => markAt(unitStart(items, at, -1)),
      pageUp: () => markAt(Math.max(0, at - 10)),
      pageDown: () => markAt(at + 10),
      first: () => markAt(0),
      last: () => markAt(items.length - 1),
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

  return (
    <Frame
      where={[t(currentCourse().title)]}
      status={courseStatus(items, width)}
      keys={relabelBindings('map', { open: marked === undefined ? 'open' : openLabel(marked, width) })}
      notice={notice}
      hasPanes
    >
      {hasBeenInFront && (
        <MapPanes
          all={items}
          marked={marked}
          isOnNotebooks={at === NOTEBOOKS_ROW}
          progress={progress}
          note={review.hint}
          keys={language === undefined ? '' : `L: ${language.label}`}
        />
      )}
    </Frame>
  )
}

function useHasBeenInFront(): boolean {
  const isInFront = use(FrontContext) > 0
  const [hasBeenInFront, setHasBeenInFront] = useState(isInFront)
  if (isInFront && !hasBeenInFront) setHasBeenInFront(true)
  return hasBeenInFront
}

/** Tracks the index of the selected item, which follows the learner. Choosing another path selects its next item. */
function useMarkedItem(
  items: readonly MapItem[],
  start: Place | null,
  path: Progress['path'],
): { readonly at: number; markAt(index: number): void } {
  const [chosen, choose] = useState(() => items.find((item) => isSameItem(item, start)) ?? nextItem(items))
  const [isOnNotebooks, setOnNotebooks] = useState(false)
  const [previousPath, setPreviousPath] = useState(path)
  if (previousPath !== path) {
    setPreviousPath(path)
    setOnNotebooks(false)
    choose(nextItem(items))
  }
  const left = useNavigation().lastLeft()
  const [before, setBefore] = useState({ left, items })
  if (before.left !== left) {
    setBefore({ left, items })
    setOnNotebooks(false)
    // The item as it was before the visit tells `markedAt` whether the visit has completed it.
    choose(before.items.find((item) => isSameItem(item, left)) ?? chosen)
  }
  return {
    at: isOnNotebooks ? NOTEBOOKS_ROW : markedAt(items, chosen),
    markAt(index) {
      setOnNotebooks(index <= NOTEBOOKS_ROW)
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
  readonly isOnNotebooks: boolean
  readonly all: readonly MapItem[]
  readonly marked: MapItem | undefined
  readonly progress: Progress
  /** The label in the list's bottom border. */
  readonly note: string
  /** The keys that are listed under the preview. */
  readonly keys: string
}

function MapPanes({ all, marked, isOnNotebooks, progress, note, keys }: MapPanesProps) {
  const { width, paneHeight: height } = useRoom()
  const previewWidth =
    width < TWO_PANES ? 0 : Math.max(PREVIEW.min, Math.min(PREVIEW.max, Math.floor(width * 0.3)))
  const listWidth = width - previewWidth
  const listHeight = height - 3
  const layout = mapColumns(all, marked, listWidth - 2, listHeight)
  const top = useTop(Math.max(0, layout.marked.row), layout.columns[layout.marked.column]!.length, listHeight)
  const rows = layout.columns.reduce(
    (left: readonly Line[], column, i) =>
      beside(left, i * layout.columnWidth, column.slice(i === layout.marked.column ? top : 0)),
    [],
  )
  const list = pane([notebooksRow(isOnNotebooks, listWidth - 2), ...rows], {
    title: t('Everything'),
    note,
    width: listWidth,
    height,
    tone: 'you',
    padding: 0,
  })
  const preview = previewWidth === 0 ? [] : previewPane(marked, all, progress, keys, previewWidth, height)
  return <Panes left={list} right={preview} />
}

function notebooksRow(isMarked: boolean, width: number): Line {
  const row = justify(
    plain(` ${isMarked ? '▸' : '#'} ${t('Notebooks')}`),
    toned('dim', t('n opens them   : prompt')),
    width - 1,
  )
  return isMarked ? markSelected(row, width) : row
}

const ABOUT_NOTEBOOKS = phrase(
  'Keep your own notes and experiments, and publish them as web pages. Your notes in lessons and your sessions at the prompt are here too.',
)

/** Previews the marked item, above the assignments that are due. */
function previewPane(
  marked: MapItem | undefined,
  all: readonly MapItem[],
  progress: Progress,
  note: string,
  width: number,
  height: number,
): Line[] {
  const due = assignmentRows(currentCourse().assignments ?? [], progress, width - 4)
  const room = Math.max(0, height - 2 - (due.length > 0 ? due.length + 1 : 0))
  const detail =
    marked === undefined
      ? wrapSpans(plain(t(ABOUT_NOTEBOOKS)), width - 4)
      : itemDetail(marked, all, width - 4, room)
  const lines = [...Array.from({ length: room + 1 }, (_, i) => detail[i] ?? []), ...due]
  return pane(lines, {
    title: marked === undefined ? t('Notebooks') : previewTitle(marked),
    note,
    width,
    height,
  })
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
  return t('{lessons} lessons · {exercises} exercises · {time}', {
    lessons: done(lessons),
    exercises: done(exercises),
    time,
  })
}
