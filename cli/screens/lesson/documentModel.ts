/** The state that an open lesson and an open notebook have in common: the text, its figures and questions, and the editor. */

import { t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import type { LoadProblem } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { hasOpened, type LessonProgress, withOpened } from '../../../src/learner/workspace/progress.ts'
import {
  type BreakingFigure,
  breakingFigures,
  breakingKey,
} from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import { type Cell, type ClaimCell, cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { answerPointer } from '../../../src/lessons/format/modelAnswer.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import type { NewBlock } from '../../../src/lessons/notebook/editNotebook.ts'
import { cellsOfProof } from '../../../src/lessons/run/claimWords.ts'
import { firstFrame, previewedCell } from '../../../src/lessons/run/figure/firstFrame.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import type { Course } from '../../course/course.ts'
import type { DocumentSource } from '../../course/documentSource.ts'
import { newKernel } from '../../course/kernels/newSession.ts'
import type { PlanLink } from '../../hooks/navigation.ts'
import { describeFigure } from '../../lines/figure/describeFigure.ts'
import type { CellProps } from '../../lines/lesson/cellParts.ts'
import type { EditorProps, TextKind } from '../../lines/lesson/editorLines.ts'
import { piecesOf } from '../../lines/lesson/pieces.ts'
import type { SectionStart } from '../../lines/lesson/sectionStart.ts'
import type { TextBox } from '../../lines/lesson/textBox.ts'
import type { FigureModel } from '../figure/figureModel.ts'
import { FigureModels } from '../figure/figureModels.ts'
import { CellRuns } from './cellRuns.ts'
import { ClaimJudgments } from './claimJudgments.ts'
import { DocumentFile } from './documentFile.ts'
import { type Editable, isEdited, isRunnable, type SaveResult, type Writing } from './editing/editable.ts'
import { LessonBook } from './lessonBook.ts'
import { LiveLabs } from './liveLabs.ts'
import { answersToStore, restoreAnswers } from './storedAnswers.ts'

export abstract class DocumentModel extends CellRuns {
  writing: Writing | null = null
  /** The piece that the page should move to. Each new object is honored once. */
  focusRequest: { readonly id: string } | null = null
  /** The learner's scroll position, which the screen updates on every render. */
  place: LessonProgress['at'] = null
  /** The section at which the page opens, or null to open at `place`. */
  start: SectionStart | null = null
  /** Set if the section at `start` is read as a part of the crash course. */
  plan: PlanLink | null = null
  /** The learner's copy of the lesson. */
  readonly book: LessonBook
  readonly labs = new LiveLabs(() => this.changed())
  readonly figures = new FigureModels(this.kernel)
  readonly claims: ClaimJudgments = new ClaimJudgments(this)
  protected readonly newSpare = (): KernelClient => this.course.spareKernel(this.text, newKernel)
  readonly #file: DocumentFile
  /** The interview questions whose answer the learner has asked for during this visit. */
  readonly #shownAnswers = new Set<string>()
  #hasEntered = false

  constructor(
    lesson: Lesson,
    readonly source: DocumentSource,
    course: Course,
  ) {
    super(source.kernel(lesson), course)
    this.book = new LessonBook(lesson, this.kernel, source.results, () => this.restore(this.book.saved.cells))
    this.#file = new DocumentFile(
      source,
      this.book,
      () => this.isBusy(),
      () => this.changed(),
      () => this.reloaded(),
    )
    this.book.open()
    restoreAnswers(this.kernel.notebook, this.book.saved.cells, this.progress.chosen)
    if (this.book.file.problem !== null) this.message = toned('warn', this.book.file.problem)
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
    if (!this.#hasEntered) this.#file.watch((lesson) => this.noticeSave(lesson))
    // Another process may have changed the results in the meantime.
    else if (!this.isBusy()) this.book.open()
    this.#hasEntered = true
    this.figures.restore(this.newSpare, () => this.changed())
  }

  close(): void {
    this.#file.close()
    this.finishWriting()
    this.save()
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

  /** Called with each version of the file as soon as it is saved, which may be long before it is shown. */
  protected noticeSave(_lesson: Lesson): void {}

  /** Why the protocols of a notebook didn't load, or null. */
  get codeProblem(): LoadProblem | null {
    return null
  }

  /** Called after a new version of the file has replaced the one on the screen. */
  protected reloaded(): void {
    if (this.#hasEntered) this.figures.restore(this.newSpare, () => this.changed())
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

  /** The saved state of removed cells that the page still shows. */
  abstract get older(): readonly SavedCell[]

  get progress(): LessonProgress {
    return this.source.progress.read()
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
      isRevealed: this.isRevealed(id),
      judgment: this.claims.isOpen(id) ? 'asking' : this.claims.verdictGiven(id),
      showsAnswer: this.showsAnswer(id),
      pointer: this.#pointer(cell),
      lab: cell.kind === 'lab' ? this.labs.resultOf(cell) : undefined,
      isInNotebook: this.text.isNotebook,
      isPlain: false,
    }
  }

  /** Returns whether the page shows a cell's figure without waiting for the learner to run it. */
  abstract isAutomatic(cell: Cell): boolean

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
    this.source.progress.change((before) => ({
      ...before,
      broken: [...new Set(before.broken).add(breakingKey(line))],
    }))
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

  /** Returns a cell's recording without counting the cell as done, or undefined if there is none yet. */
  abstract previewOf(cell: Cell): FigureRun | undefined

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
    if (ids.length > 0) this.source.progress.change((before) => withOpened(before, ids))
  }

  // Challenges

  /** Returns true if the learner looked at a challenge's solution before solving it. */
  isRevealed(id: string): boolean {
    return this.progress.revealed?.includes(id) === true
  }

  reveal(id: string): void {
    const revealed = [...(this.progress.revealed ?? []), id]
    if (this.isDone(id)) return
    this.source.progress.change(() => ({ revealed }))
    this.save()
    this.changed()
  }

  // Editing

  /** Returns null if the piece with this id can't be edited. */
  abstract editable(id: string): Editable | null

  /** Returns the empty text of a cell that saving will add below a piece. */
  abstract newEditable(below: string, kind: NewBlock['kind']): Editable

  /** Whether the editor may run the commands above the cursor to list completions, before Tab asks for them. */
  abstract get completesUnasked(): boolean

  /** Whether closing the editor runs a changed cell, even one that searches. */
  abstract get runsEdits(): boolean

  /** Returns the language of the text in the editor. */
  languageOf({ target }: Writing): TextKind {
    return target.kind
  }

  /** Runs a cell that the editor has saved. */
  runEdited(id: string): void {
    this.rerun(id)
  }

  get editor(): (EditorProps & { readonly id: string }) | null {
    if (this.writing === null) return null
    const { id, target, box } = this.writing
    const cell = isRunnable(target) ? this.book.runCell(id) : null
    return {
      id,
      kind: this.languageOf(this.writing),
      box,
      isChanged: isEdited(this.writing),
      cell: cell && this.look(cell),
      isInNotebook: this.text.isNotebook === true,
    }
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

  selectBelow(id: string): void {
    const pieces = piecesOf(this.text)
    this.select(pieces[pieces.findIndex((piece) => piece.id === id) + 1]?.id ?? id)
  }

  select(id: string): void {
    this.focusRequest = { id }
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

  protected get isFileValid(): boolean {
    return this.#file.isValid
  }

  /** Renders the lesson file's parse error, if there is one. It is meant for the lesson's author. */
  fileProblem(width: number): readonly Line[] {
    return this.#file.lines(width)
  }

  // Persistence

  /** The results file gets the cells' results, and the progress gets what is done. */
  protected override save(): void {
    this.figures.keep()
    this.book.save(this.results)
    this.#saveProgress()
  }

  #saveProgress(seen: readonly string[] = []): void {
    const stored = this.progress
    const done = [...new Set([...stored.done, ...this.#doneCells(), ...seen])]
    const chosen = answersToStore(this.kernel.notebook.cells, stored.chosen)
    this.source.progress.change((before) => ({
      ...withOpened(before, []),
      done,
      chosen,
      finished: this.isFinished(done),
    }))
  }

  /** Returns whether the document is complete once these cells are done. */
  protected abstract isFinished(done: readonly string[]): boolean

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
