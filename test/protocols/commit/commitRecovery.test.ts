/** Commit recovery: what a transaction costs by what is presumed, and what each missing rule breaks. */
import { describe, expect, test } from 'vitest'
import { commitRecovery } from '../../../src/protocols/commit/commitRecovery.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import { begin } from '../../../src/world/apply.ts'
import type { Budgets } from '../../../src/world/budgets.ts'
import type { ModelInput } from '../../../src/world/model.ts'
import { makeModel } from '../../../src/world/protocol.ts'
import { reading, searched } from '../stories.ts'

// Mohan, Lindsay & Obermarck 1986, for n participants that change data and r that only read.
test.each([
  ['nothing', (n: number, r: number) => [4 * n + 4 * r, 2 * n + 2 * r + 1]],
  ['abort', (n: number, r: number) => [4 * n + 2 * r, 2 * n + 1]],
  ['commit', (n: number, r: number) => [3 * n + 2 * r, n + 2]],
] as const)('messages and forced writes where the coordinator presumes %s', (presumes, costs) => {
  for (const [n, r] of [
    [2, 1],
    [3, 0],
    [1, 2],
  ] as const) {
    const names = ['tm', ...Array.from({ length: n + r }, (_, i) => `rm${i + 1}`)]
    const model = makeModel(commitRecovery, { names, params: { presumes, readers: r } })
    const moments = [...begin(model).moments, ...simulate(model, { seed: 1, untilMs: 50 }).moments]
    const sent = moments.flatMap((moment) => moment.sent)
    const forced = moments.flatMap(({ wrote }) => wrote.filter(({ effect }) => effect.kind === 'sync'))
    expect([sent.length, forced.length]).toEqual(costs(n, r))
  }
})

describe('a flaw', () => {
  const crash = { timeouts: Number.POSITIVE_INFINITY, crashes: 1 }
  test.each<[string, string, number, ModelInput['params'] & object, Partial<Budgets>]>([
    ['mayForget=first-answer', 'AC1', 8, {}, crash],
    ['forgetsCommit=always', 'AC1', 7, {}, crash],
    ['beforeItSaysNoVote=nothing', 'AC1', 7, {}, crash],
    ['allInDoubt=abort', 'AC1', 7, {}, crash],
    ['allInDoubt=commit', 'AC1', 6, {}, crash],
    ['forceBegin=never', 'AC1', 5, { presumes: 'commit' }, crash],
    ['asks=nobody', 'AC5', 6, {}, crash],
  ])('%s breaks %s in %i steps', (flaw, property, steps, params, budgets) => {
    const found = (flaws: string[]) =>
      searched(reading(commitRecovery, flaws, { params, options: { wire: 'set' } }), property, { budgets })
    expect(found([flaw])).toBe(`broken in ${steps}`)
    expect(found([])).toBe('held')
  })
})

test('participants that help each other still block, if all of them are in doubt', () => {
  const model = reading(commitRecovery, [], { options: { wire: 'set' } })
  const budgets = { timeouts: Number.POSITIVE_INFINITY, crashes: 1 }
  expect(searched(model, 'NonBlocking', { budgets })).toBe('broken in 3')
})
