/** Tests the diagram of a failure. */

import { expect, test } from 'vitest'
import { drawnSteps } from '../../../cli/lines/exercise/drawnSteps.ts'
import { stepTimeline } from '../../../cli/lines/exercise/stepTimeline.ts'
import { lineText, type TimelineRow } from '../../../src/core/base/views/view.ts'
import { withMarkedFields } from '../../../src/exercises/excerpt/withMarkedFields.ts'

test('a long message type is continued at a capital, and not inside a word', () => {
  const what = { kind: 'message', from: 'n2', to: 'n1', text: 'AppendResult T1', fate: 'delivered' }
  const view = { kind: 'timeline', lanes: ['n1', 'n2'], rows: [{ label: '1', step: 0, what }] }
  const focus = { wrong: 1, handler: 1, node: 'n1', width: 20, height: 5 }
  const text = stepTimeline(view, drawnSteps(view, 1), focus).map(lineText).join('\n')
  expect(text).toMatch(/─Append─.*\n +Result T1$/)
})

test('a crash is drawn with all that it lost, or named if it has no room', () => {
  const ping = (text: string) => [{ kind: 'message', from: 'n2', to: 'n1', text, fate: 'delivered' }]
  const crash = [
    { kind: 'mark', lane: 'n1', mark: 'crash', text: 'crash' },
    { kind: 'note', about: 'disk', text: 'not on the disk of n1: phase t1=prepared, phase t2=prepared' },
  ]
  const rows = [crash, ...[...'abcdefghij'].map(ping)].flatMap((own, step) =>
    own.map((what) => ({ label: String(step + 1), step, what })),
  )
  const view = { kind: 'timeline', lanes: ['n1', 'n2'], rows }
  const focus = { wrong: 11, handler: 11, node: 'n1', width: 30 }
  const drawn = (height: number) =>
    stepTimeline(view, drawnSteps(view, 11), { ...focus, height })
      .map(lineText)
      .join('\n')
  expect(drawn(7)).toMatch(/crash.*not on the disk.*t1=prepared.*t2=prepared/s)
  expect(drawn(4)).toContain('steps, n1 crashes')
})

test('a continued label and a remark are recognized however their rows are worded', () => {
  const mark = { kind: 'mark', lane: 'n1', text: 'reworded' } as const
  const events: TimelineRow['what'][] = [
    { kind: 'message', from: 'n1', to: 'n2', text: 'vote', fate: 'sent' },
    { ...mark, mark: 'log', continuation: 'term=2' },
    { ...mark, mark: 'throw', remark: 'too early' },
  ]
  const rows = events.map((what) => ({ label: '', step: 0, what }))
  const view = { kind: 'timeline', lanes: ['n1', 'n2'], rows } as const
  const focus = { wrong: 1, handler: 1, node: 'n1', width: 60, height: 5 }
  const text = stepTimeline(view, drawnSteps(view, 1), focus).map(lineText).join('\n')
  expect(text).toMatch(/vote term=2.*\n.*✗ too early/)
})

test('a lost write is drawn with its crash and its outcome, and steps without a row are counted', () => {
  const ping = (text: string) => [{ kind: 'message', from: 'n2', to: 'n1', text, fate: 'delivered' }]
  const crash = [
    { kind: 'mark', lane: 'n1', mark: 'crash', text: 'crash' },
    { kind: 'note', about: 'disk', text: 'not on the disk of n1: ledger o1' },
  ]
  const rows = [...['first', 'a', 'b'].map(ping), crash, ...['c', 'd', 'second'].map(ping)].flatMap(
    (own, step) => own.map((what) => ({ label: String(step + 1), step, what })),
  )
  const view = { kind: 'timeline', lanes: ['n1', 'n2'], rows }
  const focus = { wrong: 1, handler: 1, node: 'n1', width: 30 }
  const drawn = (height: number) => stepTimeline(view, drawnSteps(view, 1), { ...focus, height })
  expect(drawn(6).map(lineText).join('\n')).toMatch(/first.*crash.*ledger o1.*second/s)
  expect([6, 8].map((height) => drawn(height).map(lineText).join().includes('steps'))).toEqual([false, true])
})

test('the marked step shows every field of its message, even if that never arrives', () => {
  const what = { kind: 'message', from: 'shop', to: 'bank', text: 'add', fate: 'delivered' }
  const view = { kind: 'timeline', lanes: ['shop', 'bank'], rows: [{ label: '1', step: 0, what }] }
  const textsWith = (sent) =>
    withMarkedFields(view, { scene: { sent }, trace: { wrongStep: 1 } }).rows.map((row) => row.what.text)
  expect(textsWith({ from: 'bank', to: 'shop', text: 'added total=0' })).toEqual([
    'add',
    'sends added total=0 to shop',
  ])
  expect(textsWith({ from: 'shop', to: 'bank', text: 'add id=o1' })).toEqual(['add id=o1'])
})

test("a note about a disk is beside its node's lane, and the last step shows the vote that never arrives", () => {
  const prepare = { kind: 'message', from: 'tm', to: 'rm1', text: 'prepare', fate: 'received' }
  const rows = [
    { label: '1', step: 0, what: prepare },
    { label: '', step: 0, what: { kind: 'note', about: 'disk', text: 'no sync' } },
    { label: '2', step: 1, what: prepare },
  ]
  const check = { scene: { lastSent: { from: 'rm1', to: 'tm', text: 'no' } }, trace: { wrongStep: 1 } }
  const view = withMarkedFields({ kind: 'timeline', lanes: ['tm', 'rm1'], rows }, check)
  const focus = { wrong: 1, handler: 1, node: 'rm1', width: 80, height: 9 }
  const text = stepTimeline(view, drawnSteps(view, 1), focus).map(lineText).join('\n')
  expect(text).toMatch(/│ +│ no sync.*\n.*\n.*■ sends no to tm/)
})

test('a missing sync is as prominent as its step, and a crash names what it lost', () => {
  const events = [
    [
      { kind: 'message', from: 'n2', to: 'n1', text: 'add', fate: 'delivered' },
      { kind: 'note', about: 'disk', text: 'too early' },
    ],
    [
      { kind: 'mark', lane: 'n1', mark: 'crash', text: 'crash' },
      { kind: 'note', about: 'disk', text: 'for replay', lostWrites: 'x=1' },
    ],
  ]
  const rows = events.flatMap((own, step) => own.map((what) => ({ label: String(step + 1), step, what })))
  const view = { kind: 'timeline', lanes: ['n1', 'n2'], rows }
  const focus = { wrong: 1, handler: 1, node: 'n1', width: 70, height: 9 }
  const spans = stepTimeline(view, drawnSteps(view, 1), focus).flat()
  expect(spans.find(({ text }) => text.includes('too early')).tone).toBe('bad')
  expect(lineText(spans)).toContain('“x=1”')
})
