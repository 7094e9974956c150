/** Tests that an answer that a release saved still counts after its prediction's options were reworded. */
import { expect, test } from 'vitest'
import { originalLesson } from '../../src/lessons/format/course/course.ts'
import { cellsOf, type Lesson } from '../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { migrateResults } from '../../src/lessons/run/migrateResults.ts'
import { NO_RESULTS, type SavedCell } from '../../src/lessons/run/savedResults.ts'

const FILE = '09-two-phase-commit.md'
const RELEASED_SOURCE = `Two 2PC participants, \`rm1\` and \`rm2\`, have voted yes, and then the coordinator crashes. \`rm1\` has heard
nothing for a minute. What can it safely do?
- [ ] Abort, since nothing can commit without a coordinator :: The coordinator may have logged a commit before
      it crashed, and \`rm2\` may have applied it.
- [ ] Commit, since everyone voted yes :: \`rm1\` knows only its own vote. For all it can tell, \`rm2\` voted no.
- [x] Wait, and keep asking :: Both outcomes are still possible, and \`rm1\` can't tell which one is right.`

const SAVED: SavedCell = {
  id: 'dead-coordinator',
  source: RELEASED_SOURCE,
  above: '',
  status: 'done',
  output: null,
  verdicts: [],
  problem: null,
  answer: 'Commit, since everyone voted yes',
  goal: null,
  typed: [],
}

const migrated = (lesson: Lesson, saved: SavedCell): SavedCell | undefined =>
  migrateResults({ ...NO_RESULTS, cells: [saved] }, lesson).cells[0]

test('the answer becomes the option in the same position', () => {
  const lesson = originalLesson({ file: FILE })
  const { source } = cellsOf(lesson).find(({ id }) => id === SAVED.id)
  expect(migrated(lesson, SAVED)).toEqual({ ...SAVED, source, answer: 'Commit, and release its locks' })
})

test('an answer to any other wording stays outdated', () => {
  const saved = { ...SAVED, source: RELEASED_SOURCE.replace('Wait, and', 'Block, and') }
  expect(migrated(originalLesson({ file: FILE }), saved)).toEqual(saved)
})

test("the answer stays outdated in an instructor's copy that asks something else", () => {
  const cell = `\`\`\`predict id=${SAVED.id}\n${RELEASED_SOURCE.replace('voted yes, and', 'voted no, and')}\n\`\`\``
  expect(migrated(parseLesson(FILE, `---\ntitle: T\nunit: U\n---\n\n${cell}\n`), SAVED)).toEqual(SAVED)
})

test('an answer that 1.3.0 saved still counts after its question was made more precise', () => {
  const source = `A saga's next step is to book a hotel. When should the orchestrator record that step in its log?
- [x] Before it calls the hotel :: After a crash, it knows that the hotel may have been called.
- [ ] After the hotel has responded :: A crash in between leaves a booking that the log knows nothing about.
- [ ] Either before or after the call :: The services have logs too, but each knows only its own step, and
      only the orchestrator knows what comes next.`
  const saved = { ...SAVED, id: 'when-to-log', source, answer: 'Before it calls the hotel' }
  const lesson = originalLesson({ file: '15-saga.md' })
  const now = cellsOf(lesson).find(({ id }) => id === saved.id)
  expect(now.source).not.toBe(source)
  expect(migrated(lesson, saved)).toEqual({ ...saved, source: now.source })
})
