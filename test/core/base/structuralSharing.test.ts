/** Tests drafts and structural sharing against plain deep copies. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { canonical, canonicalJson, canonicalText, type Value } from '../../../src/core/base/canonical.ts'
import {
  commitDraft,
  deepCopy,
  draftEquals,
  draftOf,
} from '../../../src/core/base/state/structuralSharing.ts'
import { anyJson, anyValue, edit, partsOf, seen } from './values.ts'

const edits = fc.array(
  fc.tuple(
    fc.nat(),
    fc.nat(),
    fc.oneof(
      anyValue,
      anyJson.map((json) => canonicalJson(json)),
    ),
  ),
  {
    maxLength: 4,
  },
)
const bad = fc.constantFrom(undefined, Number.NaN, () => 1, new Date(0), Symbol('s'))

function edited(draft: unknown, changes: readonly (readonly [number, number, unknown])[]): unknown {
  for (const [at, how, what] of changes) {
    const parts = partsOf(draft)
    if (parts.length > 0) edit(parts[at % parts.length]!, how, what)
  }
  return draft
}

describe('committing a modified draft', () => {
  test('yields its canonical copy and leaves the previous state unchanged', { tags: 'full' }, () => {
    fc.assert(
      fc.property(anyValue, edits, edits, (value, once, again) => {
        let state = commitDraft(value, null)
        expect(seen(state)).toBe(seen(canonical(value)))
        for (const changes of [once, again]) {
          const before = seen(state)
          const draft = edited(draftOf(state), changes)
          const after = commitDraft(draft, state)
          expect(seen(after)).toBe(seen(canonical(draft)))
          expect(seen(state)).toBe(before)
          state = after
        }
      }),
      { numRuns: 2000 },
    )
  })

  test('draftEquals compares values regardless of order', { tags: 'full' }, () => {
    let same = 0
    fc.assert(
      fc.property(anyValue, anyValue, edits, fc.boolean(), (value, other, changes, own) => {
        const state = commitDraft(value, null)
        const draft = edited(own ? deepCopy(state) : draftOf(state), changes)
        for (const [one, is] of [
          [draft, state],
          [other, state],
          [draft, commitDraft(draft, state)],
          [draft, canonical(draft)],
        ] as const) {
          const equal = canonicalText(canonical(one)) === canonicalText(is)
          expect(draftEquals(one, is)).toBe(equal)
          if (equal) same++
        }
      }),
      { numRuns: 2000 },
    )
    expect(same).toBeGreaterThan(4000)
  })

  test('draftEquals returns false for an invalid value', () => {
    fc.assert(
      fc.property(anyValue, fc.nat(), bad, (value, at, what) => {
        const state = commitDraft({ value: canonical(value) }, null)
        const draft = deepCopy(state)
        const parts = partsOf(draft)
        const part = parts[at % parts.length]!
        if (part instanceof Map) part.set('bad', what)
        else if (part instanceof Set) part.add(what)
        else if (Array.isArray(part)) part.push(what)
        else (part as Record<string, unknown>)['bad'] = what
        expect(draftEquals(draft, state)).toBe(false)
      }),
      { numRuns: 500 },
    )
  })
})

describe.each([
  [
    'deepCopy of a state',
    anyValue,
    (value: unknown) => commitDraft(value, null),
    (v: unknown) => deepCopy(v as Value),
  ],
] as const)('%s', (_name, any, commit, copyOf) => {
  test('is equal to the original, fully mutable and shares nothing', { tags: 'full' }, () => {
    fc.assert(
      fc.property(any, edits, (value, changes) => {
        const state = commit(value)
        const before = seen(state)
        const own = copyOf(state)
        expect(seen(own)).toBe(before)
        const shared = new Set([...partsOf(state), ...partsOf(copyOf(state))])
        for (const part of partsOf(own)) {
          expect(shared.has(part)).toBe(false)
          expect(Object.isFrozen(part)).toBe(false)
        }
        edited(own, changes)
        for (const part of partsOf(own)) edit(part, 0, 'more')
        expect(seen(state)).toBe(before)
        expect(seen(copyOf(state))).toBe(before)
      }),
      { numRuns: 2000 },
    )
  })
})
