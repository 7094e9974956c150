/** Watches the file of an open lesson or notebook, reloads it when nothing runs, and reports any parse error. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { LessonText } from '../../course/course.ts'
import type { DocumentSource } from '../../course/documentSource.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import type { LessonBook } from './lessonBook.ts'

export class DocumentFile {
  /** The current parse error, or null. While it is set, the last valid version stays on screen. */
  #error: string | null = null
  /** A new version of the file that has not been applied yet. */
  #pending: LessonText | null = null
  #hasValidVersion: boolean
  #unwatch = (): void => {}

  constructor(
    readonly source: DocumentSource,
    readonly book: LessonBook,
    /** Returns true while a cell is running or being edited. Reloads are deferred during that time. */
    readonly busy: () => boolean,
    readonly redraw: () => void,
    /** Called after a new version has been applied. */
    readonly reloaded: () => void,
  ) {
    this.#hasValidVersion = book.lesson.parts.length > 0
  }

  get isValid(): boolean {
    return this.#error === null
  }

  /** `noticed` gets each valid version at once, even while the document is busy. */
  watch(noticed: (lesson: Lesson) => void): void {
    this.#unwatch = this.source.watch((text) => {
      if (text.kind === 'lesson') noticed(text.lesson)
      this.#pending = text
      this.settle()
      this.redraw()
    })
  }

  close(): void {
    this.#unwatch()
  }

  /** Applies the pending version, unless the lesson is busy. */
  settle(): void {
    const text = this.#pending
    if (text === null || this.busy()) return
    this.#pending = null
    this.#error = text.kind === 'problem' ? text.says : null
    if (text.kind === 'problem') return
    this.#hasValidVersion = true
    this.book.reread(text.lesson)
    this.reloaded()
  }

  /** Renders the parse error, if there is one. */
  lines(width: number): Line[] {
    if (this.#error === null) return []
    const end = this.#error.endsWith('?') ? '' : '.'
    const next = this.#hasValidVersion
      ? t('Showing the last valid version.')
      : t("The file can't be shown until then. v opens it in your editor.")
    const says = `${this.#error}${end} ${next}`
    return wrapAfter(toned('bad', ' ✗ '), toned('bad', says), width - 1).slice(0, 4)
  }
}
