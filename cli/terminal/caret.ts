/** Moves a text cursor by grapheme clusters and by words. */

/** Text with a cursor. `cursor` is a code unit offset that never falls inside a grapheme cluster. */
export interface Caret {
  readonly text: string
  readonly cursor: number
}

/** Created on first use, because constructing a segmenter takes longer than rendering a frame. */
let segmenter: Intl.Segmenter | null = null

function segmentsOf(text: string): Intl.Segments {
  segmenter ??= new Intl.Segmenter()
  return segmenter.segment(text)
}

/** Splits text into grapheme clusters. */
export function charactersIn(text: string): string[] {
  return Array.from(segmentsOf(text), ({ segment }) => segment)
}

/** Returns the end offset of the grapheme cluster that starts at `at`. */
export function edgeAfter(text: string, at: number): number {
  const next = segmentsOf(text.slice(at))[Symbol.iterator]().next()
  return next.done ? text.length : at + next.value.segment.length
}

export function caretBefore({ text, cursor }: Caret): number {
  return cursor - (charactersIn(text.slice(0, cursor)).at(-1)?.length ?? 0)
}

export function caretAfter({ text, cursor }: Caret): number {
  return edgeAfter(text, cursor)
}

export function caretWordBefore({ text, cursor }: Caret): number {
  return /\S*\s*$/.exec(text.slice(0, cursor))!.index
}

export function caretWordAfter({ text, cursor }: Caret): number {
  return cursor + /^\s*\S*/.exec(text.slice(cursor))![0].length
}
