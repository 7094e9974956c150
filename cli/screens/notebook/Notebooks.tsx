/** The list of the learner's notebooks and of their notes in lessons. */

import { basename } from 'node:path'
import { use, useState } from 'react'
import { catchError } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { copyExample, listExamples } from '../../../src/learner/workspace/notebooks/examples.ts'
import { NotebookProblem } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { listLessonNotes, listNotebooks } from '../../../src/learner/workspace/notebooks/shelf.ts'
import type { Course } from '../../course/course.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import { FrontContext, type Navigation, useNavigation } from '../../hooks/navigation.ts'
import { useNotebookStorage } from '../../hooks/notebookStorage.ts'
import type { Notify } from '../../hooks/notice.ts'
import { useNotice } from '../../hooks/notice.ts'
import {
  notebookDetail,
  notesDetail,
  notesTitle,
  notSavedWords,
  otherShelvesWords,
} from '../../lines/notebookWords.ts'
import { Choose, matchesQuery } from '../Choose.tsx'
import { Lesson } from '../lesson/Lesson.tsx'
import { sessionScreen } from '../repl/sessionScreen.tsx'
import { creationRow } from './creationRow.ts'
import { NotebookModel } from './notebookModel.ts'

interface Entry {
  readonly title: string
  readonly detail: string
  /** The searchable text besides the title. */
  readonly text: string
  open(query: string): void
}

export function Notebooks({ course }: { readonly course: Course }) {
  // The files change while another screen is open, so the list starts anew whenever it returns to the front.
  const activation = use(FrontContext)
  return activation > 0 && <NotebookList key={activation} course={course} />
}

function NotebookList({ course }: { readonly course: Course }) {
  const storage = useNotebookStorage()
  const navigation = useNavigation()
  const [notice, notify] = useNotice()
  const [others] = useState(() => otherShelvesWords(storage.workspace))
  const [entries] = useState(() => entriesOn(storage, course, navigation, notify))
  return (
    <Choose
      where={[t('Notebooks')]}
      says={t('Type to search titles and text, or to name a new notebook.')}
      items={entries.map(({ title }) => title)}
      details={entries.map(({ detail }) => detail)}
      keywords={entries.map(({ text }) => text)}
      label={t('open')}
      notice={notice ?? (others === null ? null : plain(others))}
      create={creationRow(storage, notify, (path) => showNotebook(navigation, course, storage, path))}
      choose={(index, query) => entries[index]?.open(query)}
      staysOpen
    />
  )
}

export function showNotebook(
  navigation: Pick<Navigation, 'show' | 'depth' | 'backTo'>,
  course: Course,
  storage: NotebookStorage,
  path: string,
): void {
  const notebook = new NotebookModel(path, course, storage)
  navigation.show(<Lesson lesson={notebook} course={course} />, () => notebook.close())
  const depth = navigation.depth()
  // An open figure or debugger would go on showing the verdict of the old code.
  notebook.onNewCode = () => navigation.backTo(depth)
}

function entriesOn(
  storage: NotebookStorage,
  course: Course,
  navigation: Navigation,
  notify: Notify,
): Entry[] {
  const notebooks = listNotebooks(storage.workspace).map(
    (one): Entry => ({
      title: one.title,
      detail: notebookDetail(one),
      text: `${basename(one.path)} ${one.text}`,
      open: () => showNotebook(navigation, course, storage, one.path),
    }),
  )
  const notes = listLessonNotes(storage.workspace, course.lessons).map(
    (one): Entry => ({
      title: notesTitle(one),
      detail: notesDetail(one),
      text: one.notes.map(({ text }) => text).join(' '),
      open(query) {
        const note = one.notes.find(({ text }) => matchesQuery(text, query)) ?? one.notes[0]
        navigation.visit({ kind: 'lesson', id: one.lesson.id, cell: note?.id })
      },
    }),
  )
  const examples = listExamples(storage.workspace).map(
    (one): Entry => ({
      title: one.title,
      detail: t('example'),
      text: one.name,
      open() {
        const path = catchError(NotebookProblem, () => copyExample(storage.workspace, one))
        if (path instanceof NotebookProblem) notify(toned('bad', notSavedWords(path)))
        else showNotebook(navigation, course, storage, path)
      },
    }),
  )
  const prompt: Entry = {
    title: t('Open the prompt'),
    detail: '',
    text: 'REPL',
    open: () => navigation.load(Promise.resolve(sessionScreen(course, storage))),
  }
  return [prompt, ...notebooks, ...notes, ...examples]
}
