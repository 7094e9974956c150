/** Tests how a scripted check says which step it tests, and what that run expected. */
// isolated: it replaces the current check run.
import { beforeEach, expect, test } from 'vitest'
import { byHand, defineNode, defineProtocol, expecting, makeModel } from '../../../src/checks.ts'
import { CheckRun, currentRun, setCurrentRun } from '../../../src/library/kit/checkRun.ts'
import { survivedRun } from '../../../src/library/kit/survivedRun.ts'

const node = defineNode({
  start: () => ({}),
  on: { begin: (_state, { body }, ctx) => ctx.output({ type: 'decide', tx: body.tx }) },
})
const protocol = defineProtocol({
  name: 'deciding',
  says: 'decides at once',
  cluster: ['tm'],
  roles: () => ({ node }),
  assign: () => ({ tm: { role: 'node', peers: [], config: {} } }),
  label: () => 'commit',
  requests: {},
  properties: [],
})

function twoDecisions() {
  const run = byHand(makeModel(protocol))
  for (const tx of ['t1', 't2']) run.receive('tm', 'ann', { type: 'begin', tx })
  return run.wait(10)
}

beforeEach(() => setCurrentRun(new CheckRun(() => {})))

test.each([
  [{ tx: 't1', node: 'tm' }, 2],
  [{ type: 'decide' }, 4],
  [{ type: 'abort' }, undefined],
])('the pattern %j stands for step %s', (pattern, step) => {
  expect(() => twoDecisions().fail('wrong', undefined, pattern)).toThrow('wrong')
  expect(currentRun().failure!.step).toBe(step)
})

test('lastDelivery finds the step that handled a message', () => {
  expect(['t1', 't3'].map((tx) => twoDecisions().lastDelivery({ tx }))).toEqual([2, undefined])
})

test('the innermost scenario says what was expected', () => {
  expect(() => expecting('outer', () => expecting('inner', () => twoDecisions().fail('wrong')))).toThrow()
  expect(currentRun().failure!.expected).toBe('inner')
})

test('the picture of a pass names each transaction', () => {
  expect(survivedRun(twoDecisions(), false).outputs.map(({ text }) => text)).toEqual([
    'commit t1',
    'commit t2',
  ])
})

test('the picture of a short run without outputs shows its messages', () => {
  const replying = defineNode({
    start: () => ({}),
    on: { begin: (_state, message, ctx) => ctx.reply(message, { type: 'ok' }) },
  })
  const run = byHand(makeModel({ ...protocol, roles: () => ({ node: replying }) }))
  run.receive('tm', 'ann', { type: 'begin' })
  expect(survivedRun(run, false).sent).toMatchObject([{ node: 'tm' }])
  expect(survivedRun(twoDecisions(), false).sent).toBeUndefined()
})
