// isolated: the sandbox locks down the process
// @module-tag full
/** `npm run test:slow -- appOracle` tries more seeds. */
import { expect, test } from 'vitest'
import { findHiddenViolations } from './unrelatedCode.ts'

test.each(Array.from({ length: 12 }, (_, i) => i + 1))(
  'an unrelated TTL, clock reading or row hides no violation, with the seed %i',
  async (seed) => {
    expect(await findHiddenViolations(seed)).toEqual([])
  },
)
