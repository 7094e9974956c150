/** Determines how the learner invokes this program, so that printed commands work when pasted. */

import { existsSync } from 'node:fs'
import { delimiter, dirname, join, resolve, sep } from 'node:path'
import { displayPath } from './displayPath.ts'
import { shellWord } from './shellWord.ts'
import { tryReadJson } from './tryRead.ts'

let name = 'splitbrain'

/**
 * Returns the command prefix, such as `npx splitbrain` or `splitbrain`, depending on how the program was
 * started.
 */
export function programName(): string {
  return name
}

/** Sets the command prefix. Outside of tests, this is called only once, at startup. */
export function setProgramName(found: string): void {
  name = found
}

/** Returns the command that runs the installation at `root` from a shell with the environment `env`, in `cwd`. */
export function findProgramName(
  env: { readonly [name: string]: string | undefined },
  root: string,
  cwd: string,
): string {
  // Ignore `PATH` under npm and npx, because they add folders that aren't on the `PATH` in the learner's
  // shell.
  if (env['npm_execpath'] === undefined && isOnPath(env['PATH'] ?? '')) return 'splitbrain'
  // Anywhere else, npx would download whatever has our name in the registry.
  const [project] = root.split(`${sep}node_modules${sep}`)
  if (env['npm_execpath'] === undefined && !`${cwd}${sep}`.startsWith(`${project}${sep}`))
    return ['node', shellWord(displayPath(join(root, 'cli', 'splitbrain.cjs')))].join(' ')
  const tarball = tarballOf(root)
  return tarball === null ? 'npx splitbrain' : `npx --yes ${tarball}`
}

function isOnPath(path: string): boolean {
  return path.split(delimiter).some((folder) => folder !== '' && existsSync(join(folder, 'splitbrain')))
}

/** Returns the tarball passed to npx if the program is running from the npx cache, and otherwise null. */
function tarballOf(root: string): string | null {
  const cache = dirname(dirname(root))
  if (!/[\\/]_npx[\\/][^\\/]+$/.test(cache)) return null
  const manifest = tryReadJson<{ dependencies?: { splitbrain?: string } }>(join(cache, 'package.json'))
  const file = /^file:(.+\.tgz)$/.exec(manifest?.dependencies?.splitbrain ?? '')?.[1]
  return file === undefined ? null : shellWord(displayPath(resolve(cache, file)))
}
