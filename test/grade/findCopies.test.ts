/** Tests that disguised copies are detected and that independent answers are not flagged. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadExercise } from '../../src/exercise/loadExercise.ts'
import { findCopies, findCopiesOf } from '../../src/grade/findCopies.ts'
import { referenceShares } from '../../src/grade/referenceCode.ts'
import { packageRoot } from '../../src/packageRoot.ts'

const read = (name: string) => [
  { name: 'start.ts', text: readFileSync(join(packageRoot(), 'exercises/19-hash-ring', name), 'utf8') },
]

test('detects a copy with different identifiers, quotes, comments and formatting', () => {
  const [original] = read('hidden/solution.ts')
  const text = original!.text
    .replace(/\b(?:points|others|first|from|walk|keep)\b/g, (word) => `my${word}`)
    .replaceAll("'", '"')
    .replace(/\n/g, '\n// mine\n  ')
  const answers = [
    [original!],
    read('hidden/right/distances.ts'),
    [{ name: 'start.ts', text }],
    read('start.ts'),
  ]
  const copies = findCopies(answers, read('start.ts'))
  expect(copies.map(({ first, second }) => [first, second])).toEqual([[0, 2]])
})

test('does not flag two unmodified starters', () => {
  expect(findCopies([read('start.ts'), read('start.ts')], read('start.ts'))).toEqual([])
})

test('flags the reference solution, but not an independent answer or the starter', () => {
  const answers = ['hidden/solution.ts', 'hidden/right/distances.ts', 'start.ts'].map(read)
  const exercise = loadExercise(join(packageRoot(), 'exercises/19-hash-ring'))
  expect(referenceShares(answers, exercise)).toEqual([1, null, null])
})

test('a short solution is matched only if an answer contains nearly all of it', () => {
  const code = (body: string) => [{ name: 'start.ts', text: `function take(state, ctx) { ${body} }` }]
  const body = "state.given += 1; ctx.disk.sync(); ctx.reply({ type: 'take_ok', number: state.given })"
  const answers = [code(body.replaceAll('given', 'n')), code(body.replace('+= 1', '= state.given + 1'))]
  expect(findCopiesOf(code(body), answers, code(''))).toEqual([1, null])
})
