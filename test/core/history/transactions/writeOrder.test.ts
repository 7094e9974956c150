/** Tests the search for a write order: its topological sort, its solver, and long histories. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { type RandomStream, randomStream } from '../../../../src/core/base/random.ts'
import { Budget } from '../../../../src/core/history/budget.ts'
import { graphOf } from '../../../../src/core/history/transactions/graph.ts'
import { isolated } from '../../../../src/core/history/transactions/isolated.ts'
import { LEVELS, type LevelName } from '../../../../src/core/history/transactions/levels.ts'
import { evidenceOfRegisters } from '../../../../src/core/history/transactions/rwRegister.ts'
import {
  type Conflict,
  type Literal,
  Solver,
  type Theory,
} from '../../../../src/core/history/transactions/solver.ts'
import { TopologicalOrder } from '../../../../src/core/history/transactions/topologicalOrder.ts'
import { transactionsOf } from '../../../../src/core/history/transactions/transaction.ts'
import { orderWrites } from '../../../../src/core/history/transactions/writeOrder.ts'
import { type Contention, contendedTransactions } from './contendedTransactions.ts'

describe('TopologicalOrder', () => {
  interface Added {
    readonly from: number
    readonly to: number
    readonly label: number
  }

  function reaches(edges: readonly Added[], from: number, to: number): boolean {
    const seen = new Set([from])
    for (const node of seen) for (const edge of edges) if (edge.from === node) seen.add(edge.to)
    return seen.has(to)
  }

  /** Randomly adds and removes edges on six nodes, on top of some permanent edges. */
  function walked(rng: RandomStream): { refused: number; moved: number } {
    const nodes = [0, 1, 2, 3, 4, 5]
    const always = nodes.map((from) => nodes.filter((to) => to > from && rng.chance(0.15)))
    const kept = always.flatMap((all, from) => all.map((to): Added => ({ from, to, label: -1 })))
    let moves = 0
    const order = new TopologicalOrder(always, nodes, () => moves++)
    const added: Added[] = []
    let refused = 0
    for (let label = 0; label < 25; label++) {
      if (rng.chance(0.2)) {
        const length = rng.integer(0, added.length)
        order.truncate(length)
        added.length = length
      }
      const [from, to] = [rng.integer(0, 5), rng.integer(0, 5)]
      if (from === to) continue
      const edge = { from, to, label }
      const all = [...kept, ...added]
      const closes = reaches(all, to, from)
      expect(order.test(from, to, label) !== null).toBe(closes)
      const cycle = order.add(from, to, label)
      expect(cycle !== null).toBe(closes)
      if (cycle === null) added.push(edge)
      else {
        refused++
        // The reported labels alone must form a cycle, and so must the reported nodes.
        const blamed = [...kept, ...added].filter((one) => one.label < 0 || cycle.labels.includes(one.label))
        expect(cycle.labels).toContain(label)
        expect(reaches(blamed, to, from)).toBe(true)
        expect(
          reaches(
            all.filter((one) => cycle.nodes.includes(one.from)),
            to,
            from,
          ),
        ).toBe(true)
      }
      expect(order.length).toBe(added.length)
      for (const one of [...kept, ...added])
        expect(order.position[one.from]).toBeLessThan(order.position[one.to]!)
    }
    return { refused, moved: moves }
  }

  test('rejects exactly the edges that create a cycle, and reports that cycle', () => {
    const seen = { refused: 0, moved: 0 }
    for (let seed = 1; seed <= 200; seed++) {
      const { refused, moved } = walked(randomStream(seed, 'order'))
      seen.refused += refused
      seen.moved += moved
    }
    expect(Math.min(seen.refused, seen.moved)).toBeGreaterThan(500)
  })

  test('reports the cycle with the fewest removable edges', () => {
    // There are two paths from 0 to 3: the edge labeled 7, and the edges labeled 8 and 9.
    const order = new TopologicalOrder([[], [], [], []], [0, 1, 2, 3], () => {})
    for (const [from, to, label] of [
      [0, 1, 8],
      [1, 3, 9],
      [0, 3, 7],
    ] as const)
      expect(order.add(from, to, label)).toBeNull()
    expect(order.add(3, 0, 6)?.labels.toSorted()).toEqual([6, 7])
  })
})

describe('Solver', () => {
  /** A theory defined by sets of literals that cannot all be true. */
  class Sets implements Theory {
    readonly assigned: Literal[] = []
    constructor(readonly sets: readonly (readonly Literal[])[]) {}
    test(literal: Literal): Conflict | null {
      const facts = this.sets.findIndex(
        (set) => set.includes(literal) && set.every((one) => one === literal || this.assigned.includes(one)),
      )
      return facts < 0 ? null : { literals: this.sets[facts]!, facts: [facts] }
    }
    assign(literal: Literal): Conflict | null {
      const conflict = this.test(literal)
      this.assigned.push(literal)
      return conflict
    }
    backtrack(count: number): void {
      this.assigned.length = Math.min(this.assigned.length, count)
    }
  }

  const isSatisfiable = (variables: number, sets: readonly (readonly Literal[])[]) =>
    Array.from({ length: 2 ** variables }, (_, bits) => bits).some((bits) =>
      sets.every((set) => set.some((literal) => ((bits >> (literal >> 1)) & 1) !== (literal & 1))),
    )

  test('finds an assignment if one exists, and an unsatisfiable core otherwise', () => {
    const seen = { some: 0, none: 0, conflicts: 0 }
    for (let seed = 1; seed <= 400; seed++) {
      const rng = randomStream(seed, 'ways')
      const variables = rng.integer(3, 8)
      const sets = Array.from({ length: rng.integer(variables, variables * 5) }, () => {
        const all = Array.from({ length: variables }, (_, i) => i).sort(() => rng.integer(-1, 1))
        return all.slice(0, rng.integer(2, 3)).map((variable) => 2 * variable + rng.integer(0, 1))
      })
      const theory = new Sets(sets)
      const solver = new Solver(theory)
      for (let i = 0; i < variables; i++) solver.addVariable()
      let why = null
      for (let open = 0; why === null && open < variables;) {
        open = 0
        for (let i = 0; why === null && i < variables; i++)
          if (!solver.isUnassigned(i)) open++
          else why = solver.decide(2 * i + rng.integer(0, 1))
      }
      expect([seed, why === null]).toEqual([seed, isSatisfiable(variables, sets)])
      if (why === null) {
        expect(theory.assigned).toHaveLength(variables)
        for (const literal of theory.assigned) expect(solver.isTrue(literal)).toBe(true)
        for (const set of sets) expect(set.every((literal) => solver.isTrue(literal))).toBe(false)
      } else
        expect(
          isSatisfiable(
            variables,
            [...solver.supportOf(why)].map((i) => sets[i]!),
          ),
        ).toBe(false)
      seen[why === null ? 'some' : 'none']++
      seen.conflicts += solver.conflicts
    }
    expect(Math.min(seen.some, seen.none)).toBeGreaterThan(50)
    expect(seen.conflicts).toBeGreaterThan(200)
  })
})

const SHAPES: { readonly [name: string]: Omit<Contention, 'store'> } = {
  'ten keys, 30 clients': {
    ...{
      transactions: 2000,
      clients: 30,
      keys: 10,
      writesOfKey: 256,
      steps: [1, 4],
      reads: 0.5,
      unknown: 0.01,
    },
  },
  'few reads': {
    ...{
      transactions: 1500,
      clients: 20,
      keys: 20,
      writesOfKey: 64,
      steps: [1, 6],
      reads: 0.2,
      unknown: 0.01,
    },
  },
  'long transactions on many keys': {
    ...{
      transactions: 1500,
      clients: 24,
      keys: 300,
      writesOfKey: 1e9,
      steps: [8, 8],
      reads: 0.5,
      unknown: 0,
    },
  },
}
const BY_STORE: { readonly [store in Contention['store']]: readonly LevelName[] } = {
  serial: ['serializable', 'snapshot-isolation', 'strict-serializable', 'strong-snapshot-isolation'],
  stale: ['serializable', 'snapshot-isolation'],
  snapshots: ['snapshot-isolation', 'strong-snapshot-isolation', 'strong-session-snapshot-isolation'],
}

describe.each(Object.keys(SHAPES))('a long valid history: %s', (name) => {
  test.each(Object.keys(BY_STORE) as (keyof typeof BY_STORE)[])('is accepted for the %s store', (store) => {
    const history = contendedTransactions({ ...SHAPES[name]!, store }, 1)
    for (const level of BY_STORE[store])
      expect([level, isolated(history, { model: 'rw-register', level }).kind]).toEqual([level, 'held'])
  })
})

test('a snapshot store violates serializability with G2-item and a small witness', () => {
  for (let seed = 1; seed <= 6; seed++) {
    const history = contendedTransactions({ ...SHAPES['ten keys, 30 clients']!, store: 'snapshots' }, seed)
    const verdict = isolated(history, { model: 'rw-register', level: 'serializable' })
    expect(verdict).toMatchObject({ kind: 'broken', anomaly: { code: 'G2-item' } })
    if (verdict.kind === 'broken') expect(verdict.witness.length).toBeLessThanOrEqual(8)
  }
})

describe('limits', () => {
  const history = contendedTransactions({ ...SHAPES['few reads']!, store: 'serial' }, 1)

  test('exceeding a solver limit leaves the result unknown', () => {
    const level = LEVELS['snapshot-isolation']
    const evidence = evidenceOfRegisters(transactionsOf(history, 'rw-register'), level)
    const budget = () => new Budget(Number.POSITIVE_INFINITY, 1e9)
    const graph = graphOf(evidence, level, budget())!
    const tried = (limits: { conflicts: number; edges: number }) =>
      orderWrites(evidence, level, graph, budget(), limits).kind
    expect(tried({ conflicts: 0, edges: 1e9 })).toBe('unknown')
    expect(tried({ conflicts: 1e9, edges: 0 })).toBe('unknown')
    expect(tried({ conflicts: 1e9, edges: 1e9 })).toBe('some')
  })

  test('running out of memory is reported, and never causes a wrong verdict', () => {
    const kinds = new Set<string>()
    for (let megabytes = 0.05; megabytes < 8; megabytes *= 1.5) {
      const verdict = isolated(history, {
        model: 'rw-register',
        level: 'snapshot-isolation',
        maxMegabytes: megabytes,
      })
      kinds.add(verdict.kind === 'gaveUp' ? verdict.why.replace(/\d[\d.,]*/g, 'n') : verdict.kind)
    }
    expect([...kinds]).toEqual([
      'n MB of memory are not enough for a graph of this many transactions',
      'the known dependencies have no cycle, but the order of many writes is unknown, and n MB of memory were not enough: n pairs of them were tried either way',
      'held',
    ])
  })
})
