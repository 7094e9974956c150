/** Replaces a file so that a crash leaves either the old contents or the new ones. */
import { closeSync, fsyncSync, openSync, renameSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'

export function replaceFile(path: string, write: (descriptor: number) => void): void {
  const draft = `${path}.new`
  try {
    withSynced(draft, 'w', write)
    renameSync(draft, path)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  }
  syncFolder(dirname(path))
}

/** A new or renamed file is durable only once its folder is. */
export function syncFolder(folder: string): void {
  withSynced(folder, 'r', () => {})
}

function withSynced(path: string, flags: string, use: (descriptor: number) => void): void {
  const descriptor = openSync(path, flags)
  try {
    use(descriptor)
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}
