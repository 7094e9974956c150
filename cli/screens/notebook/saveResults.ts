/** The entries of a cell's menu that save its figure or its data, into a folder that is named after the notebook. */
import { existsSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { messageOf } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import { toned, type View } from '../../../src/core/base/views/view.ts'
import { dataBehind } from '../../../src/core/draw/records/dataset.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { writeAtomically } from '../../../src/host/files/writeAtomically.ts'
import {
  explainNotebookErrors,
  NotebookProblem,
} from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { pagePath } from '../../../src/learner/workspace/notebooks/shelf.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { flatViews } from '../../../src/lessons/run/figure/figureSubject.ts'
import type { Confirm } from '../../hooks/confirmation.ts'
import { notSavedWords } from '../../lines/notebookWords.ts'
import type { MenuEntry } from '../../terminal/menu.ts'
import type { NotebookModel } from './notebookModel.ts'

const CHARTS: readonly View['kind'][] = ['bars', 'curve', 'ring']

/** Only a current result can be saved. */
export function saveEntries(notebook: NotebookModel, id: string, confirm: Confirm): MenuEntry[] {
  const { cell, status, older, output } = notebook.state(id)
  if (status !== 'done' || older !== null) return []
  const views = flatViews(output)
  const hasFigure = cell.kind === 'scenario' || views.some(({ kind }) => CHARTS.includes(kind))
  const entry = (says: string, format: 'svg' | 'csv'): MenuEntry => {
    const save = (): void => void saveFiles(notebook, notebook.state(id), format, confirm)
    // A result from an earlier visit lacks the recording that a scenario's figure is drawn from.
    const needsRun = cell.kind === 'scenario' && notebook.state(id).figure === undefined
    return { says, run: needsRun ? () => notebook.rerun(id, save) : save }
  }
  return [
    ...(hasFigure ? [entry(t('Save the figure as SVG'), 'svg')] : []),
    ...(views.some((view) => dataBehind(view) !== null) ? [entry(t('Save the data as CSV'), 'csv')] : []),
  ]
}

async function saveFiles(
  notebook: NotebookModel,
  state: CellState,
  format: 'svg' | 'csv',
  confirm: Confirm,
): Promise<void> {
  const { dataFiles, pictureFiles } = await import('../../../src/teaching/export/index.ts')
  const { storage, path, lesson } = notebook
  const folder = pagePath(storage.workspace, path, lesson.title).replace(/\.html$/, '')
  const results = format === 'svg' ? pictureFiles(state, lesson) : dataFiles(state)
  if (results.length === 0) return notebook.notify(toned('warn', t('This cell has no picture to save.')))
  const files = results.map(({ name, text }) => ({ path: join(folder, name), text }))
  const file = commaList(files.map(({ path }) => displayPath(path)))
  const write = (): void => {
    try {
      for (const { path, text } of files)
        explainNotebookErrors(path, () => {
          mkdirSync(dirname(path), { recursive: true })
          writeAtomically(path, text)
        })
      notebook.notify(toned('good', t('Saved {file}.', { file })))
    } catch (error) {
      notebook.notify(
        toned('bad', error instanceof NotebookProblem ? notSavedWords(error) : messageOf(error)),
      )
    }
  }
  if (files.some(({ path }) => existsSync(path)))
    confirm({ question: t('Replace {file}?', { file }), act: write })
  else write()
}
