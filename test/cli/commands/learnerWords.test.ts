/** Tests that errors show what the learner wrote, and what their code did. */
// @module-tag full
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { readText } from '../../house/source.ts'

const SLOW = { timeout: 300_000 }
const home = mkdtempSync(join(tmpdir(), 'splitbrain-words-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

function splitbrain(words: readonly string[], input = '') {
  const program = [join(packageRoot(), 'cli', 'splitbrain.cjs'), '--workspace', home]
  return spawnSync(process.execPath, [...program, ...words], { input, encoding: 'utf8' })
}

test('an echoed command is not translated', SLOW, () => {
  expect(splitbrain(['repl', '--language', 'zh-CN'], 'crash zzzzz\n').stderr).toContain('> crash zzzzz')
})

test("a failure's diagram shows a changed vote that never arrives", SLOW, () => {
  const file = join(home, 'forgetful.ts')
  const solution = readText('exercises/09-two-phase-commit/hidden/solution.ts')
  writeFileSync(file, solution.replace('phase)\n  ctx.disk.sync()', 'phase)'))
  const { stdout } = splitbrain(['check', 'two-phase-commit', file, '--only', 'a vote survives'])
  expect(stdout).toContain('sends vote tx=t1 yes=false to tm')
})

test.each([
  ['_ctx', 'ctx is not defined. Rename the parameter _ctx to ctx.\n'],
  ['ctx', 'tx is not defined.\n'],
])("a starter's example in a handler with the parameter %s", SLOW, (parameter, says) => {
  const file = join(home, 'answer.ts')
  const starter = readText('exercises/09-two-phase-commit/start.ts')
  writeFileSync(
    file,
    starter.replace('body }, _ctx', `body }, ${parameter}`).replace('//   ctx.broadcast', 'ctx.broadcast'),
  )
  expect(splitbrain(['check', 'two-phase-commit', file, '--only', 'sends prepare']).stdout).toContain(says)
})
