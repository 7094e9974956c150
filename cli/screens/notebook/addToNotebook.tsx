/** A hook that asks for a notebook, and adds a figure, a trace or a prompt's lines at its end. */
import { catchError } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import { NotebookWriter } from '../../../src/learner/workspace/notebooks/notebookWriter.ts'
import { listNotebooks } from '../../../src/learner/workspace/notebooks/shelf.ts'
import { isRecorded } from '../../../src/lessons/format/lesson.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import { useNotebookStorage } from '../../hooks/notebookStorage.ts'
import type { Notify } from '../../hooks/notice.ts'
import { notebookDetail, notSavedWords, returnWords } from '../../lines/notebookWords.ts'
import { Choose } from '../Choose.tsx'
import { type Clipping, clippedBlocks } from './clipping.ts'
import { creationRow } from './creationRow.ts'

export function useAddToNotebook(notify: Notify): (clipping: Clipping) => void {
  const storage = useNotebookStorage()
  const { show } = useNavigation()
  return (clipping) => {
    if (clipping.kind === 'figure' && isRecorded(clipping.figure.cell))
      return notify(t('This run is a recording, because its protocol is private.'))
    const notebooks = catchError(WorkspaceProblem, () => listNotebooks(storage.workspace))
    if (notebooks instanceof WorkspaceProblem) return notify(toned('bad', notSavedWords(notebooks)))
    const addTo = (path: string): void => notify(append(storage, path, clipping))
    show(
      <Choose
        where={[t('Add to a notebook')]}
        says={t('Choose a notebook, or type the title of a new one.')}
        items={notebooks.map(({ title }) => title)}
        details={notebooks.map(notebookDetail)}
        label={t('add it here')}
        create={creationRow(storage, notify, addTo)}
        choose={(index) => addTo(notebooks[index]!.path)}
      />,
    )
  }
}

function append(storage: NotebookStorage, path: string, clipping: Clipping): Line {
  const writer = new NotebookWriter(() => path)
  writer.add(clippedBlocks(clipping))
  if (writer.problem !== null) return toned('bad', notSavedWords(writer.problem))
  storage.saved.add(returnWords(storage.workspace, path))
  const title = writer.latest?.notebook.title ?? ''
  return toned('good', t('Added to "{title}", which is under Notebooks on the map.', { title }))
}
