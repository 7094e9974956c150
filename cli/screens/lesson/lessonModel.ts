/** LessonModel: a lesson that is open. Its text, what the learner writes in it, and what of it is kept. */
import { type Line, toned } from '../../../src/base/view.ts'
import { type Cell, type ClaimCell, cellsOf, type Lesson } from '../../../src/lesson/lesson.ts'
import { cellsOfProof } from '../../../src/notebook/claimWords.ts'
import type { SavedCell } from '../../../src/notebook/savedNotebook.ts'
import { type LessonProgress, NOT_BEGUN, withLesson } from '../../../src/workspace/progress.ts'
import type { Course } from '../../course/course.ts'
import type { CellLook } from '../../lines/lesson/cellParts.ts'
import { countedCells } from '../../lines/lesson/pieces.ts'
import { type TextBox, textBox } from '../../lines/lesson/textBox.ts'
import { LessonBook } from './lessonBook.ts'
import { LessonFile } from './lessonFile.ts'
import { LessonRuns } from './lessonRuns.ts'

/** A cell that is being written. `seen` is the text that it had before. */
interface OpenText {
  readonly id: string
  readonly seen: string
  readonly box: TextBox
}

export class LessonModel extends LessonRuns {
  writing: OpenText | null = null
  /** Where the learner is on the page. The screen keeps it up to date. */
  place: LessonProgress['at']
  /** The learner's copy of the lesson. */
  readonly book: LessonBook
  readonly #file: LessonFile
  #hasEntered = false
  #counted: { readonly lesson: Lesson | null; readonly ids: readonly string[] } = { lesson: null, ids: [] }

  constructor(lesson: Lesson, course: Course) {
    super(course.kernel(lesson), course)
    this.book = new LessonBook(lesson, this.kernel, course.notebook(lesson), () =>
      this.restore(this.book.kept.cells),
    )
    const isBusy = (): boolean => this.isRunning || this.writing !== null
    this.#file = new LessonFile(course, this.book, isBusy, () => this.changed())
    this.book.open()
    this.#restoreAnswers()
    this.place = this.progress.at
    if (this.book.file.problem !== null) this.message = toned('warn', this.book.file.problem)
  }

  /** Called whenever the lesson comes to the front. */
  enter(): void {
    this.course.record((p) => ({ ...p, last: { kind: 'lesson', id: this.lesson.id } }))
    if (!this.#hasEntered) this.#file.watch()
    // It may have been open in another program in between.
    else if (!this.isRunning && this.writing === null) this.book.open()
    this.#hasEntered = true
  }

  close(): void {
    this.#file.close()
    this.finishWriting()
    this.keep()
    if (this.place !== null) this.course.record((p) => withLesson(p, this.lesson.id, { at: this.place }))
    this.kernel.close()
  }

  // The lesson and its cells

  /** The text of the author. */
  get lesson(): Lesson {
    return this.book.lesson
  }

  /** The text with the changes of the learner. */
  get text(): Lesson {
    return this.kernel.notebook.lesson
  }

  /** What is kept of cells that the lesson no longer has. */
  get older(): readonly SavedCell[] {
    return this.book.kept.older
  }

  get progress(): LessonProgress {
    return this.course.progress.lessons[this.lesson.id] ?? NOT_BEGUN
  }

  isDone(id: string): boolean {
    const state = this.state(id)
    if (state.status === 'done' || state.chosen !== null) return true
    return this.goal(id)?.done === true || this.progress.done.includes(id)
  }

  /** The cells that count, in their order. */
  get counted(): readonly string[] {
    if (this.#counted.lesson !== this.lesson)
      this.#counted = { lesson: this.lesson, ids: countedCells(this.lesson) }
    return this.#counted.ids
  }

  /** The cells that must still run before a claim can be judged. */
  missingFor(claim: ClaimCell): readonly string[] {
    const there = this.kernel.notebook.cells.map(({ cell }) => cell.id)
    return cellsOfProof(claim).filter((id) => !there.includes(id) || !this.isDone(id))
  }

  look(cell: Cell): CellLook {
    const { id } = cell
    return {
      state: this.state(id),
      isRunning: this.running === id,
      ranBefore: this.progress.done.includes(id),
      exchanges: this.typed(id),
      missing: cell.kind === 'claim' ? this.missingFor(cell) : [],
      goal: this.goal(id),
      box: this.writing?.id === id ? this.writing.box : null,
      isPlain: false,
    }
  }

  isOpenQuestion(id: string): boolean {
    const state = this.kernel.notebook.cells.find(({ cell }) => cell.id === id)
    return state?.cell.kind === 'predict' && state.chosen === null
  }

  /** False if the question has no such answer. */
  predict(id: string, answer: number): boolean {
    const { cell } = this.state(id)
    if (cell.kind !== 'predict' || cell.answers[answer] === undefined) return false
    this.kernel.notebook.predict(id, answer)
    this.keep()
    this.changed()
    return true
  }

  // Texts of the learner

  beginWriting(id: string): void {
    const text = this.book.textOf(id)
    if (text !== null) this.write({ id, seen: text, box: textBox(text) })
  }

  write(writing: OpenText): void {
    this.writing = writing
    this.changed()
  }

  /** Keeps the text. An empty one is a cell of one's own that is not wanted, or the lesson's text again. */
  finishWriting(): void {
    if (this.writing === null) return
    const { id, seen, box } = this.writing
    this.writing = null
    this.book.setText(id, box.text.trimEnd(), seen)
    this.#file.settle()
    this.changed()
  }

  /** What is wrong with the lesson's file, for its author. */
  fileProblem(width: number): readonly Line[] {
    return this.#file.lines(width)
  }

  // What is kept

  /** Brings back answers of which the notebook knows nothing, such as from another machine. */
  #restoreAnswers(): void {
    const { notebook } = this.kernel
    for (const { cell, chosen } of notebook.cells) {
      const answer = this.progress.chosen[cell.id]
      const isKnown = chosen !== null || this.book.kept.cells.some(({ id }) => id === cell.id)
      if (cell.kind === 'predict' && !isKnown && answer !== undefined && answer < cell.answers.length)
        notebook.predict(cell.id, answer)
    }
  }

  /** Keeps what cells gave, and what of the lesson is done. */
  protected override keep(): void {
    this.book.keep(this.results)
    const states = this.kernel.notebook.cells
    // A cell that the learner has added does not count for the lesson.
    const own = new Set(cellsOf(this.lesson).map((cell) => cell.id))
    const done = states.flatMap(({ cell }) => (own.has(cell.id) && this.isDone(cell.id) ? [cell.id] : []))
    const all = [...new Set([...this.progress.done, ...done])]
    const chosen = Object.fromEntries(
      states.flatMap((state) => (state.chosen === null ? [] : [[state.cell.id, state.chosen]])),
    )
    // A lesson that has got new cells since stays finished: its end says what is left.
    const finished = this.progress.finished || this.counted.every((id) => all.includes(id))
    const isNews = finished && !this.progress.finished
    this.course.record((p) => withLesson(p, this.lesson.id, { done: all, chosen, finished }))
    if (isNews) this.message = toned('good', `Lesson ${this.lesson.number} is done: every cell has run.`)
  }

  protected override settle(): void {
    this.#file.settle()
  }
}
