/** Checks that a scenario can still select a message by the label that an earlier release gave it. */
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../src/core/protocols/index.ts'
import { commands } from '../../src/core/scenario/commands/index.ts'
import { Session } from '../../src/core/scenario/session.ts'
import { listFormerWords, type StoredBody } from '../../src/migrations/scenario/formerLabels.ts'
import { migrateLines } from '../../src/migrations/scenario/surplusWords.ts'
import RELEASED_WORDS from './v1.5.0/labelWords.json' with { type: 'json' }

test.each([
  ['store', 'store_ok'],
  ['keep', 'kept'],
])("%s and %s select the messages of ABD's second phase", (request, response) => {
  const session = new Session({ protocols, alternatives, commands })
  const lines = ['cluster abd s1 s2', 'request ann s1 put value=A', 'deliver put', 'deliver query']
  for (const line of [...lines, 'deliver has', `deliver ${request}`, `deliver ${response}`])
    session.execute(line)
  expect(session.world.wire.map(({ body }) => body.type)).toEqual(['put_ok'])
})

// For each protocol, a sample of its messages, with the word that began their labels in 1.5.0.
test.each(Object.entries(RELEASED_WORDS))('the messages of %s keep their words', (protocol, sample) => {
  for (const [word, body] of sample as [string, StoredBody][])
    expect(listFormerWords(protocol, body), JSON.stringify(body)).toContain(word)
})

test("a stored number keeps selecting the message whose label began with it, and a new one doesn't", () => {
  const select = (line: string) => {
    const session = new Session({ protocols, alternatives, commands })
    const lines = [
      'cluster g-counter',
      'add 1',
      'send get',
      'step',
      'send add 5',
      'dup get_ok',
      'drop get_ok',
    ]
    for (const one of [...lines, line]) session.execute(one)
    return session.current.moments.at(-1)!.envelope!.body.type
  }
  expect(['deliver 1', 'deliver 2'].map(select)).toEqual(['add', 'get_ok'])
  expect(['deliver 1', 'deliver 2'].map(migrateLines).map(select)).toEqual(['get_ok', 'add'])
})
