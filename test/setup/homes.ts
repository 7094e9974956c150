/** Creates the folder for a run's home folders and shared caches, so that the developer's own can't affect it. */
import { mkdtempSync, rmSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { env } from 'node:process'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    /** The folder in which `emptyHome.ts` creates each worker's home. */
    homes: string
  }
}

export default function setup(project: TestProject): (() => void) | undefined {
  if (!project.isRootProject()) return undefined
  // The packaging tests still need the developer's registry and cache.
  env['npm_config_userconfig'] ??= join(homedir(), '.npmrc')
  env['npm_config_cache'] ??= join(homedir(), '.npm')
  const homes = mkdtempSync(join(tmpdir(), 'splitbrain-home-'))
  project.provide('homes', homes)
  env['HOME'] = homes
  // The program and Go's standard library would otherwise be compiled again in every home.
  env['NODE_COMPILE_CACHE'] = join(homes, 'compiled')
  env['GOCACHE'] ??= join(homes, 'go-build')
  for (const name of ['XDG_CONFIG_HOME', 'XDG_STATE_HOME', 'SPLITBRAIN_WORKSPACE']) delete env[name]
  return () => rmSync(homes, { recursive: true, force: true })
}
