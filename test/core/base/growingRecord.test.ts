/** Tests `GrowingRecord` against a plain map that is copied on every update. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { canonicalText, sameCanonical } from '../../../src/core/base/canonical.ts'
import {
  entriesOf,
  findEntry,
  type GrowingRecord,
  growingRecord,
  lookUp,
  withValue,
} from '../../../src/core/base/growingRecord.ts'

const aKey = fc.oneof(
  fc.nat(300).map((n) => `t${n}`),
  fc.nat(20).map(String),
  fc.constantFrom('', '__proto__', 'constructor', 'ä', 'a b'),
)
const changes = fc.array(fc.tuple(aKey, fc.nat(3)), { size: 'max', maxLength: 400 })

test('every version has the same entries and canonical text as a plain record', { tags: 'full' }, () => {
  fc.assert(
    fc.property(changes, fc.nat(), (all, seed) => {
      const at = all.length === 0 ? 0 : seed % all.length
      let plain = new Map<string, number>()
      let growing = growingRecord<number>()
      let snapshot: readonly [ReadonlyMap<string, number>, GrowingRecord<number>] = [plain, growing]
      for (const [i, [key, value]] of all.entries()) {
        plain = new Map(plain).set(key, value)
        growing = withValue(growing, key, value)
        if (i === at) snapshot = [plain, growing]
      }
      for (const [expected, record] of [snapshot, [plain, growing] as const]) {
        expect(Object.fromEntries(entriesOf(record))).toEqual(Object.fromEntries(expected))
        expect(canonicalText({ record })).toBe(canonicalText({ record: Object.fromEntries(expected) }))
        for (const [key] of all) expect(lookUp(record, key)).toBe(expected.get(key))
        expect(lookUp(record, 'nowhere')).toBeUndefined()
        expect(findEntry(record, (value) => value === 3)?.[1]).toBe(
          [...expected.values()].find((v) => v === 3),
        )
      }
    }),
    { numRuns: 200 },
  )
})

test('equality ignores insertion order and survives structured cloning', () => {
  const keys = Array.from({ length: 500 }, (_, i) => `t${i}`)
  const [one, other] = [keys, keys.toReversed()].map((order) =>
    order.reduce((record, key) => withValue(record, key, key.length), growingRecord<number>()),
  )
  expect(sameCanonical(one, other)).toBe(true)
  expect(sameCanonical(one, withValue(other!, 't3', 0))).toBe(false)
  expect(canonicalText(structuredClone(one))).toBe(canonicalText(other))
})
