/** Tests crashes partway through a handler and searches on answers that read their clock. */
import { expect, test } from 'vitest'
import { defineNode } from '../../../src/core/node/node.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { begin } from '../../../src/core/world/apply.ts'
import { type AnyProperty, property } from '../../../src/core/world/property.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'
import { exploreFrom } from '../../../src/library/kit/drivers.ts'
import { byHand } from '../../../src/library/kit/script/scriptedRun.ts'

const neverLate: AnyProperty = property<{ readonly lateMs: number }>({
  name: 'NeverLate',
  says: 'nobody hears anything after more than 400 ms',
  first: { lateMs: 0 },
  see: (fold, seen) => (seen.kind === 'output' ? { lateMs: Number(seen.body['ms']) } : fold),
  judge: { kind: 'always', broken: ({ lateMs }) => (lateMs > 400 ? `heard after ${lateMs} ms` : null) },
})

const node = defineNode<object, { type: 'write' } | { type: 'read' }>({
  start: () => ({}),
  on: {
    write(_state, message, ctx) {
      ctx.disk.write('it', true)
      ctx.disk.sync()
      ctx.reply(message, { type: 'write_ok' })
    },
    read(_state, _message, ctx) {
      ctx.output({ type: 'heard', ms: ctx.now() })
    },
  },
})

const model = makeModel(
  defineProtocol({
    name: 'clocked',
    says: 'one node',
    cluster: ['n1'],
    roles: () => ({ node }),
    requests: {
      write: { to: 'node', fields: {}, says: 'writes' },
      read: { to: 'node', fields: {}, says: 'reads' },
    },
    properties: [neverLate],
  }),
)

test('a node crashes after a given number of effects, or after the last one', () => {
  const after = (effects: number) => {
    const run = byHand(model).request('n1', { type: 'write' }).crashDuring({ type: 'write' }, effects)
    return [
      run.world.nodes['n1']!.disk.current.keys['it'] === true,
      run.sent.filter(({ from }) => from === 'n1').length,
      run.world.nodes['n1']!.up,
    ]
  }
  expect([0, 1, 2, 3, 9].map(after)).toEqual([
    [false, 0, false],
    [false, 0, false],
    [true, 0, false],
    [true, 1, false],
    [true, 1, false],
  ])
  expect(() => byHand(model).crashDuring({ type: 'write' }, 0)).toThrow(/no write was in flight/)
})

test('waiting for a moment that has passed takes no step', () => {
  expect(byHand(model).wait(100).wait(-50).trace).toEqual([{ kind: 'wait', untilUs: 100_000 }])
})

test('a search advances time for an answer that reads its clock, and its trace can be replayed', () => {
  const run = byHand(model).request('n1', { type: 'read' })
  const { verdicts } = exploreFrom(run, { budgets: { timeouts: 1 } })
  const [verdict] = verdicts
  if (verdict?.kind !== 'broken') return expect.unreachable(verdict?.kind)
  expect(verdict.why).toBe('heard after 500 ms')
  expect(verdict.bound.budgets).toContain('2 ticks of 500 ms')
  const { moments, stopped } = replay(model, begin(model).world, verdict.trace)
  expect(stopped).toBeNull()
  expect(moments.at(-1)!.outputs[0]!.body).toEqual({ type: 'heard', ms: 500 })
})

test('time does not pass if no handler reads the clock', () => {
  const run = byHand(model).request('n1', { type: 'write' })
  expect(exploreFrom(run).verdicts.map(({ kind, bound }) => [kind, bound.budgets])).toEqual([
    ['held', ['3 timeouts']],
  ])
})

test('drawPicks depends only on its seed, covers every handler, and leaves a trace that replays', () => {
  const roll = (ctx) => ctx.output({ type: 'roll', eyes: ctx.pick([1, 2, 3, 4, 5, 6]) })
  const die = defineNode({
    start(ctx) {
      roll(ctx)
      ctx.arm('roll', 10)
      return {}
    },
    on: { roll: (_state, _message, ctx) => roll(ctx) },
    timers: { roll: (_state, ctx) => roll(ctx) },
  })
  const dice = makeModel(defineProtocol({ name: 'dice', roles: { die } }))
  const play = (run) => run.request('die', { type: 'roll' }).wait(20).crash('die').restart('die')
  const rollsIn = (outputs) => outputs.slice(-4).map(({ body }) => body.eyes)
  const rollsWith = (seed: number) => rollsIn(play(byHand(dice).drawPicks(seed)).outputs)

  expect(rollsIn(play(byHand(dice)).outputs)).toEqual([1, 1, 1, 1])
  expect(rollsWith(7)).toEqual(rollsWith(7))
  const all = Array.from({ length: 60 }, (_, seed) => rollsWith(seed))
  for (const handler of [0, 1, 2, 3]) expect(new Set(all.map((rolls) => rolls[handler])).size).toBe(6)
  const { trace, world } = play(byHand(dice).drawPicks(7))
  const replayed = replay(dice, begin(dice).world, trace)
  expect(replayed.worlds.at(-1)).toEqual(world)
  expect(rollsIn(replayed.moments.flatMap(({ outputs }) => outputs)).slice(-3)).toEqual(rollsWith(7).slice(1))
})
