/**
 * Tests the gossip protocols and their faulty variants, and compares rounds and residues with known values.
 */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { type RandomStream, randomStream } from '../../../../src/core/base/random.ts'
import { type EpidemicInput, epidemic, runEpidemic } from '../../../../src/core/protocols/gossip/epidemic.ts'
import { gossip } from '../../../../src/core/protocols/gossip/gossip.ts'
import { rumor } from '../../../../src/core/protocols/gossip/rumor.ts'
import { simulate } from '../../../../src/core/run/simulate/simulate.ts'
import { apply, begin } from '../../../../src/core/world/apply.ts'
import type { Budgets } from '../../../../src/core/world/budgets.ts'
import type { ModelInput, Protocol } from '../../../../src/core/world/model.ts'
import { makeModel } from '../../../../src/core/world/protocol.ts'
import type { World } from '../../../../src/core/world/world.ts'
import { byHand } from '../../../../src/library/kit/script/scriptedRun.ts'
import { reading, searched } from '../traces.ts'

const ANY_TIME = { timeouts: Number.POSITIVE_INFINITY }
const SET = { options: { wire: 'set' } } as const

type ClientRequest = readonly [
  to: string,
  body: { readonly type: string; readonly key: string; readonly value?: string },
]
const PUT: ClientRequest = ['a', { type: 'put', key: 'x', value: 'A' }]
const DELETE: ClientRequest = ['a', { type: 'delete', key: 'x' }]

interface Setup extends ModelInput {
  readonly flaw?: string
  readonly asks?: readonly ClientRequest[]
  readonly budgets?: Partial<Budgets>
}

/** Sends each request from a separate client, then explores the state space and returns the verdict. */
function verdict(protocol: Protocol, property: string, setup: Setup): string {
  const { flaw, asks = [PUT], budgets = ANY_TIME, ...input } = setup
  const model = reading(protocol, flaw === undefined ? [] : [flaw], { ...SET, ...input })
  const from = asks.reduce<World>((state, [to, body], i) => {
    const applied = apply(model, state, { kind: 'request', client: `c${i + 1}`, to, body: body as never })
    if (applied.kind === 'refused') throw new Error(applied.why)
    return applied.world
  }, begin(model).world)
  return searched(model, property, { from, budgets })
}

const PUSH = { params: { way: 'push' } }
const FOUR = { names: ['a', 'b', 'c', 'd'], ...PUSH }
const B_MAY_CRASH = { ...ANY_TIME, crashes: 1, mayCrash: ['b'] }

describe('dissemination', () => {
  test.each<[string, Setup]>([
    ['push', { ...PUSH, budgets: { ...ANY_TIME, crashes: 1 } }],
    ['pull', { names: ['a', 'b'], params: { way: 'pull' }, budgets: { ...ANY_TIME, crashes: 1 } }],
    ['push-pull', { names: ['a', 'b'], budgets: { ...ANY_TIME, crashes: 1 } }],
  ])('%s with random partners converges despite one crash', (_, setup) => {
    expect(verdict(gossip, 'Convergence', setup)).toBe('held')
  })

  test('with one site down, random partners still reach all others', () => {
    expect(verdict(gossip, 'Spread', { ...FOUR, budgets: B_MAY_CRASH })).toBe('held')
  })

  test.each([
    ['partners=children', 'a crashed site disconnects a tree'],
    ['partners=always-the-same', 'a crashed site disconnects a ring'],
  ])('%s: %s, in 2 steps: the put and the crash', (variant) => {
    expect(verdict(gossip, 'Spread', { ...FOUR, flaw: variant, budgets: B_MAY_CRASH })).toBe('broken in 2')
  })

  test('contacting only the two nearest sites never reaches a distant group', () => {
    const names = ['n0', 'n1', 'n2', 'n3', 'n100', 'n101', 'n102', 'n103']
    const where = [0, 1, 2, 3, 100, 101, 102, 103]
    const setup = { names, params: { way: 'push', where }, asks: [['n0', PUT[1]]] as const }
    expect(verdict(gossip, 'Spread', { ...setup, flaw: 'partners=nearest' })).toBe('broken in 1')
  })

  test('contacting only the nearest site never reaches a distant pair', () => {
    const far = { ...FOUR, params: { way: 'push', where: [0, 1, 100, 101] } }
    expect(verdict(gossip, 'Spread', { ...far, flaw: 'partners=nearest-one' })).toBe('broken in 1')
  })

  test('gossiping only once does not converge', () => {
    const setup = { names: ['a', 'b'], ...PUSH, flaw: 'again=never' }
    expect(verdict(gossip, 'Convergence', setup)).toBe('broken in 3')
  })

  test.each(['counter', 'coin'])('rumors alone can miss a site, in 9 steps (%s)', (loses) => {
    expect(verdict(rumor, 'Convergence', { params: { loses }, flaw: 'backstop=none' })).toBe('broken in 9')
  })

  /**
   * Rumors and anti-entropy share one message type. With two types, this search would have 471,409 states.
   */
  test.each<[string, Setup]>([
    ['a counter', {}],
    ['a counter of two', { params: { k: 2 } }],
    ['a coin', { params: { loses: 'coin', k: 2 } }],
    ['a counter, and one crash of b', { budgets: B_MAY_CRASH }],
  ])('rumors backed by anti-entropy reach every site in every schedule (%s)', (_, setup) => {
    expect(verdict(rumor, 'Convergence', setup)).toBe('held')
  })

  test('in 30 random runs, rumors sometimes miss a site, but never when backed by anti-entropy', () => {
    const [asked, body] = PUT
    const leftOut = (variants: readonly string[]) => {
      const model = reading(rumor, variants, { names: ['a', 'b', 'c', 'd', 'e'] })
      return Array.from({ length: 30 }, (_, i) =>
        simulate(model, {
          seed: i + 1,
          untilMs: 8000,
          requests: [{ atMs: 10, client: 'c1', to: asked, body }] as never,
        }),
      ).filter(({ last }) => Object.values(last.nodes).some(({ state }) => !holds(state))).length
    }
    const holds = (state: unknown) => 'x' in (state as { rows: object }).rows
    expect(leftOut(['backstop=none'])).toBeGreaterThan(0)
    expect(leftOut([])).toBe(0)
  })
})

describe('resurrection', () => {
  const deleted: Setup = { names: ['a', 'b'], asks: [PUT, DELETE], budgets: { timeouts: 3 } }

  test('a death certificate prevents a deleted key from reappearing', () => {
    expect(verdict(gossip, 'NoResurrection', { ...deleted, budgets: { timeouts: 4 } })).toBe('held')
  })

  test.each([
    ['remains=nothing', 8],
    ['mayForget=by-age', 9],
    ['wins=last-to-arrive', 8],
  ])('%s resurrects the key in %i steps', (variant, steps) => {
    expect(verdict(gossip, 'NoResurrection', { ...deleted, flaw: variant })).toBe(`broken in ${steps}`)
  })

  test('a row that is written twice does not count as resurrected, even if the second write was in flight during the delete', () => {
    const run = byHand(makeModel(gossip, { names: ['a', 'b'] }))
    const asked = [
      { type: 'put', key: 'x', value: 'A' },
      { type: 'delete', key: 'x' },
      { type: 'put', key: 'x', value: 'A' },
    ]
    for (const [i, body] of asked.entries()) run.request('a', body as never, `c${i}`)
    const arrive = () => {
      for (const [i, { type }] of asked.entries()) run.deliver({ to: 'a', from: `c${i}`, type })
    }
    expect(arrive).not.toThrow()
  })

  test('five sites converge without resurrection in random runs with loss, crashes and a partition', () => {
    const model = makeModel(gossip, { names: ['a', 'b', 'c', 'd', 'e'] })
    for (let seed = 1; seed <= 10; seed++) {
      const { verdicts } = simulate(model, {
        seed,
        untilMs: 8000,
        faults: {
          untilMs: 4000,
          loss: 0.2,
          duplicate: 0.1,
          crashes: 2,
          downMs: 500,
          partitions: 1,
          partitionMs: 800,
        },
        requests: [
          { atMs: 100, client: 'c1', to: 'a', body: PUT[1] },
          { atMs: 900, client: 'c2', to: 'b', body: { type: 'put', key: 'x', value: 'B' } },
          { atMs: 1800, client: 'c3', to: 'c', body: DELETE[1] },
          { atMs: 2500, client: 'c4', to: 'd', body: { type: 'put', key: 'y', value: 'Y' } },
        ] as never,
      })
      expect(verdicts.filter((v) => v.kind === 'broken')).toEqual([])
    }
  })
})

const BASE: EpidemicInput = {
  n: 1000,
  way: 'push',
  contacts: 'random',
  stops: 'never',
  k: 1,
  loss: 0,
  down: 0,
  backstop: 0,
}

test('an epidemic that ends too early misses some sites', () => {
  const left = (rounds: number) => runEpidemic({ ...BASE, rounds }, randomStream(1, 'run 0')).residue
  expect(left(30)).toBe(0)
  expect(left(10)).toBeGreaterThan(0.3)
})

function means(input: Partial<EpidemicInput>, runs: number) {
  const all = Array.from({ length: runs }, (_, i) =>
    runEpidemic({ ...BASE, ...input }, randomStream(1, `run ${i}`)),
  )
  const mean = (of: (one: (typeof all)[number]) => number) => all.reduce((sum, e) => sum + of(e), 0) / runs
  return {
    rounds: mean((e) => e.last),
    residue: mean((e) => e.residue),
    traffic: mean((e) => e.traffic),
  }
}

/**
 * Simulates rumor mongering one contact at a time, and returns the residue. A random infective site makes
 * each contact, and stops with probability 1/k after an unnecessary one.
 */
function sequentialResidue(n: number, k: number, rng: RandomStream): number {
  const knows = new Set([0])
  const infective = [0]
  while (infective.length > 0) {
    const i = rng.integer(0, infective.length - 1)
    const other = (infective[i]! + rng.integer(1, n - 1)) % n
    if (!knows.has(other)) {
      knows.add(other)
      infective.push(other)
    } else if (rng.integer(1, k) === 1) infective.splice(i, 1)
  }
  return 1 - knows.size / n
}

/**
 * Returns the exact expected number of rounds until every site has the update, starting from one site. In
 * each synchronous round, every site contacts a uniformly random partner, using the states from the start of
 * the round.
 */
function expectedRounds(n: number, way: EpidemicInput['way']): number {
  const choose = (m: number, j: number): number => (j === 0 ? 1 : (choose(m - 1, j - 1) * m) / j)
  const after: number[] = []
  after[n] = 0
  for (let i = n - 1; i >= 1; i--) {
    // The distribution of the number of susceptible sites that a push reaches.
    let pushed = [1, ...new Array<number>(n - i).fill(0)]
    for (let sender = 0; way !== 'pull' && sender < i; sender++)
      pushed = pushed.map(
        (p, j) => (p * (i - 1 + j)) / (n - 1) + (j > 0 ? (pushed[j - 1]! * (n - i - j + 1)) / (n - 1) : 0),
      )
    const p = way === 'push' ? 0 : i / (n - 1)
    let stay = 0
    let sum = 1
    pushed.forEach((chance, j) => {
      const rest = n - i - j
      for (let pulled = 0; pulled <= rest; pulled++) {
        const all = chance * choose(rest, pulled) * p ** pulled * (1 - p) ** (rest - pulled)
        if (j + pulled === 0) stay += all
        else sum += all * after[i + j + pulled]!
      }
    })
    after[i] = sum / (1 - stay)
  }
  return after[1]!
}

describe('number of rounds', () => {
  test.each([
    [4, 3.191, 2.763, 2.017],
    [8, 5.378, 4.526, 3.121],
    [16, 7.414, 6.14, 4.153],
    [32, 9.329, 7.608, 5.103],
    [128, 12.931, 10.241, 6.827],
  ])(
    'n=%i: the means of 200 runs are close to the expected rounds for push (%f), pull (%f) and push-pull (%f)',
    (n, push, pull, both) => {
      for (const [way, known] of [
        ['push', push],
        ['pull', pull],
        ['push-pull', both],
      ] as const) {
        expect(expectedRounds(n, way)).toBeCloseTo(known, 3)
        expect(Math.abs(means({ n, way }, 200).rounds - known)).toBeLessThan(0.35)
      }
    },
  )

  /**
   * The mean-field recurrences from section 1.3 of Demers et al.: p^2 for pull, and p(1-1/n)^(n(1-p)) for
   * push.
   */
  test('once it is below one half, the susceptible fraction follows the recurrence', () => {
    const n = 4000
    for (const way of ['push', 'pull'] as const)
      for (let run = 0; run < 10; run++) {
        const { curve } = runEpidemic({ ...BASE, n, way }, randomStream(2, `run ${run}`))
        for (let round = 1; round < curve.length; round++) {
          const p = 1 - curve[round - 1]! / n
          if (p > 0.5 || p < 0.02) continue
          const next = way === 'pull' ? p * p : p * (1 - 1 / n) ** (n * (1 - p))
          near(1 - curve[round]! / n, next, 0.05, 4 * Math.sqrt(next / n))
        }
      }
  })

  test('1,024 sites take 512 rounds on a ring with both neighbors, and about 18 with random push', () => {
    expect(means({ n: 1024, contacts: 'neighbours' }, 1).rounds).toBe(512)
    expect(Math.abs(means({ n: 1024 }, 20).rounds - 18.06)).toBeLessThan(1)
  })

  test('with 20% of sites down and 20% of contacts lost, the update takes less than 1.66 times as long and reaches every live site', () => {
    for (const way of ['push', 'push-pull'] as const) {
      const calm = means({ n: 1024, way }, 20)
      const rough = means({ n: 1024, way, loss: 0.2, down: 0.2 }, 20)
      expect(rough.residue).toBe(0)
      expect(rough.rounds / calm.rounds).toBeGreaterThan(1.2)
      expect(rough.rounds / calm.rounds).toBeLessThan(1.66)
    }
  })
})

/** Asserts that a measured mean matches a known value within a relative plus an absolute tolerance. */
const near = (found: number, known: number, relative: number, absolute: number) =>
  expect(Math.abs(found - known)).toBeLessThan(relative * known + absolute)

/**
 * The expected values are from Demers et al. 1987, tables 1 to 3, with n = 1000. The tables are reproduced
 * only if a contact is unnecessary when the partner had the update at the start of the cycle, and if a
 * necessary contact resets the counter. The values for variants without a table (`coin`, `blind-counter`)
 * come from 200 runs of an independent implementation in another language.
 */
describe('residue', () => {
  test.each<[Partial<EpidemicInput>, number, number]>([
    [{ stops: 'counter', k: 1 }, 0.18, 1.7],
    [{ stops: 'counter', k: 2 }, 0.037, 3.3],
    [{ stops: 'counter', k: 3 }, 0.011, 4.5],
    [{ stops: 'counter', k: 4 }, 0.0036, 5.6],
    [{ stops: 'counter', k: 5 }, 0.0012, 6.7],
    [{ stops: 'blind-coin', k: 1 }, 0.96, 0.04],
    [{ stops: 'blind-coin', k: 2 }, 0.2, 1.6],
    [{ stops: 'blind-coin', k: 3 }, 0.06, 2.8],
    [{ way: 'pull', stops: 'counter', k: 1 }, 0.031, 2.7],
    [{ way: 'pull', stops: 'counter', k: 2 }, 0.00058, 4.5],
    [{ stops: 'coin', k: 1 }, 0.1738, 1.747],
    [{ stops: 'coin', k: 2 }, 0.0504, 2.996],
    [{ stops: 'coin', k: 3 }, 0.0168, 4.102],
    [{ stops: 'blind-counter', k: 2 }, 0.2013, 1.597],
    [{ stops: 'blind-counter', k: 3 }, 0.0598, 2.821],
    [{ way: 'pull', stops: 'coin', k: 1 }, 0.0317, 2.702],
    [{ way: 'pull', stops: 'blind-coin', k: 2 }, 0.03, 3.071],
  ])('%j has a residue of %f with %f messages per site', (input, residue, traffic) => {
    const found = means(input, 50)
    near(found.residue, residue, 0.1, 0.0003)
    near(found.traffic, traffic, 0.04, 0.008)
    // In every push variant, the residue is about e^-m, where m is the traffic.
    if (input.way !== 'pull') near(found.residue, Math.exp(-found.traffic), 0.1, 0.0003)
  })

  /**
   * The formula assumes sequential contacts, with either a coin or a counter. Rounds leave a smaller residue.
   */
  test.each([1, 2, 3])(
    'sequential contacts give s = e^-(k+1)(1-s) for k=%i, a larger residue than with rounds',
    (k) => {
      let s = 0.5
      for (let i = 0; i < 1000; i++) s = Math.exp(-(k + 1) * (1 - s))
      const rng = randomStream(1, 'one after the other')
      const runs = Array.from({ length: 200 }, () => sequentialResidue(1000, k, rng))
      near(runs.reduce((sum, left) => sum + left, 0) / runs.length, s, 0.06, 0)
      expect(means({ stops: 'coin', k }, 50).residue).toBeLessThan(s)
    },
  )

  test('is zero with anti-entropy every 10 rounds', () => {
    expect(means({ stops: 'counter', k: 1, backstop: 10 }, 20).residue).toBe(0)
  })
})

describe('the epidemic protocol', () => {
  test.each<[Record<string, string | number>, string]>([
    [{ way: 'shout' }, 'way is one of push, pull, push-pull, not shout'],
    [
      { stops: 'sometimes' },
      'stops is one of never, counter, coin, blind-counter, blind-coin, not sometimes',
    ],
    [{ n: 1 }, 'n is 2 to 5,000 sites, not 1'],
    [{ runs: 0 }, 'runs is 1 to 500, not 0'],
    [{ k: 0 }, 'k is a whole number, 1 or more, not 0'],
    [{ loss: 1 }, 'loss is a share from 0 to less than 1, not 1'],
    [{ backstop: -1 }, 'backstop is a number of rounds, or 0 for never, not -1'],
  ])('rejects %j and describes the valid values', (params, message) => {
    expect(() => makeModel(epidemic, { params })).toThrow(message)
  })

  test('reports an invalid per-node setting when the node starts', () => {
    const model = makeModel(epidemic, { names: ['one', 'two'], overrides: { two: { way: 'shout' } } })
    expect(JSON.stringify(begin(model))).toContain('way is one of push, pull, push-pull, not shout')
  })

  test('violates EveryoneHears only if sites are missed', () => {
    const model = makeModel(epidemic, { params: { n: 50, stops: 'counter', runs: 3 } })
    const { verdicts } = simulate(model, { seed: 1, untilMs: 100 })
    expect(verdicts[0]).toMatchObject({ kind: 'broken', property: 'EveryoneHears' })
    const never = makeModel(epidemic, { params: { n: 50, runs: 3 } })
    expect(simulate(never, { seed: 1, untilMs: 100 }).verdicts[0]).toMatchObject({ kind: 'held' })
  })
})
