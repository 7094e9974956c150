/** Caches the outputs of a notebook in the workspace, so that running a cell never touches the notebook's file. */
import { createHash } from 'node:crypto'
import { chainTo, type Lesson, type RunCell } from '../../../lessons/format/lesson.ts'
import type { SavedResults } from '../../../lessons/run/savedResults.ts'
import { type ResultStore, ResultsFile } from '../resultsFile.ts'

/** Losing the cache loses no work, so its problems aren't reported. */
export function outputCache(workspace: string, path: string): ResultStore {
  const file = new ResultsFile(workspace, `.outputs/${hashOf(path)}`)
  return {
    problem: null,
    read: () => onlyOutputs(file.read()),
    change: (by) => file.change((saved) => onlyOutputs(by(saved))),
  }
}

/** The Markdown file alone says what the cells are. */
function onlyOutputs(saved: SavedResults): SavedResults {
  return { ...saved, changed: [], scratch: [], older: [] }
}

/** Covers all the code that running the cell executes. */
export function cellHash(notebook: Lesson, cell: RunCell): string {
  const sources = chainTo(notebook, cell).map(({ source }) => source)
  return hashOf(JSON.stringify(sources.concat(notebook.notebook?.protocol ?? [])))
}

export function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 24)
}
