/** Tests how the record of a race shows values. */
import { expect, test } from 'vitest'
import { quoteValue } from '../../../src/core/app/replay/describeCall.ts'

test('a very long value is shown by its ends and the length of its padding', () => {
  expect(quoteValue(`sku${'-'.repeat(4200)}1`)).toBe("'sku---…(4200)1'")
})
