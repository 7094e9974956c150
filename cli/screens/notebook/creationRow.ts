/** The row with which a list of notebooks creates one. */
import { catchError } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { NotebookProblem } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { createNotebook } from '../../../src/learner/workspace/notebooks/shelf.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import type { Notify } from '../../hooks/notice.ts'
import { notSavedWords } from '../../lines/notebookWords.ts'

export function creationRow(storage: NotebookStorage, notify: Notify, created: (path: string) => void) {
  return {
    row: t('New notebook'),
    asks: t('Type a title, and press Enter.'),
    act(title: string): void {
      const path = catchError(NotebookProblem, () => createNotebook(storage.workspace, title))
      if (path instanceof NotebookProblem) notify(toned('bad', notSavedWords(path)))
      else created(path)
    },
  }
}
