/** Tests that a protocol's requests work as verbs, and say what became of them. */
import { describe, expect, test } from 'vitest'
import { protocols } from '../../../../src/core/protocols/index.ts'
import { listVerbOffers } from '../../../../src/core/scenario/prompt/offers.ts'
import { bodyText } from '../../../../src/core/world/choice.ts'
import { Typist } from './typist.ts'

const lastRow = (answer: string) => answer.split('\n').at(-1)

test('a write survives the crash of its leader', () => {
  const typist = new Typist('raft-kv')
  expect(typist.type('write x 1')).toMatchInlineSnapshot(`
    "190 ms  n1           leader of term 1; append no-op, index 1
    201 ms  client → n1  write x=1
    202 ms  n1 → n2 n3   AppendEntries term 1, x=1, prevLogIndex 1
    203 ms  n2 n3 → n1   success term 1, index 2
    ✓ write ok  from n1, after 4 ms"
  `)
  expect(typist.type('crash leader', 'read x')).toMatchInlineSnapshot(`
    "430 ms  n3           leader of term 2; append no-op, index 3
    505 ms  client → n3  read x
            n3 → n1 n2   AppendEntries term 2, leaderCommit 3  didn't reach n1
    507 ms  n2 → n3      success term 2, index 4
    ✓ returns value 1  from n3, after 4 ms"
  `)
})

test.each([
  ['raft-kv', 'write x 1', 'n1 write'],
  ['raft-kv', 'SET y 2', 'n1 write key=y value=2'],
  ['raft-kv', 'put y=2', 'n1 write key=y value=2'],
  ['raft-kv', 'write value=2 key=y', 'n1 write key=y value=2'],
  ['raft-kv', 'write y "a b"', 'n1 write key=y value=a b'],
  ['raft-kv', 'write y 2 at n3', 'n3 write key=y value=2'],
  ['raft-kv', 'get y @n2', 'n2 read key=y'],
  ['raft-kv', 'n2.get y', 'n2 read key=y'],
  ['raft-kv', 'n2 get y', 'n2 read key=y'],
  ['raft-kv', 'cas y 1 2', 'n1 cas from=1 key=y to=2'],
  ['raft-log', 'set y 2', 'n1 submit command=y=2'],
  ['g-counter', 'INCR b', 'b add'],
  ['gossip', 'put y 2 on b', 'b put key=y value=2'],
])('on %s, %s sends its request', (protocol, line, request) => {
  const typist = new Typist(protocol)
  typist.type(line)
  const sent = typist.session.current.moments.flatMap(({ choice }) =>
    choice.kind === 'request' ? [`${choice.to} ${bodyText(choice.body)}`] : [],
  )
  expect(sent.join('\n')).toContain(request)
})

test.each([
  ['write 5', 'a value is missing'],
  ['write x 1 2', 'one value too many'],
  ['write x 1 w=2', 'no field "w"'],
])('%s is refused, and changes nothing', (line, says) => {
  const typist = new Typist('raft-kv')
  const { run } = typist.session
  expect(typist.fail(line).message).toContain(says)
  expect(typist.session.run).toBe(run)
})

test('Paxos chooses the value that you propose, or says why not', () => {
  const typist = new Typist('paxos')
  expect(lastRow(typist.type('propose 42'))).toMatch(/^✓ reply chosen value 42/)
  expect(lastRow(typist.type('propose 43'))).toMatchInlineSnapshot(
    `"! Not your 43: p1 had already sent 42, in accept at 3 ms."`,
  )
})

test('a key that the protocol has no place for is not dropped silently', () => {
  expect(new Typist('abd').type('write x 5')).toMatch(/"x" is ignored/)
})

describe('a request without a reply', () => {
  test.each([
    [['crash n2', 'crash n3'], /^\? .*all of n1's AppendEntries .* down/],
    [['isolate n1'], /^\? .*partition blocked all of n1's AppendEntries/],
    [['pause n2', 'pause n3'], /^\? .*n2, which is paused/],
  ])('says what it waits for after %j', (faults, says) => {
    expect(lastRow(new Typist('raft-kv').type('write x 1', ...faults, 'write x 2 at n1'))).toMatch(says)
  })

  test('blames no partition for a message that was dropped', () => {
    expect(new Typist('single-copy-register').type('drop next put_ok', 'put A')).toMatch(/put_ok .* was lost/)
  })

  test('counts the messages that were lost', () => {
    const typist = new Typist('raft-kv 5')
    expect(typist.type('write x 1', 'crash n3 n4 n5', 'write x 2')).toMatch(/3 of n\d's 4 /)
  })

  test('prints its reply as soon as it comes, even after another request', () => {
    const typist = new Typist('raft-kv')
    typist.type('write x 1', 'crash n2', 'crash n3', 'write x 2', 'write y 3', 'restart all')
    expect(typist.type('run 1s')).toMatch(/✓ write ok .*write x=2/)
  })
})

test('send stops before the first delivery, and is offered after the first verb', () => {
  const typist = new Typist('raft-kv')
  typist.type('write x 1')
  const before = typist.session.world.timeUs
  typist.type(typist.offers.find((line) => line.startsWith('send '))!)
  expect(typist.session.world.timeUs).toBe(before)
  expect(typist.offers[0]).toBe('step')
  expect(typist.type('step')).toMatch(/n1 → n2 n3 +AppendEntries .*in flight/)
  expect(lastRow(typist.type('run'))).toMatch(/^✓ write ok/)
})

test.each([
  ['saga', 'begin s1', /trip ⇄ flight.*\n.*trip ⇄ hotel.*\n.*trip ⇄ car/],
  ['two-phase-commit', 'begin t1', /tm [→⇄] rm1 rm2 +prepare/],
])('on %s, messages share a row only if they are concurrent', (protocol, line, rows) => {
  expect(new Typist(protocol).type(line)).toMatch(rows)
})

test('a row shows no route that no message took', () => {
  const answer = new Typist('gossip').type('isolate c', 'run 101ms')
  expect(answer).toMatch(/c → \w +digest.*lost/)
  expect(answer).not.toMatch(/a b c →/)
})

test('a protocol without requests says how it starts', () => {
  expect(new Typist(null).type('cluster raft-election')).toMatch(/Type run/)
})

describe.each(protocols.map(({ name }) => name))('%s', { tags: 'full' }, (name) => {
  test('answers each verb and offer in five rows, and saves commands that replay', () => {
    const typist = new Typist(null)
    typist.width = 76
    expect(typist.type(`cluster ${name}`).split('\n').length).toBeLessThanOrEqual(5)
    expect(typist.type('check quick')).not.toContain('✗')
    const verbs = listVerbOffers(typist.session).map(({ line }) => line)
    for (const line of verbs) expect(typist.type(line).split('\n').length, line).toBeLessThanOrEqual(5)
    for (const line of typist.offers.filter((one) => !['help', 'break'].includes(one))) {
      const { run } = typist.session
      expect(typist.type(line).split('\n').length, line).toBeLessThanOrEqual(5)
      if (line !== 'undo' && typist.session.run !== run) typist.type('undo')
    }
    expect(typist.replay()).toEqual(typist.session.world)
  })
})
