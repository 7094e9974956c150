/** Adds spaces to long JSON, so that it wraps between values rather than in the middle of a word. */
import { lineText, type View } from '../base/views/view.ts'

/** The length from which JSON may not fit in a table's column. */
const CELL_WIDTH = 30

/** Returns the text unchanged if it fits in `width`. The contents of strings are never changed. */
export function breakableJson(text: string, width: number): string {
  if (text.length <= width || !/[[{]["[{]/.test(text)) return text
  return text.replace(/"(?:[^"\\]|\\.)*"|(?:,|(?<=")(?::|=>))(?=\S)/g, (part) =>
    part.startsWith('"') ? part : `${part} `,
  )
}

export function withBreakableJson(view: View, width: number): View {
  switch (view.kind) {
    case 'lines':
      return {
        ...view,
        lines: view.lines.map((line) =>
          line.length === 1 ? [{ ...line[0]!, text: breakableJson(lineText(line), width) }] : line,
        ),
      }
    case 'table':
      return {
        ...view,
        rows: view.rows.map((row) =>
          row.map((cell) => ({ ...cell, text: breakableJson(cell.text, CELL_WIDTH) })),
        ),
      }
    case 'stack':
      return { ...view, views: view.views.map((part) => withBreakableJson(part, width)) }
    default:
      return view
  }
}
