/** Tests which recorded picture the course map's preview shows, and how it is made to fit. */
import { expect, test } from 'vitest'
import { lessonPicture } from '../../../cli/lines/map/lessonPicture.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import type { Cell, Lesson } from '../../../src/lessons/format/lesson.ts'

function shown(what: string, ...rows: string[]): Cell {
  const commands = [{ text: `show ${what}`, line: 1 }]
  return { kind: 'scenario', id: what, source: '', line: 1, own: null, commands, expected: rows.join('\n') }
}

function pictureOf(cells: readonly Cell[], width: number, height = 8) {
  const parts = cells.map((cell) => ({ kind: 'cell' as const, cell, line: 1 }))
  const front = { id: 'a', number: '01', title: 'A', unit: 'A', minutes: 1, file: '01-a.md' }
  const lesson: Lesson = { ...front, needs: [], exercises: [], sources: [], parts }
  return lessonPicture(lesson, width, height)
}

const BOARD = shown(
  'cluster',
  '                   1    2',
  '★ n1 leader T2    [1 a](2 b)',
  '● n2 follower T2  [1 a]      ◀ 1',
  '[term entry] committed   (term entry) not committed   ◀ incoming messages',
)

const TIMELINE = shown(
  'timeline',
  '          ann             shop            bank',
  '  1 ms    ●──pay─────────▶│               │',
  '  2 ms    │               ●──add─────────▶│',
  '  3 ms    │◀──────────────┼───────────ok──●',
)

test('prefers a cluster picture, without its legend and in color', () => {
  const picture = pictureOf([TIMELINE, BOARD], 28)
  expect(picture.map(lineText).slice(1)).toEqual(['★ n1 leader T2    [1 a](2 b)', '● n2 follower T2  [1 a]'])
  expect(picture[1]).toContainEqual({ text: '★ n1', tone: 'lead' })
})

test("moves a timeline's lanes together, but never cuts a label", () => {
  expect(pictureOf([TIMELINE, BOARD], 20).map(lineText)).toEqual([
    'ann     shop    bank',
    '●──pay─▶│       │',
    '│       ●──add─▶│',
    '│◀──────┼────ok─●',
  ])
  expect(pictureOf([TIMELINE, BOARD], 14)).toEqual([])
  expect(pictureOf([TIMELINE, BOARD], 40, 2)).toEqual([])
})

test("doesn't give away the answer to a prediction", () => {
  const predict: Cell = { kind: 'predict', id: 'p', source: '', line: 1, question: '?', answers: [] }
  expect(pictureOf([predict, BOARD], 40)).toEqual([])
})
