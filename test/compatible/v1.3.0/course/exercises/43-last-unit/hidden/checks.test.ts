/** The hidden checks of last unit, from the simplest to the hardest. */
import {
  answer,
  byHand,
  defineProtocol,
  explored,
  makeModel,
  property,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'

scenariosOn(() => [protocol()])

/** A property sees the server's outputs, never its state. */
const unique = property<{ readonly given: readonly number[]; readonly twice: number | null }>({
  name: 'Unique',
  says: 'no number is given twice',
  first: { given: [], twice: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'ticket') return fold
    const number = Number(seen.body['number'])
    return fold.given.includes(number) ? { ...fold, twice: number } : { ...fold, given: [...fold.given, number] }
  },
  judge: { kind: 'always', broken: ({ twice }) => (twice === null ? null : `${twice} was given twice`) },
})

/** One server, which runs the answer. */
function protocol() {
  const nodes = answer('server')
  return defineProtocol({
    name: 'last-unit',
    cluster: ['n1'],
    roles: () => nodes,
    requests: { take: { to: 'server', fields: {}, says: 'takes a ticket' } },
    properties: [unique],
  })
}

const cluster = () => makeModel(protocol())

const firstRequest = () => byHand(cluster()).request('n1', { type: 'take' }, 'c1')

describe('one message', () => {
  test('gives a ticket', {
    meta: {
      rung: 1,
      points: 1,
      expected: 'when a client sends take, n1 emits a ticket and replies with take_ok',
      why: 'the client waits for the reply, and properties see only outputs',
      hints: ['What are the two ways in which a number leaves the server?'],
    },
  }, () => {
    const run = firstRequest().deliver({ to: 'n1', type: 'take' })
    expect(run).toAnnounce({ node: 'n1', type: 'ticket' })
    expect(run).toSend({ from: 'n1', to: 'c1', type: 'take_ok' })
  })
})

describe('one scenario', () => {
  test('gives the next client another number', {
    meta: {
      rung: 2,
      points: 1,
      expected: 'two clients get different numbers',
      why: 'two people with the same ticket cannot both use it',
      hints: ['What changes between the first request and the second?'],
    },
  }, () => {
    const run = firstRequest().deliverAll().request('n1', { type: 'take' }, 'c2').deliverAll()
    const numbers = run.outputs.map(({ body }) => body['number'])
    expect(new Set(numbers).size).toBe(2)
  })
})

describe('chaos', () => {
  test('gives no number twice after crashes', {
    meta: {
      rung: 3,
      points: 2,
      expected: 'in 30 random runs with crashes and lost writes, no number is given twice',
      why: 'a crash loses the memory and every write that was not synced',
      hints: ['What is on disk when the server replies?'],
    },
  }, () => {
    const requests = [1, 2, 3, 4].map((n) => ({ atMs: n * 200, client: `c${n}`, to: 'n1', body: { type: 'take' } }))
    const faults = { untilMs: 900, sparesClients: true, crashes: 2, downMs: 50 }
    expect(
      simulated(cluster, {
        runs: 30,
        run: () => ({ untilMs: 2000, requests, faults }),
        faults: ['crashes', 'lost writes'],
        sometimes: { type: 'ticket' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('gives no number twice in any schedule', {
    meta: {
      rung: 4,
      points: 3,
      expected: 'with a crash at any point, even between two lines of the handler, no number is given twice',
      why: 'even a rare schedule will occur if the server runs long enough',
      hints: ['Which two lines of your handler must stay in this order?'],
    },
  }, () => {
    const run = firstRequest().request('n1', { type: 'take' }, 'c2')
    expect(run.branch().deliverAll()).toAnnounce({ type: 'ticket' })
    expect(explored(run, { budgets: { crashes: 1 } })).toHold()
  })
})
