/** Tests the short forms of the language, and what a prompt answers. */
import { describe, expect, test } from 'vitest'
import { answerLine } from '../../../../src/core/scenario/prompt/answerLine.ts'
import { completePrompt } from '../../../../src/core/scenario/prompt/completePrompt.ts'
import { Typist } from './typist.ts'

function afterWrite(): Typist {
  const typist = new Typist('raft-kv')
  typist.type('write x 1')
  return typist
}

test.each([
  ['kill leader', ['crash n1']],
  ['kill the follower', ['crash n2']],
  ['crash n2 n3', ['crash n2', 'crash n3']],
  ['reboot n2', ['crash n2', 'restart n2']],
  ['isolate n1', ['partition n1 | n2 n3']],
  ['partition n1,n2 n3', ['partition n1 n2 | n3']],
  ['disconnect n1 n2', ['partition n1 | n2']],
  ['crash n2 for 2s', ['crash n2', 'run 2000ms', 'restart n2']],
  ['skew n2 +2s', ['clock n2 +2s']],
  ['wait 2 seconds', ['run 2000ms']],
  ['delay n1 -> n2 50ms', ['slow n1->n2 50ms']],
  ['delay messages to n2 by 50ms', ['slow n1 n3 > n2 50ms']],
  ['make n2 slow', ['slow n2']],
  ['restart n2 with an empty disk', ['wipe n2']],
  ['n2 reads x', ['read x at n2']],
  ['run until a leader is elected', []],
  ['fire timeout on n2', ['fire n2 election']],
  ['timeout n2', ['fire n2 election']],
  ['pause n2 n3', ['pause n2', 'pause n3']],
  ['pause leader for 1s', ['pause n1', 'run 1s', 'resume n1']],
  ['status', ['show cluster']],
  ['reset', ['goto 0']],
  ['cluster raft 5', ['cluster raft-kv n1 n2 n3 n4 n5']],
  ['n1', []],
  ['why', []],
])('%s stands for %j', (line, commands) => {
  const [short, long] = [afterWrite(), afterWrite()]
  short.type(line)
  long.type(...commands)
  expect(short.session.world).toEqual(long.session.world)
})

test('reconnecting one node leaves another cut off', () => {
  const typist = afterWrite()
  typist.type('isolate n2', 'isolate n3')
  typist.type('reconnect n3')
  expect(typist.session.world.cut).toEqual(['n1>n2', 'n2>n1', 'n2>n3', 'n3>n2'])
  typist.type('reconnect n2')
  expect(typist.session.world.cut).toEqual([])
})

describe('a message', () => {
  test('is selected by its turn or by its route', () => {
    const typist = new Typist('lock-store')
    typist.type('delay next bob lock 500ms', 'drop next')
    expect(typist.session.current.moments.map(({ choice }) => choice)).toMatchObject([
      { kind: 'delay', parcel: { from: 'bob', to: 'lock' }, byUs: 500_000 },
      { kind: 'drop', parcel: { from: 'ann', to: 'lock' } },
    ])
    expect(typist.fail('drop ann->store').offers[0]).toBe('partition ann > store')
  })

  test('is selected by a value, even behind another on its route', () => {
    const typist = new Typist('gossip')
    typist.type('send put x one', 'dup next', 'request client a put value=two')
    expect(typist.type('drop value=two')).toMatch(/put x=two +lost/)
    const steps = typist.session.current.moments.length
    typist.type('deliver every put')
    expect(typist.session.current.moments).toHaveLength(steps + 2)
  })

  test('is not selected by a value that was meant as its number', () => {
    const typist = new Typist('abd')
    typist.type('send put 7')
    expect(typist.fail('drop 7').message).toContain('no move 7')
  })

  test('is listed under the number that selects it', () => {
    const typist = new Typist('three-phase-commit')
    expect(typist.type('send begin', 'step until preCommit', 'messages')).toMatch(/^2 +c → p2 +preCommit$/m)
    expect(typist.type('deliver 2')).toMatch(/c → p2 +preCommit\n +p2 +phase=preCommitted/)
  })
})

test('a setting shows the repeated run from where it differs', () => {
  const typist = new Typist('two-phase-commit')
  expect(typist.type('begin', 'votes=no')).toMatch(/From step 3 on.*vote no on t1.*abort t1/s)
})

test('check is the full check, and check quick leaves out what needs a settled run', () => {
  const typist = new Typist('leases')
  typist.type('a get')
  const judge = (line: string) => typist.session.execute(line).verdicts.map(({ kind }) => kind)
  expect(judge('check')).toContain('broken')
  expect(judge('check quick')).toEqual(Array(6).fill('held'))
})

test.each([
  ['run until preCommit', 'goto 6'],
  ['crash c', 'detector=timeout'],
])('%s is a trap, after which the prompt offers %s', (line, meant) => {
  const typist = new Typist('three-phase-commit')
  typist.type('send begin')
  expect(answerLine(typist.session, line).offers![0]!.line).toBe(meant)
})

test('a role names its node', () => {
  expect(new Typist('two-phase-commit').type('kill coordinator')).toMatch(/tm +crash/)
  const typist = afterWrite()
  expect(typist.type('who is the leader?')).toMatch(/^n1 .* term 1/)
  expect(typist.type('isolate n1', 'run 1s', 'leader')).toMatch(/^n[23] .*\nn1 also/)
})

test("a node's name shows its variables", () => {
  expect(afterWrite().type('n1')).toMatch(/^n1: leader.*^map +x=1$/ms)
})

test('one variable is printed in full, for one node or for all', () => {
  const typist = new Typist('or-set')
  typist.type('add milk', 'add milk', 'add milk')
  expect(typist.type('show a added')).toMatch(/^a +added=.*client\.1.*client\.2.*client\.3/)
  expect(afterWrite().type('commit index').split('\n')).toEqual([
    'n1  commitIndex=2',
    'n2  commitIndex=1',
    'n3  commitIndex=1',
  ])
})

test('run says that a request is still open', () => {
  expect(afterWrite().type('crash n2 n3', 'send write x 2', 'run')).toMatch(/^\? write still has no reply/m)
})

test('why traces a reply back to its request', () => {
  expect(afterWrite().type('why')).toMatch(/client → n1 +write.*AppendEntries .*success.*write ok/s)
})

test('why says what keeps a node in its status', () => {
  const typist = new Typist('two-phase-commit')
  typist.type('send begin t1', 'step 3', 'crash tm', 'run 1s')
  expect(typist.type('why rm1')).toMatch(/prepare.*in doubt.*tm is down/s)
})

describe('undo', () => {
  test.each([
    'write x 2',
    'kill n1',
    'run 1s',
    'reset',
    'break forceVote=never',
    'preVote=true',
    'cluster paxos',
  ])('takes back %s', (line) => {
    const typist = afterWrite()
    const { world } = typist.session
    expect(typist.type(line, 'why', 'undo')).toContain(line)
    expect(typist.session.world).toEqual(world)
    expect(typist.replay()).toEqual(world)
  })

  test('takes back several lines', () => {
    const typist = afterWrite()
    const { world } = typist.session
    typist.type('kill n1', 'write x 2', 'undo 2')
    expect(typist.session.world).toEqual(world)
    expect(typist.type('undo')).toContain('write x 1')
  })

  test('stops at the first cluster', () => {
    const typist = afterWrite()
    typist.type('undo')
    expect(typist.save('undo')).toEqual([])
  })
})

describe('a broken rule', () => {
  test('is exposed by the first offer, and repaired by the second', () => {
    const typist = new Typist('deposit')
    typist.type('break 1')
    const [find, fix] = typist.offers
    expect(typist.type(find!)).toMatch(/EffectOnce +violated/)
    typist.type(fix!)
    expect(typist.session.current.origin.rules).toEqual([])
    expect(typist.replay()).toEqual(typist.session.world)
  })

  test('leaves a counterexample that replay goes to', () => {
    const typist = new Typist('deposit')
    expect(typist.type('break 1', 'find', 'replay')).toMatch(/✗ EffectOnce/)
    expect(typist.replay()).toEqual(typist.session.world)
  })

  test('prints its violation with the line that causes it', () => {
    const typist = new Typist('deposit rule.isNew=always')
    typist.type('send pay o1', 'deliver pay', 'deliver add', 'drop added')
    expect(typist.type('run 150ms')).toMatch(/✗ EffectOnce/)
    expect(typist.type('check quick')).toMatch(/^✗ EffectOnce[^\n]*$/)
  })
})

test('history after a write shows the requests, and leaves the run usable', () => {
  const typist = afterWrite()
  expect(typist.type('history')).toMatch(/write key=x value=1 +ok/)
  expect(typist.saved).not.toContain('history')
  typist.type('break 1')
  expect(typist.session.current.origin.rules).toHaveLength(1)
})

describe('a line that is not understood', () => {
  test.each([
    ['raft-kv', 'wirte x 1', 'write x 1'],
    ['raft-kv', 'crsh', 'crash n1'],
    ['raft-kv', 'sleep 5', 'run 5s'],
    ['pbft', 'byzantine r0 equivocate', 'send submit A'],
    ['three-phase-commit', 'p1 votes no', 'votes=no'],
    ['causal-broadcast', 'bob send hi', 'bob write hi'],
    ['pbft', 'request x=1', 'submit x=1'],
    ['raft-kv', 'rewind 2', 'undo 2'],
    ['raft-kv', 'count messages', 'show costs'],
    ['raft-kv', 'tick 100', 'run 100ms'],
    ['zookeeper', 'create /app hello', 'write /app hello'],
    ['g-counter', 'b bump 4', 'b add 4'],
    ['raft-kv', 'halt n2', 'crash n2'],
    ['raft-kv', 'rewind to 0', 'reset'],
    ['raft-log', 'get x', 'cluster raft-kv'],
    ['two-phase-commit', 'start transaction', 'begin t1 a'],
  ])('on %s, %s offers %s, and only lines that run', (protocol, line, meant) => {
    const { offers } = new Typist(protocol).fail(line)
    expect(offers).toContain(meant)
    expect(offers.length).toBeLessThanOrEqual(3)
    for (const offer of offers) expect(() => new Typist(protocol).type(offer), offer).not.toThrow()
  })

  test('gets no word that only looks alike', () => {
    expect(new Typist('raft-kv').fail('lock x').offers.join()).not.toContain('clock')
  })

  test('is offered a cluster if there is none', () => {
    expect(new Typist(null).fail('write x 1').offers[0]).toMatch(/^cluster /)
  })
})

test('help and Tab know the verbs', () => {
  const typist = new Typist('raft-kv')
  expect(typist.type('help')).toMatch(/write KEY VALUE.*^undo/ms)
  expect(typist.type('help cas')).toContain('cas KEY FROM TO')
  expect(completePrompt(typist.session, 'wr')).toEqual(['write'])
  expect(completePrompt(typist.session, 'read x at ')).toEqual(['n1', 'n2', 'n3'])
})

test('a read returns what a write has stored', () => {
  expect(new Typist('raft-kv').type('write x 7', 'read x')).toContain('returns value 7')
})

test.each([
  ['leases', 'request bob server put B', 'request bob server put value=B'],
  ['leases', 'request bob server pt value=B', 'request bob server put value=B'],
  ['raft-kv', 'explore LogMatching crash=1', 'explore LogMatching crashes=1'],
  ['raft-kv', 'check ElectSafety', 'check ElectionSafety'],
])("on %s, %s first offers the command's own suggestion", (protocol, line, meant) => {
  expect(new Typist(protocol).fail(line).offers[0]).toBe(meant)
})

test('check accounts for the properties that its table leaves out', () => {
  const { note } = answerLine(new Typist('raft-log').session, 'check')
  expect(note).toMatch(/also held so far: \w+; checked only by name: \w+/)
})

test.each(['7', 'true', 'null'])(
  'a picture shows the value %s, and a history without keys is explained',
  (value) => {
    expect(new Typist('pbft').type(`submit ${value}`, 'status')).toContain(value)
    expect(new Typist('raft-kv').type('write null 1')).toContain('needs a key')
  },
)

test('check says which violated properties the protocol never promised', () => {
  expect(new Typist('leases').type('a get', 'put 2', 'check')).toMatch(
    /violated +NeverWaits.*promise .*NeverWaits/s,
  )
})

test('run says when first options keep a node from ever being picked', () => {
  expect(new Typist('swim').type('kill c', 'run 5s')).toContain('pick=random')
  expect(new Typist('swim').type('kill c', 'run 5s pick=random')).not.toContain('first option')
})
