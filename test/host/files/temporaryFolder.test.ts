/** Tests that a process removes its own temporary folders, and only those others that killed processes abandoned. */
// @module-tag full
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { temporaryFolder } from '../../../src/host/files/temporaryFolder.ts'

const above = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(above, { recursive: true, force: true })
})

test('the folder of a dead process is removed at once, or when it is old if it may be from another container', async () => {
  const dead = spawnSync(process.execPath, ['--version']).pid
  const hours = (n: number) => new Date(Date.now() - n * 3_600_000)
  const folders = [
    [`splitbrain-${dead}-otheraaB3dEf`, 0, true],
    [`splitbrain-${dead}-otherbaB3dEf`, 2, false],
    [`splitbrain-${process.pid}-otheraaB3dEf`, 2, true],
    ['splitbrain-mine', 2, true],
  ] as const
  for (const [name, age] of folders) {
    mkdirSync(join(above, name))
    utimesSync(join(above, name), hours(age), hours(age))
  }
  vi.stubEnv('TMPDIR', above)
  const own = temporaryFolder()
  const abandoned = own.replace(`-${process.pid}-`, `-${dead}-`)
  mkdirSync(abandoned)
  vi.resetModules()
  const later = await import('../../../src/host/files/temporaryFolder.ts')
  later.temporaryFolder()
  expect([own, abandoned].map(existsSync)).toEqual([true, false])
  expect(folders.map(([name]) => existsSync(join(above, name)))).toEqual(folders.map(([, , stays]) => stays))
})

test('a process that exits in the middle of its work removes its folders', () => {
  const source = new URL('../../../src/host/files/temporaryFolder.ts', import.meta.url)
  const script = `import('${source}').then(({ temporaryFolder }) => { console.log(temporaryFolder()); process.exit(130) })`
  const { status, stdout } = spawnSync(process.execPath, ['--import', 'tsx', '--eval', script], {
    encoding: 'utf8',
  })
  expect([status, existsSync(stdout.trim())]).toEqual([130, false])
})
