/** Tests how a column of blocks is divided into pages, and the first page of every task. */
// isolated: changes the language
import { expect, onTestFinished, test } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { type Block, columnOf, pageAt, pageStarts } from '../../../cli/lines/exercise/column.ts'
import { taskBlocks } from '../../../cli/lines/exercise/taskBlocks.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { loadExercises } from '../../../src/exercises/format/loadExercise.ts'
import { withStartHere } from '../../../src/exercises/format/startHere.ts'
import { EXERCISE } from '../fakes.ts'

const block = (name: string, length: number): Block => ({
  lines: Array.from({ length }, (_, i) => plain(`${name}${i}`)),
  continuation: plain(`${name} continued`),
})

function pagesOf(blocks: readonly Block[], height: number): string[][] {
  const column = columnOf(blocks)
  return pageStarts(column, height).map((top) => pageAt(column, top, height).lines.map(lineText))
}

test('the pages have every line once, in order, at any height', () => {
  const blocks = [block('a', 3), block('b', 0), block('c', 25), block('d', 1), block('e', 7)]
  for (let height = 1; height < 45; height++) {
    const pages = pagesOf(blocks, height)
    expect(pages.flat().filter((text) => /\d/.test(text))).toEqual(
      blocks.flatMap(({ lines }) => lines.map(lineText)),
    )
    for (const page of pages) expect([page.length <= height, page[0] !== '']).toEqual([true, true])
  }
})

test('a block leaves no stub on a page, and is named again where it continues', () => {
  expect(pagesOf([block('a', 6), block('b', 12)], 10).map(([first]) => first)).toEqual([
    'a0',
    'b0',
    'b continued',
  ])
})

const taskPages = (exercise, height = 20) =>
  pagesOf(
    taskBlocks(exercise, '~/splitbrain/answers/cooperative-termination/start.ts', true, 78),
    height,
  ).map((page) => page.join('\n'))

test('the first page of every task says where to start, and where the answer is', { tags: 'full' }, () => {
  for (const exercise of loadExercises().filter(({ id }) => id !== 'book-once')) {
    const [first] = taskPages(exercise)
    expect(first, exercise.id).toMatch(/Start here\nYour first goal: .*Your answer {2}~/s)
    expect(first, exercise.id).not.toMatch(/^Messages|Reference for ctx|undefined/m)
  }
})

test.each(['en', 'zh-CN'])(
  'no page of a task has a single line in %s',
  { tags: 'full' },
  async (language) => {
    await setLanguage(language)
    onTestFinished(() => setLanguage('en'))
    for (const exercise of loadExercises())
      for (const hasEditor of [true, false])
        for (const page of pagesOf(
          taskBlocks(exercise, '~/splitbrain/answers/a/start.ts', hasEditor, 78),
          20,
        ))
          expect(page.filter(Boolean).length, `${exercise.id}: ${page}`).toBeGreaterThan(1)
  },
)

test('a last line takes some others along to its page', () => {
  expect(pagesOf([block('a', 11)], 10).at(-1)).toEqual(['a continued', 'a8', 'a9', 'a10'])
})

test("the first goal is the task's own, or else what the first shown check expects", { tags: 'full' }, () => {
  const goalOf = (id: string) => loadExercises().find((one) => one.id === id)!.firstGoal
  expect(goalOf('two-phase-commit')).toContain('tm sends prepare for t1')
  expect(goalOf('raft-snapshot')).toContain('in `applied`, save a snapshot')
})

test('the goal goes before the first section, and not into a code block', () => {
  const task =
    '# T\n\nSee [the paper].\n\n```\n## comment\n```\n\n## Rules\n\n[the paper]: https://example.org\n'
  const exercise = { ...EXERCISE, task, firstGoal: 'it replies.' }
  expect(withStartHere(exercise, task)).toMatch(
    /comment\n```\s+## Start here\s+Your first goal: it replies\.\n.*## Rules/s,
  )
  expect(taskPages(exercise)[0]).toContain('See the paper')
  expect(withStartHere({ ...exercise, stage: 2 }, task)).toBe(task)
})
