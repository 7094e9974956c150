/** Tests the draft of a lesson on a protocol whose search finishes only with a flaw. */
// @module-tag full
// isolated: it adds a protocol to the built-in ones
import { expect, test } from 'vitest'
import { lessonProof } from '../../../cli/commands/new/lessonProof.ts'
import { lessonFromProtocol } from '../../../cli/commands/new/templates/lessonFromProtocol.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import { addProtocols } from '../../../src/core/protocols/index.ts'
import { property } from '../../../src/core/world/property.ts'
import { defineProtocol } from '../../../src/core/world/protocol.ts'

const FACES = [1, 2, 3, 4, 5, 6]

/** Random runs miss the flaw, which needs five ones, and a search tries those first. */
const dice = defineProtocol({
  name: 'dice',
  cluster: ['n1'],
  rules: { wins: () => false },
  roles: (rule) => ({
    player: defineNode({
      start: () => ({ faces: [] }),
      on: {
        roll(state, _message, ctx) {
          state.faces = Array.from({ length: 5 }, () => ctx.pick(FACES))
          if (state.faces.every((face) => face === 1) && rule.wins()) ctx.output({ type: 'won' })
        },
      },
    }),
  }),
  requests: { roll: { to: 'player', fields: {}, says: 'rolls five dice' } },
  properties: [
    property({
      name: 'NoWinner',
      says: 'nobody wins',
      first: false,
      see: (hasWon, { kind }) => hasWon || kind === 'output',
      judge: { kind: 'always', broken: (hasWon) => (hasWon ? 'somebody won' : null) },
    }),
  ],
  tolerates: [],
})
addProtocols(
  [dice],
  [{ protocol: 'dice', rule: 'wins', name: 'ones', says: 'five ones win', is: () => true }],
)

test('the draft shows the counterexample, without a switch that would give up', { timeout: 120_000 }, () => {
  const request = { protocol: dice, after: ['request ann n1 roll'], budgets: ['states=100'] }
  const draft = lessonFromProtocol('Dice', request, lessonProof(request), [])
  expect(draft).toContain('cluster dice rule.wins=ones\nrequest ann n1 roll\n\nexplore NoWinner states=100\n')
  expect(draft).not.toMatch(/# Controls|```claim/)
})
