/** On an unsupported Node, the launcher prints one sentence and exits with the usage code. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { readText } from '../house/source.ts'

const launcher = join(packageRoot(), 'cli', 'splitbrain.cjs')

describe('a Node outside the range', () => {
  test.each(['4.9.1', '18.20.0', '20.20.2', '22.20.1', '24.21.0', '25.1.0'])('%s', (version) => {
    const run = startOn(version)
    expect(run.stderr).toBe(sentence(version))
    expect(run).toMatchObject({ status: 2, stdout: '' })
  })

  test.each(['26.0.0', '27.3.0'])('%s is let in', (version) => {
    const stdout = `${JSON.parse(readText('package.json')).version}\n`
    expect(startOn(version)).toMatchObject({ status: 0, stdout, stderr: '' })
  })
})

test('the launcher and package.json name the same range', () => {
  const { engines } = JSON.parse(readText('package.json')) as { engines: { node: string } }
  expect(engines.node).toBe('>=26.0.0')
})

test('the launcher uses only syntax that Node 4 can parse', () => {
  const newer = /\?\.|\?\?|\basync\b|\bawait\b|\bimport\b|=>|\.\.\.|\*\*[^/]|\bcatch \{/
  const code = readText('cli/splitbrain.cjs').replace(/\/\*[\s\S]*?\*\//g, '')
  expect(code.split('\n').filter((line) => newer.test(line))).toEqual([])
})

const machines = ['/usr/bin/node', '/usr/local/bin/node'].filter((file) => existsSync(file))
const older = machines.filter((file) =>
  /^v(?:\d|1\d|2[0-5])\./.test(spawnSync(file, ['--version']).stdout.toString()),
)

test.runIf(older.length > 0)("the system's Node is rejected if it is too old", () => {
  const run = spawnSync(older[0]!, [launcher, '--version'], { encoding: 'utf8' })
  expect(run.status).toBe(2)
  expect(run.stderr.trim().split('\n')).toHaveLength(1)
})

function sentence(version: string): string {
  return `splitbrain needs Node.js 26 or later; this is ${version}.\n`
}

/** Starts the launcher with a faked Node version. */
function startOn(version: string) {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-node-'))
  const preload = join(folder, 'version.cjs')
  const faked = JSON.stringify({ ...process.versions, node: version })
  writeFileSync(preload, `Object.defineProperty(process, 'versions', { value: ${faked} })`)
  return spawnSync(process.execPath, ['--require', preload, launcher, '--version'], { encoding: 'utf8' })
}
