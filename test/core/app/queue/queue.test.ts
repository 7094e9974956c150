/** Tests the simulated queue against recorded runs, and specifies what those can't show. */
import { expect, test } from 'vitest'
import { chooseOrdinary, listOutcomes } from '../../../../src/core/app/choices.ts'
import {
  createQueueServer,
  type QueueCommand,
  type QueueServer,
} from '../../../../src/core/app/queue/createQueueServer.ts'
import { readRuns } from '../recordedRuns.ts'
import { judgeQueue, type QueueCall, RECORDING } from './judgeQueue.ts'

const CONTEXT = { now: 0, choose: chooseOrdinary }
const RECEIVE = { op: 'receive' } as const
const NACK = { op: 'nack', id: '#1' } as const

function run(server: QueueServer, ...commands: QueueCommand[]) {
  return commands.reduce(
    (state, command) => server.step(state, 'ann', command, CONTEXT).state,
    server.start(0),
  )
}

test('every recorded run of BullMQ is allowed', () => {
  expect(judgeQueue(readRuns<QueueCall>(RECORDING))).toMatchObject({ mismatches: [], ambiguous: 0 })
})

test.each([
  [false, [[], ['messageOrder'], ['messageOrder']]],
  [true, [[]]],
])('with ordered: %s, a delivery has the choices %j', (ordered, labels) => {
  const server = createQueueServer({ ordered, setup: ['a', 'b', 'c'] })
  const outcomes = listOutcomes((choose) => server.step(server.start(0), 'ann', RECEIVE, { now: 0, choose }))
  expect(outcomes.map(({ unusual }) => unusual)).toEqual(labels)
})

test('even an ordered queue may retry a message after a later one', () => {
  const server = createQueueServer({ ordered: true, setup: ['a', 'b'] })
  const outcomes = listOutcomes((choose) =>
    server.step(run(server, RECEIVE), 'ann', NACK, { now: 0, choose }),
  )
  expect(outcomes.map(({ result }) => server.view(result.state, 0).pending.join(''))).toEqual(['ab', 'ba'])
})

test('up to five messages of a crashed consumer return in any order', () => {
  const server = createQueueServer({ ordered: true, setup: [...'abcdef'] })
  const crashHolding = (count: number) => {
    const state = run(server, ...Array(count).fill(RECEIVE))
    return listOutcomes((choose) => server.disconnect(state, 'ann', { now: 0, choose }))
  }
  expect(crashHolding(3)).toHaveLength(6)
  expect(() => crashHolding(6)).toThrow('at most 5 unacknowledged messages')
})

test('by default, the third nack makes a dead letter', () => {
  const server = createQueueServer({ setup: ['a'] })
  const commands = [RECEIVE, NACK, RECEIVE, NACK, RECEIVE]
  expect(server.view(run(server, ...commands), 0)).toEqual({ pending: ['a'], deadLetters: [] })
  expect(server.view(run(server, ...commands, NACK), 0)).toEqual({ pending: [], deadLetters: ['a'] })
})

test('any one of the blocked consumers gets a new message', () => {
  const server = createQueueServer()
  const wait = { op: 'receive', wait: true } as const
  const blocked = server.step(run(server, wait), 'bob', wait, CONTEXT)
  expect([blocked.replies, server.listActions(blocked.state, 0)]).toEqual([[], []])

  const { state } = server.step(blocked.state, 'cat', { op: 'publish', body: 'a' }, CONTEXT)
  const actions = server.listActions(state, 0)
  expect(actions).toEqual(['ann', 'bob'].map((target) => ({ kind: 'continue', target, isFault: false })))
  const woken = server.act(state, actions[1]!, CONTEXT)
  expect(woken.replies).toEqual([{ to: 'bob', ok: { id: '#1', body: 'a', attempt: 1, redelivered: false } }])
  expect(server.listActions(woken.state, 0)).toEqual([{ kind: 'redeliver', target: '#1', isFault: true }])
  expect(server.listActions(server.disconnect(woken.state, 'bob', CONTEXT).state, 0)).toEqual([actions[0]])
})

test('a state has no trace of a closed connection, or of the order of unordered messages', () => {
  const server = createQueueServer()
  expect(server.disconnect(run(server, { op: 'receive', wait: true }), 'ann', CONTEXT).state).toEqual(
    run(server),
  )
  const commands = ['x', 'y'].map((id) => ({ op: 'publish', id, body: id }) as const)
  expect(JSON.stringify(run(server, ...commands))).toBe(JSON.stringify(run(server, ...commands.toReversed())))
})

test('a body is copied when it is published', () => {
  const server = createQueueServer()
  const body = { amount: 1 }
  const state = run(server, { op: 'publish', body })
  body.amount = 2
  expect(server.view(state, 0).pending).toEqual([{ amount: 1 }])
})

test('ask answers as to a new connection, without blocking or changing anything', () => {
  const server = createQueueServer({ setup: ['a'] })
  const state = run(server)
  expect(server.ask(state, RECEIVE, 0)).toMatchObject({ ok: { body: 'a' } })
  expect(state).toEqual(run(server))
  expect(server.ask(run(server, RECEIVE), { op: 'receive', wait: true }, 0)).toEqual({ ok: null })
  expect(server.ask(run(server, RECEIVE), NACK, 0)).toEqual({ ok: false })
})

test.each([
  ['{"atempts": 2}', 'did you mean "attempts"?'],
  ['{"attempts": 0}', '"attempts" is invalid'],
  ['{"attempts": 1.5}', '"attempts" is invalid'],
  ['{"ordered": "false"}', '"ordered" is invalid'],
  ['{"setup": "a"}', '"setup" is invalid'],
])('the options %s are rejected', (json, text) => {
  expect(() => createQueueServer(JSON.parse(json))).toThrow(text)
})

test.each([
  ['{"op": "recieve"}', 'did you mean "receive"?'],
  ['{"op": "receive", "wait": 100}', '"wait" is invalid'],
  ['{"op": "publish", "body": 1, "delay": 5}', 'no option "delay"'],
  ['{"op": "publish", "body": 1, "id": "#1"}', '"id" is invalid'],
  ['{"op": "publish"}', '"body" is invalid'],
  ['{"op": "ack"}', '"id" is invalid'],
])('the command %s is rejected', (json, text) => {
  expect(() => run(createQueueServer(), JSON.parse(json))).toThrow(text)
})

test('the number and the size of messages are limited', () => {
  expect(() => run(createQueueServer({ setup: Array(101).fill(1) }))).toThrow('at most 100 messages')
  expect(() => run(createQueueServer({ setup: ['x'.repeat(10_000)] }))).toThrow('at most 10000 characters')
})
