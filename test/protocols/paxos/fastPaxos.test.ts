/** Fast Paxos: what a fast quorum must be, what a collision costs, and which value a later ballot must propose. */
import { describe, expect, test } from 'vitest'
import { countOf, fastPaxos, fastPaxosRules } from '../../../src/protocols/paxos/fastPaxos.ts'
import { fuzz } from '../../../src/run/fuzz/fuzz.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import type { Model } from '../../../src/world/model.ts'
import type { World } from '../../../src/world/world.ts'
import { lead, reading, searched } from '../stories.ts'

const { quorum, chooseValue } = fastPaxosRules

/** Both proposers have sent their values; each acceptor votes for the one that it is given here. */
function voted(model: Model, values: string): World {
  const votes = [...values].map((value, i) => `a${i + 1} receives propose..${value}`)
  const world = lead(model, ["p1's timer propose", "p2's timer propose", ...votes])
  return { ...world, wire: world.wire.filter(({ body }) => body.type === 'accepted') }
}

test('a fast quorum is the smallest that has an acceptor in common with any other and any majority', () => {
  for (let n = 3; n <= 9; n++) {
    const [classic, fast] = [quorum(n, 'classic'), quorum(n, 'fast')]
    expect([n, classic + 2 * fast > 2 * n, classic + 2 * (fast - 1) > 2 * n && fast > classic]).toEqual([
      n,
      true,
      false,
    ])
  }
  expect([3, 4, 5, 6, 7, 8, 9].map((n) => quorum(n, 'fast'))).toEqual([3, 3, 4, 5, 6, 6, 7])
})

/** All votes of `n` acceptors, and all majorities that can be asked: 120 cases for four, 640 for five. */
test.each([
  [4, 120],
  [5, 640],
])('%i acceptors: a value that was or can still be decided is always found', (n, cases) => {
  const fastQuorum = quorum(n, 'fast')
  let seen = 0
  for (let i = 0; i < 3 ** n; i++) {
    const votes = Array.from({ length: n }, (_, a) => [null, 'x', 'y'][Math.floor(i / 3 ** a) % 3]!)
    for (let set = 0; set < 2 ** n; set++) {
      const asked = votes.filter((_, a) => (set & (1 << a)) !== 0)
      if (asked.length !== quorum(n, 'classic')) continue
      for (const value of ['x', 'y']) {
        const can = votes.filter((vote, a) => vote === value || (vote === null && (set & (1 << a)) === 0))
        if (can.length < fastQuorum) continue
        seen++
        const reported = asked.filter((vote) => vote !== null)
        expect(chooseValue(reported, { acceptors: n, answers: asked.length, fastQuorum })).toBe(value)
      }
    }
  }
  expect(seen).toBe(cases)
})

describe('delays from the proposal to the decision', () => {
  const delays = (values: string) => {
    const model = reading(fastPaxos, [])
    const { last, moments } = simulate(model, { from: voted(model, values), untilMs: 20 })
    const decided = moments.find(({ outputs }) => outputs.some(({ body }) => body.type === 'decide'))!
    expect(last.nodes['p1']!.state).toMatchObject({ decided: 'A' })
    return Math.round(decided.timeUs / 1000)
  }

  test('two where three of four agree, and four after two against two', () => {
    expect([delays('AAAB'), delays('AABB')]).toEqual([delays('AAAA'), delays('AAAA') + 2])
  })
})

describe('agreement', () => {
  const BALLOTS = { params: { ballots: 2 }, names: ['p1', 'p2', 'a1', 'a2', 'a3'] }

  test('a majority is not enough in a fast ballot, unless a later ballot asks more', () => {
    const found = (flaws: string[]) => {
      const model = reading(fastPaxos, flaws, BALLOTS)
      return searched(model, 'Agreement', { from: voted(model, 'AAB'), budgets: { timeouts: 1 } })
    }
    expect([found(['quorum=majority']), found(['quorum=large-classic']), found([])]).toEqual([
      'broken in 11',
      'held',
      'held',
    ])
  })

  test('random runs with losses, copies, crashes and partitions', { tags: 'full' }, () => {
    const properties = ['Agreement', 'Validity', 'Integrity', 'Termination']
    for (const names of [fastPaxos.cluster, ['p1', 'p2', 'p3', 'a1', 'a2', 'a3', 'a4', 'a5']]) {
      const { verdicts } = fuzz(reading(fastPaxos, [], { names }), { seeds: 200, properties })
      expect(verdicts.map(({ kind }) => kind)).toEqual(properties.map(() => 'held'))
    }
  })
})

test('counts equal votes', () => {
  expect(countOf(['A', 'B', 'A'], 'A')).toBe(2)
})
