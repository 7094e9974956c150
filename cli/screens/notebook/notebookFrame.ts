/** Words the frame of the lesson screen for a notebook. */
import { basename, relative } from 'node:path'
import { t, tn } from '../../../src/core/base/text/language.ts'
import { runsIn } from '../../../src/core/draw/records/recordTable.ts'
import { isRun } from '../../../src/lessons/format/lesson.ts'
import { type Binding, relabelBindings } from '../../terminal/keys.ts'
import { hasSteps } from '../lesson/lessonKeys.ts'
import type { LessonPage } from '../lesson/lessonPage.ts'
import type { LessonState } from '../lesson/lessonState.ts'
import type { NotebookModel } from './notebookModel.ts'

/** Returns the file's path, as short as its place allows. */
export function shownPath({ path, storage }: NotebookModel): string {
  const inside = relative(storage.workspace, path)
  return inside.startsWith('..') ? basename(path) : inside
}

/** Returns the label of the top rule. A page that resumes at the last cell must not look like the whole notebook. */
export function aboveWords({ pieces, top }: LessonPage): string {
  const cells = pieces.findIndex(({ id }) => id === top.block) - 1
  return cells > 0 ? `↑ ${tn(cells, '{n} cell above', '{n} cells above')}` : ''
}

/** Returns the label of the bottom rule. */
export function notebookHint(notebook: NotebookModel, { current, cell }: LessonPage): string {
  if (current?.kind === 'end' || notebook.isRunning) return ''
  const { length } = notebook.waiting
  if (length > 0)
    return tn(
      length,
      '{n} cell has no current result · a runs all',
      '{n} cells have no current result · a runs all',
    )
  if (cell !== null && hasSteps(cell)) return t('press → to see it step by step')
  return cell !== null && runsIn(notebook.state(cell.id).output).length > 0
    ? t('press → to open one of its runs')
    : ''
}

/** `isRoot` is true if leaving the notebook ends the program. */
export function notebookKeys({ page, own }: LessonState, isRoot: boolean): readonly Binding[] {
  const keys = relabelBindings('notebook', {
    ...((page.cell === null || !isRun(page.cell)) && { run: '' }),
    ...(!own.canRemove && { moveDown: '' }),
  })
  return keys.map((key) => (isRoot && key.action === 'back' ? { ...key, shown: 'q', label: t('quit') } : key))
}
