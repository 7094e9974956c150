/** The time that it takes to export the whole website. It uses every core, so this is wall-clock time. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import type { Figures } from './measure.ts'

/** The site stays there, so that its pages can be weighed without a second export. */
export function siteOf(root: string): string {
  return join(root, '.bench', 'site')
}

export function exportSeconds(root: string): number {
  rmSync(siteOf(root), { recursive: true, force: true })
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'))
  const run = (...words: string[]) =>
    execFileSync(process.execPath, [join(root, 'cli', 'splitbrain.cjs'), ...words], {
      env: { ...process.env, SPLITBRAIN_WORKSPACE: join(folder, 'workspace') },
      stdio: 'ignore',
    })
  try {
    // The bundles are brought up to date before the clock starts.
    execFileSync(process.execPath, [join(root, 'cli', 'build', 'build.mjs')], { cwd: root, stdio: 'ignore' })
    const start = performance.now()
    run('export', '--all', '-o', siteOf(root))
    return (performance.now() - start) / 1000
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

export const exportRows = {
  'export --all': (): Figures => ({ 'wall s': exportSeconds(packageRoot()) }),
}
