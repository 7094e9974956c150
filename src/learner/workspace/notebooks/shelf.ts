/** Lists, finds and creates the notebooks of a workspace. */
import { existsSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { attempt, ignoreError } from '../../../core/base/errors.ts'
import { displayPath } from '../../../host/files/displayPath.ts'
import { tryReadFolder, tryReadText } from '../../../host/files/tryRead.ts'
import { figureNumbers } from '../../../lessons/format/figure/figureNumbers.ts'
import type { Lesson } from '../../../lessons/format/lesson.ts'
import { NO_RESULTS, readResults } from '../../../lessons/run/savedResults.ts'
import { createMarkdown, NotebookProblem, readDocument } from './markdownFile.ts'

export interface ShelvedNotebook {
  readonly path: string
  readonly title: string
  readonly text: string
  readonly figures: number
  readonly changedAt: Date
}

/** The learner's notes and cells in one lesson. */
export interface LessonNotes {
  readonly lesson: Lesson
  /** Each has the id of the cell that shows it. */
  readonly notes: readonly { readonly id: string; readonly text: string }[]
  readonly changedAt: Date
}

export function isMarkdownName(word: string): boolean {
  return /\.(?:md|markdown)$/i.test(word)
}

/** Lists the most recently changed first. A file that can't be read is listed by its name. */
export function listNotebooks(workspace: string): ShelvedNotebook[] {
  const names = tryReadFolder(shelfOf(workspace)).filter(
    (name) => isMarkdownName(name) && !name.startsWith('.'),
  )
  const notebooks = names.map((name): ShelvedNotebook => {
    const path = join(shelfOf(workspace), name)
    const notebook = ignoreError(NotebookProblem, () => readDocument(path))
    const figures = notebook === null ? 0 : figureNumbers(notebook).size
    return {
      path,
      title: notebook?.title ?? name,
      text: tryReadText(path) ?? '',
      figures,
      changedAt: changedAt(path),
    }
  })
  return notebooks.sort((a, b) => b.changedAt.getTime() - a.changedAt.getTime())
}

/** Each course has a workspace of its own. Returns the folders of the others that have notebooks. */
export function otherShelves(workspace: string): string[] {
  const root = basename(dirname(workspace)) === 'courses' ? dirname(dirname(workspace)) : workspace
  const courses = tryReadFolder(join(root, 'courses')).map((id) => join(root, 'courses', id))
  const shelves = [root, ...courses].filter((one) => one !== workspace).map(shelfOf)
  return shelves.filter((shelf) => tryReadFolder(shelf).some(isMarkdownName))
}

export function listLessonNotes(workspace: string, lessons: readonly Lesson[]): LessonNotes[] {
  return lessons.flatMap((lesson) => {
    const path = join(shelfOf(workspace), `${lesson.id}.json`)
    const { scratch, cells } = readResults(tryReadText(path) ?? '') ?? NO_RESULTS
    const typed = cells.flatMap(({ id, typed }) => typed.map(({ line }) => ({ id, text: line })))
    const notes = [...scratch, ...typed.filter(({ text }) => text.startsWith('#'))]
    return notes.length === 0 ? [] : [{ lesson, notes, changedAt: changedAt(path) }]
  })
}

/** Returns the path of the notebook that has `word` as its path, name or title, or null if there is none. */
export function findNotebook(workspace: string, word: string): string | null {
  if (isMarkdownName(word))
    return (
      [resolve(word), join(shelfOf(workspace), word), join(workspace, word)].find((path) =>
        existsSync(path),
      ) ?? null
    )
  const notebooks = listNotebooks(workspace)
  const named = notebooks.find(({ path }) => basename(path, '.md') === word)
  return (named ?? notebooks.find(({ title }) => title.toLowerCase() === word.toLowerCase()))?.path ?? null
}

/** Creates a file with a name and a title that are still free, and returns its path. Throws `NotebookProblem`. */
export function createNotebook(workspace: string, title: string, name = nameFor(title)): string {
  const taken = listNotebooks(workspace).map((one) => one.title)
  let free = title
  for (let n = 2; taken.includes(free); n++) free = `${title} (${n})`
  for (let n = 1; ; n++) {
    const path = join(shelfOf(workspace), n === 1 ? `${name}.md` : `${name}-${n}.md`)
    if (createMarkdown(path, free)) return path
  }
}

/** Returns the shortest word by which `findNotebook` finds a file from any folder. */
export function notebookName(workspace: string, path: string): string {
  return dirname(path) === shelfOf(workspace) ? basename(path, '.md') : displayPath(path)
}

/** The program named the files of the workspace, so their pages follow the title. Any other keeps its file's name. */
export function pagePath(workspace: string, path: string, title: string): string {
  const folder = dirname(path)
  return folder === shelfOf(workspace)
    ? join(folder, `${nameFor(title)}.html`)
    : path.replace(/\.\w+$/, '.html')
}

const MAX_NAME_LENGTH = 48

function nameFor(title: string): string {
  const words = title
    .slice(0, MAX_NAME_LENGTH)
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
  return words?.join('-') ?? 'notebook'
}

export function shelfOf(workspace: string): string {
  return join(workspace, 'notebooks')
}

function changedAt(path: string): Date {
  return attempt(() => statSync(path).mtime, new Date(0))
}
