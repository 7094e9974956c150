/** Replaces the text below `----` in cells of a lesson's source, and leaves everything else unchanged. */

import type { View } from '../../core/base/views/view.ts'
import { goldenText } from '../../core/scenario/play.ts'
import { SEPARATOR, separatorLine } from '../../core/scenario/recording/separator.ts'
import type { Cell, Lesson } from '../format/lesson.ts'
import { swallowedKind } from '../format/readCell.ts'

export interface CellOutput {
  readonly cell: Cell
  readonly views: readonly View[]
}

/** A cell that lacks its closing fence is skipped, because it has swallowed the text or the cell below it. */
export function replaceOutputs(
  source: string,
  { file, isBuiltIn }: Pick<Lesson, 'file' | 'isBuiltIn'>,
  outputs: readonly CellOutput[],
): string {
  const lines = source.replace(/\r\n?/g, '\n').split('\n')
  const closed = outputs.filter(({ cell }) => swallowedKind(cell) === null)
  for (const { cell, views } of closed.sort((a, b) => b.cell.line - a.cell.line)) {
    const start = cell.line
    const [, spaces = '', fence] = /^( {0,3})(`{3,}|~{3,})/.exec(lines[start - 1] ?? '') ?? []
    if (fence === undefined)
      throw new Error(`${file}:${cell.line}: no fence where the cell "${cell.id}" starts`)
    const closing = new RegExp(`^ {0,3}${fence}[~\`]* *$`)
    const end = lines.findIndex((line, i) => i >= start && closing.test(line))
    if (end < 0) continue
    const body = lines.slice(start, end)
    // The Markdown parser strips the fence's indentation from the cell's lines, but only for backticks.
    const indent = fence.startsWith('`') ? spaces : ''
    const margin = new RegExp(`^ {0,${indent.length}}`)
    const separator = body.findIndex((line) => SEPARATOR.test(line.replace(margin, '')))
    const commands = separator < 0 ? body : body.slice(0, separator)
    lines.splice(
      start,
      end - start,
      ...commands,
      ...[separatorLine(isBuiltIn), ...(views.length === 0 ? [] : goldenText(views).split('\n'))].map(
        (line) => line && indent + line,
      ),
    )
  }
  return lines.join('\n')
}
