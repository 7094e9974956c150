/** Lists the folders in which installers keep a server's programs, outside the PATH. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { attempt } from '../../../core/base/errors.ts'

/** Homebrew links its packages here: on Apple silicon, on Intel Macs and on Linux. */
export const HOMEBREW: readonly string[] = [
  '/opt/homebrew/opt',
  '/usr/local/opt',
  '/home/linuxbrew/.linuxbrew/opt',
]

/** Returns the `bin` of each folder in `parents` whose name matches, with each parent's newest version first. */
export function listBinFolders(parents: readonly string[], name: RegExp): string[] {
  return parents.flatMap((parent) =>
    attempt(() => readdirSync(parent), [])
      .filter((entry) => name.test(entry))
      .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
      .map((entry) => join(parent, entry, 'bin')),
  )
}
