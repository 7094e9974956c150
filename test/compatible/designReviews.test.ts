/**
 * Opens the answers to design reviews that 1.2.0 wrote into `eighth/designReviews/`. Of the two in lesson 12,
 * the first has been reworded since, and the second replaced.
 */
// @module-tag full
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { savedPlace } from '../../cli/screens/lesson/savedPlace.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { ResultsFile } from '../../src/learner/workspace/resultsFile.ts'
import { currentLessons } from '../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { migrateResults } from '../../src/lessons/run/migrateResults.ts'
import { questionHash } from '../../src/migrations/cells/rewordedAnswer.ts'
import REWORDED from '../../src/migrations/cells/rewordedReviews12.json' with { type: 'json' }
import { countAnswers } from '../../src/teaching/grade/reports/countStruggles.ts'
import { Terminal } from '../e2e/terminal.ts'
import { scratch } from '../systems/runtime/scratch.ts'

const lessons = currentLessons()
const xa = lessons.find(({ id }) => id === 'xa')
const isReview = ({ id }: { readonly id: string }): boolean => id.startsWith('design-')

function workspaceCopy(): string {
  const folder = scratch()
  cpSync(join(import.meta.dirname, 'eighth/designReviews'), folder, { recursive: true })
  return folder
}

test("the table has the hash of each reworded review's current question", () => {
  const cells = new Map(
    lessons.flatMap((lesson) => cellsOf(lesson).map((cell) => [`${lesson.id}/${cell.id}`, cell])),
  )
  for (const [id, { question }] of Object.entries(REWORDED))
    expect.soft(question, `${id} in rewordedReviews12.json`).toBe(questionHash(cells.get(id).source))
})

test("an answer stays outdated in an instructor's copy that asks something else", () => {
  const saved = new ResultsFile(workspaceCopy(), 'xa').read()
  const parts = xa.parts.map((part) =>
    part.kind === 'cell' && isReview(part.cell)
      ? { ...part, cell: { ...part.cell, source: `Nothing crashes. ${part.cell.source}` } }
      : part,
  )
  expect(migrateResults(saved, { ...xa, parts }).cells.find(isReview)).toEqual(saved.cells.find(isReview))
})

test('the lesson keeps both answers, and asks only the new review', async () => {
  const workspace = workspaceCopy()
  const words = ['learn', 'xa', '--section', 'Problems']
  const terminal = new Terminal({ columns: 100, rows: 100, words, workspace })
  onTestFinished(() => terminal.close())
  await terminal.sees(/Correct.*It stays safe, but can get stuck +◀ you.*like a timeout.*\[3\] It is unsafe/s)
  terminal.type('3')
  await terminal.sees(/It is unsafe +◀ you/)
  terminal.signal('SIGTERM')
  await terminal.ended()
  expect(new ProgressFile(workspace).progress.lessons['xa'].chosen).toMatchObject({
    'design-recovery-scope': 1,
    'design-unknown-xid': 1,
    'design-commit-retries': 2,
  })
  expect(new ResultsFile(workspace, 'xa').read().older.filter(isReview)).toMatchObject([
    { id: 'design-unknown-xid', answer: 'Safe, but it can get stuck' },
  ])
})

test("a class's report counts only the answer to the reworded review", () => {
  const counts = countAnswers([xa], [new ProgressFile(workspaceCopy()).progress])
  expect(counts.filter(({ question }) => isReview(question))).toMatchObject([
    { question: { id: 'design-recovery-scope' }, right: 1 },
  ])
})

test('a position at the replaced review opens at its successor', () => {
  const progress = new ProgressFile(workspaceCopy()).progress.lessons['xa']
  const at = { ...progress.at, block: 'design-unknown-xid', focus: 'design-unknown-xid' }
  expect(savedPlace(xa, { ...progress, at }, [])).toMatchObject({
    block: 'design-commit-retries',
    focus: 'design-commit-retries',
  })
})
