/** Publishes an open notebook as a web page beside its file. */

import { existsSync, readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { messageOf } from '../../../src/core/base/errors.ts'
import { decodeLeniently } from '../../../src/core/base/formats/decodeText.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { toned } from '../../../src/core/base/views/view.ts'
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
import { type NotebookDocument, parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { cellsWithControls, type FigureVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import type { Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { newKernel } from '../../course/kernels/newSession.ts'
import { ownFileOf } from '../../course/protocols/liveProtocols.ts'
import { buildProtocols, install, type ProtocolBuild } from '../../course/protocols/protocolBuilds.ts'
import type { Confirmation } from '../../hooks/confirmation.ts'
import { wrongVerdictWords } from '../../lines/lesson/verdictSummaries.ts'
import { failureWords, notSavedWords } from '../../lines/notebookWords.ts'
import type { NotebookModel } from './notebookModel.ts'

/** A live page has scripts, and includes the notebook's file. */
type PageKind = 'static' | 'live'

export function publication(notebook: NotebookModel, kind: PageKind): Confirmation {
  const page = pagePath(notebook.storage.workspace, notebook.path, notebook.lesson.title)
  const file = displayPath(page)
  const question = existsSync(page)
    ? t('Run every cell, and replace {file}?', { file })
    : t('Run every cell, and write {file}?', { file })
  const warning = kind === 'live' ? [t('The page will include the whole source.')] : []
  return {
    question: sentences([...warning, question]),
    act: () => notebook.runCells(notebook.runnable, () => void publish(notebook, page, kind)),
  }
}

async function publish(notebook: NotebookModel, page: string, kind: PageKind): Promise<void> {
  try {
    await writePage(notebook, page, kind)
  } catch (error) {
    const says = error instanceof NotebookProblem ? notSavedWords(error) : messageOf(error)
    notebook.notify(toned('bad', says))
  }
}

async function writePage(notebook: NotebookModel, page: string, kind: PageKind): Promise<void> {
  const document = notebook.lesson
  const { lesson, cells } = notebook.kernel.notebook
  const recorded = { lesson, cells, variants: await recordSwitches(notebook, cells) }
  if (kind === 'live') notebook.notify(toned('plain', t('Writing the page ...')))
  const { exportHtml } = await import('../../../src/teaching/export/index.ts')
  const { livePage } = await import('../../course/publish/livePage.ts')
  const { withAppRuns } = await import('../../course/publish/withAppRuns.ts')
  const input = kind === 'live' ? await withAppRuns(recorded) : recorded
  const build = await buildProtocols(ownFileOf(document))
  const source = explainNotebookErrors(notebook.path, () => readFileSync(notebook.path))
  if (!isUnchanged(document, source, build))
    return notebook.notify(
      toned(
        'warn',
        t('Not published, because the notebook or a protocol has changed meanwhile. Publish it again.'),
      ),
    )
  install(build)
  const { html, notes } = kind === 'live' ? livePage(input, source) : { html: exportHtml(input), notes: [] }
  explainNotebookErrors(page, () => writeAtomically(page, html))
  const written = t('The page is one file, which any browser opens: {file}', { file: displayPath(page) })
  const warnings = [
    failureWords(lesson, cells) ?? [],
    wrongVerdictWords(input),
    omittedImages(lesson).slice(0, 2),
  ].flat()
  notebook.storage.saved.add(sentences([...omittedImages(lesson), ...notes, written]))
  notebook.notify(toned(warnings.length === 0 ? 'good' : 'warn', sentences([...warnings, ...notes, written])))
}

/** Returns whether the text and the code on disk are still those that the cells ran on. */
function isUnchanged({ blocks, notebook }: NotebookDocument, source: Buffer, build: ProtocolBuild): boolean {
  const now = parseNotebook(notebook.path, decodeLeniently(source))
  return build.version.hash === (notebook.codeHash ?? '') && isDeepStrictEqual(now.blocks, blocks)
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
