/** Watches an answer or a lesson, and reports when a file is saved. */
import { statSync, watch } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { attempt } from '../../src/core/base/errors.ts'
import { tryReadFolder } from '../../src/host/files/tryRead.ts'
import { importedFiles } from './exercises/importedFiles.ts'

/** The debounce interval, needed because an editor may save a file in several writes. */
export const SETTLE_MS = 40
/** The polling interval. Polling is needed because network file systems emit no change events. */
const POLL_MS = 500

export interface SaveWatcher {
  /** Marks all changes so far as handled. */
  seen(): void
  stop(): void
}

/** Matches scenario files, but not dated backups or editors' temporary files. */
const SCENARIOS = /^[^.]+\.scenario$/

/**
 * Calls `saved` whenever the user saves the answer, a file that the answer imports, or a scenario in the same
 * folder.
 */
export function watchAnswer(answer: string, saved: () => void): SaveWatcher {
  const folder = dirname(resolve(answer))
  return watchFiles(folder, () => [...importedFiles(answer), ...scenarioFiles(folder)], saved)
}

/**
 * Watches the files that `list` returns. It calls `list` again on every scan to pick up new files, and it
 * keeps working if a folder is recreated. With `missingMs`, it also reports files that have been gone for that long.
 */
export function watchFiles(
  folder: string,
  list: () => readonly string[],
  saved: () => void,
  missingMs?: number,
): SaveWatcher {
  const subscriptions = new Map<string, () => void>()
  const scan = (): string => {
    const files = list()
    for (const parent of [folder, ...files.map((file) => dirname(file))])
      subscriptions.getOrInsertComputed(parent, () => subscribe(parent, check))
    return fingerprint(files)
  }
  let timer: NodeJS.Timeout | undefined
  const check = (): void => {
    const now = scan()
    if (now === known || (now === '' && missingMs === undefined)) return
    known = now
    clearTimeout(timer)
    timer = setTimeout(saved, now === '' ? missingMs : SETTLE_MS)
  }
  let known = scan()
  const poll = setInterval(check, POLL_MS)
  return {
    seen() {
      known = scan()
    },
    stop() {
      clearTimeout(timer)
      clearInterval(poll)
      for (const unsubscribe of subscriptions.values()) unsubscribe()
    },
  }
}

/** Subscribes to changes in the whole folder, because many editors save by replacing the file. */
function subscribe(folder: string, check: () => void): () => void {
  try {
    const watcher = watch(folder, check)
    watcher.on('error', () => {})
    return () => watcher.close()
  } catch {
    return () => {}
  }
}

function scenarioFiles(folder: string): string[] {
  return tryReadFolder(folder)
    .filter((name) => SCENARIOS.test(name))
    .sort()
    .map((name) => join(folder, name))
}

/** Describes the files that exist. The change time reveals an edit whose modification time was set back. */
export function fingerprint(files: readonly string[]): string {
  return files
    .flatMap((file) => {
      const stats = attempt(() => statSync(file), null)
      return stats?.isFile() ? [`${file} ${stats.mtimeMs} ${stats.ctimeMs} ${stats.size} ${stats.ino}`] : []
    })
    .join('\n')
}
