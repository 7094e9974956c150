/** The state of an open notebook, whose text is the learner's own file. */

import { existsSync } from 'node:fs'
import { catchError, ignoreError } from '../../../src/core/base/errors.ts'
import type { FigureRun } from '../../../src/core/base/figure.ts'
import { t } from '../../../src/core/base/language.ts'
import { type Line, toned } from '../../../src/core/base/view.ts'
import type { LoadProblem } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { changeMarkdown, NotebookProblem } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { cellHash } from '../../../src/learner/workspace/notebooks/outputCache.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { type Cell, cellsOf, isNamed, isRun, type RunCell } from '../../../src/lessons/format/lesson.ts'
import {
  type EditedNotebook,
  languageOfBlock,
  type NewBlock,
  type NotebookEdit,
} from '../../../src/lessons/notebook/editNotebook.ts'
import { type NotebookDocument, parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { type AppliedEdit, applyEdit, revertEdit } from '../../../src/lessons/notebook/reversibleEdits.ts'
import { INTRO } from '../../../src/lessons/run/applyEdits.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import type { Course } from '../../course/course.ts'
import { notebookSource, openDocument } from '../../course/documentSource.ts'
import { edit } from '../../course/editor.ts'
import { LiveProtocols } from '../../course/liveProtocols.ts'
import { NO_LESSON, newKernel } from '../../course/newSession.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import { END } from '../../lines/lesson/pieces.ts'
import { designLine } from '../../lines/lesson/verdictSummaries.ts'
import { failureWords, notSavedWords, returnWords } from '../../lines/notebookWords.ts'
import { DocumentModel } from '../lesson/documentModel.ts'
import type { Editable, SaveResult } from '../lesson/editing/editable.ts'
import { blockOfPiece, pieceOfBlock } from './blockPieces.ts'
import { DraftKeeper } from './draftKeeper.ts'
import { FIRST_PROTOCOL } from './firstProtocol.ts'

export class NotebookModel extends DocumentModel {
  /** The file alone says what the cells are. */
  readonly older: readonly SavedCell[] = []
  /** Called when a protocol has been saved, unless a prompt is open. */
  onNewCode = (): void => {}
  /** The `reload` of the open prompt, or null. */
  #reloadPrompt: (() => void) | null = null
  readonly #reload: () => void
  readonly #code: LiveProtocols
  readonly #draft: DraftKeeper
  /** Whether a save reruns cells. It does once the learner has run one in this file, or is writing its first. */
  #isLive: boolean
  /** Whether the file has changed since the cells were last brought up to date. */
  #hasChanged = false
  /** Whether the searches must run again too, because a save has changed what they check. */
  #isDesignChanged = false
  /** The page doesn't follow the file during a prompt, whose own lines are saves too. */
  #noticedHash: string | undefined
  #shownText: string
  /** The latest summary of the cells' results. */
  #summary: Line | null = null
  readonly #edits: Record<'undo' | 'redo', AppliedEdit[]> = { undo: [], redo: [] }

  constructor(
    readonly path: string,
    course: Course,
    readonly storage: NotebookStorage,
  ) {
    const source = notebookSource(course, storage.workspace, path)
    // An unreadable file opens as an empty one, under the error that watching it reports.
    const read = ignoreError(NotebookProblem, () => openDocument(path, storage.workspace))
    super(read ?? parseNotebook(path, ''), source, course)
    this.#reload = source.reload
    this.#code = source.code
    this.#isLive = this.runnable.some(({ id, problem }) => !problem && this.state(id).status !== 'idle')
    this.#shownText = contentOf(this.lesson)
    this.#noticedHash = this.lesson.notebook.codeHash
    this.startAtPiece(this.book.saved.focus ?? INTRO)
    this.#draft = new DraftKeeper(this, storage.workspace, path)
    const recovered = this.#draft.recover()
    if (recovered === null) return
    this.write(recovered)
    this.message = toned(
      'warn',
      t("You were writing this when the notebook last closed. It isn't saved yet."),
    )
  }

  /** Draws the cells that the learner has already run at a prompt. */
  override enter(): void {
    super.enter()
    const { prompted } = this.book.saved
    if (!Array.isArray(prompted) || this.isBusy()) return
    this.book.file.change((saved) => ({ ...saved, prompted: undefined }))
    this.runCells(this.waiting.filter((cell) => prompted.includes(cellHash(this.text, cell))))
  }

  /** The book only ever gets what `parseNotebook` has returned. */
  override get lesson(): NotebookDocument {
    return this.book.lesson as NotebookDocument
  }

  get runnable(): readonly RunCell[] {
    return cellsOf(this.text).filter(isRun)
  }

  /** The cells that have never run, or are out of date. */
  get waiting(): readonly RunCell[] {
    return this.runnable.filter(({ id }) => this.state(id).status === 'idle')
  }

  get completesUnasked(): boolean {
    return this.#isLive || this.#hasNoCode
  }

  get runsEdits(): boolean {
    return this.completesUnasked
  }

  get #hasNoCode(): boolean {
    return this.isFileValid && this.runnable.length === 0 && this.lesson.notebook.protocol === null
  }

  /** Nothing runs before the learner asks. */
  isAutomatic(): boolean {
    return false
  }

  protected isFinished(): boolean {
    return false
  }

  /** A preview would run a cell that nobody has asked for. */
  previewOf(cell: Cell): FigureRun | undefined {
    return this.figures.of(this.state(cell.id))?.asWritten
  }

  editable(id: string): Editable | null {
    const block = blockOfPiece(this.lesson, id)
    if (block === null) return null
    const save = (text: string): SaveResult =>
      this.#apply(text === '' ? { kind: 'remove', block } : { kind: 'replace', block, text })
    if (block.kind === 'title') return { kind: 'title', text: block.text, removal: null, save }
    const { file, line } = this.codeProblem ?? {}
    const row = file === this.lesson.file && line ? line - 1 - block.body.from : -1
    return { kind: languageOfBlock(block), text: block.text, removal: '', save, ...(row >= 0 && { row }) }
  }

  newEditable(id: string, kind: NewBlock['kind']): Editable {
    const below = blockOfPiece(this.lesson, id)
    return {
      kind,
      text: '',
      ...(kind === 'protocol' && this.lesson.notebook.protocol === null && { draft: FIRST_PROTOCOL }),
      removal: null,
      save: (text) => this.#apply({ kind: 'insert', below, added: { kind, text } }),
    }
  }

  #apply(change: NotebookEdit): SaveResult {
    const { path } = this
    this.#isLive ||= this.#hasNoCode && change.kind === 'insert' && change.added.kind !== 'text'
    const edited = catchError(NotebookProblem, () =>
      changeMarkdown(path, (source) => applyEdit(path, source, change)),
    )
    if (edited instanceof NotebookProblem) return { kind: 'refused', says: notSavedWords(edited) }
    this.#reload()
    const isDeleted = change.kind === 'remove' && !edited.isConflict
    if (edited.source !== edited.before) this.#edits.undo.push(edited)
    if (change.kind === 'move') this.message = toned('plain', t('Moved. z undoes it.'))
    if (isDeleted) this.message = toned('plain', t('Deleted. z brings it back.'))
    const { notebook, block } = edited
    const selected = isDeleted ? (notebook.blocks[block.index + 1] ?? block) : block
    const warning = edited.isConflict ? conflictWords(change) : null
    return { kind: 'saved', id: pieceOfBlock(notebook, selected), warning }
  }

  /** Swaps a piece with the one above or below it. */
  move(id: string, by: 1 | -1): void {
    const block = blockOfPiece(this.lesson, id)
    const neighbor = block && this.lesson.blocks[block.index + by]
    if (!block || !neighbor || [block.kind, neighbor.kind].includes('title'))
      return this.notify(toned('plain', t("This can't move any further.")))
    const save = (): SaveResult => this.#apply({ kind: 'move', block, by })
    this.store({ kind: 'text', text: block.text, removal: null, save }, block.text)
  }

  /** Reverts the latest edit, or the latest undo. A new edit doesn't discard what can be redone. */
  revert(kind: 'undo' | 'redo'): void {
    const { path } = this
    const isUndo = kind === 'undo'
    const latest = this.#edits[kind].at(-1)
    if (latest === undefined)
      return this.notify(
        toned('plain', isUndo ? t('There is no edit to undo.') : t('There is no edit to redo.')),
      )
    const edited = catchError(NotebookProblem, () =>
      changeMarkdown(path, (source) => revertEdit(path, source, latest)),
    )
    if (edited instanceof NotebookProblem) return this.notify(toned('bad', notSavedWords(edited)))
    this.#edits[kind].pop()
    if (edited.source !== edited.before) this.#edits[isUndo ? 'redo' : 'undo'].push(edited)
    this.abort()
    this.#reload()
    this.#select(edited)
    const done = isUndo ? t('Undid your last edit. Ctrl-Y redoes it.') : t('Redid your edit.')
    this.notify(edited.isConflict ? toned('warn', conflictWords(latest.inverse)) : toned('plain', done))
  }

  /** Sets the place too, because the program may be quitting, and then never draws the page again. */
  #select({ notebook, block }: EditedNotebook): void {
    const id = pieceOfBlock(notebook, block) ?? END
    this.focusRequest = { id }
    this.place &&= { ...this.place, focus: id }
  }

  /** Opens the file in the learner's editor, at a piece. Returns an error message, or null. */
  editFile(id: string): string | null {
    this.#isLive ||= this.#hasNoCode
    const problem = edit(this.path, (blockOfPiece(this.lesson, id)?.body.from ?? 0) + 1)
    this.#reload()
    return problem
  }

  /** While a prompt writes to the file, the page doesn't follow it. */
  beginPrompt(reload: () => void): KernelClient {
    this.#reloadPrompt = reload
    if (!this.isRunning) return this.lendKernel()
    return this.course.spareKernel(NO_LESSON, (empty) => newKernel(empty, null, new LiveProtocols(this.path)))
  }

  /** Draws the cells that the prompt has added, and moves to the `last` of them. */
  finishPrompt(last: EditedNotebook | null): void {
    this.#reloadPrompt = null
    if (last === null) return this.settle()
    const known = this.runnable.map(({ id }) => id)
    this.abort()
    this.#reload()
    this.#select(last)
    this.runCells(this.waiting.filter(({ id }) => isNamed(id) && !known.includes(id)))
  }

  protected override isBusy(): boolean {
    return this.#reloadPrompt !== null || super.isBusy()
  }

  override close(): void {
    this.#isLive = false
    const aboveDraft = this.writing?.below
    const edited = this.finishWriting()
    const focus =
      (edited.kind === 'saved' ? edited.id : null) ?? aboveDraft ?? this.place?.focus ?? this.place?.block
    this.#hasChanged = false
    super.close()
    this.#draft.flush()
    // The editor is still open only if the file has refused its text.
    if (this.writing !== null)
      this.storage.unsaved.push(t("This text couldn't be saved:"), this.writing.box.text)
    this.book.file.change((saved) => ({ ...saved, focus }))
    if (existsSync(this.path)) this.storage.saved.add(returnWords(this.storage.workspace, this.path))
  }

  override get codeProblem(): LoadProblem | null {
    return this.#code.problem
  }

  /** A search of the old design is cancelled, and its verdicts go at once, even while an editor is open. */
  protected override noticeSave(saved: Lesson): void {
    const { lesson } = this
    const { codeHash, protocol } = saved.notebook!
    const isNewCode = codeHash !== lesson.notebook.codeHash
    if (codeHash !== this.#noticedHash) (this.#reloadPrompt ?? this.onNewCode)()
    this.#noticedHash = codeHash
    if (!isNewCode && (protocol === null || cellsText(saved) === cellsText(lesson))) return
    this.abort()
    this.#isDesignChanged = true
    this.wasStopped = false
    this.message = null
    if (isNewCode && this.writing !== null)
      this.book.reread({ ...lesson, notebook: { ...lesson.notebook, codeHash } })
  }

  protected override reloaded(): void {
    const text = contentOf(this.lesson)
    if (text === this.#shownText) return
    super.reloaded()
    this.#shownText = text
    this.#hasChanged = true
    // The cell that the learner is about to run goes first.
    queueMicrotask(() => this.settle())
  }

  protected override settle(): void {
    super.settle()
    if (!this.#hasChanged || this.isRunning) return
    const runsSearches = this.#isDesignChanged
    this.#hasChanged = this.#isDesignChanged = false
    // It describes the earlier text, and would hide the progress of a search.
    if (this.message === this.#summary) this.message = null
    if (!this.#isLive || this.wasStopped) return
    const report = (): void => {
      if (runsSearches && this.codeProblem === null && this.runnable.length > 0) this.message = this.verdict()
    }
    this.runCells(
      this.waiting.filter((cell) => runsSearches || this.isQuickToUpdate(cell)),
      report,
    )
    // An error in a block appears even if no cell uses its protocol yet.
    if (!this.isRunning && this.lesson.notebook.protocol !== null)
      void this.#code.load().then(() => this.changed())
  }

  protected override save(): void {
    this.#isLive ||= this.isRunning
    super.save()
  }

  protected override verdict(): Line {
    this.#summary = this.#summarize()
    return this.#summary
  }

  #summarize(): Line {
    const failure = failureWords(this.text, this.kernel.notebook.cells)
    if (failure !== null) return toned('bad', failure)
    if (this.lesson.notebook.protocol === null) return toned('good', t('Every cell has run.'))
    return designLine(this.text, this.kernel.notebook.cells)
  }
}

function contentOf({ blocks, notebook }: NotebookDocument): string {
  return JSON.stringify([blocks, notebook.codeHash])
}

function cellsText(lesson: Lesson): string {
  return JSON.stringify(cellsOf(lesson).map(({ id, source }) => [id, source]))
}

function conflictWords({ kind }: NotebookEdit): string {
  return kind === 'remove'
    ? t("This cell has just changed in the file, so it wasn't deleted.")
    : t("This cell changed in the file while you edited it. The file's version stays, and yours is below.")
}
