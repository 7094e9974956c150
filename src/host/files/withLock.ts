/** Implements an inter-process file lock that recovers from locks left behind by killed processes. */
import { lstatSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import process from 'node:process'

/**
 * The time after which a waiting process steals the lock. The lock is normally held only long enough to write
 * a small file.
 */
const MAX_HOLD_MS = 3000
const WAIT_MS = 4

/**
 * Runs `work` while holding the lock. A suspended process can lose its lock, so `work` must call `isHeld`
 * just before it makes any change.
 */
export function withLock<T>(lock: string, work: (isHeld: () => boolean) => T): T {
  const lockId = acquireLock(lock)
  const isHeld = (): boolean => read(lock)?.id === lockId
  try {
    return work(isHeld)
  } finally {
    if (isHeld()) rmSync(lock, { force: true })
  }
}

/** Blocks until the lock is acquired and returns its id. */
function acquireLock(lock: string): string {
  let seen = ''
  // Use the monotonic clock, because the system time can be set back.
  let since = performance.now()
  while (!createLock(lock)) {
    const other = read(lock)
    if (other === null) continue
    if (other.id !== seen) {
      seen = other.id
      since = performance.now()
    }
    if (isOwnerGone(other.text) || performance.now() - since > MAX_HOLD_MS) removeLock(lock, seen)
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAIT_MS)
  }
  return read(lock)?.id ?? ''
}

/** Tries to create the lock file. Returns false if another process holds the lock. */
function createLock(lock: string): boolean {
  try {
    writeFileSync(lock, `${process.pid} ${hostname()}`, { flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    // On a full disk, the file may have been created without its contents.
    if ((error as NodeJS.ErrnoException).code === 'ENOSPC') rmSync(lock, { force: true })
    throw error
  }
}

/**
 * Removes a stale lock. A second lock guards the removal, because otherwise a racing process could delete a
 * newly created lock.
 */
function removeLock(lock: string, id: string): void {
  withLock(`${lock}.removing`, () => {
    if (read(lock)?.id === id) rmSync(lock, { force: true })
  })
}

/** Returns a lock file's contents and a unique id for it, or null if the file doesn't exist. */
function read(lock: string): { readonly id: string; readonly text: string } | null {
  try {
    const stats = lstatSync(lock)
    const { ino, mtimeMs } = stats
    // A dangling link keeps the lock from being created, and must not look like a lock that has just gone.
    const text = stats.isSymbolicLink() ? '' : readFileSync(lock, 'utf8')
    return { id: `${ino} ${mtimeMs} ${text}`, text }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}

/** Returns true if the lock's owner ran on this host and has exited. */
function isOwnerGone(text: string): boolean {
  const [pid, host] = text.split(' ')
  return /^[1-9]\d*$/.test(pid!) && host === hostname() && hasExited(Number(pid))
}

/** Returns whether no process on this host has the given id. */
export function hasExited(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return false
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH'
  }
}
