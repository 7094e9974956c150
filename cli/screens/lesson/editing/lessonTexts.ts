/** Makes the figures of a lesson, and the cells and notes that a learner adds to it, editable. */
import { t } from '../../../../src/core/base/text/language.ts'
import { isRecorded } from '../../../../src/lessons/format/lesson.ts'
import { isNote, noteMarkdown, noteSource } from '../../../../src/lessons/notebook/notes.ts'
import { withoutDirectives } from '../../../../src/lessons/run/editedFigures.ts'
import type { TextKind } from '../../../lines/lesson/editorLines.ts'
import type { LessonBook } from '../lessonBook.ts'
import type { Editable, SaveResult } from './editable.ts'

/** Returns null if the piece with this id can't be edited. */
export function editableInLesson(book: LessonBook, id: string): Editable | null {
  const cell = book.runCell(id)
  if (cell === null || isRecorded(cell)) return null
  const [stored, authored] = [book.storedText(id), book.authoredText(id)]
  const save = (source: string): SaveResult => {
    book.setText(id, source, stored)
    return savedIn(book, id)
  }
  if (isNote(cell))
    return {
      kind: 'text',
      text: noteMarkdown(stored),
      removal: t('Remove your note?'),
      save: (text) => save(text && noteSource(text)),
    }
  if (cell.own === 'scratch') return { kind: cell.kind, text: stored, removal: t('Remove your cell?'), save }
  return {
    kind: cell.kind,
    text: withoutDirectives(cell.source, authored),
    removal: cell.own === null ? null : t('Restore the original cell and discard your edit?'),
    save: (text) => save(text === withoutDirectives(authored) ? authored : text),
  }
}

export function newInLesson(book: LessonBook, below: string, kind: TextKind): Editable {
  const save = (text: string): SaveResult => {
    const source = kind === 'text' ? noteSource(text) : text
    return savedIn(book, book.add(below, source, kind === 'ts' ? 'ts' : 'scenario'))
  }
  return { kind, text: '', removal: null, save }
}

/** The book holds a change that it can't write in memory, so it never refuses one. */
function savedIn(book: LessonBook, id: string): SaveResult {
  return { kind: 'saved', id: book.runCell(id)?.id ?? null, warning: book.file.problem }
}
