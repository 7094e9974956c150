/** Tests that the lazy draft of a large Map behaves like a copy of it. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { canonical, type Value } from '../../../src/core/base/canonical.ts'
import { overlayOf } from '../../../src/core/base/state/lazyMap.ts'
import {
  commitDraft,
  deepCopy,
  draftEquals,
  draftOf,
} from '../../../src/core/base/state/structuralSharing.ts'

type Table = Map<string | number, { n: number }>
const large = () => commitDraft(new Map(Array.from({ length: 70 }, (_, i) => [`k${i * 2}`, { n: i }])), null)

const OPERATIONS = {
  set: (map: Table, key: string | number) => map.set(key, { n: -1 }).size,
  has: (map: Table, key: string | number) => map.has(key),
  modify: (map: Table, key: string | number) => (map.get(key) ?? { n: 0 }).n++,
  delete: (map: Table, key: string | number) => map.delete(key),
  iterate: (map: Table) => JSON.stringify([...map]),
}

test('any operations give the same results and the same next state as on a copy', () => {
  const key = fc.oneof(
    fc.nat(3),
    fc.nat(12).map((n) => `k${n}`),
  )
  const name = fc.constantFrom<keyof typeof OPERATIONS>(
    'set',
    'set',
    'has',
    'modify',
    'modify',
    'delete',
    'iterate',
  )
  fc.assert(
    fc.property(fc.array(fc.array(fc.tuple(name, key), { maxLength: 4 }), { maxLength: 4 }), (steps) => {
      let state = large()
      for (const step of steps) {
        const original = JSON.stringify([...(state as Table)])
        const drafts = [draftOf(state), draftOf(state), deepCopy(state)] as Table[]
        expect(overlayOf(drafts[0]!)).toBeDefined()
        const results = drafts.map((draft) => step.map(([name, key]) => OPERATIONS[name](draft, key)))
        expect(results[0]).toEqual(results[2])
        const next: Value = commitDraft(drafts[0], state)
        expect([...(next as Table)]).toEqual([...(canonical(drafts[2]) as Table)])
        expect(draftEquals(drafts[1], next)).toBe(true)
        expect(draftEquals((draftOf(state) as Table).set('other', { n: 0 }), next)).toBe(false)
        expect(JSON.stringify([...(state as Table)])).toBe(original)
        state = next
      }
    }),
    { seed: 1, numRuns: 60 },
  )
})

test('structuredClone throws instead of copying too little, so the handler is retried on a real copy', () => {
  expect(() => structuredClone(draftOf(large()))).toThrow()
})
