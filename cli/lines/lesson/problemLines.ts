/** Renders the picture of a generated problem, and the runs that explain its answer. */
import type { Line, View } from '../../../src/core/base/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { indent } from './cellParts.ts'

/** Starts with a blank line. Any other question has no such view, and gets no lines. */
export function problemLines(view: View | null | undefined, width: number, aloud = false): Line[] {
  if (!view) return []
  if (aloud) return renderView(view, { width, sentences: true })
  return [[], ...indent(renderView(view, { width: width - 2 }))]
}
