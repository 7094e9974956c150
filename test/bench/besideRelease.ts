/** Compares this checkout with the last release, which it extracts from Git and builds once, in `.bench/`. */
import { execFileSync, execSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { type Figures, quantile } from './measure.ts'

/** Release 1.5.0, to which the speed targets refer. */
const BASELINE = 'bc4af40fa'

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
  readonly unit?: string
}

/**
 * Calls `cost` with the folder of each version in turn, `pairs` times, and reports the median costs and the
 * median of the pairs' ratios. `cost` returns CPU seconds.
 */
export async function besideRelease(
  { target = 1, pairs = 3, unit = 'CPU s' }: Comparison,
  cost: (root: string) => number | Promise<number>,
): Promise<Figures> {
  const release = releaseRoot()
  const before: number[] = []
  const now: number[] = []
  for (let i = 0; i < pairs; i++) {
    before.push(await cost(release))
    now.push(await cost(packageRoot()))
  }
  const ratios = now.map((seconds, i) => seconds / before[i]!)
  return {
    [unit]: quantile(now, 0.5),
    [`1.5.0: ${unit}`]: quantile(before, 0.5),
    [`times the release's [<= ${target}]`]: quantile(ratios, 0.5),
  }
}

/** Returns the folder of the built release. It has the libraries that it was released with. */
export function releaseRoot(): string {
  const root = join(packageRoot(), '.bench', BASELINE)
  // The build writes the program last.
  if (existsSync(join(root, '.build', 'cli.cjs'))) return root
  rmSync(root, { recursive: true, force: true })
  mkdirSync(root, { recursive: true })
  const archive = execFileSync('git', ['archive', BASELINE, ...PARTS], {
    cwd: packageRoot(),
    maxBuffer: 1 << 28,
  })
  execFileSync('tar', ['-x', '-f', '-', '-C', root], { input: archive })
  execSync('npm ci --ignore-scripts', { cwd: root })
  execFileSync(process.execPath, [join(root, 'cli', 'build', 'build.mjs')], { cwd: root })
  return root
}
