/** Verifies that the installed version of Vitest can run the checks. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { MachineProblem } from '../../host/sandbox/machineProblem.ts'

/** The required major version. The checks use Vitest's worker API, which changes between major versions. */
export const VITEST_MAJOR = 5

/**
 * Resolves Vitest from the module at `from`. Throws `MachineProblem` if its version is unsupported, or if it or
 * Vite is missing. Vite is only its peer, which not every package manager installs.
 */
export function requireVitest(from: string): void {
  const manifest = findManifest('vitest', from)
  findManifest('vite', manifest)
  const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { readonly version: string }
  if (Number.parseInt(version, 10) === VITEST_MAJOR) return
  throw new MachineProblem(
    'setup',
    `the checks need Vitest ${VITEST_MAJOR}, but ${dirname(manifest)} is version ${version}`,
    "install splitbrain's own copy, which can coexist with yours: npm install --include=optional",
  )
}

function findManifest(name: string, from: string): string {
  try {
    return createRequire(from).resolve(`${name}/package.json`)
  } catch {
    throw new MachineProblem(
      'setup',
      `this command needs ${name}, which was left out when splitbrain was installed`,
      'install the optional dependencies: npm install --include=optional',
    )
  }
}
