/**
 * The lesson screen, a page of prose and runnable cells. `lessonPage.ts` decides what is in view, and
 * `lessonActions.tsx` binds the keys.
 */

import { Box } from 'ink'
import { use, useEffect, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { Cursor } from '../../components/Cursor.tsx'
import { Frame, Lines } from '../../components/Frame.tsx'
import { Page } from '../../components/Page.tsx'
import { QueryBar } from '../../components/QueryBar.tsx'
import type { Course } from '../../course/course.ts'
import { useBeforeKeys, useInterrupt } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { useNotice } from '../../hooks/notice.ts'
import { SizeContext, useRoom } from '../../hooks/room.ts'
import { useStore } from '../../hooks/store.ts'
import { dimLine } from '../../lines/figure/playing.ts'
import { isRoomy, ruleLine } from '../../lines/frame.ts'
import { withHeavyBar } from '../../lines/lesson/cells.ts'
import { findHintRow } from '../../lines/lesson/editorLines.ts'
import { lessonEnd } from '../../lines/lesson/lessonEnd.ts'
import { notebookEnd } from '../../lines/lesson/notebookEnd.ts'
import { END } from '../../lines/lesson/pieces.ts'
import { PLAN_END, planEndLines } from '../../lines/lesson/planSection.ts'
import { markSelected } from '../../lines/panes.ts'
import { progressLine } from '../../lines/progressLine.ts'
import { lastName } from '../../lines/promptHints.ts'
import { type Binding, KEYS } from '../../terminal/keys.ts'
import { NotebookPrompt, type PromptLayout } from '../notebook/NotebookPrompt.tsx'
import { aboveWords, notebookHint, notebookKeys, shownPath } from '../notebook/notebookFrame.ts'
import { NotebookModel } from '../notebook/notebookModel.ts'
import { labelInputKeys } from '../repl/inputKeys.tsx'
import { withCursor } from './cardCursor.ts'
import type { DocumentModel } from './documentModel.ts'
import { withSelectedRow } from './endList.ts'
import { LessonMargin } from './LessonMargin.tsx'
import { useLessonActions } from './lessonActions.tsx'
import { cellsInView, lessonKeys, showsCursor, withFoldKey } from './lessonKeys.ts'
import { LessonModel } from './lessonModel.ts'
import { useLessonPage } from './lessonPage.ts'
import { type Found, matchWords, type Search, useLessonSearch, withMatches } from './lessonSearch.ts'
import { type LessonState, useLessonState } from './lessonState.ts'
import { summaryOf } from './lessonSummary.ts'

interface LessonProps {
  readonly lesson: DocumentModel
  readonly course: Course
}

/** The maximum width of the page, including its margins. */
const PAGE_WIDTH = 80
/** A notebook has no sidebar, so its figures and tables can use that room. */
const NOTEBOOK_WIDTH = 120
/** The sidebar appears if at least `min` columns are spare. */
const MARGIN_WIDTH = { min: 30, max: 84 }
/** A narrower terminal gets shorter labels. */
const WIDE_LABELS = 60

export function Lesson({ lesson, course }: LessonProps) {
  useStore(lesson)
  const size = use(SizeContext)
  const { columns } = size
  const { depth } = useNavigation()
  const [notice, notify] = useNotice()
  const [search, setSearch] = useState<Search | null>(null)
  if (search !== null && lesson.writing !== null) setSearch(null)
  const isTypingQuery = search?.isTyping === true
  const [prompt, setPrompt] = useState<PromptLayout>({ rows: 0, hasOpenList: false, isEmpty: true })

  const problem = lesson.fileProblem(columns)
  const { height } = useRoom(problem.length + (isTypingQuery ? 1 : 0))
  const width = Math.min(columns, lesson instanceof LessonModel ? PAGE_WIDTH : NOTEBOOK_WIDTH)
  const marginWidth = Math.min(columns - width, MARGIN_WIDTH.max)
  const abovePrompt = notebookEndOf(lesson, width - 2)
  const page = useLessonPage(lesson, {
    width,
    height,
    isWhole: search !== null,
    showsCommands: search?.isInCommands === true,
    promptRows: prompt.rows,
    end(room, id, pieces) {
      if (id === PLAN_END) return planEndLines(lesson.plan?.next ?? null, room)
      if (lesson instanceof LessonModel) return lessonEnd(summaryOf(lesson, pieces), room)
      // The prompt draws itself over the last rows.
      return [...abovePrompt, ...Array.from({ length: 1 + prompt.rows }, () => [])]
    },
  })
  const state = useLessonState({ lesson, course, page, search, setSearch, notify })
  useEffect(() => lesson.enter(), [lesson])

  useBeforeKeys(() => lesson.notify(null))
  const hasKeys = !isTypingQuery && lesson.writing === null && state.confirming === null
  const { notebook } = state
  const isAtPrompt = hasKeys && notebook !== null && search === null && page.current?.id === END
  const listEntries = useLessonActions(state, hasKeys && !isAtPrompt)
  // Registered after the lesson's keys, so that Tab goes to the next match during a search.
  const found = useLessonSearch(page, search, setSearch, notify)
  useInterrupt(() => lesson.stop())

  const { cursor } = state.own
  const titleHeight = isRoomy(size) ? 2 : 1
  const promptAt = page.rows.findIndex(
    ({ block, offset }) => notebook !== null && block === END && offset === abovePrompt.length,
  )
  const pageHeight = promptAt < 0 ? height : promptAt
  return (
    <Frame
      where={breadcrumbs(state, columns)}
      status={search === null ? statusWords(state, columns) : matchWords(search, found)}
      progress={lessonProgress(state, columns)}
      below={belowWords(state, columns)}
      isBusy={lesson.activity !== null}
      keys={isAtPrompt ? labelInputKeys(prompt, t('select cells')) : footerKeys(state, depth() === 1)}
      notice={urgentNotice(state, notice, problem.length > 0)}
      bar={
        <>
          <Lines lines={problem} />
          {isTypingQuery && <QueryBar mark="/" text={search.query} />}
          {cursor !== null && <Cursor x={cursor.x} y={cursor.y + titleHeight} />}
        </>
      }
    >
      <Box height={height}>
        <Box flexDirection="column" width={width} overflowY="hidden">
          <Page lines={markedLines(state, found)} top={0} width={width} height={pageHeight} margin={0} />
          {notebook !== null && (
            <NotebookPrompt
              state={state}
              notebook={notebook}
              isActive={isAtPrompt}
              y={promptAt < 0 ? null : titleHeight + promptAt}
              listEntries={listEntries}
              onLayout={setPrompt}
            />
          )}
        </Box>
        {marginWidth >= MARGIN_WIDTH.min && lesson instanceof LessonModel && (
          <LessonMargin lesson={lesson} course={course} page={page} width={marginWidth} height={height} />
        )}
      </Box>
    </Frame>
  )
}

function notebookEndOf(lesson: DocumentModel, width: number): Line[] {
  if (!(lesson instanceof NotebookModel)) return []
  const { answer, waitingLines } = lesson.typedTexts
  return notebookEnd(
    { isEmpty: lesson.text.parts.length === 0 && lesson.writing === null, answer, waitingLines },
    width,
  )
}

/** Returns the visible lines, with the matches of the search and the focused piece marked. */
function markedLines(
  { lesson, page, own, card, enter, list, search }: LessonState,
  found: readonly Found[],
): Line[] {
  const { current } = page
  const { editor } = lesson
  const hintRow =
    editor !== null && own.hint.length > 0 ? findHintRow(editor, page.cellWidth, page.height) : -1
  const lines = page.rows.map((row, i) => {
    // The rows that the previous page had are dimmed, so that the learner sees where to go on.
    const isRead = i < page.readRows && row.block !== current?.id && !lesson.text.isNotebook
    if (isRead && search === null) return dimLine(row.line)
    const marked = search === null ? row.line : withMatches(row, found, search.at)
    const line = row.block === editor?.id && row.offset === hintRow ? [...marked, ...own.hint] : marked
    if (row.block !== current?.id) return line
    const isClosedFold = current.kind === 'fold' && !page.isOpen(current.id)
    const isSelectable = isClosedFold && row.offset === 0 && search === null
    return isSelectable ? markSelected(line, page.cellWidth) : withHeavyBar(line)
  })
  if (enter.isList && search === null) return withSelectedRow(lines, list, page.cellWidth)
  if (card.selected === null || search !== null || !showsCursor(page, enter)) return lines
  return withCursor(lines, card.selected, page)
}

function breadcrumbs({ lesson: { lesson }, page }: LessonState, columns: number): string[] {
  if (lesson.isNotebook) return [`${t('Notebooks')} › ${lesson.title}`]
  const title = `${lessonNumber(lesson)} ${lesson.title}`
  const { section } = page
  return section === null || section === lesson.title || columns < WIDE_LABELS ? [title] : [title, section]
}

/** Returns the status for the title bar, which names a figure whose caption has scrolled away. */
function statusWords(state: LessonState, columns: number): string {
  const { lesson, notebook } = state
  const { top } = state.page
  if (lesson.writing !== null) return t('editing')
  const name = top.offset > 0 && notebook === null ? lesson.figureName(top.block) : null
  if (name !== null) return t('{name}, continued', { name })
  const path = notebook === null ? '' : shownPath(notebook)
  return textWidth(` ${breadcrumbs(state, columns).join('')}  ${path} `) <= columns ? path : ''
}

/** The bar spans the main line, up to the ending. A piece that doesn't count is done once the learner has passed it. */
function lessonProgress({ lesson, page }: LessonState, columns: number): Line {
  if (!(lesson instanceof LessonModel)) return ruleLine(aboveWords(page), columns)
  const { counted } = lesson
  const main = page.pieces.filter(({ kind, fold }) => kind !== 'fold' && fold === null).map(({ id }) => id)
  const ids = main.slice(0, main.indexOf(END) + 1)
  const here = page.isSeen(END) ? ids.length - 1 : page.countedAt(ids)
  const reached = Math.max(
    here,
    ids.findLastIndex((id) => counted.includes(id) && lesson.isDone(id)),
  )
  const isDone = (id: string, i: number): boolean => (counted.includes(id) ? lesson.isDone(id) : i <= reached)
  return progressLine(
    ids.map((id, i) => (isDone(id, i) ? 'done' : 'open')),
    here,
    columns,
  )
}

/** Returns the label for the bottom rule, which describes the current activity or the content below. */
function belowWords({ lesson, notebook, page, card, own }: LessonState, columns: number): string {
  if (lesson.activity !== null) return lesson.activity
  if (lesson.writing !== null) return notebook !== null ? '' : own.completions.map(lastName).join('  ')
  if (card.isOpening) return t('running ...')
  if (notebook !== null) return notebookHint(notebook, page)
  const isCardCut = cellsInView(page).some(({ kind, id }) => kind === 'algorithm' && !page.isRead(id))
  if (isCardCut) return `↓ ${t('the card continues')}`
  const isAnswerCut = cellsInView(page).some(({ kind, id }) => kind === 'predict' && !page.isRead(id))
  if (page.endsEarly || isAnswerCut) return `↓ ${t('more')}`
  if (page.withheld !== null) return `↓ ${lesson.figureName(page.withheld) ?? t('more')}`
  if (page.question === null || !page.isRead(page.question.id)) return ''
  if (page.question.kind === 'challenge') return t('solve or skip it to continue')
  return columns < WIDE_LABELS ? t('answer to continue') : t('the lesson continues once you answer')
}

function footerKeys(state: LessonState, isRoot: boolean): readonly Binding[] {
  const { lesson, notebook, page, card, enter, search, confirming } = state
  if (confirming !== null) return KEYS.confirm
  if (lesson.writing !== null) return state.own.keys
  if (search !== null) return search.isTyping ? KEYS.search : KEYS.found
  return notebook === null
    ? withFoldKey(lessonKeys(lesson, page, enter, card), page, card)
    : notebookKeys(state, isRoot)
}

/** Chooses the one message that the screen has room for. */
function urgentNotice(state: LessonState, notice: Line | null, hasFileProblem: boolean): Line | null {
  const { lesson, confirming } = state
  if (confirming !== null) return toned('warn', confirming)
  const message = notice ?? lesson.message
  if (message !== null) return message
  const { problem } = lesson.source.progress
  return hasFileProblem || problem === null ? null : toned('warn', problem)
}
