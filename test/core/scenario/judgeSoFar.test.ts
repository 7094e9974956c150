/** Tests that `check` and `expect` judge every state of a run, and admit it when a search gives up. */
import { expect, test } from 'vitest'
import { defineNode } from '../../../src/core/node/node.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { goldenText } from '../../../src/core/scenario/play.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { property } from '../../../src/core/world/property.ts'
import { defineProtocol } from '../../../src/core/world/protocol.ts'

const level = (name, judge) =>
  property({ name, first: 0, see: (n, seen) => (seen.kind === 'output' ? seen.body.n : n), judge })
const high = (n) => (n > 1 ? `the level is ${n}` : null)

const gauge = defineProtocol({
  name: 'gauge',
  cluster: ['a'],
  requests: { set: { to: 'a', fields: { n: 0 }, says: 'sets the level' } },
  roles: () => ({
    node: defineNode({
      start: () => ({}),
      on: {
        set(_state, { body }, ctx) {
          ctx.output({ type: 'level', n: body.n })
          if (body.n === 3) ctx.arm('reset', 10)
          if (body.n === -1) ctx.arm('fail', 10)
        },
      },
      timers: {
        reset: (_state, ctx) => ctx.output({ type: 'level', n: 0 }),
        fail() {
          throw new Error('broken gauge')
        },
      },
    }),
  }),
  properties: [
    level('Low', { kind: 'always', broken: high }),
    level('LowAtRest', { kind: 'atRest', broken: high }),
    level('WasHigh', { kind: 'sometimes', shown: (n) => n > 1 }),
    level('One', { kind: 'eventually', met: (n) => n === 1, why: 'the level is never 1' }),
    level('Known', {
      kind: 'always',
      broken: () => null,
      undecided: (n) => (n === 5 ? 'too high to tell' : null),
    }),
  ],
})

function after(...lines: string[]) {
  const session = new Session({ protocols: [...protocols, gauge], alternatives, commands })
  return lines.map((line) => session.execute(line)).at(-1)!
}
const kindAfter = (...lines: string[]) => after(...lines).verdicts[0]!.kind
const set = (n: number, client = `c${n}`) => [`request ${client} a set n=${n}`, 'deliver all']

test.each(['check', 'expect'])('%s reports a lost payment that a second payment has hidden', (command) => {
  const { verdicts, view } = after(
    'cluster deposit shop bank rule.force=never',
    ...['request ann shop pay id=o1', 'deliver all', 'crash bank', 'restart bank'],
    ...['request bob shop pay id=o1', 'deliver all', `${command} ConfirmedIsKept`],
  )
  expect(verdicts[0]!.kind).toBe('broken')
  expect(goldenText([view!])).toContain('after step 7: ')
})

test('a violation stands through further checks, and going back before it removes it', () => {
  const run = ['cluster gauge', ...set(1), 'check Low', ...set(2), ...set(0), 'check Low', ...set(1, 'bob')]
  expect(kindAfter(...run, 'check Low')).toBe('broken')
  expect(kindAfter(...run, 'check Low', 'goto 2', ...set(0), 'check Low')).toBe('held')
})

test('an earlier state counts as quiescent only if no timer was armed', () => {
  expect(kindAfter('cluster gauge', ...set(2), ...set(0), 'check LowAtRest')).toBe('broken')
  expect(kindAfter('cluster gauge', ...set(3), 'run 1s', 'check LowAtRest')).toBe('held')
})

test('a participant that was blocked stays on record after the coordinator has recovered', () => {
  const begun = [
    'cluster two-phase-commit tm rm1',
    'request ann tm begin',
    'deliver begin',
    'deliver prepare',
  ]
  expect(kindAfter(...begun, 'drop vote', 'run 1s', 'check NonBlocking')).toBe('held')
  expect(kindAfter(...begun, 'crash tm', 'run 1s', 'restart tm', 'run 1s', 'check NonBlocking')).toBe(
    'broken',
  )
})

test('a state that was reached counts, even if it can never be reached again', () => {
  expect(kindAfter('cluster gauge', ...set(2), ...set(0), 'check WasHigh')).toBe('held')
})

test('a search that an error ends proves nothing', () => {
  const start = ['cluster gauge', ...set(-1, 'ann')]
  expect(after(...start, 'explore Low WasHigh').verdicts.map(({ kind }) => kind)).toEqual([
    'broken',
    'gaveUp',
    'gaveUp',
  ])
  expect(kindAfter(...start, 'check One')).toBe('gaveUp')
  expect(kindAfter(...start, 'expect One')).toBe('gaveUp')
})

test.each(['check Known', 'explore Known', 'fuzz Known seeds=3'])(
  '%s gives up if the invariant cannot judge some state',
  (line) => {
    const requests = ['request ann a set n=5', 'request bob a set n=0']
    const delivered = line.startsWith('check') ? ['deliver all'] : []
    const { verdicts, view } = after('cluster gauge', ...requests, ...delivered, line)
    expect(verdicts[0]!.kind).toBe('gaveUp')
    expect(goldenText([view!])).toContain('too high to tell')
  },
)

test('a session guarantee is undecided once two writes have the same value', () => {
  const put = (client: string) => [`request ${client} n1 put value=A at=here`, 'deliver all']
  const run = [
    'cluster replicated-register n1 n2',
    ...put('ann'),
    ...put('bob'),
    'request ann n1 get',
    'deliver all',
  ]
  expect(kindAfter(...run, 'check MonotonicReads')).toBe('gaveUp')
})

test('a check of the future says so if it cannot search a protocol that reads the clock', {
  tags: 'full',
}, () => {
  const { verdicts, view } = after('cluster swim a b', 'check DeadIsFound')
  expect(verdicts[0]!.kind).toBe('gaveUp')
  expect(goldenText([view!])).toContain('a handler reads the clock')
})

test('a request that can be answered is not blocked, even if its duplicates would queue up forever', () => {
  const run = ['request ann old show', 'request bob new show', 'run 10ms', 'check Yield']
  expect(kindAfter('cluster rolling-upgrade old new', ...run)).toBe('held')
  expect(kindAfter('cluster rolling-upgrade old new rule.sends=new-field', ...run)).toBe('broken')
})

test('a request that is still in flight is found to be blocked, although its duplicates would queue up forever', () => {
  const run = ['request ann old show', 'request bob new show', 'check Yield']
  expect(kindAfter('cluster rolling-upgrade rule.reads=new-field', ...run)).toBe('broken')
})
