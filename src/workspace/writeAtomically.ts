/** Provides atomic file replacement, backups and folder creation. */
import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, extname, join, resolve } from 'node:path'
import process from 'node:process'
import { hasExited } from './withLock.ts'

/**
 * Replaces a file's contents so that, even after a power failure or on a full disk, the file holds either the
 * old or the new text in full. For a symbolic link, the target is replaced. If `isStillWanted` returns false
 * just before the rename, this function leaves the file unchanged and returns false.
 */
export function writeAtomically(
  file: string,
  text: string | Uint8Array,
  isStillWanted: () => boolean = () => true,
): boolean {
  const target = followLinks(file)
  const temporary = temporaryPath(target, process.pid)
  try {
    writeAndSync(temporary, text)
    if (!isStillWanted()) {
      rmSync(temporary, { force: true })
      return false
    }
    renameSync(temporary, target)
    return true
  } catch (error) {
    rmSync(temporary, { force: true })
    throw error
  }
}

/**
 * Returns the temporary path where a process writes its new version of a file. If the process is killed, the
 * temporary file is left behind.
 */
export function temporaryPath(target: string, pid: number): string {
  return `${target}.${pid}.new`
}

/**
 * Replaces a file that only splitbrain writes, and removes any temporary files that killed processes left
 * next to it. Don't use this for files that users name or edit, because a file that looks like a leftover may
 * belong to the user.
 */
export function writeOwnFile(file: string, text: string): void {
  removeTemporaryFiles(file, hasExited)
  writeAtomically(file, text)
}

/**
 * Removes a file's temporary versions. A version is removed only if `isAbandoned` returns true for the id of
 * the process that wrote it.
 */
export function removeTemporaryFiles(file: string, isAbandoned: (pid: number) => boolean): void {
  const target = followLinks(file)
  const [folder, name] = [dirname(target), basename(target)]
  if (!existsSync(folder)) return
  for (const other of readdirSync(folder)) {
    const pid = other.startsWith(name) ? /^\.(\d+)\.new$/.exec(other.slice(name.length))?.[1] : undefined
    if (pid !== undefined && isAbandoned(Number(pid))) rmSync(join(folder, other), { force: true })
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
    const next = linkTarget(file)
    return next === null ? file : followLinks(resolve(dirname(file), next))
  }
}

function linkTarget(file: string): string | null {
  try {
    return readlinkSync(file)
  } catch {
    return null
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
    if (!existsSync(name)) return name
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
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
}
