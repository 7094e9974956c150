/** Tests a clone that lacks the parts which are built on first use, and in which the user can't write. */
// @module-tag long
import { execFileSync } from 'node:child_process'
import { chmodSync, cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'

test('it searches, and exports a translated website', { timeout: 600_000 }, () => {
  const [clone, home] = [scratch(), scratch()]
  const filter = (path: string) =>
    !/\.build\/(?:web|search(?:\..+)?\.json|(?:making|examples|test)-)/.test(path)
  // The build is copied last, so that it is newer than the sources.
  for (const name of ['package.json', 'tsconfig.json', 'cli', 'src', 'lessons', 'exercises', '.build'])
    cpSync(join(packageRoot(), name), join(clone, name), { recursive: true, filter })
  symlinkSync(join(packageRoot(), 'node_modules'), join(clone, 'node_modules'))
  mkdirSync(join(home, 'course/lessons'), { recursive: true })
  writeFileSync(join(home, 'course/course.yaml'), 'title: Words\nlanguage: zh-CN\n')
  writeFileSync(
    join(home, 'course/lessons/01-words.md'),
    '---\ntitle: Words\nunit: Tools\nsources: []\n---\n\nSome words.\n',
  )
  const splitbrain = (words: string) =>
    execFileSync(process.execPath, [join(clone, 'cli/splitbrain.cjs'), ...words.split(' ')], {
      cwd: home,
      env: { PATH: process.env['PATH'], HOME: home, SPLITBRAIN_RUN_TWICE: '1' },
      encoding: 'utf8',
      stdio: 'pipe',
      // Root can write anywhere, so switch to the user `nobody`.
      ...(process.geteuid?.() === 0 && { uid: 65_534, gid: 65_534 }),
    })
  chmodSync(home, 0o777)
  chmodSync(clone, 0o755)
  chmodSync(join(clone, '.build'), 0o555)
  try {
    expect(splitbrain('search fencing token')).toMatch(/fencing token/i)
    splitbrain('--course course export --all -o site')
  } finally {
    chmodSync(join(clone, '.build'), 0o755)
  }
  expect(['kernel.js', 'wording.js'].filter((name) => !existsSync(join(home, 'site/web', name)))).toEqual([])
  expect(['web', 'search.json'].filter((name) => existsSync(join(clone, '.build', name)))).toEqual([])
})
