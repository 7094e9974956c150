/** Compares this checkout with a release, which it extracts from Git and builds once, in `.bench/`. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import type { RELEASES } from '../compatible/releases.ts'
import { type Figures, quantile } from './measure.ts'

/** The release that the speed targets refer to. */
export const BASELINE = '55572a94' satisfies (typeof RELEASES)[number]

export const RELEASE_1_1 = '2c23e90d' satisfies (typeof RELEASES)[number]

export const RELEASE_1_2 = '94f74abd' satisfies (typeof RELEASES)[number]

export const RELEASE_1_3 = '7f77237c' satisfies (typeof RELEASES)[number]

export const RELEASE_1_4 = 'ca3a60aec' satisfies (typeof RELEASES)[number]

/** The parts of a release that its build and its program read. */
export const PARTS = [
  'cli',
  'exercises',
  'lessons',
  'src',
  'LICENSE',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  '.tsconfig.types.json',
]

interface Comparison {
  readonly target?: number
  readonly pairs?: number
  /** The release. Default: `BASELINE`. */
  readonly name?: string
  readonly unit?: string
}

/**
 * Calls `cost` with the folder of each version in turn, `pairs` times, and reports the median costs and the
 * median of the pairs' ratios. `cost` returns CPU seconds, and can tell the versions apart by `isRelease`.
 */
export async function besideRelease(
  { target = 1, pairs = 3, name = BASELINE, unit = 'CPU s' }: Comparison,
  cost: (root: string, isRelease: boolean) => number | Promise<number>,
): Promise<Figures> {
  const release = releaseRoot(name)
  const before: number[] = []
  const now: number[] = []
  for (let i = 0; i < pairs; i++) {
    before.push(await cost(release, true))
    now.push(await cost(packageRoot(), false))
  }
  const ratios = now.map((seconds, i) => seconds / before[i]!)
  return {
    [unit]: quantile(now, 0.5),
    [`${name}: ${unit}`]: quantile(before, 0.5),
    [`times the release's [<= ${target}]`]: quantile(ratios, 0.5),
  }
}

/** Returns the folder of a built release. It shares this checkout's `node_modules`. */
export function releaseRoot(release: (typeof RELEASES)[number] = BASELINE): string {
  const root = join(packageRoot(), '.bench', release)
  // The build writes the program last.
  if (existsSync(join(root, '.build', 'cli.cjs'))) return root
  rmSync(root, { recursive: true, force: true })
  mkdirSync(root, { recursive: true })
  const archive = execFileSync('git', ['archive', release, ...PARTS], {
    cwd: packageRoot(),
    maxBuffer: 1 << 28,
  })
  execFileSync('tar', ['-x', '-f', '-', '-C', root], { input: archive })
  symlinkSync(join(packageRoot(), 'node_modules'), join(root, 'node_modules'), 'junction')
  execFileSync(process.execPath, [join(root, 'cli', 'build', 'build.mjs')], { cwd: root })
  return root
}
