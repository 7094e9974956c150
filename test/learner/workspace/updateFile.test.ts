/** Tests that concurrent processes lose no updates and that a corrupt file is backed up. */
// @module-tag full
import { spawn, spawnSync } from 'node:child_process'
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { updateFile } from '../../../src/learner/workspace/updateFile.ts'

const now = new Date('2026-11-22T21:15:00Z')
let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-progress-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const file = (name = 'progress.json') => join(folder, name)

test('four processes that each add fifty items lose none of them', async () => {
  const script = `
    await import('tsx')
    const { updateFile } = await import('${new URL('../../../src/learner/workspace/updateFile.ts', import.meta.url)}')
    for (let i = 0; i < 50; i++)
      updateFile({ folder: ${JSON.stringify(folder)} }, 'progress.json', (text) => {
        const before = text === null ? { schemaVersion: 1, done: [] } : JSON.parse(text)
        return JSON.stringify({ ...before, done: [...before.done, process.argv[1] + i] })
      }, new Date(0))`
  const codes = await Promise.all(['a', 'b', 'c', 'd'].map((name) => run(script, name)))
  expect(codes).toEqual([0, 0, 0, 0])
  const { done } = JSON.parse(readFileSync(file(), 'utf8')) as { done: string[] }
  expect(new Set(done).size).toBe(200)
  expect(readdirSync(folder)).toEqual(['progress.json'])
})

test('the lock of a killed process does not block, regardless of its timestamp', () => {
  const dead = spawnSync(process.execPath, ['--version']).pid
  const wait = vi.spyOn(Atomics, 'wait')
  onTestFinished(() => wait.mockRestore())
  for (const hours of [-1, 0, 1]) {
    writeFileSync(file('progress.json.lock'), `${dead} ${hostname()}`)
    writeFileSync(file(`.splitbrain-${dead}-0123abcd.new`), '{')
    const date = new Date(Date.now() + hours * 3_600_000)
    utimesSync(file('progress.json.lock'), date, date)
    updateFile({ folder }, 'progress.json', () => `{ "schemaVersion": 1, "hours": ${hours} }`, now)
    expect(wait).not.toHaveBeenCalled()
    expect(readdirSync(folder)).toEqual(['progress.json'])
  }
})

test('a lock held from another machine is stolen after a few seconds', {
  timeout: 20_000,
}, () => {
  writeFileSync(file('progress.json.lock'), `${process.pid} another-machine`)
  const tomorrow = new Date(Date.now() + 24 * 3_600_000)
  utimesSync(file('progress.json.lock'), tomorrow, tomorrow)
  updateFile({ folder }, 'progress.json', () => '{ "schemaVersion": 1 }', now)
  expect(readdirSync(folder)).toEqual(['progress.json'])
})

test('a process that loses its lock does not overwrite a concurrent update', () => {
  writeFileSync(file(), '{ "schemaVersion": 1, "done": ["a"] }')
  let calls = 0
  const add = (text: string | null): string => {
    if (calls++ === 0) {
      rmSync(file('progress.json.lock'))
      writeFileSync(file(), '{ "schemaVersion": 1, "done": ["a", "b"] }')
    }
    const { done } = JSON.parse(text!) as { done: string[] }
    return JSON.stringify({ schemaVersion: 1, done: [...done, 'c'] })
  }
  updateFile({ folder }, 'progress.json', add, now)
  expect(JSON.parse(readFileSync(file(), 'utf8'))).toEqual({ schemaVersion: 1, done: ['a', 'b', 'c'] })
  expect(readdirSync(folder)).toEqual(['progress.json'])
})

test('a symbolic link is preserved even if its target is corrupt or missing', () => {
  const synced = join(folder, 'synced')
  mkdirSync(synced)
  symlinkSync(join('synced', 'mine.json'), file())
  const write = (n: number) =>
    updateFile({ folder }, 'progress.json', () => `{ "schemaVersion": 1, "n": ${n} }`, now)
  write(1)
  write(2)
  writeFileSync(join(synced, 'mine.json'), '{ "schem')
  const backup = write(3)
  expect(lstatSync(file()).isSymbolicLink()).toBe(true)
  expect(readFileSync(join(synced, 'mine.json'), 'utf8')).toBe('{ "schemaVersion": 1, "n": 3 }')
  expect(readFileSync(backup!, 'utf8')).toBe('{ "schem')
})

test('a file that is corrupt or from a newer version is backed up', () => {
  for (const text of ['{ "schemaVer', '{ "schemaVersion": 2 }']) {
    writeFileSync(file(), text)
    const backup = updateFile({ folder }, 'progress.json', () => '{ "schemaVersion": 1 }', now)
    expect(readFileSync(backup!, 'utf8')).toBe(text)
    expect(readFileSync(file(), 'utf8')).toBe('{ "schemaVersion": 1 }')
  }
  expect(readdirSync(folder)).toHaveLength(3)
})

test('a change that throws changes nothing and leaves no lock', () => {
  writeFileSync(file(), '{ "schemaVersion": 1 }')
  const broken = (): string => {
    throw new RangeError('no')
  }
  expect(() => updateFile({ folder }, 'progress.json', broken, now)).toThrow('no')
  expect(readdirSync(folder)).toEqual(['progress.json'])
})

function run(script: string, word: string): Promise<number | null> {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script, word], { stdio: 'inherit' })
  return new Promise((resolve) => child.once('close', resolve))
}
