/** Tests `run NOTE.md` on `ts app` blocks. */
// @module-tag full
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCli } from '../../e2e/runCli.ts'
import { appBlock, BUG, FIX, fence } from '../../lessons/run/appBlocks.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

/** Returns the exit code, and the mark and the line of each verdict. The first fence is on line 3. */
function run(text: string, ...flags: string[]) {
  const cwd = scratch()
  writeFileSync(join(cwd, 'note.md'), `# Note\n\n${text}`)
  const { status, stdout } = runCli(['run', 'note.md', ...flags], { cwd })
  return [status, ...[...stdout.matchAll(/^(\S) note\.md:(\d+)/gm)].map(([, mark, line]) => mark + line)]
}

const UNEXPECTED = "checkApp('bug', race(unsafe))"
const TOO_BIG = "checkApp('big', { ...race(safe), maxStates: 2 })"

test.each([
  ['an unexpected verdict outweighs a limit', appBlock('a', TOO_BIG, UNEXPECTED), [1, '?17', '✗18']],
  ['a search gives up', appBlock('a', BUG, TOO_BIG), [4, '✓17', '?18']],
  ['a query is wrong', appBlock('a', BUG, FIX).replace('SELECT owner', 'SELECT onwer'), [3, '✗6', '✓18']],
  ['a block imports a file', fence('ts app id=a', "\nimport { a } from './note.md'\na()"), [3, '✗5']],
  ['a block has no check', appBlock('a', FIX) + appBlock('b'), [1, '✓17', '✗20']],
  ['a block has no id', appBlock('a', FIX).replace(' id=a', ''), [4]],
])('%s', (_, text, expected) => {
  expect(run(text)).toEqual(expected)
})

test.each([
  ['a check', appBlock('a', FIX.replace('race(safe)', '{ ...race(safe), atEnd: { Empty: () => true } }'))],
  ['a recording that differs', appBlock('a', FIX, '---- 2.0', 'other')],
])('the warning of %s fails only on request', (_, text) => {
  expect([run(text), run(text, '--fail-on-warning')]).toEqual([
    [0, '✓17'],
    [1, '✓17'],
  ])
})

test("other cells may use the API's names for their own variables", () => {
  const own = fence('ts id=own', 'const db = 1, redis = 2, sleep = 3, oneOf = 4')
  const use = fence('ts id=use', 'console.assert(db + redis + sleep + oneOf === 10)')
  expect(run(own + appBlock('a', FIX) + use, '--fail-on-warning')).toEqual([0, '✓21'])
})
