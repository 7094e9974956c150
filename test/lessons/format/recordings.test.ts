/** Tests what a student is told if the recordings in a handout are damaged or missing. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { toPool } from '../../../src/core/base/views/pool.ts'
import { loadLessonsOf } from '../../../src/lessons/format/course/course.ts'
import { readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

const HANDOUT = join(import.meta.dirname, '../../compatible/sixth/handout')
const PATH = 'lessons/recordings/tickets.json'
const OTHERS = ['first-faults', 'example']
const ORIGINAL = readFileSync(join(HANDOUT, PATH), 'utf8')

/** Loads a copy of the handout in which the recordings have this text, and which lacks the `removed` files. */
function load(text: string, ...removed: string[]) {
  const folder = scratch()
  cpSync(HANDOUT, folder, { recursive: true })
  writeFileSync(join(folder, PATH), text)
  for (const path of removed) rmSync(join(folder, path))
  const { lessons, problems } = loadLessonsOf(readCourseFolder(folder))
  return { ids: lessons.map(({ id }) => id), problems: problems.map(({ message }) => message) }
}

const refused = (state: string) => ({
  ids: OTHERS,
  problems: [`41-tickets.md:1: ${PATH} is ${state}; get a fresh copy of the handout`],
})
const withCells = (cells: unknown): string =>
  JSON.stringify(toPool({ schemaVersion: 1, protocols: [], challenges: [], cells }))

test.each([
  '[{',
  '{}',
  '[1,{"schemaVersion":0}]',
  withCells([null]),
  withCells([{ id: 'run', source: '', state: null, variants: {} }]),
])('%s is reported as damaged, even without the record of the handout', (text) => {
  expect(load(text)).toEqual(refused('damaged'))
  expect(load(text, 'handout.json')).toEqual(refused('damaged'))
})

test('damage deep inside a figure is reported', () => {
  expect(load(ORIGINAL.replace('"scenes"', '"scones"'))).toEqual(refused('damaged'))
})

test('a missing file is reported', () => {
  expect(load(ORIGINAL, PATH)).toEqual(refused('missing'))
})

test('a formatter or a checkout on Windows does no damage', () => {
  const formatted = JSON.stringify(JSON.parse(ORIGINAL), null, 2).replaceAll('\n', '\r\n')
  expect(load(formatted)).toEqual({ ids: [...OTHERS, 'tickets'], problems: [] })
  expect(load(ORIGINAL, 'handout.json')).toEqual({ ids: [...OTHERS, 'tickets'], problems: [] })
})
