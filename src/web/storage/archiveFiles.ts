/** Defines how the browser's records appear as files of a progress archive. */

import * as v from 'valibot'
import { isSameList } from '../../core/base/collections.ts'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import { objectOf } from '../../core/base/formats/schema.ts'
import type { WorkFiles } from '../../learner/archive/workArchive.ts'
import { datedPath } from '../../learner/archive/workPaths.ts'
import { intactNotebook } from '../../lessons/run/mergeResults.ts'
import type { SavedResults } from '../../lessons/run/savedResults.ts'
import type { LessonWork } from './lessonWork.ts'

/** The part of a lesson's work that the terminal's notebook has no field for. */
export type Extras = Pick<LessonWork, 'edits' | 'moves'>

const EXTRAS = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    schemaVersion: v.literal(1),
    edits: objectOf(objectOf(v.string())),
    moves: objectOf(v.array(v.string())),
  }),
)

export const notebookPath = (lesson: string): string => `notebooks/${lesson}.json`
export const extrasPath = (lesson: string): string => `notebooks/${lesson}.web.json`

export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}

export function extrasFile({ edits, moves }: Extras): Uint8Array {
  return utf8(`${JSON.stringify({ schemaVersion: 1, edits, moves }, null, 1)}\n`)
}

export function extrasIn(files: WorkFiles, lesson: string): Extras | null {
  const read = v.safeParse(EXTRAS, textIn(files, extrasPath(lesson)))
  return read.success ? read.output : null
}

export function notebookIn(files: WorkFiles, lesson: string): SavedResults | null {
  return intactNotebook(textIn(files, notebookPath(lesson)))
}

function textIn(files: WorkFiles, path: string): string {
  return decodeLeniently(files.get(path) ?? new Uint8Array())
}

/** Adds a file. If the path has other contents, they stay as a backup. */
export function putFile(files: Map<string, Uint8Array>, path: string, bytes: Uint8Array): void {
  const before = files.get(path)
  if (before !== undefined && !isSameList(before, bytes)) putBackup(files, path, before, Date.now())
  files.set(path, bytes)
}

export function putBackup(files: Map<string, Uint8Array>, path: string, bytes: Uint8Array, at: number): void {
  const isFree = (dated: string): boolean => isSameList(files.get(dated) ?? bytes, bytes)
  files.set(datedPath(path, at, isFree), bytes)
}
