/**
 * Turns the lines at a notebook's prompt into cells, one at a time. A line stays in the queue until the file has it, because
 * an edit may abort the kernel at any time.
 */
import { catchError } from '../../../src/core/base/errors.ts'
import { plain } from '../../../src/core/base/views/view.ts'
import { indentBy } from '../../../src/core/draw/wrap.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { NewBlock } from '../../../src/lessons/notebook/editNotebook.ts'
import { typedBlock } from '../../../src/lessons/notebook/promptCells.ts'
import type { Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import { findFirstStatement } from '../../../src/lessons/run/typed/cellLanguage.ts'
import { LastingSaves } from '../../course/kernels/lastingSaves.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import { describeSkipped, exchangeOf } from '../../lines/exchange.ts'
import { ownOutcomeLines } from '../../lines/lesson/cellOutput.ts'
import { END } from '../../lines/lesson/pieces.ts'
import type { DocumentModel } from '../lesson/documentModel.ts'
import { readAbove } from '../lesson/editing/codeAbove.ts'

export interface EditedDocument extends DocumentModel {
  readonly storage: NotebookStorage
  /** Adds a block at the end. Returns the id of its piece, or null if the file has refused it. */
  append(block: NewBlock): string | null
  /** Removes a cell that `append` has just added. Returns false if another edit has come since. */
  takeBack(id: string): boolean
  /** Removes the last `count` lines that change the run, and the scenarios below them. Returns false if the file refuses. */
  removeLines(count: number): boolean
}

export class TypedTexts {
  /** The answer to the latest line, if that didn't become a cell. */
  answer: Exchange | null = null
  /** The lines that the latest line suggests. */
  offers: Exchange['offers']
  readonly saves: LastingSaves
  #queue: readonly string[] = []
  /** The translation of the first text, and the version of the notebook that it is for. */
  #translated: { readonly outcome: Outcome; readonly lesson: Lesson } | null = null
  /** The line whose new cell is running. It is taken back if the cell fails. */
  #running: { readonly id: string; readonly line: string } | null = null
  /** Whether the file has refused the first line. The next line that is entered tries again. */
  #isRefused = false

  constructor(private readonly notebook: EditedDocument) {
    this.saves = new LastingSaves(notebook.storage)
    // The kernel's queue still counts as running while it reports an outcome.
    notebook.subscribe(() => queueMicrotask(() => this.#advance()))
  }

  /** The lines that aren't in the file yet. */
  get waitingLines(): string[] {
    return [...this.#queue]
  }

  type(lines: readonly string[]): void {
    this.#queue = [...this.#queue, ...lines]
    this.#isRefused = false
    this.show(null)
  }

  show(answer: Exchange | null): void {
    this.answer = answer
    this.offers = answer?.offers
    this.notebook.changed()
  }

  close(): void {
    this.#queue = []
    this.#running = null
  }

  #advance(): void {
    const { notebook } = this
    const [line] = this.#queue
    if (notebook.isRunning || notebook.writing !== null) return
    if (this.#running !== null) return this.#finishLine(this.#running)
    if (line === undefined || this.#isRefused) return
    if (line.startsWith('#')) return this.#addText(line)
    const translated = this.#translated
    this.#translated = null
    if (translated?.lesson === notebook.text) this.#addLine(line, translated.outcome)
    else this.#translate(line)
  }

  #translate(line: string): void {
    const { notebook } = this
    const lesson = notebook.text
    const { commands, declared, last } = readAbove(lesson, END)
    const above = commands.flat()
    const output = last && notebook.state(last.id).output
    // The notebook gets the trace of a stored run, so that it needs no other file.
    const isSavedAbove = above.some((one) => one.trim() === line.replace(/^load/, 'save'))
    const text = isSavedAbove
      ? line
      : catchError(ScenarioProblem, () => this.saves.expand(line, notebook.kernel.notebook.session))
    if (text instanceof ScenarioProblem) return this.#fail(line, { kind: 'problem', problem: text })
    notebook.ask({ kind: 'translate', typed: { text, above, output, declared } }, END, (outcome) => {
      if (this.#queue[0] === line) this.#translated = { outcome, lesson }
    })
  }

  #addText(line: string): void {
    const block = typedBlock(line, false)
    if (block === null) this.#queue = this.#queue.slice(1)
    else this.#append(block)
    this.notebook.changed()
  }

  #addLine(line: string, outcome: Outcome): void {
    if (outcome.kind !== 'done') return this.#fail(line, outcome)
    const { kind, text, result } = outcome.translated!
    const isUndo = result.command?.name === 'undo' && text !== ''
    this.#isRefused = isUndo && !this.notebook.removeLines(Number(/\d+/.exec(line)?.[0] ?? 1))
    if (this.#isRefused) return this.notebook.changed()
    if (isUndo || (kind === 'scenario' && typedBlock(findFirstStatement(text), false) === null)) {
      this.#queue = this.#queue.slice(1)
      return this.show(exchangeOf(line, { ...outcome, result }, 0, this.notebook.lineWidth))
    }
    const id = this.#append({ kind, text })
    if (id === null) return this.notebook.changed()
    this.offers = result.offers
    this.#running = { id, line }
    this.notebook.rerun(id)
  }

  /** Returns the id of the new piece, or null if the file has refused it. */
  #append(block: NewBlock): string | null {
    const id = this.notebook.append(block)
    this.#isRefused = id === null
    if (id !== null) this.#queue = this.#queue.slice(1)
    return id
  }

  #finishLine({ id, line }: { readonly id: string; readonly line: string }): void {
    const { notebook } = this
    this.#running = null
    const state = notebook.kernel.notebook.cells.find(({ cell }) => cell.id === id)
    if (state?.status !== 'failed' || !notebook.takeBack(id)) {
      this.#storeSavedRun(line)
      return notebook.wasStopped ? this.#dropLines(null) : notebook.changed()
    }
    // An error begins by quoting its line, which is needless if that is all that was typed.
    const quotesLine = state.problem?.startsWith(`${line}\n`) === true && line.length < notebook.lineWidth - 4
    const { lines } = ownOutcomeLines(state, notebook.lineWidth - 2)
    const problem = indentBy(2, lines.slice(quotesLine && lines.length > 2 ? 2 : 1))
    this.#dropLines({ line, output: null, note: null, problem })
  }

  #storeSavedRun(line: string): void {
    const [, name = ''] = /^(?:save|branch)\s+(\S+)/.exec(line) ?? []
    const run = this.notebook.kernel.notebook.session.saved.get(name)
    if (run !== undefined) this.notebook.notify(plain(this.saves.store(name, run)))
  }

  #fail(line: string, outcome: Outcome): void {
    this.#queue = this.#queue.slice(1)
    this.#dropLines(exchangeOf(line, outcome, 0, this.notebook.lineWidth))
  }

  /** Later lines may depend on one that has failed or was stopped, so they stay in the history only. */
  #dropLines(answer: Exchange | null): void {
    const skipped = this.waitingLines
    this.#queue = []
    if (skipped.length === 0) return this.show(answer)
    const shown = answer ?? { line: skipped[0]!, output: null, problem: null }
    this.show({ ...shown, note: describeSkipped(skipped.length), marking: undefined })
  }
}
