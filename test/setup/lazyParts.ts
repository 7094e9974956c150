/** Builds the parts that a clone builds on first use, so that the workers of a whole suite don't all do it at once. */

import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { promisify } from 'node:util'

export default async function setup(): Promise<void> {
  const root = join(import.meta.dirname, '../..')
  const build = join(root, '.build')
  const bundling = promisify(execFile)(process.execPath, [join(root, 'cli/build/bundleWeb.mjs')])
  if (!['search.json', 'search.zh-CN.json'].every((name) => existsSync(join(build, name))))
    createRequire(import.meta.url)(join(build, 'cacheCourse.js')).cacheCourse(root, build, true)
  await bundling
}
