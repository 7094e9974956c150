/** The state of an open lesson, which counts toward the course and stores the learner's edits apart from its text. */

import { t } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { figureNumbers } from '../../../src/lessons/format/figure/figureNumbers.ts'
import { isWrittenAsFigure } from '../../../src/lessons/format/figure/figureSpec.ts'
import { type Cell, chainTo, type Lesson } from '../../../src/lessons/format/lesson.ts'
import type { NewBlock } from '../../../src/lessons/notebook/editNotebook.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import type { Course } from '../../course/course.ts'
import { lessonSource } from '../../course/documentSource.ts'
import type { PlanLink } from '../../hooks/navigation.ts'
import { countedCells } from '../../lines/lesson/pieces.ts'
import { planStart } from '../../lines/lesson/planSection.ts'
import { findSection } from '../../lines/lesson/sectionStart.ts'
import { DocumentModel } from './documentModel.ts'
import type { Editable } from './editing/editable.ts'
import { editableInLesson, newInLesson } from './editing/lessonTexts.ts'
import { savedPlace, withSection } from './savedPlace.ts'

export class LessonModel extends DocumentModel {
  readonly completesUnasked: boolean = true
  readonly runsEdits: boolean = false
  #counted: { readonly lesson: Lesson | null; readonly ids: readonly string[] } = { lesson: null, ids: [] }

  constructor(lesson: Lesson, course: Course) {
    super(lesson, lessonSource(course, lesson), course)
    this.place = savedPlace(this.text, this.progress, this.older)
  }

  /** Makes the page open at a section. Call it before the first render. */
  startAt(section: string, repeat?: number, plan?: PlanLink): void {
    this.start = findSection(this.text, section, repeat)
    if (this.start !== null && plan !== undefined) {
      this.plan = plan
      this.start = { ...this.start, piece: { ...this.start.piece, id: planStart(this.start) }, before: '' }
    }
    if (this.start === null)
      this.message ??= toned('warn', t('This lesson has no section "{section}".', { section }))
    else this.place = { block: this.start.piece.id, offset: 0, focus: null }
  }

  override enter(): void {
    this.course.record((p) => ({ ...p, last: { kind: 'lesson', id: this.lesson.id } }))
    super.enter()
  }

  override close(): void {
    super.close()
    // The plan divides the page differently, and keeps its own place.
    const at = this.plan === null && this.place && withSection(this.text, this.place)
    if (at) this.source.progress.change(() => ({ at }))
  }

  get older(): readonly SavedCell[] {
    return this.book.saved.older
  }

  /** The ids of the cells required to complete the lesson, in order. */
  get counted(): readonly string[] {
    if (this.#counted.lesson !== this.lesson)
      this.#counted = { lesson: this.lesson, ids: countedCells(this.lesson) }
    return this.#counted.ids
  }

  /** A finished lesson stays finished even if cells are added later. Its summary lists the new cells. */
  protected isFinished(done: readonly string[]): boolean {
    return this.progress.finished || this.counted.every((id) => done.includes(id))
  }

  /** A numbered figure needs no run while it is as its author wrote it, and nothing is wrong with its result. */
  isAutomatic(cell: Cell): boolean {
    if (cell.kind !== 'scenario' || !isWrittenAsFigure(cell)) return false
    const { status, older, matches } = this.state(cell.id)
    if (status === 'failed' || older !== null || matches === false) return false
    const isUnedited = chainTo(this.text, cell).every(({ kind, own }) => kind === 'scenario' && own === null)
    return (
      isUnedited && figureNumbers(this.text).has(cell.id) && !this.figures.recorded(cell)?.asWritten.problem
    )
  }

  /** Records the cell in the background. */
  previewOf(cell: Cell): FigureRun | undefined {
    return this.figures.preview(cell, this.newSpare, () => this.changed())
  }

  editable(id: string): Editable | null {
    return editableInLesson(this.book, id)
  }

  newEditable(below: string, kind: NewBlock['kind']): Editable {
    return newInLesson(this.book, below, kind)
  }

  /** Redraws a cell that the learner has just changed. */
  redraw(id: string): void {
    const cell = this.book.runCell(id)
    if (cell !== null && this.isQuickToUpdate(cell)) this.rerun(id)
  }
}
