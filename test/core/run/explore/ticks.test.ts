/** Tests ticks, clock drift, clock jumps and message corruption in `explore`. */
import { describe, expect, test } from 'vitest'
import { randomStream } from '../../../../src/core/base/random.ts'
import { explore } from '../../../../src/core/run/explore/explore.ts'
import { replay } from '../../../../src/core/run/replay.ts'
import { storyOf, tokenOf } from '../../../../src/core/run/trace/token.ts'
import { begin } from '../../../../src/core/world/apply.ts'
import type { Budgets } from '../../../../src/core/world/budgets.ts'
import { makeModel } from '../../../../src/core/world/protocol.ts'
import { choiceText } from '../../../../src/core/world/stepWording.ts'
import { lease } from '../lease.ts'
import { randomProtocol } from '../models.ts'
import { exploreNaively } from './naive.ts'

const TIME: Partial<Budgets> = { ticks: 5, tickMs: 10, timeouts: Number.POSITIVE_INFINITY }

describe('a lease', () => {
  const judged = (waitMs: number, budgets: Partial<Budgets>) => {
    const model = makeModel(lease, { params: { waitMs } })
    const { verdicts } = explore(model, { budgets: { ...TIME, ...budgets }, exact: true })
    return { model, verdict: verdicts[0]! }
  }

  test('is safe with accurate clocks', () => {
    expect(judged(40, {}).verdict.kind).toBe('held')
    expect(judged(39, {}).verdict.kind).toBe('held')
    expect(judged(30, {}).verdict.kind).toBe('broken')
  })

  // At a rate of 11/10, 40 ms on the clock take about 36 ms of true time. At 9/10, they take about 44 ms.
  test('allows a stale read under drift, unless the wait accounts for that drift', { tags: 'full' }, () => {
    expect(judged(40, { drift: [1, 10] }).verdict.kind).toBe('broken')
    expect(judged(49, { drift: [1, 10] }).verdict).toMatchObject({
      kind: 'held',
      bound: { budgets: ['any number of timeouts', '5 ticks of 10 ms', 'clocks up to 1/10 fast or slow'] },
    })
    expect(judged(49, { drift: [1, 4] }).verdict.kind).toBe('broken')
    expect(judged(40, { drift: [1, 10], badClocks: [] }).verdict.kind).toBe('held')
  })

  test("is unsafe if the holder's clock jumps back, because it compares timestamps instead of using a timer", () => {
    expect(judged(40, { clockSteps: 1, badClocks: ['server'] }).verdict.kind).toBe('held')
    const { verdict } = judged(40, { clockSteps: 1, badClocks: ['holder'] })
    expect(verdict.kind === 'broken' && verdict.trace.map(choiceText)).toContain(
      "holder's clock jumps by -10 ms",
    )
  })

  test('has a counterexample that replays from its token with the same times', { tags: 'full' }, () => {
    const { model, verdict } = judged(40, { drift: [1, 10] })
    if (verdict.kind !== 'broken') throw new Error(verdict.kind)
    expect(verdict.trace.map(choiceText)).toMatchInlineSnapshot(`
      [
        "server receives ask from holder",
        "holder receives grant from server",
        "nothing happens until 10 ms",
        "nothing happens until 20 ms",
        "nothing happens until 30 ms",
        "nothing happens until 40 ms; holder's clock runs at 9/10 of true time",
        "server's timer write fires",
        "holder's timer read fires",
      ]
    `)
    const token = tokenOf({
      program: 'lease',
      rules: [],
      names: [],
      params: {},
      options: {},
      trace: verdict.trace,
    })
    const { worlds, moments, stopped } = replay(model, begin(model).world, storyOf(token).trace)
    expect(stopped).toBe(null)
    expect(moments.at(-1)!.outputs).toEqual([{ node: 'holder', body: { type: 'read' } }])
    expect(worlds.at(-1)!.folds).toEqual(['stale'])
    expect(worlds.at(-1)!.timeUs).toBe(40_000)
  })

  test('cannot be checked without ticks, and the error says how to add them', () => {
    const { verdicts } = explore(makeModel(lease))
    expect(verdicts[0]).toMatchObject({ kind: 'broken', property: 'NoThrow' })
    expect(verdicts[0]!.kind === 'broken' && verdicts[0]!.why).toMatchInlineSnapshot(
      `"timers.read called ctx.now(), but no time passes in this search, so there is no clock to read: add ticks that together outlast your longest lease or timeout (for a minute, explore ... ticks=6 tick=10s), or measure elapsed time with a timer"`,
    )
  })
})

test('the two explorers count the same states with ticks', { tags: 'full' }, () => {
  let [worlds, drifted] = [0, 0]
  for (let seed = 1; seed <= 60 && worlds < 1500; seed++) {
    const rng = randomStream(seed, 'random protocols with clocks')
    const model = { ...randomProtocol(rng, seed % 3 === 0 ? 'fifo' : undefined, true), properties: [] }
    const budgets = {
      timeouts: rng.integer(1, 2),
      ticks: rng.integer(1, 3),
      tickMs: rng.integer(3, 9),
      drift: [rng.integer(0, 1), 7] as const,
      badClocks: ['n1'],
      clockSteps: rng.integer(0, 1),
      crashes: rng.integer(0, 1),
      pauses: rng.integer(0, 1),
    }
    const packed = explore(model, { budgets, exact: true, maxWorlds: 1500 })
    if (packed.distinct > 1500 || packed.distinct < 10) continue
    const { distinct, generated, depth } = exploreNaively(model, budgets)
    expect([seed, packed.distinct, packed.generated, packed.depth]).toEqual([
      seed,
      distinct,
      generated,
      depth,
    ])
    worlds += distinct
    if (budgets.drift[0] > 0) drifted++
  }
  expect(worlds).toBeGreaterThan(1000)
  expect(drifted).toBeGreaterThan(3)
})

test('the two explorers count the same states with message corruption', { tags: 'full' }, () => {
  let states = 0
  for (let seed = 1; seed <= 40 && states < 1000; seed++) {
    const rng = randomStream(seed, 'random protocols with corruption')
    const model = { ...randomProtocol(rng, seed % 2 === 0 ? 'fifo' : 'bag'), properties: [] }
    const budgets = { timeouts: 1, corruptions: rng.integer(1, 2) }
    const packed = explore(model, { budgets, exact: true, maxWorlds: 800 })
    if (packed.distinct > 800 || packed.distinct < 10) continue
    const { distinct, generated, depth } = exploreNaively(model, budgets)
    expect([seed, packed.distinct, packed.generated, packed.depth]).toEqual([
      seed,
      distinct,
      generated,
      depth,
    ])
    states += distinct
  }
  expect(states).toBeGreaterThan(500)
})

test('handlers that do not read the clock stay cached as time passes', () => {
  const rng = randomStream(4, 'random protocols with processCrashes')
  const model = { ...randomProtocol(rng), properties: [] }
  const still = explore(model, { budgets: { timeouts: 1 } })
  const timed = explore(model, { budgets: { timeouts: 1, ticks: 5 } })
  expect(timed.distinct).toBeGreaterThan(still.distinct)
  expect(timed.handlerCalls).toBe(still.handlerCalls)
})
