/** Tests the build of the website's scripts, which every export from a clone runs first. */
import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'

const bundleIn = (root: string) => execFileSync(process.execPath, [join(root, 'cli/build/bundleWeb.mjs')])

test('an up-to-date build writes nothing, so that a read-only clone can export', { timeout: 300_000 }, () => {
  bundleIn(packageRoot())
  const clone = scratch()
  for (const name of ['src', 'lessons', 'node_modules', 'package-lock.json', 'package.json'])
    symlinkSync(join(packageRoot(), name), join(clone, name))
  const options = {
    recursive: true,
    preserveTimestamps: true,
    filter: (path: string) => !/\/draft-\d+$/.test(path),
  }
  for (const name of ['cli', '.build/web', '.build/webStamps'])
    cpSync(join(packageRoot(), name), join(clone, name), options)
  const web = join(clone, '.build/web')
  const times = () => readdirSync(web).map((name) => [name, statSync(join(web, name)).mtimeMs])
  const before = times()
  bundleIn(clone)
  expect(times()).toEqual(before)
})
