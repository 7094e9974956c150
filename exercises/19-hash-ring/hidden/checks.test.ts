/** The hidden checks of hash-ring, ordered by level. */
import {
  conforming,
  everyCrash,
  explored,
  inTwoSeries,
  scenariosOn,
  withHint,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { add, begun, expectNodes, expectPlainRing, oneAfterTheOther, protocol, remove } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

describe('one message', () => {
  test('adds a node and locates it', {
    meta: {
      rung: 1,
      points: 1,
      happyPath: true,
      section: 'The hash ring',
      expected:
        'after a is added with a point at 100, place 50 belongs to a. A node may also be named constructor, and have a point at 0',
      why: 'clients need a reply to every request',
      hints: [
        'Reply with ctx.reply(message, { type: "add_ok" }). In locate_ok, nodes is a list of up to copies names, and 0 is a place like any other.',
        'Every plain object has a property named constructor. Use a Map, a list or Object.hasOwn.',
      ],
    },
  }, () => {
    expectNodes(begun({ a: [100] }), 50, ['a'])
    expectNodes(begun({ constructor: [0] }), 0, ['constructor'])
  })

  test('returns no nodes for an empty ring', {
    meta: {
      rung: 1,
      points: 1,
      section: 'The hash ring',
      expected:
        'nodes is the empty list if the ring never had a node, its only node was removed, or that node has no points',
      why: "no node can store the key, but that isn't an error in the request",
      hints: [
        'What does your walk return when there are no points, and does remove delete the last node and reply?',
      ],
    },
  }, () => {
    expectNodes(begun(), 50, [])
    expectNodes(remove(begun(), 'a'), 50, [])
    expectNodes(remove(begun({ a: [100] }), 'a'), 50, [])
    expectNodes(begun({ a: [] }), 50, [])
  })
})

describe('one scenario', () => {
  test('chooses the first point clockwise', {
    meta: {
      rung: 2,
      points: 1,
      happyPath: true,
      section: 'The hash ring',
      reference: {
        messages: 6,
        syncs: 3,
        how: 'a request, a reply and one sync for each of three added nodes',
      },
      expected:
        'with a at 100, b at 200 and c at 300, place 100 belongs to a, places 101 to 200 to b, and 201 to c',
      why: 'a place belongs to the first point at or after it, even if the previous point is closer',
      hints: ['Look for the first point with point >= place.'],
    },
  }, () => {
    const run = begun({ c: [300], a: [100], b: [200] })
    for (const place of [101, 140, 200]) expectNodes(run, place, ['b'])
    expectNodes(run, 201, ['c'])
    expectNodes(run, 100, ['a'])
  })

  test('wraps around after the last point', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The hash ring',
      expected: 'with a at 100 and b at 200, places 201 and 4294967295 belong to a',
      why: 'the ring has to wrap around, or some keys would have no node',
      hints: ['If no point is at or after the place, start at the first point of the ring.'],
    },
  }, () => {
    const run = begun({ a: [100], b: [200] })
    for (const place of [201, 4_294_967_295]) expectNodes(run, place, ['a'])
  })

  test('compares positions as unsigned numbers', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The hash ring',
      expected:
        'with points at 20, 900, 1000 and 3000000000, every place finds the right one, and 4294967295 is distinct from 0',
      why: "places are unsigned 32-bit numbers, so they can't be compared as strings or as signed integers",
      hints: [
        'By default, sort() compares strings and puts 1000 before 900. Bitwise operators make places from 2^31 on negative, and 2^32 - 1 is a valid place.',
        'Sort with (a, b) => a - b, and avoid | 0, which makes 3000000000 negative.',
      ],
    },
  }, () => {
    const run = begun({ a: [20], b: [900], c: [1000], d: [3_000_000_000] })
    for (const [place, node] of [
      [3, 'a'],
      [100, 'b'],
      [950, 'c'],
      [2_000_000_000, 'd'],
      [3_000_000_000, 'd'],
      [4_000_000_000, 'a'],
    ] as const)
      expectNodes(run, place, [node])
    const ends = begun({ a: [4_294_967_295], b: [0] })
    expectNodes(ends, 0, ['b'])
    expectNodes(ends, 1, ['a'])
    expectNodes(ends, 4_294_967_295, ['a'])
  })

  test('places replicas on distinct nodes', {
    meta: {
      rung: 2,
      points: 2,
      section: 'What real systems do',
      expected:
        'a node with several points is listed once, and the walk continues to the next distinct nodes, wrapping around if necessary',
      why: 'two replicas on one machine fail together',
      hints: [
        'Walk clockwise, past the end of the list if necessary, until you have exactly copies distinct nodes. Two points of the same node are still one machine.',
        "Keep walking, past the end of the ring too, and skip nodes that you've already listed.",
      ],
    },
  }, () => {
    const run = begun({ a: [10, 20], b: [40], c: [30] })
    expectNodes(run, 5, ['a'])
    expectNodes(run, 5, ['a', 'c'])
    expectNodes(run, 5, ['a', 'c', 'b'], 5)
    expectNodes(run, 25, ['c', 'b', 'a'])
    expectNodes(begun({ a: [10, 50], b: [70], c: [30] }), 5, ['a', 'c', 'b'])
    expectNodes(begun({ a: [1], b: [2], c: [3], d: [4], e: [5], f: [6] }), 2, ['b', 'c', 'd', 'e', 'f', 'a'])
  })

  test('breaks ties between points by node name', {
    meta: {
      rung: 2,
      points: 1,
      section: 'The hash ring',
      expected:
        'if a, b and B all have a point at 100, the list is B, a, b in whatever order they were added. Likewise, n10 comes before n2',
      why: 'otherwise two programs would look for the same key on different nodes',
      hints: [
        'Keep every point at a shared place, start at the first of them, and break ties with <, which puts capital letters first. localeCompare uses a different order.',
        'A binary search may land on any of the tied points, so go back to the first one.',
      ],
    },
  }, () => {
    for (const names of [
      ['b', 'a', 'B'],
      ['a', 'B', 'b'],
      ['B', 'b', 'a'],
    ]) {
      const run = begun(Object.fromEntries(names.map((name) => [name, [100]])))
      for (const place of [50, 100]) expectNodes(run, place, ['B', 'a', 'b'])
      expectNodes(run, 101, ['B', 'a'])
    }
    expectNodes(begun({ n2: [100], n10: [100] }), 50, ['n10', 'n2'])
  })

  test('removes only the points of the given node', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Adding and removing nodes',
      expected:
        'removing n1 deletes its points and keeps those of n10 and n2, even at the same place. n1 at 12 and n11 at 2 remain distinct points',
      why: "the other nodes' keys must stay where they are",
      hints: [
        'Delete all the points whose owner is exactly this name, and no others, even at the same place.',
        'If you concatenate name and place, n1 at 12 collides with n11 at 2.',
      ],
    },
  }, () => {
    const run = remove(begun({ n1: [10, 40], n10: [20, 50], n2: [30, 60] }), 'n1')
    for (const place of [5, 35, 65]) expectNodes(run, place, ['n10', 'n2'])
    for (const place of [25, 55]) expectNodes(run, place, ['n2', 'n10'])
    expectNodes(run, 5, ['n10', 'n2'], 3)
    expectNodes(remove(run, 'nobody'), 5, ['n10', 'n2'], 3)
    expectNodes(remove(begun({ a: [100], b: [100] }), 'a'), 50, ['b'])
    expectNodes(remove(begun({ n1: [12], n11: [2], n2: [30] }), 'n2'), 1, ['n11', 'n1'])
    expectNodes(remove(begun({ 3: [12], 23: [1], n2: [30] }), 'n2'), 0, ['23', '3'])
  })

  test('replaces the points of a node that is added again', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Adding and removing nodes',
      expected:
        'when a is added again, it has only its new points, which may be none. A removed node can be added again',
      why: 'a node can return with different points, and then its old ones are wrong',
      hints: ['Delete the old points before you add the new ones, even if the new list is empty.'],
    },
  }, () => {
    const run = add(begun({ a: [10, 30], b: [20] }), 'a', [50])
    expectNodes(run, 5, ['b'])
    expectNodes(run, 25, ['a', 'b'])
    expectNodes(run, 45, ['a'])
    expectNodes(run, 55, ['b'])
    expectNodes(add(run.branch(), 'a', []), 45, ['b'], 2)
    withHint(rules.addedAgain.hint, () => expectNodes(add(run.branch(), 'a', [10]), 5, ['a']))
    withHint(rules.returned.hint, () => expectNodes(add(remove(run.branch(), 'a'), 'a', [10]), 5, ['a', 'b']))
  })

  test('recovers the ring after a crash', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Adding and removing nodes',
      expected:
        'after a, b and c are added and c is removed, a restart brings back a and b with all their points, but not c',
      why: 'a ring that forgets a node sends its keys elsewhere',
      hints: ['Write and sync before you reply, for remove too, and read the disk in start.'],
    },
  }, () => {
    const run = remove(begun({ a: [10, 40], b: [20], c: [30] }), 'c')
      .crash('ring')
      .restart('ring')
    for (const place of [5, 25]) expectNodes(run, place, ['a', 'b'], 3)
    expectNodes(run, 15, ['b', 'a'], 3)
    // With either its old or its new point, a is the only owner.
    for (const one of everyCrash(begun({ a: [10] }), 'ring', (one) => add(one, 'a', [20])))
      expectNodes(one, 5, ['a'], 1, rules.durable)
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Adding and removing nodes',
      expected: 'the ring follows every rule, whatever the names and places and wherever it crashes',
      why: 'clients that get different lists look for the same key on different nodes',
      hints: ['Sort the points in the trace by hand, and walk the ring from the requested place.'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    for (const mark of ':/ ,|.-_#') {
      const name = `${mark}a${mark}${mark}`
      withHint('A name can contain any separator, even at its start or end, so never split or trim it.', () =>
        expectNodes(
          begun({ [name]: [100] })
            .crash('ring')
            .restart('ring'),
          50,
          [name],
        ),
      )
    }
    expectRulesAtLargeSizes()
  })

  test('matches a reference model in long random runs', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Virtual nodes and balance',
      expected:
        'in ten long runs with twelve nodes, removals and crashes, every reply matches that of a simple model',
      why: 'some bugs appear only on a large ring',
      hints: [
        'Does your code limit the number of points, nodes or replicas?',
        'Try twelve nodes with six points each, and request twelve copies.',
      ],
    },
  }, () => {
    for (let story = 1; story <= 10; story++) {
      let seed = story
      const draw = (below: number) => {
        seed = (seed * 48271) % 2147483647
        return seed % below
      }
      const points: { [node: string]: number[] } = {}
      const run = begun()
      for (let step = 0; step < 20; step++) {
        const node = `n${1 + draw(12)}`
        if (draw(5) === 0) {
          delete points[node]
          remove(run, node)
        } else {
          // Places from a few, so that some fall together; each once in a node.
          const own = Array.from({ length: 1 + draw(6) }, () => 2 ** 22 * draw(1024))
          points[node] = [...new Set(own)]
          add(run, node, points[node])
        }
        if (draw(6) === 0) run.crash('ring').restart('ring')
        const place = draw(2) === 0 ? 2 ** 22 * draw(1024) : 2 * draw(2147483647)
        expectPlainRing(run, points, place, 1 + draw(12))
      }
    }
  })
})

describe('every schedule', () => {
  test('keeps acknowledged changes in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Adding and removing nodes',
      expected:
        'a is added, located, removed and located again. Every acknowledged change survives, wherever the ring crashes',
      why: 'a crash can undo a change that was acknowledged before it was synced',
      hints: [
        'Step through the trace. Which change had been acknowledged, and what was on the disk?',
        'Write, sync, and only then reply, for remove too.',
      ],
      hintFor: { crash: 'Between which two lines does the crash occur in the trace? Sync before you reply.' },
    },
  }, () => {
    expect(explored(oneAfterTheOther(), { budgets: { crashes: 2 } })).toHold()
  })
})
