/**
 * Packs a store in another language into a single `start.ts` while submissions are sorted out, so that it gets its
 * student and its stages by the same rules as a TypeScript store.
 */
import { decodeLeniently } from '../../../core/base/formats/decodeText.ts'
import type { SourceFile } from '../../../exercises/format/solution.ts'
import {
  isSourcePath,
  namesProgram,
  SETTINGS_FILE,
} from '../../../systems/runtime/standalone/lockstep/settings.ts'
import { folderOf, nameOf } from './fileNames.ts'
import { type ListedFile, whyUnreadable } from './listFiles.ts'

const MARK = 'a store in another language\n'
const MAX_SETTINGS_BYTES = 65_536

export function packPrograms(listed: readonly ListedFile[]): readonly ListedFile[] {
  const folders = listed.filter(isProgramSettings).map(({ path }) => folderOf(path))
  const outermost = [...new Set(folders)].filter(
    (folder) => !folders.some((other) => other !== folder && folder.startsWith(other)),
  )
  return [
    ...listed.filter(({ path }) => !outermost.some((folder) => path.startsWith(folder))),
    ...outermost.map((folder) => packFile(folder, listed)),
  ]
}

function isProgramSettings({ path, bytes, read, problem }: ListedFile): boolean {
  if (nameOf(path) !== SETTINGS_FILE || problem !== undefined || bytes > MAX_SETTINGS_BYTES) return false
  try {
    return namesProgram(decodeLeniently(read()))
  } catch (error) {
    whyUnreadable(error)
    return false
  }
}

/** Large files are left out, because they are the output of a build. */
function packFile(folder: string, listed: readonly ListedFile[]): ListedFile {
  const own = listed.filter(
    ({ path, bytes }) =>
      path.startsWith(folder) && isSourcePath(path.slice(folder.length)) && bytes < 512 * 1024,
  )
  const unread = own.find(({ problem }) => problem !== undefined)
  const read = (): Buffer => {
    const files = own
      .map(({ path, read }) => ({ name: path.slice(folder.length), text: decodeLeniently(read()) }))
      .filter(({ text }) => !text.includes('\0'))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
    return Buffer.from(MARK + JSON.stringify(files))
  }
  const bytes = own.reduce((sum, file) => sum + file.bytes, 0)
  return { path: `${folder}start.ts`, bytes, read, ...(unread && { problem: unread.problem! }) }
}

/** Returns the files of a packed store, or null for any other answer. */
export function unpackProgram(files: readonly SourceFile[]): readonly SourceFile[] | null {
  const text = files.find(({ name }) => name === 'start.ts')?.text
  if (!text?.startsWith(MARK)) return null
  // A student can write the mark too, so the rest may be anything.
  try {
    const unpacked: readonly SourceFile[] = JSON.parse(text.slice(MARK.length))
    return unpacked.map(({ name, text }) => ({ name: String(name), text: String(text) }))
  } catch {
    return null
  }
}
