/** Lets a notebook's cell load a run that an earlier session has saved in the workspace. */
import { join } from 'node:path'
import { attempt } from '../../../core/base/errors.ts'
import { tokenOf } from '../../../core/run/trace/token.ts'
import { readStory } from '../../../core/run/trace/trace.ts'
import { tryReadText } from '../../../host/files/tryRead.ts'
import type { Part } from '../../../lessons/format/lesson.ts'
import { runCell } from '../../../lessons/format/readCell.ts'
import type { NotebookDocument } from '../../../lessons/notebook/parseNotebook.ts'

/** Replaces each such `load` by a `replay`, so that the cell's result is out of date once the run is replaced. */
export function withStoredRuns(notebook: NotebookDocument, workspace: string): NotebookDocument {
  const saved = new Set<string>()
  const expand = (line: string): string => {
    const [, command, name = ''] = /^\s*(save|branch|load)\s+([\w-]+)/.exec(line) ?? []
    if (command === 'save' || command === 'branch') saved.add(name)
    const text =
      command === 'load' && !saved.has(name) ? tryReadText(join(workspace, 'stories', `${name}.story`)) : null
    return text === null ? line : attempt(() => `replay ${tokenOf(readStory(text))}`, line)
  }
  const parts = notebook.parts.map((part): Part => {
    if (part.kind !== 'cell' || part.cell.kind !== 'scenario') return part
    const { cell } = part
    const source = cell.source.replace(/.+/g, expand)
    return source === cell.source
      ? part
      : { ...part, cell: { ...cell, ...runCell('scenario', cell.id, source, cell.line) } }
  })
  return { ...notebook, parts }
}
