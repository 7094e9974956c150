/** Tests that a file finds nothing that another has left in its home. */
// @module-tag full
import { spawnSync } from 'node:child_process'
import { symlinkSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, inject, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'

const LITTERING_TEST = `
  import { readdirSync, writeFileSync } from 'node:fs'
  import { homedir } from 'node:os'
  test('starts empty', () => {
    expect(readdirSync(homedir())).toEqual([])
    writeFileSync(homedir() + '/preferences', '')
  })`

test("this file's home is not the run's", () => {
  expect(dirname(homedir())).toBe(inject('homes'))
})

test('two files in one worker both start with an empty home', () => {
  const cwd = scratch()
  const [globalSetup, setupFiles] = ['homes', 'emptyHome'].map((name) =>
    join(packageRoot(), `test/setup/${name}.ts`),
  )
  const options = { globalSetup, setupFiles, globals: true, isolate: false, maxWorkers: 1, cache: false }
  symlinkSync(join(packageRoot(), 'node_modules'), join(cwd, 'node_modules'))
  writeFileSync(join(cwd, 'vitest.config.mjs'), `export default ${JSON.stringify({ test: options })}`)
  for (const name of ['a', 'b']) writeFileSync(join(cwd, `${name}.test.js`), LITTERING_TEST)
  const { status, stdout, stderr } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run'], {
    cwd,
  })
  expect(status, `${stdout}${stderr}`).toBe(0)
})
