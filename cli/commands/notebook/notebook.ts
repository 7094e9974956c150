/** The `notebook` command, which lists, opens, creates or prints the learner's notebooks. */

import { basename, extname, resolve } from 'node:path'
import { t } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import { plain } from '../../../src/core/base/views/view.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { listExamples } from '../../../src/learner/workspace/notebooks/examples.ts'
import { createMarkdown, NotebookProblem } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import {
  createNotebook,
  isMarkdownName,
  listLessonNotes,
  listNotebooks,
  notebookName,
} from '../../../src/learner/workspace/notebooks/shelf.ts'
import { workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { readLessons } from '../../course/readLessons.ts'
import { UsageProblem } from '../../errors.ts'
import { notebookDetail, notesDetail, notesTitle, otherShelvesWords } from '../../lines/notebookWords.ts'
import { alignColumns, type CliCommand, EXIT, type Io, print } from '../command.ts'
import { useCourse } from '../useCourse.ts'
import { findOrCopy, requireNotebook } from './givenNotebook.ts'

export const notebook: CliCommand = {
  usage: 'notebook [name...]',
  says: 'list your notebooks, or open one by its name, its title or the path of any Markdown file. A new name creates one',
  summary: 'keep your own notes and experiments',
  options: [['--plain', "run it from top to bottom and print it; exits with 2 if a cell can't run"]],
  async run(io, words, options) {
    const name = words.flat().join(' ').trim()
    const workspace = workspaceFolder(io.workspace)
    if (options['plain'] === true || !io.interactive) {
      if (name === '') return printList(io, workspace)
      const { printLesson } = await import('../lesson/printLesson.ts')
      return printLesson(io, requireNotebook(io, name).notebook)
    }
    const path = name === '' ? null : (findOrCopy(workspace, name) ?? create(workspace, name))
    const { showNotebooks } = await import('../../screens/ui.tsx')
    return useCourse(io, (course) => showNotebooks(course, path, io))
  },
}

function create(workspace: string, name: string): string {
  try {
    if (!isMarkdownName(name)) return createNotebook(workspace, name)
    createMarkdown(resolve(name), basename(name, extname(name)))
    return resolve(name)
  } catch (error) {
    throw error instanceof NotebookProblem ? new UsageProblem(error.message) : error
  }
}

function printList(io: Io, workspace: string): number {
  const rows = [
    ...listNotebooks(workspace).map((one) => [
      notebookName(workspace, one.path),
      one.title,
      notebookDetail(one),
    ]),
    ...listLessonNotes(workspace, readLessons().lessons).map((one) => [
      '',
      notesTitle(one),
      notesDetail(one),
    ]),
  ]
  const command = `${programName()} notebook NAME`
  if (rows.length === 0) io.err(`${t('You have no notebooks yet. To start one: {command}', { command })}\n`)
  const examples = commaList(listExamples(workspace).map((one) => one.name))
  if (examples !== '') io.err(`${t('To copy an example, open it by its name: {examples}', { examples })}\n`)
  const others = otherShelvesWords(workspace)
  if (others !== null) io.err(`${others}\n`)
  print(
    io,
    alignColumns(rows).map((row) => plain(row)),
  )
  return EXIT.good
}
