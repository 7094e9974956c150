/** The state of an open notebook, whose text is the learner's own file. */

import { existsSync } from 'node:fs'
import { basename } from 'node:path'
import { catchError, ignoreError } from '../../../src/core/base/errors.ts'
import { t, tn } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { changesRun } from '../../../src/core/scenario/session.ts'
import type { LoadProblem } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { changeMarkdown, NotebookProblem } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { cellHash } from '../../../src/learner/workspace/notebooks/outputCache.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { type Cell, cellsOf, isAppCell, isRun, type RunCell } from '../../../src/lessons/format/lesson.ts'
import {
  type EditedNotebook,
  languageOfBlock,
  type NewBlock,
  type NotebookEdit,
} from '../../../src/lessons/notebook/editNotebook.ts'
import { type NotebookDocument, parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { type AppliedEdit, applyEdit, revertEdit } from '../../../src/lessons/notebook/reversibleEdits.ts'
import { INTRO } from '../../../src/lessons/run/applyEdits.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import { chooseCellLanguage, findFirstStatement } from '../../../src/lessons/run/typed/cellLanguage.ts'
import { isReleasedCell, migrateLines } from '../../../src/migrations/scenario/surplusWords.ts'
import type { Course } from '../../course/course.ts'
import { notebookSource, openDocument } from '../../course/documentSource.ts'
import { edit } from '../../course/editor.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import type { LiveProtocols } from '../../course/protocols/liveProtocols.ts'
import type { TextKind } from '../../lines/lesson/editorLines.ts'
import { DRAFT, END } from '../../lines/lesson/pieces.ts'
import { designLine } from '../../lines/lesson/verdictSummaries.ts'
import { describeChanges, notSavedWords, returnWords } from '../../lines/notebookWords.ts'
import { DocumentModel } from '../lesson/documentModel.ts'
import { listNamesAbove } from '../lesson/editing/codeAbove.ts'
import type { Editable, SaveResult, Writing } from '../lesson/editing/editable.ts'
import { blockOfPiece, pieceOfBlock } from './blockPieces.ts'
import { DraftKeeper } from './draftKeeper.ts'
import { FIRST_PROTOCOL } from './firstProtocol.ts'
import { PromptDraft } from './promptDraft.ts'
import { type EditedDocument, TypedTexts } from './typedTexts.ts'

/** One short line, which is neither a heading of its own nor a sentence. */
const TITLE = /^(?!#)(?!.*(?:\.\s|\.$|。)).{1,60}$/

export class NotebookModel extends DocumentModel implements EditedDocument {
  /** The file alone says what the cells are. */
  readonly older: readonly SavedCell[] = []
  /** Called when a protocol has been saved. */
  onNewCode = (): void => {}
  readonly typedTexts: TypedTexts
  readonly promptDraft: PromptDraft
  readonly #reload: () => void
  readonly #code: LiveProtocols
  readonly #draft: DraftKeeper
  /** Whether a save reruns cells. It does once the learner has run one in this file, or is writing its first. */
  #isLive: boolean
  /** Whether the file has changed since the cells were last brought up to date. */
  #hasChanged = false
  /** Whether the searches must run again too, because a save has changed what they check. */
  #isDesignChanged = false
  /** The code that `onNewCode` was last called for, which the page may not show yet. */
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
    this.typedTexts = new TypedTexts(this)
    this.promptDraft = new PromptDraft(storage.workspace, path, () => this.typedTexts.waitingLines)
    for (const line of this.promptDraft.older) course.remember(line)
    this.subscribe(() => this.promptDraft.keep())
    const startsAtPrompt = this.promptDraft.text !== '' || (read !== null && this.text.parts.length === 0)
    this.startAtPiece(startsAtPrompt ? END : (this.book.saved.focus ?? INTRO))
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
    const save = (text: string): SaveResult => {
      const language = this.#chooseLanguage(id, null, languageOfBlock(block), text)
      if (text === '') return this.#apply({ kind: 'remove', block })
      return this.#apply({ kind: 'replace', block, text, language })
    }
    if (block.kind === 'title') return { kind: 'title', text: block.text, removal: null, save }
    const { file, line } = this.codeProblem ?? {}
    const row = file === this.lesson.file && line ? line - 1 - block.body.from : -1
    const text = block.kind === 'scenario' && isReleasedCell(block.id) ? migrateLines(block.text) : block.text
    return { kind: languageOfBlock(block), text, removal: '', save, ...(row >= 0 && { row }) }
  }

  newEditable(id: string, kind: NewBlock['kind']): Editable {
    const below = blockOfPiece(this.lesson, id)
    return {
      kind,
      text: '',
      ...(kind === 'protocol' && this.lesson.notebook.protocol === null && { draft: FIRST_PROTOCOL }),
      removal: null,
      save: (text) =>
        this.#apply({
          kind: 'insert',
          below,
          added: { kind: this.#chooseLanguage(DRAFT, id, kind, text), text },
        }),
    }
  }

  override languageOf({ id, below, target, box }: Writing): TextKind {
    return target.kind === 'title' ? 'title' : this.#chooseLanguage(id, below, target.kind, box.text)
  }

  /** A cell keeps its language for as long as it keeps its first statement. */
  #chooseLanguage(id: string, below: string | null, kind: NewBlock['kind'], text: string): NewBlock['kind'] {
    const cell = this.book.runCell(id)
    if ((kind !== 'scenario' && kind !== 'ts') || isAppCell(cell)) return kind
    if (findFirstStatement(text) === findFirstStatement(cell?.source ?? '')) return kind
    return chooseCellLanguage(text, newSession(), listNamesAbove(this.text, id, below))
  }

  typeLines(lines: readonly string[]): void {
    for (const line of lines) this.course.remember(line)
    this.wasStopped = false
    this.focusRequest = { id: END }
    this.typedTexts.type(lines)
  }

  append(added: NewBlock): string | null {
    const [title] = this.lesson.blocks
    const isTitle = added.kind === 'text' && TITLE.test(added.text) && this.#isUntitled
    const result = this.#apply(
      isTitle ? { kind: 'replace', block: title!, text: added.text } : { kind: 'insert', below: null, added },
    )
    if (isTitle) this.message = toned('plain', t('That is now the title. The next line with # becomes text.'))
    if (result.kind === 'refused') this.message = toned('bad', result.says)
    return result.kind === 'saved' ? result.id : null
  }

  /** A notebook that is created by its name gets that name as its title. */
  get #isUntitled(): boolean {
    return this.text.parts.length === 0 && this.lesson.title === basename(this.path, '.md')
  }

  takeBack(id: string): boolean {
    const { path } = this
    const latest = this.#edits.undo.at(-1)
    if (latest?.edit.kind !== 'insert' || latest.block.id !== id) return false
    if (
      !ignoreError(NotebookProblem, () => changeMarkdown(path, (source) => revertEdit(path, source, latest)))
    )
      return false
    this.#edits.undo.pop()
    this.#reload()
    return true
  }

  removeLines(count: number): boolean {
    const cells = this.runnable.filter((cell) => cell.kind === 'scenario')
    const lines = cells.flatMap((cell) => cell.commands.map((command) => ({ ...command, cell })))
    const { session } = this.kernel.notebook
    const first = lines
      .filter(({ text }) => changesRun(text, session) && !/^\s*(?:save|history)\b/.test(text))
      .at(-count)
    for (const cell of first ? cells.slice(cells.indexOf(first.cell)).toReversed() : []) {
      const block = blockOfPiece(this.lesson, cell.id)!
      const kept = block.text.split('\n').slice(0, Math.max(0, first!.line - 1 - block.body.from))
      const isEmpty = findFirstStatement(kept.join('\n')) === ''
      const result = this.#apply(
        isEmpty ? { kind: 'remove', block } : { kind: 'replace', block, text: kept.join('\n') },
      )
      if (result.kind !== 'refused') continue
      this.message = toned('bad', result.says)
      return false
    }
    this.select(END)
    return true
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

  override close(): void {
    this.#isLive = false
    const aboveDraft = this.writing?.below
    const edited = this.finishWriting()
    const focus =
      (edited.kind === 'saved' ? edited.id : null) ?? aboveDraft ?? this.place?.focus ?? this.place?.block
    this.#hasChanged = false
    super.close()
    this.#draft.flush()
    this.promptDraft.flush()
    const { waitingLines } = this.typedTexts
    if (waitingLines.length > 0)
      this.storage.unsaved.push(t("These lines didn't become cells:"), ...waitingLines)
    this.typedTexts.close()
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
    if (codeHash !== this.#noticedHash) this.onNewCode()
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
    const before = this.waiting.map(({ id }) => this.state(id))
    const report = (): void => {
      if (runsSearches && this.codeProblem === null && this.runnable.length > 0) this.message = this.verdict()
      else this.#reportChanges(before)
    }
    this.runCells(
      this.waiting.filter((cell) => runsSearches || this.isQuickToUpdate(cell)),
      report,
    )
    // An error in a block appears even if no cell uses its protocol yet.
    if (!this.isRunning && this.lesson.notebook.protocol !== null)
      void this.#code.load().then(() => this.changed())
  }

  /** Adds to the message about an edit, because the cells that ran again may be out of view. */
  #reportChanges(before: readonly CellState[]): void {
    const words = describeChanges(before, this.kernel.notebook.cells)
    if (words.length > 0)
      this.message = [...(this.message === null ? [] : [...this.message, ...plain(' ')]), ...words]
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
    const failed = this.kernel.notebook.cells.filter(({ status }) => status === 'failed').length
    if (failed > 0) return toned('bad', tn(failed, "{n} cell couldn't run.", "{n} cells couldn't run."))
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
