/** Applies the editing keys that all text inputs share, by grapheme clusters and by words. */
import { graphemes, segmentsOf } from '../../src/core/draw/wrap.ts'
import type { EditingAction } from './bindings/inputKeys.ts'

/** Text with a cursor. `cursor` is a code unit offset that never falls inside a grapheme cluster. */
export interface Caret {
  readonly text: string
  readonly cursor: number
  /** The word or the part of a line that was erased last, which Ctrl-Y inserts. */
  readonly erased?: string | undefined
}

/** Returns the end offset of the grapheme cluster that starts at `at`. */
export function edgeAfter(text: string, at: number): number {
  const [first] = segmentsOf(text.slice(at))
  return first === undefined ? text.length : at + first.segment.length
}

export function insertAt({ text, cursor }: Caret, added: string): Caret {
  return { text: text.slice(0, cursor) + added + text.slice(cursor), cursor: cursor + added.length }
}

/** In a text of several lines, the keys for a line act on the one that has the cursor. */
export function applyEdit(caret: Caret, action: EditingAction): Caret {
  const { text, cursor } = caret
  const start = text.slice(0, cursor).lastIndexOf('\n') + 1
  const end = `${text}\n`.indexOf('\n', cursor)
  const before = cursor - (graphemes(text.slice(0, cursor)).at(-1)?.length ?? 0)
  const after = edgeAfter(text, cursor)
  const wordBefore = (): number => /\S*\s*$/.exec(text.slice(0, cursor))!.index
  const erase = (from: number, to: number): Caret => ({
    text: text.slice(0, from) + text.slice(to),
    cursor: from,
  })
  const cut = (from: number, to: number): Caret =>
    from === to ? caret : { ...erase(from, to), erased: text.slice(from, to) }
  switch (action) {
    case 'left':
      return { text, cursor: before }
    case 'right':
      return { text, cursor: after }
    case 'wordLeft':
      return { text, cursor: wordBefore() }
    case 'wordRight':
      return { text, cursor: cursor + /^\s*\S*/.exec(text.slice(cursor))![0].length }
    case 'start':
      return { text, cursor: start }
    case 'end':
      return { text, cursor: end }
    case 'erase':
      return erase(before, cursor)
    case 'eraseNext':
      return erase(cursor, after)
    case 'eraseWord':
      return cut(wordBefore(), cursor)
    case 'eraseToStart':
      return cut(start, cursor)
    case 'eraseToEnd':
      // At the end of a line, this joins it with the next one, as in most editors.
      return cut(cursor, cursor === end ? after : end)
    case 'restore':
      return insertAt(caret, caret.erased ?? '')
  }
}
