/**
 * The learner's copy of a lesson, which combines the lesson's current text with the learner's edits and saved
 * output.
 */

import type { ResultStore } from '../../../src/learner/workspace/resultsFile.ts'
import { cellsOf, isRun, type Lesson, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { editFigures } from '../../../src/lessons/run/editedFigures.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import { migrateResults } from '../../../src/lessons/run/migrateResults.ts'
import {
  type Language,
  NO_RESULTS,
  type SavedCell,
  type SavedResults,
  withCell,
  withoutText,
  withScratch,
  withText,
} from '../../../src/lessons/run/savedResults.ts'
import { truncateCell } from '../../../src/lessons/run/truncateCell.ts'

export class LessonBook {
  saved: SavedResults = NO_RESULTS
  /** The JSON of each cell as last read from or written to the file, keyed by cell id. */
  readonly #written = new Map<string, string>()

  /** `revised` is called whenever the lesson has been rebuilt from the saved notebook. */
  constructor(
    public lesson: Lesson,
    readonly kernel: KernelClient,
    readonly file: ResultStore,
    readonly revised: () => void,
  ) {}

  /** Restores the state saved during the last visit. */
  open(): void {
    this.#load(this.file.read())
  }

  /** Reapplies the saved state after the lesson's file has changed. */
  reread(lesson: Lesson): void {
    this.lesson = lesson
    this.#load(this.file.read())
  }

  /** Saves the results that differ from those in the file. */
  save(results: readonly SavedCell[]): void {
    const updates = results.flatMap((result) => {
      const cell = truncateCell(result)
      const text = JSON.stringify(cell)
      if (text === this.#written.get(cell.id)) return []
      this.#written.set(cell.id, text)
      return [cell]
    })
    if (updates.length === 0) return
    const before = ownTexts(this.saved)
    this.saved = this.file.change((fresh) => updates.reduce(withCell, migrateResults(fresh, this.lesson)))
    // Another process with the same lesson open may have edited a cell in the meantime.
    if (ownTexts(this.saved) !== before) this.#load(this.saved)
  }

  /** Returns the source of a cell as the learner has saved it, or else as its author wrote it. */
  storedText(id: string): string {
    const { changed, scratch } = this.saved
    return [...changed, ...scratch].find((one) => one.id === id)?.text ?? this.authoredText(id)
  }

  /** Returns an empty string for a cell that the learner added. */
  authoredText(id: string): string {
    return cellsOf(this.lesson).find((one) => one.id === id)?.source ?? ''
  }

  /**
   * Replaces a cell's source. `seen` is the text that the edit was based on. A blank text deletes
   * a cell that the learner added, and reverts any other to the lesson's text.
   */
  setText(id: string, text: string, seen: string): void {
    if (text.trim() === '') return this.#change((saved) => withoutText(saved, id, seen))
    if (text === seen) return
    const source = this.authoredText(id)
    const language = this.runCell(id)?.kind ?? 'scenario'
    this.#change((saved) => withText(saved, { id, language, text, source, seen }))
  }

  /** Adds a cell after the cell `below` and returns its id. */
  add(below: string, text: string, language: Language): string {
    let name = ''
    this.#change((saved) => {
      const added = withScratch(saved, below, text, language)
      name = added.id
      return added.kept
    })
    return name
  }

  runCell(id: string): RunCell | null {
    const cell = cellsOf(this.kernel.notebook.lesson).find((one) => one.id === id)
    return cell !== undefined && isRun(cell) ? cell : null
  }

  /** Discards the saved state of cells that the lesson no longer has. */
  forgetOlder(): void {
    this.#change((saved) => ({ ...saved, older: [] }))
  }

  #change(by: (saved: SavedResults) => SavedResults): void {
    this.#load(this.file.change((fresh) => by(migrateResults(fresh, this.lesson))))
  }

  #load(saved: SavedResults): void {
    this.saved = migrateResults(saved, this.lesson)
    this.#written.clear()
    for (const cell of this.saved.cells) this.#written.set(cell.id, JSON.stringify(cell))
    this.kernel.revise(editFigures(this.lesson, this.saved), this.saved.cells)
    this.revised()
  }
}

function ownTexts({ changed, scratch }: SavedResults): string {
  return JSON.stringify([changed, scratch])
}
