/** Creates temporary folders and cleans up those left behind by killed processes. */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'

/**
 * The minimum age at which an abandoned folder is removed. The process that owns a newer folder may look dead
 * but actually be running in another container.
 */
const MIN_ABANDONED_AGE_MS = 3_600_000

/**
 * Creates a temporary folder, which the caller must remove. The first call also cleans up abandoned folders.
 */
export function temporaryFolder(): string {
  removeLeftovers()
  return mkdtempSync(join(tmpdir(), `splitbrain-${process.pid}-`))
}

let isClean = false

function removeLeftovers(): void {
  if (isClean) return
  isClean = true
  for (const name of readdirSync(tmpdir())) {
    // Folder names from the first release don't include a process id.
    const [, pid] = /^splitbrain-(?:(\d+)-|types-|mutant-|wrong-)\w{6}$/.exec(name) ?? [null, null]
    if (pid === null || (pid !== undefined && isRunning(Number(pid)))) continue
    const folder = join(tmpdir(), name)
    try {
      if (Date.now() - statSync(folder).mtimeMs > MIN_ABANDONED_AGE_MS)
        rmSync(folder, { recursive: true, force: true })
    } catch {
      // The folder belongs to another user, or another process has already removed it.
    }
  }
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}
