/** Provides atomic file replacement, backups and folder creation. */

import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, extname, join, resolve } from 'node:path'
import process from 'node:process'
import { crc32 } from 'node:zlib'
import { attempt } from '../../core/base/errors.ts'
import { exists } from './exists.ts'
import { tryReadFolder } from './tryRead.ts'
import { hasExited } from './withLock.ts'

/**
 * Replaces a file's contents so that, even after a power failure or on a full disk, the file holds either the
 * old or the new text in full. For a symbolic link, the target is replaced. If `isStillWanted` returns false
 * just before the rename, this function leaves the file unchanged and returns false.
 *
 * A process that is killed leaves a hidden draft behind, which the next write to the same folder removes.
 */
export function writeAtomically(
  file: string,
  text: string | Uint8Array,
  isStillWanted: () => boolean = () => true,
): boolean {
  const target = followLinks(file)
  const draft = join(dirname(target), `.splitbrain-${process.pid}-${nameHash(target)}.new`)
  removeAbandonedDrafts(dirname(target))
  try {
    for (;;) {
      writeAndSync(draft, text)
      if (!isStillWanted()) return false
      if (renameIfExists(draft, target)) return true
    }
  } catch (error) {
    // The user knows the file, not its draft.
    if ((error as NodeJS.ErrnoException).path === draft) Object.assign(error as Error, { path: target })
    throw error
  } finally {
    discard(draft)
  }
}

/** Matches the name of a draft, which no user's file has, and captures its process id and `nameHash`. */
const DRAFT = /^\.splitbrain-(\d+)-([\da-f]{8})\.new$/

/** A hash keeps the name of a draft short, however long the name of its file is. */
function nameHash(file: string): string {
  return crc32(basename(file)).toString(16).padStart(8, '0')
}

/** A draft can vanish, because its writer seems to have exited to a process in another container or host. */
function renameIfExists(draft: string, target: string): boolean {
  try {
    renameSync(draft, target)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || existsSync(draft)) throw error
    return false
  }
}

function removeAbandonedDrafts(folder: string): void {
  // A folder can be writable without being readable.
  for (const name of tryReadFolder(folder)) {
    const pid = Number(DRAFT.exec(name)?.[1])
    // In a container, the killed process often had the id that this one has now.
    if (pid > 0 && (pid === process.pid || hasExited(pid))) discard(join(folder, name))
  }
}

/** Removes every draft of a file. The caller must hold the file's lock. */
export function removeDrafts(file: string): void {
  const target = followLinks(file)
  for (const name of tryReadFolder(dirname(target)))
    if (DRAFT.exec(name)?.[2] === nameHash(target)) rmSync(join(dirname(target), name), { force: true })
}

function discard(draft: string): void {
  try {
    unlinkSync(draft)
  } catch {
    // The draft is gone already or belongs to another user, and neither is a reason for a write to fail.
  }
}

function writeAndSync(file: string, text: string | Uint8Array): void {
  const opened = openSync(file, 'w')
  try {
    writeFileSync(opened, text)
    // Without an fsync, the rename could reach the disk before the contents do.
    fsyncSync(opened)
  } finally {
    closeSync(opened)
  }
}

/** Resolves symbolic links in a path, even if the final target doesn't exist yet. */
export function followLinks(file: string): string {
  try {
    return realpathSync(file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    const next = attempt(() => readlinkSync(file), null)
    return next === null ? file : followLinks(resolve(dirname(file), next))
  }
}

/** Copies a file to a timestamped name in the same folder and returns the copy's path. */
export function backUp(file: string, now: Date): string {
  const backup = datedName(file, now)
  try {
    copyFileSync(file, backup)
  } catch (error) {
    rmSync(backup, { force: true })
    throw error
  }
  return backup
}

/** Returns an unused path for a backup, such as `start.2026-11-22T21-15-00.ts`. */
export function datedName(file: string, now: Date): string {
  const stamp = now.toISOString().slice(0, 19).replaceAll(':', '-')
  const end = extname(file)
  const base = `${file.slice(0, file.length - end.length)}.${stamp}`
  for (let n = 1; ; n++) {
    const name = n === 1 ? `${base}${end}` : `${base}-${n}${end}`
    if (!exists(name)) return name
  }
}

/**
 * Creates a folder and its parents. This avoids a recursive `mkdirSync`, which hangs on paths under /proc.
 */
export function makeFolder(folder: string): void {
  const missing: string[] = []
  for (let at = folder; !existsSync(at); at = dirname(at)) missing.unshift(at)
  for (const one of missing)
    try {
      mkdirSync(one)
    } catch (error) {
      // Another process may have created it concurrently.
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
}
