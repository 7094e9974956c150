/** Tests how the course's figures draw late messages, waits and logs on a screen. */
// @module-tag full
import { expect, test } from 'vitest'
import { findLesson } from '../../cli/course/readLessons.ts'
import { lastScreen, recordMainFigures } from './figureLayout.ts'

function drawFigure(lesson: string, id: string): string {
  const played = recordMainFigures(findLesson(lesson)).find(({ figure }) => figure.cell.id === id)!
  return lastScreen(played, 'player').join('\n')
}

test('an overtaken message stays on its rail, and never arrives', () => {
  const screen = drawFigure('order', 'chat')
  expect(screen).toMatch(/●─+question─+▶┼─+╮ +│\n.*answer─+┆─▶│\n.*┆ \[!\]/)
  expect(screen).not.toContain('╰')
})

test("a late message's label covers no lane", () => {
  expect(drawFigure('order', 'causal')).toMatch(/│ +│ +╰─▶│ post question/)
})

test('the later copy is the duplicate, and idle lanes are left out on request', () => {
  const screen = drawFigure('raft-log', 'applied-twice')
  expect(screen.match(/x=2|\(duplicate\)/)![0]).toBe('x=2')
  expect(screen).toContain('(duplicate) ╰')
  expect(screen).toMatch(/^ +ann +n1 *$/m)
})

test('a wait for a timer is rounded', () => {
  expect(drawFigure('first-faults', 'lost-answer')).toMatch(/╌ about 100 ms/)
})

test('square brackets mean committed, and conflicting commits are marked', () => {
  expect(drawFigure('raft-log', 'diverged')).toMatch(/n1 .*\[a\] +\(b\) +\(c\)/)
  expect(drawFigure('raft-log', 'no-gap')).toMatch(/n1 .*\[a\] +\[b\] ≠ +\[c\] ≠ +\[z\]$/m)
})
