/** Tests that scenario input is never dropped or misread without a warning. */
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { LineProblem, parseScenario, play } from '../../../src/core/scenario/play.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { splitWords } from '../../../src/core/scenario/words.ts'
import { makeModel, variant } from '../../../src/core/world/protocol.ts'

const newSession = () => new Session({ protocols, alternatives, commands })

/** Returns the text from each warning's column to the end of the line. */
function warnedAt(line: string): string[] {
  const start = 'cluster two-phase-commit\nrequest ann tm begin\nstep\nsave a'
  const found: string[] = []
  play(newSession(), parseScenario(`${start}\n${line}`).commands, undefined, (at, { column }) => {
    expect(at).toBe(5)
    found.push(line.slice(column))
  })
  return found
}

test.each([
  ['request bob tm begin tx=a tx=b', 'tx=b'],
  ['request bob tm begin tx=12345678901234567891', '12345678901234567891'],
  ['cluster two-phase-commit seed=1 seed=2', 'seed=2'],
  ['cluster two-phase-commit rm1.votes.t1=no', 'rm1.votes.t1=no'],
  ['expect no sent preprae', 'preprae'],
  ['expect no sent prepare txn=t1', 'txn=t1'],
  ['expect no sent vote', null],
  ['crash tm disk=0', null],
  ['drop prepare rm1 from tm', null],
  ['history ann txn read x=0 write x=1', null],
])('%s', (line, rest) => {
  expect(warnedAt(line)).toEqual(rest === null ? [] : [rest])
})

test.each([
  'crash tm dsk=1',
  'crash tm process disk=1',
  'drop prepare rm1 from tm rm2',
  'dup prepare rm1 from',
  'deliver prepare rm1 from tm twice',
  'corrupt prepare rm1 from tm x row=b',
  'run until decide within',
  'run 5 parsecs',
  'pause tm for 2 fortnights',
  'delay prepare rm1 by 5 furlongs',
])('%s is an error', (line) => {
  expect(() => warnedAt(line)).toThrow(LineProblem)
})

test('a # inside quotes does not start a comment', () => {
  expect(splitWords('put value="room #4" # why').map(({ text }) => text)).toEqual(['put', 'value="room #4"'])
})

test('expect compares a list with the JSON that spells it', () => {
  const session = newSession()
  for (const line of ['cluster raft-key-value', 'run 400ms']) session.execute(line)
  const { type } = session.current.moments
    .flatMap(({ sent }) => sent)
    .find(({ body }) => String(body['entries']) === '')!.body
  expect(session.execute(`expect no sent ${type} entries=[]`).verdicts[0]?.kind).toBe('broken')
})

test('a numeric per-node setting of null is 0 for built-in nodes and null for any others', () => {
  const session = newSession()
  for (const line of ['cluster two-phase-commit tm.patienceMs=null', 'request ann tm begin', 'step 2'])
    session.execute(line)
  expect(session.current.moments.map(({ threw }) => threw)).toEqual([null, null, null])
  const builtIn = session.current.model.protocol
  const patience = (protocol: typeof builtIn) =>
    makeModel(protocol, { overrides: { tm: { patienceMs: null } } }).assignment['tm']!.config['patienceMs']
  expect(patience(variant(builtIn, 'same', {}))).toBe(0)
  expect(patience({ ...builtIn, roles: (rules) => builtIn.roles(rules) })).toBeNull()
  session.execute('cluster raft-election-watched n1.rangeMs=null')
  expect(session.current.model.assignment['n1']!.config['rangeMs']).toBeNull()
})

test.each([
  ['cluster deposit\nrun until booked', 'no output "booked" came'],
  ['cluster deposit rule.isNew=throws\nrequest ann shop pay\ndeliver all', 'the rule failed'],
])('%j warns about its last line', (source, message) => {
  const { commands } = parseScenario(source)
  const found: unknown[] = []
  const fail = (): never => {
    throw new Error('the rule failed')
  }
  const throws = { protocol: 'deposit', rule: 'isNew', name: 'throws', says: 'the bank throws', is: fail }
  const session = new Session({ ...newSession(), alternatives: [throws] })
  play(session, commands, undefined, (line, warning) => found.push([line, warning.message]))
  expect(found).toEqual([[commands.length, expect.stringContaining(message)]])
})
