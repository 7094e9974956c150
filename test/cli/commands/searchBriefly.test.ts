/** A search on the main thread either gives the kernel's result or leaves the work to the kernel. */
// @module-tag full
// isolated: stops the clock, so that a busy machine doesn't make a small search too long
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { searchBriefly } from '../../../cli/commands/run/searchBriefly.ts'
import { newSession } from '../../../cli/course/kernels/newSession.ts'

beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => vi.restoreAllMocks())

test.each([
  [['cluster two-phase-lamport', ''], 'explore AC1', 'held'],
  [['cluster two-phase-lamport'], 'explore SomeCommit timeouts=0', 'broken'],
])('a small search has the result of an unlimited one: %s', (setup, search, kind) => {
  const session = newSession()
  for (const line of setup) session.execute(line)
  const result = searchBriefly(setup, search)
  expect(result.verdicts[0].kind).toBe(kind)
  expect(result).toEqual(session.execute(search))
})

test.each([
  ['has many states', ['cluster two-phase-lamport tm rm1 rm2 rm3 rm4 rm5'], 'explore AC1 timeouts=any'],
  ['follows a command that may take long', ['cluster two-phase-lamport', 'run 1s'], 'explore AC1'],
  ['is invalid', ['cluster two-phase-lamport'], 'explore AC1 crashes=some'],
])('a search that %s is left to the kernel', (_, setup, search) => {
  expect(searchBriefly(setup, search)).toBeNull()
})

test('a search that takes long is left to the kernel', () => {
  performance.now.mockReturnValueOnce(0).mockReturnValue(1000)
  expect(searchBriefly(['cluster two-phase-lamport'], 'explore AC1')).toBeNull()
})
