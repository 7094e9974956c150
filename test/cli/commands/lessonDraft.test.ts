/** Tests the card of a generated lesson, and what `new` says if it finds no faulty variant. */
import { expect, test } from 'vitest'
import { findProof } from '../../../cli/commands/new/findProofs.ts'
import { cardFromProtocol } from '../../../cli/commands/new/templates/cardFromProtocol.ts'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { defineNode, defineProtocol } from '../../../src/index.ts'

test('a card repeats an effect only if some call lights the repeat', () => {
  const member = defineNode<object, { type: 'go' } | { type: 'bid' }>({
    start(ctx) {
      ctx.send(ctx.self, { type: 'go' })
      return {}
    },
    on: {
      go(_state, _message, ctx) {
        if (ctx.self === 'n2') ctx.send(ctx.self, { type: 'bid' })
        ctx.output({ type: 'decide' })
        ctx.send(ctx.self, { type: 'bid' })
      },
      bid() {},
    },
  })
  const bidder = defineProtocol({
    name: 'bidder',
    says: 'bids',
    properties: [],
    cluster: ['n1', 'n2'],
    roles: () => ({ member }),
    tolerates: [{ faults: [] }],
  })
  const card = cardFromProtocol('Bidder', bidder)
  expect(card.match(/\| output decide/g)).toHaveLength(1)
})

test('searches that find nothing name their requests, and suggest others', () => {
  const protocol = SESSION_INPUT.protocols.find(({ name }) => name === 'chandy-lamport')!
  expect(findProof({ protocol, after: [], budgets: [] }, 1, 1)).toMatchObject({
    why: expect.stringContaining('after "request client-ann ann pay", "request client-bob bob pay"'),
    remedy: expect.stringContaining('other requests with --after'),
  })
})
