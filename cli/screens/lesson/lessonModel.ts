/** The state of an open lesson: its text, the learner's edits and the saved progress. */

import { LAYOUT } from '../../../src/compat/cells/movedBlocks.ts'
import type { FigureRun } from '../../../src/core/base/figure.ts'
import { t } from '../../../src/core/base/language.ts'
import { sentences } from '../../../src/core/base/phrasing.ts'
import { type Line, toned } from '../../../src/core/base/view.ts'
import {
  hasOpened,
  type LessonProgress,
  NOT_BEGUN,
  withLesson,
  withOpened,
} from '../../../src/learner/workspace/progress.ts'
import {
  type BreakingFigure,
  breakingFigures,
  breakingKey,
} from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import { figureNumbers } from '../../../src/lessons/format/figure/figureNumbers.ts'
import { isWrittenAsFigure } from '../../../src/lessons/format/figure/figureSpec.ts'
import {
  type Cell,
  type ClaimCell,
  cellsOf,
  chainTo,
  type Lesson,
} from '../../../src/lessons/format/lesson.ts'
import { answerPointer } from '../../../src/lessons/format/modelAnswer.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import { cellsOfProof } from '../../../src/lessons/notebook/claimWords.ts'
import { firstFrame, previewedCell } from '../../../src/lessons/notebook/figure/firstFrame.ts'
import type { KernelClient } from '../../../src/lessons/notebook/kernel/kernel.ts'
import type { NewBlock } from '../../../src/lessons/notebook/own/editNotebook.ts'
import type { SavedCell } from '../../../src/lessons/notebook/savedResults.ts'
import type { Course } from '../../course/course.ts'
import { newKernel } from '../../course/newSession.ts'
import type { PlanLink } from '../../hooks/navigation.ts'
import { describeFigure } from '../../lines/figure/describeFigure.ts'
import type { CellProps } from '../../lines/lesson/cellParts.ts'
import type { EditorProps } from '../../lines/lesson/editorLines.ts'
import { countedCells, piecesOf } from '../../lines/lesson/pieces.ts'
import { planStart } from '../../lines/lesson/planSection.ts'
import { findSection, type SectionStart } from '../../lines/lesson/sectionStart.ts'
import type { TextBox } from '../../lines/lesson/textBox.ts'
import type { FigureModel } from '../figure/figureModel.ts'
import { FigureModels } from '../figure/figureModels.ts'
import { CellRuns } from './cellRuns.ts'
import { ClaimJudgments } from './claimJudgments.ts'
import { type Editable, isEdited, isRunnable, type SaveResult, type Writing } from './editing/editable.ts'
import { editableInLesson, newInLesson } from './editing/lessonTexts.ts'
import { LessonBook } from './lessonBook.ts'
import { LessonFile } from './lessonFile.ts'
import { LiveLabs } from './liveLabs.ts'
import { savedPlace } from './savedPlace.ts'
import { answersToStore, restoreAnswers } from './storedAnswers.ts'

export class LessonModel extends CellRuns {
  writing: Writing | null = null
  /** The piece that the page should move to. Each new object is honored once. */
  focusRequest: { readonly id: string } | null = null
  /** The learner's scroll position, which the screen updates on every render. */
  place: LessonProgress['at']
  /** The section at which the page opens, or null to open at `place`. */
  start: SectionStart | null = null
  /** Set if the section at `start` is read as a part of the crash course. */
  plan: PlanLink | null = null
  /** The learner's copy of the lesson. */
  readonly book: LessonBook
  readonly labs = new LiveLabs(() => this.changed())
  readonly figures = new FigureModels(this.kernel)
  readonly claims: ClaimJudgments = new ClaimJudgments(this)
  readonly #newSpare = (): KernelClient => this.course.spareKernel(this.text, newKernel)
  readonly #file: LessonFile
  /** The interview questions whose answer the learner has asked for during this visit. */
  readonly #shownAnswers = new Set<string>()
  #hasEntered = false
  #counted: { readonly lesson: Lesson | null; readonly ids: readonly string[] } = { lesson: null, ids: [] }

  constructor(lesson: Lesson, course: Course) {
    super(course.kernel(lesson, newKernel), course)
    this.book = new LessonBook(lesson, this.kernel, course.results(lesson), () =>
      this.restore(this.book.saved.cells),
    )
    this.#file = new LessonFile(
      course,
      this.book,
      () => this.isBusy(),
      () => this.changed(),
      () => this.reloaded(),
    )
    this.book.open()
    restoreAnswers(this.kernel.notebook, this.book.saved.cells, this.progress.chosen)
    this.place = savedPlace(this.text, this.progress, this.older)
    if (this.book.file.problem !== null) this.message = toned('warn', this.book.file.problem)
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

  /** Makes the page open at a cell, a note or another piece, if it exists. Call it before the first render. */
  startAtPiece(id: string): void {
    const piece = piecesOf(this.text).find((one) => one.id === id)
    if (piece === undefined) return
    this.start = { title: '', piece, before: '' }
    this.place = { block: id, offset: 0, focus: id }
  }

  /** Called whenever the lesson comes to the foreground. */
  enter(): void {
    this.course.record((p) => ({ ...p, last: { kind: 'lesson', id: this.lesson.id } }))
    if (!this.#hasEntered) this.#file.watch()
    // Another process may have changed the notebook in the meantime.
    else if (!this.isBusy()) this.book.open()
    this.#hasEntered = true
    this.figures.restore(this.#newSpare, () => this.changed())
  }

  close(): void {
    this.#file.close()
    this.finishWriting()
    this.save()
    // The plan divides the page differently, and keeps its own place.
    const at = this.plan === null && this.place && { ...this.place, layout: LAYOUT }
    if (at) this.course.record((p) => withLesson(p, this.lesson.id, { at }))
    this.kernel.close()
    this.figures.close()
    this.labs.stop()
  }

  override get activity(): string | null {
    return this.labs.activity ?? super.activity
  }

  override stop(): boolean {
    return this.labs.stop() || super.stop()
  }

  /** The lesson must not be reloaded while a cell runs or is being edited. */
  protected isBusy(): boolean {
    return this.isRunning || this.writing !== null
  }

  /** Called after a new version of the file has replaced the one on the screen. */
  protected reloaded(): void {
    if (this.#hasEntered) this.figures.restore(this.#newSpare, () => this.changed())
  }

  // The lesson and its cells

  /** The lesson as the author wrote it. */
  get lesson(): Lesson {
    return this.book.lesson
  }

  /** The lesson with the learner's edits applied. */
  get text(): Lesson {
    return this.kernel.notebook.lesson
  }

  /** The saved state of cells that were removed from the lesson. */
  get older(): readonly SavedCell[] {
    return this.book.saved.older
  }

  get progress(): LessonProgress {
    return this.course.progress.lessons[this.lesson.id] ?? NOT_BEGUN
  }

  /** A cell stays done once the progress file says so, even if its result is discarded later. */
  isDone(id: string): boolean {
    return this.#isDoneNow(id) || this.progress.done.includes(id)
  }

  /** Each kind of cell has its own way of being done. */
  #isDoneNow(id: string): boolean {
    const { cell, status, chosen } = this.state(id)
    const hasRun = status === 'done'
    const isPredictionMade = chosen !== null
    const isInterviewAnswerShown = this.showsAnswer(id)
    const isChallengeOver = this.goal(id)?.done === true || this.isRevealed(id)
    return (
      hasRun || isPredictionMade || isInterviewAnswerShown || isChallengeOver || this.claims.isExplained(cell)
    )
  }

  /** The ids of the cells required to complete the lesson, in order. */
  get counted(): readonly string[] {
    if (this.#counted.lesson !== this.lesson)
      this.#counted = { lesson: this.lesson, ids: countedCells(this.lesson) }
    return this.#counted.ids
  }

  /** Returns the cells that must still run before a claim can be verified. */
  missingFor(claim: ClaimCell): readonly string[] {
    const existing = this.kernel.notebook.cells.map(({ cell }) => cell.id)
    return cellsOfProof(claim).filter((id) => !existing.includes(id) || !this.isDone(id))
  }

  look(cell: Cell): CellProps {
    const { id } = cell
    return {
      state: this.state(id),
      preview: this.#previewUnder(cell),
      figure: describeFigure(this.text, cell),
      breaking: breakingFigures(this.text, cell),
      isOpenQuestion: (question) => this.isOpenQuestion(question),
      broken: this.progress.broken,
      recording: this.figureOf(cell)?.asWritten,
      isAutomatic: this.isAutomatic(cell),
      isRunning: this.running === id || this.figures.isRestoring(cell),
      ranBefore: this.progress.done.includes(id) || this.claims.isExplained(cell),
      exchanges: this.typed(id),
      missing: cell.kind === 'claim' ? this.missingFor(cell) : [],
      goal: this.goal(id),
      judgment: this.claims.isOpen(id) ? 'asking' : this.claims.verdictGiven(id),
      showsAnswer: this.showsAnswer(id),
      pointer: this.#pointer(cell),
      lab: cell.kind === 'lab' ? this.labs.resultOf(cell) : undefined,
      isInNotebook: this.text.isNotebook,
      isPlain: false,
    }
  }

  /** A numbered figure needs no run while it is as its author wrote it, and nothing is wrong with its result. */
  isAutomatic(cell: Cell): boolean {
    if (cell.kind !== 'scenario' || this.text.isNotebook || !isWrittenAsFigure(cell)) return false
    const { status, older, matches } = this.state(cell.id)
    if (status === 'failed' || older !== null || matches === false) return false
    const isUnedited = chainTo(this.text, cell).every(({ kind, own }) => kind === 'scenario' && own === null)
    return (
      isUnedited && figureNumbers(this.text).has(cell.id) && !this.figures.recorded(cell)?.asWritten.problem
    )
  }

  /** Returns the recording that the page shows for a cell, if there is one. */
  figureOf(cell: Cell): FigureModel | null {
    return (
      this.figures.of(this.state(cell.id)) ?? (this.isAutomatic(cell) ? this.figures.recorded(cell) : null)
    )
  }

  /** Counts a figure as done without running its cell. */
  markSeen(id: string): void {
    if (this.isDone(id)) return
    this.#saveProgress([id])
    this.changed()
  }

  markBroken(line: BreakingFigure): void {
    this.#record((before) => ({ ...before, broken: [...new Set(before.broken).add(breakingKey(line))] }))
    this.changed()
  }

  /** No key leads to a drawing, and the plan may skip it, so there an answer mentions only runs. */
  #pointer(cell: Cell): string | null {
    const isDrawing = cell.kind === 'question' && !cellsOf(this.text).some(({ id }) => id === cell.see)
    return isDrawing && this.plan !== null ? null : answerPointer(this.text, cell, true)
  }

  /** Until a question is answered, it shows the first frame of the figure that it asks about. */
  #previewUnder(cell: Cell): FigureRun | null {
    const hidden = this.state(cell.id).chosen === null ? previewedCell(this.text, cell) : null
    if (hidden === null) return null
    return firstFrame(hidden, this.previewOf(hidden))
  }

  /** Records a cell in the background, without counting it as done. Returns undefined until that has finished. */
  previewOf(cell: Cell): FigureRun | undefined {
    return this.figures.preview(cell, this.#newSpare, () => this.changed())
  }

  isOpenQuestion(id: string): boolean {
    const state = this.kernel.notebook.cells.find(({ cell }) => cell.id === id)
    return state?.cell.kind === 'predict' && state.chosen === null
  }

  /** Answers a prediction with the option that is shown at `position`. Returns false if there is none. */
  predict(id: string, position: number): boolean {
    const { cell } = this.state(id)
    const option = cell.kind === 'predict' ? shownOptions(cell)[position] : undefined
    if (option === undefined) return false
    this.kernel.notebook.predict(id, option.index)
    this.save()
    this.changed()
    return true
  }

  showsAnswer(id: string): boolean {
    return this.#shownAnswers.has(id)
  }

  showAnswer(id: string): void {
    this.#shownAnswers.add(id)
    this.save()
    this.changed()
  }

  /** Records the questions among the cells of optional parts that the learner has opened, so that review asks them. */
  recordOpened(cells: readonly Cell[]): void {
    const questions = cells.filter(
      ({ kind }) => kind === 'predict' || kind === 'claim' || kind === 'question',
    )
    const ids = questions.map(({ id }) => id).filter((id) => !hasOpened(this.progress, id))
    if (ids.length > 0) this.#record((before) => withOpened(before, ids))
  }

  // Challenges

  /** Returns true if the learner looked at a challenge's solution before solving it. */
  isRevealed(id: string): boolean {
    return this.progress.revealed?.includes(id) === true
  }

  reveal(id: string): void {
    const revealed = [...(this.progress.revealed ?? []), id]
    if (!this.isDone(id)) this.course.record((p) => withLesson(p, this.lesson.id, { revealed }))
  }

  // Editing

  /** Returns null if the piece with this id can't be edited. */
  editable(id: string): Editable | null {
    return editableInLesson(this.book, id)
  }

  /** Returns the empty text of a cell that saving will add below a piece. */
  newEditable(below: string, kind: NewBlock['kind']): Editable {
    return newInLesson(this.book, below, kind)
  }

  /** Whether the editor may run the commands above the cursor to list completions, before Tab asks for them. */
  get completesUnasked(): boolean {
    return true
  }

  /** Whether closing the editor runs a changed cell, even one that searches. */
  get runsEdits(): boolean {
    return false
  }

  get editor(): (EditorProps & { readonly id: string }) | null {
    if (this.writing === null) return null
    const { id, target, box } = this.writing
    const cell = isRunnable(target) ? this.book.runCell(id) : null
    return { id, kind: target.kind, box, isChanged: isEdited(this.writing), cell: cell && this.look(cell) }
  }

  /** Typing changes no cell, so their rendered lines are kept. */
  setBox(box: TextBox): void {
    this.writing &&= { ...this.writing, box }
    this.changedOutsideCells()
  }

  /** Opens the editor, and brings it into view. */
  write(writing: Writing): void {
    this.writing = writing
    this.focusRequest = { id: writing.id }
    this.changed()
  }

  /** Saves a text and closes the editor. If the text is refused, the editor stays open. */
  store(target: Editable, text: string): SaveResult {
    const { writing } = this
    this.abort()
    this.writing = null
    const result = target.save(text.trimEnd())
    if (result.kind === 'refused') {
      this.writing = writing
      const advice = writing === null ? '' : t('Esc tries again. Ctrl-C quits, and prints your text.')
      this.message = toned('bad', sentences([result.says, advice]))
    } else {
      if (result.id !== null) this.focusRequest = { id: result.id }
      if (result.warning !== null) this.message = toned('warn', result.warning)
    }
    this.#file.settle()
    this.changed()
    return result
  }

  /** Closes the editor, and saves its text unless that is unchanged or blank. */
  finishWriting(): SaveResult {
    const { writing } = this
    if (writing !== null && isEdited(writing) && writing.box.text.trim() !== '')
      return this.store(writing.target, writing.box.text)
    this.writing = null
    this.#file.settle()
    this.changed()
    return { kind: 'saved', id: null, warning: null }
  }

  /** Redraws a cell that the learner has just changed. */
  redraw(id: string): void {
    const cell = this.book.runCell(id)
    if (cell !== null && this.isQuickToUpdate(cell)) this.rerun(id)
  }

  protected get isFileValid(): boolean {
    return this.#file.isValid
  }

  /** Renders the lesson file's parse error, if there is one. It is meant for the lesson's author. */
  fileProblem(width: number): readonly Line[] {
    return this.#file.lines(width)
  }

  // Persistence

  /** The notebook file gets the cells' results, and the progress file gets what counts toward the course. */
  protected override save(): void {
    this.figures.keep()
    this.book.save(this.results)
    this.#saveProgress()
  }

  #saveProgress(seen: readonly string[] = []): void {
    const stored = this.progress
    const done = [...new Set([...stored.done, ...this.#doneCells(), ...seen])]
    const chosen = answersToStore(this.kernel.notebook.cells, stored.chosen)
    // A finished lesson stays finished even if cells are added later. Its summary lists the new cells.
    const finished = stored.finished || this.counted.every((id) => done.includes(id))
    this.#record((before) => ({ ...withOpened(before, []), done, chosen, finished }))
  }

  #record(change: (before: LessonProgress) => LessonProgress): void {
    const { id } = this.lesson
    this.course.record((p) => withLesson(p, id, change(p.lessons[id] ?? NOT_BEGUN)))
  }

  /** Returns the ids of the author's cells that are done. Cells that the learner added don't count. */
  #doneCells(): string[] {
    const authored = new Set(cellsOf(this.lesson).map(({ id }) => id))
    const ids = this.kernel.notebook.cells.map(({ cell }) => cell.id)
    return ids.filter((id) => authored.has(id) && this.isDone(id))
  }

  protected override settle(): void {
    this.#file.settle()
  }
}
