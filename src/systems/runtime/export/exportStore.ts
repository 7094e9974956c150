/** Writes a store and the runtime as a repository that runs without Splitbrain. */

import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { esbuild } from '../../../host/compiler/esbuild.ts'
import { displayPath } from '../../../host/files/displayPath.ts'
import { kitFile } from '../../../host/files/kitFile.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { storeModule, storeProgram } from '../compileStore.ts'
import { bundleRepository } from '../standalone/bundle.mjs'
import { hasProgram, type ProgramSettings } from '../standalone/lockstep/settings.ts'
import { codeOf, Problem } from '../standalone/problem.ts'
import { type Description, repositoryFiles } from './repositoryFiles.ts'
import { storeSources } from './storeSources.ts'

/**
 * Exports the store in the folder `store` to `target`, which must be new, or empty apart from `.git`. Both paths
 * are absolute. On failure, nothing is left in `target`.
 */
export async function exportStore(store: string, target: string, description: Description): Promise<void> {
  if (`${target}${sep}`.startsWith(`${store}${sep}`))
    throw new Problem(`${displayPath(target)} is inside the store's own folder`, 'choose a folder outside it')
  const program = hasProgram(store) ? await storeProgram(store) : null
  if (program === null) await storeModule(store)
  const existed = existsSync(target)
  let isOurs = false
  try {
    if (existed && entriesOf(target).length > 0)
      throw new Problem(
        `${displayPath(target)} isn't empty`,
        'choose a new folder, or one that holds only .git',
      )
    mkdirSync(target, { recursive: true })
    isOurs = true
    for (const [path, contents] of filesOf(store, description, program)) {
      mkdirSync(dirname(join(target, path)), { recursive: true })
      writeFileSync(join(target, path), contents)
    }
    for (const path of program?.files ?? [])
      chmodSync(join(target, 'store', path), statSync(join(store, path)).mode | 0o200)
    await bundleRepository(esbuild(), target)
  } catch (error) {
    const written = !isOurs ? [] : existed ? entriesOf(target).map((name) => join(target, name)) : [target]
    for (const path of written) rmSync(path, { recursive: true, force: true })
    if (codeOf(error) === undefined) throw error
    throw new Problem(`${displayPath(target)} can't be written (${codeOf(error)})`, 'choose another folder')
  }
}

function entriesOf(folder: string): string[] {
  return readdirSync(folder).filter((name) => name !== '.git')
}

function filesOf(
  store: string,
  description: Description,
  program: ProgramSettings | null,
): Map<string, string | Buffer> {
  const runtime: { [path: string]: string } = JSON.parse(readFileSync(kitFile('runtimeSources.json'), 'utf8'))
  return new Map<string, string | Buffer>([
    ...storeSources(store).map((path) => [join('store', path), readFileSync(join(store, path))] as const),
    ...Object.entries(runtime).map(([path, text]) => [join('runtime', path), text] as const),
    [join('runtime', 'LICENSE'), readFileSync(join(packageRoot(), 'LICENSE'))],
    ...repositoryFiles(description, toolVersions(), program),
  ])
}

function toolVersions(): { [name: string]: string } {
  const own = JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8'))
  const all = { ...own.devDependencies, ...own.optionalDependencies }
  return Object.fromEntries(['@types/node', 'esbuild', 'typescript'].map((name) => [name, all[name]]))
}
