/** The input line at the end of a notebook's page. It has a state of its own, so that a key doesn't lay out the page again. */
import { useLayoutEffect, useMemo } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { Cursor } from '../../components/Cursor.tsx'
import { Lines } from '../../components/Frame.tsx'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { END } from '../../lines/lesson/pieces.ts'
import { promptRows } from '../../lines/prompt.ts'
import type { MenuEntry } from '../../terminal/menu.ts'
import { readAbove, SessionCache } from '../lesson/editing/codeAbove.ts'
import type { LessonState } from '../lesson/lessonState.ts'
import { useInputLine } from '../repl/inputLine.ts'
import type { NotebookModel } from './notebookModel.ts'

/** The part of the input line's state that the page and the footer need. */
export interface PromptLayout {
  /** The number of rows below the first. */
  readonly rows: number
  readonly hasOpenList: boolean
  readonly isEmpty: boolean
}

interface NotebookPromptProps {
  readonly state: LessonState
  readonly notebook: NotebookModel
  readonly isActive: boolean
  /** The row of the terminal at which the input starts, or null if that is out of view. */
  readonly y: number | null
  listEntries(): readonly MenuEntry[]
  onLayout(layout: PromptLayout): void
}

export function NotebookPrompt({ state, notebook, isActive, y, listEntries, onLayout }: NotebookPromptProps) {
  const { page, code, notify } = state
  const { text, typedTexts } = notebook
  const above = useMemo(() => readAbove(text, END), [text])
  const sessions = useMemo(() => new SessionCache(), [notebook.lesson.notebook.codeHash])
  // A stranger's file runs only when the learner asks, and a protocol that hangs must not take the screen with it.
  const isReady = above.last === null || notebook.state(above.last.id).status === 'done'
  const session = useMemo(
    () => (isReady && isActive ? sessions.play(above.commands.flat()) : new Session(SESSION_INPUT)),
    [isReady, isActive, sessions, above],
  )
  const openDebugger = (watches: boolean) => (): void => {
    if (above.last === null) notify(t('There is no cluster yet. Type: cluster two-phase-commit'))
    else code.walk(above.last.id, watches)
  }
  const width = page.cellWidth - 1
  const { prompt, hints, rows, hasOpenList, isEmpty } = useInputLine(
    {
      title: text.title,
      session,
      variables: notebook.kernel.notebook.variables,
      lab: null,
      lesson: notebook.lesson,
      history: notebook.course,
      draft: notebook.promptDraft.text,
      isActive,
      keepsLine: true,
      isLoading: !isReady || !isActive,
      isBusy: notebook.isRunning,
      offers: typedTexts.offers,
      listNames: () => above.declared,
      listStoredRuns: () => typedTexts.saves.names,
      listEntries,
      type(lines) {
        notebook.lineWidth = width - 1
        notebook.typeLines(lines)
      },
      add: (exchange) => typedTexts.show(exchange),
      turn: page.turn,
      stop: () => notebook.stop(),
      leave: () => page.showCell(page.pieces[page.pieces.findIndex(({ id }) => id === END) - 1]!.id),
      watch: openDebugger(true),
      debug: openDebugger(false),
      notify,
    },
    width,
  )
  const input = promptRows(prompt, width, page.height - 1)
  const height = isActive ? Math.max(1 + rows, input.lines.length + 1) : input.lines.length
  useLayoutEffect(() => onLayout({ rows: height - 1, hasOpenList, isEmpty }), [height, hasOpenList, isEmpty])
  useLayoutEffect(() => {
    notebook.promptDraft.keep(prompt.back === 0 ? prompt.text : prompt.draft)
    if (isActive && y === null) page.showCell(END)
  }, [prompt.text])

  if (y === null) return null
  const bar = isActive ? toned('strong', '┃') : plain(' ')
  const lines = [...input.lines, ...hints].slice(0, height).map((line): Line => [...bar, ...line])
  return (
    <>
      <Lines lines={lines} />
      {isActive && <Cursor x={input.x + 1} y={y + input.y} />}
    </>
  )
}
