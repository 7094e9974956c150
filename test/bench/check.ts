/**
 * Measures how long a learner waits for a verdict: after a save in watch mode, and from a cold start beside
 * an empty Vitest run.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as pause } from 'node:timers/promises'
import { SETTLE_MS } from '../../cli/course/watchSaves.ts'
import { writeBenOrCourse } from '../exercises/check/benOrExercise.ts'
import { releaseRoot } from './besideRelease.ts'
import { type Figures, quantile } from './measure.ts'
import { measureCheckoutProtocol } from './workers.ts'

const SAVES = 30
const COLD_RUNS = 7
/** Linux counts processor time in hundredths of a second. */
const MS_A_TICK = 10
/** Long enough for the next spare process to be ready. */
const BETWEEN_MS = 900

/** The bench runs as `.build/bench.mjs`, beside the program. */
const BUILD = import.meta.dirname
const ROOT = join(BUILD, '..')

export const checkRows: { readonly [name: string]: () => Promise<Figures> } = {
  async 'check: a pass of raft-log and of paxos'() {
    const baseline = measureCheckoutProtocol()
    const [raft, paxos] = [measurePass(ROOT, '24-raft-log'), measurePass(ROOT, '20-paxos')]
    return {
      'raft-log, s of CPU': raft,
      'paxos, s of CPU': paxos,
      'raft-log, times the hand-written checkout': raft / baseline,
      'paxos, times the hand-written checkout': paxos / baseline,
    }
  },

  async 'check: a livelock beside the solution'() {
    const folder = mkdtempSync(join(BUILD, 'bench-'))
    try {
      const paxos = join(ROOT, 'exercises', '20-paxos')
      const duels = join(folder, 'duels.ts')
      const write = [join(ROOT, 'cli/splitbrain.cjs'), 'audit', 'paxos', '--write', 'duels-forever']
      writeFileSync(duels, execFileSync(process.execPath, write))
      const course = join(folder, 'course')
      const benOr = writeBenOrCourse(course, ['survivors', 'chaos'])
      const measure = (
        words: readonly string[],
        exercise: string,
        wrong: string,
      ): readonly [number, number] => [
        measureCommand(ROOT, [...words, join(exercise, 'hidden/solution.ts')], 0),
        measureCommand(ROOT, [...words, wrong], 1),
      ]
      const [paxosRight, paxosWrong] = measure(['check', 'paxos'], paxos, duels)
      const [benOrRight, benOrWrong] = measure(
        ['--course', course, 'check', 'ben-or'],
        benOr,
        join(benOr, 'start.ts'),
      )
      return {
        'paxos, the solution, s of CPU': paxosRight,
        'duels-forever / the solution [<= 2]': paxosWrong / paxosRight,
        'Ben-Or, the solution, s of CPU': benOrRight,
        'Ben-Or without a coin / the solution [<= 2]': benOrWrong / benOrRight,
      }
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  },

  async 'check: save to verdict, warm'() {
    const { Checker, loadExercises } = (await import(
      `${BUILD}/index.js`
    )) as typeof import('../../src/index.ts')
    const exercise = loadExercises().find(({ id }) => id === 'two-phase-commit')!
    const lastOfLevel2 = exercise.checks.findLast(({ rung }) => rung === 2)!.name
    const checker = new Checker(exercise)
    const failure: number[] = []
    const level2: number[] = []
    const whole: number[] = []
    const cpu: number[] = []
    const lastOfAll = exercise.checks.at(-1)!.name
    for (let i = 0; i < SAVES; i++) {
      await pause(BETWEEN_MS)
      const began = performance.now()
      const since = () => performance.now() - began + SETTLE_MS
      const fails = i % 2 === 0
      let seen = false
      const spent = childrenCpuMs()
      await checker.check(join(exercise.folder, fails ? 'start.ts' : 'hidden/solution.ts'), {
        types: false,
        onCheck({ verdict, rung, name }) {
          if (fails && !seen && verdict !== 'passed') failure.push(since())
          seen ||= fails && verdict !== 'passed'
          if (!fails && name === lastOfAll) cpu.push(childrenCpuMs() - spent)
          if (!fails && rung === 2 && name === lastOfLevel2) level2.push(since())
        },
      })
      if (!fails) whole.push(since())
    }
    await checker.close()
    return {
      'to the first failure, p50 ms [<= 150]': quantile(failure, 0.5),
      'to the first failure, p95 ms [<= 300]': quantile(failure, 0.95),
      'to the end of rung 2, p50 ms [<= 150]': quantile(level2, 0.5),
      'to the end of rung 2, p95 ms [<= 300]': quantile(level2, 0.95),
      'the whole ladder, p50 ms': quantile(whole, 0.5),
      'the whole ladder, p50 ms of CPU [<= 1000]': quantile(cpu, 0.5),
      'of which the debounce, ms': SETTLE_MS,
    }
  },

  async 'check: every reference solution'() {
    const { Checker, loadExercises } = (await import(
      `${BUILD}/index.js`
    )) as typeof import('../../src/index.ts')
    const whole: number[] = []
    const ratios: number[] = []
    for (const exercise of loadExercises()) {
      const hostBefore = process.cpuUsage()
      const checker = new Checker(exercise)
      let [forkMs, specificationMs] = [0, 0]
      const solution = ['solution.ts', 'solution/start.ts'].map((name) =>
        join(exercise.folder, 'hidden', name),
      )
      const { verdict } = await checker.check(solution.find(existsSync)!, {
        types: false,
        onCheck({ coverage }) {
          const nowMs = Math.max(forkMs, childrenCpuMs())
          if (coverage?.specifications) specificationMs += nowMs - forkMs
          forkMs = nowMs
        },
      })
      await checker.close()
      if (verdict !== 'passed') throw new Error(`the solution of ${exercise.id} ended as ${verdict}`)
      const { user, system } = process.cpuUsage(hostBefore)
      const ms = forkMs + (user + system) / 1000
      whole.push(ms)
      ratios.push(ms / (ms - specificationMs))
    }
    return {
      'p50 ms of CPU': quantile(whole, 0.5),
      'the slowest, ms of CPU [<= 17000]': Math.max(...whole),
      'with / without the specification, p50': quantile(ratios, 0.5),
      'with / without the specification, the highest [<= 2]': Math.max(...ratios),
    }
  },

  /** `EXERCISES` names others, as in `EXERCISES="17-gossip 18-swim"`. */
  'beside the release: the pass of an exercise'() {
    const names = process.env['EXERCISES'] ?? '01-book-once 15-saga 19-key-slot 20-paxos 41-total-order'
    const ratioOf = (name: string): number => {
      const pairs = [1, 2, 3].map(() => [measurePass(releaseRoot(), name), measurePass(ROOT, name)] as const)
      return Math.min(...pairs.map(([, now]) => now)) / Math.min(...pairs.map(([before]) => before))
    }
    return Object.fromEntries(names.split(' ').map((name) => [`${name} [<= 1.15]`, ratioOf(name)]))
  },

  async 'check: cold command'() {
    const folder = mkdtempSync(join(BUILD, 'bench-'))
    const empty = join(folder, 'empty.test.js')
    writeFileSync(empty, "import { test } from 'vitest'\ntest('nothing', () => {})\n")
    const bare: number[] = []
    const cold: number[] = []
    const answer = join(ROOT, 'exercises', '09-two-phase-commit', 'start.ts')
    try {
      for (let i = 0; i < COLD_RUNS; i++) {
        bare.push(elapsed([join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', '--root', folder], 0))
        cold.push(elapsed([join(ROOT, 'cli/splitbrain.cjs'), 'check', 'two-phase-commit', answer], 1))
      }
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
    return {
      'vitest run of one empty test, p50 ms': quantile(bare, 0.5),
      'splitbrain check, p50 ms': quantile(cold, 0.5),
      'splitbrain check / vitest run [<= 1.4]': quantile(cold, 0.5) / quantile(bare, 0.5),
    }
  },
}

/** Returns CPU seconds. The shell's `times` includes the sandbox, which the program's own resource usage leaves out. */
export function measurePass(root: string, exercise: string): number {
  const isFolder = existsSync(join(ROOT, 'exercises', exercise, 'hidden/solution'))
  const file = join(root, 'exercises', exercise, isFolder ? 'hidden/solution/start.ts' : 'hidden/solution.ts')
  return measureCommand(root, ['check', exercise, file], 0)
}

/** Returns the CPU seconds of `check` on one of the exercise's own files, which must end with `exitCode`. */
export function measureCheck(root: string, exercise: string, file: string, exitCode: number): number {
  return measureCommand(root, ['check', exercise, join(ROOT, 'exercises', exercise, file)], exitCode)
}

function measureCommand(root: string, words: readonly string[], exitCode: number): number {
  const workspace = mkdtempSync(join(BUILD, 'bench-'))
  const program = [process.execPath, join(root, 'cli/splitbrain.cjs'), '--workspace', workspace]
  try {
    const times = execFileSync(
      'sh',
      ['-c', `"$@" >/dev/null; [ $? = ${exitCode} ] && times`, 'sh', ...program, ...words],
      {
        encoding: 'utf8',
      },
    )
    return [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
      (sum, [, min, s]) => sum + 60 * Number(min) + Number(s),
      0,
    )
  } finally {
    rmSync(workspace, { recursive: true, force: true })
  }
}

/** Returns the CPU time of this process's descendants, or 0 outside Linux. */
export function childrenCpuMs(): number {
  if (process.platform !== 'linux') return 0
  const ticks = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
          .replace(/^.*\) /, '')
          .split(' ')
        return Number(fields[1]) === process.pid ? Number(fields[11]) + Number(fields[12]) : 0
      } catch {
        return 0
      }
    })
  return ticks.reduce((sum, one) => sum + one, 0) * MS_A_TICK
}

/** Times a command, and throws if it exits with an unexpected code. */
function elapsed(words: readonly string[], exit: number): number {
  const began = performance.now()
  const { status } = spawnSync(process.execPath, words, { stdio: 'ignore' })
  const ms = performance.now() - began
  if (status !== exit) throw new Error(`${words.join(' ')} ended with ${status}, not with ${exit}`)
  return ms
}
