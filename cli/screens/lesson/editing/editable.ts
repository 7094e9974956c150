/** The editor's interface to a text, whether it belongs to a lesson or to a notebook. */
import type { TextKind } from '../../../lines/lesson/editorLines.ts'
import { type TextBox, textBox } from '../../../lines/lesson/textBox.ts'

export interface Editable {
  readonly kind: TextKind
  /** The text that the editor opens with. */
  readonly text: string
  /** For a new cell, an example that the editor opens with instead. */
  readonly draft?: string
  /** The row of the text that has an error, counted from 0. */
  readonly row?: number
  /** The question to ask before the text is removed. Empty if that can be undone, and null if there is nothing to remove. */
  readonly removal: string | null
  /** An empty text removes the cell, or restores the lesson's own. */
  save(text: string): SaveResult
}

export type SaveResult =
  /** `id` is that of the piece to focus. */
  | { readonly kind: 'saved'; readonly id: string | null; readonly warning: string | null }
  | { readonly kind: 'refused'; readonly says: string }

/** An open editor. */
export interface Writing {
  /** The id of the piece that it replaces on the page. */
  readonly id: string
  /** For a new cell, the id of the piece above it. */
  readonly below: string | null
  readonly target: Editable
  readonly box: TextBox
}

export function isRunnable({ kind }: Editable): boolean {
  return kind === 'scenario' || kind === 'ts'
}

export function isTypeScript({ kind }: Pick<Editable, 'kind'>): boolean {
  return kind === 'ts' || kind === 'protocol'
}

/** Code opens at the end of its error or its first command. Text opens at its end, and so does a notebook's cell. */
export function openingBox(target: Editable, isInNotebook: boolean): TextBox {
  const rows = target.text.split('\n')
  if (target.row !== undefined && target.row < rows.length)
    return textBox(target.text, rows.slice(0, target.row + 1).join('\n').length)
  if (isInNotebook && isRunnable(target)) return textBox(target.text)
  const first = isRunnable(target) || isTypeScript(target) ? /^ *[^\s#].*/m.exec(target.text) : null
  return textBox(target.text, first === null ? target.text.length : first.index + first[0].length)
}

export function isEdited({ target, box }: Writing): boolean {
  return box.text.trimEnd() !== target.text.trimEnd()
}
