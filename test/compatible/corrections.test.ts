/** Checks that the upgrade notes mention every difference from a release that the slow tests accept. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import {
  CORRECTED_CELLS,
  STRICTER_EXERCISES,
  STRICTER_SINCE_1_0,
  STRICTER_SINCE_1_1,
  STRICTER_SINCE_1_2,
  STRICTER_SINCE_1_3,
  STRICTER_SINCE_1_4,
  STRICTER_SINCE_1_5,
} from './corrections.ts'

const notes = readFileSync(join(packageRoot(), 'cli/UPGRADING.md'), 'utf8')

const readSection = (heading) => notes.split(/^#+ /m).find((section) => section.startsWith(`${heading}\n`))
const listNames = (text) => [...text.matchAll(/`([^`]+)`/g)].map(([, name]) => name)

test('the notes name every corrected command and protocol', () => {
  const listed = listNames(readSection('Recordings from before 1.0'))
  expect(Object.keys(CORRECTED_CELLS).filter((key) => !listed.includes(key))).toEqual([])
})

test('the notes list each stricter exercise once, under its latest release', () => {
  const stricterIn = [
    ['1.0', Object.keys(STRICTER_EXERCISES)],
    ['1.1', STRICTER_SINCE_1_0],
    ['1.2', STRICTER_SINCE_1_1],
    ['1.3', STRICTER_SINCE_1_2],
    ['1.4', STRICTER_SINCE_1_3],
    ['1.5', STRICTER_SINCE_1_4],
    ['2.0', STRICTER_SINCE_1_5],
  ]
  const latest = new Map(stricterIn.flatMap(([release, ids]) => ids.map((id) => [id, release])))
  const listed = [...readSection('Stricter exercises').matchAll(/^\| (\d\.\d+) \|(.*)/gm)].flatMap(
    ([, release, row]) => listNames(row).map((id) => [id, release]),
  )
  expect(listed.sort()).toEqual([...latest].sort())
})
