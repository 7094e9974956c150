/** Tests that printed commands work when pasted into the learner's shell. */
// @module-tag full
// isolated: it sets the program's name
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { findProgramName } from '../../../src/host/files/programName.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-name-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const bin = join(folder, 'bin')
mkdirSync(bin)
writeFileSync(join(bin, 'splitbrain'), '')

test('is splitbrain if that is on the PATH', () => {
  expect(findProgramName({ PATH: ['/nowhere', bin].join(delimiter) }, '/clone', '/clone')).toBe('splitbrain')
  expect(findProgramName({ PATH: '/nowhere' }, '/clone', '/clone')).toBe('npx splitbrain')
  expect(findProgramName({}, '/clone', '/clone')).toBe('npx splitbrain')
})

test('is npx splitbrain under npm, whose PATH entries the shell lacks', () => {
  expect(findProgramName({ PATH: bin, npm_execpath: '/npm.js' }, '/clone', '/clone')).toBe('npx splitbrain')
})

test('names the launcher where npx would turn to the registry', () => {
  expect(findProgramName({}, '/clone', '/clone-notes')).toBe('node /clone/cli/splitbrain.cjs')
  expect(findProgramName({}, '/app/node_modules/splitbrain', '/app/src')).toBe('npx splitbrain')
})

test('includes the tarball if npx was given one', () => {
  const cache = join(folder, '_npx', '1f')
  const root = join(cache, 'node_modules', 'splitbrain')
  mkdirSync(root, { recursive: true })
  const dependsOn = (splitbrain: string) =>
    writeFileSync(join(cache, 'package.json'), JSON.stringify({ dependencies: { splitbrain } }))
  const env = { npm_execpath: '/npm.js' }
  dependsOn('file:../../my/splitbrain-0.1.0.tgz')
  expect(findProgramName(env, root, folder)).toBe(`npx --yes ${join(folder, 'my', 'splitbrain-0.1.0.tgz')}`)
  dependsOn('file:../../my files/splitbrain-0.1.0.tgz')
  expect(findProgramName(env, root, folder)).toMatch(/^npx --yes '.*my files.*'$/)
  dependsOn('^0.1.0')
  expect(findProgramName(env, root, folder)).toBe('npx splitbrain')
})
