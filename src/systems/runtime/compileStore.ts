/** Compiles a learner's store for the runtime, with the same rules for imports as the checks. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BuildFailure } from 'esbuild'
import { diskFolder } from '../../host/compiler/compileAnswer.ts'
import { esbuild } from '../../host/compiler/esbuild.ts'
import { onlyOwnFiles } from '../../host/compiler/onlyOwnFiles.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import { explainTemporaryErrors } from '../../host/files/temporaryFolder.ts'
import { bundleStore } from './standalone/bundle.mjs'
import type { ClusterOptions } from './standalone/cluster/cluster.ts'
import { buildProgram } from './standalone/lockstep/buildProgram.ts'
import { hasProgram, type ProgramSettings } from './standalone/lockstep/settings.ts'
import { Problem } from './standalone/problem.ts'

export type CompiledStore = Pick<ClusterOptions, 'store' | 'entry'>

/** Thrown for code that doesn't compile. The message begins with the place. */
export class CompileProblem extends Problem {}

/** Builds the store in `folder`. The result of compiling `start.ts` is written to the folder `scratch`. */
export async function compileStore(folder: string, scratch: string): Promise<CompiledStore> {
  const entry = fileURLToPath(kitFile('storeServer.js'))
  if (hasProgram(folder)) return { store: { kind: 'program', settings: await storeProgram(folder) }, entry }
  const code = await storeModule(folder)
  const bundle = join(scratch, 'store.mjs')
  explainTemporaryErrors(() => writeFileSync(bundle, code))
  return { store: { kind: 'module', bundle }, entry }
}

export function storeProgram(folder: string): Promise<ProgramSettings> {
  return buildProgram(folder).catch((error: unknown) => {
    throw error instanceof Problem ? new CompileProblem(error.message, error.next) : error
  })
}

export async function storeModule(folder: string): Promise<string> {
  try {
    return await bundleStore(esbuild(), folder, [onlyOwnFiles(diskFolder(join(folder, 'start.ts')))])
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? []
    if (first === undefined) throw error
    const { location, text, notes } = first
    const place = location === null ? 'start.ts' : `${location.file}:${location.line}:${location.column + 1}`
    throw new CompileProblem(`${place}: ${text}`, notes[0]?.text ?? null)
  }
}
