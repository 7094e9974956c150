/** Tests that neither an in-doubt participant nor a coordinator without a record may assume a commit. */
import { expect, test } from 'vitest'
import { twoPhaseCommit } from '../../../src/protocols/commit/twoPhaseCommit.ts'
import { lead, reading, searched } from '../stories.ts'

const begin = {
  kind: 'request',
  client: 'client',
  to: 'tm',
  body: { type: 'begin', tx: 't1', row: 'a' },
} as const

/**
 * The model has two participants with arbitrary votes, one timeout, and a network that may reorder messages
 * and discards refused ones. The step counts come from this implementation, not from an outside source.
 */
test.each([
  ['inDoubt=commit', 4, 0],
  ['unknown=commit', 4, 1],
])('%s violates AC1 in %i steps with %i crashes', (flaw, steps, crashes) => {
  const found = (flaws: string[], maxCrashes: number) => {
    const model = reading(twoPhaseCommit, flaws, { params: { votes: 'any' } })
    return searched(model, 'AC1', {
      from: lead(model, [begin]),
      budgets: { timeouts: 1, crashes: maxCrashes },
    })
  }
  expect(found([flaw], crashes)).toBe(`broken in ${steps}`)
  expect(found([], crashes)).toBe('held')
  if (crashes > 0) expect(found([flaw], crashes - 1)).toBe('held')
})
