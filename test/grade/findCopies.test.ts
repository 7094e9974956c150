/** Tests that disguised copies are detected and that independent answers are not flagged. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadExercise } from '../../src/exercise/loadExercise.ts'
import { findCopies, findCopiesOf } from '../../src/grade/findCopies.ts'
import { matchReferences } from '../../src/grade/referenceCode.ts'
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
  expect(matchReferences(answers, exercise)).toEqual([{ share: 1, isPublic: true }, null, null])
})

test('a short solution is recognized despite other strings, declarations and an added line', () => {
  const solution = readFileSync(join(packageRoot(), 'exercises/07-token-bucket/hidden/solution.ts'), 'utf8')
  const disguised = solution
    .replaceAll('const ', 'let ')
    .replaceAll("'refill'", "'tick'")
    .replace('used.set(customer, missing + 1)', "console.log('x'); $&")
  const code = (text: string) => [{ name: 'start.ts', text }]
  const [share] = findCopiesOf(code(solution), [code(disguised)], [])
  expect(share).toBeGreaterThan(0.95)
})
