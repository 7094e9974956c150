/** Tests `expectQuiet` on a sender that retries until its latest number is acknowledged. */
import { expect, test } from 'vitest'
import { byHand, defineNode, defineProtocol, expectQuiet, makeModel } from '../../../src/checks.ts'

type In = { type: 'next' } | { type: 'data' | 'ack'; n: number }

function check(acknowledged: (before: number, n: number, hasSeen: boolean) => number): void {
  const node = defineNode<{ n: number; acked: number; seen: Set<number> }, In>({
    start: () => ({ n: 0, acked: 0, seen: new Set() }),
    on: {
      next(state, _message, ctx) {
        state.n++
        ctx.arm('retry', 10)
      },
      data: (_state, { from, body: { n } }, ctx) => ctx.send(from, { type: 'ack', n }),
      ack(state, { body: { n } }) {
        state.acked = acknowledged(state.acked, n, state.seen.has(n))
        state.seen.add(n)
      },
    },
    timers: {
      retry(state, ctx) {
        if (state.acked < state.n) ctx.broadcast({ type: 'data', n: state.n })
        ctx.arm('retry', 10)
      },
    },
  })
  const protocol = defineProtocol({
    name: 'retry',
    cluster: ['a', 'b'],
    roles: () => ({ node }),
    properties: [],
  })
  const run = byHand(makeModel(protocol, { options: { delayMs: [1, 1] } }))
  for (const _ of [1, 2]) run.request('a', { type: 'next' }).wait(50)
  expectQuiet(run, {
    late: { type: 'ack' },
    settleMs: 30,
    quietMs: 30,
    noise: ({ body }) => (body.type === 'data' ? 'a sent data again' : null),
    rule: 'acknowledged data needs no retry',
  })
}

test('passes a sender that ignores a late reply, or recovers from it', () => {
  expect(() => check((before, n) => Math.max(before, n))).not.toThrow()
  expect(() => check((_before, n) => n)).not.toThrow()
})

test('fails a sender that never stops, or that a late reply restarts for good', () => {
  expect(() => check(() => 0)).toThrow('a sent data again')
  expect(() => check((before, n, hasSeen) => (hasSeen && n === 2 ? before : n))).toThrow(
    'after the last late duplicate',
  )
})
