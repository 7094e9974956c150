/** Tells a missing file from one that can't be examined, which `existsSync` also reports as missing. */
import { readFileSync, statSync } from 'node:fs'

/** Throws the system's error if the answer is unknown. Use it wherever "no" would overwrite or ignore work. */
export function exists(path: string): boolean {
  return Boolean(unlessMissing(() => statSync(path, { throwIfNoEntry: false })))
}

/** Returns null only if there is no such file. */
export function readIfExists(file: string): Buffer | null {
  return unlessMissing(() => readFileSync(file))
}

export function unlessMissing<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') return null
    throw error
  }
}
