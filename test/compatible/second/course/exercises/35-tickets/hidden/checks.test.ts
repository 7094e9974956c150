/** The hidden checks of tickets, made from ticket-server, in the order of the ladder. */
import {
  answer,
  type Body,
  byHand,
  explored,
  makeModel,
  type Protocol,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { ticketServer as reference } from '../../../protocols/ticketServer.ts'

/** The cluster and the properties of the reference, with the nodes of the answer. */
function protocol(): Protocol {
  const nodes = answer('server')
  return { ...reference, name: 'tickets', roles: () => nodes }
}

scenariosOn(() => [protocol()])

/** A cluster that judges only these properties. */
function cluster(...properties: readonly string[]) {
  const whole = protocol()
  return makeModel(whole, { properties: whole.properties.filter(({ name }) => properties.includes(name)) })
}

const REQUEST = { type: 'take' }

const start = (body: Body = REQUEST, to = 'n1', ...properties: readonly string[]) =>
  byHand(cluster(...properties)).request(to, body, 'ann')

describe('one message', () => {
  test('reacts to take', {
    meta: {
      rung: 1,
      points: 1,
      expected: 'when n1 receives take: take_ok is sent, ticket is announced',
      why: 'the client waits for what follows from the request',
      hints: ['What does the node send or announce first?'],
    },
  }, () => {
    const run = start({ type: 'take' }, 'n1').deliver({ to: 'n1', type: 'take' })
    expect(run).toSend({ from: 'n1', type: 'take_ok' })
    expect(run).toAnnounce({ node: 'n1', type: 'ticket' })
  })
})

describe('chaos', () => {
  test('Unique holds in random runs with crashes and copies', {
    meta: {
      rung: 3,
      points: 2,
      expected: 'in 30 random runs with crashes, lost writes and messages that arrive twice, Unique holds',
      why: 'a crash clears the memory and every write that was not synced',
      hints: ['What does each message promise, and is that on the disk when the node sends it?'],
    },
  }, () => {
    const faults = { untilMs: 900, sparesClients: true, duplicate: 0.1, crashes: 1, downMs: 50 }
    const requests = [
      { atMs: 1, client: 'ann', to: 'n1', body: REQUEST },
      { atMs: 301, client: 'bob', to: 'n1', body: REQUEST },
    ]
    expect(
      simulated(() => cluster('Unique'), {
        runs: 30,
        run: () => ({ untilMs: 5000, maxSteps: 5000, requests, faults }),
        faults: ['crashes', 'lost writes', 'duplication'],
        sometimes: { type: 'ticket' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('Unique holds in every schedule', {
    meta: {
      rung: 4,
      points: 3,
      expected: 'in every order of the messages, with a crash at any point, the property holds',
      why: 'a rare schedule happens too, if the system runs for long enough',
      hints: ['Step through the story. After which step can the property no longer be saved?'],
    },
  }, () => {
    const run = start(REQUEST, 'n1', 'Unique').request('n1', REQUEST, 'bob')
    expect(run.branch().wait(5000)).toSend({ type: 'take_ok' })
    expect(explored(run, { budgets: { crashes: 1 }, maxWorlds: 60000 })).toHold()
  })
})
