/** Tests what a long search writes to standard error when there is no terminal. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { ProgressMeter } from '../../../cli/commands/run/progressMeter.ts'

/** Returns what a search has written after reporting its progress once a second. */
function watch(seconds: number, more = {}): string[] {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const written: string[] = []
  const meter = new ProgressMeter({ interactive: false, err: (text: string) => written.push(text) })
  for (let second = 1; second <= seconds; second++) {
    vi.advanceTimersByTime(1000)
    meter.show({ kind: 'explore', worlds: second, depth: 1, ...more })
  }
  meter.clear()
  return written
}

test('it writes a plain line every half minute', () => {
  expect(watch(70)).toEqual([
    expect.stringMatching(/^exploring +30 states.*\n$/),
    expect.stringContaining('60 states'),
  ])
})

test('it names a growing field once, unless the search ends at once', () => {
  expect(watch(1, { growing: 'bob.balance' })).toEqual([])
  expect(watch(9, { growing: 'bob.balance' })).toEqual([expect.stringMatching(/^bob.balance keeps growing/)])
})
