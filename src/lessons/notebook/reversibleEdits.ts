/** Undoes and redoes the edits of a notebook, without discarding what somebody else has written since. */
import { type EditedNotebook, editNotebook, languageOfBlock, type NotebookEdit } from './editNotebook.ts'
import { parseNotebook, type SourceBlock } from './parseNotebook.ts'

export interface AppliedEdit extends EditedNotebook {
  /** The text of the file before the edit. */
  readonly before: string
  readonly edit: NotebookEdit
  /** The edit that has the opposite effect. */
  readonly inverse: NotebookEdit
}

export function applyEdit(path: string, before: string, edit: NotebookEdit): AppliedEdit {
  const edited = editNotebook(path, before, edit)
  return { ...edited, before, edit, inverse: inverseOf(edit, edited) }
}

/** Makes two successive edits one, so that they are undone together. The `second` must only have replaced a block's text. */
export function joinEdits(first: AppliedEdit, second: AppliedEdit): AppliedEdit {
  const isSameBlock = first.block.index === second.block.index
  const joined = {
    ...first,
    source: second.source,
    notebook: second.notebook,
    block: isSameBlock ? second.block : first.block,
  }
  return { ...joined, inverse: inverseOf(first.edit, joined) }
}

/** Restores the exact bytes if the file is as the edit left it. Reverting the result redoes the edit. */
export function revertEdit(path: string, source: string, applied: AppliedEdit): AppliedEdit {
  const { before, edit, inverse } = applied
  if (source !== applied.source) return applyEdit(path, source, inverse)
  const notebook = parseNotebook(path, before)
  const origin: SourceBlock | null = edit.kind === 'insert' ? edit.below : edit.block
  const block = notebook.blocks[origin?.index ?? -1] ?? notebook.blocks.at(-1)!
  return { source: before, before: source, notebook, block, isConflict: false, edit: inverse, inverse: edit }
}

function inverseOf(edit: NotebookEdit, { block, isConflict }: EditedNotebook): NotebookEdit {
  switch (edit.kind) {
    case 'insert':
      return { kind: 'remove', block }
    case 'remove':
      return {
        kind: 'insert',
        below: block,
        added: { kind: languageOfBlock(edit.block), text: edit.block.text },
      }
    case 'move':
      return { kind: 'move', block, by: edit.by < 0 ? 1 : -1 }
    case 'extend':
    case 'replace':
      // After a conflict, the edit's text is in a block of its own.
      return isConflict
        ? { kind: 'remove', block }
        : { kind: 'replace', block, text: edit.block.text, language: languageOfBlock(edit.block) }
  }
}
