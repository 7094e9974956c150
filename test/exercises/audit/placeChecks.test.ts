/** Tests that the sentences of an audit get the file and line of the check that they name. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { placeChecks } from '../../../src/exercises/audit/placeChecks.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

test.each([
  ['"answers" has no hint', 'hidden/checks.test.ts:2: '],
  [`start.ts passes "doesn't forget"`, 'hidden/checks.test.ts:3: '],
  ['"answers twice" has no hint', 'hidden/private.test.ts:1: '],
  ['wrong.md:3: mute should fail "answers" first', ''],
  ['"case 1" has no hint', ''],
])('%s', (sentence, place) => {
  const folder = scratch()
  mkdirSync(join(folder, 'hidden'))
  const checks =
    "// 'answers'\ntest('answers', {})\ntest(\n  'doesn\\'t forget', {})\ntest.each([1])('case %s', {})"
  writeFileSync(join(folder, 'hidden/checks.test.ts'), checks)
  writeFileSync(join(folder, 'hidden/private.test.ts'), 'it("answers twice", {})')
  expect(placeChecks({ folder }, [sentence])).toEqual([place + sentence])
})
