/** Tests the commands and shorthands that help someone who is typing at the prompt. */
import { describe, expect, test } from 'vitest'
import { viewText } from '../../../src/core/draw/text.ts'
import { run } from '../../../src/core/scenario/commands/time.ts'
import type { Session } from '../../../src/core/scenario/session.ts'
import { sessionAfter } from '../../cli/lostCoordinator.ts'

const BOTH_ASK = ['cluster redlock ann bob s1 s2 s3', 'fire ann attempt', 'fire bob attempt']
const ELECTED = ['cluster raft-kv', 'run 500ms']

const printed = (session: Session, line: string): string => viewText(session.execute(line).view!)

describe('selecting a move', () => {
  test.each([
    ['deliver 6', 'deliver set s3 from bob'],
    ['drop 2', 'drop set s2 from ann'],
    ['dup 4', 'dup set s1 from bob'],
    ['delay 2 by 5ms', 'delay set s2 from ann by 5ms'],
    ['deliver set from bob', 'deliver set s1 from bob'],
    ['deliver set to s3 from bob', 'deliver set s3 from bob'],
  ])('%s is %s', (short, long) => {
    const session = sessionAfter(BOTH_ASK)
    expect(session.execute(short).warnings).toBeUndefined()
    expect(session.world).toEqual(sessionAfter([...BOTH_ASK, long]).world)
  })

  test('timers are numbered after the messages, and a wrong number is explained', () => {
    const session = sessionAfter(['cluster deposit shop bank', 'request ann shop pay id=o1', 'deliver 1'])
    expect(printed(session, 'show moves')).toMatch(/^deliver 1 +shop ─add.*─▶ bank\nfire 2 +shop ○ retry/)
    expect(() => session.execute('deliver 2')).toThrow('move 2 is a timer')
    expect(() => session.execute('fire 1')).toThrow('move 1 is a message')
    for (const line of ['deliver 0', 'drop 3', 'fire 3'])
      expect(() => session.execute(line)).toThrow('there is no move')
    session.execute('fire 2')
    session.execute('crash bank')
    expect(printed(session, 'show moves')).toMatch(/deliver 2 .* \(blocked\)/)
  })
})

test('help mentions the numbers', () => {
  expect(sessionAfter([]).execute('help deliver').note).toContain('its number')
})

test('leader stands for the newest leader, and waits for one', () => {
  expect(sessionAfter(['cluster raft-kv', 'crash leader']).current.moments.at(-1)!.choice).toMatchObject({
    kind: 'crash',
    node: 'n1',
  })
  expect(sessionAfter([...ELECTED, 'crash leader']).world).toEqual(
    sessionAfter([...ELECTED, 'crash n1']).world,
  )
  const split = sessionAfter([...ELECTED, 'partition leader | n2 n3', 'run 400ms'])
  split.execute('crash leader')
  expect(split.current.moments.at(-1)!.choice).toMatchObject({ kind: 'crash', node: 'n3' })
})

test('the note of a run starts with the reply to the client and contains no JSON', () => {
  const session = sessionAfter([...ELECTED, 'request ann leader write key=x value=1'])
  const notes = ['step', 'step', 'run 50ms'].map((line) => session.execute(line).note)
  expect(notes[2]).toMatch(/^\d+ steps, until \d+ ms; ann receives write ok; /)
  expect(notes.join()).not.toContain('{')
})

test('show log shows the logs, or says that there are none', () => {
  const session = sessionAfter([...ELECTED, 'request ann leader write key=x value=1', 'run 50ms'])
  expect(printed(session, 'show log').match(/x=1/g)).toHaveLength(3)
  expect(printed(sessionAfter(['cluster redlock']), 'show log')).toContain('No node has a log.')
})

test('protocols lists every protocol and describes the matching ones', () => {
  const session = sessionAfter([])
  expect(printed(session, 'protocols').split(/[\s,]+/)).toEqual(
    expect.arrayContaining(session.protocols.map(({ name }) => name)),
  )
  expect(printed(session, 'protocols raft')).toMatch(/^raft-log +\w/m)
  expect(printed(session, 'protocols raft')).not.toContain('redlock')
  expect(() => session.execute('cluster qqqq')).toThrow('type protocols for all of them')
})

test('a pick that is out of range is refused, and changes nothing', () => {
  const session = sessionAfter(['cluster paxos-lamport'])
  expect(() => session.execute('fire spec next pick=2')).toThrow(
    'pick 2 is out of range; the last option is 1',
  )
  expect(session.current.moments).toEqual([])
  session.execute('fire spec next pick=1')
  expect(session.current.moments).toMatchObject([{ threw: null }])
})

describe('run with pick=random', () => {
  const gossip = (seed: number, ...lines: readonly string[]) =>
    sessionAfter([
      `cluster gossip a b c d way=push seed=${seed}`,
      'request ann a put key=x value=A',
      ...lines,
    ])
  const infected = ({ current }: Session): string[] =>
    current.moments.flatMap(({ outputs }) => outputs.map(({ node }) => node))

  test('reaches the peers that the first option never does', () => {
    expect(new Set(infected(gossip(1, 'run 2s')))).toEqual(new Set(['a', 'b']))
    expect(new Set(infected(gossip(1, 'run 2s pick=random')))).toEqual(new Set(['a', 'b', 'c', 'd']))
  })

  test('depends on the seed, and not on how the time is divided', () => {
    const whole = infected(gossip(1, 'run 2s pick=random'))
    expect(infected(gossip(1, 'run 150ms pick=random', 'run 1850ms pick=random'))).toEqual(whole)
    const orders = [1, 2, 3, 4].map((seed) => infected(gossip(seed, 'run 2s pick=random')).join())
    expect(new Set(orders).size).toBeGreaterThan(1)
  })

  test.each(['run until holds pick=random', 'run until holds within 1s pick=random'])('%s', (line) => {
    const session = gossip(1, 'crash b', 'run 5ms')
    expect(session.execute(line).warnings).toBeUndefined()
    expect(infected(session).at(-1)).toMatch(/^[cd]$/)
  })

  test('is suggested by the error about any other pick', () => {
    expect(() => gossip(1).execute('run 1s pick=2')).toThrow(/"pick=2".*pick=random/)
  })

  test.each([
    [['1s'], ['pick=random']],
    [
      ['until', 'holds'],
      ['within', 'pick=random'],
    ],
    [['until', 'holds', 'within'], []],
    [['until', 'holds', 'within', '1s'], ['pick=random']],
    [['until', 'pick=random'], []],
  ])('after %j, completion offers %j', (before, offered) => {
    expect(run.complete(gossip(1), before)).toEqual(offered)
  })
})
