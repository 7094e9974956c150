/** Tests that disguised copies are detected and that independent answers are not flagged. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findCopies } from '../../src/grade/findCopies.ts'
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
