/**
 * Tests runs of external programs: correct ones pass, faulty ones are caught, and no process is left behind.
 */
// @module-tag long
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { withExec } from '../../../src/systems/maelstrom/child.ts'
import { type FaultKind, planFaults } from '../../../src/systems/maelstrom/faults.ts'
import { foreignRun } from '../../../src/systems/maelstrom/foreignRun.ts'
import type { ForeignOptions } from '../../../src/systems/maelstrom/foreignTypes.ts'
import { Network } from '../../../src/systems/maelstrom/network.ts'
import { until } from '../runtime/scratch.ts'

const program = (name: string) => fileURLToPath(new URL(`./nodes/${name}.mjs`, import.meta.url))

/** Each run puts a unique marker in its command line, so that its processes can be identified. */
const MARK = `mark-${process.pid}`
let runs = 0
const run = async (words: string, workload: string, options: Partial<ForeignOptions> = {}) => {
  const [name, ...args] = words.split(' ')
  const mark = `${MARK}-${++runs}-`
  const command = `"${process.execPath}" "${program(name!)}" ${args.join(' ') || 'well'} ${MARK}`
  const found = await foreignRun({
    nodes: 3,
    workload,
    faults: [],
    seed: 1,
    forMs: 700,
    rate: 60,
    patienceMs: 20_000,
    settleMs: 3000,
    ...options,
    command: (options.command ?? command).replaceAll(MARK, mark),
  })
  const { stdout } = spawnSync('ps', ['-eo', 'args'], { encoding: 'utf8' })
  const left = stdout.split('\n').filter((line) => line.includes(mark) && !line.includes('<defunct>'))
  expect(left, 'processes that are still there').toEqual([])
  return found
}
const all: readonly FaultKind[] = ['partition', 'one-way', 'loss', 'pause']

// These tests mostly wait, so they run concurrently. The later ones depend on timing and run one at a time.
describe.concurrent('a correct program passes', () => {
  test.each([
    ['echo', 'echo', []],
    ['ids', 'unique-ids', []],
    ['ids large', 'unique-ids', []],
    ['gossip', 'broadcast', all],
    ['gossip freely', 'broadcast', all],
    ['gossip adds', 'g-set', all],
    ['counter', 'g-counter', all],
    ['counter', 'pn-counter', all],
    ['kv proxy', 'lin-kv', all],
    ['txn one', 'txn-list-append', ['pause']],
    ['txn one', 'txn-rw-register', ['pause']],
  ] as const)('%s: %s', async (words, workload, faults) => {
    // A busy machine completes few requests between the faults, so a run with too few is repeated for longer.
    let succeeded = 0
    for (let forMs = 1500; succeeded <= 10 && forMs <= 12_000; forMs *= 2) {
      const { verdict, history, misdeed } = await run(words, workload, { faults, forMs, settleMs: 8000 })
      expect([verdict, misdeed]).toEqual([expect.objectContaining({ kind: 'held' }), null])
      succeeded = history.filter(({ outcome }) => outcome === 'ok').length
    }
    expect(succeeded).toBeGreaterThan(10)
  })
})

test('reports the requests of a workload that the program does not implement', async () => {
  const { unknownRequests } = await run('echo', 'unique-ids', { nodes: 1, settleMs: 100 })
  expect([...unknownRequests!.rejected, ...unknownRequests!.ignored]).toEqual(['generate'])
})

test('tells late replies from missing ones, and notices that a service had answered', async () => {
  const options = { nodes: 1, forMs: 100, rate: 10, settleMs: 2500 }
  const { unknownRequests, lateReplies } = await run('echo blocks', 'echo', options)
  expect(unknownRequests).toEqual({ rejected: [], ignored: [] })
  expect(lateReplies).toMatchObject({ types: ['echo'], waiting: { node: 'n1', service: 'seq-kv' } })
})

test('a one-way partition loses the messages of one direction until it heals', async () => {
  const network = new Network(
    `"${process.execPath}" "${program('gossip')}"`,
    ['n1', 'n2'],
    1,
    60_000,
    null,
    0,
  )
  onTestFinished(() => network.close())
  const read = async (node: string) =>
    (await network.send('c1', node, { type: 'read' }, 60_000)).body.messages
  await Promise.all([network.start('n1'), network.start('n2')])
  const heal = network.begin({ kind: 'one-way', from: ['n1'], to: ['n2'], fromMs: 0, untilMs: 1 })
  await network.send('c1', 'n1', { type: 'broadcast', message: 1 }, 60_000)
  await network.send('c1', 'n2', { type: 'broadcast', message: 2 }, 60_000)
  await until(async () => (await read('n1')).includes(2))
  expect(await read('n2')).toEqual([2])
  await heal()
  await until(async () => (await read('n2')).includes(1))
})

describe('a faulty program is caught', () => {
  test.each([
    ['echo lies', 'echo', 'Echo', /^\S+ sent "please echo \d+" and was answered "please echo \d+!"$/],
    ['ids counts', 'unique-ids', 'UniqueIds', /given 1/],
    ['counter doubles', 'g-counter', 'EventualCounter', /but no more than \d+ had been added by then/],
    ['kv local', 'lin-kv', 'Linearizable', /Stale read|No valid order|no order|never written/],
    [
      'txn each',
      'txn-list-append',
      'Serializable',
      /no order of the appends shows both|cycle|skew|after it appended/,
    ],
  ] as const)('%s', async (words, workload, property, why) => {
    const { verdict } = await run(words, workload, { settleMs: 500 })
    expect(verdict).toMatchObject({ kind: 'broken', property, why: expect.stringMatching(why) })
    expect(verdict.kind === 'broken' && verdict.witness.length).toBeGreaterThan(0)
  })

  test('a broadcast that is sent only once loses values when messages are dropped', {
    tags: 'ci',
  }, async () => {
    const options = { faults: ['loss', 'partition'], forMs: 1500, rate: 100, settleMs: 500 } as const
    const { verdict, messages } = await run('gossip once', 'broadcast', options)
    expect(messages.lost).toBeGreaterThan(0)
    expect(verdict).toMatchObject({
      kind: 'broken',
      property: 'EventualSet',
      why: expect.stringMatching(/^n\d never shows \d+.*though its broadcast was acknowledged$/),
    })
  })

  test('state held only in memory does not survive a kill', async () => {
    const options = { faults: ['kill'], nodes: 1, forMs: 2500, seed: 2, settleMs: 500 } as const
    const { verdict, nodes } = await run('kv local', 'lin-kv', options)
    expect(nodes[0]!.kills).toBeGreaterThan(0)
    expect(verdict).toMatchObject({ kind: 'broken', property: 'Linearizable' })
    const ids = await run('ids', 'unique-ids', options)
    expect(ids.verdict).toMatchObject({ kind: 'broken', property: 'UniqueIds' })
  })
})

describe('a misbehaving node', () => {
  test.each([
    [
      'rubbish',
      'Protocol',
      /^n2 printed what is no message: it is no JSON: "Hello from my debugger", \d+\.\d\d s after the start$/,
    ],
    ['impostor', 'Protocol', /^n2 printed a message with "src" "n99": \{"src":"n99"/],
    ['endless', 'Protocol', /^n2 printed \d+ bytes without the end of a line; they begin "xxx/],
    ['bytes', 'Protocol', /^n2 printed what is no UTF-8, as JSON must be: /],
    ['deep', 'Protocol', /^n2 printed what is no message: its values lie 50002 deep in each other/],
    ['closes', 'Protocol', /^n2 closed its standard output and went on, /],
    [
      'halfway',
      'StaysUp',
      /^n2 ended by itself with exit code 0, in the middle of a line: \{"src":"n2","dest":"c1","bo, /,
    ],
    ['signalled', 'StaysUp', /^n2 was ended by SIGKILL, /],
    [
      'crashes',
      'StaysUp',
      /^n2 ended by itself with exit code 3; the last it said: "fatal: something is wrong"/,
    ],
    [
      'deaf',
      'Protocol',
      /^n2 does not read its standard input as fast as others write: 8 MB wait for it, most of them from n2, /,
    ],
  ] as const)('%s', async (how, property, why) => {
    const { verdict, misdeed } = await run(`echo ${how}`, 'echo', { forMs: 20_000 })
    expect(verdict).toMatchObject({ kind: 'broken', property, why: expect.stringMatching(why) })
    expect(misdeed).toMatchObject({ node: 'n2', property })
  })

  test('flood: the report names the sender that overwhelmed a node', async () => {
    const { misdeed } = await run('echo flood', 'echo', { forMs: 60_000 })
    expect(misdeed?.why).toMatch(/^n1 does not read .*: 8 MB wait for it, most of them from n2$/)
  })

  test.each([
    // On a busy machine, the first reply may not belong to the first request.
    ['twice', /both times with \{"type":"echo_ok","echo":"please echo \d+"\}/],
    [
      'otherwise',
      /with \{"type":"echo_ok","echo":"please echo \d+","count":\d+\} and then with \{"type":"echo_ok",/,
    ],
  ])('duplicate replies are detected: %s', async (how, told) => {
    const { verdict } = await run(`echo ${how}`, 'echo')
    expect(verdict).toMatchObject({ kind: 'broken', property: 'AnswersOnce' })
    const why = verdict.kind === 'broken' ? verdict.why : ''
    expect(why).toMatch(/^n\d answered twice what c\d had asked once, /)
    expect(why).toMatch(told)
    expect(Number(/; so it was with (\d+) other answers$/.exec(why)?.[1])).toBeGreaterThan(5)
  })

  test('strange: a reply of the wrong type violates the protocol', { tags: 'ci' }, async () => {
    const { verdict } = await run('echo strange', 'echo')
    expect(verdict).toMatchObject({
      property: 'Protocol',
      why: expect.stringContaining('echo is answered with echo_ok or error, not {"type":"hello"'),
    })
  })

  test('loops: the node stops responding', async () => {
    const { verdict } = await run('echo loops', 'echo', { settleMs: 300 })
    expect(verdict).toMatchObject({
      kind: 'broken',
      property: 'Answers',
      why: 'n2 did not execute echo within 0.3 s after everything was healed',
    })
  })

  test('half: the report includes the unterminated line', async () => {
    const { verdict, silent, nodes } = await run('echo half', 'echo', { forMs: 3000, settleMs: 300 })
    expect([verdict.property, silent]).toEqual(['Answers', ['n2']])
    expect(nodes[1]).toMatchObject({ openLine: '{"src":"n2","dest":"c1","bo', lines: 5 })
    expect(nodes[1]!.lastLine?.text).toContain('"type":"echo_ok"')
  })

  test('nameless: replies without in_reply_to match no request', async () => {
    const { silent, nodes } = await run('echo nameless', 'echo', { settleMs: 300 })
    expect(silent).toEqual(['n1', 'n2', 'n3'])
    expect(nodes[0]!.unasked).toBe(nodes[0]!.lines - 1)
    expect(nodes[0]!.lastUnasked).toMatch(/^\{"src":"n1","dest":"c\d","body":\{"type":"echo_ok","echo":/)
  })

  test('a non-integer error code violates the protocol, and a missing code makes the outcome unknown', async () => {
    const { verdict } = await run('echo miscoded', 'echo')
    expect(verdict).toMatchObject({
      property: 'Protocol',
      why: expect.stringContaining('its "code" is no integer: {"type":"error","code":"abort"'),
    })
    const { errors, history } = await run('echo codeless', 'echo', { settleMs: 300 })
    expect(errors['none']).toBeGreaterThan(5)
    expect(new Set(history.map(({ outcome }) => outcome))).toEqual(new Set(['info']))
  })

  test('mute: no reply to init is inconclusive, because the node may only be slow', async () => {
    const { verdict } = await run('echo mute', 'echo', { patienceMs: 300 })
    expect(verdict).toMatchObject({
      kind: 'gaveUp',
      property: 'Protocol',
      why: expect.stringMatching(/^n\d has not answered init within 0\.3 s, .* needs a longer --patience/),
    })
  })

  test('refuses: rejecting every request does not pass', async () => {
    const { verdict, errors } = await run('echo refuses', 'echo', { settleMs: 300 })
    expect(errors['10']).toBeGreaterThan(0)
    expect(verdict.kind).toBe('broken')
  })
})

test.each([
  ['echo service', 'a node may call a service before replying to init'],
  ['echo others', 'nodes may call each other before replying to init'],
  ['echo forwards', 'a node may forward a client request with its original src'],
])('%s: %s', async (words) => {
  const { verdict, history } = await run(words, 'echo')
  expect([verdict.kind, history.some(({ outcome }) => outcome === 'ok')]).toEqual(['held', true])
})

describe('the kafka workload', () => {
  test.each([
    ['well', 'held', null],
    ['late', 'broken', /^\S+ polls key \d+ from offset \d+ on, finds \d+, and misses \d+ at offset \d+$/],
    ['twice', 'broken', /^offset \d+ of key \d+ holds both \d+ and \d+$/],
    ['forgets', 'broken', /and misses \d+ at offset \d+$|but no poll ever returns it$/],
  ])('%s', async (how, kind, why) => {
    const { verdict } = await run(`kafka ${how}`, 'kafka', {
      nodes: 1,
      forMs: 1500,
      rate: 100,
      settleMs: 1000,
    })
    expect(verdict).toMatchObject({
      kind,
      property: 'OrderedLogs',
      ...(why && { why: expect.stringMatching(why) }),
    })
  })
})

test('node names can start at n0, as with --node-count', async () => {
  const { nodes, verdict } = await run('echo', 'echo', { fromZero: true })
  expect([nodes.map(({ node }) => node), verdict.kind]).toEqual([['n0', 'n1', 'n2'], 'held'])
})

test('--latency applies to messages to and from services', async () => {
  const { history, messages, verdict } = await run('kv proxy', 'lin-kv', { latencyMs: 100, settleMs: 8000 })
  expect(verdict.kind).toBe('held')
  // Each of the six clients waits at least 190 ms for a reply before sending again. The final reads add three
  // operations.
  expect(history.length).toBeLessThanOrEqual(6 * 4 + 3)
  expect(messages.services).toBe(2 * history.length)
})

test('slow nodes get more time to settle while they are making progress', async () => {
  const settleMs = 1500
  const { verdict, ms } = await run('gossip slowly', 'broadcast', { settleMs, nodes: 2, rate: 40 })
  expect(verdict.kind).toBe('held')
  // Each of the two nodes has about ten values to send, one every 300 ms.
  expect(ms).toBeGreaterThan(700 + settleMs)
})

test('a complete message without a trailing newline is recognized', async () => {
  const { nodes } = await run('echo unended', 'echo', { nodes: 1, settleMs: 300 })
  expect(nodes[0]).toMatchObject({ openIsMessage: true, openLine: expect.stringContaining('"echo_ok"') })
})

test('read-uncommitted allows dirty reads', async () => {
  const { verdict } = await run('txn each', 'txn-rw-register', { level: 'read-uncommitted' })
  expect(verdict).toMatchObject({ kind: 'held', property: 'ReadUncommitted' })
})

test('transactions are checked against the requested isolation level', async () => {
  const { verdict } = await run('txn each', 'txn-rw-register', { level: 'read-committed' })
  expect(verdict).toMatchObject({ kind: 'held', property: 'ReadCommitted' })
})

test('a process that a node starts in a new session is killed, both by a kill fault and at the end', async () => {
  const options = { faults: ['kill'], forMs: 2500, settleMs: 8000 } as const
  const { verdict, nodes } = await run('echo leaves', 'echo', options)
  expect(verdict.kind).toBe('held')
  expect(nodes.reduce((sum, { kills }) => sum + kills, 0)).toBeGreaterThan(0)
})

test('a client whose node is down fails over to another node', async () => {
  const names = ['n1', 'n2', 'n3']
  const options = { faults: ['kill'], forMs: 2500, settleMs: 8000 } as const
  const fewer = (seed: number) => {
    const plan = planFaults(options.faults, names, seed, options.forMs)
    return (
      plan.length === 2 && plan.every((fault) => fault.kind === 'kill' && fault.nodes.length < names.length)
    )
  }
  const seed = Array.from({ length: 100 }, (_, i) => i).find(fewer)!
  const { verdict, refused, nodes } = await run('echo', 'echo', { ...options, seed })
  expect(nodes.reduce((sum, { kills }) => sum + kills, 0)).toBeGreaterThan(0)
  expect([verdict.kind, refused]).toEqual(['held', 0])
})

test('a simple command replaces the shell', () => {
  for (const one of ['python3 node.py', "'my dir/x' --y=z", '~/node', '$HOME/node >log'])
    expect(withExec(one)).toBe(`exec ${one}`)
  for (const more of ['cd x && ./node', 'A=b ./node', 'a | b', 'exec node', 'if x; then y; fi', '. ./env'])
    expect(withExec(more)).toBe(more)
})

test('grandchild processes are killed too', { tags: 'ci' }, async () => {
  const command = `sleep 1000 & "${process.execPath}" "${program('echo')}" well ${MARK}; wait`
  const { verdict } = await run('echo', 'echo', { command: `: ${MARK}; ${command}` })
  expect(verdict.kind).toBe('held')
})

test('each node has a folder that survives a kill and is removed at the end', async () => {
  const command = `echo $SPLITBRAIN_DISK >&2; date >> $SPLITBRAIN_DISK/starts; wc -l < $SPLITBRAIN_DISK/starts >&2; exec "${process.execPath}" "${program('echo')}" well ${MARK}`
  const options = { command, faults: ['kill'], nodes: 1, forMs: 2000, settleMs: 8000 } as const
  const { nodes } = await run('echo', 'echo', options)
  const lines = nodes[0]!.stderr.trim().split('\n')
  expect(nodes[0]).toMatchObject({ starts: nodes[0]!.kills + 1 })
  expect(lines.filter((_, i) => i % 2 === 1).map(Number)).toEqual(
    Array.from({ length: nodes[0]!.starts }, (_, i) => i + 1),
  )
  expect(existsSync(lines[0]!)).toBe(false)
})
