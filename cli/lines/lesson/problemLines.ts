/** Renders the picture of a generated problem, and lays out its options or its answer on the same screen. */
import { type Line, plain, type View } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { lineWidth } from '../../../src/core/draw/wrap.ts'
import { type CellLines, indent } from './cellParts.ts'

/** Starts with a blank line. Any other question has no such view, and gets no lines. */
export function problemLines(view: View | null | undefined, width: number, aloud = false): Line[] {
  if (!view) return []
  if (aloud) return renderView(view, { width, sentences: true })
  return [[], ...indent(renderView(view, { width: width - 2 }))]
}

/** Joins the options into one line if they fit, which leaves more rows for the picture. */
export function inOneRow(options: Line[], width: number): Line[] {
  const row = options.flatMap((line, i) => (i === 0 ? line : [...plain(' '), ...line]))
  return lineWidth(row) <= width ? [row] : options
}

/**
 * The answer refers to the picture, so the result starts there, and the question is what scrolls away. A picture
 * that takes over half of the screen leaves no room for a blank line below it.
 */
export function answeredProblem(
  question: readonly Line[],
  picture: View,
  answer: readonly Line[],
  { width, height }: { readonly width: number; readonly height: number },
): CellLines {
  const drawn = problemLines(picture, width).slice(1)
  const gap = drawn.length > height / 2 ? [] : [[]]
  return { lines: [...question, [], ...drawn, ...gap, ...answer], resultAt: question.length + 1 }
}
