/** The learner's copy of a lesson: its file as it is now, their own texts in it, and what cells gave before. */

import { cellsOf, isRun, type Lesson, type RunCell } from '../../../src/lesson/lesson.ts'
import { applyEdits } from '../../../src/notebook/applyEdits.ts'
import type { KernelClient } from '../../../src/notebook/kernel/kernel.ts'
import { migrateNotebook } from '../../../src/notebook/migrateNotebook.ts'
import {
  EMPTY_NOTEBOOK,
  type Language,
  type SavedCell,
  type SavedNotebook,
  withCell,
  withoutText,
  withScratch,
  withText,
} from '../../../src/notebook/savedNotebook.ts'
import { truncateCell } from '../../../src/notebook/truncateCell.ts'
import type { NotebookStore } from '../../../src/workspace/notebookFile.ts'

export class LessonBook {
  kept: SavedNotebook = EMPTY_NOTEBOOK
  /** What is known to be in the file, by cell. */
  readonly #written = new Map<string, string>()

  /** `revised` is told after the page has another text. */
  constructor(
    public lesson: Lesson,
    readonly kernel: KernelClient,
    readonly file: NotebookStore,
    readonly revised: () => void,
  ) {}

  /** Brings back what was there at the last visit. */
  open(): void {
    this.#take(this.file.read())
  }

  /** The lesson's file has another text. */
  reread(lesson: Lesson): void {
    this.lesson = lesson
    this.#take(this.file.read())
  }

  /** Keeps the results that are not in the file yet. */
  keep(results: readonly SavedCell[]): void {
    const news = results.flatMap((result) => {
      const cell = truncateCell(result)
      const text = JSON.stringify(cell)
      if (text === this.#written.get(cell.id)) return []
      this.#written.set(cell.id, text)
      return [cell]
    })
    if (news.length === 0) return
    const before = ownTexts(this.kept)
    this.kept = this.file.change((fresh) => news.reduce(withCell, migrateNotebook(fresh, this.lesson)))
    // Somebody else at the same lesson may have written a cell meanwhile.
    if (ownTexts(this.kept) !== before) this.#take(this.kept)
  }

  /** The text of a cell that can be changed, or null. */
  textOf(id: string): string | null {
    return this.#run(id)?.source ?? null
  }

  /** In what such a cell is written. */
  languageOf(id: string): Language {
    return this.#run(id)?.kind ?? 'scenario'
  }

  /** Gives a cell another text; `seen` is the one it was made from. Without a text it is removed. */
  setText(id: string, text: string, seen: string): void {
    if (text.trim() === '') return this.remove(id)
    if (text === seen) return
    const source = cellsOf(this.lesson).find((one) => one.id === id)?.source ?? ''
    const language = this.languageOf(id)
    this.#change((kept) => withText(kept, { id, language, text, source, seen }))
  }

  /** A new cell below another one; answers with its name. */
  add(below: string, language: Language): string {
    let name = ''
    this.#change((kept) => {
      const added = withScratch(kept, below, '', language)
      name = added.id
      return added.kept
    })
    return name
  }

  #run(id: string): RunCell | null {
    const cell = cellsOf(this.kernel.notebook.lesson).find((one) => one.id === id)
    return cell !== undefined && isRun(cell) ? cell : null
  }

  /** Removes a cell of the learner's own, or takes the lesson's text again. */
  remove(id: string): void {
    const seen = this.textOf(id)
    if (seen !== null) this.#change((kept) => withoutText(kept, id, seen))
  }

  /** Forgets what belongs to texts that the lesson no longer has. */
  forgetOlder(): void {
    this.#change((kept) => ({ ...kept, older: [] }))
  }

  #change(by: (kept: SavedNotebook) => SavedNotebook): void {
    this.#take(this.file.change((fresh) => by(migrateNotebook(fresh, this.lesson))))
  }

  #take(kept: SavedNotebook): void {
    this.kept = migrateNotebook(kept, this.lesson)
    this.#written.clear()
    for (const cell of this.kept.cells) this.#written.set(cell.id, JSON.stringify(cell))
    this.kernel.revise(applyEdits(this.lesson, this.kept), this.kept.cells)
    this.revised()
  }
}

function ownTexts({ changed, scratch }: SavedNotebook): string {
  return JSON.stringify([changed, scratch])
}
