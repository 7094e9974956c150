/** Tests which property each faulty variant of XA violates, and in how many steps. */
import { describe, expect, test } from 'vitest'
import { xa } from '../../../src/protocols/commit/xa.ts'
import type { Budgets } from '../../../src/world/budgets.ts'
import type { ModelInput } from '../../../src/world/model.ts'
import { reading, searched } from '../stories.ts'

const anyTime = { timeouts: Number.POSITIVE_INFINITY, crashes: 1 }
const set: ModelInput = { options: { wire: 'set' } }
const oneManager: ModelInput = { ...set, names: ['tm1', 'rm1', 'rm2'] }
const heuristic: ModelInput = { ...oneManager, params: { operator: 'abort' } }

describe('faulty variants', () => {
  test.each<[string, string, number, ModelInput]>([
    ['recover=any-manager', 'AC1', 8, set],
    ['recover=in-progress', 'AC1', 8, oneManager],
    ['recover=by-age', 'AC1', 8, oneManager],
    ['recover=commit-all', 'AC1', 6, oneManager],
    ['mayForget=first-answer', 'AC1', 10, oneManager],
    ['outlivesConnection=never', 'AC1', 5, oneManager],
    ['recover=nothing', 'AC5', 3, oneManager],
    ['onUnknown=repeat', 'LogEnds', 6, oneManager],
    ['onDamage=says-nothing', 'DamageReported', 6, heuristic],
    ['onDamage=forget-first', 'DamageReported', 10, heuristic],
  ])('%s violates %s in %i steps', (flaw, property, steps, input) => {
    const found = (flaws: string[]) => searched(reading(xa, flaws, input), property, { budgets: anyTime })
    expect(found([flaw])).toBe(`broken in ${steps}`)
    expect(found([])).toBe('held')
  })
})

test('recover=any-manager is harmless with a single transaction manager', () => {
  expect(searched(reading(xa, ['recover=any-manager'], oneManager), 'AC1', { budgets: anyTime })).toBe('held')
})

test.each<[string, Partial<Budgets>]>([
  ['mayCommit=without-votes', {}],
  ['canPrepare=not-the-last', { timeouts: 1 }],
])('%s violates AC3 when the transaction begins with xa_start', (flaw, budgets) => {
  const found = (flaws: string[]) =>
    searched(reading(xa, flaws, { names: ['tm1', 'rm1', 'rm2'], params: { from: 'start' } }), 'AC3', {
      budgets,
    })
  expect(found([flaw])).toMatch(/^broken/)
  expect(found([])).toBe('held')
})
