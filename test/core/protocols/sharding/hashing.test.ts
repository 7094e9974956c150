/**
 * Tests the placement schemes against published values and invariants, and slot migration in Redis Cluster.
 */
// @module-tag full
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { hashText } from '../../../../src/core/base/random.ts'
import { assignPartitions } from '../../../../src/core/protocols/sharding/fixedPartitions.ts'
import {
  firstPointFrom,
  maxLoad,
  multiProbe,
  preferenceList,
  ringPoints,
} from '../../../../src/core/protocols/sharding/hashRing.ts'
import { hashSlots } from '../../../../src/core/protocols/sharding/hashSlots.ts'
import {
  jumpHash,
  maglevTable,
  preferenceOf,
  rendezvous,
} from '../../../../src/core/protocols/sharding/hashWithoutRing.ts'
import { keyPlacement } from '../../../../src/core/protocols/sharding/keyPlacement.ts'
import { commonSlot, crc16, hashTag, keySlot } from '../../../../src/core/protocols/sharding/keySlots.ts'
import { SCHEMES } from '../../../../src/core/protocols/sharding/placementSchemes.ts'
import { begin } from '../../../../src/core/world/apply.ts'
import { makeModel } from '../../../../src/core/world/protocol.ts'
import { byHand } from '../../../../src/library/kit/script/scriptedRun.ts'
import { reading, searched } from '../traces.ts'

const named = (n: number) => Array.from({ length: n }, (_, i) => `n${i + 1}`)

describe('key slots in the Redis Cluster specification', () => {
  test('CRC16 of 123456789 is 0x31C3', () => {
    expect(crc16([...new TextEncoder().encode('123456789')])).toBe(0x31c3)
  })

  test.each([
    ['foo', 12182],
    ['bar', 5061],
    ['hello', 866],
    ['somekey', 11058],
    ['a', 15495],
    ['b', 3300],
    ['123456789', 12739],
    ['foo{hash_tag}', 2515],
    ['bar{hash_tag}', 2515],
    ['{user1000}.following', 3443],
    ['{user1000}.followers', 3443],
    ['foo{}{bar}', 8363],
    ['foo{{bar}}zap', 4015],
    ['foo{bar}{zap}', 5061],
  ])('%s is in slot %i', (key, slot) => {
    expect(keySlot(key)).toBe(slot)
  })

  test.each([
    ['foo{}{bar}', 'foo{}{bar}'],
    ['foo{{bar}}zap', '{bar'],
    ['foo{bar}{zap}', 'bar'],
    ['}foo{bar}', 'bar'],
    ['foo{bar', 'foo{bar'],
  ])('the tag of %s is %s', (key, tag) => {
    expect(hashTag(key)).toBe(tag)
  })
})

test.each<[bigint, number, number]>([
  [1n, 1, 0],
  [42n, 57, 43],
  [0xdead10ccn, 666, 361],
  [256n, 1024, 520],
])('jump: key %d of %d buckets is in %d', (key, buckets, bucket) => {
  expect(jumpHash(key, buckets)).toBe(bucket)
})

/**
 * The expected values come from the Python package jump-consistent-hash, which agrees on 2,000 random keys.
 */
test.each<[bigint, number, number]>([
  [15970126346341786989n, 73371, 49822],
  [17048676065844354987n, 61034, 33414],
  [9368018003224643702n, 76990, 44610],
  [3406382097061735289n, 67097, 46132],
])('jump: key %d with %d buckets maps to %d, as in an independent implementation', (key, buckets, bucket) => {
  expect(jumpHash(key, buckets)).toBe(bucket)
})

test('jump: adding a bucket moves keys only to the new bucket', () => {
  const keyAndBuckets = fc.tuple(
    fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    fc.integer({ min: 1, max: 500 }),
  )
  fc.assert(
    fc.property(keyAndBuckets, ([key, n]) => {
      expect([jumpHash(key, n), n]).toContain(jumpHash(key, n + 1))
    }),
    { seed: 1 },
  )
})

/** Table 1 of the paper: three nodes and seven entries, before and after the second node is removed. */
test('Maglev: the table of the paper, before and after B1 is removed', () => {
  const [b0, b1, b2] = [
    { offset: 3, skip: 4 },
    { offset: 0, skip: 2 },
    { offset: 3, skip: 1 },
  ]
  expect(maglevTable([b0!, b1!, b2!], 7)).toEqual([1, 0, 1, 0, 2, 2, 0])
  expect(maglevTable([b0!, b2!], 7)).toEqual([0, 0, 0, 0, 1, 1, 1])
})

test('Maglev: the entry counts of any two nodes differ by at most one', () => {
  const table = maglevTable(
    named(10).map((node) => preferenceOf(node, 1009)),
    1009,
  )
  const shares = named(10).map((_, i) => table.filter((node) => node === i).length)
  expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1)
})

test('rendezvous: removing a node moves only its keys', () => {
  for (let i = 0; i < 500; i++) {
    const before = rendezvous(named(6), `key ${i}`)
    const after = rendezvous(
      named(6).filter((node) => node !== 'n4'),
      `key ${i}`,
    )
    if (before !== 'n4') expect(after).toBe(before)
  }
})

/** Names and keys are random, because a single set of names could pass by luck. */
describe('with arbitrary names and keys', () => {
  const words = fc.uniqueArray(fc.string({ minLength: 1, maxLength: 8 }), { minLength: 2, maxLength: 9 })
  const cases = fc.record({
    names: words,
    keys: fc.array(fc.string({ maxLength: 12 }), { minLength: 40, maxLength: 40 }),
    points: fc.integer({ min: 1, max: 20 }),
    weights: fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 9, maxLength: 9 }),
  })

  test.each<[string, { readonly scheme: string; readonly probes?: number; readonly weighted?: boolean }]>([
    ['the ring', { scheme: 'ring' }],
    ['the ring with weights', { scheme: 'ring', weighted: true }],
    ['the ring with 21 probes', { scheme: 'ring', probes: 21 }],
    ['rendezvous', { scheme: 'rendezvous' }],
    ['rendezvous with weights', { scheme: 'rendezvous', weighted: true }],
  ])('%s: keys move only to the node that joins', (_, { scheme, probes = 1, weighted = false }) => {
    fc.assert(
      fc.property(cases, ({ names, keys, points, weights }) => {
        const weightOf = (node: string) => (weighted ? weights[names.indexOf(node)]! : 1)
        const place = (nodes: readonly string[]) =>
          SCHEMES[scheme]!({ nodes, points, weightOf, probes, next: (index, size) => index % size })
        // In reverse, this also shows that only a departing node's keys move.
        const [before, after] = [place(names.slice(0, -1)), place(names)]
        for (const key of keys) expect([before(key), names.at(-1)]).toContain(after(key))
      }),
      { seed: 1, numRuns: 60 },
    )
  })

  test('modulo: growing from n to n + 1 nodes moves about n/(n + 1) of the keys, most of them unnecessarily', () => {
    for (const n of [3, 4, 10]) {
      const place = (size: number) =>
        SCHEMES['modulo']!({ nodes: named(size), points: 1, weightOf: () => 1, probes: 1, next: () => 0 })
      const [before, after] = [place(n), place(n + 1)]
      const moved = Array.from({ length: 20_000 }, (_, i) => `key ${i}`).filter(
        (key) => before(key) !== after(key),
      )
      expect(moved.length / 20_000).toBeCloseTo(n / (n + 1), 1.7)
      const unnecessary = moved.filter((key) => after(key) !== `n${n + 1}`)
      expect(unnecessary.length / moved.length).toBeGreaterThan(0.6)
    }
  })

  test('the preference list orders nodes by clockwise distance, wrapping around the ring', () => {
    const place = fc.oneof(fc.integer({ min: 0, max: 2 ** 32 - 1 }), fc.constantFrom(0, 2 ** 32 - 1))
    const rings = fc.tuple(words, fc.integer({ min: 1, max: 5 }), place, fc.integer({ min: 1, max: 9 }))
    fc.assert(
      fc.property(rings, ([names, each, at, most]) => {
        const points = ringPoints(names, each)
        const far = (point: { readonly at: number }) => (point.at - at + 2 ** 32) % 2 ** 32
        const byDistance = [...points].sort((a, b) => far(a) - far(b) || (a.owner < b.owner ? -1 : 1))
        const met = [...new Set(byDistance.map(({ owner }) => owner))].slice(0, most)
        expect(preferenceList(points, at, most)).toEqual(met)
      }),
      { seed: 1 },
    )
  })

  test('Maglev: the table matches the pseudocode in the paper', () => {
    const sizes = fc.constantFrom(7, 11, 13, 101)
    const tables = sizes.chain((size) =>
      fc.tuple(
        fc.constant(size),
        fc.array(
          fc.record({
            offset: fc.integer({ min: 0, max: size - 1 }),
            skip: fc.integer({ min: 1, max: size - 1 }),
          }),
          { minLength: 1, maxLength: 7 },
        ),
      ),
    )
    fc.assert(
      fc.property(tables, ([size, preferences]) => {
        // Precompute the full permutations, as the paper does.
        const lists = preferences.map(({ offset, skip }) =>
          Array.from({ length: size }, (_, j) => (offset + j * skip) % size),
        )
        const entry = new Map<number, number>()
        for (let turn = 0; entry.size < size; turn++) {
          const node = turn % lists.length
          entry.set(lists[node]!.find((place) => !entry.has(place))!, node)
        }
        expect(maglevTable(preferences, size)).toEqual(
          Array.from({ length: size }, (_, place) => entry.get(place)),
        )
      }),
      { seed: 1 },
    )
  })

  test('keys have a common slot only if they all hash to it', () => {
    expect(commonSlot(['{ann}name', '{ann}town'])).toBe(keySlot('ann'))
    expect(commonSlot(['{ann}name', '{bob}name'])).toBe(null)
    expect(commonSlot(['foo'])).toBe(12182)
  })
})

describe('weighted nodes', () => {
  const weights: { readonly [node: string]: number } = { n1: 1, n2: 2, n3: 4 }
  const shares = (scheme: string, points: number) => {
    const keys = 20_000
    const input = { nodes: named(3), points, weightOf: (node: string) => weights[node]!, probes: 1 }
    const place = SCHEMES[scheme]!({ ...input, next: (index, size) => index % size })
    const counts = new Map(named(3).map((node) => [node, 0]))
    for (let i = 0; i < keys; i++) counts.set(place(`key ${i}`)!, counts.get(place(`key ${i}`)!)! + 1)
    return named(3).map((node) => counts.get(node)! / keys)
  }

  /**
   * The standard deviation of a share is below 0.0035 for rendezvous, and below 0.02 for a ring with at least
   * 1,000 points.
   */
  test.each([
    ['rendezvous', 1, 0.012],
    ['ring', 1000, 0.05],
  ])('%s distributes keys in proportion to the weights 1, 2 and 4', (scheme, points, within) => {
    for (const [i, share] of shares(scheme, points).entries())
      expect(Math.abs(share - [1, 2, 4][i]! / 7)).toBeLessThan(within)
  })

  test('equal weights give the same result as no weights', () => {
    const node = fc.constantFrom(1, 2.5, 1000)
    fc.assert(
      fc.property(fc.string(), node, (key, weight) => {
        expect(rendezvous(named(9), key, () => weight)).toBe(rendezvous(named(9), key))
      }),
      { seed: 1 },
    )
  })
})

/**
 * Appleton & O'Reilly 2015: with k probes and many nodes, the peak-to-mean load ratio is about 1 + 1/(k-1).
 */
test('1, 2, 5 and 21 probes progressively balance a ring of 50 nodes with one point each', () => {
  const fullest = [1, 2, 5, 21].map((probes) => {
    const all = Array.from({ length: 6 }, (_, ring) => {
      const points = ringPoints(
        named(50).map((node) => `${node} of ring ${ring}`),
        1,
      )
      const counts = new Map<string, number>()
      for (let i = 0; i < 20_000; i++) {
        const owner = multiProbe(points, `key ${i}`, probes)
        counts.set(owner, (counts.get(owner) ?? 0) + 1)
      }
      return Math.max(...counts.values()) / 400
    })
    return all.reduce((sum, one) => sum + one, 0) / all.length
  })
  expect(fullest[0]).toBeGreaterThan(3.5)
  expect(fullest[1]).toBeLessThan(2.2)
  expect(fullest[2]).toBeLessThan(1.5)
  expect(fullest[3]).toBeLessThan(1.25)
})

/**
 * A reference implementation of bounded loads that assigns each request to the first node clockwise with
 * spare capacity.
 */
function boundedOneByOne(keys: number, skew: number, factor: number): { readonly [node: string]: number } {
  const points = ringPoints(named(5), 10)
  const weights = Array.from({ length: keys }, (_, i) => (i + 1) ** -skew)
  const whole = weights.reduce((sum, weight) => sum + weight, 0)
  const wanted = weights.map((weight) => Math.round((2 * keys * weight) / whole))
  const room = Math.ceil((factor * wanted.reduce((sum, one) => sum + one, 0)) / 5)
  const load = Object.fromEntries(named(5).map((node) => [node, 0]))
  for (const [i, requests] of wanted.entries())
    for (let request = 0; request < requests; request++)
      load[preferenceList(points, hashText(`key ${i}`), 5).find((node) => load[node]! < room)!]!++
  return load
}

test.each([1, 1.1, 1.25, 2])(
  'bounded loads with a factor of %f match the reference implementation and stay within the bound',
  (cap) => {
    const model = makeModel(keyPlacement, { params: { nodes: 5, points: 10, keys: 400, skew: 1.2, cap } })
    const { requestsAt } = begin(model).world.nodes['ring']!.state as never
    const oneByOne = boundedOneByOne(400, 1.2, cap)
    expect(requestsAt).toEqual(oneByOne)
    const all = Object.values(oneByOne).reduce((sum, one) => sum + one, 0)
    expect(Math.max(...Object.values(oneByOne))).toBeLessThanOrEqual(maxLoad(all, 5, cap))
  },
)

describe('the ring', () => {
  test('a position after the last point has no successor, so the preference list wraps around', () => {
    const points = ringPoints(named(3), 4)
    const last = points.at(-1)!
    expect(firstPointFrom(points, last.at)).toBe(points.length - 1)
    expect(firstPointFrom(points, last.at + 1)).toBe(points.length)
    expect(preferenceList(points, last.at + 1, 1)).toEqual([points[0]!.owner])
    expect([...preferenceList(points, 0, 3)].sort()).toEqual(named(3))
  })

  /**
   * A share follows Beta(v, v(n-1)), so its relative standard deviation is sqrt((n-1)/(vn+1)). Varying the
   * node names provides the randomness.
   */
  test.each([
    [1, 0.905],
    [10, 0.2985],
    [100, 0.0948],
  ])(
    'with %i points on each of ten nodes, the relative standard deviation of a share is %f',
    (each, spread) => {
      const shares = Array.from({ length: 200 }, (_, ring) => {
        const points = ringPoints(
          named(10).map((node) => `${node} of ring ${ring}`),
          each,
        )
        const gaps = points.map(({ at }, i) => at - (points[i - 1]?.at ?? points.at(-1)!.at - 2 ** 32))
        const own = points.flatMap(({ owner }, i) => (owner.startsWith('n1 ') ? gaps[i]! / 2 ** 32 : []))
        return 10 * own.reduce((a, b) => a + b, 0)
      })
      const square = shares.reduce((sum, share) => sum + (share - 1) ** 2, 0) / shares.length
      expect(Math.sqrt(square) / spread).toBeGreaterThan(0.8)
      expect(Math.sqrt(square) / spread).toBeLessThan(1.2)
    },
  )

  test('the load bound is rounded up so that every item fits', () => {
    expect(maxLoad(10, 3, 1)).toBe(4)
    expect(maxLoad(10_000, 10, 1.25)).toBe(1250)
    const sums = fc.tuple(
      fc.integer({ min: 0, max: 100_000 }),
      fc.integer({ min: 1, max: 500 }),
      fc.integer({ min: 100, max: 300 }),
    )
    fc.assert(
      fc.property(sums, ([items, nodes, percent]) => {
        expect(maxLoad(items, nodes, percent / 100) * nodes).toBeGreaterThanOrEqual(items)
      }),
      { seed: 1 },
    )
  })
})

describe('key movement', () => {
  const model = (params: { readonly [name: string]: string | number }, type: string, node: string) =>
    makeModel(keyPlacement, {
      params: { keys: 1000, nodes: 5, ...params },
      clients: { operator: [{ to: 'ring', body: { type, node } }] },
    })

  test.each([
    ['ring', 'held', 'held'],
    ['rendezvous', 'held', 'held'],
    ['jump', 'held', 'broken in 1'],
    ['maglev', 'broken in 1', 'broken in 1'],
    ['modulo', 'broken in 1', 'broken in 1'],
    ['partitions', 'held', 'held'],
  ])('%s: Monotone is %s after a join and %s after a leave', (scheme, join, leave) => {
    expect(searched(model({ scheme }, 'join', 'n6'), 'Monotone')).toBe(join)
    expect(searched(model({ scheme }, 'leave', 'n2'), 'Monotone')).toBe(leave)
  })

  test.each<[{ readonly [name: string]: string | number }, readonly string[], string, string]>([
    [{ points: 1 }, [], 'Placed', 'held'],
    [{ points: 1 }, ['next=no-wrap'], 'Placed', 'broken in 0'],
    [{ points: 1 }, [], 'EvenKeys', 'broken in 0'],
    [{ points: 1000 }, [], 'EvenKeys', 'held'],
    [{ points: 1000, skew: 1.2 }, [], 'EvenRequests', 'broken in 0'],
    [{ points: 1000, skew: 1.2, cap: 1.25 }, [], 'EvenRequests', 'held'],
    [{ points: 1000, skew: 1.2, split: 20, sets: 3 }, [], 'EvenRequests', 'held'],
  ])('%o with %s: %s is %s', (params, variants, property, verdict) => {
    expect(searched(reading(keyPlacement, variants, { params }), property)).toBe(verdict)
  })

  test.each<[number, readonly string[], string]>([
    [1, [], 'broken in 1'],
    [2, [], 'held'],
    [2, ['copies=next-points'], 'broken in 1'],
  ])('with %i replicas per key and %o, NothingLost is %s', (copies, variants, verdict) => {
    const fails = {
      params: { keys: 1000, nodes: 5, copies },
      clients: { operator: [{ to: 'ring', body: { type: 'leave', node: 'n2' } }] },
    }
    expect(searched(reading(keyPlacement, variants, fails), 'NothingLost')).toBe(verdict)
  })

  test('partitions: the table stays balanced and moves as few partitions as possible', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 200 }), fc.integer({ min: 2, max: 9 }), (size, n) => {
        const counts = (table: readonly string[], nodes: readonly string[]) =>
          nodes.map((node) => table.filter((owner) => owner === node).length)
        const before = assignPartitions(new Array(size).fill(null), named(n))
        for (const nodes of [named(n + 1), named(n).slice(1)]) {
          const after = assignPartitions(before, nodes)
          const shares = counts(after, nodes)
          expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1)
          for (const [i, owner] of after.entries())
            if (owner !== before[i])
              expect([owner, before[i]]).toContain(nodes.length > n ? `n${n + 1}` : 'n1')
        }
      }),
      { seed: 1 },
    )
  })

  test.each([
    [{ scheme: 'circle' }, /there is no scheme circle/],
    [{ copies: 2, scheme: 'jump' }, /copies are kept clockwise on a ring, and jump has none/],
    [{ split: 5, cap: 2 }, /choose one/],
    [{ points: 0 }, /points is a whole number from 1 on, not 0/],
    [{ skew: -1 }, /skew is a number from 0 on/],
    [{ cap: 0.5 }, /with less there is no room for all/],
    [{ cap: 2, scheme: 'jump' }, /cap bounds the load of a ring/],
    [{ cap: 2, probes: 2 }, /leave weights and probes out/],
    [{ probes: 0 }, /probes is a whole number from 1 on, not 0/],
    [{ probes: 2, scheme: 'maglev' }, /maglev has none/],
    [{ sets: 0 }, /sets is a whole number from 1 on, not 0/],
    [{ weights: [1, 2], scheme: 'jump' }, /jump knows no weights: ring and rendezvous do/],
    [{ weights: [1, 0] }, /weights are numbers above 0/],
  ])('rejects %o', (params, why) => {
    expect(() => makeModel(keyPlacement, { params })).toThrow(why)
  })
})

describe('slot migration', () => {
  const read = (key: string) => ({ to: 'app', body: { type: 'get', key } })
  const clients = {
    operator: [{ to: 'a', body: { type: 'move', key: '{ann}name', to: 'b' } }],
    ann: [read('{ann}name')],
    bob: [read('{ann}town')],
  }

  test.each<[readonly string[], string]>([
    [[], 'held'],
    [['askIsMoved=always'], 'held'],
    [['servesImporting=always'], 'held'],
    [['onMoved=computed'], 'broken in 13'],
    [['askIsMoved=always', 'servesImporting=always'], 'broken in 12'],
    [['servesHalf=always'], 'held'],
  ])('with %s, Found is %s for single-key reads', (variants, verdict) => {
    expect(searched(reading(hashSlots, variants, { clients }), 'Found')).toBe(verdict)
  })

  test('a duplicate message does not restart the migration', () => {
    const once = { operator: clients.operator, ann: clients.ann }
    const model = reading(hashSlots, [], { clients: once })
    expect(searched(model, 'Found', { budgets: { duplicates: 1 } })).toBe('held')
  })

  const both = { to: 'app', body: { type: 'mget', key: '{ann}name', other: '{ann}town' } }

  test.each<[readonly string[], string]>([
    [[], 'held'],
    [['servesHalf=always'], 'broken in 9'],
  ])('with %s, Found is %s for a two-key read', (variants, verdict) => {
    const clients = {
      operator: [{ to: 'a', body: { type: 'move', key: '{ann}name', to: 'b' } }],
      ann: [both],
    }
    expect(searched(reading(hashSlots, variants, { clients }), 'Found')).toBe(verdict)
  })

  test('MGET fails across slots and succeeds within one', () => {
    const replies = (other: string) => {
      const run = byHand(makeModel(hashSlots, {}))
      run.request('app', { type: 'mget', key: '{ann}name', other }, 'ann').deliverAll()
      return run.sent.filter(({ to }) => to === 'ann').map(({ body }) => body)
    }
    expect(replies('{bob}name')).toMatchObject([{ type: 'error', code: 12, text: 'CROSSSLOT' }])
    expect(replies('{ann}town')).toMatchObject([{ type: 'mget_ok', values: ['Ann', 'Rome'] }])
  })
})
