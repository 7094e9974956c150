/** Compares what an earlier release printed with today's output. Its diagrams may be drawn differently, so only their notes count. */
import { expect } from 'vitest'

const isDrawn = (line: string): boolean => /[●✓✗○↻]/.test(line) && /^ {2,}/.test(line) && /│|─/.test(line)
const wordsOf = (line: string): string => line.replace(/[│╌]/g, ' ').replace(/\s+/g, ' ').trim()

export function expectLines(out: string, said: readonly string[]): void {
  expect(out.split('\n').map(wordsOf)).toEqual(
    expect.arrayContaining(said.filter((line) => !isDrawn(line)).map(wordsOf)),
  )
  const countArrows = (text: string): number => text.match(/[▶◀]│|│[▶◀]/g)?.length ?? 0
  expect(countArrows(out)).toBeGreaterThanOrEqual(countArrows(said.join('\n')))
}
