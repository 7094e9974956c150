/** Tests the debugger's plain-text, screen reader and JSON output. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { EXIT, type Io, type Options } from '../../../cli/commands/command.ts'
import { debug } from '../../../cli/commands/trace/debug.ts'
import { traceText } from '../../../cli/course/walk.ts'
import { UsageProblem } from '../../../cli/errors.ts'
import { PLAIN } from '../../../cli/terminal/theme.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { LOST_COORDINATOR, sessionAfter } from '../lostCoordinator.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const session = sessionAfter(LOST_COORDINATOR.slice(0, -1))
const TOKEN = session.token()

async function runDebug(word: string, options: Options = {}, some: Partial<Io> = {}) {
  const result = { code: -1, out: '', err: '' }
  const io: Io = {
    out: (text) => {
      result.out += text
    },
    err: (text) => {
      result.err += text
    },
    columns: 80,
    theme: PLAIN,
    interactive: false,
    compute: (work) => work(),
    ascii: false,
    aloud: false,
    versions: '',
    workspace: join(folder, 'workspace'),
    workspaceRoot: join(folder, 'workspace'),
    nodeDisk: null,
    read: () => '',
    readFile: (file) => {
      try {
        return { text: readFileSync(file, 'utf8') }
      } catch {
        return { problem: `${file}: there is no such file` }
      }
    },
    writeFile: () => {},
    requireWritable: () => {},
    onInterrupt: () => {},
    endWithOutput: () => {},
    async *lines() {},
    ...some,
  }
  result.code = await debug.run(io, [word, undefined], options)
  return result
}

describe('a trace as text', () => {
  test('prints the timeline and the final state', async () => {
    const { code, out } = await runDebug(TOKEN)
    expect(code).toBe(EXIT.good)
    expect(out).toContain('●──begin')
    expect(out).toContain('After step 4 of 4: tm crashes (2 ms)')
    expect(out).toContain('✗ NonBlocking violated: rm1 voted on t1')
    expect(Math.max(...out.split('\n').map(textWidth))).toBeLessThanOrEqual(80)
  })

  test.each([
    ['2', 'After step 2 of 4: tm receives begin'],
    ['start', 'Before the first step'],
    ['fault', 'After step 4 of 4: tm crashes'],
    ['broken', 'After step 4 of 4: tm crashes'],
  ])('--at %s prints the state at that position', async (at, says) => {
    expect((await runDebug(TOKEN, { at })).out).toContain(says)
  })

  test('--every prints the state at every position', async () => {
    const { out } = await runDebug(TOKEN, { every: true })
    expect(out.match(/── nodes/g)).toHaveLength(5)
  })

  test('--next lists the choices, and --take prints a token that replays the branch', async () => {
    const { out } = await runDebug(TOKEN, { at: '4', next: true })
    const number = /^ +(\d+) {2}tm restarts$/m.exec(out)![1]!
    const branch = await runDebug(TOKEN, { take: `${number},1` })
    expect(branch.out).toContain('After step 6 of 6')
    const token = branch.out.trimEnd().split('\n').at(-1)!
    expect((await runDebug(token, { at: '5' })).out).toContain('After step 5 of 6: tm restarts')
  })

  test('filters by faults, node and message type, and zooms in', async () => {
    expect((await runDebug(TOKEN, { faults: true })).out).toContain('· 3 steps')
    expect((await runDebug(TOKEN, { node: 'rm2' })).out).not.toMatch(/^.. +rm1 /m)
    expect((await runDebug(TOKEN, { type: 'begin' })).out).not.toContain('─prepare')
    expect((await runDebug(TOKEN, { zoom: 'detail' })).out).toContain('■ syncs its disk')
  })

  test('prints sentences instead of diagrams and tables for a screen reader', async () => {
    const { out } = await runDebug(TOKEN, {}, { aloud: true })
    expect(out).toContain('At 2 ms: rm1 receives prepare t1 from tm.')
    expect(out).toContain('On the disk of rm1, phase t1: coordinator tm, phase prepared, row a, synced.')
    expect(out).toContain('NonBlocking is violated: rm1 voted on t1 and is in doubt')
    expect(out).not.toMatch(/[─│●▶✗✓→]/)
  })

  test('prints JSON', async () => {
    const { out } = await runDebug(TOKEN, { json: true, next: true, at: '3' })
    const data = JSON.parse(out)
    expect(data).toMatchObject({ schemaVersion: 1, nodes: ['tm', 'rm1', 'rm2'], brokenAt: 4 })
    expect(data.steps).toHaveLength(4)
    expect(data.places).toMatchObject([{ at: 3, says: expect.stringContaining('rm1 receives prepare') }])
    expect(data.next[0]).toEqual({ number: 1, says: expect.any(String) })
  })
})

describe('opening a trace', () => {
  test('opens a trace file, a file that contains a token, and a saved trace', async () => {
    const file = join(folder, 'told.story')
    writeFileSync(file, traceText(session))
    expect((await runDebug(file)).out).toContain('After step 4 of 4')
    writeFileSync(file, `${TOKEN}\n`)
    expect((await runDebug(file)).out).toContain('After step 4 of 4')
    const { err } = await runDebug(TOKEN, { save: 'blocked' })
    expect(err).toMatch(/^Saved: splitbrain debug .*blocked\.story\n$/)
    expect((await runDebug(join(folder, 'workspace', 'stories', 'blocked.story'))).out).toContain(
      'step 4 of 4',
    )
    await expect(runDebug(TOKEN, { save: 'blocked' })).rejects.toThrow(
      'There is already a trace called "blocked"',
    )
    await expect(runDebug(TOKEN, { save: '../x' })).rejects.toThrow('letters, digits and dashes')
  })

  test.each([
    [{ at: '9' }, 'this trace has 4 steps, and no step 9'],
    [{ at: 'brokn' }, '--at needs the number of a step, or start, end, fault or violation, not "brokn"'],
    [{ node: 'rm3' }, 'there is no node "rm3" in this trace; there are tm, rm1, rm2'],
    [{ take: '99' }, 'and none has the number 99'],
    [{ take: 'x' }, '--take needs numbers'],
    [{ zoom: 'near' }, 'zoom is overview, steps, detail, not "near"'],
  ] as const)('%o is a usage error with a helpful message', async (options, says) => {
    await expect(runDebug(TOKEN, options)).rejects.toThrow(UsageProblem)
    await expect(runDebug(TOKEN, options)).rejects.toThrow(says)
  })

  test('suggests a similar name for an unknown exercise, and reports a missing file', async () => {
    await expect(runDebug('two-phase-comit')).rejects.toMatchObject({
      next: 'did you mean 09-two-phase-commit?',
    })
    await expect(runDebug('./no-such.story')).rejects.toThrow('there is no such file')
  })
})
