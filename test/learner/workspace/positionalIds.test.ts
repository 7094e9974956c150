/** Tests that work stored under the positional ids of earlier releases reaches the right cell, or none. */

import { describe, expect, test } from 'vitest'
import { piecesOf } from '../../../cli/lines/lesson/pieces.ts'
import { savedPlace, withSection } from '../../../cli/screens/lesson/savedPlace.ts'
import {
  type LessonProgress,
  mergeProgress,
  NOT_BEGUN,
  type Progress,
  progressText,
  readStoredProgress,
} from '../../../src/learner/workspace/progress.ts'
import { originalLesson } from '../../../src/lessons/format/course/course.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { applyEdits } from '../../../src/lessons/run/applyEdits.ts'
import { migrateResults } from '../../../src/lessons/run/migrateResults.ts'
import { NO_RESULTS, type SavedCell } from '../../../src/lessons/run/savedResults.ts'
import { countAnswers, countUnmatchedAnswers } from '../../../src/teaching/grade/reports/countStruggles.ts'

const question = (info: string): string =>
  `\`\`\`predict ${info}\nAbout ${info}?\n- [x] a :: b\n- [ ] c :: d\n\`\`\``
const lessonOf = (slug: string, ...parts: readonly string[]): Lesson =>
  parseLesson(`16-${slug}.md`, `---\ntitle: T\nunit: U\n---\n\n${parts.join('\n\n')}\n`)

/** A rewritten lesson, in which no question has its released position or wording. */
const LEASES = lessonOf(
  'leases',
  ...['server-restart', 'start-of-term', 'clock-offset', 'invalidation-race'].flatMap((id) => [
    question(`id=${id}`),
    'Text.',
  ]),
)

const FIRST_EXERCISES = { paxos: { passed: true } }
const SECOND_EXERCISES = { paxos: { passed: true, hinted: {}, gaveUpAt: null } }

function read(chosen: LessonProgress['chosen'], exercises: object = {}): Progress {
  const lessons = { leases: { ...NOT_BEGUN, done: Object.keys(chosen), chosen } }
  const { progress, state } = readStoredProgress(JSON.stringify({ schemaVersion: 1, lessons, exercises }))
  expect(state).toBe('whole')
  return progress
}

const reread = (progress: Progress): Progress => readStoredProgress(progressText(progress)).progress

function answersIn(progress: Progress, lesson: Lesson = LEASES): { readonly [id: string]: number } {
  const counts = countAnswers([lesson], [progress])
  return Object.fromEntries(counts.map(({ question, chosen }) => [question.id, chosen.indexOf(1)]))
}

describe('progress', () => {
  test.each<[string, LessonProgress['chosen'], object, LessonProgress['chosen'], number]>([
    ['an id that both releases share', { 'cell-1': 1 }, {}, { 'invalidation-race': 1 }, 0],
    ['an id of only one release', { 'cell-24': 1 }, {}, { 'server-restart': 1 }, 0],
    ['a question that was removed', { 'cell-30': 1 }, {}, {}, 1],
    ['the ambiguous id without evidence', { 'cell-20': 0 }, {}, {}, 1],
    [
      'the ambiguous id in a file of the first release',
      { 'cell-20': 1 },
      FIRST_EXERCISES,
      { 'start-of-term': 1 },
      0,
    ],
    ['the ambiguous id in a file that may have been upgraded', { 'cell-20': 1 }, SECOND_EXERCISES, {}, 1],
    [
      'the ambiguous id after a cell of the second release',
      { 'cell-12': 0, 'cell-20': 1 },
      {},
      { 'clock-offset': 0, 'server-restart': 1 },
      0,
    ],
    ['the ambiguous id from before an upgrade', { 'cell-20': 1, 'cell-12': 0 }, {}, { 'clock-offset': 0 }, 1],
    [
      'the ambiguous id among cells of both releases',
      { 'cell-12': 0, 'cell-20': 1, 'cell-24': 0 },
      {},
      { 'clock-offset': 0, 'server-restart': 0 },
      1,
    ],
    [
      'an answer that was given again',
      { 'cell-1': 1, 'invalidation-race': 0 },
      {},
      { 'invalidation-race': 0 },
      0,
    ],
  ])('%s', (_, chosen, exercises, expected, unmatched) => {
    const progress = read(chosen, exercises)
    expect(answersIn(progress)).toEqual(expected)
    expect(countUnmatchedAnswers([LEASES], [progress])).toBe(unmatched)
    expect(progress.lessons['leases']).toMatchObject({
      chosen,
      done: expect.arrayContaining(Object.keys(expected)),
    })
    expect(reread(progress)).toEqual(progress)
  })

  test('an import does not attach an ambiguous answer on the evidence of another file', () => {
    const merged = mergeProgress(read({ 'cell-12': 0 }), read({ 'cell-20': 1 }))
    expect(answersIn(reread(merged))).toEqual({ 'clock-offset': 0 })
  })

  test('an import keeps both meanings of the ambiguous id', () => {
    const merged = mergeProgress(
      read({ 'cell-20': 0 }, FIRST_EXERCISES),
      read({ 'cell-12': 0, 'cell-20': 1 }),
    )
    expect(answersIn(reread(merged))).toEqual({ 'start-of-term': 0, 'clock-offset': 0, 'server-restart': 1 })
  })

  test("an instructor's lesson with a built-in name keeps its positional ids", () => {
    const [own, progress] = [lessonOf('leases', question('')), read({ 'cell-1': 1 })]
    expect(answersIn(progress, own)).toEqual({ 'cell-1': 1 })
    expect(countUnmatchedAnswers([own], [progress])).toBe(0)
  })
})

describe('a notebook', () => {
  const saved = (id: string, source: string): SavedCell => ({
    id,
    source,
    above: '',
    status: 'done',
    output: null,
    verdicts: [],
    problem: null,
    answer: 'a',
    goal: null,
    typed: [],
  })
  const scratchBelow = (below: string) => [{ id: 'mine-1', language: 'ts', below, text: '1' }] as const

  test.each([
    ['From when on does the cache count?\n- [x] a', 'start-of-term'],
    ['The server loses power and is back at once. It had', 'server-restart'],
  ])('attributes the ambiguous id by its source: %j', (source, id) => {
    const stored = { ...NO_RESULTS, cells: [saved('cell-20', source)], scratch: scratchBelow('cell-20') }
    const now = migrateResults(stored, LEASES)
    expect(now).toMatchObject({ cells: [{ id, source }], scratch: [{ below: id }], older: [] })
    expect(migrateResults(now, LEASES)).toEqual(now)
  })

  test('sets aside the answer to a removed question, and recovers one that was set aside', () => {
    const stored = { ...NO_RESULTS, cells: [saved('cell-30', 'A?')], older: [saved('cell-24', 'B?')] }
    expect(migrateResults(stored, LEASES)).toMatchObject({
      cells: [{ id: 'server-restart' }],
      older: [{ id: 'cell-30' }],
    })
  })

  test('keeps an edit on a scenario that had no id', () => {
    const lesson = lessonOf('oral-messages', '```scenario id=message-costs\ncluster new\n```')
    const changed = [
      { id: 'cell-20', language: 'scenario', text: 'cluster mine', source: 'cluster old' },
    ] as const
    const now = migrateResults({ ...NO_RESULTS, changed }, lesson)
    expect(cellsOf(applyEdits(lesson, now))).toMatchObject([{ id: 'message-costs', source: 'cluster mine' }])
  })

  test("keeps a learner's cell below a question to which an instructor has added an id", () => {
    const lesson = lessonOf('tickets', question('id=new'), question('id=guess'), question('id=last'))
    const cells = [saved('cell-1', cellsOf(lesson)[1]!.source)]
    const now = migrateResults({ ...NO_RESULTS, cells, scratch: scratchBelow('cell-1') }, lesson)
    expect(cellsOf(applyEdits(lesson, now)).map(({ id }) => id)).toEqual(['new', 'guess', 'mine-1', 'last'])
  })
})

test.each([
  ['positional ids', ['cell-17', 3, 'cell-12'], ['start-of-term', 3, 'clock-offset']],
  ['prose above the focus', ['#prose-2', 3, 'cell-12'], ['#prose-2', 3, 'clock-offset']],
  ['prose that is now below the focus', ['#prose-8', 3, 'cell-12'], ['clock-offset', 0, 'clock-offset']],
  ['the ambiguous id', ['cell-20', 3, 'cell-12'], ['clock-offset', 0, 'clock-offset']],
] as const)('the reading position: %s', (_, [block, offset, focus], expected) => {
  const place = savedPlace(LEASES, { ...NOT_BEGUN, at: { block, offset, focus } }, [])
  expect([place?.block, place?.offset, place?.focus]).toEqual(expected)
})

test('a position that 1.1.0 saved follows its block, and a later one is not moved again', () => {
  const lesson = originalLesson({ file: '07-staying-available.md' })
  const headingAt = (at) => {
    const { block } = savedPlace(lesson, { ...NOT_BEGUN, at: { offset: 0, focus: null, ...at } }, [])
    return piecesOf(lesson).find(({ id }) => id === block).heading
  }
  expect(headingAt({ block: '#prose-55.2' })).toBe('Takeaways')
  expect(headingAt({ block: '#prose-33', layout: 3 })).toMatch(/^Part 2/)
})

test("a position that 1.2.0 saved below a lesson's new experiment follows its block", () => {
  const lesson = originalLesson({ file: '17-gossip.md' })
  const { block } = savedPlace(
    lesson,
    { ...NOT_BEGUN, at: { block: '#prose-37', offset: 0, focus: null, layout: 2 } },
    [],
  )
  expect(piecesOf(lesson).find(({ id }) => id === block).heading).toBe('Takeaways')
})

test.each([
  ['02-order.md', '#prose-21.1', 'What real systems do'],
  ['06-base.md', '#prose-35', 'Takeaways'],
  ['33-pbft.md', '#prose-22.4', 'Takeaways'],
])(
  'a position that 1.2.0 saved below a new figure or fold of %s follows its block',
  (file, saved, heading) => {
    const lesson = originalLesson({ file })
    const at = { block: saved, offset: 0, focus: null, layout: 2 }
    const { block } = savedPlace(lesson, { ...NOT_BEGUN, at }, [])
    expect(piecesOf(lesson).find(({ id }) => id === block).heading).toBe(heading)
  },
)

test('a position that 1.2.0 saved below a claim that is now optional follows its block', () => {
  const lesson = originalLesson({ file: '09-two-phase-commit.md' })
  const at = { block: '#prose-17', offset: 0, focus: null, layout: 2 }
  const { block } = savedPlace(lesson, { ...NOT_BEGUN, at }, [])
  expect(piecesOf(lesson).find(({ id }) => id === block).heading).toBe('In-doubt transactions and blocking')
})

test.each([
  [3, '08-locks.md', '#prose-1.1', 'Locks that expire'],
  [3, '08-locks.md', '#prose-36', 'Locking in the database'],
  [3, '42-spanner.md', '#prose-5.1', 'TrueTime'],
  [4, '43-concurrent-requests.md', '#prose-46', 'Takeaways'],
  [4, '44-external-calls.md', '#prose-18', 'The fence row of TCC'],
  [4, '44-external-calls.md', '#prose-25', "A saga's log"],
])('a position that layout %i saved in %s at %s follows its block', (layout, file, saved, heading) => {
  const lesson = originalLesson({ file })
  const at = { block: saved, offset: 0, focus: null, layout }
  const { block } = savedPlace(lesson, { ...NOT_BEGUN, at }, [])
  expect(piecesOf(lesson).find(({ id }) => id === block).heading).toBe(heading)
})

test('a position finds its heading again after blocks were added above it, or the heading was renamed', () => {
  const fold = '<details><summary>More</summary>\n\nText.\n\n</details>\n\n'
  const parse = (text: string) =>
    parseLesson('50-own.md', `---\ntitle: Own\nunit: A\n---\n## One\n\nA.\n\n${text}`)
  const before = parse(`${fold}## Two\n\nB.\n`)
  const { id } = piecesOf(before).find(({ heading }) => heading === 'Two')
  const at = withSection(before, { block: id, offset: 2, focus: null })
  expect(savedPlace(before, { ...NOT_BEGUN, at }, [])).toMatchObject({ block: id, offset: 2 })
  for (const heading of ['Two', 'Second\n<!-- formerly: Two -->']) {
    const after = parse(`${fold}C.\n\n${fold}D.\n\n${fold}## ${heading}\n\nB.\n`)
    const { block } = savedPlace(after, { ...NOT_BEGUN, at }, [])
    expect(piecesOf(after).find((piece) => piece.id === block).heading).toBe(heading.split('\n')[0])
  }
})

test('a position that 1.5.0 saved finds its heading after blocks were added above it', () => {
  const lesson = originalLesson({ file: '01-first-faults.md' })
  const moved = { ...lesson, parts: [lesson.parts.find(({ kind }) => kind === 'cell'), ...lesson.parts] }
  const at = { block: '#prose-37', offset: 0, focus: null, layout: 5 }
  const { block } = savedPlace(moved, { ...NOT_BEGUN, at }, [])
  expect(piecesOf(moved).find(({ id }) => id === block).heading).toBe('Takeaways')
})
