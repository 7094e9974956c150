/** Tests that the host accepts valid messages from a fork and drops all others. */
import { describe, expect, test } from 'vitest'
import { protocols } from '../../../src/core/protocols/index.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import { makeModel, requestBody } from '../../../src/core/world/protocol.ts'
import { readCheckMessage } from '../../../src/exercises/check/report/readCheckMessage.ts'
import { readServeMessage } from '../../../src/exercises/check/serve/serveMessages.ts'
import { walkedTrace } from '../../../src/library/kit/trace.ts'
import { ServedNode } from '../../../src/systems/maelstrom/servedNode.ts'

/** Round-trips a value through JSON, as the channel does. */
const sent = (value: unknown): unknown => JSON.parse(JSON.stringify(value))
const modelOf = (name: string) => makeModel(protocols.find((protocol) => protocol.name === name)!)

describe('a trace', () => {
  test.each(['two-phase-commit', 'abd', 'saga'])(
    'of %s with faults is received unchanged',
    { tags: 'full' },
    (name) => {
      const model = modelOf(name)
      const [to] = model.cluster.names
      const requests = Object.keys(model.protocol.requests!).map((type, i) => {
        return { atMs: i * 10, client: 'c', to: to!, body: requestBody(model.protocol, type, {}) }
      })
      const faults = { untilMs: 100, loss: 0.2, duplicate: 0.2, crashes: 1, partitions: 1, pauses: 1 }
      const { trace } = simulate(model, { seed: 1, untilMs: 300, requests, faults })
      const walked = sent(walkedTrace(model, { trace: trace.slice(0, 30) }))
      expect(readCheckMessage({ kind: 'walked', walked })).toEqual({ kind: 'walked', walked })
    },
  )

  test('that cannot be drawn is dropped', () => {
    const walked = sent(walkedTrace(modelOf('two-phase-commit'), { trace: [] })) as object
    for (const change of [
      { picture: { kind: 'timeline', lanes: null, rows: [] } },
      { picture: { kind: 'lines', lines: [] } },
      { sights: [null] },
      { next: [{ kind: 'deliver' }] },
      { stopped: 1 },
    ])
      expect(readCheckMessage({ kind: 'walked', walked: { ...walked, ...change } })).toBeNull()
  })
})

test('a step of a served node is received unchanged, or dropped if an effect is invalid', () => {
  const node = new ServedNode(modelOf('two-phase-commit'), 'tm')
  node.start('first', { keys: {}, logs: {} }, 0, 1)
  const body = requestBody(node.model.protocol, 'begin', {})
  const step = sent(node.take({ kind: 'receive', from: 'c', body, op: { client: 'c', n: 1 } }, 10, 2)) as {
    effects: object[]
  }
  const message = (effects: object[]) => {
    return { kind: 'done', printed: [], result: { kind: 'stepped', step: { ...step, effects } } }
  }
  expect(step.effects.length).toBeGreaterThan(0)
  expect(readServeMessage(message(step.effects))).toEqual(message(step.effects))
  expect(readServeMessage(message([{ ...step.effects[0], kind: 'format' }]))).toBeNull()
})

test.each([null, 1, 'finished', [], {}, { kind: 'passed' }, { kind: 'checkEnded', outcome: { name: 'x' } }])(
  '%j is dropped',
  (value) => {
    expect(readCheckMessage(value)).toBeNull()
    expect(readServeMessage(value)).toBeNull()
  },
)
