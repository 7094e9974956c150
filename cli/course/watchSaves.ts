/** Watches a folder and reports when an answer or lesson is saved. */
import { readdirSync, statSync, watch } from 'node:fs'
import { join } from 'node:path'

/** The debounce interval, needed because an editor may save a file in several writes. */
export const SETTLE_MS = 40
/** The polling interval. Polling is needed because network file systems emit no change events. */
const POLL_MS = 500

export interface SaveWatcher {
  /** Marks all changes so far as handled. */
  seen(): void
  stop(): void
}

/** Matches the files that make up an answer, excluding dated backups and editors' temporary files. */
const ANSWERS = /^[^.]+\.(?:ts|scenario)$/

/** Calls `saved` whenever a file matching `files` is saved. Keeps working if the folder is recreated. */
export function watchSaves(folder: string, saved: () => void, files: RegExp = ANSWERS): SaveWatcher {
  let known = fingerprint(folder, files)
  let timer: NodeJS.Timeout | undefined
  const check = (): void => {
    const now = fingerprint(folder, files)
    if (now === known || now === '') return
    known = now
    clearTimeout(timer)
    timer = setTimeout(saved, SETTLE_MS)
  }
  const unsubscribe = subscribe(folder, check)
  const poll = setInterval(check, POLL_MS)
  return {
    seen() {
      known = fingerprint(folder, files)
    },
    stop() {
      clearTimeout(timer)
      clearInterval(poll)
      unsubscribe()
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

/** Returns a fingerprint made of the names, modification times and sizes of the matching files. */
function fingerprint(folder: string, files: RegExp): string {
  try {
    return readdirSync(folder)
      .filter((name) => files.test(name))
      .sort()
      .map((name) => {
        const stats = statSync(join(folder, name), { throwIfNoEntry: false })
        return stats === undefined ? '' : `${name} ${stats.mtimeMs} ${stats.size}`
      })
      .join('\n')
  } catch {
    return ''
  }
}
