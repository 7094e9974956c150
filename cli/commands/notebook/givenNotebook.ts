/** Reads the notebook that a command line names, and reports how its run went. */

import { existsSync, realpathSync } from 'node:fs'
import { basename } from 'node:path'
import { catchError, ignoreError } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { OwnFile } from '../../../src/host/protocolLoader/compileOwnFile.ts'
import { copyExample, listExamples } from '../../../src/learner/workspace/notebooks/examples.ts'
import { NotebookProblem, readDocument } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { findNotebook, isMarkdownName } from '../../../src/learner/workspace/notebooks/shelf.ts'
import { withStoredRuns } from '../../../src/learner/workspace/notebooks/storedRuns.ts'
import { workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { NotebookDocument } from '../../../src/lessons/notebook/parseNotebook.ts'
import { uncheckedProperties } from '../../../src/lessons/notebook/uncheckedProperties.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { buildProtocols, install, problemText } from '../../course/protocols/protocolBuilds.ts'
import { findLesson } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { failureWords } from '../../lines/notebookWords.ts'
import { EXIT, type Io } from '../command.ts'

export function requireNotebook(
  io: Io,
  name: string,
): { readonly path: string; readonly notebook: NotebookDocument } {
  const path = findOrCopy(workspaceFolder(io.workspace), name)
  if (path === null)
    throw new UsageProblem(
      t('no notebook is called "{name}"', { name }),
      t('{command} lists yours', { command: `${programName()} notebook` }),
    )
  const notebook = catchError(NotebookProblem, () => readDocument(path))
  if (notebook instanceof NotebookProblem) throw new InvalidFiles([notebook.message])
  return { path, notebook: withStoredRuns(notebook, workspaceFolder(io.workspace)) }
}

/** The name of an example stands for the learner's copy of it, which is made the first time. */
export function findOrCopy(workspace: string, name: string): string | null {
  const example = listExamples(workspace).find((one) => one.name === name)
  if (example === undefined) return findNotebook(workspace, name)
  const path = catchError(NotebookProblem, () => copyExample(workspace, example))
  if (path instanceof NotebookProblem) throw new UsageProblem(path.message)
  return path
}

/** Finds what `export` should write to `output`. A lesson wins a shared name, as it did before there were notebooks. */
export function lessonOrNotebook(io: Io, name: string, output: string | null): Lesson {
  if (!isMarkdownName(name)) {
    const lesson = catchError(UsageProblem, () => findLesson(name))
    const path = ignoreError(WorkspaceProblem, () => findOrCopy(workspaceFolder(io.workspace), name))
    if (!(lesson instanceof UsageProblem)) {
      if (path !== null)
        io.err(`${t('This is the lesson. For your notebook, write {file}', { file: basename(path) })}\n`)
      return lesson
    }
    if (path === null) throw lesson
  }
  const { path, notebook } = requireNotebook(io, name)
  if (output !== null && existsSync(output) && realpathSync.native(output) === realpathSync.native(path))
    throw new UsageProblem(t('{file} is the notebook itself; export it to another file', { file: output }))
  return notebook
}

/** Loads the protocols of a notebook or a file, if it has any. Throws `InvalidFiles` if they have an error. */
export async function requireProtocols(own: OwnFile | null): Promise<void> {
  if (own === null) return
  const build = await buildProtocols(own)
  if (build.problem !== null) throw new InvalidFiles([problemText(build.problem)])
  install(build)
}

/** Names the parts of a notebook that didn't run, and returns the exit code. A violated property is a result. */
export function exitForCells(io: Io, lesson: Lesson, cells: readonly CellState[]): number {
  if (lesson.notebook === undefined) return EXIT.good
  const failure = failureWords(lesson, cells)
  for (const omission of listOmissions(lesson)) io.err(`${omission}\n`)
  if (failure !== null) io.err(`${lesson.file}: ${failure}\n`)
  return failure === null && lesson.notebook.problems.every(({ kind }) => kind === 'text')
    ? EXIT.good
    : EXIT.usage
}

/** A test can't pass if it has skipped a cell, which might have failed. */
export function exitForSkippedCells({ notebook }: Lesson): number {
  return notebook?.skipped?.hasCell ? EXIT.gaveUp : EXIT.good
}

/** Returns a warning for the blocks that are malformed or skipped, and for the properties that no cell checks. */
export function listOmissions(lesson: Lesson): string[] {
  const { problems = [], skipped = null } = lesson.notebook ?? {}
  const notes = [skipped?.text ?? null, uncheckedProperties(lesson, protocols)].filter(
    (note) => note !== null,
  )
  return [
    ...problems.map(({ line, reason }) => `${lesson.file}:${line}: ${reason}`),
    ...notes.map((note) => `${lesson.file}: ${note}`),
  ]
}
