/** Every driver that judges a protocol tries the options of a `ctx.pick` in the first `start`. */
import { describe, expect, test } from 'vitest'
import { defineNode } from '../../../src/core/node/node.ts'
import { explore } from '../../../src/core/run/explore/explore.ts'
import { fuzz } from '../../../src/core/run/fuzz/fuzz.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { apply, begin } from '../../../src/core/world/apply.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'

/** The coordinator commits without looking at the votes. */
function vote(choose = (ctx) => ctx.pick(['yes', 'no'])) {
  const voter = defineNode({
    start(ctx) {
      const vote = choose(ctx)
      ctx.send('tm', { type: 'vote', vote })
      return { vote }
    },
    timers: { idle() {} },
  })
  const tm = defineNode({
    start: () => ({ votes: 0 }),
    on: { vote: (state) => void state.votes++, ping() {} },
  })
  return makeModel(
    defineProtocol({
      name: 'votes',
      roles: { voter, tm },
      cluster: ['voter1', 'tm', 'voter2'],
      invariants: { Unanimous: ({ tm, voter2 }) => tm.votes < 2 || voter2.vote !== 'no' },
    }),
  )
}

const PING = { kind: 'request', client: 'ann', to: 'tm', body: { type: 'ping' } }
const count = (length) => Array.from({ length }, (_, i) => i)

describe.each([
  ['a search', explore],
  ['random runs', (model, options) => fuzz(model, { ...options, limits: { crashes: 0, crashInside: 0 } })],
])('%s', (_, drive) => {
  test.each([[[]], [[PING]]])('finds a later option after %j, with a trace that replays', (before) => {
    const model = vote()
    const from = replay(model, begin(model).world, before).worlds.at(-1)
    const [verdict] = drive(model, { from }).verdicts
    expect(verdict.kind).toBe('broken')
    const { nodes, clients } = replay(model, from, verdict.trace).worlds.at(-1)
    expect([nodes.voter2.state.vote, nodes.tm.state.votes]).toEqual(['no', 2])
    expect(Object.keys(clients)).toHaveLength(before.length)
  })

  test('reports a start that throws with a later option', () => {
    const model = vote((ctx) => ctx.pick([{ vote: 'yes' }, null]).vote)
    expect(drive(model, {}).verdicts[0]).toMatchObject({ kind: 'broken', property: 'NoThrow' })
  })
})

test('the picks are fixed once anything but a request has happened', () => {
  const model = vote()
  const { world } = apply(model, begin(model).world, { kind: 'wait', untilUs: 1 })
  expect(apply(model, world, { kind: 'boot', picksByNode: { voter2: [1] } }).kind).toBe('refused')
})

test('a search gives up on too many initial states, but ignores picks that only set a delay', () => {
  const nonce = (ctx) => count(8).map(() => ctx.pick(count(16)))
  expect(explore(vote(nonce)).verdicts[0].kind).toBe('gaveUp')
  const jitter = (ctx) => ctx.arm('idle', 1 + ctx.pick(count(150))) ?? 'yes'
  expect(explore(vote(jitter)).verdicts[0].kind).toBe('held')
})

test('Chang–Roberts on three nodes has the 137 states that TLC counts', () => {
  const ring = defineNode({
    start(ctx) {
      for (const id of count(3)) ctx.arm('wake', 1, id)
      const starters = count(3).map(() => ctx.pick([true, false]))
      return {
        nodes: starters.map((runs) => ({ runs, isAwake: false, status: runs ? 'candidate' : 'lost' })),
      }
    },
    timers: {
      wake({ nodes }, ctx, id) {
        nodes[id].isAwake = true
        if (nodes[id].runs) ctx.send('ring', { type: 'probe', to: (id + 1) % 3, id })
      },
    },
    on: {
      probe({ nodes }, { body }, ctx) {
        const node = nodes[body.to]
        if (!node.isAwake) return ctx.send('ring', body)
        if (body.id < body.to) node.status = 'lost'
        if (node.status === 'lost') ctx.send('ring', { ...body, to: (body.to + 1) % 3 })
        else if (body.id === body.to) node.status = 'leader'
      },
    },
  })
  const model = makeModel(defineProtocol({ name: 'ring', roles: { ring }, cluster: ['ring'] }))
  expect(explore(model, { budgets: { timeouts: Infinity } }).distinct).toBe(137)
})
