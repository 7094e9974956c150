/**
 * `npm run test:release` runs the slow suites that a release needs, and the long tests. Started again on the same commit, it skips the
 * jobs that have passed. Arguments select jobs by the start of their names.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join, relative } from 'node:path'
import process from 'node:process'
import { freshen } from '../../cli/build/build.mjs'
import { firstSeedOn } from '../slow/seeds.ts'
import { type Job, LONG_JOBS, releaseJobs, SUITES } from './jobs.ts'
import { Progress } from './progress.ts'

const ROOT = join(import.meta.dirname, '../..')
const VITEST = join(ROOT, 'node_modules/vitest/vitest.mjs')

const git = (...words: string[]): string => execFileSync('git', words, { cwd: ROOT, encoding: 'utf8' }).trim()

function refuse(message: string): never {
  console.error(message)
  process.exit(2)
}

if (git('status', '--porcelain') !== '')
  refuse('The results are recorded per commit, so commit or stash your changes first.')
const commit = git('rev-parse', '--short', 'HEAD')
const folder = join(ROOT, '.release', commit)
mkdirSync(folder, { recursive: true })
const progress = new Progress(join(folder, 'progress.json'), firstSeedOn(new Date()))
const all = [...releaseJobs(progress.firstSeed), ...LONG_JOBS]
const selected = selectJobs(process.argv.slice(2))

for (const { name, seeds } of SUITES)
  if (seeds !== undefined) console.log(`${name}: FIRST_SEED=${progress.firstSeed} SEEDS=${seeds}`)
console.log(summary())
await freshen()
const failed = await progress.runRemaining(selected, availableParallelism(), runJob)
console.log(summary())
for (const job of failed) console.log(`FAILED ${job.name}: see ${relative(process.cwd(), logOf(job))}`)
process.exitCode = failed.length === 0 ? 0 : 1

function selectJobs(prefixes: readonly string[]): Job[] {
  const unknown = prefixes.find((prefix) => !all.some(({ name }) => name.startsWith(prefix)))
  if (unknown !== undefined)
    refuse(
      `No job starts with "${unknown}". The suites are ${SUITES.map(({ name }) => name).join(', ')} and long.`,
    )
  return all.filter(({ name }) => prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix)))
}

function summary(): string {
  return `${all.filter((job) => progress.hasPassed(job)).length} of ${all.length} jobs have passed on ${commit}.`
}

function logOf({ name }: Job): string {
  return join(folder, `${name.replace(/\W/g, '-')}.log`)
}

async function runJob(job: Job): Promise<boolean> {
  const log = openSync(logOf(job), 'w')
  const vitest = spawn(process.execPath, [VITEST, 'run', '--config', '.vitest.config.ts', ...job.args], {
    cwd: ROOT,
    env: { ...process.env, ...job.env, NO_COLOR: '1' },
    stdio: ['ignore', log, log],
  })
  const [code] = await once(vitest, 'close')
  closeSync(log)
  console.log(`${code === 0 ? 'passed' : 'FAILED'}  ${job.name}`)
  return code === 0
}
