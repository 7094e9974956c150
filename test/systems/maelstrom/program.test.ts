/**
 * Tests `serve` and `simulate --exec` from the command line: processes, disks, traces, signals and exit
 * codes.
 */
// @module-tag long
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { historyOfEvents } from '../../../src/core/history/read.ts'
import { planFaults } from '../../../src/systems/maelstrom/faults.ts'

const rootFile = (name: string) => fileURLToPath(new URL(`../../../${name}`, import.meta.url))
const PROGRAM = rootFile('cli/splitbrain.cjs')
const ECHO = rootFile('test/systems/maelstrom/nodes/echo.mjs')
const TXN = rootFile('test/systems/maelstrom/nodes/txn.mjs')
const NODE = process.execPath
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const { CI: _, FORCE_COLOR: __, ...env } = process.env
const ENV = { ...env, HOME: folder, SPLITBRAIN_WORKSPACE: join(folder, 'workspace') }

function splitbrain(...words: readonly string[]): { code: number | null; out: string; err: string } {
  const done = spawnSync(NODE, [PROGRAM, ...words], {
    encoding: 'utf8',
    env: ENV,
    input: '',
    maxBuffer: 2 ** 24,
  })
  return { code: done.status, out: done.stdout, err: done.stderr }
}
const simulate = (command: string, ...words: readonly string[]) =>
  splitbrain('simulate', '--exec', command, '--seconds', '1', '--nodes', '3', ...words)
const serving = (words: string) => `"${NODE}" "${PROGRAM}" serve ${words}`
const written = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

interface Answer {
  readonly dest: string
  readonly body: { readonly type: string; readonly in_reply_to?: number; readonly [field: string]: unknown }
}

let clients = 0

/** A served node that the test talks to over stdin and stdout. */
class ServedProcess {
  readonly process: ChildProcessWithoutNullStreams
  err = ''
  private ids = 0
  /** Each instance uses a new client name, because its message IDs restart from 1. */
  private readonly client = `c${++clients}`
  private readonly answers: Answer[] = []
  private heard: () => void = () => {}

  constructor(...words: readonly string[]) {
    this.process = spawn(NODE, [PROGRAM, 'serve', ...words], { env: ENV })
    createInterface({ input: this.process.stdout }).on('line', (line) => {
      this.answers.push(JSON.parse(line))
      this.heard()
    })
    this.process.stderr.on('data', (text) => {
      this.err += text
    })
  }

  /** Sends a request and waits for the reply. */
  async ask(body: { readonly type: string; readonly [field: string]: unknown }): Promise<Answer['body']> {
    const id = ++this.ids
    this.process.stdin.write(
      `${JSON.stringify({ src: this.client, dest: 'n1', body: { ...body, msg_id: id } })}\n`,
    )
    for (;;) {
      const found = this.answers.find(({ dest, body }) => dest === this.client && body.in_reply_to === id)
      if (found !== undefined) return found.body
      await new Promise<void>((resolve) => {
        this.heard = resolve
      })
    }
  }

  init(...names: readonly string[]) {
    return this.ask({ type: 'init', node_id: 'n1', node_ids: names.length > 0 ? names : ['n1'] })
  }

  /** Retries a request until the reply has the given type. */
  async until(body: Parameters<ServedProcess['ask']>[0], type: string): Promise<Answer['body']> {
    for (;;) {
      const answer = await this.ask(body)
      if (answer.type === type) return answer
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
  }

  ended(): Promise<number | null> {
    return new Promise((resolve) => this.process.on('close', resolve))
  }

  async kill(): Promise<void> {
    const exited = this.ended()
    this.process.kill('SIGKILL')
    await exited
  }
}

describe('a served protocol', { tags: 'ci' }, () => {
  test('retains synced data across kill -9, and its trace replays both runs', async () => {
    const trace = join(folder, 'life-{node}.jsonl')
    const words = ['raft-kv', '--disk', join(folder, 'disk'), '--trace', trace]
    const first = new ServedProcess(...words)
    expect(await first.init()).toMatchObject({ type: 'init_ok' })
    await first.until({ type: 'write', key: 'x', value: [1, { a: 'b' }] }, 'write_ok')
    await first.kill()
    const second = new ServedProcess(...words)
    expect(await second.init()).toMatchObject({ type: 'init_ok' })
    expect(await second.until({ type: 'read', key: 'x' }, 'read_ok')).toMatchObject({
      value: [1, { a: 'b' }],
    })
    const exited = second.ended()
    second.process.stdin.end()
    expect(await exited).toBe(0)

    const file = join(folder, 'life-n1.jsonl')
    const result = splitbrain('replay', file, '--exact')
    expect([result.code, result.err]).toEqual([0, ''])
    expect(result.out).toContain('first start')
    expect(result.out).toContain('restart')
    expect(result.out).toContain('leader of term 2')
    const changed = readFileSync(file, 'utf8').replace(/"hash":"[^"]*"/, '"hash":"00000000"')
    const other = written('changed.jsonl', changed)
    expect(splitbrain('replay', other).out).toContain('raft-kv has changed since this trace was written')
    expect(splitbrain('replay', other, '--exact')).toMatchObject({ code: 2 })
    expect(splitbrain('replay', written('cut.jsonl', changed.replace('{"atUs"', '{"at'))).code).toBe(3)
    expect(splitbrain('debug', file, '--at', '1', '--plain').out).toContain('n1 starts for the first time')
  })

  test('explains how to serve the answer if an exercise has the same name', () => {
    expect(splitbrain('serve', 'two-phase-commit').err).toContain(
      'To run your answer: npx splitbrain serve 09-two-phase-commit',
    )
    expect(splitbrain('serve', 'raft-kv').err).toBe('')
  })

  test('loses its state without a disk', async () => {
    const first = new ServedProcess('raft-kv')
    await first.init()
    await first.until({ type: 'write', key: 'x', value: 1 }, 'write_ok')
    await first.kill()
    const second = new ServedProcess('raft-kv')
    await second.init()
    expect(await second.until({ type: 'read', key: 'x' }, 'error')).toMatchObject({
      in_reply_to: expect.any(Number),
    })
    await second.kill()
  })

  test('exits with an error if there are too few nodes or the disk belongs to another program', async () => {
    const alone = new ServedProcess('two-phase-commit')
    const ended = alone.ended()
    alone.process.stdin.write(
      '{"src":"c","dest":"n1","body":{"type":"init","msg_id":1,"node_id":"n1","node_ids":["n1"]}}\n',
    )
    expect(await ended).toBe(2)
    const first = new ServedProcess('raft-kv', '--disk', join(folder, 'shared'))
    await first.init()
    await first.kill()
    const second = new ServedProcess('raft-log', '--disk', join(folder, 'shared'))
    const refused = second.ended()
    void second.init()
    expect(await refused).toBe(3)
    expect(second.err).toContain('is the disk of n1 of raft-kv, not of n1 of raft-log')
  })
})

describe('a trace file', () => {
  test.each([
    [
      'that belongs to another node',
      'other.jsonl',
      '{"served":1,"program":"raft-kv","settings":"","role":null,"node":"n2","names":["n1","n2"]}\n',
      'is the trace of n2: put {node} into the name',
    ],
    [
      'that is not a trace',
      'notes.txt',
      'my notes\n',
      'is something else than a trace, and is not written over',
    ],
  ])('%s is left unchanged', async (_what, name, text, message) => {
    const file = written(name, text)
    const served = new ServedProcess('raft-kv', '--trace', file)
    const ended = served.ended()
    void served.init()
    expect([await ended, served.err]).toEqual([3, expect.stringContaining(message)])
    expect(readFileSync(file, 'utf8')).toBe(text)
  })

  test('that cannot be written stops the node', async () => {
    const served = new ServedProcess('raft-kv', '--trace', join(folder, '{node}'))
    mkdirSync(join(folder, 'n1'))
    const ended = served.ended()
    void served.init()
    expect([await ended, served.err]).toEqual([3, expect.stringContaining('it is a folder')])
  })
})

describe('Raft as processes', () => {
  test('is linearizable through partitions and kills', () => {
    const { code, out } = simulate(
      serving('raft-key-value'),
      ...['--workload', 'lin-kv', '--faults', 'partition,kill', '--seconds', '6', '--json'],
    )
    const report = JSON.parse(out)
    expect(report).toMatchObject({ verdict: 'held', property: 'Linearizable', replays: false, misdeed: null })
    expect(report.operations.ok).toBeGreaterThan(5)
    expect(code).toBe(0)
  })

  test('loses acknowledged writes when all nodes are killed if it does not fsync its log', {
    timeout: 180_000,
  }, () => {
    // Pick seeds that kill all nodes after some writes were acknowledged, and leave time to restart and read
    // even on a busy machine.
    const seeds = Array.from({ length: 1000 }, (_, seed) => seed).filter((seed) =>
      planFaults(['kill'], ['n1', 'n2', 'n3'], seed, 8000).some(
        (fault) =>
          fault.kind === 'kill' && fault.nodes.length === 3 && fault.fromMs > 1800 && fault.fromMs < 4000,
      ),
    )
    const words = ['--workload', 'lin-kv', '--faults', 'kill', '--seconds', '8', '--rate', '80']
    const found = seeds.slice(0, 6).some((seed) => {
      const command = serving('raft-key-value --set rule.forceLog=never')
      const { code, out } = simulate(command, ...words, '--seed', String(seed))
      return code === 1 && out.includes('Linearizable is violated')
    })
    expect(found).toBe(true)
  })
})

describe('simulate --exec', () => {
  const echo = (how: string) => `"${NODE}" "${ECHO}" ${how}`

  test('exits with 0 if the property holds, and with 1 and the witness and faults if it is violated', {
    tags: 'ci',
  }, () => {
    const held = simulate(echo('well'), '--workload', 'echo', '--faults', 'pause', '--seed', '5')
    expect(held).toMatchObject({ code: 0, out: expect.stringContaining('Echo held') })
    expect(held.out).toContain('External programs do not replay exactly: seed 5')
    const lies = simulate(echo('lies'), '--workload', 'echo', '--faults', 'pause')
    expect(lies.code).toBe(1)
    expect(lies.out).toMatch(/┌ echo please echo \d+\n.*└ please echo \d+!/)
    expect(lies.out).toMatch(/\d+ to \d+ {2}pause n\d/)
    expect(simulate(serving('two-phase-commit'), '--workload', 'lin-kv', '--settle', '0.3').code).toBe(1)
  })

  test('--long-fault adds faults of that length, and a pass reports the longest', () => {
    const words = ['--workload', 'echo', '--faults', 'one-way', '--long-fault', '0.9']
    const { code, out } = simulate(echo('well'), ...words)
    expect([code, out]).toEqual([0, expect.stringContaining('the longest fault lasted 0.90 s')])
  })

  test('reports why a run was aborted, with the log of the node', () => {
    const { code, out } = simulate(echo('crashes'), '--workload', 'echo', '--seconds', '20')
    expect(code).toBe(1)
    expect(out).toContain('StaysUp is violated: n2 ended by itself with exit code 3')
    expect(out).toContain('The run ended there, and all processes were stopped.')
    expect(out).toContain('The end of the log of n2:\nfatal: something is wrong')
  })

  test('checks transactions against an isolation level and shows the cycle', () => {
    const txn = `"${NODE}" "${TXN}" each`
    const words = ['--workload', 'txn-rw-register', '--rate', '80']
    const serial = simulate(txn, ...words)
    expect([serial.code, serial.out]).toEqual([1, expect.stringMatching(/^Serializable is violated: /)])
    expect(serial.out).toContain('The operations of these transactions:')
    const committed = simulate(txn, ...words, '--level', 'read-committed', '--json')
    expect([committed.code, JSON.parse(committed.out)]).toMatchObject([
      0,
      { verdict: 'held', property: 'ReadCommitted', level: 'read-committed', anomaly: null },
    ])
  })

  test('shows the output of nodes that do not respond', () => {
    const { code, out } = simulate(echo('half'), '--workload', 'echo', '--settle', '0.3', '--seconds', '3')
    expect([code, out]).toEqual([1, expect.stringContaining('Answers is violated: n2 did not execute echo')])
    const flat = out.replaceAll('\n', ' ')
    expect(flat).toMatch(/n2 printed 5 lines, the last \d+\.\d\d s after the start: \{"src":"n2"/)
    expect(flat).toContain('n2 printed a line without a trailing newline: {"src":"n2","dest":"c1","bo')
    expect(simulate(echo('twice'), '--workload', 'echo').out).toContain('AnswersOnce is violated')
  })

  test('suggests --node-count for a program that expects n0, which then passes', () => {
    const counts = written(
      'counts.mjs',
      `import { createInterface } from 'node:readline'
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  const place = body.type === 'init' ? body.node_ids.indexOf('n0') : 0
  if (place < 0) throw new RangeError('index out of range')
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + '_ok', in_reply_to: body.msg_id } }))
})
`,
    )
    const words = ['simulate', '--exec', `"${NODE}" ${counts}`, '--workload', 'echo', '--seconds', '1']
    const { code, out } = splitbrain(...words, '--nodes', '2')
    expect([code, out.replaceAll('\n', ' ')]).toEqual([
      1,
      expect.stringContaining(
        'The nodes are called n1, n2 here. For a program that expects the names n0, n1, ... use --node-count 2 instead of --nodes.',
      ),
    ])
    expect(out).toContain('the last it said:')
    const held = splitbrain(...words, '--node-count', '2', '--json')
    expect([held.code, JSON.parse(held.out)]).toMatchObject([
      0,
      { hint: null, nodes: [{ node: 'n0' }, { node: 'n1' }] },
    ])
  })

  test('--keep saves a history that the judge command can read', () => {
    const keep = join(folder, 'kept')
    const words = ['--workload', 'lin-kv', '--faults', 'kill', '--keep', keep]
    const { code } = simulate(serving('raft-key-value'), ...words)
    const file = join(keep, 'history.jsonl')
    const events = readFileSync(file, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    expect(historyOfEvents(events, true).length).toBeGreaterThan(10)
    expect(splitbrain('judge', file, '--model', 'kv').code).toBe(code)
    expect(readFileSync(join(keep, 'n1.log'), 'utf8')).toContain('first start')
    const txn = ['--workload', 'txn-list-append', '--keep', keep]
    const { code: serial } = simulate(`"${NODE}" "${TXN}" one`, ...txn)
    expect([serial, splitbrain('judge', file, '--model', 'list-append').code]).toEqual([0, 0])
  })

  // SIGKILL cannot be handled, so the watchdog does the cleanup in that case.
  test.each(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'] as const)(
    '%s kills every process, including those that are paused or ignore the end of input',
    async (signal) => {
      const mark = `signal-${process.pid}-${signal}`
      const words = ['--workload', 'echo', '--faults', 'pause', '--seconds', '60']
      const child = spawn(NODE, [PROGRAM, 'simulate', '--exec', `${echo('stays')} ${mark}`, ...words], {
        env: ENV,
      })
      const ended = new Promise((resolve) => child.on('close', (code, by) => resolve(code ?? by)))
      const left = () =>
        spawnSync('ps', ['-eo', 'args'], { encoding: 'utf8' })
          .stdout.split('\n')
          .filter((line) => line.startsWith(NODE) && line.includes(ECHO) && line.endsWith(mark))
      for (let i = 0; i < 400 && left().length < 5; i++)
        await new Promise((resolve) => setTimeout(resolve, 50))
      expect(left()).toHaveLength(5)
      child.kill(signal)
      expect(await ended).toBe({ SIGHUP: 129, SIGINT: 130, SIGTERM: 143, SIGKILL: 'SIGKILL' }[signal])
      for (let i = 0; i < 100 && left().length > 0; i++)
        await new Promise((resolve) => setTimeout(resolve, 50))
      expect(left()).toEqual([])
    },
  )

  test.each([
    [['simulate'], 'simulate needs to know what to run'],
    [['simulate', '--exec', 'x'], 'simulate --exec needs a workload'],
    [['simulate', '--exec', ' ', '--workload', 'echo'], '--exec needs a command'],
    [['simulate', '--exec', 'x', '--workload', 'ecko'], 'did you mean echo?'],
    [['simulate', '--exec', 'x', '--workload', 'echo', '--faults', 'kil'], 'did you mean kill?'],
    [['simulate', '--exec', 'x', '--workload', 'echo', '--nodes', '0'], '--nodes is a number from 1 to 25'],
    [
      ['simulate', '--exec', 'x', '--workload', 'echo', '--nodes', '3', '--node-count', '3'],
      '--node-count and --nodes set the same thing',
    ],
    [['simulate', '--exec', 'x', '--workload', 'echo', '--nodes', '2.5'], '--nodes is a whole number'],
    [['simulate', '--exec', 'x', '--workload', 'echo', '--loss', '0.1'], '--loss does not work with --exec'],
    [
      ['simulate', '--exec', 'x', '--workload', 'echo', '--level', 'serializable'],
      '--level is for transactions',
    ],
    [
      ['simulate', '--exec', 'x', '--workload', 'txn-list-append', '--level', 'serialisable'],
      'did you mean serializable?',
    ],
    [['simulate', '--exec', 'x', '--workload', 'echo', '--long-fault', '3'], 'add one of partition'],
    [['simulate', '--exec', 'x', '--time-limit', '20'], "Maelstrom's --time-limit is --seconds here"],
    [['simulate', 'raft-kv', '--exec', 'x'], 'name the protocol raft-kv or --exec, not both'],
    [['simulate', 'raft-kv', '--workload', 'echo'], '--workload works only with --exec'],
    [['simulate', '--exec', 'no-such-program', '--workload', 'echo'], 'the command cannot be run'],
    [['serve', 'raft-key-valu'], 'did you mean raft-key-value?'],
    [['serve', 'raft-kv', '--set', 'electionM=3'], 'raft-kv has no parameter "electionM"'],
    [['serve', 'two-phase'], 'did you mean two-phase-commit?'],
    [['serve', 'phase-two', '--role', 'x'], 'is not a protocol, an exercise or a file'],
    [['serve', 'no-such-file.ts'], 'there is no file'],
  ])('%j is a usage error', (words, message) => {
    const { code, err } = splitbrain(...words)
    expect([code, err]).toEqual([2, expect.stringContaining(message)])
  })
})

test('the example node in the manual passes, and fails if it does not gossip', { timeout: 120_000 }, () => {
  const [, text] = /<!-- write: node\.py -->\n```python\n([\s\S]*?)```/.exec(
    readFileSync(rootFile('cli/manual/design/maelstrom.md'), 'utf8'),
  )!
  const judged = (name: string, changed: string, ...words: readonly string[]) =>
    simulate(`python3 "${written(name, changed)}"`, '--workload', 'broadcast', '--seconds', '2', ...words)
  const all = judged('node.py', text!, '--faults', 'partition,loss,kill,pause')
  const quiet = text!.replace(
    '        with lock:\n            for other',
    '        for other in ():\n            for other',
  )
  expect(quiet).not.toBe(text)
  // Without Python, the error must say that the command cannot be run.
  const hasPython = spawnSync('python3', ['--version']).status === 0
  const missing = { code: 2, err: expect.stringContaining('the command cannot be run') }
  const held = { code: 0, out: expect.stringContaining('EventualSet held') }
  const broken = { code: 1, out: expect.stringMatching(/EventualSet is violated: n\d never shows \d+/) }
  expect(all).toMatchObject(hasPython ? held : missing)
  expect(judged('quiet.py', quiet, '--settle', '0.5')).toMatchObject(hasPython ? broken : missing)
})

describe('a served answer', () => {
  const own = (body: string) =>
    `import { defineNode } from 'splitbrain'\nexport const node = defineNode<{ n: number }, { type: 'echo'; echo: string }>({\n  start: () => ({ n: 0 }),\n  on: {\n    echo(state, message, ctx) {\n      state.n++\n      ${body}\n      ctx.reply(message, { type: 'echo_ok', echo: message.body.echo })\n    },\n  },\n})\n`

  test('runs in the sandbox, logs, reports the line of an exception and can be replayed', async () => {
    const file = written(
      'own.ts',
      own("console.log('number', state.n)\n      if (message.body.echo === 'no') throw new Error('never')"),
    )
    const trace = join(folder, 'own.jsonl')
    const served = new ServedProcess(file, '--trace', trace)
    await served.init('n1', 'n2')
    expect(await served.ask({ type: 'echo', echo: 'a' })).toMatchObject({ type: 'echo_ok', echo: 'a' })
    expect(await served.ask({ type: 'echo', echo: 'no' })).toMatchObject({ type: 'error', code: 13 })
    expect(await served.ask({ type: 'echo', echo: 'b' })).toMatchObject({ type: 'echo_ok', echo: 'b' })
    const ended = served.ended()
    served.process.stdin.end()
    expect(await ended).toBe(0)
    expect(served.err).toContain('number 1\n')
    expect(served.err).toMatch(/on\.echo threw: never \(own\.ts:8:\d+\)/)
    expect(splitbrain('replay', trace, file, '--exact').code).toBe(0)
    expect(splitbrain('replay', trace)).toMatchObject({
      code: 2,
      err: expect.stringContaining('replay TRACE FILE'),
    })
    const other = written('other.ts', own('state.n++').replace("'echo_ok'", "'echo_no'"))
    expect(splitbrain('replay', trace, other, '--exact')).toMatchObject({
      code: 2,
      err: expect.stringContaining('behaves differently from step 2 on'),
    })
  })

  test('is inspected only at the requested step of a 2,500-step trace with a growing log', () => {
    const file = written('log.ts', own("ctx.disk.append('log', message.body)\n      ctx.disk.sync()"))
    const head = { served: 1, program: 'file', settings: '', role: null, node: 'n1', names: ['n1'] }
    const start = { event: { kind: 'start', boot: 'first' }, disk: { keys: {}, logs: {} } }
    const echo = (n: number) => ({
      event: { kind: 'receive', from: 'c1', body: { type: 'echo', echo: 'a' }, op: { client: 'c1', n } },
    })
    const events = [start, ...Array.from({ length: 2_500 }, (_, n) => echo(n))]
    const lines = [head, ...events.map((event, i) => ({ atUs: i, seed: 1, hash: '', ...event }))]
    const trace = written('long.jsonl', lines.map((line) => `${JSON.stringify(line)}\n`).join(''))
    const result = JSON.parse(splitbrain('debug', trace, file, '--json').out)
    expect(result.steps).toHaveLength(2_501)
    expect(result.steps[2_500].says).toBe('n1 receives echo echo=a from c1')
    expect(result.places).toMatchObject([{ at: 2_501, disk: { length: 2_500 } }])
    expect(splitbrain('debug', trace, file, '--at', '7').out).toContain('After step 7 of 2501')
  })

  test('is stopped if a handler loops forever, and the line is reported', async () => {
    const served = new ServedProcess(written('loop.ts', own('while (state.n === 2) {}')))
    await served.init()
    await served.ask({ type: 'echo', echo: 'a' })
    const ended = served.ended()
    void served.ask({ type: 'echo', echo: 'b' })
    expect(await ended).toBe(1)
    expect(served.err).toMatch(/loop\.ts:7:\d+: node: on\.echo was stopped/)
  })

  test('is stopped if start loops forever, and the line is reported', async () => {
    const text = own('').replace('({ n: 0 })', '{ for (;;) {} }')
    const served = new ServedProcess(written('start.ts', text))
    const ended = served.ended()
    void served.init()
    expect(await ended).toBe(1)
    expect(served.err).toMatch(/start\.ts:3:\d+: node: start was stopped: it had not returned/)
  })

  test('to an exercise is configured as it is in the checks', async () => {
    const solution = rootFile('exercises/09-two-phase-commit/hidden/solution.ts')
    const served = new ServedProcess('two-phase-commit', solution, '--disk', join(folder, 'tm'))
    await served.init('n1', 'n2', 'n3')
    const asked = served.ask({ type: 'begin', tx: 't1' })
    served.process.stdin.write('{"src":"n2","dest":"n1","body":{"type":"vote","tx":"t1","yes":false}}\n')
    expect(await asked).toMatchObject({ type: 'begin_ok', decision: 'abort' })
    expect(await served.ask({ type: 'frobnicate' })).toMatchObject({ type: 'error', code: 10 })
    await served.kill()
  })

  test.each([
    ['none.ts', 'export const x = 1', 'the file exports no node'],
    ['two.ts', `${own('')}export const other = node`, 'the file exports node, other: say which with --role'],
    [
      'turns.ts',
      `for (;;) {}\n${own('')}`,
      'turns.ts:1:1: the code outside any handler was stopped: it had not returned',
    ],
    ['bad.ts', 'export const node =', 'bad.ts:1:20: Unexpected end of file'],
    ['files.ts', "import fs from 'node:fs'", '"node:fs" cannot be imported'],
  ])('%s is rejected before any request', (name, text, message) => {
    expect(splitbrain('serve', written(name, text))).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    })
  })
})
