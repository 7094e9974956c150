/** Tests that disguised copies are detected and that independent answers are not flagged. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadExercise, loadExercises } from '../../../../src/exercises/format/loadExercise.ts'
import { readSolution } from '../../../../src/exercises/format/solution.ts'
import { packageRoot } from '../../../../src/host/files/packageRoot.ts'
import { findCopies, findCopiesOf } from '../../../../src/teaching/grade/similarity/findCopies.ts'
import {
  closestReferences,
  matchReferences,
  readStarter,
} from '../../../../src/teaching/grade/similarity/referenceCode.ts'

const read = (name: string) => [
  { name: 'start.ts', text: readFileSync(join(packageRoot(), 'exercises/19-hash-ring', name), 'utf8') },
]

test('detects a copy with different identifiers, quotes, comments and formatting', () => {
  const [original] = read('hidden/solution.ts')
  const text = original!.text
    .replace(/\b(?:points|others|first|from|walk|persist)\b/g, (word) => `my${word}`)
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

test('braces, separate returns and reordered handlers do not hide a copy', () => {
  const exercise = loadExercise(join(packageRoot(), 'exercises/07-token-bucket'))
  const [original] = readSolution(exercise)
  const text = original!.text
    .replace(/(if \(.*?\)) return (?:void )?(.*)/g, '$1 { $2; return }')
    .replace(/(if \(missing === 0\)) (.*)/, '$1 { $2 }')
    .replace(/( {2}start:.*?\n)( {2}on:.*)( {2}timers:.*)(\}\)\n)$/s, '$3$2$1$4')
  const copy = [{ name: 'start.ts', text }]
  expect(matchReferences([copy], exercise)[0]?.share).toBeGreaterThan(0.9)
  expect(findCopies([[original!], copy], readStarter(exercise))).toHaveLength(1)
})

test('no independent answer in the course is flagged, but each has a similarity', { tags: 'full' }, () => {
  const shares = loadExercises().flatMap((exercise) => {
    const files = exercise.right.map((name) => join(exercise.folder, 'hidden/right', name))
    const answers = files
      .filter((file) => file.endsWith('.ts') && existsSync(file))
      .map((name) => [{ name, text: readFileSync(name, 'utf8') }])
    return closestReferences(answers, exercise).map((match) => match!.share)
  })
  expect(shares.length).toBeGreaterThan(40)
  expect(Math.max(...shares)).toBeGreaterThan(0.3)
  expect(Math.max(...shares)).toBeLessThan(0.8)
})
