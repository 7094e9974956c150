/** The words with which screens and commands describe the learner's notebooks. */

import { attempt } from '../../src/core/base/errors.ts'
import { currentLanguage, t, tn } from '../../src/core/base/text/language.ts'
import { andList } from '../../src/core/base/text/phrasing.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { displayPath } from '../../src/host/files/displayPath.ts'
import { programName } from '../../src/host/files/programName.ts'
import { shellWord } from '../../src/host/files/shellWord.ts'
import {
  type LessonNotes,
  notebookName,
  otherShelves,
  type ShelvedNotebook,
} from '../../src/learner/workspace/notebooks/shelf.ts'
import { lessonNumber } from '../../src/lessons/format/course/currentCourse.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import type { CellState } from '../../src/lessons/run/cellState.ts'
import { describeFigure } from './figure/describeFigure.ts'

export function notebookDetail({ figures, changedAt }: ShelvedNotebook): string {
  return `${tn(figures, '{n} figure', '{n} figures')} · ${dayWords(changedAt)}`
}

export function notesTitle({ lesson }: LessonNotes): string {
  return t('Your notes in {lesson}', { lesson: `${lessonNumber(lesson)} ${lesson.title}` })
}

export function notesDetail({ notes, changedAt }: LessonNotes): string {
  return `${tn(notes.length, '{n} note', '{n} notes')} · ${dayWords(changedAt)}`
}

/** Says where a notebook is, and how to come back to it. */
export function returnWords(workspace: string, path: string): string {
  const command = `${programName()} notebook ${shellWord(notebookName(workspace, path))}`
  return [
    t('Your notebook is {file}', { file: displayPath(path) }),
    t('To open it: {command}', { command }),
  ].join('\n')
}

/** Says where the notebooks of the learner's other courses are, or returns null if there are none. */
export function otherShelvesWords(workspace: string): string | null {
  const folders = otherShelves(workspace).map((folder) => displayPath(folder))
  if (folders.length === 0) return null
  return t("Your other courses' notebooks are in {folders}. To open one: {command}", {
    folders: andList(folders),
    command: `${programName()} notebook FILE.md`,
  })
}

export function notSavedWords({ message }: Error): string {
  return t('Not saved: {reason}.', { reason: message })
}

/** Names the cells that couldn't run, or returns null if there are none. */
export function failureWords(notebook: Lesson, states: readonly CellState[]): string | null {
  const failed = states.filter(({ status }) => status === 'failed')
  const names = failed.flatMap(({ cell }) => describeFigure(notebook, cell)?.name ?? [])
  return names.length === 0 ? null : t("{names} couldn't run.", { names: andList(names) })
}

/** Counts the cells that were out of date `before`, and now fail or have another result. It is empty if there are none. */
export function describeChanges(before: readonly CellState[], now: readonly CellState[]): Line {
  const resultOf = ({ summary, output }: CellState): string => JSON.stringify(summary ?? output)
  const earlier = new Map(
    before.filter(({ older }) => older !== null).map((one) => [one.cell.id, resultOf(one)]),
  )
  const rerun = now.filter(({ cell }) => earlier.has(cell.id))
  const failed = rerun.filter(({ status }) => status === 'failed').length
  if (failed > 0) return toned('bad', tn(failed, "{n} cell couldn't run.", "{n} cells couldn't run."))
  const changed = rerun.filter(
    (one) => one.status === 'done' && resultOf(one) !== earlier.get(one.cell.id),
  ).length
  return changed === 0 ? [] : plain(tn(changed, '{n} result has changed.', '{n} results have changed.'))
}

/** Returns a date such as `31 December`. */
export function dateWords(date: Date): string {
  const locale = currentLanguage() === 'en' ? 'en-GB' : currentLanguage()
  return attempt(
    () => date.toLocaleDateString(locale, { day: 'numeric', month: 'long' }),
    date.toDateString(),
  )
}

function dayWords(date: Date): string {
  return date.toDateString() === new Date().toDateString() ? t('today') : dateWords(date)
}
