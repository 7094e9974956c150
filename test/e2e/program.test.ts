/** The command line without a terminal: standard output, standard error and exit codes. */
// @module-tag long
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, test } from 'vitest'
import { textWidth } from '../../src/core/draw/wrap.ts'
import { storyOf, tokenOf } from '../../src/core/run/trace/token.ts'

const PROGRAM = fileURLToPath(new URL('../../cli/splitbrain.cjs', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))

afterAll(() => rmSync(folder, { recursive: true, force: true }))

function splitbrain(
  words: readonly string[],
  input = '',
  more: { readonly [name: string]: string } = {},
): { code: number | null; out: string; err: string } {
  const { CI: _, FORCE_COLOR: __, ...env } = process.env
  const done = spawnSync(process.execPath, [PROGRAM, ...words], {
    input,
    encoding: 'utf8',
    env: { ...env, HOME: folder, SPLITBRAIN_WORKSPACE: join(folder, 'workspace'), ...more },
  })
  return { code: done.status, out: done.stdout, err: done.stderr }
}

function file(name: string, text: string): string {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

describe('for scripts', { tags: 'ci' }, () => {
  test('an answer that does not compile is reported with its line, and the program exits', () => {
    const { code, out } = splitbrain([
      'check',
      'two-phase-commit',
      file('open.ts', 'const a = 1\nconst b = ('),
    ])
    expect([code, out]).toEqual([1, expect.stringContaining('open.ts:2:')])
  })

  test('lessons --json', () => {
    const { code, out } = splitbrain(['lessons', '--json'])
    const { schemaVersion, lessons } = JSON.parse(out)
    expect([code, schemaVersion]).toEqual([0, 1])
    expect(Object.keys(lessons[0])).toEqual([
      'id',
      'number',
      'title',
      'unit',
      'minutes',
      'needs',
      'claims',
      'exercises',
      'cells',
    ])
  })

  test('exercises --json', () => {
    const { code, out } = splitbrain(['exercises', '--json'])
    const { schemaVersion, exercises } = JSON.parse(out)
    expect([code, schemaVersion]).toEqual([0, 1])
    expect(Object.keys(exercises[0])).toEqual([
      'id',
      'number',
      'title',
      'lesson',
      'minutes',
      'checks',
      'wrong',
      'right',
    ])
  })
})

describe('a lesson as plain text', () => {
  test('is found by any of its names, fits 80 columns, and has no color in a pipe', () => {
    const { code, out, err } = splitbrain(['learn', '09', '--plain'])
    expect([code, err]).toEqual([0, ''])
    expect(Math.max(...out.split('\n').map(textWidth))).toBeLessThanOrEqual(80)
    expect(out).not.toContain('\u001b')
    expect(out).toContain('Two-phase commit')
    for (const name of ['9', 'two-phase-commit', '09-two-phase-commit'])
      expect(splitbrain(['learn', name, '--help']).code).toBe(0)
  })

  test('ends with the command for its exercise', () => {
    const command = 'npx splitbrain check'
    expect(splitbrain(['learn', '09', '--plain']).out).toContain(command)
    expect(splitbrain(['learn', '09'], '', { INK_SCREEN_READER: 'true' }).out).toContain(command)
  })

  test('without a terminal, the course prints its first lesson', () => {
    const { code, out } = splitbrain([])
    expect(code).toBe(0)
    expect(out).toContain('═══')
  })
})

describe('invalid command lines', () => {
  test.each([
    [['lern'], 'did you mean: npx splitbrain learn'],
    [['learn', 'two-fase-commit'], 'did you mean 09-two-phase-commit?'],
    [['check', 'two-fase-commit'], 'did you mean 09-two-phase-commit?'],
    [['learn'], 'usage: npx splitbrain learn <lesson>'],
    [['lessons', '--jsn'], 'unknown option'],
    [['run', 'nowhere.scenario'], 'there is no such file'],
    [['check', '09', 'nowhere.ts'], 'there is no such file'],
    [['replay', 'nonsense'], 'give a token, from "sb1." to its end, or a .story file'],
    [['check', '09', '--seed', 'x'], 'a seed is a whole number'],
  ])('%j is a usage error with advice', (words, says) => {
    const { code, out, err } = splitbrain(words)
    expect([code, out]).toEqual([2, ''])
    expect(err).toContain(says)
  })
})

describe('run', { tags: 'ci' }, () => {
  const start = 'cluster two-phase-commit tm rm1 rm2\nrequest client tm begin tx=t1\n'

  test('an error shows the line, a caret, what was expected, and a suggestion', () => {
    const { code, err } = splitbrain(['run', '-'], `${start}  crsh tm\n`)
    expect(code).toBe(2)
    expect(err).toContain('line 3')
    expect(err).toMatch(/crsh tm\n +\^\n/)
    expect(err).toContain('Did you mean "crash"?')
  })

  test('a violated property exits with 1, unless the violation was expected', () => {
    const trace =
      'cluster dual-write orders inventory\nrequest client orders place tx=t1\nexplore AC1 drops=1\n'
    const free = splitbrain(['run', file('free.scenario', trace)])
    expect(free.code).toBe(1)
    expect(splitbrain(['run', file('same.scenario', `${trace}----\n${free.out}`)]).code).toBe(0)
    const other = splitbrain(['run', file('other.scenario', `${trace}----\nheld\n`)])
    expect(other.code).toBe(1)
    expect(other.err).toContain('expected')
  })

  test('a passing scenario exits with 0', () => {
    expect(splitbrain(['run', '-'], `${start}deliver all\ncheck AC1\n`).code).toBe(0)
  })
})

test('the repl reads lines from a pipe', { tags: 'ci' }, () => {
  const { code, out, err } = splitbrain(
    ['repl', 'two-phase-commit'],
    'request client tm begin tx=t1\ndeliver all\ncrsh\nshow timeline\n',
  )
  expect(code).toBe(2)
  expect(out).toContain('prepare')
  expect(err).toMatch(/"crsh".*\bcrash\b/s)
})

test.each([
  [['new', 'course', ''], '<name> is empty'],
  [['init', ''], '[folder] is empty'],
  [['status', '--workspace', ''], '--workspace <folder> is empty'],
  [['export', '--all', '--output', ''], '-o, --output <path> is empty'],
])('an empty path is not taken for the current folder: %j', (words, says) => {
  expect(splitbrain(words)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(says) })
})

test('help for a command that does not exist names the command', () => {
  expect(splitbrain(['help', 'chek'])).toEqual({
    code: 2,
    out: '',
    err: 'splitbrain: there is no command "chek"\ndid you mean: npx splitbrain check\n',
  })
})

test('the piped repl opens with an example on stderr, and folds heartbeats', () => {
  const { out, err } = splitbrain(['repl'], 'cluster raft-log\nrun 1s\nshow timeline\n')
  expect(err).toContain('Try this example')
  expect(out).not.toContain('Try this example')
  expect(out).toMatch(/\d+ repeated steps/)
})

test('an unknown protocol is reported once, with a suggestion', () => {
  expect(splitbrain(['repl', 'raft-elction'], 'show wire\n')).toEqual({
    code: 2,
    out: '',
    err: 'splitbrain: no protocol is called "raft-elction"\ndid you mean: npx splitbrain repl raft-election\n',
  })
})

test('an error in piped repl input sets the exit code, and the next line still runs', { tags: 'ci' }, () => {
  const { code, out, err } = splitbrain(['repl', 'two-phase-commit'], 'crahs tm\nshow wire\n')
  expect(code).toBe(2)
  expect(err).toMatch(/"crahs tm".*crash tm/s)
  expect(out).not.toBe('')
  expect(splitbrain(['repl', 'two-phase-commit'], 'crash tm\n').code).toBe(0)
})

test('simulate is deterministic for a seed, and a violation sets the exit code', () => {
  const words = ['simulate', 'two-phase-commit', '--seed', '3', '--loss', '0.3', '--crashes', '1']
  const first = splitbrain(words)
  expect([first.code, first.err]).toEqual([0, ''])
  expect(first.out).toMatch(/^\d+ steps in [\d,]+ ms: \d+ messages, \d+ lost, 1 crash$/m)
  expect(splitbrain(words).out).toBe(first.out)
  const { verdicts } = JSON.parse(splitbrain([...words, '--json']).out)
  expect(verdicts[0]).toEqual({ property: 'AC1', kind: 'held', steps: null })
  const codes = [1, 2, 3].map(
    (seed) => splitbrain(['simulate', 'dual-write', '--seed', String(seed), '--loss', '0.5']).code,
  )
  expect(codes).toEqual([1, 0, 0])
})

test('explore without client requests suggests a request command that works', () => {
  const words = ['explore', 'paxos-register', 'Linearizable', '--timeouts', '1', '--json']
  const statesOf = (out: string) => Number(/in (?:all )?([\d,]+) state/.exec(out)![1]!.replaceAll(',', ''))
  const alone = splitbrain(words).out
  const advice = /--after "([^"]+)"/.exec(JSON.parse(alone).note)![1]!
  const asked = splitbrain([...words, '--after', advice]).out
  expect(JSON.parse(asked).note).toBe(null)
  expect([statesOf(alone), statesOf(asked) > 100]).toEqual([1, true])
})

test('a counterexample is exported and replayed, and a changed or damaged file is detected', () => {
  const words = ['dual-write', 'AC1', '--drops', '1', '--after', 'request client orders place tx=t1']
  const found = splitbrain(['explore', ...words, '--json'])
  expect(found.code).toBe(1)
  const { view, verdicts } = JSON.parse(found.out)
  expect(splitbrain(['explore', ...words]).out).toMatch(`\nnpx splitbrain debug ${view.token}\n`)
  expect(verdicts[0]).toMatchObject({ property: 'AC1', kind: 'broken' })
  const { code, out: text } = splitbrain(['trace', 'export', view.token])
  expect(code).toBe(0)
  const told = splitbrain(['replay', file('told.story', text)])
  expect(told.code).toBe(0)
  expect(told.out).toContain('AC1 is violated: ')
  expect(told.out).not.toContain('has changed')
  const trace = JSON.parse(text)
  trace.worlds[1] = '0'.repeat(12)
  const changed = file('changed.story', JSON.stringify(trace))
  expect(splitbrain(['replay', changed]).out).toContain('The first difference is at step 1')
  expect(splitbrain(['replay', changed, '--exact']).code).toBe(3)
  expect(splitbrain(['replay', view.token]).out).not.toContain('has changed')
  const elsewhere = tokenOf({ ...storyOf(view.token), met: '00000000' })
  expect(splitbrain(['replay', elsewhere])).toMatchObject({
    code: 0,
    out: expect.stringContaining('dual-write has changed since this trace was recorded'),
  })
  expect(splitbrain(['replay', view.token, '--exact']).code).toBe(0)
  expect(splitbrain(['replay', elsewhere, '--exact'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('The same choices now lead to another state'),
  })
  expect(splitbrain(['replay', file('half.story', text.slice(0, 40))]).code).toBe(3)
  expect(splitbrain(['replay', 'sb1.xyz']).code).toBe(2)
  expect(splitbrain(['replay', 'no-such.story']).code).toBe(2)
})

describe('judge', () => {
  const op = (type: string, process: number, f: string, value: string) =>
    `{:type :${type}, :process ${process}, :f :${f}, :value ${value}}\n`
  const wrote = op('invoke', 0, 'write', '1') + op('ok', 0, 'write', '1')
  const read = (value: string) => op('invoke', 1, 'read', 'nil') + op('ok', 1, 'read', value)

  test('exits with 0 on a pass, 1 with a witness on a violation, and 3 with the line on a damaged file', {
    tags: 'ci',
  }, () => {
    expect(splitbrain(['judge', file('good.edn', wrote + read('1')), '--model', 'register'])).toMatchObject({
      code: 0,
      out: expect.stringContaining('2 operations of 2 processes'),
    })
    const stale = splitbrain(['judge', file('stale.edn', wrote + read('nil')), '--model', 'register'])
    expect(stale.code).toBe(1)
    expect(stale.out).toContain('Stale read: p1 read an empty value')
    expect(stale.out).toContain('└ (empty)')
    const damaged = splitbrain(['judge', file('damaged.edn', `${wrote}{:type`), '--model', 'register'])
    expect(damaged).toMatchObject({ code: 3, err: expect.stringContaining('damaged.edn: line 3: "{" is') })
  })

  test('reads a Jepsen store folder and gzipped files', () => {
    const store = join(folder, 'store')
    mkdirSync(join(store, 'latest'), { recursive: true })
    const held = { code: 0, out: expect.stringContaining('2 operations of 2 processes') }
    expect(splitbrain(['judge', store, '--model', 'register'])).toMatchObject({
      code: 2,
      err: expect.stringContaining('it is a folder without a history: one of history.edn, history.txt,'),
    })
    file('store/latest/history.edn', wrote + read('1'))
    expect(splitbrain(['judge', store, '--model', 'register'])).toMatchObject(held)
    const packed = gzipSync(wrote + read('1'))
    writeFileSync(join(folder, 'packed.gz'), packed)
    expect(splitbrain(['judge', join(folder, 'packed.gz'), '--model', 'register'])).toMatchObject(held)
    writeFileSync(join(folder, 'cut.gz'), packed.subarray(0, 40))
    expect(splitbrain(['judge', join(folder, 'cut.gz'), '--model', 'register'])).toMatchObject({
      code: 2,
      err: expect.stringContaining('cut.gz: it is compressed and truncated'),
    })
  })

  test('transactions: names the anomaly and its cycle, passes at a weaker level, and gives up at a limit', () => {
    const step = (type: string, process: number, steps: string) => op(type, process, 'txn', `[${steps}]`)
    const skew = file(
      'skew.edn',
      step('invoke', 0, '[:r 1 nil] [:append 2 1]') +
        step('invoke', 1, '[:r 2 nil] [:append 1 1]') +
        step('ok', 0, '[:r 1 []] [:append 2 1]') +
        step('ok', 1, '[:r 2 nil] [:append 1 1]'),
    )
    const broken = splitbrain(['judge', skew, '--model', 'list-append'])
    expect(broken.code).toBe(1)
    expect(broken.out).toContain('Serializable is violated: write skew (G2-item)')
    expect(broken.out).toContain('rw on 1: p0 read key 1 without 1, which p1 appended')
    const json = splitbrain(['judge', skew, '--model', 'list-append', '--json'])
    expect(JSON.parse(json.out)).toMatchObject({
      verdict: 'broken',
      level: 'serializable',
      anomaly: {
        code: 'G2-item',
        called: 'write skew',
        cycles: [
          [
            { from: 'p0', to: 'p1', kind: 'rw', key: '1' },
            { from: 'p1', to: 'p0' },
          ],
        ],
      },
    })
    const snapshots = ['judge', skew, '--model', 'list-append', '--level', 'snapshot-isolation']
    expect(splitbrain(snapshots)).toMatchObject({
      code: 0,
      out: expect.stringContaining('SnapshotIsolated held'),
    })
    const twice = file(
      'twice.edn',
      [0, 1].flatMap((n) => ['invoke', 'ok'].map((type) => step(type, n, '[:append 1 1]'))).join(''),
    )
    expect(splitbrain(['judge', twice, '--model', 'list-append'])).toMatchObject({
      code: 4,
      out: expect.stringContaining('p0 and p1 both write 1=1'),
    })
  })

  test('a very long witness is cut to its end', () => {
    // All 60 additions are needed for the violation.
    const add = op('invoke', 0, 'add', '1') + op('ok', 0, 'add', '1')
    const { code, out } = splitbrain([
      ...['judge', file('sum.edn', add.repeat(60) + read('59')), '--model', 'counter'],
    ])
    expect(code).toBe(1)
    expect(out).toContain('No order explains these 61 operations. The last 40 of them:')
    expect(out.split('\n').length).toBeLessThan(100)
  })

  test("control sequences in the file don't reach the terminal", () => {
    const evil = '\\u001b[31m\\u001b]8;;http://x\\u0007\\u009b2J\\u202e\\nLinearizable held'
    const text = `{:type :invoke, :process "${evil}", :f :read, :value nil}
{:type :ok, :process "${evil}", :f :read, :value "${evil}"}`
    for (const flags of [[], ['--json']]) {
      const { code, out } = splitbrain(['judge', file('evil.edn', text), '--model', 'register', ...flags])
      expect(code).toBe(1)
      expect(out).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202a-\u202e]/)
      expect(out).not.toMatch(/^Linearizable held/m)
    }
  })

  test('a short file with too many operations for the heap is rejected too', () => {
    const rows = Array.from({ length: 200_000 }, (_, i) => `a,put,1,${i},${i}\n`)
    const many = file('many.csv', `client,op,value,start,end\n${rows.join('')}`)
    const { code, err } = splitbrain(['judge', many, '--model', 'register'], '', {
      NODE_OPTIONS: '--max-old-space-size=64',
    })
    expect([code, err]).toEqual([4, expect.stringContaining('MB of memory')])
  })

  test('a history too large for the heap is rejected before Node aborts', () => {
    const { code, err } = splitbrain(
      ['judge', file('long.edn', wrote + '\n'.repeat(20e6)), '--model', 'register'],
      '',
      { NODE_OPTIONS: '--max-old-space-size=64' },
    )
    expect([code, err]).toEqual([4, expect.stringContaining('NODE_OPTIONS=--max-old-space-size=101')])
  })

  test.each([
    [[], 'judge needs a model for the history\nthis one looks like --model register\n'],
    [['--model', 'regster'], 'did you mean register?'],
    [['--model', 'register', '--format', 'xml'], '--format is one of jepsen, jsonl'],
    [['--model', 'register', '--memory', 'much'], '--memory takes megabytes, not much'],
    [['--model', 'list-append', '--level', 'serialisable'], 'did you mean serializable?'],
    [['--model', 'list-append', '--level', 'repeatable-read'], "Elle's is serializable here"],
    [
      ['--model', 'list-append', '--level', 'read-atomic'],
      'it is stronger than read-committed and weaker than snapshot-isolation',
    ],
    [['--model', 'register', '--level', 'serializable'], '--level is for transactions'],
  ])('%j is a usage error', (flags, message) => {
    const { code, err } = splitbrain(['judge', file('good.edn', wrote), ...flags])
    expect([code, err]).toEqual([2, expect.stringContaining(message)])
  })
})

test('--version', () => {
  expect(splitbrain(['--version']).out).toMatch(/^\d+\.\d+\.\d+(?:-dev)?\n$/)
})

test('a screen reader gets each lesson as a sentence with its whole title', () => {
  const { out } = splitbrain(['lessons'], '', { INK_SCREEN_READER: 'true' })
  expect(out).toMatch(/^05, cap, Trade-offs, \d+ minutes, The CAP theorem and quorums\.$/m)
})
