/** Writes the current output of the cells back into a lesson's source. */
import type { View } from '../base/view.ts'
import { isRun } from '../lesson/lesson.ts'
import { swallowedKind } from '../lesson/readCell.ts'
import { goldenText } from '../scenario/play.ts'
import type { Notebook } from './notebook.ts'

/**
 * Replaces the text below `----` in every cell that ran, and leaves everything else unchanged. A cell that
 * has swallowed the next one because of a missing fence is skipped.
 */
export function rewrite(source: string, notebook: Notebook): string {
  const lines = source.replace(/\r\n/g, '\n').split('\n')
  const ran = notebook.cells.filter(
    ({ cell, status }) => isRun(cell) && status === 'done' && swallowedKind(cell) === null,
  )
  for (const { cell, output } of [...ran].sort((a, b) => b.cell.line - a.cell.line)) {
    const start = cell.line
    const fence = /^(`{3,}|~{3,})/.exec(lines[start - 1] ?? '')?.[1]
    if (fence === undefined)
      throw new Error(`${notebook.lesson.file}:${cell.line}: no fence where the cell "${cell.id}" starts`)
    const end = lines.findIndex((line, i) => i >= start && line.trimEnd() === fence)
    const body = lines.slice(start, end)
    const separator = body.findIndex((line) => line.trimEnd() === '----')
    const commands = separator < 0 ? body : body.slice(0, separator)
    lines.splice(start, end - start, ...commands, '----', ...textOf(output))
  }
  return lines.join('\n')
}

function textOf(output: View | null): string[] {
  if (output === null) return []
  return goldenText(output.kind === 'stack' ? output.views : [output]).split('\n')
}
