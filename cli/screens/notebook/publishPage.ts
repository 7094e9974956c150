/** Publishes an open notebook as a web page beside its file. */

import { existsSync } from 'node:fs'
import { catchError } from '../../../src/core/base/errors.ts'
import type { FigureRun } from '../../../src/core/base/figure.ts'
import { t } from '../../../src/core/base/language.ts'
import { sentences } from '../../../src/core/base/phrasing.ts'
import { toned } from '../../../src/core/base/view.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { writeAtomically } from '../../../src/host/files/writeAtomically.ts'
import {
  explainNotebookErrors,
  NotebookProblem,
} from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { pagePath } from '../../../src/learner/workspace/notebooks/shelf.ts'
import { type Setting, settingKey, settingsOf } from '../../../src/lessons/format/figure/controls.ts'
import { figureSpecOf } from '../../../src/lessons/format/figure/figureSpec.ts'
import { omittedImages } from '../../../src/lessons/format/media/documentImages.ts'
import type { CellState } from '../../../src/lessons/notebook/cellState.ts'
import { cellsWithControls, type FigureVariants } from '../../../src/lessons/notebook/figure/recordFigure.ts'
import type { Outcome } from '../../../src/lessons/notebook/kernel/kernel.ts'
import { newKernel } from '../../course/newSession.ts'
import type { Confirmation } from '../../hooks/confirmation.ts'
import { failureWords, notSavedWords } from '../../lines/notebookWords.ts'
import type { NotebookModel } from './notebookModel.ts'

export function publication(notebook: NotebookModel): Confirmation {
  const page = pagePath(notebook.desk.workspace, notebook.path, notebook.lesson.title)
  const file = displayPath(page)
  const question = existsSync(page)
    ? t('Run every cell, and replace {file}?', { file })
    : t('Run every cell, and write {file}?', { file })
  return { question, act: () => notebook.runCells(notebook.runnable, () => void writePage(notebook, page)) }
}

async function writePage(notebook: NotebookModel, page: string): Promise<void> {
  const { lesson, cells } = notebook.kernel.notebook
  const variants = await recordSwitches(notebook, cells)
  const { exportHtml } = await import('../../../src/teaching/export/index.ts')
  const write = (): boolean => writeAtomically(page, exportHtml({ lesson, cells, variants }))
  const result = catchError(NotebookProblem, () => explainNotebookErrors(page, write))
  if (result instanceof NotebookProblem) return notebook.notify(toned('bad', notSavedWords(result)))
  const written = t('The page is one file, which any browser opens: {file}', { file: displayPath(page) })
  const warnings = [failureWords(lesson, cells) ?? [], omittedImages(lesson).slice(0, 2)].flat()
  notebook.desk.saved.add(sentences([...omittedImages(lesson), written]))
  notebook.notify(toned(warnings.length === 0 ? 'good' : 'warn', sentences([...warnings, written])))
}

/** Records each setting of every cell that has controls. A spare kernel does that, so the notebook stays usable. */
async function recordSwitches(
  notebook: NotebookModel,
  cells: readonly CellState[],
): Promise<Map<string, FigureVariants>> {
  const { text: lesson, course } = notebook
  const kernel = course.spareKernel(lesson, newKernel)
  const record = (id: string, setting: Setting): Promise<Outcome> =>
    new Promise((done) => kernel.ask({ kind: 'figure', id, setting }, { done }))
  const variants = new Map<string, FigureVariants>()
  for (const cell of cellsWithControls(lesson)) {
    if (!cells.some((one) => one.cell.id === cell.id && one.status === 'done')) continue
    notebook.notify(
      toned(
        'plain',
        t('Running the other settings of {name} ...', { name: notebook.figureName(cell.id) ?? '' }),
      ),
    )
    const figures: Record<string, FigureRun> = {}
    for (const setting of settingsOf(figureSpecOf(cell).controls)) {
      const outcome = await record(cell.id, setting)
      if (outcome.kind === 'done') figures[settingKey(setting)] = outcome.figure!
    }
    variants.set(cell.id, figures)
  }
  kernel.close()
  return variants
}
