/** Logical clocks: what is asked of them holds however much happens at one node. */
import { expect, test } from 'vitest'
import { defineNode } from '../../../src/node/node.ts'
import { lamportClocks, vectorClocks } from '../../../src/protocols/clocks/logicalClocks.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import { makeModel } from '../../../src/world/protocol.ts'
import { reading, searched } from '../stories.ts'

/** Nodes that do nothing, whatever they hear. */
const deaf = {
  ...vectorClocks,
  roles: () => ({ process: defineNode<object, { readonly type: string }>({ start: () => ({}), on: {} }) }),
}

/** More than ten events of each, as names are texts: `bob 10` comes before `bob 9`. */
const requests = Array.from({ length: 24 }, (_, i) => ({
  atMs: 5 * i,
  client: `c${i}`,
  to: i % 2 === 0 ? 'ann' : 'bob',
  body: i % 3 === 0 ? { type: 'tell', to: 'carl' } : { type: 'act' },
}))

const others = ['ConsistentCut held', 'CompleteCut held', 'NothingIgnored held']

test.each([
  [vectorClocks, ['ClockCondition held', 'StrongClockCondition held', ...others]],
  [lamportClocks, ['ClockCondition held', 'StrongClockCondition broken', ...others]],
] as const)('a dozen events of each node: $name', (protocol, expected) => {
  const { verdicts } = simulate(reading(protocol, []), { requests })
  expect(verdicts.map(({ property, kind }) => `${property} ${kind}`)).toEqual(expected)
})

const asked = (...requests: readonly (readonly [to: string, type: string, fields?: object])[]) =>
  Object.fromEntries(requests.map(([to, type, fields], i) => [`c${i}`, [{ to, body: { type, ...fields } }]]))

test('a cut holds what was on its way, and a node that ignores what it hears is noticed', () => {
  const clients = asked(['ann', 'tell', { to: 'bob' }], ['ann', 'record'], ['bob', 'record'])
  const input = { names: ['ann', 'bob'], clients }
  expect(searched(reading(vectorClocks, [], input), 'CompleteCut')).toBe('held')
  expect(searched(reading(vectorClocks, ['wasOnItsWay=never'], input), 'CompleteCut')).toBe('broken in 4')
  expect(searched(reading(vectorClocks, [], input), 'NothingIgnored')).toBe('held')
  expect(searched(makeModel(deaf, input), 'NothingIgnored')).toMatch('broken')
})
