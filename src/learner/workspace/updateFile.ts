/** Updates a workspace file that other processes may be updating concurrently. */

import { dirname, join } from 'node:path'
import { attempt, catchError } from '../../core/base/errors.ts'
import { decodeLeniently, decodeText } from '../../core/base/formats/decodeText.ts'
import { displayPath } from '../../host/files/displayPath.ts'
import { exists, readIfExists } from '../../host/files/exists.ts'
import { explainFileErrors, WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { withLock } from '../../host/files/withLock.ts'
import { backUp, makeFolder, removeDrafts, writeAtomically } from '../../host/files/writeAtomically.ts'
import type { Workspace } from './workspace.ts'

/** Reads a workspace file, or returns null if it doesn't exist. Throws `WorkspaceProblem` on failure. */
export function readWorkspaceFile({ folder }: Workspace, name: string): string | null {
  const file = join(folder, name)
  const bytes = explainFileErrors(file, () => readBytes(file))
  return bytes && decodeLeniently(bytes)
}

/**
 * Like `readWorkspaceFile`, for a file that every command consults. A folder that the user can't enter, such as
 * another user's home in a container, has no settings of theirs.
 */
export function readSetting(folder: string, name: string): string | null {
  try {
    if (!exists(join(folder, name))) return null
  } catch (error) {
    if (UNREACHABLE.includes((error as NodeJS.ErrnoException).code ?? '')) return null
  }
  return readWorkspaceFile({ folder }, name)
}

const UNREACHABLE = ['EACCES', 'EPERM', 'ELOOP', 'ENAMETOOLONG']

/**
 * Performs a read-modify-write under a lock, so that no update is lost. `change` receives the current text
 * (null if there is no file) and returns the new text (null to leave the file unchanged). If this process
 * holds the lock for too long and loses it, `change` is called again.
 *
 * If `isWhole` returns false, meaning that the update would lose data, the old file is first backed up under
 * a timestamped name. Returns the backup's path, or null if none was made. Throws `WorkspaceProblem` on
 * failure.
 */
export function updateFile(
  { folder }: Workspace,
  name: string,
  change: (before: string | null) => string | null,
  now: Date,
  isWhole: (before: string, after: string) => boolean = hasSameVersion,
): string | null {
  const file = join(folder, name)
  const tryOnce = (isHeld: () => boolean): { readonly backup: string | null } | null => {
    // Every writer holds the lock, so no temporary file is still in use.
    removeDrafts(file)
    const bytes = readBytes(file)
    const before = bytes && decodeLeniently(bytes)
    const text = change(before)
    if (text === null || text === before) return { backup: null }
    const isDecoded = attempt(() => decodeText(bytes!) === before, false)
    const isLossless = !before?.trim() || (isDecoded && isWhole(before, text))
    const backup = isLossless ? null : backUp(file, now)
    return writeAtomically(file, text, isHeld) ? { backup } : null
  }
  return explainFileErrors(file, () => {
    makeFolder(dirname(file))
    for (;;) {
      const done = withLock(`${file}.lock`, tryOnce)
      if (done !== null) return done.backup
    }
  })
}

/** Like `updateFile`, for a file that the program can do without. Returns false on failure. */
export function tryUpdateFile(...update: Parameters<typeof updateFile>): boolean {
  return !(catchError(WorkspaceProblem, () => updateFile(...update)) instanceof WorkspaceProblem)
}

/** Writes the spare copy of a file. This is best-effort, because saving the file reports any problem. */
export function writeCopy({ folder }: Workspace, name: string, text: string): void {
  attempt(() => writeAtomically(join(folder, name), text), null)
}

function readBytes(file: string): Uint8Array | null {
  try {
    return readIfExists(file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EACCES') throw error
    const reason = `you lack permission to read ${displayPath(file)}`
    throw new WorkspaceProblem(
      file,
      `the workspace cannot be used: ${reason}`,
      'change the permissions of the file',
      reason,
    )
  }
}

function hasSameVersion(before: string, after: string): boolean {
  return versionOf(before) === versionOf(after)
}

/** Returns the `schemaVersion` of a stored file, or null if the text is corrupt. */
export function versionOf(text: string): unknown {
  return attempt(() => JSON.parse(text).schemaVersion ?? null, null)
}
