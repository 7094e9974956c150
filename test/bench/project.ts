/** Measures the final project's checks: their cost, and how soon and how briefly bugs fail. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { sum } from '../../src/core/base/collections.ts'
import { Checker, type CheckOptions } from '../../src/exercises/check/checker.ts'
import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { storeFiles } from '../../src/exercises/format/project.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { plantedBugs, stage, withStore } from '../project/stores.ts'
import { besideRelease } from './besideRelease.ts'
import { childrenCpuMs } from './check.ts'
import { type Figures, quantile } from './measure.ts'

/** Only CPU time is measured, so a busy machine must not end a check early. The release has no such flag. */
const TIMEOUT_S = 3600
/** Every sixth planted bug is measured. */
const BUG_STRIDE = 6

/** Returns the report, the CPU seconds up to its last result, and those of the last check alone. */
async function timedCheck(exercise: Exercise, file: string, options: CheckOptions = {}) {
  const [hostBefore, childrenBefore] = [process.cpuUsage(), childrenCpuMs()]
  const checker = new Checker(exercise, undefined, false)
  const forkMs = [0]
  const onCheck = () => void forkMs.push(Math.max(forkMs.at(-1)!, childrenCpuMs() - childrenBefore))
  const report = await checker.check(file, {
    types: false,
    onCheck,
    limits: { totalMs: TIMEOUT_S * 1000 },
    ...options,
  })
  const { user, system } = process.cpuUsage(hostBefore)
  await checker.close()
  // The Vitest that runs the checks sets this process's exit code.
  process.exitCode = 0
  const seconds = (forkMs.at(-1)! + (user + system) / 1000) / 1000
  return { report, seconds, lastSeconds: (forkMs.at(-1)! - forkMs.at(-2)!) / 1000 }
}

/** Returns the CPU seconds that the program in `root` and its forks take to check its own store at stage 7. */
function fullCheckSeconds(root: string, code: 'raft' | 'paxos', isOneProcess = true): number {
  const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'))
  const program = [process.execPath, join(root, 'cli', 'splitbrain.cjs')]
  // A time limit also keeps the checks in one process.
  const timeout = !isOneProcess ? [] : ['--timeout', `${TIMEOUT_S}`]
  const words = ['check', 'store-speed', join(workspace, 'start.ts'), ...timeout]
  try {
    for (const [name, path] of storeFiles(code, join(root, 'exercises', 'project')))
      copyFileSync(path, join(workspace, name))
    const env = { ...process.env, SPLITBRAIN_WORKSPACE: workspace, LC_ALL: 'C' }
    const script = '"$@" >/dev/null && times'
    const times = execFileSync('bash', ['-c', script, 'bash', ...program, ...words], {
      env,
      encoding: 'utf8',
    })
    return sum([...times.matchAll(/(\d+)m([\d.]+)s/g)].map(([, m, s]) => 60 * Number(m) + Number(s)))
  } finally {
    rmSync(workspace, { recursive: true, force: true })
  }
}

export const projectRows: { readonly [name: string]: () => Promise<Figures> } = {
  async 'project: a full check of the Raft store, on an idle machine'() {
    const seconds = fullCheckSeconds(packageRoot(), 'raft')
    const startedAt = performance.now()
    fullCheckSeconds(packageRoot(), 'raft', false)
    return {
      'in one process, CPU s': seconds,
      'on every core, wall s': (performance.now() - startedAt) / 1000,
    }
  },

  'project, beside the release: a full check of the Multi-Paxos store': () =>
    besideRelease({}, (root) => fullCheckSeconds(root, 'paxos')),

  async 'project: planted bugs'() {
    const passSeconds = fullCheckSeconds(packageRoot(), 'raft')
    const found = []
    const bugs = plantedBugs().filter(({ isWarning }, i) => !isWarning && i % BUG_STRIDE === 0)
    for (const { name, check, source } of bugs) {
      const run = await withStore(source(), (file) => timedCheck(stage(7), file, { stopAtFirst: true }))
      const failed = run.report.checks.find(({ verdict }) => verdict === 'failed')
      if (failed?.name !== check) console.error(`${name} now fails: ${failed?.name ?? 'nothing'}`)
      if (failed !== undefined) found.push({ ...run, steps: failed.trace?.steps })
    }
    const lengths = found.flatMap(({ steps }) => steps ?? [])
    const share = (all: readonly number[], most: number) =>
      all.filter((one) => one <= most).length / all.length
    const [whole, last] = [found.map((one) => one.seconds), found.map((one) => one.lastSeconds)]
    return {
      found: `${found.length} of ${bugs.length}`,
      'from a cold start to the failure, p50 s of CPU': quantile(whole, 0.5),
      'times a full check [<= 0.25]': quantile(whole, 0.5) / passSeconds,
      'the failing check with its shrinking, p50 s': quantile(last, 0.5),
      'the share of traces with at most 50 steps [>= 0.8]': share(lengths, 50),
      'steps in a trace, p50': quantile(lengths, 0.5),
    }
  },
}
