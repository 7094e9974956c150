/** Checks that the manual explains every difference from a release that the slow tests accept. */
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
} from './corrections.ts'

const manual = readFileSync(join(packageRoot(), 'cli/UPGRADING.md'), 'utf8')

function linesUnder(...headings: string[]): string[] {
  return manual
    .split(/^#+ /m)
    .filter((section) => headings.some((heading) => section.startsWith(`${heading}\n`)))
    .flatMap((section) => section.split('\n'))
}

const namesIn = (text: string): string[] => [...text.matchAll(/`([^`]+)`/g)].map(([, name]) => name!)

/** Returns the names in the first column of the tables below these headings, for rows without an empty cell. */
function namesUnder(...headings: string[]): string[] {
  return linesUnder(...headings)
    .filter((line) => line.startsWith('| ') && !/\|\s*\|/.test(line))
    .flatMap((row) => namesIn(row.split('|')[1]!))
}

const listedUnder = (heading: string): Set<string> => new Set(linesUnder(heading).flatMap(namesIn))

test('every corrected command and protocol has a row in the manual', () => {
  const listed = namesUnder('A verdict has changed', 'Corrected protocols')
  expect(Object.keys(CORRECTED_CELLS).filter((key) => !listed.includes(key))).toEqual([])
})

test('the manual lists exactly the exercises whose released solution fails', () => {
  expect(namesUnder('Bugs of earlier solutions').sort()).toEqual(Object.keys(STRICTER_EXERCISES).sort())
})

test('the manual lists exactly the exercises that have become stricter since 1.0.0', () => {
  expect(listedUnder('Stricter exercises')).toEqual(new Set(STRICTER_SINCE_1_0))
})

test('the manual lists exactly the exercises that have become stricter since 1.1.0', () => {
  expect(listedUnder('Exercises that are stricter than in 1.1.0')).toEqual(new Set(STRICTER_SINCE_1_1))
})

test('the manual lists exactly the exercises that have become stricter since 1.2.0', () => {
  expect(listedUnder('Exercises that are stricter than in 1.2.0')).toEqual(new Set(STRICTER_SINCE_1_2))
})

test('the manual lists exactly the exercises that have become stricter since 1.3.0', () => {
  expect(namesUnder('Exercises that are stricter than in 1.3.0').sort()).toEqual(STRICTER_SINCE_1_3)
})
