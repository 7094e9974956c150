/** Tests that a pass warns about messages without a handler, and about time that its search didn't cover. */
import { describe, expect, test } from 'vitest'
import { defineNode } from '../../../src/core/node/node.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { property } from '../../../src/core/world/property.ts'
import { defineProtocol } from '../../../src/core/world/protocol.ts'

const quiet = property({
  name: 'Quiet',
  first: false,
  see: (isLoud, seen) => isLoud || seen.kind === 'output',
  judge: { kind: 'always', broken: (isLoud) => (isLoud ? 'a node made an output' : null) },
})

/** A worker handles the request `go` as given. The store outputs on `clean`, and the bystander handles nothing. */
function protocolWith(go, more = {}) {
  const worker = defineNode({
    start: () => ({}),
    on: { go: (_state, _request, ctx) => void go(ctx) },
    timers: { expire: (_state, ctx) => ctx.output({ type: 'expired' }) },
  })
  const store = defineNode({
    start: () => ({}),
    on: { clean: (_state, _message, ctx) => ctx.output({ type: 'cleaned' }), ping() {} },
  })
  return defineProtocol({
    name: 'own',
    cluster: ['worker', 'bystander', 'store'],
    roles: () => ({ worker, store, bystander: defineNode({ start: () => ({}), on: {} }) }),
    requests: { go: { to: 'worker', fields: {}, says: 'starts the work' } },
    properties: [quiet],
    ...more,
  })
}

function last(protocol, ...lines: string[]) {
  const session = new Session({ protocols: [protocol], alternatives: [], commands })
  return ['cluster own', 'request ann worker go', ...lines].map((line) => session.execute(line)).at(-1)!
}
const warningsOf = ({ warnings = [] }) => warnings.map(({ message }) => message)

describe('a message without a handler', () => {
  const misspelled = (ctx) => ctx.send('store', { type: 'cleanup' })
  const WARNING = 'worker sends "cleanup" to store, which has no handler for it; did you mean "clean"?'

  test.each([
    ['explore Quiet'],
    ['deliver go', 'explore Quiet'],
    ['fuzz Quiet seeds=5'],
    ['simulate seed=1'],
    ['deliver go'],
    ['run 100ms'],
  ])('is reported by %s', (...lines) => {
    for (const refusals of ['stay', 'consume']) {
      const result = last(protocolWith(misspelled, { refusals }), ...lines)
      expect(warningsOf(result)).toEqual([WARNING])
      expect(result.note).toContain(WARNING)
      expect(result.verdicts.filter(({ kind }) => kind !== 'held')).toEqual([])
    }
  })

  test('is not reported again by the next step', () => {
    expect(warningsOf(last(protocolWith(misspelled), 'deliver go', 'crash bystander'))).toEqual([])
  })

  test('is reported if it goes to the wrong node', () => {
    const protocol = protocolWith((ctx) => ctx.send('bystander', { type: 'clean' }))
    expect(warningsOf(last(protocol, 'explore Quiet'))).toEqual([
      'worker sends "clean" to bystander, which has no handler for it',
    ])
  })

  test.each(['explore Quiet', 'fuzz Quiet seeds=30', 'deliver go'])(
    '%s accepts a broadcast that only some receivers handle',
    (line) => {
      expect(
        warningsOf(
          last(
            protocolWith((ctx) => ctx.broadcast({ type: 'ping' })),
            line,
          ),
        ),
      ).toEqual([])
    },
  )

  test('is not reported between built-in nodes', () => {
    const session = new Session({ protocols, alternatives, commands })
    const lines = ['cluster signed-messages c l1 l2', 'run 1ms', 'byzantine l1 tells c order value=retreat']
    const warnings = lines.flatMap((line) => warningsOf(session.execute(line)))
    expect(session.world.wire).toContainEqual(expect.objectContaining({ from: 'l1', to: 'c' }))
    expect(warnings).toEqual([])
  })
})

describe('time', () => {
  const lease = (ctx) => ctx.now() >= 30_000 && ctx.output({ type: 'expired' })
  const timer = (ctx) => ctx.arm('expire', 30_000)
  const adviceIn = (text: string) => /ticks=\d+(?: tick=\w+)?/.exec(text)![0]

  test('the advice of an untimed search finds the bug in a lease of 30 s', () => {
    const { found } = last(protocolWith(lease), 'explore Quiet')
    const advised = last(protocolWith(lease), `explore Quiet ${adviceIn(found[0].why)}`)
    expect(advised.verdicts).toMatchObject([{ property: 'Quiet', kind: 'broken' }])
  })

  test('a pass with ticks of the default length says how little time it covered', () => {
    expect(warningsOf(last(protocolWith(lease), 'explore Quiet ticks=6'))).toEqual([
      'a handler reads the clock, but the search covered only 60 ms; set tick= so that the ticks together outlast your longest lease or timeout',
    ])
  })

  test('a pass names a timer that outlasts the search, and its advice makes the timer fire', () => {
    const [warning] = warningsOf(last(protocolWith(timer), 'explore Quiet ticks=2 tick=1s'))
    expect(warning).toBe(
      'the timer "expire" never fired, because it takes 30000 ms and the search covered only 2000 ms; try ticks=2 tick=30000ms',
    )
    const advised = last(protocolWith(timer), `explore Quiet ${adviceIn(warning)}`)
    expect(advised.verdicts).toMatchObject([{ kind: 'broken' }])
  })

  test('a timer that was armed before the search counts too', () => {
    expect(warningsOf(last(protocolWith(timer), 'deliver go', 'explore Quiet ticks=2'))).toHaveLength(1)
  })

  test.each([
    ['the length of a tick is given', protocolWith(lease), 'ticks=2 tick=1s'],
    ['the protocol has its own tick', protocolWith(lease, { tickMs: 50 }), 'ticks=2'],
    ['no handler reads the clock', protocolWith(() => {}), 'ticks=2'],
    ['no timer may fire', protocolWith(timer), 'ticks=2 timeouts=0'],
  ])('there is no warning if %s', (_, protocol, settings) => {
    expect(warningsOf(last(protocol, `explore Quiet ${settings}`))).toEqual([])
  })
})
