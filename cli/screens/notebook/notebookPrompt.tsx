/** Opens a prompt whose lines become cells of a notebook. Its kernel can't start labs. */
import { t } from '../../../src/core/base/language.ts'
import { NotebookWriter } from '../../../src/learner/workspace/notebooks/notebookWriter.ts'
import { cellsInEffect } from '../../../src/lessons/notebook/cellsInEffect.ts'
import { setupBlocks } from '../../../src/lessons/notebook/promptCells.ts'
import { RecordingKernel } from '../../course/recordingKernel.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import { cellsDownTo } from '../../lines/lesson/pieces.ts'
import { Repl } from '../Repl.tsx'
import { ReplModel } from '../replModel.ts'
import { blockOfPiece } from './blockPieces.ts'
import type { NotebookModel } from './notebookModel.ts'

/** The new cells go below the piece with the id `below`, and continue the run above it. */
export function showNotebookPrompt(
  { show }: Pick<Navigation, 'show'>,
  notebook: NotebookModel,
  below: string,
): void {
  const { course, storage, lesson, path } = notebook
  const kernel = notebook.beginPrompt(() => repl.reload())
  const writer = new NotebookWriter(() => path, blockOfPiece(lesson, below))
  const recorder = new RecordingKernel(kernel, storage, writer)
  const repl: ReplModel = new ReplModel(recorder, course)
  const above = cellsDownTo(lesson, below)
  const { commands } = kernel.notebook.session
  repl.restore(
    kernel,
    setupBlocks(cellsInEffect(lesson, above, commands), commands).map(({ text }) => text),
  )
  const continued = above.findLast(({ kind }) => kind === 'scenario')
  const start =
    continued &&
    t('You start where {name} ends. cluster starts a new run.', {
      name: notebook.figureName(continued.id) ?? '',
    })
  const next = notebook.runnable.find((cell) => !above.some(({ id }) => id === cell.id))
  const nextName = next && notebook.figureName(next.id)
  const place = nextName ? t('The new cells go above {name}.', { name: nextName }) : []
  const intro = [
    start ?? [],
    t('The lines that work become cells. Esc returns to the notebook.'),
    place,
  ].flat()
  show(
    <Repl title={lesson.title} repl={repl} recorder={recorder} intro={intro} saveStory={course.saveStory} />,
    () => {
      recorder.close()
      notebook.finishPrompt(writer.latest)
    },
  )
}
