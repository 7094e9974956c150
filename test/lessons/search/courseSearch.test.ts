/** Tests matching, ranking and snippets on a small course. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Term } from '../../../src/lessons/format/glossary.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { CourseSearch } from '../../../src/lessons/search/courseSearch.ts'
import { lessonEntries, taskEntry, termEntry } from '../../../src/lessons/search/entries.ts'
import { buildIndex } from '../../../src/lessons/search/searchIndex.ts'
import { searchNote, snippetPieces } from '../../../src/lessons/search/searchWording.ts'

const lesson = (file: string, title: string, ...blocks: string[]) =>
  parseLesson(file, `---\ntitle: ${title}\nunit: Tools\nminutes: 5\n---\n\n${blocks.join('\n\n')}\n`)

const LESSONS = [
  lesson(
    '01-faults.md',
    'Faults',
    'Seats are available. The base price is fixed.',
    '## Duplicates',
    'A handler that ignores duplicates is **idempotent**, so a client can retry safely.',
    '```predict\nHow often is the seat booked?\n- [x] Twice :: Because of perseverance.\n- [ ] Once :: No.\n```',
    'The seat was booked twice, astonishingly.',
    '## Takeaways',
    '```question id=why\nWhy do timeouts mislead?\n----\nSilence is ambiguous.\n```',
  ),
  lesson(
    '02-commit.md',
    'Atomic commit',
    'Two banks must agree.',
    '## Voting',
    'In **two-phase commit**, a coordinator collects votes. It is not a non-blocking protocol.',
    '<details>\n<summary>Corner cases</summary>',
    'A participant may presume the outcome. 协调者崩溃以后参与者只能等待。',
    '</details>',
  ),
  lesson(
    '03-sagas.md',
    'Sagas',
    ...['Steps', 'Undo', 'Isolation', 'Logs'].map(
      (name) => `## ${name}\n\nUnlike 2PC, a saga holds no locks. 2PC does.`,
    ),
  ),
  lesson('04-queues.md', 'Queues', 'A broker stays available, and can carry a saga.'),
]
const term = (name: string, lessons: string[], more: Partial<Term> = {}): Term => {
  return { term: name, chinese: '', says: 'A definition.', lessons, ...more }
}
const TERMS = [
  term('availability', ['queues'], { aliases: ['available'], everyday: true }),
  term('BASE', ['queues']),
  term('idempotent', ['faults'], { chinese: '幂等', aliases: ['idempotence'] }),
  term('message broker', ['queues'], { related: ['Kafka'] }),
  term('two-phase commit', ['commit', 'sagas'], { chinese: '两阶段提交', aliases: ['2PC'] }),
]
const TASK = { id: 'ring', title: 'Hash ring', lesson: 'queues', task: '# Hash ring\n\nPlace the vnodes.\n' }
const entries = [...LESSONS.flatMap((one) => lessonEntries(one)), taskEntry(TASK), ...TERMS.map(termEntry)]
// The round trip through JSON is what the build's cache and the website do.
const course = new CourseSearch(JSON.parse(JSON.stringify(buildIndex(entries, TERMS))))
const places = (query: string) =>
  course.search(query).results.map(({ entry }) => `${entry.id}/${entry.section}`)

test.each([
  ['2pc', 'commit/Voting'],
  ['two phase commit', 'commit/Voting'],
  ['twophase commit', 'commit/Voting'],
  ['two pha', 'commit/Voting'],
  ['两阶段提交怎么实现', 'commit/Voting'],
  ['两阶段', 'commit/Voting'],
  ['崩溃', 'commit/Corner cases'],
  ['nonblocking', 'commit/Voting'],
  ['coordniator', 'commit/Voting'],
  ['什么是幂等', 'faults/Duplicates'],
  ['idempotency', 'faults/Duplicates'],
  ['idemp', 'faults/Duplicates'],
  ['why are retries safe?', 'faults/Duplicates'],
  ['ambiguous silence', 'faults/Why do timeouts mislead?'],
  ['kafka', 'queues/'],
  ['vnodes', 'ring/Hash ring'],
  ['4', 'queues/'],
])('"%s" finds %s first', (query, place) => {
  expect(places(query)[0]).toBe(place)
})

test('one lesson does not fill the top of the list', () => {
  expect(places('saga').slice(0, 3)).toContain('queues/')
})

test('the definition of a term follows the best lessons', () => {
  expect(places('2PC')[3]).toBe('two-phase commit/two-phase commit')
})

test('a snippet marks the alias that matched', () => {
  const [first] = course.search('2pc').results
  expect(snippetPieces(first!.snippet(50))).toEqual(['In ', 'two-phase commit', ', a coordinator collects…'])
})

test("a prediction's answer is never quoted", () => {
  expect(places('perseverance')).toEqual([])
  const quoted = course.search('booked twice astonishingly').results.map(({ snippet }) => snippet(200).text)
  expect(quoted).toEqual(['How often is the seat booked?'])
})

test('a worksheet has no answers in its index', () => {
  expect(JSON.stringify(lessonEntries(LESSONS[0]!, true))).not.toContain('ambiguous')
})

test('corrections, ignored words and empty results are explained', () => {
  const note = (query: string) => searchNote(query, course.search(query))
  expect(note('Coordniator votes')).toBe('Showing results for "coordinator votes".')
  expect(note('coordin votes')).toBe('Showing results for "coordinator votes".')
  expect(note('saga kubernetes')).toBe('Ignored "kubernetes": no match.')
  expect(note('什么是幂等')).toBe('')
  expect(note('omnipotent')).toBe('Nothing matches "omnipotent". Try "idempotent".')
})

test('any query gives snippets that fit and marks that lie inside them', { tags: 'full' }, () => {
  const word = fc.oneof(
    fc.string({ unit: 'grapheme' }),
    fc.constantFrom('2pc', 'saga', '幂等', '崩', '__proto__', 'a'),
  )
  fc.assert(
    fc.property(fc.array(word), fc.integer({ min: 10, max: 90 }), (words, length) => {
      for (const result of course.search(words.join(' ')).results) {
        const snippet = result.snippet(length)
        expect(snippet.text.length).toBeLessThanOrEqual(length)
        expect(snippetPieces(snippet).join('')).toBe(snippet.text)
      }
    }),
  )
})
