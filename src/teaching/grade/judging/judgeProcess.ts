/**
 * The entry point of a judge process, which grades answers sequentially and reuses the checker of the most
 * recent exercise.
 */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve, sep } from 'node:path'
import process from 'node:process'
import { Checker } from '../../../exercises/check/checker.ts'
import { verdictOf } from '../../../exercises/check/report/results.ts'
import type { Exercise } from '../../../exercises/format/exercise.ts'
import { exerciseFolders } from '../../../exercises/format/exerciseFolders.ts'
import { loadExercise } from '../../../exercises/format/loadExercise.ts'
import { withPrivateChecks } from '../../../exercises/format/privateChecks.ts'
import { storeEntry } from '../../../exercises/format/programStore.ts'
import { stageFolders } from '../../../exercises/format/project.ts'
import type { SourceFile } from '../../../exercises/format/solution.ts'
import type { Ending } from '../../../host/sandbox/ending.ts'
import type { Limits } from '../../../host/sandbox/limits.ts'
import { type JudgeJob, type Judgement, type JudgeRun, limitsOf } from './judgeJob.ts'

/** The time to wait for the checker's processes before exiting anyway. They then exit on their own. */
const CLOSE_TIMEOUT_MS = 2000

let warm: { readonly key: string; readonly checker: Checker } | null = null
let answers = 0

process.on('disconnect', () => {
  setTimeout(() => process.exit(0), CLOSE_TIMEOUT_MS).unref()
  void closeChecker().finally(() => process.exit(0))
})
process.on('message', (job: unknown) => {
  judge(job as JudgeJob).then(
    (runs) => reply({ kind: 'judged', runs }),
    (error: unknown) => reply({ kind: 'lost', why: error instanceof Error ? error.message : String(error) }),
  )
})

function reply(judgement: Judgement): void {
  if (process.connected) process.send!(judgement, () => {})
}

async function judge(job: JudgeJob): Promise<readonly JudgeRun[]> {
  const folder = join(tmpdir(), `answer-${++answers}`)
  try {
    writeAnswer(folder, job.files)
    const checker = await checkerFor(findExercise(job), job.limits)
    const entry = job.isProgram ? storeEntry(folder) : join(folder, 'start.ts')
    const runs: JudgeRun[] = []
    for (const seed of job.seeds) {
      const run = await runChecks(checker, entry, seed, limitsOf(job))
      const { report } = run
      runs.push(run)
      // Further seeds can only lower the score, so stop at zero.
      if (report.checks.every(({ earned }) => earned === 0)) break
    }
    return runs
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * An endless loop ends a run early. A student sees which public checks that costs, but not which private ones, so
 * each private check that was not reached gets a run of its own.
 */
async function runChecks(checker: Checker, file: string, seed: number, limits: Limits): Promise<JudgeRun> {
  const causes: JudgeRun['stoppedBy'][] = []
  const options = {
    seed,
    types: false,
    illustrates: false,
    inspects: false,
    onEnding: (ending: Ending) => causes.push(causeOf(ending, limits)),
  }
  const report = await checker.check(file, options)
  const checks = [...report.checks]
  const keepsOrder = report.keepsOrder === true
  for (const [i, { name, isPrivate, verdict }] of report.checks.entries()) {
    if (!isPrivate || verdict !== 'skipped' || checks[0]!.verdict !== 'passed' || causes.includes('outside'))
      continue
    checks[i] = (await checker.check(file, { ...options, keepsOrder, only: name })).checks[i]!
  }
  return {
    report: {
      ...report,
      checks,
      verdict: report.problem === null ? verdictOf(checks) : report.verdict,
      ms: 0,
    },
    stoppedBy: causes.includes('outside') ? 'outside' : (causes.find((cause) => cause !== null) ?? null),
  }
}

function causeOf(ending: Ending, { totalMs }: Limits): JudgeRun['stoppedBy'] {
  switch (ending.kind) {
    case 'dismissed':
    case 'outOfFuel':
      return null
    case 'hung':
    case 'memory':
      return 'limit'
    case 'overtime':
      // Even a correct answer can exceed the overall limit.
      return ending.ms === totalMs ? 'outside' : 'limit'
    case 'exited':
      return ['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP'].includes(ending.signal ?? '') ? 'outside' : 'limit'
  }
}

function writeAnswer(folder: string, files: readonly SourceFile[]): void {
  for (const { name, text } of files) {
    const file = resolve(folder, name)
    if (!file.startsWith(folder + sep)) throw new Error(`the file ${name} lies outside of the answer`)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
}

function findExercise({ exercise: id, folder }: JudgeJob): Exercise {
  if (folder !== undefined) return withPrivateChecks(loadExercise(folder))
  const found = [...exerciseFolders(), ...stageFolders()].find((one) => one.id === id)
  if (found === undefined) throw new Error(`this program has no exercise "${id}"`)
  return withPrivateChecks(loadExercise(found.folder))
}

async function checkerFor(exercise: Exercise, limits: Limits): Promise<Checker> {
  const key = JSON.stringify([exercise.folder, limits])
  if (warm?.key === key) return warm.checker
  await closeChecker()
  warm = { key, checker: new Checker(exercise, limits) }
  return warm.checker
}

async function closeChecker(): Promise<void> {
  const closing = warm
  warm = null
  await closing?.checker.close()
}
