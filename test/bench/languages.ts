/** Compares a full pass of stage 4 in the three languages of the final project. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { sum } from '../../src/core/base/collections.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { releaseRoot } from './besideRelease.ts'
import type { Figures } from './measure.ts'

const STAGE = process.env['STAGE'] ?? '4'

/** Counts the whole machine, because `times` misses a store's processes, which nobody waits for. */
function busySeconds(): number {
  return sum(cpus().map(({ times }) => times.user + times.nice + times.sys + times.irq)) / 1000
}

/** Returns the seconds that the program in `root` takes to pass its own Raft store. Throws if it doesn't pass. */
function fullPass(root: string, language: string): { readonly wall: number; readonly cpu: number } {
  const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'))
  const program = [join(root, 'cli', 'splitbrain.cjs'), '--workspace', workspace]
  const project = (...words: string[]) => execFileSync(process.execPath, [...program, 'project', ...words])
  try {
    project('init', '--reference', 'raft', '--template', language)
    // Go's first build may have to compile the standard library.
    if (language === 'go')
      execFileSync('go', ['build', '-buildvcs=false', '-o', '.build/store'], {
        cwd: join(workspace, 'project'),
      })
    const [startedAt, busyBefore] = [performance.now(), busySeconds()]
    project('check', '--stage', STAGE)
    return { wall: (performance.now() - startedAt) / 1000, cpu: busySeconds() - busyBefore }
  } finally {
    rmSync(workspace, { recursive: true, force: true })
  }
}

function compareLanguages(root: string): Figures {
  const typescript = fullPass(root, 'typescript')
  const others = ['go', 'python'].flatMap((language) => {
    const { wall, cpu } = fullPass(root, language)
    return [
      [`${language}: wall s`, wall],
      [`${language}: CPU s`, cpu],
      [`${language}: times TypeScript's wall time [<= 2]`, wall / typescript.wall],
    ]
  })
  return {
    'typescript: wall s': typescript.wall,
    'typescript: CPU s': typescript.cpu,
    ...Object.fromEntries(others),
  }
}

export const languageRows: { readonly [name: string]: () => Figures } = {
  'project: three languages, on an idle machine': () => compareLanguages(packageRoot()),
  'project: three languages in the release, on an idle machine': () => compareLanguages(releaseRoot()),
}
