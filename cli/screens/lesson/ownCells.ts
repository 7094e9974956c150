/** A hook that lets the learner edit, add and remove cells in a lesson. */

import { useRef } from 'react'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import type { NewBlock } from '../../../src/lessons/notebook/editNotebook.ts'
import type { Course } from '../../course/course.ts'
import type { Confirm, Confirmation } from '../../hooks/confirmation.ts'
import { useLend } from '../../hooks/keys.tsx'
import type { Notify } from '../../hooks/notice.ts'
import { DRAFT, OLDER } from '../../lines/lesson/pieces.ts'
import { textBox } from '../../lines/lesson/textBox.ts'
import type { DocumentModel } from './documentModel.ts'
import { type CellEditor, useCellEditor } from './editing/cellEditor.ts'
import { type Editable, openingBox, type SaveResult } from './editing/editable.ts'
import { LessonModel } from './lessonModel.ts'
import type { LessonPage } from './lessonPage.ts'

export interface OwnCells extends CellEditor {
  readonly canChange: boolean
  readonly canRemove: boolean
  /** Opens the editor on a piece, by default the focused one. */
  change(id?: string): void
  changeInEditor(): void
  add(kind: NewBlock['kind']): void
  remove(): void
}

const NOT_EDITABLE = phrase('There are no commands here. Go to a figure with Tab.')

const EXTENSIONS: { readonly [kind in Editable['kind']]: string } = {
  scenario: '.scenario',
  ts: '.ts',
  protocol: '.ts',
  text: '.md',
  title: '.md',
}

export function useOwnCells(
  lesson: DocumentModel,
  page: LessonPage,
  course: Course,
  run: (id: string) => void,
  notify: Notify,
  confirm: Confirm,
): OwnCells {
  const lend = useLend()
  const { current } = page
  const focused = current && lesson.editable(current.id)
  /** Where the page was before a new cell opened, in case that stays empty. */
  const origin = useRef({ top: page.top, current })
  const finish = (runs: boolean, movesOn = false): void => {
    if (lesson.writing === null) return
    const { id, target, box } = lesson.writing
    const result = lesson.finishWriting()
    const saved = result.kind === 'saved' ? lesson.book.runCell(result.id ?? id) : null
    if (runs && saved !== null) lesson.runEdited(saved.id)
    else redrawSaved(lesson, result)
    if (movesOn && result.kind === 'saved' && box.text.trim() !== '') lesson.selectBelow(result.id ?? id)
    if (box.text.trim() !== '') return
    if (id !== DRAFT) return askToRemove(removalOf(lesson, target))
    page.goTo(origin.current.top)
    if (origin.current.current !== null) page.focus(origin.current.current.id)
  }
  const askToRemove = (removal: Confirmation | null): void => {
    if (removal === null) notify(toned('warn', t('This cell is unchanged, so there is nothing to remove.')))
    else if (removal.question === '') removal.act()
    else confirm(removal)
  }
  const removal = removalOf(lesson, focused) ?? removalOfResults(lesson, current, run)

  return {
    ...useCellEditor(lesson, page, finish),
    canChange: focused !== null,
    canRemove: removal !== null,
    change(id = current?.id ?? '') {
      const target = lesson.editable(id)
      if (target === null) notify(toned('warn', t(NOT_EDITABLE)))
      else lesson.write({ id, below: null, target, box: openingBox(target, lesson.text.isNotebook === true) })
    },
    changeInEditor() {
      if (focused === null) return notify(toned('warn', t(NOT_EDITABLE)))
      void lend(() => {
        const edited = course.editText(focused.text, EXTENSIONS[focused.kind])
        if (edited.kind === 'problem') notify(toned('warn', edited.says))
        else redrawSaved(lesson, lesson.store(focused, edited.text))
      })
    },
    add(kind) {
      // Running a cell at an unanswered question could reveal the answer.
      if (kind !== 'text' && current !== null && current.id === page.question?.id)
        return notify(
          toned('warn', t('Answer the question first, or skip it with Tab: your cell goes below it.')),
        )
      const below = page.anchor()
      origin.current = { top: page.top, current }
      const target = lesson.newEditable(below, kind)
      lesson.write({ id: DRAFT, below, target, box: textBox(target.draft ?? '', 0) })
    },
    remove: () => askToRemove(removal),
  }
}

function redrawSaved(lesson: DocumentModel, result: SaveResult): void {
  // A notebook redraws its cells after every save of its file, whoever has made it.
  if (lesson instanceof LessonModel && result.kind === 'saved' && result.id !== null) lesson.redraw(result.id)
}

function removalOf(lesson: DocumentModel, target: Editable | null): Confirmation | null {
  if (target === null || target.removal === null) return null
  return { question: target.removal, act: () => redrawSaved(lesson, lesson.store(target, '')) }
}

/** Returns the removal of what the lesson has stored at `current` besides text, or null if there is nothing. */
function removalOfResults(
  lesson: DocumentModel,
  current: LessonPage['current'],
  run: (id: string) => void,
): Confirmation | null {
  if (current?.id === OLDER)
    return {
      question: t('Discard everything saved from an earlier version of this lesson?'),
      act: () => lesson.book.forgetOlder(),
    }
  if (current === null || lesson.typed(current.id).length === 0) return null
  return { question: t('Remove the lines that you typed under this cell?'), act: () => run(current.id) }
}
