/** Tests the crash points that `everyCrash` yields. */
import { expect, test } from 'vitest'
import { byHand, defineNode, defineProtocol, everyCrash, makeModel } from '../../../src/checks.ts'

const node = defineNode<object, { type: 'set'; value: number }>({
  start(ctx) {
    ctx.output({ type: 'has', pair: `${ctx.disk.read('a') ?? 0}${ctx.disk.read('b') ?? 0}` })
    return {}
  },
  on: {
    set(_state, { body: { value } }, ctx) {
      ctx.disk.write('a', value)
      if (value > 0) ctx.disk.sync()
      ctx.disk.write('b', value)
      ctx.disk.sync()
    },
  },
})
const protocol = defineProtocol({ name: 'pair', cluster: ['n1'], roles: () => ({ node }), properties: [] })

function pairsAfter(values: readonly number[], disk: 'lose-all' | 'subset' = 'lose-all'): unknown[] {
  const run = byHand(makeModel(protocol, { options: { disk } }))
  const set = (one: typeof run): void => {
    for (const value of values) one.request('n1', { type: 'set', value }).deliverAll()
  }
  const pairs = [...everyCrash(run, 'n1', set)].map(({ outputs }) => outputs.at(-1)!.body['pair'])
  expect(run.trace).toEqual([])
  return pairs
}

test('crashes before, between and after the syncs of every handler', () => {
  expect(pairsAfter([1, 2])).toEqual(['00', '10', '11', '11', '21', '22', '22'])
})

test('tries the unsynced writes that the disk may keep', () => {
  expect(pairsAfter([-1])).toEqual(['00', '-1-1', '-1-1'])
  expect(new Set(pairsAfter([-1], 'subset'))).toEqual(new Set(['00', '-10', '0-1', '-1-1']))
})
