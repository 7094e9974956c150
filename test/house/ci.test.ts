/** Tests what CI and the nightly workflow run, and how the tests are counted. */
import { spawnSync } from 'node:child_process'
import { readdirSync, writeFileSync } from 'node:fs'
import { join, matchesGlob } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { readText } from './source.ts'

/** The limit is a share of the full run, because the recorded seconds depend on the machine that recorded them. */
const MAX_PERCENT = 0.5

test(`.ci/run only samples a file that takes over ${MAX_PERCENT}% of the full run`, () => {
  const durations = Object.entries<number>(JSON.parse(readText('.ci/seconds.json')))
  const total = durations.reduce((sum, [, seconds]) => sum + seconds, 0)
  const slow = durations.filter(([, seconds]) => (100 * seconds) / total > MAX_PERCENT).map(([file]) => file)
  const whole = slow.filter((file) => !/^\/\/ @module-tag long$/m.test(readText(file)))
  expect(whole, 'add the line "// @module-tag long", and tag a few of its tests ci').toEqual([])
})

test('each slow suite runs once a night', () => {
  const rows: { run: string }[] = parse(readText('.github/workflows/slow.yml')).jobs.slow.strategy.matrix
    .include
  // The shards of a suite have the same command.
  const commands = [...new Set(rows.map(({ run }) => run))]
  const runs = (command: string, file: string): boolean => {
    const [script, , ...words] = command.split(' ')
    if (script === 'test:hostile') return !matchesGlob(`test/slow/${file}`, words[1]!.replaceAll('"', ''))
    return script === 'test:slow' && words.some((word) => file.toLowerCase().includes(word.toLowerCase()))
  }
  const suites = readdirSync(join(packageRoot(), 'test/slow')).filter((file) => file.endsWith('.slow.ts'))
  expect(suites.filter((file) => commands.filter((command) => runs(command, file)).length !== 1)).toEqual([])
})

/** Counts a report with one test that passed, and one that was skipped. */
function count(skippedTags: readonly string[], flags: readonly string[]): [number | null, string] {
  const assertionResults = [
    { fullName: 'ran', status: 'passed', tags: ['long', 'ci'] },
    { fullName: 'did not run', status: 'skipped', tags: skippedTags },
  ]
  const report = join(scratch(), 'report.json')
  const file = { name: 'a.test.ts', status: 'passed', startTime: 0, endTime: 0, assertionResults }
  writeFileSync(report, JSON.stringify({ testResults: [file] }))
  const script = join(packageRoot(), '.ci/countTests.mjs')
  const { status, stdout } = spawnSync(process.execPath, [script, ...flags, report], { encoding: 'utf8' })
  return [status, stdout.trimEnd().split('\n').at(-1)!]
}

test.each([
  [['long'], ['--sample'], [0, '1 passed, 0 failed, 1 skipped']],
  [['long', 'full'], ['--sample'], [0, '1 passed, 0 failed, 1 skipped']],
  [['long', 'ci'], ['--sample'], [1, '1 passed, 1 failed, 0 skipped']],
  [['full'], ['--sample'], [1, '1 passed, 1 failed, 0 skipped']],
  [['long'], [], [1, '1 passed, 1 failed, 0 skipped']],
])('a skipped test tagged %j, counted with %j, gives %j', { tags: 'full' }, (tags, flags, expected) => {
  expect(count(tags, flags)).toEqual(expected)
})
