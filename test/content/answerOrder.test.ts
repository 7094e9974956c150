/** Checks that a printed lesson never puts the figure of another case between a question and its answer. */
// @module-tag full
import { expect, test } from 'vitest'
import { printedBlocks, printedPieces } from '../../cli/lines/lesson/printedBlocks.ts'
import { lineText, plain } from '../../src/core/base/views/view.ts'
import { originalLesson } from '../../src/lessons/format/course/course.ts'

/** Returns the ids of the pieces between a question and its answer. */
function piecesBeforeAnswer(file: string, question: string): string[] {
  const order = printedBlocks(
    printedPieces(originalLesson({ file })),
    ({ id }) => [plain(id)],
    ({ id }) => [plain(`answer to ${id}`)],
    () => [],
  ).map((block) => lineText(block.render()[0]!))
  expect(order).toEqual(expect.arrayContaining([question, `answer to ${question}`]))
  return order.slice(order.indexOf(question) + 1, order.indexOf(`answer to ${question}`))
}

test.each([
  ['03-histories.md', 'sticky-sessions'],
  ['08-locks.md', 'select-then-update'],
  ['11-three-phase-commit.md', 'decide-on-timeout'],
  ['13-outbox.md', 'ids-in-cache'],
  ['19-consistent-hashing.md', 'who-takes-over'],
  ['42-spanner.md', 'larger-epsilon'],
])('%s answers %s before the figure with the opposite outcome', (file, question) => {
  expect(piecesBeforeAnswer(file, question)).toEqual([])
})

test('an answer still waits for the figure that directly follows its question', () => {
  expect(piecesBeforeAnswer('41-broadcast.md', 'one-crash')).toEqual(['blocked'])
})
