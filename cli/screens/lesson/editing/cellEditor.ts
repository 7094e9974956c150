/** A hook that binds the keys of the cell editor, while one is open. */

import { useState } from 'react'
import { t } from '../../../../src/core/base/text/language.ts'
import type { Line } from '../../../../src/core/base/views/view.ts'
import { everyAction, useBeforeKeys, useKeys } from '../../../hooks/keys.tsx'
import { useNavigation } from '../../../hooks/navigation.ts'
import { boxWidth, editorCursor } from '../../../lines/lesson/editorLines.ts'
import { type BoxLines, insertText, pressedBox, type TextBox } from '../../../lines/lesson/textBox.ts'
import { completionAt } from '../../../lines/prompt.ts'
import { autoIndent } from '../../../terminal/autoIndent.ts'
import { type Binding, relabelBindings } from '../../../terminal/keys.ts'
import { completionScreen, crowdedCompletions } from '../../repl/chooseCompletion.tsx'
import type { DocumentModel } from '../documentModel.ts'
import type { LessonPage } from '../lessonPage.ts'
import { useCellCompletion } from './cellCompletion.ts'
import { isEdited, isRunnable, isTypeScript, type Writing } from './editable.ts'

export interface CellEditor {
  /** The bindings for the footer. */
  readonly keys: readonly Binding[]
  /** The words that could complete the one at the cursor. */
  readonly completions: readonly string[]
  /** In a notebook, the prompt's hint for the cursor's line. */
  readonly hint: Line
  /** The cursor's position on the page, or null if it is not visible. */
  readonly cursor: BoxLines['cursor'] | null
}

/** `finish` closes the editor. It then `runs` the cell, and selects the next if it `movesOn`. */
export function useCellEditor(
  lesson: DocumentModel,
  page: LessonPage,
  finish: (runs: boolean, movesOn?: boolean) => void,
): CellEditor {
  const { writing } = lesson
  const { show } = useNavigation()
  const { listWords, drawHint } = useCellCompletion(lesson)
  const [hasPressedTab, setPressedTab] = useState(false)
  const [isListClosed, setListClosed] = useState(false)
  useBeforeKeys(() => {
    setPressedTab(false)
    setListClosed(false)
  })
  const cursor = cursorOn(page, lesson)
  const change = (by: (box: TextBox) => TextBox): void => {
    if (writing === null) return
    lesson.setBox(by(writing.box))
    page.showCell(writing.id)
  }
  const insert = (text: string): void => change((box) => insertText(box, text))
  const type = (text: string): void =>
    writing !== null && isTypeScript({ kind: lesson.languageOf(writing) })
      ? change((box) => insertText(...autoIndent(box, text)))
      : insert(text)
  const listsWords = writing !== null && (hasPressedTab || (lesson.completesUnasked && isEdited(writing)))
  const completions = listsWords && !isListClosed ? listWords(writing) : []
  const hasOpenList = hasPressedTab && completions.length > 1
  const hint =
    listsWords && !isListClosed && lesson.text.isNotebook ? drawHint(writing, page.cellWidth - 2) : []
  useKeys(
    'edit',
    {
      ...everyAction('edit', (key) =>
        change((box) => pressedBox(box, key, boxWidth(page.cellWidth, lesson.text.isNotebook))),
      ),
      leave: () => (hasOpenList ? setListClosed(true) : finish(runsOnLeaving(lesson))),
      runAndLeave: () => finish(writing !== null && hasCode(writing), lesson.text.isNotebook),
      complete() {
        if (writing === null) return
        const words = listWords(writing)
        const crowded = hasOpenList ? crowdedCompletions(writing.box, words) : []
        if (crowded.length > 0)
          return show(completionScreen(writing.box, crowded, lesson.kernel.notebook.session, insert))
        const added = completionAt(writing.box, () => words)
        setPressedTab(true)
        if (lesson.languageOf(writing) === 'scenario') insert(added)
        else insert(words.length === 0 ? '  ' : added.trimEnd())
      },
      newline: () => (writing?.target.kind === 'title' ? finish(false) : type('\n')),
      runIt() {
        if (writing !== null && hasCode(writing)) saveAndRun(lesson, writing)
        else finish(false)
      },
      pageUp: () => page.turn(-1),
      pageDown: () => page.turn(1),
    },
    { isActive: writing !== null, typed: type, pasted: insert },
  )
  return { completions, hint, cursor, keys: editorKeys(lesson, hasOpenList) }
}

function hasCode({ target, box }: Writing): boolean {
  return isRunnable(target) && box.text.trim() !== ''
}

function runsOnLeaving({ writing, runsEdits }: DocumentModel): boolean {
  return runsEdits && writing !== null && hasCode(writing) && isEdited(writing)
}

/** The editor stays open, on the cell that now has its text. */
function saveAndRun(lesson: DocumentModel, writing: Writing): void {
  if (!isEdited(writing)) return lesson.runEdited(writing.id)
  const result = lesson.finishWriting()
  if (result.kind === 'refused' || result.id === null) return
  const target = lesson.editable(result.id)
  if (target === null || !isRunnable(target)) return
  lesson.write({ id: result.id, below: null, target, box: writing.box })
  lesson.runEdited(result.id)
}

function cursorOn(page: LessonPage, { editor }: DocumentModel): CellEditor['cursor'] {
  if (editor === null) return null
  const { x, y } = editorCursor(editor, page.cellWidth, page.height)
  const row = page.rows.findIndex(({ block, offset }) => block === editor.id && offset === y)
  return row < 0 ? null : { x, y: row }
}

function editorKeys(lesson: DocumentModel, hasOpenList: boolean): readonly Binding[] {
  const target = lesson.writing?.target
  return relabelBindings('edit', {
    ...(lesson.text.isNotebook && { runIt: '', runAndLeave: t('run and move on') }),
    ...(target && !isRunnable(target) && { runIt: '', complete: '' }),
    ...(lesson.text.isNotebook && target && !isRunnable(target) && { runAndLeave: t('save and move on') }),
    ...(target?.kind === 'title' && { newline: '', runAndLeave: '' }),
    ...(runsOnLeaving(lesson) && { leave: t('save and run') }),
    ...(hasOpenList && { leave: t('close the list') }),
  })
}
