/** Copies the open editor of a notebook to the workspace, and opens it again after a crash. */
import { type Draft, Drafts } from '../../../src/learner/workspace/notebooks/drafts.ts'
import { INTRO } from '../../../src/lessons/run/applyEdits.ts'
import { DRAFT, piecesOf } from '../../lines/lesson/pieces.ts'
import { textBox } from '../../lines/lesson/textBox.ts'
import type { DocumentModel } from '../lesson/documentModel.ts'
import { isEdited, type Writing } from '../lesson/editing/editable.ts'

/** Syncing a file after every key would slow down typing. */
export const DRAFT_DELAY_MS = 300

export class DraftKeeper {
  readonly #drafts: Drafts
  #stored: Writing | null = null
  #timer: NodeJS.Timeout | undefined

  constructor(
    private readonly model: DocumentModel,
    workspace: string,
    path: string,
  ) {
    this.#drafts = new Drafts(workspace, path)
    model.subscribe(() => {
      if (model.writing === null) this.flush()
      else this.#timer ??= setTimeout(() => this.flush(), DRAFT_DELAY_MS).unref()
    })
  }

  flush(): void {
    const { writing } = this.model
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (writing !== this.#stored) this.#drafts.store(writing && isEdited(writing) ? draftOf(writing) : null)
    this.#stored = writing
  }

  /** If the draft's block has changed since, the editor opens on a new one below it. Returns null if there is no draft. */
  recover(): Writing | null {
    const draft = this.#drafts.recover()
    if (draft === null) return null
    const { model } = this
    const { piece, kind, original, text } = draft
    // The process may have died after it saved the text, but before it removed the draft.
    const isSaved = piecesOf(model.text).some(({ id }) => model.editable(id)?.text.trim() === text.trim())
    if (isSaved && text.trim() !== '') {
      this.#drafts.store(null)
      return null
    }
    const [box, target] = [textBox(text), model.editable(piece)]
    const below = piecesOf(model.text).some(({ id }) => id === piece) ? piece : INTRO
    this.#stored =
      target?.text === original && target.kind === kind
        ? { id: piece, below: null, target, box }
        : { id: DRAFT, below, target: model.newEditable(below, kind === 'title' ? 'text' : kind), box }
    return this.#stored
  }
}

function draftOf({ id, below, target, box }: Writing): Draft {
  return {
    piece: below ?? id,
    kind: target.kind,
    original: below === null ? target.text : null,
    text: box.text,
  }
}
