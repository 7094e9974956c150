/** TCC: what each missing note breaks, which promises need more than one transaction, and what a transaction costs. */
import { describe, expect, test } from 'vitest'
import { tcc } from '../../../src/protocols/sagas/tcc.ts'
import { explore } from '../../../src/run/explore/explore.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import { apply, begin } from '../../../src/world/apply.ts'
import type { Model, ModelInput } from '../../../src/world/model.ts'
import { makeModel } from '../../../src/world/protocol.ts'
import type { World } from '../../../src/world/world.ts'
import { brokenIn, lead, reading, searched } from '../stories.ts'

const SET = { options: { wire: 'set' } } as const
const budgets = { timeouts: Number.POSITIVE_INFINITY, crashes: 1 }

/** The world in which a client has asked for each of these transactions. */
function asked(model: Model, ...transactions: string[]) {
  return transactions.reduce((world, tx) => {
    const request = { kind: 'request', client: `of ${tx}`, to: 'app', body: { type: 'begin', tx } } as const
    const applied = apply(model, world, request)
    if (applied.kind === 'refused') throw new Error(applied.why)
    return applied.world
  }, begin(model).world)
}

describe('a flaw', () => {
  test.each<[string, string, number]>([
    ['onCancel=always', 'ResourceConservation', 3],
    ['onCancel=no-note', 'NoHangingTry', 7],
    ['onTry=always', 'NoHangingTry', 4],
    ['onTry=forgets', 'NoHangingTry', 8],
    ['onConfirm=always', 'EffectOnce', 7],
    ['save=money-first', 'ResourceConservation', 6],
    ['save=note-first', 'NoHangingTry', 5],
    ['forceBegin=never', 'NoHangingTry', 4],
    ['forceDecision=never', 'AC1', 6],
  ])('%s breaks %s in %i steps', { tags: 'full' }, (flaw, property, steps) => {
    const found = (flaws: string[]) => {
      const model = reading(tcc, flaws, { params: { has: [2, 60] }, ...SET })
      return searched(model, property, { budgets, from: asked(model, 't1') })
    }
    expect(found([flaw])).toBe(`broken in ${steps}`)
    expect(found([])).toBe('held')
  })
})

test.each<[string, ModelInput['params'] & object]>([
  ['enough for one', { has: 100, takes: 60 }],
  ['enough for both', { has: 100, takes: 30 }],
  ['not enough', { has: 100, takes: 101 }],
])('two transactions want the same account, and there is %s', { tags: 'full' }, (_case, params) => {
  const model = makeModel(tcc, { names: ['app', 'bank'], params, ...SET })
  const properties = ['ResourceConservation', 'NoHangingTry', 'EffectOnce', 'AC1', 'AC2', 'AC5']
  const { verdicts } = explore(model, { budgets, properties, from: asked(model, 't1', 't2') })
  expect(verdicts.map(({ kind }) => kind)).toEqual(properties.map(() => 'held'))
})

test('minus 30 of one transaction and 30 of another one are noticed, although the sum is right', () => {
  const model = reading(tcc, ['onCancel=always'], {
    names: ['app', 'bank'],
    params: { has: 100, takes: 30 },
    ...SET,
  })
  const world = lead(
    model,
    [
      'app receives begin tx=t1',
      'app receives begin tx=t2',
      'app\'s timer silence "t1"',
      'bank receives try tx=t2',
      'bank receives cancel',
    ],
    asked(model, 't1', 't2'),
  )
  expect(brokenIn(model, world, 'ResourceConservation')).toContain('t1 has -30 reserved at bank')
})

test('messages and forced writes for two accounts', () => {
  const model = makeModel(tcc)
  const requests = [{ atMs: 0, client: 'ann', to: 'app', body: { type: 'begin', tx: 't1' } }]
  const { moments } = simulate(model, { seed: 1, untilMs: 50, requests })
  const sent = moments.flatMap((moment) => moment.sent).filter(({ from, to }) => ![from, to].includes('ann'))
  const forced = moments.flatMap(({ wrote }) => wrote.filter(({ effect }) => effect.kind === 'sync'))
  expect([sent.length, forced.length]).toEqual([8, 6])
})

test('a Confirm that is lost is sent again, until the account has answered', () => {
  const model = makeModel(tcc)
  const lost = lead(
    model,
    [
      'app receives begin',
      'shop receives try',
      'bank receives try',
      'app receives reserved',
      'app receives reserved',
      'shop receives confirm',
      'the network loses confirm..bank',
    ],
    asked(model, 't1'),
  )
  const atBank = { node: 'bank', why: expect.stringContaining('t1 has 30 reserved') }
  expect(hangingIn(model, lost)).toEqual([expect.objectContaining(atBank)])
  expect(hangingIn(model, lead(model, ["app's timer silence", 'bank receives confirm'], lost))).toEqual([])
})

/** The reservations that are still open in this world. */
function hangingIn(model: Model, world: World) {
  const i = model.properties.findIndex(({ name }) => name === 'NoHangingTry')
  const judge = model.properties[i]?.judge
  return judge?.kind === 'afterRepair' ? judge.open(world.folds[i]!, model.cluster) : null
}
