/** Tests that only the temporary folders abandoned by killed processes are removed. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { temporaryFolder } from '../../src/workspace/temporaryFolder.ts'

const above = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(above, { recursive: true })
})

test('only old folders of processes that no longer run are removed', () => {
  const dead = spawnSync(process.execPath, ['--version']).pid
  const hours = (n: number) => new Date(Date.now() - n * 3_600_000)
  const folders = [
    [`splitbrain-${dead}-aB3dEf`, 2, false],
    ['splitbrain-types-aB3dEf', 2, false],
    [`splitbrain-${dead}-aB3dEg`, 0, true],
    [`splitbrain-${process.pid}-aB3dEf`, 2, true],
    ['splitbrain-mine', 2, true],
  ] as const
  for (const [name, age] of folders) {
    mkdirSync(join(above, name))
    utimesSync(join(above, name), hours(age), hours(age))
  }
  vi.stubEnv('TMPDIR', above)
  expect(existsSync(temporaryFolder())).toBe(true)
  expect(folders.map(([name]) => existsSync(join(above, name)))).toEqual(folders.map(([, , stays]) => stays))
})
