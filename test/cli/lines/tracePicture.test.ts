/** Tests that a trace diagram merges repeated events, and never folds a late message away. */
import { describe, expect, test } from 'vitest'
import { drawnSteps } from '../../../cli/lines/exercise/drawnSteps.ts'
import { stepTimeline } from '../../../cli/lines/exercise/stepTimeline.ts'
import { tracePicture } from '../../../cli/lines/trace/tracePicture.ts'
import { lineText, type TimelineRow } from '../../../src/core/base/views/view.ts'
import { foldedUpTo } from '../../../src/core/draw/timeline/lateSteps.ts'

const rowsOf = (...what: readonly TimelineRow['what'][]): readonly TimelineRow[] =>
  what.map((one, step) => ({ label: String(step + 1), step, what: one }))

const fire = (lane: string) => ({ kind: 'mark', lane, mark: 'timer', text: 'again' }) as const
const ask = (fate: 'received' | 'lost') =>
  ({ kind: 'message', from: 'a', to: 'b', text: 'ask', fate }) as const

function picture(rows: readonly TimelineRow[]): readonly string[] {
  const lines = tracePicture(
    { kind: 'timeline', lanes: ['a', 'b'], rows },
    { width: 80, ascii: true, aloud: false },
  )
  return lines.slice(1).map((line) => lineText(line).trim())
}

test('repeated timers and messages are merged into one row', () => {
  const rows = rowsOf(fire('a'), fire('a'), fire('a'), ask('lost'), ask('lost'), ask('lost'), ask('received'))
  const [timer, lost, received, ...others] = picture(rows)
  expect(timer).toMatch(/^1 .*again x3/)
  expect(lost).toMatch(/^4 .*ask x3/)
  expect(received).toMatch(/^7 .*ask-/)
  expect(others).toEqual([])
})

test('two repeats are not merged, and neither are timers of different nodes', () => {
  expect(picture(rowsOf(fire('a'), fire('a'), ask('received')))).toHaveLength(3)
  expect(picture(rowsOf(fire('a'), fire('b'), fire('a'), fire('b')))).toHaveLength(4)
})

test('a long trace with many clients shows its last steps, in as many lanes as fit', () => {
  const clients = Array.from({ length: 24 }, (_, i) => `c${i + 1}`)
  const requests = Array.from({ length: 600 }, (_, i) => ({ ...ask('received'), from: clients[i % 24]! }))
  const view = { kind: 'timeline', lanes: [...clients, 'b'], rows: rowsOf(...requests) } as const
  const lines = tracePicture(view, { width: 80, ascii: true, aloud: false, rows: 28 }).map(lineText)
  expect(lines.length).toBeLessThanOrEqual(28)
  expect(lines[0]!.trim().split(/ +/).length).toBeLessThanOrEqual(9)
  expect(lines[1]).toMatch(/^1 to \d+ +ask x\d+$/)
  expect(lines.at(-1)).toMatch(/^ +600 .*ask/)
})

describe('a long trace with a late message near its start', () => {
  const rows = rowsOf(...Array.from({ length: 60 }, (_, i) => ({ ...ask('received'), text: `ask${i + 1}` })))
  const late = { label: '', step: 12, what: { kind: 'note', text: 'late: sent at step 2', about: 'late' } }
  const view = { kind: 'timeline', lanes: ['a', 'b'], rows: rows.toSpliced(13, 0, late) } as const

  test.each([60, 45])('is printed with that message, the wrong step %i and the last', (wrongStep) => {
    const lines = tracePicture(view, { width: 80, ascii: true, aloud: false, rows: 28, wrongStep })
    const text = lines.map(lineText).join('\n')
    expect(lines).toHaveLength(28)
    expect(text).toMatch(/1 to 12 .*\n +13 .*ask13.*\n +-+ late: sent at step 2.*\n +14 to \d+ /)
    expect(text).toMatch(new RegExp(`^> +${wrongStep} .*ask${wrongStep}`, 'm'))
    expect(text).toMatch(/ask60.*$/)
  })

  test('shows it on the exercise screen, or counts it if there is no room', () => {
    const pane = (height: number): string => {
      const focus = { wrong: 60, handler: 60, node: 'b', width: 30, height }
      return stepTimeline(view, drawnSteps(view, 60), focus).map(lineText).join('\n')
    }
    expect(pane(7)).toMatch(/ask13.*\n +late: sent at step 2/)
    expect(pane(3)).toContain('59 steps, 1 late')
  })

  test('keeps it among the rows that the website draws', () => {
    const texts = foldedUpTo(view, 50, 2).rows.map(({ what }) => what.text)
    expect(texts).toEqual(['… 12 steps', 'ask13', 'late: sent at step 2', '… 35 steps', 'ask49', 'ask50'])
  })
})

test('a step that the text names is never folded', () => {
  const rows = rowsOf(...Array.from({ length: 60 }, (_, i) => ({ ...ask('received'), text: `ask${i + 1}` })))
  const view = { kind: 'timeline', lanes: ['a', 'b'], rows } as const
  const printed = tracePicture(view, {
    width: 80,
    ascii: true,
    aloud: false,
    rows: 12,
    wrongStep: 55,
    pinned: [21],
  })
  const focus = { wrong: 55, named: 21, handler: 55, node: 'b', width: 40, height: 8 }
  for (const lines of [printed, stepTimeline(view, drawnSteps(view, 55, [21]), focus)])
    expect(lines.map(lineText).join('\n')).toMatch(/^ *21 .*ask21/m)
  expect(foldedUpTo(view, 55, 12, [21]).rows).toContain(rows[20])
})
