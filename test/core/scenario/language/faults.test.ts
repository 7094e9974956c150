/** Tests slow links, faults that last for a time or wait for their moment, and the words for several nodes. */
import { describe, expect, test } from 'vitest'
import { storyOf } from '../../../../src/core/run/trace/token.ts'
import { executeMove } from '../../../../src/core/scenario/commands/challengeHelp.ts'
import { localUs } from '../../../../src/core/world/world.ts'
import { tryCommand } from '../../../../src/lessons/incident/faultSchedule.ts'
import { Typist } from '../prompt/typist.ts'

function after(cluster: string, ...lines: string[]) {
  const typist = new Typist(cluster)
  if (lines.length > 0) typist.type(...lines)
  const { world, current } = typist.session
  const down = Object.keys(world.nodes).filter((name) => !world.nodes[name]!.up)
  return { typist, world, down, steps: current.moments, choices: current.moments.map(({ choice }) => choice) }
}

/** Returns the latencies of the prepare messages in milliseconds, by receiver. */
function timePrepares(...lines: string[]) {
  const sent = after('two-phase-commit', ...lines, 'send begin', 'step').steps.at(-1)!.sent
  return Object.fromEntries(sent.map(({ to, sentUs, dueUs }) => [to, (dueUs - sentUs) / 1000]))
}

describe('a slow link', () => {
  test.each([
    [['slow rm2 200ms'], { rm1: 1, rm2: 201 }],
    [['slow tm->rm2 30ms'], { rm1: 1, rm2: 31 }],
    [['slow rm2->tm 30ms'], { rm1: 1, rm2: 1 }],
    [['slow 5ms'], { rm1: 6, rm2: 6 }],
    [['slow tm 5ms', 'heal tm rm1'], { rm1: 1, rm2: 6 }],
    [['slow tm 5ms', 'heal'], { rm1: 1, rm2: 1 }],
    [['slow tm 5ms for 1s'], { rm1: 1, rm2: 1 }],
  ])('after %j', (lines, latencies) => {
    expect(timePrepares(...lines)).toEqual(latencies)
  })

  test('keeps a synchronous search from passing without it', () => {
    expect(after('oral-messages', 'slow l1 50ms').typist.fail('explore IC1').message).toContain('slow links')
  })

  test('is drawn, and survives a token', () => {
    const { typist, world } = after('two-phase-commit', 'slow tm->rm2 30ms', 'begin')
    expect(typist.type('status')).toMatch(/tm → rm2.*30 ms/)
    expect(after('deposit', `replay ${typist.session.token()}`).world).toEqual(world)
  })
})

test('heal n1 n2 heals one link', () => {
  expect(after('raft-kv', 'isolate n1', 'heal n1 n2').world.cut).toEqual(['n1>n3', 'n3>n1'])
})

test.each(['crash n1', 'pause n1', 'isolate n1', 'slow n1 9ms', 'partition n1 > n2'])(
  '%s for 2s ends after that time',
  (fault) => {
    const { world, down } = after('raft-kv', `${fault} for 2s`)
    expect([world.timeUs, down, world.cut, world.slow, world.nodes['n1']!.paused]).toEqual([
      2_000_000,
      [],
      [],
      undefined,
      false,
    ])
  },
)

describe('an armed fault', () => {
  test('waits until the next verb runs into it', () => {
    expect(after('two-phase-commit', 'crash tm after prepare').down).toEqual([])
    const { steps } = after('two-phase-commit', 'crash tm after prepare', 'begin')
    const sentAt = steps.findIndex(({ sent }) => sent.some(({ body }) => body.type === 'prepare'))
    expect(steps[sentAt + 1]!.choice).toMatchObject({ kind: 'crash', node: 'tm' })
  })

  test('with before, keeps the message from being sent', () => {
    const { steps, down } = after('two-phase-commit', 'crash tm before decision', 'begin')
    expect(steps.flatMap(({ sent }) => sent.map(({ body }) => body.type))).not.toContain('decision')
    expect(down).toEqual(['tm'])
  })

  test("may wait for another node's step", () => {
    const { choices } = after('three-phase-commit', 'crash c when p2 receives precommit', 'begin')
    const crashedAt = choices.findIndex(({ kind }) => kind === 'crash')
    expect(choices[crashedAt - 1]).toMatchObject({ parcel: { to: 'p2', body: { type: 'preCommit' } } })
  })

  test.each([
    ['drop prepare to rm2', 'drop'],
    ['dup next prepare to rm2', 'duplicate'],
    ['delay prepare to rm2 5ms', 'delay'],
  ])('%s hits only that message', (line, kind) => {
    const { choices, typist } = after('two-phase-commit', line, 'begin', 'begin t2 b')
    expect(choices.filter((choice) => choice.kind === kind)).toMatchObject([{ parcel: { to: 'rm2' } }])
    expect(storyOf(typist.session.token()).trace[0]).toEqual(choices[0])
  })

  test('refuses a message that the protocol never sends', () => {
    for (const line of ['crash tm after preprae', 'drop preprae'])
      expect(new Typist('two-phase-commit').fail(line).offers[0]).toContain('prepare')
  })

  test('keeps a check from passing silently, and a search from starting', () => {
    const { typist } = after('two-phase-commit', 'crash tm after prepare')
    expect(typist.session.execute('check AC1').warnings).toHaveLength(1)
    expect(typist.fail('explore AC1').message).toContain('tm will crash')
  })
})

test('a lie waits for the message that it changes', () => {
  expect(after('oral-messages', 'l3 lies to l1 retreat').choices.at(-1)).toMatchObject({
    kind: 'lie',
    to: 'l1',
    body: { value: 'retreat' },
    instead: { body: { value: 'attack' } },
  })
})

test('wipe makes an acceptor forget its vote, and a restart does not', () => {
  const stateAfter = (...lines: string[]) => after('paxos', ...lines).world.nodes['a1']!.state
  expect(stateAfter('propose 1', 'wipe a1')).toEqual(stateAfter())
  expect(stateAfter('propose 1', 'crash a1', 'wipe a1')).toEqual(stateAfter())
  expect(stateAfter('propose 1', 'reboot a1')).not.toEqual(stateAfter())
})

test.each([
  ['raft-kv 5', 'crash 2 nodes', ['n4', 'n5']],
  ['raft-kv 5', 'crash node 2', ['n2']],
  ['raft-kv 5', 'kill a majority', ['n1', 'n2', 'n3']],
  ['raft-kv', 'crash the followers', ['n2', 'n3']],
  ['paxos', 'crash one acceptor', ['a3']],
  ['paxos', 'crash a minority of the acceptors', ['a3']],
  ['paxos', 'a2 crashes', ['a2']],
])('on %s, %s stops %j', (cluster, line, down) => {
  expect(after(cluster, line).down).toEqual(down)
})

test('a node that still acts as a primary is no backup', () => {
  const { typist } = after('primary-backup', 'set v1', 'pause primary for 5s', 'crash backup')
  expect(typist.type('drop next message from primary to backup')).toContain('s2 → s3')
})

test('reset makes a clock true again', () => {
  const { world } = after('leases', 'clock a -5s rate=3/2', 'run 1s', 'clock a reset', 'run 1s')
  expect(localUs(world.nodes['a']!.clock, world.timeUs)).toBe(2_000_000)
})

test('a verb shows an armed fault once', () => {
  expect(new Typist('two-phase-commit').type('dup next vote', 'begin').match(/duplicates/g)).toHaveLength(1)
})

test('a lie is named by its fields, and the prompt shows it in flight', () => {
  const typist = new Typist('signed-messages')
  typist.type('step 2', 'l1 tells l2 also order value=attack chain.signature=forged')
  const toL2 = typist.session.world.wire.filter(({ to }) => to === 'l2')
  expect(toL2.map(({ body }) => body['chain'])).toMatchObject([
    [{ by: 'c' }, { by: 'l1' }],
    [{ signature: 'forged' }],
  ])
  expect(new Typist('pbft').type('send submit A', 'r0 tells r1 prePrepare command=fake')).toMatch(
    /r0 → r1 +PRE-PREPARE fake, seq 1, view 0 +in flight/,
  )
})

test('a node for which the protocol defines no lies says so', () => {
  expect(new Typist('leases').fail('byzantine server forge').message).toContain('could forge')
})

test("a crash within a handler comes after the handler's output", () => {
  expect(new Typist('vector-clocks').type('send act', 'deliver 1 crash=1')).toMatch(/event .*\n.*crashes/)
})

test.each(['drop RequestVote', 'drop write from n1', 'crash leader', 'restart n2'])(
  'a random script skips %s if that is not there now',
  (line) => {
    const { session } = after('raft-kv', 'request ann n1 write').typist
    expect(tryCommand(session, line)).not.toBeNull()
    expect(session.current.moments).toHaveLength(1)
  },
)

test.each(['wipe a1', 'crash a1 disk=lost', 'crash a1 after promise', 'drop promise'])(
  'a challenge refuses %s',
  (line) => {
    const { session } = after('paxos').typist
    expect(() => executeMove(session, line)).toThrow('in a challenge')
    expect(session.current.moments).toEqual([])
    expect(executeMove(session, 'crash a1').note).toContain('a1')
  },
)
