/** Tests that a search which can't end names the field that keeps growing. */
import { expect, test } from 'vitest'
import { verdictView } from '../../../../src/core/draw/verdict.ts'
import { defineNode } from '../../../../src/core/node/node.ts'
import { explore } from '../../../../src/core/run/explore/explore.ts'
import { property } from '../../../../src/core/world/property.ts'
import { defineProtocol, makeModel } from '../../../../src/core/world/protocol.ts'

/** `phase` only goes round, and `grow` changes the other fields. */
function search(grow, maxWorlds: number) {
  const node = defineNode({
    start(ctx) {
      ctx.arm('tick', 10)
      return { phase: 0, account: { balance: 0 }, log: [] }
    },
    on: {},
    timers: {
      tick(state, ctx) {
        state.phase = (state.phase + 1) % 30
        grow(state)
        ctx.arm('tick', 10)
      },
    },
  })
  const judge = { kind: 'always', broken: () => null }
  const properties = [property({ name: 'True', first: 0, see: (fold) => fold, judge })]
  const model = makeModel(
    defineProtocol({ name: 'ticks', cluster: ['bob'], roles: () => ({ node }), properties }),
    {},
  )
  const notes = new Set<string | undefined>()
  const onProgress = ({ growing }) => Boolean(notes.add(growing))
  const [verdict] = explore(model, { budgets: { timeouts: Infinity }, maxWorlds, onProgress }).verdicts
  return { headline: verdictView(verdict, { model }).headline, notes }
}

test('a number is named while the search runs, and in its verdict', () => {
  const { headline, notes } = search((state) => state.account.balance--, 5100)
  expect(notes).toContain('bob.account.balance')
  expect(headline).toMatch(/^gave up: .*; bob.account.balance keeps growing$/)
})

test('so is a list', () => {
  expect(search((state) => state.log.push(0), 100).headline).toContain('bob.log')
})

test('a bounded field keeps its verdict', () => {
  expect(search(() => {}, 5000).headline).toMatch(/^held/)
})
