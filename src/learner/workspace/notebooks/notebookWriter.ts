/** Writes a series of blocks into a notebook, each as soon as it is added. */
import { catchError } from '../../../core/base/errors.ts'
import { cellsOf, isRun } from '../../../lessons/format/lesson.ts'
import {
  type EditedNotebook,
  editNotebook,
  type NotebookEdit,
} from '../../../lessons/notebook/editNotebook.ts'
import type { TypedBlock } from '../../../lessons/notebook/promptCells.ts'
import { changeMarkdown, explainNotebookErrors, NotebookProblem } from './markdownFile.ts'
import { cellHash, outputCache } from './outputCache.ts'

export class NotebookWriter {
  /** Null until the first block needs the file. */
  path: string | null = null
  /** The result of the latest write. */
  latest: EditedNotebook | null = null
  /** Why some blocks are still unwritten. They are tried again with the next one. */
  problem: NotebookProblem | null = null
  readonly #unwritten: TypedBlock[] = []
  readonly #writtenIds = new Set<string | null>()
  #isOpen = false

  /** `open` returns the file's path. The first block goes at its end. */
  constructor(private readonly open: () => string) {}

  get unwrittenText(): string {
    return this.#unwritten.map(({ text }) => text).join('\n')
  }

  add(blocks: readonly TypedBlock[]): void {
    this.#unwritten.push(...blocks)
    const result = catchError(NotebookProblem, () => {
      for (const block of [...this.#unwritten]) {
        this.#write(block)
        this.#unwritten.shift()
      }
    })
    this.problem = result instanceof NotebookProblem ? result : null
  }

  /** Records that the learner has run the written cells, so that the notebook draws them and opens at the last. */
  markAsRun(workspace: string): void {
    if (this.path === null || this.latest === null) return
    const { notebook } = this.latest
    const cells = cellsOf(notebook)
      .filter(isRun)
      .filter(({ id }) => this.#writtenIds.has(id))
    const prompted = cells.map((cell) => cellHash(notebook, cell))
    outputCache(workspace, this.path).change((saved) => ({ ...saved, prompted, focus: cells.at(-1)?.id }))
  }

  #write(added: TypedBlock): void {
    const path = this.path ?? explainNotebookErrors('', this.open)
    this.path = path
    const above = this.latest?.block ?? null
    const isPostscript = added.isPostscript === true && this.latest?.block.kind === 'scenario'
    const joins = isPostscript || (this.#isOpen && added.continues)
    const edit: NotebookEdit =
      above !== null && joins
        ? { kind: 'extend', block: above, line: added.text }
        : { kind: 'insert', below: above, added }
    this.latest = changeMarkdown(path, (source) => editNotebook(path, source, edit))
    this.#writtenIds.add(this.latest.block.id)
    if (!isPostscript) this.#isOpen = added.isOpen === true
  }
}
