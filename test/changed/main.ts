/**
 * `npm run test:changed -- [COMMIT] [--list]` runs what the changes since a commit affect. `npm run accept` does the
 * same, but updates the expected output. Both end with a list of what still fails.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import process from 'node:process'
import { planRuns } from './planRuns.ts'
import { type Files, selectTests } from './selectTests.ts'

const words = process.argv.slice(2)
const [base = 'HEAD', ...extra] = words.filter((word) => word !== '--list' && word !== '--accept')
const accepts = words.includes('--accept')

function runGit(...args: string[]): string {
  return spawnSync('git', args, { encoding: 'utf8', maxBuffer: 1 << 28 }).stdout
}

function listPaths(command: string, ...args: string[]): string[] {
  return runGit(command, '-z', ...args)
    .split('\0')
    .filter(Boolean)
}

function readChanges(): { files: Files; before: Files } {
  const untracked = listPaths('ls-files', '--others', '--exclude-standard')
  const present = [...listPaths('ls-files'), ...untracked].filter((file) =>
    statSync(file, { throwIfNoEntry: false })?.isFile(),
  )
  const changed = [...listPaths('diff', '--name-only', '--no-renames', base, '--'), ...untracked]
  return {
    files: new Map(present.map((file) => [file, readFileSync(file, 'utf8')])),
    before: new Map(changed.map((file) => [file, runGit('show', `${base}:${file}`)])),
  }
}

/** Returns whether the program succeeded. If it is interrupted, so is this process. */
function runNode(...args: string[]): boolean {
  const { status, signal } = spawnSync(process.execPath, args, { stdio: 'inherit' })
  if (signal !== null || status === 130) process.exit(130)
  return status === 0
}

/** Returns a line for each failure. */
function runVitest(args: readonly string[], report: string): string[] {
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`]
  if (runNode('node_modules/vitest/vitest.mjs', 'run', '--config=.vitest.config.ts', ...reporters, ...args))
    return []
  const results = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')).testResults : []
  const failures = results.filter(hasFailed).flatMap(({ name, assertionResults }) => {
    const titles = assertionResults.filter(hasFailed).map(({ fullName }) => fullName)
    return (titles.length > 0 ? titles : ['the whole file']).map(
      (title) => `${relative('.', name)}: ${title}`,
    )
  })
  return failures.length > 0 ? failures : [`vitest ${args.join(' ')}`]
}

function hasFailed({ status }: { status: string }): boolean {
  return status === 'failed'
}

/** Adds entries for the new wording, which somebody then has to translate. */
function updateCatalog(file: string): string[] {
  const [, language, name] = /^lessons\/([^/]+)\/(.*)\.po$/.exec(file)
  const text = readFileSync(file, 'utf8')
  const isDone = runNode('cli/splitbrain.cjs', 'translate', language, name, '--update', '--course=splitbrain')
  if (!isDone) return [`${file}: it could not be updated`]
  return readFileSync(file, 'utf8') === text ? [] : [`${file}: translate its empty and fuzzy entries`]
}

if (extra.length > 0 || runGit('rev-parse', '--verify', '--end-of-options', `${base}^{commit}`) === '') {
  console.error(`Expected one commit, and optionally --list, but got: ${[base, ...extra].join(' ')}`)
  process.exit(2)
}
const { files, before } = readChanges()
const { targets, catalogs } = selectTests(files, before)
console.log(
  [`Files changed since ${base}: ${before.size}. Selected: ${targets.length}.`, ...targets].join('\n  '),
)
if (!words.includes('--list')) {
  const reports = mkdtempSync(join(tmpdir(), 'splitbrain-changed-'))
  process.on('exit', () => rmSync(reports, { recursive: true }))
  const failures = [
    ...(accepts ? catalogs.flatMap(updateCatalog) : []),
    ...planRuns(files, targets, accepts).flatMap((args, i) => runVitest(args, join(reports, `${i}.json`))),
  ]
  if (failures.length > 0)
    console.log([accepts ? 'Left for you to update:' : 'Failed:', ...failures].join('\n  '))
  process.exitCode = failures.length > 0 ? 1 : 0
}
