/** Creates temporary folders and cleans up those left behind by killed processes. */
import { existsSync, mkdtempSync, readdirSync, readlinkSync, rmSync, statSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { attempt } from '../../core/base/errors.ts'
import { MachineProblem } from '../sandbox/machineProblem.ts'
import { hasExited } from './withLock.ts'

/**
 * The minimum age at which a folder from another host or container is removed. Its owner looks dead from here
 * even while it is running.
 */
const MIN_ABANDONED_AGE_MS = 3_600_000

/**
 * Creates a temporary folder, which the caller must remove unless the process exits first. The first call also
 * cleans up abandoned folders. Throws `MachineProblem` if the system's temporary folder is unusable.
 */
export function temporaryFolder(): string {
  return explainTemporaryErrors(() => {
    const folder = mkdtempSync(join(tmpdir(), `splitbrain-${process.pid}-${pidSpace()}`))
    removeAtExit(folder)
    removeLeftovers()
    return folder
  })
}

/** Creates a temporary folder that is removed at the end of its `using` block. */
export function scopedFolder(): Disposable & { readonly path: string } {
  const path = temporaryFolder()
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) }
}

/** Runs `work`, which writes to the temporary folder, and converts its file errors to `MachineProblem`. */
export function explainTemporaryErrors<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    throw temporaryProblem(code)
  }
}

/** Describes a file system error, such as `ENOSPC`, that occurred in the temporary folder. */
export function temporaryProblem(code: string): MachineProblem {
  return new MachineProblem(
    'setup',
    `the temporary folder ${tmpdir()} ${REASONS[code] ?? `cannot be used (${code})`}`,
    'set TMPDIR to a writable folder with free space, and try again',
  )
}

const REASONS: { readonly [code: string]: string } = {
  ENOENT: 'does not exist',
  ENOTDIR: 'is not a folder',
  EACCES: 'is not writable',
  EPERM: 'is not writable',
  EROFS: 'is on a read-only disk',
  ENOSPC: 'is on a full disk',
  EDQUOT: 'is over your disk quota',
}

let ownFolders: readonly string[] = []

/** A signal ends a command through `process.exit`, which skips every `finally` block. */
function removeAtExit(folder: string): void {
  if (ownFolders.length === 0)
    process.once('exit', () => {
      for (const own of ownFolders) attempt(() => rmSync(own, { recursive: true, force: true }), undefined)
    })
  ownFolders = [...ownFolders.filter(existsSync), folder]
}

let isClean = false

function removeLeftovers(): void {
  if (isClean) return
  isClean = true
  for (const name of readdirSync(tmpdir())) {
    const [, pid, space] = /^splitbrain-(\d+)-(\w{6})\w{6}$/.exec(name) ?? []
    if (pid === undefined || !hasExited(Number(pid))) continue
    const folder = join(tmpdir(), name)
    try {
      if (space === pidSpace() || Date.now() - statSync(folder).mtimeMs > MIN_ABANDONED_AGE_MS)
        rmSync(folder, { recursive: true, force: true })
    } catch {
      // The folder belongs to another user, or another process has already removed it.
    }
  }
}

/** Returns six characters that identify this host and container, within which process ids can be compared. */
function pidSpace(): string {
  // Only Linux has namespaces.
  const namespace = attempt(() => readlinkSync('/proc/self/ns/pid'), '')
  // Loaded here, because an import would delay the first frame.
  const { createHash } = process.getBuiltinModule('node:crypto')
  return createHash('sha256').update(`${hostname()} ${namespace}`).digest('hex').slice(0, 6)
}
