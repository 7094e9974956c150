/** Tests how a `ts app` block is read, and that it stays one when it is edited or copied. */
import { expect, test } from 'vitest'
import { cellsOf, chainTo, isAppCell, isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { runCell } from '../../../src/lessons/format/readCell.ts'
import { numberShownLines } from '../../../src/lessons/format/setup.ts'
import { editNotebook } from '../../../src/lessons/notebook/editNotebook.ts'
import { parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { figureBlocks } from '../../../src/lessons/notebook/promptCells.ts'
import { applyEdits } from '../../../src/lessons/run/applyEdits.ts'
import { fence } from '../run/appBlocks.ts'

const asLesson = (text: string) => parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n\n${text}`)
const asNotebook = (text: string) => parseNotebook('note.md', text)
const listApps = (lesson: Lesson) => cellsOf(lesson).map(isAppCell)

test.each([asLesson, asNotebook])('only a block with an id is a cell (%#)', (parse) => {
  const text = fence('ts app', 'a\n----\nb') + fence('ts app id=a', 'a\n----\nb') + fence('ts id=app', 'a')
  expect(listApps(parse(text))).toEqual([true, false])
  expect(cellsOf(parse(text))[0]).toMatchObject({ id: 'a', source: 'a' })
})

test.each([asLesson, asNotebook])('it neither continues another cell nor is continued (%#)', (parse) => {
  const lesson = parse(
    fence('scenario id=run', 'cluster leases') +
      fence('ts app id=app', 'const db = 1') +
      fence('ts id=use', 'db'),
  )
  const chains = cellsOf(lesson)
    .filter(isRun)
    .map((cell) => chainTo(lesson, cell).map(({ id }) => id))
  expect(chains).toEqual([['run'], ['app'], ['run', 'use']])
})

test('hidden comments and a folded setup keep their line numbers', () => {
  const cell = runCell('ts', 'a', '// Figure: F\n// Setup: S\nsame\n\nsame\n\n//: hidden\nlast', 1)
  expect(numberShownLines(cell)).toEqual([
    { number: 5, text: 'same' },
    { number: 6, text: '' },
    { number: 8, text: 'last' },
  ])
})

test("it survives a learner's edit, a copy to a notebook, and a conflict", () => {
  const text = fence('ts app id=a', 'before')
  const lesson = asLesson(text)
  const changed = [{ id: 'a', language: 'ts', text: 'after', source: 'before' }] as const
  expect(listApps(applyEdits(lesson, { changed, scratch: [] }))).toEqual([true])

  const [added] = figureBlocks(lesson, cellsOf(lesson).filter(isRun)[0], [], [])
  expect(listApps(editNotebook('note.md', '', { kind: 'insert', below: null, added }).notebook)).toEqual([
    true,
  ])

  const edit = { kind: 'replace', block: asNotebook(text).blocks[1], text: 'mine' } as const
  expect(listApps(editNotebook('note.md', text.replace('before', 'theirs'), edit).notebook)).toEqual([
    true,
    true,
  ])
})
