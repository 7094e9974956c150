/** Tests that a screen words a figure without notation, while print keeps it. */
// @module-tag full
import { expect, test } from 'vitest'
import { findLesson } from '../../cli/course/readLessons.ts'
import { damageLines } from '../../cli/lines/figure/figureLines.ts'
import { printedLines } from '../../cli/lines/lesson/figureCell.ts'
import { type CurveView, lineText } from '../../src/core/base/views/view.ts'
import { viewText } from '../../src/core/draw/text.ts'
import { lastScreen, recordMainFigures } from './figureLayout.ts'

const figureOf = (lesson: string, id: string) =>
  recordMainFigures(findLesson(lesson)).find(({ figure }) => figure.cell.id === id)!

test("a screen names each entry's index and term, and print keeps the short form", () => {
  const played = figureOf('raft-log', 'diverged')
  expect(lastScreen(played, 'page').join('\n')).toMatch(
    /index 1 index 2.*\nn1 +follower \(term 3\) +\[a\] +\(b\) +\(c\)\n +term 1 +term 1 +term 1\n/,
  )
  const printed = printedLines(played.figure, played.run, 80, true).lines.map(lineText)
  expect(printed.join('\n')).toMatch(/follower \(term 3\) +\[1 a\] \(1 b\)/)
})

test("the author's words for what holds don't cover a learner's edit", () => {
  const { figure, run } = figureOf('first-faults', 'remembered')
  const verdict = (own: 'changed' | null): string =>
    damageLines({ ...figure, cell: { ...figure.cell, own } }, run, run.steps.length, 200, false)
      .map(lineText)
      .join()
  expect(verdict(null)).toBe('✓ Holds in this run: Ann is charged exactly once')
  expect(verdict('changed')).toContain('and 1 other property')
})

test('a chart names its lines in place, unless one of them has no room', () => {
  const axis = { name: '', from: null, to: null }
  const chart = (...levels: number[]): CurveView => ({
    kind: 'curve',
    title: '',
    x: axis,
    y: axis,
    namesLines: true,
    series: levels.map((y, i) => ({
      name: `line${i}`,
      points: Array.from({ length: 20 }, (_, x) => [x, y]),
    })),
  })
  expect(viewText(chart(10, 2))).toMatch(/[│┤] +line0.*[│┤] +line1/s)
  expect(viewText(chart(10, 10))).toContain('A line0  B line1')
})
