/** Tests that Zab delivers commands in a single order across leader changes without losing committed ones. */
import { describe, expect, test } from 'vitest'
import type { Body } from '../../../../src/core/node/node.ts'
import { zab } from '../../../../src/core/protocols/zookeeper/zab.ts'
import type { ZabState } from '../../../../src/core/protocols/zookeeper/zabBroadcast.ts'
import { successor } from '../../../../src/core/protocols/zookeeper/zabProperties.ts'
import { simulate } from '../../../../src/core/run/simulate/simulate.ts'
import type { Budgets } from '../../../../src/core/world/budgets.ts'
import type { Choice } from '../../../../src/core/world/choice.ts'
import type { Model } from '../../../../src/core/world/model.ts'
import type { World } from '../../../../src/core/world/world.ts'
import { brokenIn, lead, reading, searched, silence } from '../traces.ts'
import { alone, committed, led, submit, twoAlone } from './zabStates.ts'

/** Returns the commands in a server's history, in order. */
const historyOf = (state: World, node: string) =>
  (state.nodes[node]!.state as unknown as ZabState).history.map(({ command }) => command)

describe('a new leader', () => {
  const found = (
    variants: string[],
    from: (model: Model) => World,
    epochs: number,
    budgets: Partial<Budgets>,
  ) => {
    const model = reading(zab, variants, { params: { epochs } })
    return searched(model, 'StateMachineSafety', { from: from(model), budgets })
  }

  test.each([
    ['isNewer=zxid-only', (model: Model) => twoAlone(model), 4, { timeouts: 2 }, 'broken in 10'],
    ['isNewer=longest', (model: Model) => twoAlone(model, ['a', 'c']), 3, { timeouts: 2 }, 'broken in 10'],
    ['deliversAtOnce=always', alone, 3, { timeouts: 2 }, 'broken in 11'],
    [
      'save=epoch-first',
      (model: Model) => lead(model, [submit('n2', 'b')[0]!], committed(model)),
      3,
      { timeouts: 1, crashes: 1 },
      'broken in 15',
    ],
  ])(
    'loses applied commands with %s, but not with the correct rules',
    { tags: 'full' },
    (variant, from, epochs, budgets, broken) => {
      expect([found([variant], from, epochs, budgets), found([], from, epochs, budgets)]).toEqual([
        broken,
        'held',
      ])
    },
  )

  test('keeps committed transactions and discards unreplicated ones', { tags: 'full' }, () => {
    const model = reading(zab, [])
    const without = (from: World) =>
      simulate(model, { from: lead(model, ['n1 crashes'], silence(from)), untilMs: 2000 }).last
    const back = (from: World) =>
      simulate(model, { from: lead(model, ['n1 restarts'], without(from)), untilMs: 4000 }).last
    expect(zab.cluster.map((node) => historyOf(back(committed(model)), node))).toEqual([['a'], ['a'], ['a']])
    expect(zab.cluster.map((node) => historyOf(back(alone(model)), node))).toEqual([[], [], []])
  })
})

test('a leader proposes nothing until a quorum has stored its history', () => {
  const logged = (variants: string[]) => {
    const elected = ["n1's timer election", 'n2 receives newEpoch', 'n1 receives ackEpoch']
    const synced = ['n2 receives newLeader', 'n1 receives ack..length=0']
    const steps = [...elected, ...submit('n1', 'early'), ...synced, ...submit('n1', 'late')]
    return historyOf(lead(reading(zab, variants), steps), 'n1')
  }
  expect([logged([]), logged(['proposesAtOnce=always'])]).toEqual([['late'], ['early', 'late']])
})

test("a re-elected leader doesn't count an acknowledgement from its earlier epoch", () => {
  const model = reading(zab, [])
  const acknowledged = [...submit('n1', 'a'), 'n2 receives propose', 'n1 crashes', 'n1 restarts']
  const elected = ["n1's timer election", 'n3 receives propose', 'n3 receives newEpoch']
  const steps = [
    ...acknowledged,
    ...elected,
    'n1 receives sync',
    'n1 receives ackEpoch',
    'n1 receives ack..from n2',
  ]
  expect(lead(model, steps, led(model)).nodes['n1']!.state).toMatchObject({ role: 'leader', delivered: 0 })
})

describe('deduplication', () => {
  const pay = (client: string, id: number): (string | Choice)[] => [
    { kind: 'request', client, to: 'n1', body: { type: 'submit', command: 'pay', id } },
    'n1 receives submit',
  ]
  const settled = (model: Model, steps: readonly (string | Choice)[]): World =>
    simulate(model, { from: lead(model, steps, led(model)), untilMs: 20 }).last

  test.each([
    ['a retry', pay('ann', 1), ['pay']],
    ['another client', pay('bob', 1), ['pay', 'pay']],
    ['another id', pay('ann', 2), ['pay', 'pay']],
  ])('handles the same text from %s', (_name, second, history) => {
    const model = reading(zab, [])
    const state = settled(model, [...pay('ann', 1), ...second])
    expect(historyOf(state, 'n2')).toEqual(history)
    expect(['AppliedOnce', 'RequestsApplied'].map((name) => brokenIn(model, state, name))).toEqual([
      null,
      null,
    ])
  })

  test('by text alone acknowledges a payment that was never applied', () => {
    const model = reading(zab, ['isSameRequest=always'])
    expect(brokenIn(model, settled(model, [...pay('ann', 1), ...pay('bob', 1)]), 'RequestsApplied')).toBe(
      'pay of bob#1 was acknowledged at 1, but pay of ann#1 was applied there',
    )
  })
})

test.each([3, 5])('with %i servers, a command takes 3(n - 1) messages', (n) => {
  const names = Array.from({ length: n }, (_, i) => `n${i + 1}`)
  const model = reading(zab, [], { names })
  const requests = [{ atMs: 320, client: 'c', to: 'n1', body: { type: 'submit', command: 'a' } }]
  const from = lead(model, ["n1's timer election"])
  const { moments } = simulate(model, { from, untilMs: 330, requests })
  const sent = moments.flatMap((step) => step.sent.map(({ body }) => body))
  const isOfCommand = ({ type, length }: Body) =>
    type === 'propose' || (type === 'commit' && length === 1) || (type === 'ack' && length === 1)
  expect(sent.filter(isOfCommand)).toHaveLength(3 * (n - 1))
})

test('a partitioned leader is replaced unless the quorum requires all servers', () => {
  const found = (variants: string[]) => {
    const model = reading(zab, variants, { params: { epochs: 2 }, properties: [successor] })
    const from = simulate(model, { from: lead(model, ["n1's timer election"]), untilMs: 20 }).last
    const links = ['n1>n2', 'n1>n3', 'n2>n1', 'n3>n1']
    return searched(model, 'Successor', {
      from: lead(model, [{ kind: 'cut', links }], from),
      budgets: { timeouts: 2 },
    })
  }
  expect([found([]), found(['quorum=all'])]).toEqual(['held', 'broken in 0'])
})

test('histories converge and requests complete in random runs with message loss, crashes and partitions', {
  tags: 'full',
}, () => {
  let answered = 0
  const seeds = 60
  for (let seed = 1; seed <= seeds; seed++) {
    const requests = Array.from({ length: 8 }, (_, i) => ({
      atMs: 300 + i * 120,
      client: `c${i % 2}`,
      to: zab.cluster[(seed + i) % 3]!,
      body: { type: 'submit', command: `x${i}` },
    }))
    const { last, verdicts } = simulate(reading(zab, [], { options: { delayMs: [1, 10] } }), {
      seed,
      untilMs: 2500,
      requests,
      faults: {
        untilMs: 800,
        loss: 0.05,
        crashInside: 0.003,
        crashes: 2,
        partitions: 1,
        downMs: 300,
        partitionMs: 300,
      },
    })
    // `Successor` and `NothingLost` are meant only for searches.
    const promised = verdicts.filter(({ property }) => !['Successor', 'NothingLost'].includes(property))
    expect(promised.filter(({ kind }) => kind !== 'held')).toEqual([])
    const histories = zab.cluster.map((node) => historyOf(last, node))
    expect(histories).toEqual([histories[0], histories[0], histories[0]])
    answered += Object.values(last.clients)
      .flat()
      .filter(({ outcome }) => outcome === 'ok').length
  }
  expect(answered).toBeGreaterThan(seeds)
})
