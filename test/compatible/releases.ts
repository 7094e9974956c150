/** Reads the files of the released versions from the repository's history. */
import { execFileSync } from 'node:child_process'
import { packageRoot } from '../../src/host/files/packageRoot.ts'

/** The commits that were released, oldest first. A shallow clone doesn't have them. */
export const RELEASES = [
  '79bf9dd5',
  '704f9d80',
  '7e6db826',
  '55572a94',
  '01958136',
  'badf1a5f',
  '2c23e90d',
  '94f74abd',
  '7f77237c',
  'ca3a60aec',
  'bc4af40fa',
]

const git = (...words: string[]) =>
  execFileSync('git', words, { cwd: packageRoot(), encoding: 'utf8', maxBuffer: 1 << 26 })

export const releasedFiles = (release: string, pattern: RegExp) =>
  git('ls-tree', '-r', '--name-only', release)
    .split('\n')
    .filter((path) => pattern.test(path))

export const releasedText = (release: string, path: string) => git('show', `${release}:${path}`)
