/** Tests that edits to the built-in lessons keep learners' stored answers attached to their questions. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { type Cell, cellsOf, isNamed } from '../../../src/lessons/format/lesson.ts'
import { AMBIGUOUS_CELL, RELEASED_CELLS } from '../../../src/migrations/cells/releasedCells.ts'
import { readText } from '../../house/source.ts'

const { lessons, problems } = loadCourse(join(packageRoot(), 'lessons'))
const rows = Object.entries(RELEASED_CELLS).flatMap(([lesson, cells]) =>
  cells.map(([id, first, second]) => ({ lesson, id, first, second })),
)
const HELP = 'see "Writing a built-in lesson" in CONTRIBUTING.md'

function cellOf(lesson: string, id: string): Cell | undefined {
  return lessons
    .filter((one) => one.id === lesson)
    .flatMap(cellsOf)
    .find((cell) => cell.id === id)
}

test('every cell of a built-in lesson has a fixed id', () => {
  expect(problems).toEqual([])
  const unnamed = lessons.flatMap((lesson) =>
    cellsOf(lesson).flatMap(({ id, line }) => (isNamed(id) ? [] : [`${lesson.file}:${line}`])),
  )
  expect(unnamed, HELP).toEqual([])
})

test('every id that a released cell maps to still exists', () => {
  expect(
    rows.filter(({ lesson, id }) => id !== null && cellOf(lesson, id) === undefined),
    HELP,
  ).toEqual([])
})

test('released questions still have their options, with the correct one in the same position', () => {
  // Each question has one character per option, and `x` marks a correct one.
  const released = JSON.parse(readText('test/lessons/format/releasedOptions.json')) as {
    readonly [lesson: string]: { readonly [id: string]: string }
  }
  const changed = Object.entries(released).flatMap(([lesson, questions]) =>
    Object.entries(questions).flatMap(([id, options]) => {
      const cell = cellOf(lesson, id)
      if (cell === undefined) return []
      const now = cell.kind === 'predict' ? cell.answers.map(({ right }) => (right ? 'x' : '-')).join('') : ''
      return now.startsWith(options) ? [] : [`${lesson} ${id}: was ${options}, is ${now}`]
    }),
  )
  expect(changed, HELP).toEqual([])
})

test('the table lists every positional id of both releases once', () => {
  const idsOf = (release: 'first' | 'second'): readonly string[] =>
    rows.flatMap((row) => (row[release] === null ? [] : [`${row.lesson} ${row[release]}`]))
  expect([idsOf('first').length, new Set(idsOf('first')).size]).toEqual([68, 68])
  expect([idsOf('second').length, new Set(idsOf('second')).size]).toEqual([150, 150])
})

test('the releases disagree about only one id', () => {
  const ambiguous = rows.filter((a) =>
    rows.some((b) => a !== b && a.lesson === b.lesson && a.first !== null && a.first === b.second),
  )
  expect(ambiguous.map(({ lesson, first }) => ({ lesson, id: `cell-${first}` }))).toEqual([
    { lesson: AMBIGUOUS_CELL.lesson, id: AMBIGUOUS_CELL.id },
  ])
})
