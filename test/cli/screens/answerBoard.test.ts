/** Tests the board of a trace from a learner's process, which has the details of each step but no run. */
import * as v from 'valibot'
import { expect, test } from 'vitest'
import { answerWalk, type Walk } from '../../../cli/course/walk.ts'
import { choiceOffers } from '../../../cli/screens/debugger/choiceOffers.ts'
import { sightView } from '../../../cli/screens/debugger/sightView.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'
import { TRACE_WALK } from '../../../src/exercises/check/report/traceSchemas.ts'
import { walkedTrace } from '../../../src/library/kit/trace.ts'

/** Replays a trace of two such nodes, and passes it through the schema that guards the process boundary. */
function walkOf(node: ReturnType<typeof defineNode<never>>, trace: readonly Choice[] = []): Walk {
  const protocol = defineProtocol({
    name: 'pair',
    says: 'Two equal nodes.',
    cluster: ['a', 'b'],
    rules: {},
    roles: () => ({ node }),
    assign: (names) =>
      Object.fromEntries(names.map((name) => [name, { role: 'node', peers: [], config: {} }])),
    properties: [],
  })
  const walked = walkedTrace(makeModel(protocol, {}), { trace })
  return answerWalk(v.parse(TRACE_WALK, structuredClone(walked)), null, null)
}

function timersOn(walk: Walk): string[] {
  const offers = choiceOffers(walk, 0, []).filter(({ kind }) => kind === 'timer')
  return offers.map(({ at, label }) => `${at} ${label}`)
}

test('a variable named timers is shown as a value, and arms nothing', () => {
  const walk = walkOf(defineNode({ start: () => ({ count: 1, timers: { t1: 5, t2: 7 } }), on: {} }))
  expect(timersOn(walk)).toEqual([])
  expect(sightView(walk, 0).nodes[0]!.values).toMatchObject([
    { column: 'count', text: '1' },
    { column: 'timers', text: 't1 5, t2 7' },
  ])
})

test('an armed timer is on offer under its whole name, and is not a value', () => {
  const name = 'look at it, again'
  const node = defineNode({
    start(ctx) {
      ctx.arm(name, 5)
      return {}
    },
    on: {},
    timers: { [name]: () => {} },
  })
  const walk = walkOf(node)
  expect(timersOn(walk)).toEqual([`a ${name}`, `b ${name}`])
  expect(sightView(walk, 0).nodes[0]!.values).toEqual([])
})

test('only a fault makes a node down or paused, whatever its variables say', () => {
  const node = defineNode({ start: () => ({ power: 'down', process: 'paused' }), on: {} })
  const walk = walkOf(node, [
    { kind: 'crash', node: 'a', disk: 0 },
    { kind: 'pause', node: 'b' },
  ])
  const moodsAt = (at: number): string[] => sightView(walk, at).nodes.map(({ mood }) => mood)
  expect(moodsAt(0)).toEqual(['plain', 'plain'])
  expect(moodsAt(2)).toEqual(['down', 'paused'])
})
