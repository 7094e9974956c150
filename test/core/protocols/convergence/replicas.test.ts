/** Tests convergence, lost updates and faulty variants for the eventually consistent replicas. */
// @module-tag full
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { fallback } from '../../../../src/core/protocols/availability/fallback.ts'
import { gCounter, mergeCounts, pnCounter } from '../../../../src/core/protocols/convergence/counters.ts'
import { isLater, lastWriterWins } from '../../../../src/core/protocols/convergence/lastWriterWins.ts'
import {
  elements,
  mergeTagged,
  orSet,
  type TaggedSet,
} from '../../../../src/core/protocols/convergence/orSet.ts'
import { readRepair } from '../../../../src/core/protocols/convergence/readRepair.ts'
import type { Update } from '../../../../src/core/protocols/convergence/replica.ts'
import { presentElements } from '../../../../src/core/protocols/convergence/replicaProperties.ts'
import { mergeRows, tombstones } from '../../../../src/core/protocols/convergence/tombstones.ts'
import { apply, begin } from '../../../../src/core/world/apply.ts'
import type { Budgets } from '../../../../src/core/world/budgets.ts'
import type { Protocol, Wire } from '../../../../src/core/world/model.ts'
import type { World } from '../../../../src/core/world/world.ts'
import { lead, reading, searched } from '../traces.ts'

const ANY_TIME = { timeouts: Number.POSITIVE_INFINITY }

/** A client request: the target node and the message body. */
type ClientRequest = readonly [string, { readonly type: string; readonly [field: string]: string | number }]

const PUTS: readonly ClientRequest[] = [
  ['a', { type: 'put', value: 'A' }],
  ['b', { type: 'put', value: 'B' }],
]
const ADDS: readonly ClientRequest[] = [
  ['a', { type: 'add', by: 1 }],
  ['b', { type: 'add', by: 1 }],
]
const UP_AND_DOWN: readonly ClientRequest[] = [...ADDS, ['a', { type: 'subtract', by: 1 }]]
const MILK: readonly ClientRequest[] = [
  ['a', { type: 'add', element: 'milk' }],
  ['b', { type: 'add', element: 'milk' }],
  ['a', { type: 'remove', element: 'milk' }],
]
const REMOVE: readonly ClientRequest[] = [['a', { type: 'remove', element: 'milk' }]]
const CHECKOUT: readonly ClientRequest[] = [['shop', { type: 'checkout', order: 'o1' }]]

interface Setup {
  readonly flaw?: string
  readonly asks: readonly ClientRequest[]
  readonly budgets?: Partial<Budgets>
  readonly wire?: Wire
  readonly mayCrash?: readonly string[]
}

/** Sends each request from a separate client, then explores the state space and returns the verdict. */
function verdict(protocol: Protocol, property: string, { flaw, asks, budgets = {}, wire }: Setup): string {
  const model = reading(protocol, flaw === undefined ? [] : [flaw], wire ? { options: { wire } } : {})
  const from = asks.reduce<World>((state, [to, body], i) => {
    const applied = apply(model, state, { kind: 'request', client: `c${i + 1}`, to, body })
    if (applied.kind === 'refused') throw new Error(applied.why)
    return applied.world
  }, begin(model).world)
  return searched(model, property, { from, budgets })
}

const SET = { wire: 'set' as const }
const CRASH = { ...ANY_TIME, crashes: 1 }

describe('convergence', () => {
  test.each<[string, Protocol, Setup]>([
    ['last writer wins', lastWriterWins, { asks: PUTS, budgets: CRASH, ...SET }],
    ['G-Counter', gCounter, { asks: ADDS, budgets: CRASH, ...SET }],
    ['PN-Counter', pnCounter, { asks: UP_AND_DOWN, budgets: ANY_TIME, ...SET }],
    ['OR-Set', orSet, { asks: MILK, budgets: ANY_TIME, ...SET }],
  ])('%s satisfies strong and eventual convergence', (_, protocol, setup) => {
    expect(verdict(protocol, 'StrongConvergence', setup)).toBe('held')
    expect(verdict(protocol, 'Convergence', setup)).toBe('held')
  })

  test.each<[string, string, Setup]>([
    ['wins=last-to-arrive', 'StrongConvergence', { asks: PUTS }],
    ['wins=no-tie-break', 'StrongConvergence', { asks: PUTS }],
    ['wins=first-come', 'StrongConvergence', { asks: PUTS }],
  ])('%s violates %s in 4 steps: two writes and one message each way', (variant, property, setup) => {
    expect(verdict(lastWriterWins, property, { ...setup, flaw: variant })).toBe('broken in 4')
  })

  test.each(['wins=no-tie-break', 'wins=first-come'])(
    '%s never converges, however often the replicas gossip',
    (variant) => {
      const setup = { asks: PUTS, budgets: ANY_TIME, ...SET, flaw: variant }
      expect(verdict(lastWriterWins, 'Convergence', setup)).toBe('broken in 3')
    },
  )

  test.each<[string, Setup, string]>([
    ['a crash before sending', { asks: PUTS.slice(0, 1), budgets: CRASH, ...SET }, 'broken in 2'],
    ['a lost message', { asks: PUTS.slice(0, 1), budgets: { drops: 1 } }, 'broken in 3'],
  ])('if the state is sent only once, %s prevents convergence', (_, setup, expected) => {
    expect(verdict(lastWriterWins, 'Convergence', { ...setup, flaw: 'again=never' })).toBe(expected)
  })
})

describe('lost updates', () => {
  test('last writer wins loses one of two increments in 3 steps', () => {
    expect(verdict(lastWriterWins, 'NoLostUpdate', { asks: ADDS })).toBe('broken in 3')
  })

  test.each<[Protocol, readonly ClientRequest[], string, string]>([
    [gCounter, ADDS, 'own=shared', 'broken in 3'],
    [gCounter, ADDS, 'both=sum', 'broken in 4'],
    [pnCounter, UP_AND_DOWN, 'own=shared', 'broken in 3'],
    [pnCounter, UP_AND_DOWN, 'both=sum', 'broken in 4'],
  ])(
    '$name loses no update with one entry per replica, but does with $2',
    (protocol, asks, variant, expected) => {
      const setup = { asks, budgets: { crashes: 1, timeouts: 1 } }
      expect(verdict(protocol, 'NoLostUpdate', setup)).toBe('held')
      expect(verdict(protocol, 'NoLostUpdate', { asks, flaw: variant, budgets: { timeouts: 1 } })).toBe(
        expected,
      )
    },
  )

  test.each(['StrongConvergence', 'NoLostUpdate', 'NoResurrection'])('OR-Set satisfies %s', (property) => {
    expect(verdict(orSet, property, { asks: MILK })).toBe('held')
  })

  test.each<[string, string, string]>([
    ['tag=by-value', 'NoLostUpdate', 'broken in 4'],
    ['remove=forget', 'NoResurrection', 'broken in 4'],
    ['remove=forget', 'StrongConvergence', 'broken in 4'],
  ])('OR-Set: %s violates %s', (variant, property, expected) => {
    expect(verdict(orSet, property, { asks: MILK, flaw: variant })).toBe(expected)
  })
})

describe('tombstones', () => {
  const setup = { asks: REMOVE, budgets: { timeouts: 5, crashes: 1 } }

  test('a deleted row stays deleted if delivery is FIFO and tombstones are collected only once every replica has them', () => {
    expect(verdict(tombstones, 'NoResurrection', setup)).toBe('held')
  })

  test('collecting a tombstone by age resurrects the row in 4 steps', () => {
    expect(verdict(tombstones, 'NoResurrection', { ...setup, flaw: 'mayGo=by-age' })).toBe('broken in 4')
  })

  test('a reordered old state resurrects the row in 5 steps', () => {
    expect(verdict(tombstones, 'NoResurrection', { ...setup, wire: 'bag' })).toBe('broken in 5')
  })
})

describe('read repair', () => {
  /** Replica `c` misses the write, and then a client reads. */
  const missed = (variants: readonly string[]) => {
    const model = reading(readRepair, variants)
    const from = lead(model, [
      { kind: 'request', client: 'w', to: 'a', body: { type: 'put', value: 'A' } },
      'a receives put',
      'b receives write',
      'the network loses write..c',
      { kind: 'request', client: 'r', to: 'a', body: { type: 'get' } },
    ])
    return searched(model, 'Convergence', { from })
  }

  test('a read updates a stale replica, which stays stale without read repair', () => {
    expect(missed([])).toBe('held')
    expect(missed(['behind=answer-only'])).toBe('broken in 1')
  })
})

describe('a fallback', () => {
  const budgets = { crashes: 1, ...ANY_TIME, mayCrash: ['advice'] }

  test('gives up harvest to preserve yield', () => {
    expect(verdict(fallback, 'Yield', { asks: CHECKOUT, budgets })).toBe('held')
    expect(verdict(fallback, 'Harvest', { asks: CHECKOUT, budgets })).toBe('broken in 3')
  })

  test('is needed to preserve yield when the other service is down', () => {
    const setup = { asks: CHECKOUT, budgets, flaw: 'late=wait' }
    expect(verdict(fallback, 'Yield', setup)).toBe('broken in 1')
  })
})

const names = fc.constantFrom('a', 'b', 'c')
const counts = fc.dictionary(names, fc.nat(5))
const tags = fc.constantFrom('a1', 'a2', 'b1', 'b2', 'c1')
/** Arbitrary OR-Set states in which a tag always identifies the same element. */
const tagged: fc.Arbitrary<TaggedSet> = fc
  .record({ tags: fc.uniqueArray(tags), removed: fc.uniqueArray(tags) })
  .map((one) => ({
    added: Object.fromEntries(one.tags.map((tag) => [tag, tag[1] === '1' ? 'milk' : 'eggs'])),
    removed: [...one.removed].sort(),
  }))
/** Arbitrary timestamps. The value is derived from the timestamp, so equal timestamps have equal values. */
const stamp = fc.record({ at: fc.nat(3), by: names })
const stamped = stamp.map((one) => ({ ...one, value: `${one.at} ${one.by}` }))
const rows = fc.dictionary(
  fc.constantFrom('milk', 'eggs'),
  stamp.map((one) => ({ ...one, isDead: one.at % 2 === 1 })),
)

interface Lawful<T> {
  readonly states: fc.Arbitrary<T>
  merge(mine: T, theirs: T): T
}
const lawful = <T>(one: Lawful<T>) => one as unknown as Lawful<unknown>

test.each<[string, Lawful<unknown>]>([
  [
    'last writer wins',
    lawful({
      states: stamped,
      merge: (mine, theirs) => (isLater(theirs, mine) ? theirs : mine),
    }),
  ],
  ['counts', lawful({ states: counts, merge: (mine, theirs) => mergeCounts(mine, theirs) })],
  ['tagged elements', lawful({ states: tagged, merge: mergeTagged })],
  ['rows and tombstones', lawful({ states: rows, merge: mergeRows })],
])('the merge of %s is commutative, associative and idempotent', (_, { states, merge }) => {
  fc.assert(
    fc.property(states, states, states, (a, b, c) => {
      expect(merge(a, b)).toEqual(merge(b, a))
      expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)))
      expect(merge(a, a)).toEqual(a)
    }),
  )
})

test('an OR-Set contains exactly the elements that its history of adds and removes implies', () => {
  const step = fc.record({
    at: fc.constantFrom(0, 1, 2),
    what: fc.constantFrom('add', 'remove', 'merge'),
    element: fc.constantFrom('milk', 'eggs'),
    from: fc.constantFrom(0, 1, 2),
  })
  fc.assert(
    fc.property(fc.array(step, { maxLength: 14 }), (steps) => {
      const sets: TaggedSet[] = [0, 1, 2].map(() => ({ added: {}, removed: [] }))
      const heard: Update[][] = [[], [], []]
      steps.forEach(({ at, what, element, from }, i) => {
        const seen = heard[at]!.map((one) => one.id)
        if (what === 'merge') {
          sets[at] = mergeTagged(sets[at]!, sets[from]!)
          heard[at] = [...new Map([...heard[at]!, ...heard[from]!].map((one) => [one.id, one])).values()]
          return
        }
        heard[at] = [...heard[at]!, { id: `u${i}`, f: what, what: element, seen }]
        const { added, removed } = sets[at]!
        const gone = Object.keys(added).filter((tag) => added[tag] === element)
        sets[at] =
          what === 'add'
            ? { added: { ...added, [`u${i}`]: element }, removed }
            : { added, removed: [...new Set([...removed, ...gone])].sort() }
      })
      sets.forEach((set, i) => {
        expect(elements(set)).toEqual([...presentElements(heard[i]!)].sort())
      })
    }),
    { numRuns: 500 },
  )
})

/** Scope: two replicas with FIFO delivery. */
test('a row rewritten after its tombstone was collected wins over that tombstone on another replica', () => {
  const asks = ['remove', 'add'].map((type) => ({ to: 'a', body: { type, element: 'milk' } }))
  const model = reading(tombstones, [], { clients: { ann: asks } })
  expect(searched(model, 'StrongConvergence', { budgets: { timeouts: 3 } })).toBe('held')
})

/**
 * Scope: two replicas with FIFO delivery. In the scripted prefix, `b` deletes the row, and `a` learns of the
 * delete and then of a new row.
 */
test('a tombstone from an earlier delete does not allow a later one to be collected', () => {
  const ask = (type: string, client: string) => [
    { kind: 'request', client, to: 'b', body: { type, element: 'milk' } } as const,
    `b receives ${type}`,
  ]
  const heard = (from: string, to: string) => `${to} receives state..from ${from}`
  const model = reading(tombstones, [])
  const deleted = [...ask('remove', 'ann'), heard('b', 'a'), "a's timer gossip", heard('a', 'b')]
  const from = lead(model, [...deleted, ...ask('add', 'bob'), heard('b', 'a'), ...ask('remove', 'carl')])
  const budgets = { drops: 1, timeouts: 2 }
  expect(searched(model, 'NoResurrection', { from, budgets })).toBe('held')
})
