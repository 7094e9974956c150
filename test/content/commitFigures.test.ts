/** Checks that the figures of two-phase commit show what their sentences say, on a terminal of 80 by 24. */
// @module-tag full
import { expect, test } from 'vitest'
import { readLessons } from '../../cli/course/readLessons.ts'
import { windowLines } from '../../cli/lines/algorithm/cardWindow.ts'
import { cardOf, playedCard } from '../../cli/lines/algorithm/figureCard.ts'
import { once } from '../../src/core/base/once.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { type PlayedFigure, playedFigures, screenAt } from './figureFlaws.ts'

const figures = once(() => playedFigures(readLessons().lessons.find(({ id }) => id === 'two-phase-commit')!))

function find(id: string): PlayedFigure {
  return figures().find(({ figure, run }) => figure.cell.id === id && !run.varied)!
}

function screen(id: string, step: number, height?: number): string {
  return screenAt(find(id), step, height).join('\n')
}

test('each vote takes one row, and each value stands to the right of its lane', () => {
  expect(screen('happy', 5).match(/yes─/g)).toHaveLength(2)
  expect(screen('happy', 5).match(/■ on disk: prepared, in doubt/g)).toHaveLength(2)
})

test('a figure quotes no card that the reader has yet to meet, and its table waits for the last step', () => {
  expect(screen('happy', 3)).not.toMatch(/▌|forced writes/)
  expect(screen('happy', 5)).toContain('forced writes')
})

test('an abridged diagram keeps the restart and the last message, and explains its sign', () => {
  expect(screen('lost-decision', 6, 17)).toMatch(/⋮ omitted.*↻ restart.*●──abort/s)
})

test('a short strip has the outcome of each block, which is never just an fsync', () => {
  const { figure, run } = find('lost-decision')
  const strip = (step: number, rows: number): string =>
    windowLines(playedCard(cardOf(figure, run)!, run, step), 78, rows)
      .map(lineText)
      .join('\n')
  expect(strip(5, 4)).toMatch(/▌17.*▌24.*▌25/s)
  expect(strip(6, 2)).toContain('▌28')
})
