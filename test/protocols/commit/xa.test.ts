/** XA: what each missing part of the recovery rule breaks, and in how many steps. */
import { describe, expect, test } from 'vitest'
import { xa } from '../../../src/protocols/commit/xa.ts'
import type { Budgets } from '../../../src/world/budgets.ts'
import type { ModelInput } from '../../../src/world/model.ts'
import { reading, searched } from '../stories.ts'

const anyTime = { timeouts: Number.POSITIVE_INFINITY, crashes: 1 }
const set: ModelInput = { options: { wire: 'set' } }
const alone: ModelInput = { ...set, names: ['tm1', 'rm1', 'rm2'] }
const byHand: ModelInput = { ...alone, params: { operator: 'abort' } }

describe('a flaw', () => {
  test.each<[string, string, number, ModelInput]>([
    ['recover=any-manager', 'AC1', 8, set],
    ['recover=in-progress', 'AC1', 8, alone],
    ['recover=by-age', 'AC1', 8, alone],
    ['recover=commit-all', 'AC1', 6, alone],
    ['mayForget=first-answer', 'AC1', 10, alone],
    ['outlivesConnection=never', 'AC1', 5, alone],
    ['recover=nothing', 'AC5', 3, alone],
    ['onUnknown=repeat', 'LogEnds', 6, alone],
    ['onDamage=says-nothing', 'DamageReported', 6, byHand],
    ['onDamage=forget-first', 'DamageReported', 10, byHand],
  ])('%s breaks %s in %i steps', (flaw, property, steps, input) => {
    const found = (flaws: string[]) => searched(reading(xa, flaws, input), property, { budgets: anyTime })
    expect(found([flaw])).toBe(`broken in ${steps}`)
    expect(found([])).toBe('held')
  })
})

test('only a second manager shows that the recovery job looks at the wrong branches', () => {
  expect(searched(reading(xa, ['recover=any-manager'], alone), 'AC1', { budgets: anyTime })).toBe('held')
})

test.each<[string, Partial<Budgets>]>([
  ['mayCommit=without-votes', {}],
  ['canPrepare=not-the-last', { timeouts: 1 }],
])('with all calls of the interface, %s breaks a commitment', (flaw, budgets) => {
  const found = (flaws: string[]) =>
    searched(reading(xa, flaws, { names: ['tm1', 'rm1', 'rm2'], params: { from: 'start' } }), 'AC3', {
      budgets,
    })
  expect(found([flaw])).toMatch(/^broken/)
  expect(found([])).toBe('held')
})
