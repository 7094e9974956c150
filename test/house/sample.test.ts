/** What `npm test` leaves out is in `npm run test:whole`. */
import { expect, test } from 'vitest'
import { sampled } from '../../.vitest.config.ts'
import { parseLesson } from '../../src/lesson/parseLesson.ts'
import { sampleLesson } from '../content/sampleLesson.ts'
import { sampleOf, someOf, testSampled } from '../sample.ts'
import { filesUnder, readText } from './source.ts'

test('a sample is a part of the cases, from all over the list', () => {
  const all = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
  expect(someOf(all, 3)).toEqual(['a', 'c', 'e'])
  expect(someOf(all, 9)).toEqual(all)
})

test('a test that the whole run does not know cannot take a sample', () => {
  expect(() => sampleOf(100, 10)).toThrow('with testSampled')
})

testSampled('a sampled test keeps its own timeout', ({ task }) => expect(task.timeout).toBe(90_000), 90_000)

test('every file that takes a sample or keeps results is run whole', () => {
  const samples =
    /\b(?:isWhole|sampleOf|sampleCases|testSome|(?:test|describe)(?:InWhole|Sampled)|keptResults)\(|\bisWhole\b/
  const found = filesUnder('test').filter(
    (file) => /\.test\.tsx?$/.test(file) && samples.test(readText(file)),
  )
  expect(found).toContain('test/maelstrom/foreign.test.ts')
  expect(found.filter((file) => !sampled.includes(file))).toEqual([])
})

test('a sample of a lesson searches only if every scenario does, and has the cells that continue others', () => {
  const cell = (id: string, ...lines: string[]) => `\`\`\`scenario id=${id}\n${lines.join('\n')}\n\`\`\`\n`
  const head = '---\ntitle: Small\nunit: Tools\nneeds: []\nexercises: []\nsources:\n  - A test\n---\n'
  const searches = [
    cell('first', 'cluster deposit', 'explore EffectOnce'),
    cell('goes-on', 'show state'),
    cell('random', 'cluster deposit', 'fuzz EffectOnce'),
  ]
  const cellsOf = (...cells: string[]) =>
    sampleLesson(parseLesson('01-small.md', [head, ...cells].join('\n'))).parts.map(
      (part) => part.kind === 'cell' && part.cell.id,
    )
  expect(cellsOf(...searches)).toEqual(['first', 'goes-on'])
  expect(cellsOf(...searches, cell('plain', 'cluster deposit'), cell('shows', 'show state'))).toEqual([
    'plain',
    'shows',
  ])
})
