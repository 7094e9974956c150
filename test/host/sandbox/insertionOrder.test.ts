/** Tests that the order of any state survives the engine's sorting. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { canonical, type Value } from '../../../src/core/base/canonical.ts'
import { withoutHiddenFields } from '../../../src/core/node/hiddenField.ts'
import { copyState } from '../../../src/host/sandbox/copyData.ts'
import { noteOrder, restoreOrder } from '../../../src/host/sandbox/insertionOrder.ts'

const key = fc.constantFrom('', 'a', 'b', 'c', '2', '10', 'constructor')
const { state } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(key, fc.nat(12), fc.constant(null)),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.array(tie('value'), { maxLength: 3 }).map((members) => new Set(members)),
    tie('state'),
  ),
  state: fc.oneof(
    fc.array(fc.tuple(key, tie('value')), { maxLength: 3 }).map((entries) => Object.fromEntries(entries)),
    fc.array(fc.tuple(tie('value'), tie('value')), { maxLength: 3 }).map((entries) => new Map(entries)),
  ),
})) as { state: fc.Arbitrary<Value> }

/** Turns every collection into an array, because `toEqual` ignores the order of the others. */
function listed(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  const parts = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value)
  return [Object.prototype.toString.call(value), ...parts.map(listed)]
}

test('a state comes back in its own order, and shows no trace of that', { tags: 'full' }, () => {
  const law = fc.property(state, (original) => {
    const stored = canonical(noteOrder(copyState(original)))
    expect(listed(restoreOrder(stored))).toEqual(listed(original))
    expect(listed(withoutHiddenFields(stored))).toEqual(listed(canonical(original)))
  })
  fc.assert(law, { numRuns: 1000 })
})

test('objects in a Set that differ only in the order of their keys keep their own', () => {
  const original = {
    all: new Set([
      { b: 1, a: 2 },
      { a: 2, b: 1 },
    ]),
  }
  expect(listed(restoreOrder(canonical(noteOrder(copyState(original)))))).toEqual(listed(original))
})

test('an undefined field is dropped, and an undefined element or entry is still refused', () => {
  expect(copyState({ a: undefined, b: [{ c: undefined }] })).toStrictEqual({ b: [{}] })
  expect(() => copyState({ a: [undefined] })).toThrow('state.a[0] is undefined')
  expect(() => copyState({ a: new Map([['k', undefined]]) })).toThrow('state.a.get(k) is undefined')
})
