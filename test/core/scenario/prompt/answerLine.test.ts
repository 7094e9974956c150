/** Tests the prompt's own words and short forms, and that released lines keep their meaning. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../../cli/course/kernels/newSession.ts'
import { play } from '../../../../src/core/scenario/play.ts'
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
  ['status', ['show cluster']],
  ['reset', ['goto 0']],
  ['cluster raft 5', ['cluster raft-kv n1 n2 n3 n4 n5']],
  ['n1', []],
  ['why', []],
])('%s stands for %j', (line, commands) => {
  expect(afterWrite().translate(line)).toEqual(commands)
})

test('reconnecting one node leaves another cut off', () => {
  const typist = afterWrite()
  typist.type('isolate n2', 'isolate n3')
  expect(typist.translate('reconnect n3')).toEqual(['heal', 'partition n1 n3 | n2'])
  expect(typist.translate('reconnect n2')).toEqual(['heal'])
})

describe('a message', () => {
  test('is selected by its turn or by its route', () => {
    const typist = new Typist('lock-store')
    expect(typist.translate('delay bob lock 500ms')).toEqual(['delay acquire lock from bob by 500ms'])
    expect(typist.translate('drop next')).toEqual(['drop acquire lock from ann'])
    expect(typist.fail('drop ann->store').offers[0]).toBe('partition ann > store')
  })

  test('is selected by a value, even behind another on its route', () => {
    const typist = new Typist('gossip')
    typist.type('send put x one', 'dup next', 'request client a put value=two')
    expect(typist.type('drop value=two')).toMatch(/value=two +lost/)
    expect(typist.translate('deliver every put')).toHaveLength(2)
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
  expect(typist.type('begin', 'votes=no')).toMatch(/From step 3 on.*yes=false.*decision=abort/s)
})

test('a bare check saves a command with the same verdict', () => {
  const typist = new Typist('leases')
  typist.type('a get')
  const [command] = typist.translate('check')
  expect(typist.session.execute(command!).verdicts.map(({ kind }) => kind)).toEqual(Array(6).fill('held'))
})

test.each([
  ['run until preCommit', 'goto 6'],
  ['crash c', 'detector=timeout'],
  ['pause p1 p2', 'pause p2'],
  ['pause p1 2s', 'run 2s'],
  ['deliver all vote', 'undo'],
])('%s is a trap, after which the screen offers %s', (line, meant) => {
  const typist = new Typist('three-phase-commit')
  typist.type('send begin')
  expect(answerLine(typist.session, line, 'screen').offers![0]!.line).toBe(meant)
})

test('a role names its node', () => {
  expect(new Typist('two-phase-commit').translate('kill coordinator')).toEqual(['crash tm'])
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
  expect(afterWrite().type('why')).toMatch(
    /client → n1 +write.*AppendEntries .*AppendEntriesResult.*write_ok/s,
  )
})

test('why says what keeps a node in its status', () => {
  const typist = new Typist('two-phase-commit')
  typist.type('send begin t1', 'step 3', 'crash tm', 'run 1s')
  expect(typist.type('why rm1')).toMatch(/prepare.*in doubt.*tm is down/s)
})

describe('undo', () => {
  test.each(['write x 2', 'kill n1', 'run 1s', 'reset', 'break 1', 'preVote=true', 'cluster paxos'])(
    'takes back %s',
    (line) => {
      const typist = afterWrite()
      const { world } = typist.session
      expect(typist.type(line, 'why', 'undo')).toContain(line)
      expect(typist.session.world).toEqual(world)
      expect(typist.replay()).toEqual(world)
    },
  )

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
    expect(typist.translate('undo')).toEqual([])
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
    expect(typist.offers).not.toContain('fix')
    expect(typist.replay()).toEqual(typist.session.world)
  })

  test('prints its violation with the line that causes it', () => {
    const typist = new Typist('deposit rule.isNew=always')
    typist.type('send pay o1', 'deliver pay', 'deliver add', 'drop added')
    expect(typist.type('run 150ms')).toMatch(/✗ EffectOnce/)
    expect(typist.type('check')).toMatch(/^✗ EffectOnce[^\n]*$/)
    expect(typist.translate('find')).toEqual([])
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
    ['raft-kv', 'timeout n2', 'fire n2 election'],
    ['pbft', 'make r1 byzantine', 'byzantine r1'],
    ['three-phase-commit', 'p1 votes no', 'votes=no'],
    ['causal-broadcast', 'bob send hi', 'bob write hi'],
    ['pbft', 'request x=1', 'submit x=1'],
    ['raft-kv', 'rewind 2', 'undo 2'],
    ['raft-kv', 'count messages', 'show costs'],
    ['raft-kv', 'tick 100', 'run 100ms'],
    ['zookeeper', 'create /app hello', 'write /app hello'],
    ['g-counter', 'b bump 4', 'b add 4'],
    ['raft-kv', 'shutdown n2', 'crash n2'],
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
  expect(typist.type('help')).toMatch(/write KEY VALUE.*undo.*partition/s)
  expect(typist.type('help cas')).toContain('cas KEY FROM TO')
  expect(completePrompt(typist.session, 'wr')).toEqual(['write'])
  expect(completePrompt(typist.session, 'read x at ')).toEqual(['n1', 'n2', 'n3'])
})

test('in a pipe, a released line has its released result', () => {
  const [piped, released] = [newSession(), newSession()]
  const lines = ['cluster raft-kv', 'check', 'run 500ms', 'request c n1 write', 'step', 'crash leader']
  for (const line of [...lines, 'partition n1 | n2', 'history', 'help', 'back', 'show cluster'])
    expect(answerLine(piped, line, 'pipe'), line).toEqual(released.execute(line))
})

test('a verb works in a pipe', () => {
  expect(new Typist('raft-kv', 'pipe').type('write x 7', 'read x')).toContain('read_ok value=7')
})

test("a file refuses a prompt's line, and gives its commands", () => {
  const lines = ['cluster raft-kv', 'run 500ms', 'write y 2'].map((text, i) => ({ text, line: i + 1 }))
  expect(() => play(newSession(), lines)).toThrow(
    '"request client n1 write key=y value=2", "run until reply=write_ok"',
  )
})

test.each([
  ['leases', 'request bob server put B', 'request bob server put value=B'],
  ['leases', 'request bob server pt value=B', 'request bob server put value=B'],
  ['raft-kv', 'explore LogMatching crash=1', 'explore LogMatching crashes=1'],
  ['raft-kv', 'check ElectSafety', 'check ElectionSafety'],
])("on %s, %s first offers the command's own suggestion", (protocol, line, meant) => {
  expect(new Typist(protocol).fail(line).offers[0]).toBe(meant)
})

test('in a pipe, check accounts for the properties that its table leaves out', () => {
  const { note } = answerLine(new Typist('raft-log').session, 'check', 'pipe')
  expect(note).toMatch(/also held so far: \w+; checked only by name: \w+/)
})

test.each(['show nothing', 'check Nothing', 'explore Nothing', 'kill n9'])(
  'in a file, %s keeps its own error, because it fails at a prompt too',
  (line) => {
    const lines = ['cluster raft-kv', line].map((text, i) => ({ text, line: i + 1 }))
    const attempt = () => play(newSession(), lines)
    expect(attempt).toThrow(line.split(' ')[0] === 'kill' ? /"kill"/ : /"nothing"/i)
    expect(attempt).not.toThrow(/only at a prompt/)
  },
)
