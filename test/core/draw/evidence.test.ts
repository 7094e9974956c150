/** Tests that a diagram shows every output, and the undelivered messages that its violation needs. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { recordSpaceTime } from '../../../src/core/draw/spaceTime/recordSpaceTime.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { defineNode, defineProtocol, property } from '../../../src/index.ts'

/** The sender pays, says hello, and then asks for a report, which misses the money if that is overtaken. */
const node = defineNode({
  start: () => ({ balance: 0, reported: 0 }),
  on: {
    go(_state, _message, ctx) {
      ctx.broadcast({ type: 'money', amount: 30 })
      ctx.broadcast({ type: 'hello' })
      ctx.broadcast({ type: 'marker' })
    },
    hello() {},
    money(state, { body }) {
      state.balance += body.amount
    },
    marker(state, _message, ctx) {
      state.reported = state.balance + 1
      ctx.output({ type: 'report', total: state.reported })
      ctx.output({ type: 'done' })
    },
  },
})

const complete = property({
  name: 'Complete',
  says: 'a report includes the payment',
  first: false,
  see: (isShort, seen) => isShort || (seen.kind === 'output' && seen.body.total === 1),
  judge: { kind: 'always', broken: (isShort) => (isShort ? 'the report misses the payment' : null) },
})

function run(...lines: string[]) {
  const protocol = defineProtocol({
    name: 'pay',
    cluster: ['p', 'q'],
    roles: () => ({ node }),
    requests: { go: { to: 'node', fields: {}, says: 'pays' } },
    properties: [complete],
  })
  const session = new Session({ ...SESSION_INPUT, protocols: [protocol] })
  const results = ['cluster pay', 'request ann p go', ...lines].map((line) => session.execute(line))
  const { current } = session
  return {
    view: results.at(-1).view,
    diagram: recordSpaceTime(current, { from: 0, to: current.moments.length }),
  }
}

test('a figure has an output that repeats a variable, or that another follows', () => {
  const outputs = run('deliver all').diagram.notes.filter(({ kind }) => kind === 'output')
  expect(outputs.map(({ label }) => label.text)).toEqual(['report total=31', 'done'])
})

test('a counterexample lists the message that was overtaken, and no other', () => {
  const text = viewText(run('explore Complete').view)
  expect(text).toContain('in flight to q: money amount=30')
  expect(text).not.toContain('hello')
})

test('a figure marks that message', () => {
  const { arrows } = run('deliver go', 'deliver marker').diagram
  expect(arrows.filter(({ fate }) => fate === 'late').map(({ label }) => label.text)).toEqual([
    'money amount=30',
  ])
})
