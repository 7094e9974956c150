/** Tests the shareable check report, and the layout of passing and narrow reports. */
import { expect, test } from 'vitest'
import { reportLines } from '../../../cli/lines/exercise/report.ts'
import { SHARE_WIDTH, shareText } from '../../../cli/lines/exercise/share.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { EXERCISE, reportOf } from '../fakes.ts'

const VERSIONS = 'splitbrain 0.1.0, Node 24.1.0, linux'

test('a shared failure includes its trace, token, seed and versions', () => {
  const report = reportOf(false)
  const text = shareText(report, EXERCISE, VERSIONS)
  for (const part of [
    '1 of 3 held',
    '✗ a yes vote survives a crash',
    'rm1 came back with nothing',
    '✗ crash',
    'seed 1',
    VERSIONS,
  ])
    expect(text).toContain(part)
  const { trace } = report.checks.find((check) => check.trace !== null)!
  expect(text).toContain(`\nnpx --no-install splitbrain debug ${trace!.token}\n`)
  expect(text).not.toContain('Scenario files')
  expect(text).not.toContain('\u001b')
})

test('no line is wider than 72 columns except the replay command', () => {
  for (const passed of [true, false])
    for (const line of shareText(reportOf(passed), EXERCISE, VERSIONS).split('\n'))
      if (!line.startsWith('npx --no-install splitbrain debug'))
        expect(textWidth(line)).toBeLessThanOrEqual(SHARE_WIDTH)
})

test('a pass lists what was not shown and compares the cost with the reference', () => {
  const report = reportOf(true)
  const [first, ...others] = report.checks
  const reference = { messages: 11, syncs: 7, how: 'a prepare, a vote and a decision for each' }
  const options = {
    width: 80,
    ascii: false,
    aloud: false,
    hints: 0,
    brief: false,
    keys: false,
    exercise: EXERCISE,
    next: [],
  }
  const render = (cost: CheckReport['checks'][number]['cost'], of = reference): string => {
    const checks = [{ ...first!, reference: of, cost }, ...others]
    return reportLines({ ...report, checks }, options)
      .map(lineText)
      .join('\n')
  }
  const text = render({ messages: 14, syncs: 7 })
  expect(text).toContain('Untested   two coordinators at once')
  expect(text.replace(/\s+/g, ' ')).toContain(
    '11 messages and 7 forced writes: a prepare, a vote and a decision for each. Yours: 14 messages and 7 forced writes. Which of yours can be left out',
  )
  expect(render({ messages: 11, syncs: 7 })).toContain('11 messages and 7 forced writes, the same as yours')
  expect(render({ messages: 11, syncs: 7 })).not.toContain('can be left out')
  expect(render({ messages: 3, syncs: 0 }, { ...reference, syncs: 0 })).not.toContain('forced')
})

test('a narrow report wraps text to the full width', () => {
  const options = {
    width: 36,
    ascii: false,
    aloud: false,
    hints: 1,
    brief: true,
    keys: true,
    exercise: EXERCISE,
    next: [],
  }
  const lines = reportLines(reportOf(false), options).map(lineText)
  expect(lines).toContain('Scenario files       worth no points')
  expect(lines).toContain('  Expected: After its restart rm1')
  expect(lines).toContain('    still knows that it voted yes')
  for (const line of lines) expect(textWidth(line), line).toBeLessThanOrEqual(36)
})
