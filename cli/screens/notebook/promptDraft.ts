/** Keeps the half-typed line of a notebook's prompt in the workspace, so that it outlasts the program. */
import { Drafts } from '../../../src/learner/workspace/notebooks/drafts.ts'
import { END } from '../../lines/lesson/pieces.ts'
import { DRAFT_DELAY_MS } from './draftKeeper.ts'

export class PromptDraft {
  text: string
  /** The lines that other processes left earlier, oldest first. They belong in the history. */
  readonly older: readonly string[]
  readonly #drafts: Drafts
  #stored: string
  #timer: NodeJS.Timeout | undefined

  /** `listWaiting` returns the lines that have been entered, but aren't in the file yet. */
  constructor(
    workspace: string,
    path: string,
    private readonly listWaiting: () => readonly string[],
  ) {
    // The editor may be open too, and has a draft of its own.
    this.#drafts = new Drafts(workspace, `${path}${END}`)
    const [latest = '', ...older] = this.#drafts.recoverAll().map(({ text }) => text)
    this.text = this.#stored = latest
    this.older = older.toReversed()
  }

  keep(text = this.text): void {
    this.text = text
    this.#timer ??= setTimeout(() => this.flush(), DRAFT_DELAY_MS).unref()
  }

  flush(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    const text = [...this.listWaiting(), this.text].filter((line) => line.trim() !== '').join('\n')
    if (text === this.#stored) return
    if (this.#drafts.store(text === '' ? null : { piece: END, kind: 'scenario', original: null, text }))
      this.#stored = text
  }
}
